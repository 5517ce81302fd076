/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* How incidents begin and end. Nothing here makes a notification: alerts/rules.h does that later. */

#include "alerts/holds.h"

/* Returns the new statuses and incidents, until the delta has TRANSITION_OPS_MAX records. Fills in each
 * transition's number. A transition gets number 0 and is skipped if its check or state has changed since.
 *
 * rule_timing: a RuleTiming. *ret_n (may be NULL): how many were processed. Returns NULL if all were
 * skipped. */
Delta *incidents_on_transitions(const Value *value, Transition *const *transitions, size_t n,
                const void *rule_timing, size_t *ret_n);

/* Ends the outages of checks that were disabled or removed. `by` names the node, the term and the time. */
void incidents_on_change(const Value *before, const Value *after, const Transition *by, Delta *delta);

/* An edit clears the failures of an alert. If no notification is left to retry, nothing shows that the alert
 * works. Then its incident is closed. `delta` already has the effects of the edit on the notifications. */
void incidents_on_alert_edits(const Value *before, const Value *after, const Transition *by, Delta *delta);

/* Whether the check is up, and its acknowledgement would still apply if it went down now. */
bool incident_acknowledges_relapse(Holds *holds, const Incident *incident, const Check *check);

/* A waiting RECOVERED counts its time again from the end of a time without a master. end: 0 if there was
 * none. */
void incidents_on_gap(Holds *holds, usec_t end, Delta *delta);

/* Opens and ends all incidents other than outages. awake: from rests_awake(). */
void incidents_update(Holds *holds, const GPtrArray *awake, const Transition *by, Delta *delta);

/* When the latest of the warnings at 14, 7, 3 and 1 days became due. 0: none has, or certificate is NULL. */
usec_t certificate_warning(Holds *holds, const Certificate *certificate);
/* When the first one and the last one are due. */
usec_t certificate_first_warning(const Certificate *certificate);
usec_t certificate_last_warning(const Certificate *certificate);

/* A copy with only the fields that messages show. It has no secrets. */
Check *check_for_message(const Check *check);
/* The transition that led to this state, as if it had come from CHECK_UNKNOWN. */
Transition *transition_from_status(const Value *value, const Check *check, const CheckStatus *status);
void transition_explain_unprobed(const Holds *holds, const Check *check, Transition *transition);
/* Sets NoticeItem.host or NoticeItem.voter, if the item has one. check: may be NULL. */
void check_name_nodes(const Value *value, const Check *check, NoticeItem *item);
