/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Tracks each peer's last message and last heartbeat. Times are this node's CLOCK_BOOTTIME. */

#include "consensus/messages.h"
#include "consensus/timing.h"

typedef struct LivePeer {
        char *node_id;
        usec_t last_heard;   /* any message of the consensus; 0: never */
        usec_t last_message; /* the same, or any other sign of life */
        usec_t alive_since;  /* no restart and no silence longer than dead_after since then */
        usec_t said_at;      /* when `said` came; 0: never */
        Heartbeat *said;     /* its last heartbeat */
} LivePeer;

/* How far this node's committed value is known to be the cluster's. */
typedef struct Currency {
        bool has_master;
        usec_t at;    /* the value has all that a master had committed by then; 0: not since the start */
        usec_t since; /* it has been current from then on, apart from ordinary failovers; 0: it is not */
        uint64_t told_term, told_seq;       /* committed, as of the last contact with a leader */
        uint64_t awaited_term, awaited_seq; /* the same, as of awaited_at */
        usec_t awaited_at;
} Currency;

typedef struct Liveness {
        ClusterTiming timing;
        GPtrArray *peers; /* of LivePeer, sorted by node ID */
        Currency own;
} Liveness;

/* lifecycle */
void liveness_init(Liveness *liveness, const ClusterTiming *timing);
void liveness_done(Liveness *liveness);

/* steps */
void liveness_heard(Liveness *liveness, usec_t now, const char *node_id);
/* A message that is not of the consensus. It does not make the node live. */
void liveness_note_message(Liveness *liveness, usec_t now, const char *node_id);
void liveness_said(Liveness *liveness, usec_t now, const char *node_id, Heartbeat *heartbeat_consumed);
/* Forgets nodes that are in neither value, so that non-members cannot fill the table. */
void liveness_prune(Liveness *liveness, const Value *keep, const Value *keep_also);

/* questions; results are borrowed until the next step. NULL: no message yet */
const LivePeer *liveness_find(const Liveness *liveness, const char *node_id);
bool liveness_heard_within(const Liveness *liveness, usec_t now, const char *node_id, usec_t span);
bool liveness_is_live(const Liveness *liveness, usec_t now, const char *node_id);
usec_t liveness_unbroken(const Liveness *liveness, usec_t now, const char *node_id); /* how long; 0: dead */
/* its last heartbeat, unless that is older than dead_after */
const Heartbeat *liveness_last_said(const Liveness *liveness, usec_t now, const char *node_id);
