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

void send_effect_done(SendEffect *send) {
        g_free(send->node);
        g_free(send->params);
}

void commit_effect_done(CommitEffect *commit) {
        (void) value_unref(commit->before);
        (void) value_unref(commit->after);
}

void leader_effect_done(LeaderEffect *leader) {
        g_free(leader->node);
        g_free(leader->via);
}

void two_hosts_effect_done(TwoHostsEffect *two_hosts) {
        g_free(two_hosts->node);
        g_free(two_hosts->hosts);
}

void dial_effect_done(DialEffect *dial) {
        g_free(dial->node);
        g_free(dial->address);
}

ConsensusEffect *consensus_effect_free(ConsensusEffect *effect) {
        if (!effect)
                return NULL;

        switch (effect->kind) {
        case CONSENSUS_PERSIST:
                (void) consensus_write_free(effect->write);
                break;
        case CONSENSUS_SEND:
                send_effect_done(&effect->send);
                break;
        case CONSENSUS_ANSWER:
                (void) change_answer_free(effect->answer);
                break;
        case CONSENSUS_COMMITTED:
                commit_effect_done(&effect->commit);
                break;
        case CONSENSUS_LEADER:
                leader_effect_done(&effect->leader);
                break;
        case CONSENSUS_REMOVED:
                g_free(effect->removal.node);
                break;
        case CONSENSUS_LOST_STATE:
                g_free(effect->lost_state.node);
                break;
        case CONSENSUS_TWO_HOSTS:
                two_hosts_effect_done(&effect->two_hosts);
                break;
        case CONSENSUS_IMPLAUSIBLE:
                g_free(effect->impossible.node);
                break;
        case CONSENSUS_DIAL:
                dial_effect_done(&effect->dial);
                break;
        case CONSENSUS_LEASE:
        case CONSENSUS_DISK:
                break;
        }
        g_free(effect);
        return NULL;
}
