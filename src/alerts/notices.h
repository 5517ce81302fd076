/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* How notifications are stored in the cluster state.
 *
 * An ID has three parts: the hash of the check, the number of the transition, and a hash of alert and time.
 * The time keeps IDs unique if a check is removed and restored. Records are sorted by ID, so a check's
 * notifications are adjacent and in order. */

#include "cluster/value.h"

char *notice_make_id(const Transition *transition, const char *alert_id);
/* borrowed from the value */
Record *const *notices_of_check(const Value *value, const char *check_id, size_t *ret_n);

/* a new notification to every recipient of the alert; NULL: it has none. transition is copied. */
Notice *notice_compose(const Alert *alert, const Transition *transition, NoticeEvent event);
guint notice_n_recipients(const Notice *notice);
Recipient *notice_recipient(const Notice *notice, const char *address); /* NULL: none */
/* NULL: the value has no such notification, or it is not pending for this address. */
const Recipient *notices_find_pending(const Value *value, const char *notice_id, const char *address);
void notice_remove_recipient(Notice *notice, guint index);
bool notice_has_failed(const Notice *notice); /* permanently, for any recipient */
/* Forgets failed attempts. A pending notification is retried at once, and a final failure no longer marks
 * the alert as failing. Returns false if there was nothing to forget. */
bool recipient_begin_again(Recipient *recipient);

/* Consumes the notification. Stores it, or deletes it if it is no longer needed. */
void notices_settle(const Value *value, Delta *delta, Notice *notice, const CheckStatus *status);
/* Deletes the check's other finished notifications that are no longer needed. One can be left over if an
 * outcome and the end of the outage were planned concurrently. */
void notices_sweep_check(const Value *value, Delta *delta, const Notice *settled, const CheckStatus *status);
/* After a delivery, earlier failures for this recipient no longer mark the alert as failing. Notifications
 * of later terms are skipped, because a former master may not change them. */
void notices_works_again(const Value *value, Delta *delta, const Notice *delivered, const char *address);
/* Puts the notification (consumed) with the alert's templates. */
void notices_put_new(const Value *value, Delta *delta, const Alert *alert, Notice *notice);

/* Deletes the templates that the delta leaves unused. Call this last. */
void notices_sweep_templates(const Value *value, Delta *delta);
/* Applies text_clean() to the strings of an object from another node, including those of objects in its
 * lists. */
void object_clean(const ObjectType *type, void *object);
