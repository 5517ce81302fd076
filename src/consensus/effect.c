/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "consensus/effect.h"

#include <assert.h>

ConsensusEffect *consensus_effects_take(ConsensusEffects *effects) {
        assert(effects);
        return g_queue_pop_head(&effects->queue);
}

void consensus_effects_done(ConsensusEffects *effects) {
        ConsensusEffect *effect;

        assert(effects);

        while ((effect = g_queue_pop_head(&effects->queue)))
                (void) consensus_effect_free(effect);
}

ConsensusEffect *consensus_effect_free(ConsensusEffect *effect) {
        if (!effect)
                return NULL;
        g_free(effect->node);
        g_free(effect->via);
        g_free(effect->params);
        (void) consensus_write_free(effect->write);
        (void) change_answer_free(effect->answer);
        (void) value_unref(effect->value);
        (void) value_unref(effect->previous);
        g_free(effect);
        return NULL;
}
