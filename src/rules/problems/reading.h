/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the list of problems is made of. Every client can read all of it. */

#include "model/info.h"

/* The defaults of RuleTiming that a client needs too. */
#define BEHIND_MAX_USEC USEC_PER_HOUR
#define CANNOT_PROBE_USEC (10 * USEC_PER_MINUTE)
#define ALERT_FAILING_USEC (10 * USEC_PER_MINUTE)
#define NO_QUORUM_USEC (5 * USEC_PER_MINUTE)

/* How long a trouble lasts before it is reported: the members of the same names in RuleTiming. */
typedef struct ProblemDelays {
        usec_t cannot_probe;
        usec_t alert_failing;
        usec_t no_quorum;
} ProblemDelays;

/* All is borrowed, and a list may be NULL. */
typedef struct ClusterReading {
        usec_t at; /* the cluster's time */
        const NodeInfo *node;
        const GPtrArray *peers, *alerts, *checks; /* of PeerInfo, AlertInfo and CheckInfo */
        bool shows_node_checks;                   /* also those of node_check_is_hidden() */
        ProblemDelays delays;                     /* 0: the default */
} ClusterReading;
