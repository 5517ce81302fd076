/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Consensus on the cluster state: Raft with a single entry instead of a log. Each value is named by (term,
 * seq), and a newer value overwrites an older one. README.md gives the reason for every rule. E is the
 * election timeout.
 *
 * This is a pure state machine. Each step takes `now` (CLOCK_BOOTTIME) and appends to `effects`.
 *
 *   consensus_new()         with the stored state; then call consensus_tick() at once
 *   consensus_tick()        at consensus_deadline(), accurate to 1 ms, or earlier
 *   consensus_receive()     a message whose method starts with "register."; `from` is the node ID
 *                           of the connection's pinned key, never one from the payload
 *   consensus_persisted()   a write is durable (0) or has failed (-errno)
 *   consensus_connected()   there is a new connection; earlier messages may be lost
 *   consensus_submit()      this node requests a change
 *
 * After every step, carry out the effects in order and set the timer again. An effect that depends on a
 * write is held back until consensus_persisted() reports that write.
 *
 * A change is answered exactly once, by its deadline. CHANGE_DONE means that this node has seen the commit.
 * Until then the change is forwarded and repeated; remembered change IDs prevent applying it twice. Retry a
 * refused change with a new ID, because the old ID may get the old answer. */

#include "consensus/clock.h"
#include "consensus/effect.h"
#include "consensus/messages.h"
#include "consensus/problem.h"
#include "consensus/rejection.h"
#include "consensus/timing.h"

typedef struct Consensus Consensus;

/* Returns further records to commit together with a change. The leader calls it for every change except
 * CHANGE_RECORDS. It must be pure. The caller frees the delta, which may be empty. */
typedef Delta *(*consensus_follow_t)(const Value *before, const Value *after, const char *leader,
                uint64_t term, usec_t realtime_usec);

/* Returns a value that the leader must commit before it plans any change, or NULL if there is none. The
 * leader asks again after that commit. */
typedef Value *(*consensus_catch_up_t)(void *userdata, Value *value, uint64_t term, usec_t realtime_usec);

/* How the history takes part. Both are called during a step, and may only ask questions. */
typedef struct ConsensusHistory {
        /* Returns further records for each proposal. The caller frees the delta, which may be empty. */
        Delta *(*complete)(void *userdata, usec_t now, const Value *accepted, const Value *proposed);
        void (*tell)(void *userdata, usec_t now, HistoryStanding *ret); /* for a heartbeat */
} ConsensusHistory;

typedef struct ConsensusSetup {
        const char *node_id;
        uint64_t seed;               /* random, for jitter */
        uint64_t incarnation;        /* unique to this process; random, 1..INT64_MAX */
        const ClusterTiming *timing; /* copied; NULL: CLUSTER_TIMING_DEFAULT */

        consensus_follow_t follow;       /* may be NULL */
        consensus_catch_up_t catch_up;   /* may be NULL */
        const ConsensusHistory *history; /* may be NULL; borrowed */
        void *userdata;
        const Durable *durable; /* the state on disk; its values are reffed */
} ConsensusSetup;

/* lifecycle */
Consensus *consensus_new(const ConsensusSetup *setup, usec_t now);
Consensus *consensus_free(Consensus *c); /* pending changes get no answer */
DEFINE_CLEANUP(Consensus, consensus_free);
/* The value of a new cluster with one voter, to be stored as accepted and committed (term 1, seq 1). */
Value *consensus_first_value(const char *cluster_id, const Peer *self, usec_t now_realtime);

/* steps */
void consensus_tick(Consensus *c, usec_t now, ConsensusEffects *effects);
/* Returns 0, -EOPNOTSUPP for an unknown method, or -EBADMSG for a malformed message, which is ignored. */
int consensus_receive(Consensus *c, usec_t now, const char *from, const char *method, const char *params,
                size_t size, ConsensusEffects *effects, char **reterr_text);
void consensus_persisted(Consensus *c, usec_t now, uint64_t number, int error, ConsensusEffects *effects);
void consensus_connected(Consensus *c, usec_t now, const char *node, ConsensusEffects *effects);
/* The result of a CONSENSUS_DIAL. problem: a phrase, or NULL if the node has answered. */
void consensus_dialled(Consensus *c, usec_t now, const DialEffect *dial, const char *problem,
                ConsensusEffects *effects);
/* Proposes what ConsensusHistory.complete returns, even without a change. Needs consensus_can_propose(). */
void consensus_propose(Consensus *c, usec_t now, ConsensusEffects *effects);
/* The leader does not hand over before `until`, unless it is being removed. */
void consensus_delay_handover(Consensus *c, usec_t until);
/* While set, this node hands over as soon as it can, and is no candidate for a handover. */
void consensus_resign(Consensus *c, bool resigns);
/* Reports the incarnation and host (copied) seen on a connection. If a peer reports that another host uses
 * this node's identity, `node` is this node. */
