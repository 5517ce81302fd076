/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The scene in which the only mail server rejects a DOWN for a while. */

#include "oracle.h"
#include "scene.h"
#include "scripts.h"

static bool is_heartbeat_called(Sim *sim) {
        const usec_t start = sim->now;

        scene_pass(sim, 2 * sim->rules.heartbeat_url + 5 * USEC_PER_SEC);
        return sim->heartbeat_at > start;
}

static void play(Sim *sim) {
        scene_begin(sim, "\"type\":\"tcp\",\"target\":\"192.0.2.0:80\",\"interval\":\"2s\",\"timeout\":"
                         "\"1s\"");
        play_until(sim, sim->now + SCENE_DECIDE_USEC, scene_is_up);
        scene_pass(sim, 2 * sim->rules.gather);

        sim->relays[0].state = RELAY_REFUSES;
        targets_all(sim, TARGET_REFUSES);
        scene_pass(sim, SCENE_DECIDE_USEC + sim->rules.alert_failing + 2 * sim->rules.gather);
        if (is_heartbeat_called(sim))
                sim_fail(sim, "the only DOWN was rejected, and heartbeat_url is still called");

        if (sim_chance(sim, 50) && faults_leader(sim))
                faults_restart(sim, faults_leader(sim), USEC_PER_SEC);
        sim->relays[0].state = RELAY_TAKES;
        scene_pass(sim, sim->rules.rejected + SCENE_DECIDE_USEC + 2 * sim->rules.gather);
        scene_expect(sim, NOTICE_DOWN, 1, "the mail server works again");
        if (!is_heartbeat_called(sim))
                sim_fail(sim, "the DOWN has arrived, and heartbeat_url is not called");

        targets_all(sim, TARGET_UP);
        scene_pass(sim, SCENE_DECIDE_USEC + sim->rules.calm + 2 * sim->rules.gather);
        scene_expect(sim, NOTICE_RECOVERED, 1, "a DOWN has arrived late");
        scene_end(sim);
}

const Script rejection_scripts[] = {
        { "rejected-down", "The only mail server rejects a DOWN, and later takes it", 15, 0, play },
        {},
};
