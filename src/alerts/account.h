/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Keeps Incident.account: for how long an outage was down, planned or not observed.
 *
 * Delays and messages read it. It follows the same records as the history: states, periods, blind checks
 * and skipped time. It changes only with the class of the time, so a plain outage costs no commit. */

#include "alerts/holds.h"

/* The account up to now. */
typedef struct Balance {
        usec_t down;
        usec_t planned;
        Unwatched unobserved; /* total is 0 if all was observed */
} Balance;

Balance account_balance(const Holds *holds, const Incident *incident);
/* When the time down reaches or has reached that sum. USEC_INFINITY: it does not grow now. */
usec_t account_reaches(const Holds *holds, const Incident *incident, usec_t down);
/* The same if only the last gap is left out. A host that keeps crashing records no time at all. */
usec_t account_reaches_despite_gaps(const Holds *holds, const Incident *incident, usec_t down);

/* Call these before the incident takes the transition. A new incident has no transition yet. */
void account_open(Incident *incident, const Value *value, const Transition *down);
void account_close(Incident *incident, const Transition *end);

/* These are for an outage that lasts. */

/* The end of a window after which no probe has failed yet, or 0. */
usec_t account_awaits_probe(Holds *holds, const Incident *incident, const Check *check);
bool account_is_current(Holds *holds, const Incident *incident, const Check *check);
void account_update(Holds *holds, Incident *incident, const Check *check);
