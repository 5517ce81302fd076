/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* For users: when each alert of a check is notified, by its delay and its hours.
 *
 * This file decides nothing. It shows the results of rules_forecast(), which the notifier obeys.
 *
 * For example, ops has no delay, sms has 10 minutes and manager 30, and the check is down from 14:00. At
 * 14:02, ladder_new() has three steps: ops was sent DOWN, sms is due at 14:10, and manager at 14:30.
 * ladder_next() names sms and 14:10, with HOLD_ESCALATING. If ops had to wait too, it would be
 * HOLD_WAITING. */

#include "alerts/rules.h"
#include "model/explanation.h"

/* Of LadderStep, the shortest delay first. The caller owns the list. NULL: no alert has a delay or hours,
 * and no news about a server waits. */
GPtrArray *ladder_new(Holds *holds, const Check *check);

/* Whether the alert has its DOWN, or that DOWN is pending. False if an edit of the alert has dropped it. */
bool ladder_has_down(const IncidentAlert *sent);

/* The DOWN or UNSTABLE that was made at sent_at, if no recipient has it. NULL: one has it, so the alert
 * counts as notified. That is also the answer if the notification is gone, because it is deleted when all
 * recipients have it. */
const Notice *ladder_undelivered(const Value *value, const Check *check, const Alert *alert, usec_t sent_at);

/* The next news of an open outage that waits for its time or for hours, and for nothing else. That is a
 * DOWN, or a STILL DOWN that is no mere reminder. It borrows the name of the alert. Returns false if there
 * is none. */
bool ladder_next(Holds *holds, const Check *check, HoldInfo *ret);

/* The time of the last RECOVERED that waits, among the alerts on duty. 0: none does. */
usec_t ladder_recovery(Holds *holds, const Check *check);

/* What is shown beside a check's state. Maintenance of the check itself is reported in every state. */
typedef struct HoldDescription {
        Hold hold;
        const Incident *acknowledged;
        bool no_alert; /* it is down, and no alert applies */
} HoldDescription;
HoldDescription holds_describe(Holds *holds, const Check *check);
