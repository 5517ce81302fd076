/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which of quptime's systemd targets must be active on this node: quptime-targets(7). */

#include "model/check.h"

#define MASTER_TARGET_DELAY_USEC (30 * USEC_PER_SEC)

/* The latest term in which this node was the master. Starts as all zero. */
typedef struct Tenure {
        uint64_t term;
        usec_t since;
} Tenure;

/* When the master's target may start, or USEC_INFINITY. Leases do not overlap, so the previous master has
 * had at least `delay` to stop its own. A lease that returns within one term needs no new delay, because no
 * other node was the master in between. */
usec_t tenure_update(Tenure *tenure, bool is_master, uint64_t term, usec_t now, usec_t delay);

/* "quptime-down@web.target". NULL if the state is unknown, the check is disabled, or the name would be too
 * long for systemd. status may be NULL. The caller frees. */
char *target_of_check(const Check *check, const CheckStatus *status);
