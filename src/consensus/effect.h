/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the register wants done: values, in the order in which they are to be carried out. */

#include "cluster/change.h"
#include "consensus/durable.h"

typedef enum ConsensusEffectKind {
        CONSENSUS_PERSIST, /* write: start it, and call consensus_persisted() when it is done. At most one is
                             * under way at any time. */
        CONSENSUS_SEND,    /* node, method, params, urgent: a notification. It may be lost, doubled, late.
                             * Without      a connection it is dropped, never queued. */
        CONSENSUS_ANSWER,  /* answer: what came of a change submitted on this node */
        CONSENSUS_COMMITTED, /* value, previous, term, seq: the cluster has agreed on this; show it */
        CONSENSUS_LEADER, /* term, node ("": none), via ("": heard from itself): who leads, as seen from here
                          */
        CONSENSUS_LEASE, /* gained: this node is master from now on, or no longer. Before anything is done in
                          * the  master's name consensus_acts() is asked again. */
        CONSENSUS_REMOVED, /* node, seq: `node` says that the document's version `seq` barred us; gained: so
                           * say more than half of the others, and this node takes no part any more */
        CONSENSUS_LOST_STATE, /* node has less on its disk than it once acknowledged: no longer counted */
        CONSENSUS_TWO_HOSTS,  /* node's identity is used by two hosts, `via`: not counted any more */
        /* gained: writing works again, or has failed: the node takes no part until it does */
        CONSENSUS_DISK,
        CONSENSUS_IMPLAUSIBLE, /* node names a term or seq further ahead than an honest one can be; term,
                               * seq: the greatest of its message, which was not heard */
        _CONSENSUS_EFFECT_MAX
} ConsensusEffectKind;

typedef struct ConsensusEffect {
        ConsensusEffectKind kind;
        char *node;
        char *via;
        const char *method; /* static */
        char *params;       /* JSON object */
        bool urgent;        /* may pass what is not, between the pieces of a long message */
        bool gained;
        bool missed; /* CONSENSUS_COMMITTED: some of it was committed while this node was away */
        uint64_t term;
        uint64_t seq;
        ConsensusWrite *write;
        ChangeAnswer *answer;
        Value *value;
        Value *previous;
} ConsensusEffect;

/* A queue of them; take from the front until it is empty. */
typedef struct ConsensusEffects {
        GQueue queue; /* of ConsensusEffect */
} ConsensusEffects;

#define CONSENSUS_EFFECTS_INIT                                                                              \
        { G_QUEUE_INIT }

ConsensusEffect *consensus_effects_take(
                ConsensusEffects *effects);             /* NULL: none left; the caller frees it */
void consensus_effects_done(ConsensusEffects *effects); /* frees what was not taken */
ConsensusEffect *consensus_effect_free(ConsensusEffect *effect);
DEFINE_CLEANUP(ConsensusEffect, consensus_effect_free);
