/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A cluster of the last release is upgraded host by host during the faults, and some hosts go back. A node
 * of the last release is this core, except that its hello says LEVEL_MIN, and it never raises the level
 * above that. Some clusters begin without the record of their level, as those of all releases up to 1.8.0
 * do. */

#include "core/state.h"
#include "sim.h"

#define UPGRADE_USEC (20 * USEC_PER_SEC) /* on average, for all hosts, if none goes back */
#define RETURN_PERCENT 20

static Sim *playing;

/* NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp): the linker chooses these names */
bool __real_level_decide(Core *core, Instant now);
bool __wrap_level_decide(Core *core, Instant now);

bool __wrap_level_decide(Core *core, Instant now) {
        return sim_find(playing, core->node_id)->level == LEVEL_OWN && __real_level_decide(core, now);
}
/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */

static void plan_next(Sim *sim) {
        sim->next_upgrade = sim->now + sim_random(sim, 2 * UPGRADE_USEC / sim->n_nodes);
}

Value *upgrades_begin(Sim *sim, Value *first_consumed) {
        _cleanup_(value_unrefp) Value *first = first_consumed;
        _cleanup_(delta_freep) Delta *delta = delta_new();

        playing = sim;
        sim->next_upgrade = USEC_INFINITY;
        if (sim->is_upgraded)
                plan_next(sim);
        for (unsigned i = 0; i < sim->n_nodes; i++)
                sim->nodes[i].level = sim->is_upgraded ? LEVEL_MIN : LEVEL_OWN;
        if (!sim->is_upgraded)
                return TAKE_PTR(first);

        if (sim->is_behind)
                delta_delete(delta, RECORD_LEVEL, "");
        else
                delta_put_object(delta, RECORD_LEVEL, cluster_level_copy(&(ClusterLevel){ LEVEL_MIN }));
        return value_apply(first, delta);
}

/* NULL: no host has this level. */
static SimNode *some_host(Sim *sim, uint64_t level) {
        const uint64_t first = sim_random(sim, sim->n_nodes);

        for (unsigned i = 0; i < sim->n_nodes; i++) {
                SimNode *node = &sim->nodes[(first + i) % sim->n_nodes];

                if (node->level == level)
                        return node;
        }
        return NULL;
}

static void restart(Sim *sim, SimNode *node) {
        if (node->up)
                faults_restart(sim, node, 10 * USEC_PER_MSEC + sim_random(sim, USEC_PER_SEC));
}

static void upgrade(Sim *sim, SimNode *node) {
        restart(sim, node);
        sim_say(sim, node, "is upgraded");
        node->level = LEVEL_OWN;
}

/* The last release refuses a database whose level has risen. A node that has missed the rise can go back. */
static void go_back(Sim *sim, SimNode *node) {
        if (value_level(node->disk.accepted) > LEVEL_MIN)
                return;
        restart(sim, node);
        if (value_level(node->disk.accepted) > LEVEL_MIN) /* its last write has stored the rise */
                return;
        sim_say(sim, node, "goes back to the last release");
        node->level = LEVEL_MIN;
        (void) finding(FOUND_RETURN, node->member);
}

void upgrades_happen(Sim *sim) {
        const bool goes_back = sim_chance(sim, RETURN_PERCENT);
        SimNode *node = some_host(sim, goes_back ? LEVEL_OWN : LEVEL_MIN);

        plan_next(sim);
        if (node && goes_back)
                go_back(sim, node);
        else if (node)
                upgrade(sim, node);
}

void upgrades_end(Sim *sim) {
        sim->next_upgrade = USEC_INFINITY;
        for (unsigned i = 0; i < sim->n_nodes; i++)
                if (sim->nodes[i].level < LEVEL_OWN)
                        upgrade(sim, &sim->nodes[i]);
}

static bool rejects(const SimNode *node, const SimNode *other) {
        return node->up && node->level == LEVEL_OWN &&
               other->level < value_level_of_nodes(core_value(node->core));
}

bool upgrades_separate(const SimNode *a, const SimNode *b) {
        return rejects(a, b) || rejects(b, a);
}

void upgrades_follow(Sim *sim, SimNode *node, const CoreEffect *commit) {
        if (value_level(commit->commit.after) == value_level(commit->commit.before))
                return;
        for (unsigned i = 0; i < sim->n_nodes; i++)
                if (rejects(node, &sim->nodes[i]))
                        net_break(sim, node->index, (int) i);
}
