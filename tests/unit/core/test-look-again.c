/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A probe that cannot decide yet names the time of the next one, as for a new OAuth token. */

#include "cluster.h"

static usec_t trial_ends[3];

static bool probe(Host *host, const CoreEffect *effect) {
        const Check *check = effect->kind == CORE_PROBE ? effect->probe.check->object : NULL;
        usec_t *trial_end = &trial_ends[host - cluster.hosts];
        const usec_t now = host_now(host).boottime;
        Observation *observation;

        if (!check || check->type != CHECK_HTTP || !host->probes_fail)
                return false;
        *trial_end = *trial_end ?: now + 30 * SEC;
        observation = observation_new();
        observation->result = now < *trial_end ? OBSERVATION_ABSTAINED : OBSERVATION_FAILED;
        observation->look_again_usec = now < *trial_end ? *trial_end : 0;
        observation->detail = g_strdup("status 401");
        observation->keeps_pace = true;
        host->n_probes++;
        core_probed(host->core, host_now(host), effect->number, observation);
        return true;
}

/* With three nodes, the others begin their trials in the round that the first one causes. */
static void test_daily_check(void) {
        for (unsigned n_nodes = 1; n_nodes <= 3; n_nodes += 2) {
                cluster_begin(n_nodes);
                assert_done(cluster_change(CHANGE_ADD, "check", NULL,
                                "{'id':'api','name':'api','type':'http','target':'http://x/"
                                "','interval':'24h'}"));
                cluster_play(MINUTE);
                for (unsigned i = 0; i < n_nodes; i++) {
                        trial_ends[i] = 0;
                        cluster.hosts[i].probes_fail = true;
                }
                core_hasten(cluster.hosts[0].core, host_now(&cluster.hosts[0]), "api");
                cluster_play(29 * SEC);
                g_assert_cmpint(cluster_state("api"), ==, CHECK_UP);
                cluster_play(n_nodes == 1 ? 10 * SEC : 45 * SEC);
                g_assert_cmpint(cluster_state("api"), ==, CHECK_DOWN);
                cluster_end();
        }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        cluster_options.intercept = probe;
        g_test_add_func("/core/look-again/daily-check", test_daily_check);
        return g_test_run();
}
