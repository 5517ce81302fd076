/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Lookups and effects that every part of the protocol needs. Nothing here calls those parts. */

#include <string.h>

#include "consensus/state.h"

static unsigned peering_place(const Consensus *c, const char *node_id) {
        unsigned i = 0;

        while (i < c->peerings->len &&
                        strcmp(((Peering *) g_ptr_array_index(c->peerings, i))->node_id, node_id) < 0)
                i++;
        return i;
}

Peering *peering_find(const Consensus *c, const char *node_id) {
        unsigned low = 0, high = c->peerings->len;

        /* Not peering_place(): each look at the lease asks this for every voter. */
        while (low < high) {
                unsigned middle = low + (high - low) / 2;
                Peering *peering = g_ptr_array_index(c->peerings, middle);
                int order = strcmp(peering->node_id, node_id);

                if (order == 0)
                        return peering;
                if (order < 0)
                        low = middle + 1;
                else
                        high = middle;
        }
        return NULL;
}

Peering *peering_get(Consensus *c, const char *node_id) {
        Peering *peering = peering_find(c, node_id);

        if (peering)
                return peering;
        peering = g_new0(Peering, 1);
        peering->node_id = g_strdup(node_id);
        g_ptr_array_insert(c->peerings, (int) peering_place(c, node_id), peering);
        return peering;
}

bool consensus_is_member(const Consensus *c, const char *node_id) {
        return value_peer(c->memory.accepted.value, node_id) || value_peer(c->shown.value, node_id);
}

usec_t value_election_timeout(const Consensus *c, const Value *value) {
        const ClusterMeta *meta = value_meta(value);
        usec_t election = meta && meta->election_timeout > 0 ? meta->election_timeout
                                                             : c->timing.election_default;

        return CLAMP(election, c->timing.election_min, c->timing.election_max);
}

ConsensusEffect *consensus_effect_new(ConsensusEffectKind kind) {
        ConsensusEffect *effect = g_new0(ConsensusEffect, 1);

        effect->kind = kind;
        return effect;
}

void consensus_emit(Consensus *c, ConsensusEffect *effect, bool immediate) {
        g_queue_push_tail(immediate ? &c->effects->queue : &c->step_effects, effect);
}
