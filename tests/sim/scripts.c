/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "scripts.h"

#include <stdio.h>

#include "oracle.h"

static const Script *const lists[] = { blind_spot_scripts, gateway_scripts, home_scripts, hurt_scripts,
        job_scripts, long_scripts, office_scripts, own_host_scripts, recurring_scripts, rejection_scripts,
        removal_scripts, resolver_scripts, self_watch_scripts, takeover_scripts, unstable_scripts,
        wait_scripts };

const Script *script_find(const char *name) {
        for (size_t i = 0; i < G_N_ELEMENTS(lists); i++)
                for (const Script *script = lists[i]; script->name; script++)
                        if (g_str_equal(script->name, name))
                                return script;
        return NULL;
}

/* Each scene draws from a stream of its name, so a new scene changes only the plays that it wins. */
const Script *script_draw(Sim *sim) {
        const Script *winner = NULL;
        uint64_t highest = 0;

        for (size_t i = 0; i < G_N_ELEMENTS(lists); i++)
                for (const Script *script = lists[i]; script->name; script++) {
                        const bool is_drawn = sim_draw(sim, script->name, 1000) < script->per_mille;
                        const uint64_t lot = sim_draw(sim, script->name, UINT64_MAX);

                        if (is_drawn && lot >= highest) {
                                winner = script;
                                highest = lot;
                        }
                }
        return winner;
}

void scripts_print(void) {
        for (size_t i = 0; i < G_N_ELEMENTS(lists); i++)
                for (const Script *script = lists[i]; script->name; script++)
                        (void) printf("%-19s %s\n", script->name, script->summary);
}

bool script_has(const Sim *sim, ScriptFlags flag) {
        return sim->script && (sim->script->flags & flag);
}

void script_play(Sim *sim) {
        const Script *script = sim->script;

        if (!script || sim->failure)
                return;
        if (script_has(sim, SCRIPT_THREE_VOTERS) && value_n_voters(sim->oracle->newest) < 3)
                return;
        if (script->is_possible && !script->is_possible(sim))
                return;
        sim_say(sim, NULL, "---- scene %s: %s ----", script->name, script->summary);
        sim->has_played_scene = true;
        script->play(sim);
}
