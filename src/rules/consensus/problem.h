/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Why a live node does not count in elections and commits. Heartbeats carry the reason, so that every node
 * can show it. */

#include "model/peer.h"

typedef enum PeerProblem {
        PEER_PROBLEM_NONE,
        PEER_PROBLEM_DISK,        /* it cannot write its database; reported by the node */
        PEER_PROBLEM_ROLLED_BACK, /* it has lost acknowledged data; reported by the leader */
        PEER_PROBLEM_TWO_HOSTS,   /* its identity is used by two hosts: consensus/sightings.h */
        PEER_PROBLEM_BEHIND,      /* it does not catch up; each other node sees that itself */
        _PEER_PROBLEM_MAX
} PeerProblem;
DECLARE_STRTAB(peer_problem, PeerProblem);

/* "node does not count: disk full or failing". The caller frees it. */
struct Reason *peer_problem_reason(PeerProblem problem);
/* Describes the problem and its remedy for users. The caller frees both; they are "" if there is no problem.
 * hosts: "192.0.2.1 and 192.0.2.7" for PEER_PROBLEM_TWO_HOSTS, otherwise NULL. */
void peer_problem_explain(PeerProblem problem, const Peer *peer, const char *hosts, bool has_quorum,
                char **ret_text, char **ret_remedy);
