/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* When a voter probes a check more often than its interval, because an old answer would otherwise decide.
 *
 * A check that is down would stay down until its next probe, and would hold back the checks that depend on
 * it. An old outage is less likely to end in the next minute, so the period doubles with its age:
 *
 *   down for    less than 1 h   1 to 2 h   2 to 4 h   …   16 to 32 h
 *   period      50 s            100 s      200 s          1600 s
 *
 * A renewed certificate counts only after several probes in a row, which would take days at a long interval.
 *
 * Each voter decides by its own last probe, so a check at rest costs nothing. */

#include "verdict/verdict.h"

/* The period for schedule_repeat(), or 0 if the interval is enough. Ask after each probe of this node has
 * become a vote, and when the state of the check changes. */
usec_t verdict_pace(const Verdict *verdict, const char *check_id, usec_t realtime_usec);