void consensus_sighted(Consensus *c, usec_t now, const char *node, uint64_t incarnation, const char *host);
/* Reports that a connection with the node has failed for this reason. */
void consensus_rejected(Consensus *c, usec_t now, const char *node, Rejection rejection);
/* Reports a message for another part of this node: see PeerLife.last_message. */
void consensus_note_message(Consensus *c, usec_t now, const char *from);
/* Reports that a long message is still under way, to or from the node. Repeats wait meanwhile.
 * received: the bytes that have come on that connection. */
void consensus_note_transfer(Consensus *c, usec_t now, const char *node, uint64_t received);
/* Reports the host's CLOCK_REALTIME. Call it before a step, so that the leader dates changes right. */
void consensus_read_clock(Consensus *c, usec_t now, usec_t realtime);
/* change: copied; must have an id. deadline: CLOCK_BOOTTIME. The answer may be among the effects already. */
void consensus_submit(
                Consensus *c, usec_t now, const Change *change, usec_t deadline, ConsensusEffects *effects);

/* questions; results are borrowed until the next step */
usec_t consensus_deadline(const Consensus *c);
/* Whether this node is master. Read the clock again and call this before each action as master. */
bool consensus_acts(const Consensus *c, usec_t now);
/* Whether this node is master, and no proposal is under way. */
bool consensus_can_propose(const Consensus *c, usec_t now);
usec_t consensus_acts_until(const Consensus *c); /* when the lease ends unless it is renewed; 0: no lease */
const ClusterClock *consensus_clock(const Consensus *c);
uint64_t consensus_term(const Consensus *c);
const Value *consensus_accepted(const Consensus *c); /* the newest value, which may never be committed */
/* The leader's node ID; "": unknown. */
const char *consensus_leader(const Consensus *c);
/* The same, but "" while that leader has no lease, as far as this node knows. */
const char *consensus_master(const Consensus *c, usec_t now);
const char *consensus_via(const Consensus *c);  /* the peer that reported the leader; "": direct contact */
Value *consensus_committed(const Consensus *c); /* never NULL */
uint64_t consensus_committed_term(const Consensus *c);
usec_t consensus_election_timeout(const Consensus *c); /* the current E */
bool consensus_disk_failed(const Consensus *c);        /* writes fail or hang */
/* A peer rejects this node as removed. After a recovery, too few peers may be left to confirm that. */
bool consensus_is_rejected(const Consensus *c, usec_t now);

Currency consensus_currency(const Consensus *c, usec_t now);

/* The same trouble, again and again. It ends after an hour without. */
typedef struct Spell {
        unsigned n;
        usec_t first, last; /* CLOCK_BOOTTIME */
        usec_t worst;       /* of slow answers: the longest round trip */
} Spell;
Spell consensus_lost_leads(const Consensus *c, usec_t now); /* elections without a handover */
/* Pings of this node that took more than E/2, and silences of a node that kept running. */
Spell consensus_slow_answers(const Consensus *c, usec_t now, const char *node);
/* How long a peer may need to answer, if one has recently been late. Otherwise 0. */
usec_t consensus_lateness(const Consensus *c);
/* The bytes that a joining node has got while the cluster state was under way. It may be this node. */
uint64_t consensus_join_progress(const Consensus *c, const char *node);

/* The liveness of a node, as this node sees it. */
typedef struct PeerLife {
        bool live;            /* a message arrived within dead_after; always true for this node */
        usec_t last_heard;    /* CLOCK_BOOTTIME; 0: never */
        usec_t last_message;  /* likewise, including consensus_note_message() */
        PeerProblem problem;  /* why it does not count though it is live */
        usec_t problem_since; /* CLOCK_BOOTTIME, without a break; 0: not yet noted */
        const char *hosts;    /* of PEER_PROBLEM_TWO_HOSTS; borrowed until the next step */
        Rejection rejection;  /* why it is not live though it answers */
} PeerLife;
void consensus_peer_life(const Consensus *c, usec_t now, const char *node, PeerLife *ret);
/* The last heartbeat of a peer, or NULL if that is too old. ret_age may be NULL. */
const Heartbeat *consensus_heartbeat(const Consensus *c, usec_t now, const char *node, usec_t *ret_age);
/* Whether any node had a PeerProblem at the last heartbeat. It is cheap enough for every turn. */
bool consensus_has_problem(const Consensus *c);
/* Returns NULL if this node may act for a peer that claims to lead in `term`, otherwise the reason. The peer
 * must be the known leader and must have sent a message within E. */
const char *consensus_check_leader(const Consensus *c, usec_t now, const char *node, uint64_t term);
