/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The silence of a server outranks its findings. So it escalates by itself, also if the check is down
 * already. In this example, ops has a delay of 1 minute, sms of 5 minutes and boss of 15:
 *
 *   09:00   /var is full                     DOWN to ops and then sms; acknowledged at 09:10
 *   10:00   the last report
 *   10:10   the next one is due              without findings, the outage would be dated from here
 *   10:20   its deadline                     the acknowledgement is suspended
 *   10:21                                    STILL DOWN to ops
 *   10:25                                    STILL DOWN to sms
 *   10:35                                    DOWN to boss
 *   10:50   it reports that /var is full     the acknowledgement applies again
 *
 * No state changes at 10:20 and 10:50, so the master commits both in Incident.silence. */

#include "alerts/holds.h"

/* Begins and ends Incident.silence. Only for the notifier. */
void silences_update(Holds *holds, Delta *delta);
/* The check has come up. */
void silence_close(Incident *incident, usec_t when);

/* Whether the check of an open outage is a silent server. If so, it sets *ret. */
bool silence_find(Holds *holds, const Incident *incident, const Check *check, Silence *ret);
/* Whether an alert that has the DOWN still takes the server for running. */
bool silence_is_untold(const Value *value, const Incident *incident, const Silence *silence,
                const IncidentAlert *sent);
/* For a message about a silent server. The caller frees. */
struct Reason *silence_reason(const Holds *holds, const Check *check);
struct Reason *silence_plain_reason(const Check *check); /* the same without votes */

/* By how much the outage that this transition begins is older than its first failed vote. 0 unless a server
 * has fallen silent. */
usec_t silence_lead(const Value *value, const Check *check, const Transition *down);
