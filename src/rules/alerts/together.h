/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Lets the DOWN and RECOVERED of one cause share a message, for one alert in one pass.
 *
 * The checks of a failed host are probed at different moments of their interval. So their delays end up to
 * 30 seconds apart, and so do their outages. An alert with a delay has chosen fewer messages over speed:
 *
 * - Its DOWN waits for other checks that are down, and whose delays end within 30 seconds.
 * - Its RECOVERED waits for the other checks that the same DOWN has named.
 *
 * With a delay of a minute, and outages that begin at 0, 12, 28 and 45 seconds:
 *
 *   second   what happens
 *   60       a is due, and waits until second 90 at the latest. b and c will be due by then.
 *   88       c is due. d will not be by second 90, so one DOWN names a, b and c.
 *   105      d is due. No other check is about to be, so its DOWN does not wait.
 *
 * The waits follow from the incidents alone, so a new master continues them. */

#include "alerts/rules.h"

typedef struct Together {
        GHashTable *groups; /* NULL: there are none */
        bool is_hurried;    /* no DOWN may wait */
} Together;
void together_done(Together *together);

/* Call this with each result of rules_apply() for the alert. Returns true if the result is an event that may
 * have to wait. Only together_waits() knows, after the last incident. */
bool together_note(Together *together, Holds *holds, const Incident *incident, const Check *check,
                const Alert *alert, const IncidentAlert *sent, const RuleResult *result);
bool together_waits(const Together *together, Holds *holds, const IncidentAlert *sent, NoticeEvent event);
