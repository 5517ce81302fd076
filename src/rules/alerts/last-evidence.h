/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* An outage is certain only up to its last evidence. If no further evidence follows for long, the time from
 * there on was not observed, so that every output calls the duration a lower bound. For an hourly check:
 *
 *   14:00   a probe fails, and so do those at 14:01, 14:03, 14:07 and 14:15
 *   14:16   the target is repaired
 *   14:31   the next probe passes: "was down for 15 min or more", "not observed from 14:15 to 14:31"
 *
 * Had that probe failed, all 31 minutes would count as down. The delays count them in both cases, or a check
 * with a long interval would reach no later level.
 *
 * The master commits the evidence (Account.evidence), because a node that restarts forgets its probes. It
 * does so only where evidence is rare: for an interval of over a minute, for the findings of a server, and
 * when the nodes lose sight of a target. A failed job needs none, because it stays failed until its next
 * run.
 *
 * With a shorter interval, the state itself is the evidence: a check that is still down has failed within
 * the last interval and its rounds. So the lower bound leaves that time out if the monitoring ends. For a
 * message and at a recovery, the votes say which probe was the last to fail. */

#include "alerts/holds.h"

/* Only for the notifier, and an open outage. Returns true if Account.evidence must be replaced by *ret,
 * which the caller then owns. That may be NULL. */
bool last_evidence_find(Holds *holds, const Incident *incident, const Check *check, LastEvidence **ret);

/* The second of the history from which the check's outage was not observed, if it has lasted until that
 * instant. 0: it is certain, or there is none. is_left_down: as for account_unconfirmed(). */
uint64_t last_evidence_doubt(const Value *value, const char *check_id, usec_t instant, bool is_left_down);
/* The same for a check that has just come up. Its verdict may have known later evidence. */
uint64_t last_evidence_of_recovery(const Value *value, const char *check_id);
/* The same for a check that is disabled or removed at that instant. value: from before that change. */
uint64_t last_evidence_of_unwatched(const Value *value, const char *check_id, usec_t instant);
