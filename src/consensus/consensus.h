/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The register: one value that a majority of voters agrees on, and one leader who may change it. It is Raft
 * with a single entry: a value is named by (term, seq), the newer one overwrites the older, a leader first
 * stamps what it holds with its own term, then commits one proposal at a time. README.md beside this has the
 * reasons of every rule.
 *
 * How to drive it. The register is a pure step machine. It is told what happened by the step functions
 * below, each with `now` (CLOCK_BOOTTIME in microseconds, never going back), and appends to `effects` what
 * is to be done:
 *
 *     consensus_new(&setup, now)             from what the store loaded; then call consensus_tick() at once
 *     consensus_tick(c, now, &effects)       at consensus_deadline(c), with an accuracy of 1 ms, or earlier
 *     consensus_receive(c, now, from, …)     a notification whose method starts with "register."; `from` is
 * the NodeID of the connection's pinned key, never what a payload claims consensus_persisted(c, now, n,
 * error)  the write with this number is durable (0), or was not made (-errno) consensus_connected(c, now,
 * node, …)   a new connection to the node is up: what was sent before may be lost consensus_submit(c, now,
 * change, …)    someone on this node asks for a change
 *
 * After every step take the effects and carry them out in order (consensus/effect.h), then arm the timer
 * anew. Nothing of what the register holds back is the caller's business: a message or answer that depends
 * on a write appears among the effects of the consensus_persisted() that reports it done.
 *
 * A change is answered exactly once, within its deadline: DONE only after this very node has seen the
 * commit. It is forwarded and repeated until then; the cluster's memory of change ids makes it count once.
 * What was refused is asked again under a new id: the old one may get the old answer. */

#include "consensus/effect.h"
#include "consensus/problem.h"
#include "consensus/timing.h"

typedef struct Consensus Consensus;

/* What a change of the document brings with it, committed with it as one: the leader calls it for every
 * change but CHANGE_RECORDS. Pure. The caller frees the delta; it may be empty. */
typedef Delta *(*consensus_follow_t)(const Value *before, const Value *after, const char *leader,
                uint64_t term, usec_t realtime_usec);

typedef struct ConsensusSetup {
        const char *node_id;
        uint64_t seed;               /* random, for jitter */
        uint64_t incarnation;        /* of this process, never the same twice (a random number will
                                        do; 1..INT64_MAX) */
        const ClusterTiming *timing; /* copied; NULL: CLUSTER_TIMING_DEFAULT */

        consensus_follow_t follow; /* NULL: nothing */
        const Durable *durable;    /* the state on disk; its values are reffed */
} ConsensusSetup;

/* lifecycle */
Consensus *consensus_new(const ConsensusSetup *setup, usec_t now);
Consensus *consensus_free(Consensus *c); /* changes not yet answered are not answered any more */
DEFINE_CLEANUP(Consensus, consensus_free);
/* The value of a new cluster with one voter, to be stored as accepted and committed (term 1, seq 1). */
Value *consensus_first_value(const char *cluster_id, const Peer *self, usec_t now_realtime);

/* steps */
void consensus_tick(Consensus *c, usec_t now, ConsensusEffects *effects);
/* 0; -EOPNOTSUPP: no such method; -EBADMSG: not what the method takes, nothing happened, reterr_text says
 * why */
int consensus_receive(Consensus *c, usec_t now, const char *from, const char *method, const char *params,
                size_t size, ConsensusEffects *effects, char **reterr_text);
void consensus_persisted(Consensus *c, usec_t now, uint64_t number, int error, ConsensusEffects *effects);
void consensus_connected(Consensus *c, usec_t now, const char *node, ConsensusEffects *effects);
/* A connection has shown the node's identity with this incarnation, from this host (copied). node may be
 * this node itself: a peer said that another host has its place. */
void consensus_sighted(Consensus *c, usec_t now, const char *node, uint64_t incarnation, const char *host);
/* change: copied; must have an id. deadline: CLOCK_BOOTTIME. The answer may be among the effects already. */
void consensus_submit(
                Consensus *c, usec_t now, const Change *change, usec_t deadline, ConsensusEffects *effects);

/* questions; what they return is borrowed until the next step */
usec_t consensus_deadline(const Consensus *c);
/* Whether this node is master at this instant. now: read afresh, before each effect in the master's name. */
bool consensus_acts(const Consensus *c, usec_t now);
usec_t consensus_acts_until(const Consensus *c); /* when the lease ends unless it is renewed; 0: no lease */
uint64_t consensus_term(const Consensus *c);
const char *consensus_leader(
                const Consensus *c);            /* NodeID of who leads, as seen from here; "": none known */
const char *consensus_via(const Consensus *c);  /* the peer we heard it from; "": from the leader itself */
Value *consensus_committed(const Consensus *c); /* what is shown; never NULL */
uint64_t consensus_committed_term(const Consensus *c);
uint64_t consensus_committed_seq(const Consensus *c);
usec_t consensus_election_timeout(const Consensus *c); /* E in force */
bool consensus_disk_failed(const Consensus *c);        /* it refuses writes, or does not finish one */

/* What this node knows about another one's life. */
typedef struct PeerLife {
        bool live;           /* heard within dead_after; always of ourselves */
        usec_t last_heard;   /* CLOCK_BOOTTIME; 0: never */
        PeerProblem problem; /* why it does not count though it is live */
        const char *hosts;   /* of PEER_PROBLEM_TWO_HOSTS; borrowed until the next step */
} PeerLife;
void consensus_peer_life(const Consensus *c, usec_t now, const char *node, PeerLife *ret);
/* Why this node does nothing on behalf of a peer that says that it leads in this term; NULL: it does. The
 * peer must lead as far as this node knows, and have been heard within E: otherwise another may lead by
 * now. */
const char *consensus_check_leader(const Consensus *c, usec_t now, const char *node, uint64_t term);
