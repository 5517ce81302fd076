/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Notices when a member begins or ceases to be live, or to count. Silence causes no effect of the core.
 * It also tells the core of long messages that are still under way. */

#include "base/limits.h"
#include "node/local.h"

typedef struct PeerWatch {
        usec_t look_at;
        bool had_master;
        RecordDigest peers;
        bool had_quorum;
        bool had_removed_host, had_unknown_host; /* node/outsiders.h */
        struct {
                bool live;
                PeerProblem problem;
                Rejection rejection;
        } seen[PEERS_MAX]; /* in the order of those peers */
} PeerWatch;

/* Call it at each tick; a node with peers has one for each heartbeat. It tells the observer about each
 * member that has changed, and returns whether the status has changed. */
bool peer_watch_look(PeerWatch *watch, const LocalNode *local, usec_t now);
