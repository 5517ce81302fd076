/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Scenes in which only the nodes at home reach the target. The other nodes must never outvote them, and an
 * outage that a live node at home sees must be told. */

#include "oracle.h"
#include "scene.h"
#include "scripts.h"

#define TIMES "\"interval\":\"4s\",\"timeout\":\"1s\""
#define PRIVATE_CHECK "\"type\":\"tcp\",\"target\":\"" PRIVATE_NETWORK "0:80\"," TIMES
#define SECRET_CHECK                                                                                        \
        "\"type\":\"redis\",\"target\":\"" PRIVATE_NETWORK                                                  \
        "0:80\",\"insecure\":true,\"password\":\"tulip\"," TIMES
#define ABSENCE_USEC (15 * USEC_PER_SEC) /* an election, twice dead_after, and a commit */

typedef struct Home {
        SimNode *first, *second; /* second: NULL if one node is at home */
} Home;

static void pass(Sim *sim) {
        scene_pass(sim, ABSENCE_USEC + SCENE_DECIDE_USEC + 2 * sim->rules.gather);
}

static void expect(Sim *sim, unsigned n_down, unsigned n_recovered, const char *when) {
        scene_expect(sim, NOTICE_DOWN, n_down, when);
        scene_expect(sim, NOTICE_RECOVERED, n_recovered, when);
}

static void let_reach(Sim *sim, const SimNode *node, bool reaches) {
        sim_say(sim, node, reaches ? "reaches the private target" : "does not reach the private target");
        sim->targets[0].outsiders &= ~(1U << node->index);
        sim->targets[0].outsiders |= reaches ? 0 : 1U << node->index;
        targets_look(sim);
}

/* Either node may be the master. */
static Home choose_home(Sim *sim, unsigned n_at_home) {
        const Value *value = sim->oracle->newest;
        const size_t n = value_n_voters(value), first = sim_random(sim, n);
        const size_t second = (first + 1 + sim_random(sim, n - 1)) % n;
        const Home home = {
                .first = sim_find(sim, value_voter(value, first)),
                .second = n_at_home > 1 ? sim_find(sim, value_voter(value, second)) : NULL,
        };

        sim->targets[0].outsiders = UINT_MAX;
        let_reach(sim, home.first, true);
        if (home.second)
                let_reach(sim, home.second, true);
        return home;
}

/* The other checks must be gone first, because some of them have this target at a public address. */
static Home begin(Sim *sim, unsigned n_at_home, bool first_is_dead) {
        Home home;

        scene_begin(sim, PRIVATE_CHECK ",\"disabled\":true");
        home = choose_home(sim, n_at_home);
        if (first_is_dead) {
                faults_restart(sim, home.first, USEC_PER_DAY);
                scene_pass(sim, ABSENCE_USEC);
        }
        scene_change(sim, CHANGE_EDIT, "check", SCENE_CHECK, "{\"disabled\":false}");
        pass(sim);
        if (!first_is_dead && !scene_is_up(sim))
                sim_fail(sim, "the nodes at home reach the target, and the check is not up");
        return home;
}

static void end(Sim *sim) {
        scene_change(sim, CHANGE_REMOVE, "check", SCENE_CHECK, /* body= */ NULL);
        sim->targets[0].outsiders = 0;
        targets_look(sim);
        scene_end(sim);
}

static void return_node(Sim *sim, SimNode *node) {
        if (!node->up && !sim->failure)
                node_start(sim, node);
}

static void play_one_at_home(Sim *sim) {
        const Home home = begin(sim, 1, /* first_is_dead= */ false);

        expect(sim, 0, 0, "one node reaches the target");
        faults_restart(sim, home.first, USEC_PER_DAY);
        pass(sim);
        return_node(sim, home.first);
        pass(sim);
        expect(sim, 0, 0, "the node at home was dead");

        targets_all(sim, TARGET_REFUSES);
        pass(sim);
        expect(sim, 1, 0, "the target fails at home");
        targets_all(sim, TARGET_UP);
        pass(sim);
        expect(sim, 1, 1, "the target works again");
        end(sim);
}

/* The target fails before or after the death, or the survivor loses its route, as over a VPN. */
static void play_one_of_two_dies(Sim *sim) {
        const Home home = begin(sim, 2, /* first_is_dead= */ false);
        const bool loses_route = sim_chance(sim, 30), target_first = !loses_route && sim_chance(sim, 50);

        if (target_first)
                targets_all(sim, TARGET_REFUSES);
        scene_pass(sim, sim_random(sim, 6 * USEC_PER_SEC));
        faults_restart(sim, home.first, USEC_PER_DAY);
        scene_pass(sim, loses_route ? 0 : sim_random(sim, ABSENCE_USEC));
        if (loses_route)
                let_reach(sim, home.second, false);
        else
                targets_all(sim, TARGET_REFUSES);
        pass(sim);
        expect(sim, 1, 0, "one of two voters is dead, and the other one fails");

        let_reach(sim, home.second, true);
        targets_all(sim, TARGET_UP);
        pass(sim);
        expect(sim, 1, 1, "the live voter passes again");
        return_node(sim, home.first);
        pass(sim);
        expect(sim, 1, 1, "both voters are back");
        end(sim);
}

/* The target is behind that line too, as seen from them. */
static void cut_off(Sim *sim, SimNode *node) {
        faults_isolate(sim, node);
        let_reach(sim, node, false);
}

