/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The problems of one check. Of the reading, they need only the time, the delays and the configuration of
 * the alerts. */

#include "model/problem.h"
#include "problems/reading.h"

/* The answer does not depend on CheckInfo.holds and CheckInfo.outage. They are costly, so the daemon fills
 * them in only after this question. */
bool check_has_problem(const CheckInfo *check, const ClusterReading *reading);
/* Appends them. causes may be NULL. */
void problems_of_check(const CheckInfo *check, const ClusterReading *reading, GHashTable *causes,
                GPtrArray *problems);
/* Whether the check has no current state, and nothing but time holds its CANNOT PROBE back. */
bool check_awaits_cannot_probe(const CheckInfo *check);
/* When that message is due. delay: ProblemDelays.cannot_probe */
usec_t cannot_probe_due_at(usec_t stale_since, usec_t interval, usec_t delay);
/* Sets the severity, the ID and the due time of a problem from the outage of the check, or from its holds
 * if it is not down yet. */
void problem_follow_outage(Problem *problem, const CheckInfo *check, GHashTable *causes);

/* A dependency is a hold only for an alert. For rows without OutageInfo, this returns the IDs and
 * names of the checks that may explain other outages, borrowed from the reading. The caller frees the
 * set. */
GHashTable *checks_find_causes(const ClusterReading *reading);
