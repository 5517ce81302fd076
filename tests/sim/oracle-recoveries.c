/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Promise 12, for a RECOVERED that had to wait: time without a master is not time up, and a majority must
 * have probed the check after the wait.
 *
 * The master dates a vote by its arrival, and learns of a gap from messages. So this holds exactly only once
 * the network neither loses nor delays them. */

#include "oracle.h"

#define SLACK_USEC USEC_PER_SEC
#define SURE_GAP_USEC (25 * USEC_PER_SEC) /* nodes notice the loss of a master late */

void recoveries_probed(Sim *sim, const SimNode *node, const Observation *observation) {
        if (observation->result == OBSERVATION_OK)
                g_hash_table_replace(sim->oracle->seen_up,
                                g_strconcat(node->id, " ", observation->check_id, NULL),
                                g_memdup2(&sim->now, sizeof sim->now));
}

void recoveries_master_acts(Sim *sim) {
        Oracle *oracle = sim->oracle;

        if (sim->net.is_prompt && sim->net.loss_percent == 0 &&
                        sim->now > oracle->acted_at + sim->rules.node_silent + SURE_GAP_USEC)
                oracle->gap_end = sim->now;
        oracle->acted_at = sim->now;
}

static size_t count_witnesses(const Sim *sim, const Value *value, const Check *check, usec_t since) {
        size_t n = 0;

        for (size_t i = 0; i < value_n_voters(value); i++) {
                g_autofree char *key = g_strconcat(value_voter(value, i), " ", check->id, NULL);
                const usec_t *at = g_hash_table_lookup(sim->oracle->seen_up, key);

                n += oracle_votes_on(value, check, i) && at && *at + SLACK_USEC >= since;
        }
        return n;
}

const char *recoveries_objection(
                const Sim *sim, const Moment *at, const Check *check, usec_t up_at, usec_t wait) {
        usec_t due = MAX(up_at, sim->oracle->gap_end) + wait;

        if (!sim->scene || !check || check->type == CHECK_NODE || check->type == CHECK_BEAT)
                return NULL;
        if (at->now - WALL_USEC + SLACK_USEC < due)
                return "time without a master was counted as time up";
        if (count_witnesses(sim, at->value, check, due) * 2 <= oracle_n_voters(at->value, check))
                return "no majority has probed the check since the wait ended";
        return NULL;
}
