/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A recurring window. Each occurrence holds a DOWN back until its end, whichever master planned it.
 *
 * Occurrences are at least a quarter of an hour apart. All nodes are switched off between them, because
 * that costs no events. */

#include "cluster/window-changes.h"
#include "oracle.h"
#include "scene.h"
#include "scripts.h"

#define EVERY_USEC (20 * USEC_PER_MINUTE)
#define LENGTH_USEC (30 * USEC_PER_SEC)
#define WINDOW "{\"name\":\"w\",\"all\":true,\"schedule\":\"*:0/20 UTC\",\"duration\":\"30s\"}"
#define N_OCCURRENCES 2

static const Calendar *calendar_of(void *userdata, const Maintenance *window) {
        Calendar **calendar = userdata;

        *calendar = calendar_free(*calendar);
        return calendar_new(window->schedule, calendar, NULL) >= 0 ? *calendar : NULL;
}

/* as the daemon of the master does */
static void plan_periods(Sim *sim) {
        _cleanup_(calendar_freep) Calendar *calendar = NULL;
        g_autoptr(GPtrArray) changes = NULL;
        SimNode *master = faults_leader(sim);

        if (!master)
                return;
        changes = window_changes(core_value(master->core), sim_time(sim, master), calendar_of, &calendar);
        FOREACH (Change, change, changes) {
                change->id = g_strdup_printf("change-%u", ++sim->next_name);
                change->object_kind = change->object_kind ?: g_strdup("");
                operators_submit(sim, master, change);
        }
}

static void run_until(Sim *sim, usec_t wall) {
        while (WALL_USEC + sim->now < wall && !sim->failure) {
                plan_periods(sim);
                play_until(sim, MIN(sim->now + USEC_PER_SEC, wall - WALL_USEC), NULL);
        }
}

static void switch_off_until(Sim *sim, usec_t wall) {
        usec_t pause = wall - WALL_USEC - sim->now;

        for (unsigned i = 0; i < sim->n_nodes; i++)
                faults_restart(sim, &sim->nodes[i], pause + sim_random(sim, USEC_PER_SEC));
        scene_pass(sim, pause);
}

/* The oracles of the rules read the committed periods. This scene knows the schedule. n: counts from 1 */
static void play_occurrence(Sim *sim, unsigned n) {
        /* After four, no period is left that an earlier master has planned. */
        unsigned n_skipped = sim_chance(sim, 50) ? 0 : 4;
        usec_t start = ((WALL_USEC + sim->now + USEC_PER_MINUTE) / EVERY_USEC + 1 + n_skipped) * EVERY_USEC;

        switch_off_until(sim, sim_chance(sim, 50) ? start - 10 * USEC_PER_SEC : start + USEC_PER_SEC);
        run_until(sim, start + USEC_PER_SEC);
        targets_all(sim, TARGET_REFUSES);
        run_until(sim, start + sim_random(sim, LENGTH_USEC));
        if (faults_leader(sim))
                node_crash(sim, faults_leader(sim));
        run_until(sim, start + LENGTH_USEC);
        scene_expect(sim, NOTICE_DOWN, n - 1, "an outage begins within an occurrence");
        run_until(sim, start + LENGTH_USEC + sim->rules.grace + SCENE_DECIDE_USEC);
        scene_expect(sim, NOTICE_DOWN, n, "an outage outlasts an occurrence");

        targets_all(sim, TARGET_UP);
        run_until(sim, WALL_USEC + sim->now + SCENE_DECIDE_USEC);
        scene_expect(sim, NOTICE_RECOVERED, n, "the outage ends");
}

static void play(Sim *sim) {
        scene_begin(sim, "\"type\":\"tcp\",\"target\":\"192.0.2.0:80\",\"interval\":\"2s\",\"timeout\":"
                         "\"1s\"");
        scene_change(sim, CHANGE_ADD, "window", NULL, WINDOW);
        run_until(sim, WALL_USEC + sim->now + 8 * USEC_PER_SEC);
        for (unsigned n = 1; n <= N_OCCURRENCES && !sim->failure; n++)
                play_occurrence(sim, n);
        scene_end(sim);
}

const Script recurring_scripts[] = {
        { "recurring-window", "An outage begins in two occurrences of a window", 40, 0, play },
        {},
};
