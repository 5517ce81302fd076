/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* For users: when each alert of a check is notified, by its delay and its hours.
 *
 * This file decides nothing. It asks the rules that the notifier obeys (alerts/rules.h, alerts/waits.h), so
 * that both agree.
 *
 * For example, ops has no delay, sms has 10 minutes and manager 30, and the check is down from 14:00. At
 * 14:02, ladder_new() has three steps: ops was sent DOWN, sms is due at 14:10, and manager at 14:30.
 * ladder_next() names sms and 14:10, with HOLD_ESCALATING. If ops had to wait too, it would be
 * HOLD_WAITING. */

#include "alerts/holds.h"
#include "model/explanation.h"

/* Of LadderStep, the shortest delay first. The caller owns the list. NULL: no alert has a delay or hours. */
GPtrArray *ladder_new(Holds *holds, const Check *check);

/* LadderStep.undelivered: why no recipient has the DOWN that was made at sent_at. NULL: one has it. That is
 * also the answer if the notification is gone, because it is deleted when all recipients have it. */
const char *ladder_undelivered(const Value *value, const Check *check, const Alert *alert, usec_t sent_at);

/* The next DOWN that waits for a delay or for hours, and for nothing else. It borrows the name of the alert.
 * Returns false if there is none. */
bool ladder_next(Holds *holds, const Check *check, HoldInfo *ret);
