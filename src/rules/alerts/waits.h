/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The ladder of an incident: when the DOWN to each alert is due (docs/notification-rules.md).
 *
 * The first level is the alerts with the shortest delay among those on duty. A delay counts the incident's
 * time down (alerts/account.h), without the pauses of that alert. A plain wait is computed, and only a pause
 * is committed. The DOWN is due when the time down reaches this sum:
 *
 *   Account.ladder_from + IncidentAlert.time_held + the delay
 *
 * Without pauses, all delays would run out during an acknowledgement, and its end would notify all levels at
 * once. In this example, ops has no delay and sms has one of 10 minutes. The numbers are minutes:
 *
 *   time    what happens                      time down   ladder_from   time_held of sms   sms is due
 *   14:00   DOWN to ops                               0             0                  0   at 14:10
 *   14:04   acknowledged: wait_pause()                4             0                  0   not now
 *   14:09   that ends: wait_resume()                  9             0                  5   at 14:15
 *   14:15   DOWN to sms                              15             0                  5
 *   14:20   up, and later RECOVERED to both          20             0                  5
 *   14:25   down again: wait_restart()               20            20                  0   at 14:35
 *
 * A customer's alert is on no level. It waits for its own delay, which no acknowledgement pauses, and which
 * neither causes a restart nor follows one. */

#include "alerts/holds.h"

typedef struct Wait {
        usec_t delay; /* 0: this DOWN has none */
        usec_t due;   /* if the check stays down; USEC_INFINITY: the time does not count now */
        bool is_acknowledged;
} Wait;

/* For an open incident. alert: NULL for the check's own delay. sent may be NULL. Wait.due does not limit
 * Holds.wakeup, so a caller that must act at that instant passes it to holds_wake_at(). */
Wait wait_find(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent);

/* The same for the STILL DOWN about a server's silence, to an alert that has the DOWN. */
Wait wait_find_silence(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent, const Silence *silence);

/* How long a finding of a server must last to outlast this delay. */
usec_t wait_for_finding(usec_t delay);
/* From when a finding counts for an alert that has the DOWN, and got its last message at told_at. Short
 * findings that follow each other behind an acknowledgement add up, as they do for an alert without the
 * DOWN. Otherwise a later level could overtake it. lasted_before: model/finding-returns.h. It counts back to
 * told_at at most. */
usec_t wait_start_of_finding(const Incident *incident, usec_t since, usec_t lasted_before, usec_t told_at);

/* Whether CANNOT PROBE must still wait. A check without a verdict wakes a later level no sooner than its
 * outage would. Its incident opens after 10 minutes, so an alert with a delay of 30 minutes waits 20
 * more. */
bool wait_delays_cannot_probe(
                Holds *holds, const Incident *incident, const Check *check, const Alert *alert);

/* The time down between these two calls does not count for the delay of that alert. */
void wait_pause(const Holds *holds, IncidentAlert *sent, const Incident *incident);
void wait_resume(const Holds *holds, IncidentAlert *sent, const Incident *incident);
/* The check goes down again. If any alert was sent RECOVERED since it came up, all delays restart. They must
 * count from the same time, or a later level could overtake the one that believes the check to be up. A
 * check that keeps flapping still reaches every level, because an alert's second RECOVERED needs 10 calm
 * minutes. Call it after account_open(), and before the incident takes the transition. */
void wait_restart(const Value *value, Incident *incident);
/* A finding has just set the acknowledgement aside. All delays restart, with the time that this finding has
 * lasted before. */
void wait_restart_for_finding(const Holds *holds, Incident *incident, usec_t lasted_before);
/* Incident.silence has just begun. Restarts the delay of each alert that has the DOWN. all: also of the
 * others. Without this they go on counting, because the silence must not postpone their DOWN. */
void wait_restart_for_silence(const Value *value, Incident *incident, bool all);

/* Whether the check, which is down, is a job that has reported its failure. A job reports once per run, so
 * waiting does not show whether the failure is short. */
bool job_has_reported_failure(const Value *value, const Check *check);

/* Whether no alert of the check that is on duty has a shorter delay. That is true for a customer. */
bool alert_is_first_level(Holds *holds, const Check *check, const Alert *alert);
