/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Internal to consensus/: the leader's proof that the cluster still has a master after a change. */

#include "consensus/state.h"

/* What the leader knows about a voter under the new settings. The last ones best explain a refusal. */
typedef enum Standing {
        STANDING_COUNTS,
        STANDING_UNPROVEN, /* it has not answered a new ping and stored a trial value */
        STANDING_UNCOUNTED,
        STANDING_DEAD,
        STANDING_SLOW,
        STANDING_UNREACHABLE /* neither it nor the leader can dial the other */
} Standing;

typedef enum DialState { DIAL_PENDING, DIAL_WORKS, DIAL_FAILS } DialState;

typedef struct DialResult {
        DialState state;
        char *problem; /* of DIAL_FAILS; NULL: it was not dialled */
} DialResult;

/* The new addresses, between the leader and one node. */
typedef struct Route {
        const Peer *peer; /* of Guard.after */
        DialResult out;   /* the leader dials the node */
        DialResult back;  /* the node dials the leader */
} Route;

struct Guard {
        Value *before, *after;
        const Peer *removed; /* a voter of `before`, or NULL */
        bool moves;          /* an address changes */
        bool shortens;       /* E */
        uint64_t id;         /* of its dials; 0: not started */
        usec_t since;        /* earlier pings prove nothing */
        uint64_t seq;        /* any later value is a trial value */
        usec_t trial_at;     /* of the next one */
        usec_t deadline;
        Route *routes; /* one for each peer, including the leader */
        size_t n_routes;
};

typedef enum GuardVerdict { GUARD_ACCEPTS, GUARD_WAITS, GUARD_REFUSES } GuardVerdict;

/* guard.c */
/* Returns NULL if the change cannot cost the majority. Keeps the evidence of `earlier`, which is consumed
 * and may be NULL, if it is about the same nodes and timeouts. */
Guard *guard_new(const Consensus *c, Value *before, Value *after, Guard *earlier);
Guard *guard_free(Guard *guard);
GuardVerdict guard_judge(const Consensus *c, const Guard *guard);
void guard_gather(Consensus *c, Guard *guard); /* in each step, while it waits */
void guard_note_dial(Guard *guard, const char *node_id, bool is_back, const char *problem);
void guard_dial_requested(Consensus *c, const char *from, const DialRequest *request);

Standing guard_standing(const Consensus *c, const Guard *guard, const Route *route);
bool guard_is_far(const Consensus *c, const Guard *guard, const char *node_id); /* for a lease */
/* The failed dial of this node's changed address, or NULL. */
const DialResult *guard_failed_move(const Consensus *c, const Guard *guard, const Route *route);

/* guard-words.c */
void guard_refuse(const Consensus *c, const Guard *guard, ChangeAnswer *answer);
char *guard_warning(const Consensus *c, const Guard *guard); /* NULL: none; the caller frees */
