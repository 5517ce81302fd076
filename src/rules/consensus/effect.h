/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The effects of consensus steps. Carry them out in order. Each kind lists the fields that it uses. */

#include "cluster/change.h"
#include "consensus/durable.h"

/* A one-way message. It may be lost, duplicated or late. Without a connection, drop it. */
typedef struct SendEffect {
        char *node;
        const char *method; /* static */
        char *params;       /* JSON object */
        bool urgent;        /* may overtake other messages, even between the parts of a long one */
} SendEffect;
void send_effect_done(SendEffect *send);

/* A new value is committed. */
typedef struct CommitEffect {
        Value *before, *after;
        uint64_t term, seq;
        bool missed; /* some of it was committed while this node was away */
} CommitEffect;
void commit_effect_done(CommitEffect *commit);

/* The known leader changed. */
typedef struct LeaderEffect {
        char *node; /* "": none */
        char *via;  /* "": direct */
        uint64_t term;
} LeaderEffect;
void leader_effect_done(LeaderEffect *leader);

/* This node became or ceased to be master. Still call consensus_acts() before each action as master. */
typedef struct LeaseEffect {
        bool is_master;
        uint64_t term;
} LeaseEffect;

/* A node reports that this version of the configuration removed this node. */
typedef struct RemovalEffect {
        char *node;
        uint64_t version;
        bool confirmed; /* more than half of the other voters agree, so this node stops participating */
} RemovalEffect;

/* The node has lost acknowledged data and no longer counts. */
typedef struct LostStateEffect {
        char *node;
} LostStateEffect;

/* These hosts share an identity, which no longer counts. */
typedef struct TwoHostsEffect {
        char *node;
        char *hosts;
} TwoHostsEffect;
void two_hosts_effect_done(TwoHostsEffect *two_hosts);

/* Writes work again, or they fail and the node stops participating. */
typedef struct DiskEffect {
        bool writable;
} DiskEffect;

/* A message of the node was too far ahead and was ignored. */
typedef struct ImpossibleEffect {
        char *node;
        uint64_t term, seq;
} ImpossibleEffect;

/* Open a new connection to the address, see whether it has the key of the node, and close it. Then call
 * consensus_dialled(). The node may be this one. */
typedef struct DialEffect {
        char *node;
        char *address;
        usec_t within;
        uint64_t id;
} DialEffect;
void dial_effect_done(DialEffect *dial);

/* Moves one of these structs out of its effect, as TAKE_PTR() moves a pointer. */
#define TAKE_STRUCT(s)                                                                                      \
        __extension__({                                                                                     \
                __typeof__(s) _taken_ = (s);                                                                \
                (s) = (__typeof__(s)){};                                                                    \
                _taken_;                                                                                    \
        })

typedef enum ConsensusEffectKind {
        CONSENSUS_PERSIST, /* store it, then call consensus_persisted(). One at a time. */
        CONSENSUS_SEND,
        CONSENSUS_ANSWER, /* the result of consensus_submit() */
        CONSENSUS_COMMITTED,
        CONSENSUS_LEADER,
        CONSENSUS_LEASE,
        CONSENSUS_REMOVED,
        CONSENSUS_LOST_STATE,
        CONSENSUS_TWO_HOSTS,
        CONSENSUS_DISK,
        CONSENSUS_IMPLAUSIBLE,
        CONSENSUS_DIAL
} ConsensusEffectKind;

typedef struct ConsensusEffect {
        ConsensusEffectKind kind;
        union { /* one member for each kind, in the same order */
                ConsensusWrite *write;
                SendEffect send;
                ChangeAnswer *answer;
                CommitEffect commit;
                LeaderEffect leader;
                LeaseEffect lease;
                RemovalEffect removal;
                LostStateEffect lost_state;
                TwoHostsEffect two_hosts;
                DiskEffect disk;
                ImpossibleEffect impossible;
                DialEffect dial;
        };
} ConsensusEffect;

typedef struct ConsensusEffects {
        GQueue queue; /* of ConsensusEffect */
} ConsensusEffects;

#define CONSENSUS_EFFECTS_INIT                                                                              \
        { G_QUEUE_INIT }

ConsensusEffect *consensus_effects_take(
                ConsensusEffects *effects);             /* NULL: none left; the caller frees it */
void consensus_effects_done(ConsensusEffects *effects); /* frees the remaining effects */
ConsensusEffect *consensus_effect_free(ConsensusEffect *effect);
DEFINE_CLEANUP(ConsensusEffect, consensus_effect_free);
