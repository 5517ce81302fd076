/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* When the core repeats a probe, and what it tells the prober. */

#include "cluster.h"

static bool is_challenged, is_lone_voter;

static bool intercept(Host *host, const CoreEffect *effect) {
        Observation *observation;

        if (effect->kind != CORE_PROBE)
                return false;
        is_lone_voter = effect->probe.is_lone_voter;
        if (!is_challenged)
                return false;
        observation = observation_new();
        observation->result = OBSERVATION_ABSTAINED;
        observation->detail = g_strdup("unknown challenge");
        observation->keeps_pace = true;
        host->n_probes++;
        core_probed(host->core, host_now(host), effect->number, observation);
        return true;
}

static void add_daily_check(const char *more) {
        g_autofree char *body = g_strdup_printf(
                        "{'id':'web','name':'web','type':'tcp','target':'x:1','interval':'24h'%s}", more);

        assert_done(cluster_change(CHANGE_ADD, "check", NULL, body));
}

static unsigned probes_within(usec_t span) {
        cluster.hosts[0].n_probes = 0;
        cluster_play(span);
        return cluster.hosts[0].n_probes;
}

static void test_prevented(void) {
        cluster_begin(1);
        cluster.hosts[0].cannot_probe = true;
        add_daily_check("");
        cluster_play(MINUTE);
        for (unsigned i = 0; i < 90; i++) {
                const unsigned n = probes_within(MINUTE);

                g_assert_true(n == 1 || n == 2);
        }
        cluster.hosts[0].cannot_probe = false;
        cluster_play(MINUTE);
        g_assert_cmpint(cluster_state("web"), ==, CHECK_UP);
        g_assert_cmpuint(probes_within(30 * MINUTE), ==, 0);
        cluster_end();
}

static void test_challenged(void) {
        cluster_begin(1);
        is_challenged = true;
        add_daily_check("");
        cluster_play(MINUTE);
        g_assert_cmpuint(probes_within(30 * MINUTE), ==, 0);
        is_challenged = false;
        cluster_end();
}

static bool votes_alone(unsigned n_nodes, const char *more) {
        cluster_begin(n_nodes);
        add_daily_check(more);
        cluster_play(10 * SEC);
        cluster_end();
        return is_lone_voter;
}

static void test_lone_voter(void) {
        g_assert_true(votes_alone(1, ""));
        g_assert_false(votes_alone(2, ""));
        g_assert_true(votes_alone(3, ",'nodes':['c']"));
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        cluster_options.intercept = intercept;
        g_test_add_func("/core/probing/prevented", test_prevented);
        g_test_add_func("/core/probing/challenged", test_challenged);
        g_test_add_func("/core/probing/lone-voter", test_lone_voter);
        return g_test_run();
}
