/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Why a node that is live does not count: it neither votes nor confirms changes. Heartbeats carry the reason
 * to every node, because each of them is asked for it. */

#include "model/peer.h"

typedef enum PeerProblem {
        PEER_PROBLEM_NONE,
        PEER_PROBLEM_DISK,        /* it cannot write its register; the node itself says so */
        PEER_PROBLEM_ROLLED_BACK, /* it has less on its disk than it once acknowledged; the leader says so */
        PEER_PROBLEM_TWO_HOSTS,   /* its identity is used by two hosts: consensus/sightings.h */
        _PEER_PROBLEM_MAX
} PeerProblem;
DECLARE_STRTAB(peer_problem, PeerProblem);

/* Sentences for people: what it is, and what to do. Both are "" if there is none; the caller frees them.
 * hosts: of PEER_PROBLEM_TWO_HOSTS, "192.0.2.1 and 192.0.2.7"; else NULL */
void peer_problem_explain(PeerProblem problem, const Peer *peer, const char *hosts, char **ret_text,
                char **ret_remedy);
