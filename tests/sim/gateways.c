/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The scene in which the nodes have no IPv4 behind their gateways. The real verdict/family.c judges each
 * probe. */

#include <errno.h>

#include "oracle.h"
#include "scene.h"
#include "scripts.h"

/* A gateway limits the rate of its errors, so after the first one, most packets are only lost. */
static int error_of_gateway(Sim *sim, SimNode *node) {
        const bool answers = !node->has_seen_gateway || sim_chance(sim, 20);

        node->has_seen_gateway = true;
        return answers ? ENETUNREACH : ETIMEDOUT;
}

void gateways_pass(Sim *sim, SimNode *node, SimProbe *probe) {
        int error = probe->result == OBSERVATION_FAILED ? ENETUNREACH : 0; /* from the target's router */

        if (!g_str_equal(probe->check->id, SCENE_CHECK) || probe->result == OBSERVATION_ABSTAINED)
                return;
        if (node->lacks_ipv4)
                error = error_of_gateway(sim, node);
        node->ipv4 = family_state_after(node->ipv4, error);
        if (error == 0)
                return;
        probe->result = family_state_excuses(node->ipv4) ? OBSERVATION_ABSTAINED : OBSERVATION_FAILED;
        probe->detail = "network is unreachable";
}

static void set_ipv4(Sim *sim, bool is_missing) {
        for (unsigned i = 0; i < sim->n_nodes; i++)
                sim->nodes[i].lacks_ipv4 = is_missing;
        targets_look(sim);
}

static void play(Sim *sim) {
        const usec_t decide = SCENE_DECIDE_USEC + 2 * sim->rules.gather;

        sim->has_gateways = true;
        set_ipv4(sim, /* is_missing= */ true);
        scene_begin(sim, "\"type\":\"tcp\",\"target\":\"192.0.2.0:80\",\"interval\":\"2s\",\"timeout\":"
                         "\"1s\"");
        scene_pass(sim, 10 * USEC_PER_SEC);
        if (faults_leader(sim))
                faults_restart(sim, faults_leader(sim), USEC_PER_SEC);
        scene_pass(sim, sim->rules.cannot_probe + 2 * decide);
        scene_expect(sim, NOTICE_DOWN, 0, "no node has IPv4");
        scene_expect(sim, NOTICE_CANNOT_PROBE, 1, "no node has IPv4");

        set_ipv4(sim, /* is_missing= */ false);
        scene_pass(sim, decide);
        targets_all(sim, TARGET_SILENT);
        scene_pass(sim, decide);
        scene_expect(sim, NOTICE_DOWN, 1, "the network of the target is unreachable");
        sim->has_gateways = false;
        scene_end(sim);
}

const Script gateway_scripts[] = {
        { "no-ipv4", "No node has IPv4, and later the network of the target fails", 10, 0, play },
        {},
};
