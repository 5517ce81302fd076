/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A scene in which only some nodes probe, and a majority of them is lost around the time at which the target
 * changes. Other nodes must take over, and give the check back later. */

#include "oracle.h"
#include "scene.h"
#include "scripts.h"

#define TCP_CHECK "\"type\":\"tcp\",\"target\":\"192.0.2.0:80\",\"interval\":\"4s\",\"timeout\":\"1s\""
#define TAKEOVER_USEC (15 * USEC_PER_SEC) /* an election, twice dead_after, and a commit */

typedef enum Loss { LOSS_DIES, LOSS_ISOLATED, LOSS_DEAF, _LOSS_MAX } Loss;

static void pass(Sim *sim) {
        scene_pass(sim, TAKEOVER_USEC + SCENE_DECIDE_USEC + 2 * sim->rules.gather);
}

/* bits 1 << SimNode.index */
static unsigned find_voters(Sim *sim) {
        const Value *value = sim->oracle->newest;
        const Check *check = value_object(value, RECORD_CHECK, SCENE_CHECK);
        unsigned voters = 0;

        for (size_t i = 0; i < value_n_voters(value); i++)
                if (oracle_votes_on(value, check, i))
                        voters |= 1U << sim_find(sim, value_voter(value, i))->index;
        return voters;
}

/* An isolated node sees every target down. A deaf one reaches the master, but gets no rounds. */
static void lose(Sim *sim, SimNode *node, Loss loss, int master) {
        if (loss == LOSS_DIES) {
                faults_restart(sim, node, USEC_PER_DAY);
        } else if (loss == LOSS_ISOLATED) {
                faults_isolate(sim, node);
                node->uplink_bad_until = USEC_INFINITY;
                targets_look(sim);
        } else {
                sim_say(sim, node, "does not hear the master");
                sim->net.cut[master][node->index] = true;
        }
}

static void lose_all(Sim *sim, unsigned lost) {
        const int master = faults_leader(sim) ? faults_leader(sim)->index : -1;
        const bool master_stays = master >= 0 && !(lost & 1U << master);

        for (unsigned i = 0; i < sim->n_nodes; i++)
                if (lost & 1U << i)
                        lose(sim, &sim->nodes[i],
                                        (Loss) sim_random(sim, master_stays ? _LOSS_MAX : LOSS_DEAF),
                                        master);
}

static void bring_back(Sim *sim, unsigned lost) {
        net_heal(sim);
        for (unsigned i = 0; i < sim->n_nodes; i++) {
                sim->nodes[i].uplink_bad_until = 0;
                if (lost & 1U << i && !sim->nodes[i].up)
                        node_start(sim, &sim->nodes[i]);
        }
        targets_look(sim);
}

static void expect(Sim *sim, unsigned n_recovered, const char *when) {
        scene_expect(sim, NOTICE_DOWN, 1, when);
        scene_expect(sim, NOTICE_RECOVERED, n_recovered, when);
}

/* The target changes before or after the loss, so the takeover meets each phase of the rounds. */
static void change_target(Sim *sim, SimTargetState state, unsigned n_lost) {
        const unsigned voters = find_voters(sim);
        const bool target_first = sim_chance(sim, 50);
        unsigned lost = voters;

        while ((unsigned) __builtin_popcount(lost) > n_lost)
                lost &= ~(1U << sim_random(sim, sim->n_nodes));
        if (!target_first)
                lose_all(sim, lost);
        scene_pass(sim, target_first ? 0 : sim_random(sim, TAKEOVER_USEC));
        targets_all(sim, state);
        scene_pass(sim, target_first ? sim_random(sim, 6 * USEC_PER_SEC) : 0);
        if (target_first)
                lose_all(sim, lost);
        pass(sim);
        expect(sim, state == TARGET_UP, "a majority of the voters is lost");
        if ((find_voters(sim) & voters) != (voters & ~lost))
                sim_fail(sim, "the voters that remain are not those that work");

        bring_back(sim, lost);
        pass(sim);
        expect(sim, state == TARGET_UP, "the voters are back");
        if (find_voters(sim) != voters)
                sim_fail(sim, "the voters are back, and do not get their check back");
}

/* A node that never joins announces nothing. */
static bool have_all_joined(Sim *sim) {
        size_t n_peers;

        (void) value_slice(sim->oracle->newest, RECORD_PEER, &n_peers);
        return n_peers == value_n_voters(sim->oracle->newest);
}

static void play(Sim *sim) {
        const size_t n = value_n_voters(sim->oracle->newest);

        /* The announcements that the setting needs may have been lost. */
        sim->net.is_prompt = true;
        for (unsigned a = 0; a < sim->n_nodes; a++)
                for (unsigned b = 0; b < a; b++)
                        net_break(sim, (int) a, (int) b);
        scene_begin(sim, TCP_CHECK);
        scene_change(sim, CHANGE_EDIT, document_type.name, NULL,
                        n >= 5 ? "{\"probes\":3}" : "{\"probes\":1}");
        pass(sim);
        if (!sim->failure)
                change_target(sim, TARGET_REFUSES, n >= 5 ? 2 : 1);
        if (!sim->failure)
                change_target(sim, TARGET_UP, n >= 5 ? 2 : 1);
        scene_end(sim);
}

const Script takeover_scripts[] = {
        { "takeover", "Some nodes probe a check, and most of them are lost", 50,
                        SCRIPT_THREE_VOTERS | SCRIPT_SHARED_PROBES, play, have_all_joined },
        {},
};
