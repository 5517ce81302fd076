/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The ladder of an incident: when the DOWN to each alert is due (docs/notifications.md).
 *
 * The first level is the alerts with the shortest delay among those on duty. A delay counts the incident's
 * time down, without the pauses of that alert. Only a pause is committed. */

#include "alerts/holds.h"

typedef struct Wait {
        usec_t delay; /* 0: this DOWN has none */
        usec_t due;   /* if the check stays down; USEC_INFINITY: the time does not count now */
        bool is_acknowledged;
} Wait;

/* For an open incident. alert: NULL for the check's own delay. sent may be NULL. Wait.due does not limit
 * Holds.until. */
Wait wait_find(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent);

/* A check without a verdict wakes a later level no sooner than its outage would. */
bool wait_delays_cannot_probe(
                Holds *holds, const Incident *incident, const Check *check, const Alert *alert);

void wait_pause(const Holds *holds, IncidentAlert *sent, const Incident *incident);
void wait_resume(const Holds *holds, IncidentAlert *sent, const Incident *incident);
/* The check goes down again. Restarts the delay of each alert that was sent RECOVERED since it came up.
 * all: if there is such an alert, the delays of the others restart too. */
void wait_restart(Incident *incident, bool all);

/* Whether the check, which is down, is a job that has reported its failure. That is no short blip. */
bool job_has_reported_failure(const Value *value, const Check *check);

/* Whether no alert of the check that is on duty has a shorter delay. */
bool alert_is_first_level(Holds *holds, const Check *check, const Alert *alert);
