/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The cluster's clock, which dates everything that the nodes share. It is the median of the live voters'
 * clocks, while a majority of the voters agree within CLOCK_AGREE_USEC. A single host has its own clock.
 *
 * Heartbeats tell the clocks, a little late. So a node keeps a correction to its host's clock, and changes
 * that only if it is wrong by seconds. Between two changes, the time runs as steadily as the host's. */

#include "consensus/liveness.h"

#define CLOCK_AGREE_USEC USEC_PER_MINUTE
#define CLOCK_TOLERANCE_USEC (2 * USEC_PER_SEC) /* of the correction */

typedef enum ClockState {
        CLOCK_UNHEARD, /* no majority is live, so the last correction stays */
        CLOCK_AGREED,
        CLOCK_DISPUTED /* a majority is live, but their clocks differ */
} ClockState;

typedef struct ClusterClock {
        ClockState state;
        int64_t correction;   /* the cluster's time minus the host's */
        usec_t behind, ahead; /* if disputed: how far the live clocks are from the cluster's time */
        uint64_t n_changes;   /* of the members above */

        usec_t boottime, realtime; /* of the host, when they were last read */
        usec_t compare_at;         /* CLOCK_BOOTTIME; 0: a heartbeat has arrived */
        usec_t late_since;         /* likewise: since then the peers call for a step back; 0: they do not */
        bool was_heard;
} ClusterClock;

/* Takes a reading of the host's clocks. The voters are those of the value. */
void clock_update(ClusterClock *clock, const Liveness *liveness, const Value *value, const char *node_id,
                usec_t boottime, usec_t realtime);

/* The host's CLOCK_REALTIME and the cluster's time, at or shortly after the last reading. */
usec_t clock_of_host(const ClusterClock *clock, usec_t boottime);
usec_t clock_of_cluster(const ClusterClock *clock, usec_t boottime);
/* What the administrator must correct, as a static text. NULL: nothing. */
const char *clock_problem(const ClusterClock *clock);
