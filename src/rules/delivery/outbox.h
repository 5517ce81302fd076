/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The master's outbox: decides which pending notifications to send now.
 *
 * It is rebuilt from the committed value, so it survives restarts and failovers. Notifications that share a
 * check, alert and recipient are sent in order, except that a warning never holds back an outage. Unless the
 * alert is per_incident, a recipient gets one message at a time, and then no other for gather_usec. All
 * others are sent concurrently, up to DELIVERIES_PER_ALERT and DELIVERIES_AT_ONCE. If a mail server refused
 * the password, mails to one address are sent singly, LOGIN_REFUSED_USEC apart.
 *
 * A delivery ends the pauses of its recipient. A new notification ends the pause of the one that blocks it.
 * Neither ends a pause that the service asked for, or one after a refused password.
 *
 * The steps of an attempt:
 *   1. OUTBOX_START: the caller sends the message.
 *   2. outbox_finished() and outbox_record() report the outcome.
 *   3. outbox_plan() returns the change to commit.
 *   4. outbox_set_value() and outbox_answered() report the commit.
 * Until then no other attempt starts for this recipient, even if the lease is lost and regained. */

#include "cluster/change.h"
#include "delivery/attempt-result.h"

typedef struct Outbox Outbox;

typedef enum OutboxEffectKind {
        OUTBOX_START, /* one attempt for this recipient */
        OUTBOX_CANCEL /* the notification is no longer pending, or this node is no longer master */
} OutboxEffectKind;

typedef struct OutboxEffect {
        OutboxEffectKind kind;
        char *notice_id;
        char *recipient;
        uint64_t attempt; /* from 1 */
} OutboxEffect;

OutboxEffect *outbox_effect_free(OutboxEffect *effect);
DEFINE_CLEANUP(OutboxEffect, outbox_effect_free);

/* lifecycle */
Outbox *outbox_new(usec_t gather_usec);
Outbox *outbox_free(Outbox *outbox);
DEFINE_CLEANUP(Outbox, outbox_free);

/* steps; now_usec: CLOCK_BOOTTIME, realtime_usec: CLOCK_REALTIME at the same instant. Retry times may come
 * from another node's wall clock, so delays are limited to RETRY_AFTER_MAX_USEC. */
void outbox_set_value(Outbox *outbox, const Value *value, usec_t now_usec, usec_t realtime_usec);
/* These keep the pause between two messages if another process may just have sent one. After missed values
 * that can be any message. In a new term it is a pending one. Call them before outbox_set_value(). */
void outbox_missed_values(Outbox *outbox, usec_t now_usec);
void outbox_new_term(Outbox *outbox, usec_t now_usec);
void outbox_set_master(Outbox *outbox, bool is_master, usec_t now_usec);
void outbox_finished(Outbox *outbox, const char *notice_id, const char *recipient, usec_t now_usec);
/* As outbox_finished(), for an attempt that was abandoned. Cancels the attempt that has replaced it. */
void outbox_delivered_late(Outbox *outbox, const char *notice_id, const char *recipient, usec_t now_usec);
/* Pauses the alert of this running notification, for example because the server asked for it. */
void outbox_hold(Outbox *outbox, const char *notice_id, usec_t until_usec);
/* Makes the alert's pending notifications due at once. A pause from outbox_hold() still applies. */
void outbox_wake(Outbox *outbox, const char *alert_id, usec_t now_usec);
/* A message has reached the recipient, which ends its pauses. outbox_record() does this by itself. */
void outbox_reached(Outbox *outbox, const char *alert_id, const char *recipient);
/* The outcome of a finished attempt is in the current value, or needs no commit. */
void outbox_settled(Outbox *outbox, const char *notice_id, const char *recipient, usec_t now_usec);
void outbox_tick(Outbox *outbox, usec_t now_usec);
/* The next effects (OutboxEffect), in order. The caller frees the array. A start that becomes obsolete
 * before it is taken is withdrawn. */
GPtrArray *outbox_take_effects(Outbox *outbox, unsigned max);

/* Copies an outcome, to be committed. This also applies to a former master, so that the next master does not
 * repeat a delivered message. Outcomes are batched, one change at a time. A refused change is planned
 * again. */
void outbox_record(
                Outbox *outbox, const char *notice_id, const char *recipient, const AttemptOutcome *outcome);
/* Returns the change to commit now, or NULL. The caller owns it, fills in id and cause, and reports the
 * result with outbox_answered(). term: the newest that this node knows. */
Change *outbox_plan(Outbox *outbox, const Value *committed, uint64_t term, usec_t now_usec,
                usec_t realtime_usec);
void outbox_answered(Outbox *outbox, ChangeOutcome outcome, usec_t now_usec);

/* questions */
/* When the alert's next notification may be made (CLOCK_BOOTTIME). Followers keep track of this, too. */
usec_t outbox_free_at(const Outbox *outbox, const Alert *alert);
usec_t outbox_next_deadline(const Outbox *outbox); /* of outbox_tick() and outbox_plan() */
size_t outbox_n_owed(const Outbox *outbox);        /* recipients */
