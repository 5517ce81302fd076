/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Who is notified of a node whose check has no alert, as after an import.
 *
 * The alerts that apply to the most enabled checks stand in. For example, ops and sms apply to 40 checks,
 * and a team's alert applies to one shop. Then ops and sms get DOWN for the node, each after its own delay.
 * The team is not notified. An alert of a customer, or one that applies to no check, is never chosen. */

#include "cluster/value.h"
#include "model/document.h"
#include "model/notice.h"

/* Whether it is the check of a node, and none of the alerts applies to it. A check that suppresses an alert
 * needs no stand-in, because a user has chosen its silence. alerts: all, of Alert. */
bool check_needs_stand_in(const Check *check, const GPtrArray *alerts);

/* Of Alert, in their order. They are the same for all checks that need one. This reads all checks.
 * The caller frees the array; the elements are borrowed. */
GPtrArray *stand_ins_find(const Value *value, const GPtrArray *alerts);

/* effective_alerts(), or else the stand-ins. alerts: at least those of the value that apply to the check, in
 * their order. The caller frees the array. */
GPtrArray *alerts_or_stand_ins(const Value *value, const Check *check, const GPtrArray *alerts);

/* Removes the address of a node from an event, unless the alert applies to the node's check. No user has
 * chosen a stand-in, so its recipients may be strangers to the cluster. check: NULL if it is removed. */
void stand_in_hide_address(const Alert *alert, const Check *check, NoticeItem *item);
