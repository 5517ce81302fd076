/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* All voters but one are removed at once, while the master sends a message. The master may never believe its
 * removal, and never commit the outcome. The remaining node must deliver the message all the same. */

#include "oracle.h"
#include "scripts.h"

static bool master_has_handed(Sim *sim) {
        const SimNode *master = faults_leader(sim);

        FOREACH (const SimAttempt, attempt, master ? master->attempts : NULL)
                if (attempt->handed)
                        return true;
        return false;
}

static void play(Sim *sim) {
        _cleanup_(value_unrefp) Value *value = NULL;
        SimNode *remaining;

        relays_all(sim, RELAY_MUTE, "never answer");
        targets_all(sim, sim->targets[0].state == TARGET_UP ? TARGET_REFUSES : TARGET_UP);
        play_until(sim, sim->now + USEC_PER_MINUTE, master_has_handed);

        value = value_ref(sim->oracle->newest);
        remaining = sim_find(sim, value_voter(value, 1));
        for (size_t i = 0; i < value_n_voters(value); i++) {
                Change *change;

                if (i == 1)
                        continue;
                change = operators_change(sim, CHANGE_REMOVE, "peer");
                change->target = g_strdup(value_voter(value, i));
                operators_submit(sim, remaining, change);
        }
        play_until(sim, sim->now + 20 * USEC_PER_SEC, NULL);
        relays_heal_last_node(sim);
        relays_all(sim, RELAY_TAKES, "take everything");
}

const Script removal_scripts[] = {
        { "removals", "All voters but one are removed while the master sends", 40,
                        SCRIPT_EARLY | SCRIPT_THREE_VOTERS, play },
        {},
};