static void play_dead_line(Sim *sim) {
        const Home home = begin(sim, 2, /* first_is_dead= */ false);

        cut_off(sim, home.first);
        scene_pass(sim, sim_random(sim, ABSENCE_USEC));
        cut_off(sim, home.second);
        pass(sim);
        expect(sim, 0, 0, "both voters are behind a dead line");

        let_reach(sim, home.first, true);
        let_reach(sim, home.second, true);
        net_heal(sim);
        pass(sim);
        expect(sim, 0, 0, "the line is back");
        end(sim);
}

static void play_never_reached(Sim *sim) {
        const Home home = begin(sim, 1, /* first_is_dead= */ true);
        const bool is_mistyped = sim_chance(sim, 50);

        scene_pass(sim, sim->rules.cannot_probe + SCENE_DECIDE_USEC);
        expect(sim, 0, 0, "no live node has reached the target");
        scene_expect(sim, NOTICE_CANNOT_PROBE, 1, "no live node has reached the target");

        let_reach(sim, home.first, !is_mistyped);
        return_node(sim, home.first);
        pass(sim);
        expect(sim, is_mistyped, 0, "every node has probed the target");
        if (!is_mistyped && !scene_is_up(sim))
                sim_fail(sim, "the node at home is back, and the check is not up");
        end(sim);
}

/* The good voter may be the master, and may stay away for long. */
static void play_contradicted(Sim *sim) {
        const Home home = begin(sim, 2, /* first_is_dead= */ false);

        let_reach(sim, home.second, false);
        pass(sim);
        faults_restart(sim, home.first, USEC_PER_DAY);
        pass(sim);
        return_node(sim, home.first);
        pass(sim);
        expect(sim, 0, 0, "the voter that passes was away");

        targets_all(sim, TARGET_REFUSES);
        pass(sim);
        expect(sim, 1, 0, "both voters fail");
        let_reach(sim, home.second, true);
        targets_all(sim, TARGET_UP);
        pass(sim);
        expect(sim, 1, 1, "both voters pass again");
        end(sim);
}

static void play_moved_name(Sim *sim) {
        scene_begin(sim, "\"type\":\"tcp\",\"target\":\"" MOVING_NAME "\"," TIMES);
        pass(sim);
        sim->targets[0].is_private = true;
        (void) choose_home(sim, 1);
        pass(sim);
        expect(sim, 0, 0, "the name has moved to a private address");

        targets_all(sim, TARGET_REFUSES);
        pass(sim);
        expect(sim, 1, 0, "the target fails at its new address");
        targets_all(sim, TARGET_UP);
        pass(sim);
        expect(sim, 1, 1, "the target works again");
        sim->targets[0].is_private = false;
        end(sim);
}

static void enable_on(Sim *sim, SimNode *node) {
        Change *change = operators_change(sim, CHANGE_EDIT, "check");

        change->target = g_strdup(SCENE_CHECK);
        change->body = g_strdup("{\"disabled\":false}");
        if (!scene_ask(sim, node, change, SCENE_DECIDE_USEC))
                sim_fail(sim, "the check of the scene is not enabled");
}

/* Each node outside has another machine at the target's address. */
static void play_secret(Sim *sim) {
        const unsigned n_at_home = 1 + sim_chance(sim, 50);
        const bool home_takes_it = sim_chance(sim, 60);
        Home home;

        scene_begin(sim, SECRET_CHECK ",\"disabled\":true");
        home = choose_home(sim, n_at_home);
        enable_on(sim, home_takes_it ? home.first : scene_member(sim));
        pass(sim);
        pass(sim);
        if (!scene_is_up(sim) || reach_n_earned(sim->oracle->newest, SCENE_CHECK) != n_at_home)
                sim_fail(sim, "the nodes at home have not had their turn");
        if (!home_takes_it)
                sim->targets[0].n_leaks = 0;

        faults_restart(sim, home.first, USEC_PER_DAY);
        pass(sim);
        return_node(sim, home.first);
        targets_all(sim, TARGET_REFUSES);
        pass(sim);
        expect(sim, 1, 0, "the target fails at home");
        targets_all(sim, TARGET_UP);
        pass(sim);
        if (sim->targets[0].n_leaks > 0)
                sim_fail(sim, "a stranger has got the password %u times", sim->targets[0].n_leaks);
        end(sim);
}

/* So a quorum remains without the two. */
static bool are_five_up(Sim *sim) {
        return value_n_voters(sim->oracle->newest) >= 5 && scene_has_all_up(sim);
}

const Script home_scripts[] = {
        { "one-at-home", "One node reaches a private target, and dies; then the target fails", 25,
                        SCRIPT_THREE_VOTERS, play_one_at_home, scene_has_all_up },
        { "one-of-two-at-home", "Two nodes reach a private target; one dies, and the other one fails", 40,
                        SCRIPT_THREE_VOTERS, play_one_of_two_dies, scene_has_all_up },
        { "dead-line", "Both nodes that reach a private target are cut off, one after the other", 60,
                        SCRIPT_THREE_VOTERS, play_dead_line, are_five_up },
        { "never-reached", "A private check begins while the node at home is dead", 25, SCRIPT_THREE_VOTERS,
                        play_never_reached, scene_has_all_up },
        { "contradicted-voter", "One of two voters has lost its way, and the other one restarts", 25,
                        SCRIPT_THREE_VOTERS, play_contradicted, scene_has_all_up },
        { "moved-name", "A public name moves to an address that one node reaches", 25, SCRIPT_THREE_VOTERS,
                        play_moved_name, scene_has_all_up },
        { "secret-at-home", "A private check has a password, and strangers have its address", 25,
                        SCRIPT_THREE_VOTERS, play_secret, scene_has_all_up },
        {},
};
