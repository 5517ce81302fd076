/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The effects of consensus steps. Carry them out in order. Each kind lists the fields that it uses. */

#include "cluster/change.h"
#include "consensus/durable.h"

typedef enum ConsensusEffectKind {
        CONSENSUS_PERSIST, /* write: store it, then call consensus_persisted(). One at a time. */
        /* node, method, params, urgent: a one-way message. It may be lost, duplicated or late. Without a
         * connection, drop it. */
        CONSENSUS_SEND,
        CONSENSUS_ANSWER,    /* answer: the result of consensus_submit() */
        CONSENSUS_COMMITTED, /* value, previous, term, seq: a new value is committed */
        CONSENSUS_LEADER,    /* term, node ("": none), via ("": direct): the known leader changed */
        /* gained: this node became or ceased to be master. Still call consensus_acts() before each action as
         * master. */
        CONSENSUS_LEASE,
        /* node, seq: `node` reports that configuration version `seq` removed this node. gained: more than
         * half of the other voters agree, so this node stops participating. */
        CONSENSUS_REMOVED,
        CONSENSUS_LOST_STATE, /* node: it has lost acknowledged data and no longer counts */
        CONSENSUS_TWO_HOSTS,  /* node, via (the hosts): they share an identity, which no longer counts */
        /* gained: writes work again. Otherwise they fail, and the node stops participating. */
        CONSENSUS_DISK,
        CONSENSUS_IMPLAUSIBLE, /* node, term, seq: its message was too far ahead and was ignored */
        _CONSENSUS_EFFECT_MAX
} ConsensusEffectKind;

typedef struct ConsensusEffect {
        ConsensusEffectKind kind;
        char *node;
        char *via;
        const char *method; /* static */
        char *params;       /* JSON object */
        bool urgent;        /* may overtake other messages, even between the parts of a long one */
        bool gained;
        bool missed; /* CONSENSUS_COMMITTED: some of it was committed while this node was away */
        uint64_t term;
        uint64_t seq;
        ConsensusWrite *write;
        ChangeAnswer *answer;
        Value *value;
        Value *previous;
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
