/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The nodes ask again before an old answer decides. The times are the default ones. */

#include <string.h>

#include "cluster.h"

#define HOUR USEC_PER_HOUR
#define DAILY "'type':'tcp','target':'x:1','interval':'24h'"

/* How the target of the check "web" answers. */
static struct Target {
        bool fails, asks_for_pause;
        const char *script; /* its next answers, before `fails` applies: '.' passes, 'x' fails */
} target;

static bool probe(Host *host, const CoreEffect *effect) {
        const Check *check = effect->kind == CORE_PROBE ? effect->probe.check->object : NULL;
        Observation *observation;

        if (!check || !g_str_equal(check->name, "web"))
                return false;
        observation = observation_new();
        if (target.script && *target.script ? *target.script++ == 'x' : target.fails) {
                observation->result = OBSERVATION_FAILED;
                observation->detail = g_strdup("status 503");
                observation->keeps_pace = target.asks_for_pause;
        }
        host->n_probes++;
        core_probed(host->core, host_now(host), effect->number, observation);
        return true;
}

static void begin(unsigned n_nodes, const char *settings, struct Target first) {
        g_autofree char *body = g_strdup_printf("{'id':'web','name':'web',%s}", settings);

        target = first;
        cluster_begin(n_nodes);
        assert_done(cluster_change(CHANGE_ADD, "check", NULL, body));
        cluster_play(20 * SEC);
}

static unsigned probes_within(usec_t span) {
        cluster.hosts[0].n_probes = 0;
        cluster_play(span);
        return cluster.hosts[0].n_probes;
}

static void test_repair_is_noticed(void) {
        for (unsigned n_nodes = 1; n_nodes <= 3; n_nodes++) {
                begin(n_nodes, DAILY, (struct Target){ .fails = true });
                cluster_play(3 * MINUTE);
                g_assert_cmpint(cluster_state("web"), ==, CHECK_DOWN);
                target.fails = false;
                assert_mails(MINUTE, "RECOVERED web");
                cluster_play(MINUTE);
                g_assert_cmpuint(probes_within(20 * MINUTE), ==, 0);
                cluster_end();
        }
}

static void test_outage_ages(void) {
        begin(1, "'type':'tcp','target':'x:1','interval':'5m'", (struct Target){ .fails = true });
        g_assert_cmpuint(probes_within(50 * MINUTE), >=, 60);
        cluster_play(15 * MINUTE);
        g_assert_cmpuint(probes_within(50 * MINUTE), <=, 30 + 10);
        cluster_play(3 * HOUR);
        g_assert_cmpuint(probes_within(50 * MINUTE), ==, 10);
        cluster_end();
}

static void test_keeps_pace(void) {
        static const struct {
                const char *settings;
                bool asks_for_pause;
                unsigned n_probes;
        } cases[] = {
                { "'type':'http','target':'http://x/','interval':'24h'", false, 12 },
                { "'type':'http','target':'http://x/','interval':'24h','method':'HEAD'", false, 12 },
                { "'type':'http','target':'http://x/','interval':'24h','method':'POST'", false, 0 },
                { "'type':'http','target':'http://x/','interval':'24h'", true, 0 },
                { "'type':'domain','target':'example.com','interval':'24h'", false, 0 },
                { "'type':'exec','target':'check_load','interval':'24h'", false, 0 },
                { "'type':'tcp','target':'x:1','interval':'1m'", false, 10 },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                begin(1, cases[i].settings,
                                (struct Target){ .fails = true, .asks_for_pause = cases[i].asks_for_pause });
                cluster_play(MINUTE);
                g_assert_cmpint(cluster_state("web"), ==, CHECK_DOWN);
                g_assert_cmpuint(probes_within(10 * MINUTE), ==, cases[i].n_probes);
                cluster_end();
        }
}

/* During one outage, the target answers seven times, but never long enough for two rounds. */
static void test_outage_is_not_unstable(void) {
        const CheckStatus *status;

        begin(1, DAILY, (struct Target){ .fails = true });
        target.script = ".x.x.x.x.x.x.x";
        cluster_play(30 * MINUTE);
        g_assert_cmpstr(target.script, ==, "");
        target.fails = false;
        assert_mails(15 * MINUTE, "RECOVERED web");
        status = value_object(cluster_value(), RECORD_STATUS, "web");
        g_assert_cmpint(status->instability, ==, INSTABILITY_NONE);
        cluster_end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        cluster_options.intercept = probe;
        g_test_add_func("/core/pace/repair-is-noticed", test_repair_is_noticed);
        g_test_add_func("/core/pace/outage-ages", test_outage_ages);
        g_test_add_func("/core/pace/keeps-pace", test_keeps_pace);
        g_test_add_func("/core/pace/outage-is-not-unstable", test_outage_is_not_unstable);
        return g_test_run();
}
