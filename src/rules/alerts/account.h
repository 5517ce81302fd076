/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Keeps Incident.account: for how long an outage was down, planned or not observed.
 *
 * Delays and messages read it. It follows the same records as the history: states, periods, blind checks
 * and skipped time. So a mail and a report give an outage the same duration. docs/development/glossary.md
 * relates the words for "not observed".
 *
 * A stretch is a part of the outage that has one class. The account stores the sums of the earlier
 * stretches, and when the present one began. It changes only with the class, so a plain outage costs no
 * commit. This outage lasts 20 minutes; tests/unit/alerts/test-account.c plays it:
 *
 *                                                                        minutes so far
 *   time    what happens                          stretch from then on   down  planned  not observed
 *   14:00   a probe begins, and fails             TIME_DOWN                 0        0             0
 *   14:03   a window begins                       TIME_MAINTENANCE          3        0             0
 *   14:07   the window ends                       the same: an excuse       3        4             0
 *   14:08   the next probe has failed             TIME_DOWN                 3        5             0
 *   14:10   the cluster loses its master          the same                  5        5             0
 *   14:14   a new master works                    the same                  5        5             4
 *   14:15   most voters abstain                   TIME_BLIND                6        5             4
 *   14:17   the check has a verdict again         TIME_DOWN                 6        5             6
 *   14:20   the check is up                       TIME_UP                   9        5             6
 *
 * The gap at 14:10 begins no stretch: no master could commit one, and a gap concerns all outages at once.
 * Instead, the history keeps one sum of all gaps, Skipped.total, and each stretch notes that sum when it
 * begins. At 14:14 the sum has grown by 4 minutes, so the stretch counts as if it had begun at 14:12. A step
 * forward of the clock is a gap too. A step back grows Skipped.repeated, which moves the start back.
 *
 * A delay of 10 minutes therefore ends at 14:15 as seen at 14:08, at 14:19 as seen at 14:14, and at 14:21 as
 * seen at 14:17. The check is up before that, so that alert gets no DOWN.
 *
 * All instants are the cluster's time. */

#include "alerts/holds.h"

/* The account up to now. */
typedef struct Balance {
        usec_t down;
        usec_t planned;
        Unwatched unobserved; /* total is 0 if all was observed */
} Balance;

Balance account_balance(const Holds *holds, const Incident *incident);
usec_t account_down_at(const Holds *holds, const Incident *incident, usec_t instant); /* of this stretch */
/* For a message: the time down that lacks evidence was not observed (alerts/last-evidence.h). */
Balance account_certain_balance(const Holds *holds, const Incident *incident);
/* The time down between the last evidence of an open outage and the instant, or 0 if it is trusted.
 * is_left_down: the monitoring ends at that instant. */
usec_t account_unconfirmed(
                const Incident *incident, const Skipped *skipped, usec_t instant, bool is_left_down);
/* The same for a lower bound without Account.evidence, whose last `length` may have had no failed probe.
 * Empty if the duration is no bound. */
Unwatched account_unconfirmed_end(const Incident *incident, const Skipped *gap, usec_t instant,
                usec_t length, bool is_left_down);
/* Whether the open outage counts on without evidence: a server reports a repair at once, and is down too if
 * its report stays away. That ends when the check is not observed. Accepts NULL. */
bool account_awaits_report(const Incident *incident);
/* When the time down reaches or has reached that sum. USEC_INFINITY: it does not grow now. */
usec_t account_reaches(const Holds *holds, const Incident *incident, usec_t down);
/* The same, but earlier gaps of the stretch count as time down, and only the last one is left out. This is
 * for the first level. A host that keeps crashing records none of the time in which it works, so its time
 * down would never grow, and no alert would be notified. After gaps of 4 minutes and then 1 minute,
 * account_reaches() is 5 minutes later than without them, and this function 1 minute. */
usec_t account_reaches_despite_gaps(const Holds *holds, const Incident *incident, usec_t down);

/* Call these before the incident takes the transition, because the old transition says whether the stored
 * account is valid. A new incident has no transition yet. An incident that reopens keeps its sums. */
void account_open(Incident *incident, const Value *value, const Transition *down);
void account_close(Incident *incident, const Transition *end);

/* These are only for an open incident of the kind INCIDENT_OUTAGE. */

/* The end of a window after which no probe has failed yet, or 0. The caller asks for a round, and if that
 * fails, sets Account.failed_at to this instant. That ends the excuse. */
usec_t account_awaits_probe(Holds *holds, const Incident *incident, const Check *check);
/* False if a new stretch must begin. account_update() begins it, in a copy that the caller commits. */
bool account_is_current(Holds *holds, const Incident *incident, const Check *check);
void account_update(Holds *holds, Incident *incident, const Check *check);
