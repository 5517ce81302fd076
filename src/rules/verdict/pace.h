/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* When a check is probed more often than its interval, because an old answer would otherwise decide.
 *
 * A check that is down would stay down until its next probe. But a long interval often means that a request
 * is costly. So the pause begins at a minute, and doubles until it reaches the interval:
 *
 *   probe at the age of   1 min   3 min   7 min   15 min   …   17 h
 *   next pause            2 min   4 min   8 min   16 min       17 h
 *
 * These instants follow from the start of the outage, so a restart or a new master does not change them.
 * Meanwhile the state may be as old as the pause. So the master asks for a round before that state causes a
 * message or holds one back: see alerts/withhold.h.
 *
 * A renewed certificate counts only after several probes in a row, which would take days at a long interval.
 *
 * Each voter decides by its own last probe, so a check at rest costs nothing. */

#include "verdict/verdict.h"

#define PACE_FIRST_PAUSE_USEC USEC_PER_MINUTE

/* How long a check with an interval of up to that pause stays down after its repair: until the next probe,
 * and for the usual rounds. 0 for any other check. */
usec_t pace_time_to_see_repair(const Check *check);

/* Ask these two after each probe of this node has become a vote, and when the state of the check changes.
 * 0: the interval is enough. */
usec_t verdict_outage_delay(const Verdict *verdict, const char *check_id, usec_t realtime_usec);
usec_t verdict_renewal_period(const Verdict *verdict, const char *check_id, usec_t realtime_usec);

/* Master: whether the check is down, its pauses grow, and a further probe does no harm. */
bool verdict_backs_off(const Verdict *verdict, const char *check_id, usec_t now_usec);
/* Master: asks for a round of such a check, unless it has just been probed. Returns when to call again to
 * keep its state fresh, or USEC_INFINITY for any other check. */
usec_t verdict_refresh_outage(Verdict *verdict, const char *check_id, usec_t now_usec);
