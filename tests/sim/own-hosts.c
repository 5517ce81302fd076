/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A scene in which each node probes a service on its own host. Services and nodes die and return at random,
 * and a model of cluster/each-host.h says what the state must be after each step. */

#include "oracle.h"
#include "scene.h"
#include "scripts.h"

#define OWN_CHECK "\"type\":\"tcp\",\"target\":\"" OWN_HOST "\",\"interval\":\"4s\",\"timeout\":\"1s\""
constexpr usec_t SETTLE_USEC = 15 * USEC_PER_SEC + SCENE_DECIDE_USEC; /* also for a node to become absent */
constexpr unsigned N_STEPS = 7; /* too few for a host to count as unstable */

/* Each member has the bits 1 << SimNode.index. The target's outsiders are the hosts without the service. */
typedef struct Model {
        unsigned counted; /* they have passed once */
        unsigned failed;  /* and have not passed since their failure */
        unsigned in_maintenance;
        SimNode *dead; /* at most one, so that a quorum remains */
} Model;

static unsigned bit_of(const SimNode *node) {
        return node ? 1U << node->index : 0;
}

static SimNode *some_node(Sim *sim) {
        const Value *value = sim->oracle->newest;

        return sim_find(sim, value_voter(value, sim_random(sim, value_n_voters(value))));
}

static unsigned live_nodes(Sim *sim, const Model *model) {
        const Value *value = sim->oracle->newest;
        unsigned nodes = 0;

        for (size_t i = 0; i < value_n_voters(value); i++)
                nodes |= bit_of(sim_find(sim, value_voter(value, i)));
        return nodes & ~bit_of(model->dead);
}

static void flip_service(Sim *sim, const SimNode *node) {
        sim->targets[0].outsiders ^= bit_of(node);
        sim_say(sim, node,
                        target_is_beyond(&sim->targets[0], node) ? "loses its service" : "has its service");
        targets_look(sim);
}

static void flip_node(Sim *sim, Model *model) {
        if (model->dead) {
                node_start(sim, TAKE_PTR(model->dead));
                return;
        }
        model->dead = some_node(sim);
        faults_restart(sim, model->dead, USEC_PER_DAY);
}

static void begin_maintenance(Sim *sim, Model *model, const SimNode *node) {
        g_autofree char *body = g_strdup_printf(
                        "{\"id\":\"work\",\"name\":\"work\",\"checks\":[\"%s\"],\"duration\":\"1h\"}",
                        node->id);

        scene_change(sim, CHANGE_ADD, "window", nullptr, body);
        model->in_maintenance = bit_of(node);
}

/* A node that has never passed tries only every two minutes. */
static void judge(Sim *sim, Model *model) {
        const unsigned live = live_nodes(sim, model), broken = sim->targets[0].outsiders;
        const bool has_newcomer = (live & ~broken & ~model->counted) != 0;

        if (model->failed != 0 && (live & broken & model->counted & ~model->failed) != 0)
                sim->scene->worsened_at = sim->now;
        scene_pass(sim, SETTLE_USEC + (has_newcomer ? 140 * USEC_PER_SEC : 0));
        model->counted |= live & ~broken;
        model->failed &= ~(live & ~broken);
        model->failed |= live & broken & model->counted & ~model->in_maintenance;
        if (!sim->failure && scene_is_up(sim) != (model->failed == 0))
                sim_fail(sim, "the hosts %#x have failed, and the check is %s", model->failed,
                                scene_is_up(sim) ? "up" : "not up");
}

static void play_each_host(Sim *sim) {
        Model model = {};

        scene_begin(sim, OWN_CHECK ",\"disabled\":true");
        if (value_n_voters(sim->oracle->newest) > 3 && sim_chance(sim, 50))
                flip_service(sim, some_node(sim));
        scene_change(sim, CHANGE_EDIT, "check", SCENE_CHECK, "{\"disabled\":false}");
        judge(sim, &model);
        if (sim_chance(sim, 40))
                begin_maintenance(sim, &model, some_node(sim));

        for (unsigned i = 0; i < N_STEPS && !sim->failure; i++) {
                if (sim_chance(sim, 35))
                        flip_node(sim, &model);
                else
                        flip_service(sim, some_node(sim));
                judge(sim, &model);
        }

        if (model.dead && !sim->failure)
                flip_node(sim, &model);
        sim->targets[0].outsiders = 0;
        targets_look(sim);
        judge(sim, &model);
        if (model.in_maintenance != 0)
                scene_change(sim, CHANGE_END, "window", "work", /* body= */ nullptr);
        scene_change(sim, CHANGE_REMOVE, "check", SCENE_CHECK, /* body= */ nullptr);
        scene_end(sim);
}

const Script own_host_scripts[] = {
        { "each-host", "Each node probes its own host, while services and nodes die and return", 50,
                        SCRIPT_THREE_VOTERS | SCRIPT_SELF_WATCH, play_each_host, scene_has_all_up },
        {},
};
