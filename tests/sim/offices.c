/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A scene with a device behind a line. The line, single tunnels, the device and nodes die and return at
 * random, and a model of model/path.h says what the state and the messages must be after each step. */

#include "oracle.h"
#include "scene.h"
#include "scripts.h"

#define PATH "line"
#define TIMES "\"interval\":\"4s\",\"timeout\":\"1s\""
/* After a dead line, a silent device must fail up to 20 times in a row. */
constexpr usec_t SETTLE_USEC = 70 * USEC_PER_SEC + SCENE_DECIDE_USEC;
constexpr usec_t FRESH_USEC = 30 * USEC_PER_SEC; /* how long a vote counts */
constexpr unsigned N_STEPS = 6;                  /* too few for the mark "unstable" */
constexpr unsigned ALL_NODES = (1U << NODES_MAX) - 1;

typedef struct Model {
        bool is_cut;
        /* At most one node has a fault, so that a majority remains. */
        SimNode *without_tunnel, *dead;
        bool is_device_dead;
        bool is_down; /* the state of the device, which stays while the line is cut */
        unsigned n_outages;
} Model;

static SimTarget *device_of(Sim *sim) {
        return &sim->targets[0];
}

static void apply(Sim *sim, const Model *model) {
        const unsigned cut_off = model->is_cut           ? ALL_NODES
                                 : model->without_tunnel ? 1U << model->without_tunnel->index
                                                         : 0;

        sim_say(sim, nullptr, "the line is dead for the nodes %#x, and the device is %s", cut_off,
                        model->is_device_dead ? "dead" : "up");
        device_of(sim)->outsiders = sim->targets[1].outsiders = cut_off;
        if (model->is_device_dead == (device_of(sim)->state == TARGET_UP))
                device_of(sim)->state = !model->is_device_dead ? TARGET_UP
                                        : sim_chance(sim, 50)  ? TARGET_SILENT
                                                               : TARGET_REFUSES;
        targets_look(sim);
}

static void flip_node(Sim *sim, Model *model) {
        if (model->dead)
                node_start(sim, TAKE_PTR(model->dead));
        else if (model->without_tunnel)
                model->without_tunnel = nullptr;
        else if (sim_chance(sim, 50))
                model->without_tunnel = scene_member(sim);
        else {
                model->dead = scene_member(sim);
                faults_restart(sim, model->dead, USEC_PER_DAY);
        }
}

static uint64_t n_transitions(const Sim *sim) {
        const CheckStatus *status = value_object(sim->oracle->newest, RECORD_STATUS, SCENE_CHECK);

        return status ? status->transitions : 0;
}

static bool is_observed(Sim *sim) {
        const SimNode *master = faults_leader(sim);

        return master && !verdict_is_unprobed(core_verdict(master->core), SCENE_CHECK);
}

static void judge(Sim *sim, Model *model) {
        const uint64_t before = n_transitions(sim);
        const bool changes = !model->is_cut && model->is_down != model->is_device_dead;

        apply(sim, model);
        scene_pass(sim, FRESH_USEC + SCENE_DECIDE_USEC);
        if (model->is_cut && is_observed(sim))
                sim_fail(sim, "the device counts as observed behind a dead line");
        scene_pass(sim, SETTLE_USEC - FRESH_USEC - SCENE_DECIDE_USEC);

        model->is_down ^= changes;
        model->n_outages += changes && model->is_down;
        if (sim->failure)
                return;
        if (n_transitions(sim) != before + changes || scene_is_up(sim) == model->is_down)
                sim_fail(sim, "the device is %s, after %u transitions", scene_is_up(sim) ? "up" : "down",
                                (unsigned) (n_transitions(sim) - before));
        else if (value_is_down(sim->oracle->newest, PATH) != model->is_cut)
                sim_fail(sim, "the path is %s", model->is_cut ? "up" : "down");
        else if (!model->is_cut && !is_observed(sim))
                sim_fail(sim, "the device is not observed, although its line works");
        scene_expect(sim, NOTICE_DOWN, model->n_outages, "behind a line");
        scene_expect(sim, NOTICE_CANNOT_PROBE, 0, "behind a line");
}

static void add_office(Sim *sim) {
        g_autofree char *device = target_address(sim, 0), *line = target_address(sim, 1);
        g_autofree char *fields = g_strdup_printf(
                        "\"type\":\"tcp\",\"target\":\"%s\",\"disabled\":true," TIMES, device);
        g_autofree char *path = g_strdup_printf("{\"id\":\"" PATH "\",\"name\":\"" PATH
                                                "\",\"type\":\"tcp\",\"target\":\"%s\"," TIMES "}",
                        line);

        scene_begin(sim, fields);
        sim->targets[1].outsiders = 0;
        targets_look(sim);
        scene_change(sim, CHANGE_ADD, "check", nullptr, path);
        scene_change(sim, CHANGE_EDIT, "check", SCENE_CHECK, "{\"disabled\":false,\"via\":\"" PATH "\"}");
        scene_pass(sim, SCENE_DECIDE_USEC);
}

static void play_office(Sim *sim) {
        Model model = {};

        add_office(sim);
        for (unsigned i = 0; i < N_STEPS && !sim->failure; i++) {
                const uint64_t step = sim_random(sim, 10);

                if (step < 4)
                        model.is_cut = !model.is_cut;
                else if (step < 7)
                        model.is_device_dead = !model.is_device_dead;
                else
                        flip_node(sim, &model);
                judge(sim, &model);
        }

        if (model.dead && !sim->failure)
                flip_node(sim, &model);
        model.without_tunnel = nullptr;
        model.is_cut = model.is_device_dead = false;
        judge(sim, &model);
        scene_change(sim, CHANGE_REMOVE, "check", SCENE_CHECK, /* body= */ nullptr);
        scene_change(sim, CHANGE_REMOVE, "check", PATH, /* body= */ nullptr);
        scene_end(sim);
}

static bool has_two_targets(Sim *sim) {
        return sim->n_targets >= 2 && !sim->shares_probes && scene_has_all_up(sim);
}

const Script office_scripts[] = {
        { "office", "A line, its tunnels, the device behind it and nodes die and return", 25,
                        SCRIPT_THREE_VOTERS | SCRIPT_SELF_WATCH, play_office, has_two_targets },
        {},
};
