/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* How notifications are stored in the cluster state.
 *
 * An ID has three parts: the hash of the alert, the sequence number, and a hash that makes it unique.
 * Records are sorted by ID, so an alert's notifications are adjacent and in order. */

#include "cluster/value.h"
#include "model/incident.h"

/* borrowed from the value */
Record *const *notices_of_alert(const Value *value, const char *alert_id, size_t *ret_n);
uint64_t notices_last_sequence(const Value *value, const char *alert_id); /* 0: it has none */

/* A notification to every recipient of the alert, still without items. The seed goes into its ID. */
Notice *notice_begin(const Alert *alert, uint64_t sequence, uint64_t term, usec_t realtime_usec,
                const char *seed);
/* A notification of one event that is not committed. NULL: the alert has no recipient. */
Notice *notice_compose(const Alert *alert, const Transition *transition, NoticeEvent event);
/* A new notice stores the address of the private view, so that a later edit does not change its bytes. */
void notice_set_link(Notice *notice, const Value *value);
guint notice_n_recipients(const Notice *notice);
/* NULL: the value has no such notification, or it is not pending for this address. */
const Recipient *notices_find_pending(const Value *value, const char *notice_id, const char *address);
void notice_remove_recipient(Notice *notice, guint index);
/* Whether the alert is enabled and has this recipient. address: RECIPIENT_WEBHOOK for a webhook. */
bool alert_has_recipient(const Alert *alert, const char *address);
bool notice_has_failed(const Notice *notice); /* permanently, for any recipient */
bool notice_is_only_about_alerts(const Notice *notice);
/* Whether it has only warnings (incident_kind_is_warning()), or is a report. Neither delays an outage. */
bool notice_is_warning(const Notice *notice);
/* Whether it is a warning, and each of its checks has since had a DOWN whose end the alert still awaits. */
bool notice_is_overtaken(const Value *value, const Notice *notice);
/* Whether the item begins the incident of `sent`, or names a further failure since (alerts/further.h). */
bool notice_item_brings_news(const Notice *notice, const NoticeItem *item, const IncidentAlert *sent);
/* Whether it has such news of a check's incident that is still open for its alert, and no repeat is due. */
bool notice_begins_open_incident(const Value *value, const Notice *notice);
/* Whether the item is such news of an outage, and the check is still down. */
bool notice_item_is_present_down(const Value *value, const Notice *notice, const NoticeItem *item);
/* Forgets failed attempts. A pending notification or a rejected DOWN is retried at once, and a final
 * failure no longer marks the alert as failing. Returns false if there was nothing to forget. */
bool recipient_begin_again(Recipient *recipient);

/* Consumes the notification. Stores it, or deletes it if it is no longer needed. */
void notices_settle(const Value *value, Delta *delta, Notice *notice);
/* Deletes the alert's oldest failures, so that NOTICES_FAILED_KEPT remain with the added one (may be
 * NULL). Up to NOTICE_ITEMS_MAX remain if they began incidents that are open. */
void notices_limit_failed(const Value *value, Delta *delta, const char *alert_id, const char *added_id);
/* After a delivery, earlier failures for this recipient no longer mark the alert as failing. That includes
 * those of an overtaken warning, which gets no attempt that could clear them. Notifications of later terms
 * are skipped, because a former master may not change them. */
void notices_works_again(const Value *value, Delta *delta, const Notice *delivered, const char *address);
/* Puts the notification (consumed) with the alert's templates. */
void notices_put_new(const Value *value, Delta *delta, const Alert *alert, Notice *notice);

/* Deletes the templates that the delta leaves unused. Call this last. */
void notices_sweep_templates(const Value *value, Delta *delta);
/* Applies text_clean() to the strings of an object from another node, including those of objects in its
 * lists. */
void object_clean(const ObjectType *type, void *object);

/* The whole cluster state must fit one message, or a restarted node cannot catch up. Beyond this size of all
 * notifications, each alert keeps only one that has failed, and its share of pending ones. */
#define NOTICES_MAX_BYTES (16 * 1024 * 1024)
bool notices_are_too_large(const Value *value);
