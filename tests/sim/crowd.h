/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A cluster of up to PEERS_MAX cores in virtual time, for large.c. It has `probes: 3`, TCP checks that are
 * up, and one default alert. A message or a probe takes 10 ms, and a write no time. */

#include "base/limits.h"
#include "core/core.h"

/* Each kind of message is followed by its bytes. */
typedef enum Count {
        COUNT_PROBES,
        COUNT_VOTES,
        COUNT_VOTES_BYTES,
        COUNT_VIEWS,
        COUNT_VIEWS_BYTES,
        COUNT_HEARTBEATS,
        COUNT_HEARTBEATS_BYTES,
        COUNT_OTHERS,
        COUNT_OTHERS_BYTES,
        _COUNT_MAX
} Count;

typedef struct Counts {
        size_t of[_COUNT_MAX];
} Counts;

typedef struct CrowdNode {
        char *id;
        Core *core;   /* NULL: stopped */
        Durable disk; /* while it is stopped */
        GQueue inbox; /* of CrowdEvent, for the next step */
        bool is_cut_off, sees_all_down;
        Counts counts;
} CrowdNode;

typedef struct CrowdTarget {
        char *id; /* of its check */
        bool fails, has_failed;
        unsigned n_down, n_recovered, n_other; /* items of delivered notifications */
} CrowdTarget;

typedef struct Crowd {
        usec_t now;
        unsigned n_nodes, n_checks;
        CrowdNode nodes[PEERS_MAX]; /* by rank */
        CrowdTarget *targets;
        GHashTable *by_check_id; /* -> CrowdTarget */
        GHashTable *by_node_id;  /* -> CrowdNode */
        GHashTable *delivered;   /* IDs of notifications */
} Crowd;

Crowd *crowd_new(unsigned n_nodes, unsigned n_checks); /* all nodes run */
void crowd_free(Crowd *crowd);
void crowd_play(Crowd *crowd, usec_t lasts);
CrowdNode *crowd_master(Crowd *crowd); /* there must be one */
void crowd_start(Crowd *crowd, CrowdNode *node);
void crowd_stop(Crowd *crowd, CrowdNode *node);
void crowd_cut_off(Crowd *crowd, CrowdNode *node, bool is_cut_off); /* from all nodes and targets */
