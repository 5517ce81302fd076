/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The scenes in which a target or a path fails some of the requests. */

#include "oracle.h"
#include "scene.h"
#include "scripts.h"

#define TCP_CHECK "\"type\":\"tcp\",\"target\":\"192.0.2.0:80\",\"interval\":\"1s\",\"timeout\":\"1s\""
#define LATER_LEVEL                                                                                         \
        "{\"name\":\"later\",\"type\":\"discord\",\"url\":\"https://relay-0.example/hook\","                \
        "\"default\":true,\"after\":\"61s\"}"
#define MARK_USEC (3 * USEC_PER_MINUTE)   /* 5 drops take 25 probes on average */
#define STEADY_USEC (3 * USEC_PER_MINUTE) /* 120 probes by a slow clock, and an election */
#define DOWN_USEC (70 * USEC_PER_SEC)     /* 20 rounds by a slow clock, and an election */

static bool is_marked(Sim *sim) {
        return mark_of(sim->oracle->newest, SCENE_CHECK);
}

static bool is_not_marked(Sim *sim) {
        return !is_marked(sim);
}

static bool is_reported(Sim *sim) {
        return sim->scene->n_events[NOTICE_UNSTABLE] > 0;
}

static bool is_down(Sim *sim) {
        const CheckStatus *status = value_object(sim->oracle->newest, RECORD_STATUS, SCENE_CHECK);

        return status->state == CHECK_DOWN;
}

static void begin(Sim *sim) {
        scene_begin(sim, TCP_CHECK);
        scene_change(sim, CHANGE_ADD, "alert", NULL, LATER_LEVEL);
        play_until(sim, sim->now + SCENE_DECIDE_USEC, scene_is_up);
}

static void await(Sim *sim, bool (*done)(Sim *sim), usec_t within, const char *what) {
        play_until(sim, sim->now + within, done);
        if (!done(sim))
                sim_fail(sim, "the scene waits in vain for %s", what);
}

/* At once, or while the message is made or sent. The master forgets its probes. */
static void crash_master_soon(Sim *sim) {
        scene_pass(sim, sim_chance(sim, 50) ? 0 : sim_random(sim, 3 * USEC_PER_SEC));
        if (faults_leader(sim))
                node_crash(sim, faults_leader(sim));
}

static void deliver(Sim *sim) {
        scene_pass(sim, SCENE_DECIDE_USEC + sim->rules.gather);
}

static void repair(Sim *sim) {
        targets_fail_some(sim, /* percent= */ 0, /* in_rounds= */ false);
        await(sim, is_not_marked, STEADY_USEC, "the end of the mark");
}

/* The mark can be turned off only if the version of every member is known. */
static bool all_members_run(Sim *sim) {
        size_t n;
        Record *const *peers = value_slice(sim->oracle->newest, RECORD_PEER, &n);

        for (size_t i = 0; i < n; i++) {
                const SimNode *node = sim_find(sim, peers[i]->id);

                if (!node || !node->core)
                        return false;
        }
        return true;
}

static void stop_watching(Sim *sim) {
        static const char *const edits[] = { "{\"unstable\":\"off\"}", "{\"disabled\":true}", NULL };
        const size_t lot = sim_random(sim, G_N_ELEMENTS(edits));
        const char *edit = edits[all_members_run(sim) ? lot : MAX(lot, 1)];

        g_hash_table_add(sim->removable, g_strdup(SCENE_CHECK));
        scene_change(sim, edit ? CHANGE_EDIT : CHANGE_REMOVE, "check", SCENE_CHECK, edit);
}

/* Each round refutes the failure that opened it, so the check stays up. */
static void play_episode(Sim *sim) {
        const bool is_repaired = sim->script->act == repair;

        begin(sim);
        targets_fail_some(sim, /* percent= */ 40, /* in_rounds= */ false);
        await(sim, is_marked, MARK_USEC, "the mark");
        crash_master_soon(sim);
        await(sim, is_reported, MARK_USEC, "UNSTABLE");
        crash_master_soon(sim);
        deliver(sim);
        sim->script->act(sim);
        crash_master_soon(sim);
        deliver(sim);

        scene_expect(sim, NOTICE_UNSTABLE, 1, "after the episode");
        scene_expect(sim, NOTICE_STABLE, is_repaired, "after the episode");
        scene_expect(sim, NOTICE_CLOSED, !is_repaired, "after the episode");
        scene_expect(sim, NOTICE_DOWN, 0, "after the episode");
        targets_fail_some(sim, /* percent= */ 0, /* in_rounds= */ false);
        scene_end(sim);
}

/* The outage comes before or after the mark. UNSTABLE waits for its end, and so does STABLE. */
static void play_outage(Sim *sim) {
        const bool is_down_first = sim_chance(sim, 50);

        begin(sim);
        if (is_down_first) {
                targets_all(sim, TARGET_REFUSES);
                deliver(sim);
                targets_all(sim, TARGET_UP);
        }
        targets_fail_some(sim, /* percent= */ 45, /* in_rounds= */ true);
        await(sim, is_marked, MARK_USEC, "the mark");
        /* With two voters, the check could otherwise stay down for many minutes. */
        targets_fail_some(sim, /* percent= */ 45, /* in_rounds= */ false);
        await(sim, is_reported, MARK_USEC, "UNSTABLE");
        scene_pass(sim, sim_random(sim, SCENE_DECIDE_USEC));
        targets_all(sim, TARGET_REFUSES);
        await(sim, is_down, DOWN_USEC, "the outage");
        deliver(sim);
        crash_master_soon(sim);
        targets_all(sim, TARGET_UP);
        repair(sim);
        deliver(sim);

        scene_expect(sim, NOTICE_RECOVERED, sim->scene->n_events[NOTICE_DOWN], "after the episode");
        scene_expect(sim, NOTICE_UNSTABLE, 1, "after the episode");
        scene_expect(sim, NOTICE_STABLE, 1, "after the episode");
        scene_end(sim);
}

static void play_lossy_path(Sim *sim) {
        SimNode *node;

        begin(sim);
        node = scene_member(sim);
        sim_say(sim, node, "loses some of its probes");
        node->lost_percent = 40;
        targets_look(sim);
        scene_pass(sim, USEC_PER_MINUTE);
        if (is_marked(sim))
                sim_fail(sim, "the path of one node marks the check");
        scene_expect(sim, NOTICE_UNSTABLE, 0, "one node has a poor path");
        scene_expect(sim, NOTICE_DOWN, 0, "one node has a poor path");
        node->lost_percent = 0;
        targets_look(sim);
        scene_end(sim);
}

const Script unstable_scripts[] = {
        { "unstable", "A target fails some requests and is repaired, while masters die", 30, 0, play_episode,
                        .act = repair },
        { "unstable-unwatched", "An unstable check is removed, disabled, or its mark is turned off", 30, 0,
                        play_episode, .act = stop_watching },
        { "unstable-outage", "An unstable check also goes down", 30, 0, play_outage },
        { "lossy-path", "One node loses 40 % of its probes", 15, SCRIPT_THREE_VOTERS, play_lossy_path },
        {},
};
