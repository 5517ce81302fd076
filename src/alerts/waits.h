/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The delay of a DOWN: `after` of a check and of an alert (docs/notifications.md).
 *
 * It counts the time down in an incident, without the time in which the DOWN was held back with
 * Hold.pauses_delay. Only such a pause is committed. A plain wait follows from the incident alone. */

#include "alerts/holds.h"

typedef struct Wait {
        usec_t delay; /* 0: this DOWN does not wait, and the rest is empty */
        /* When the time is over, if the check stays down. USEC_INFINITY: it is paused. 0: a wrong clock has
         * stamped the incident, so it holds nothing back. */
        usec_t due;
        bool is_acknowledged;
} Wait;

usec_t wait_delay(const Check *check, const Alert *alert);

/* For an open incident. alert: NULL for the check's own delay. sent may be NULL. Wait.due does not limit
 * Holds.until. */
Wait wait_find(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent);

void wait_pause(IncidentAlert *sent, const Incident *incident, usec_t now);
void wait_resume(IncidentAlert *sent, const Incident *incident, usec_t now);
