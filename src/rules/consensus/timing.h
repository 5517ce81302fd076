/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The time constants of consensus, in one table so that tests can shorten them. E is the configured election
 * timeout. Fractions of E are written next to the rule that uses them. */

#include "base/limits.h"

/* A new cluster stores this E. A missing one means ELECTION_DEFAULT_USEC. */
#define ELECTION_NEW_USEC (3 * USEC_PER_SEC)

typedef struct ClusterTiming {
        usec_t election_default; /* E if none is configured */
        usec_t election_min;     /* bounds for E, from the configuration or from a ping */
        usec_t election_max;
        usec_t heartbeat;   /* between two heartbeats to each peer */
        usec_t dead_after;  /* of silence */
        usec_t settle;      /* continuous uptime before a smaller node ID gets a handover */
        usec_t settle_max;  /* each lost lead doubles that wait, up to this */
        usec_t fetch_again; /* between two requests for a committed value */
        usec_t join;        /* how long a join may make no progress */
} ClusterTiming;

#define CLUSTER_TIMING_DEFAULT                                                                              \
        ((ClusterTiming){                                                                                   \
                        .election_default = ELECTION_DEFAULT_USEC,                                          \
                        .election_min = ELECTION_MIN_USEC,                                                  \
                        .election_max = ELECTION_MAX_USEC,                                                  \
                        .heartbeat = 1 * USEC_PER_SEC,                                                      \
                        .dead_after = 4 * USEC_PER_SEC,                                                     \
                        .settle = 2 * USEC_PER_MINUTE,                                                      \
                        .settle_max = 24 * USEC_PER_HOUR,                                                   \
                        .join = USEC_PER_MINUTE,                                                            \
                        .fetch_again = 1 * USEC_PER_SEC,                                                    \
        })
