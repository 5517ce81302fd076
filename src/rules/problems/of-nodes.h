/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The problems of the quorum and of the nodes. */

#include "model/problem.h"
#include "problems/reading.h"

/* That this node knows nothing current. A client learns this from the reason why checks are stale. */
typedef struct Blindness {
        const char *words; /* "no master"; static; NULL: it knows */
        usec_t since;
} Blindness;
void blindness_learn(Blindness *blindness, const CheckInfo *check);

bool peer_is_lost(const PeerInfo *peer); /* offline, or not counted */
/* The problem of that node then replaces those of its check. peers: of PeerInfo. */
bool check_is_of_lost_node(const CheckInfo *check, const GPtrArray *peers);

/* Appends them. node_checks: of CheckInfo, the built-in checks of the nodes, as far as they were read. */
/* If this node has no quorum because it was removed, or is said to be. Otherwise NULL. */
const Problem *problem_of_removal(const NodeInfo *node);
void problems_of_nodes(const ClusterReading *reading, const GPtrArray *node_checks,
                const Blindness *blindness, GPtrArray *problems);
