/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Time constants that tests can shorten with $QUPTIME_TIMING, such as "heartbeat=200ms,settle=3s". See
 * docs/development/hacking.md. Not for production. */

#include "alerts/holds.h"
#include "consensus/timing.h"
#include "verdict/verdict.h"

typedef struct Timing {
        ClusterTiming cluster;
        VerdictTiming verdict;
        RuleTiming rules;
        usec_t master_target;
        usec_t reports;      /* between two looks for reports that are due */
        usec_t node_token;   /* how long the token of a new node is valid */
        usec_t hang_step;    /* of api/hang-watch.h */
        usec_t new_election; /* what a new cluster stores; 0 if "election" is given */
} Timing;

const Timing *timing(void);
/* With NULL, the defaults remain. */
int timing_set(const char *text, char **reterr_text);
