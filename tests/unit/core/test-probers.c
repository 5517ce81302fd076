/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* `probes` in a cluster: takeovers, and nodes that flap. */

#include <string.h>

#include "alerts/change-warnings.h"
#include "cluster.h"
#include "cluster/voters.h"
#include "wire/codec.h"

#define N_HOSTS 5

static ChangeOutcome edit_cluster(const char *body) {
        return cluster_change(CHANGE_EDIT, document_type.name, NULL, body);
}

static void begin(const char *settings) {
        cluster_begin(N_HOSTS);
        assert_done(edit_cluster(settings));
        assert_done(cluster_change(CHANGE_ADD, "check", NULL,
                        "{'id':'web','name':'web','type':'tcp','target':'192.0.2.1:80'}"));
        cluster_play(30 * SEC);
}

static Voters web_voters(void) {
        return check_voters(cluster_value(), value_check(cluster_value(), "web"));
}

/* The last voter but `skip`, which is not the master. */
static unsigned last_voter(int skip) {
        int i = N_HOSTS - 1;

        while (i == skip || !voters_include(web_voters(), i))
                i--;
        return (unsigned) i;
}

/* The hosts that probe within one interval. */
static uint64_t find_probing(void) {
        uint64_t mask = 0;

        for (unsigned i = 0; i < N_HOSTS; i++)
                cluster.hosts[i].n_probes = 0;
        cluster_play(40 * SEC);
        for (unsigned i = 0; i < N_HOSTS; i++)
                mask |= (uint64_t) (cluster.hosts[i].n_probes > 0) << i;
        return mask;
}

static void test_takeover(void) {
        unsigned a, b;
        uint64_t before;

        begin("{'probes':3}");
        before = web_voters().mask;
        g_assert_cmphex(find_probing(), ==, before);
        a = last_voter(-1);
        b = last_voter((int) a);
        host_stop(a);
        host_stop(b);
        for (unsigned i = 0; i < N_HOSTS; i++)
                cluster.hosts[i].probes_fail = true;
        assert_mails(30 * SEC, "DOWN web");
        assert_mail_says(0, "of 3 nodes");
        g_assert_cmphex(find_probing(), ==, 0x1f & ~(1U << a | 1U << b));

        host_start(a);
        host_start(b);
        cluster_play(3 * MINUTE);
        g_assert_cmphex(find_probing(), ==, before);
        g_assert_null(value_find(cluster_value(), RECORD_PROBERS, ""));
        cluster_end();
}

static void test_flapping_node(void) {
        uint64_t before, without;
        unsigned node;

        begin("{'probes':3}");
        before = web_voters().mask;
        node = last_voter(-1);
        host_stop(node);
        cluster_play(3 * SEC);
        host_start(node);
        cluster_play(20 * SEC);
        g_assert_cmphex(web_voters().mask, ==, before);

        host_stop(node);
        cluster_play(15 * SEC);
        without = web_voters().mask;
        g_assert_cmphex(without, !=, before);
        for (unsigned i = 0; i < 3; i++) {
                host_start(node);
                cluster_play(MINUTE);
                g_assert_cmpint(node_standing(cluster_value(), cluster.hosts[node].id), ==,
                                STANDING_STANDBY);
                g_assert_cmphex(web_voters().mask, ==, without);
                host_stop(node);
                cluster_play(15 * SEC);
        }
        cluster_end();
}

/* The new voters do not vote, so the state is trusted for as long as the last majority is fresh. */
static void test_move_is_not_blind(void) {
        begin("{'probes':1}");
        for (int i = 0; i < N_HOSTS; i++)
                cluster.hosts[i].cannot_probe = !voters_include(web_voters(), i);
        assert_done(edit_cluster("{'probes':3}"));
        cluster_play(30 * SEC);
        g_assert_null(value_find(cluster_value(), RECORD_BLIND, "web"));
        cluster_play(2 * MINUTE);
        g_assert_nonnull(value_find(cluster_value(), RECORD_BLIND, "web"));
        cluster_end();
}

static void test_unused_commits_nothing(void) {
        begin("{}");
        host_stop(4);
        cluster_play(30 * SEC);
        g_assert_null(value_find(cluster_value(), RECORD_PROBERS, ""));
        assert_done(cluster_change(CHANGE_EDIT, "check", "web", "{'probes':4}"));
        cluster_play(5 * SEC);
        g_assert_cmphex(web_voters().mask, ==, 0xf);
        cluster_end();
}

static void test_mistakes(void) {
        static const char *const bodies[] = { "{'probes':0}", "{'probes':65}", "{'probes':'three'}",
                "{'probes':'-1'}" };

        cluster_begin(1);
        assert_done(cluster_change(
                        CHANGE_ADD, "check", NULL, "{'name':'web','type':'tcp','target':'a:80'}"));
        for (size_t i = 0; i < G_N_ELEMENTS(bodies); i++) {
                assert_refused(edit_cluster(bodies[i]), "use 1 to 64, or \"all\"");
                assert_refused(cluster_change(CHANGE_EDIT, "check", "web", bodies[i]),
                                "use 1 to 64, or \"all\"");
        }
        assert_refused(cluster_change(CHANGE_ADD, "check", NULL,
                                       "{'name':'job','type':'beat','every':'1h','probes':3}"),
                        "probes");
        cluster_end();
}

/* id: of a check; NULL: the cluster */
static void assert_warns(const char *id, const char *body, const char *expected) {
        _cleanup_(value_unrefp) Value *before = value_ref((Value *) cluster_value());
        g_autoptr(GPtrArray) warnings = diagnostic_list_new();
        g_autoptr(GString) text = g_string_new(NULL);

        assert_done(id ? cluster_change(CHANGE_EDIT, "check", id, body) : edit_cluster(body));
        change_warn_committed(before, (Value *) cluster_value(), cluster_now().realtime, warnings);
        FOREACH (const Diagnostic, warning, warnings)
                g_string_append_len(text, warning->text, (gssize) strcspn(warning->text, ","));
        g_assert_cmpstr(text->str, ==, expected);
}

static void test_warnings(void) {
        begin("{}");
        assert_warns(NULL, "{'probes':3}", "");
        assert_warns(NULL, "{'probes':2}", "each check is probed by only 2 nodes");
        assert_warns("web", "{'probes':1}", "check web is probed by only 1 node");
        assert_warns("web", "{'interval':'1m'}", "");
        cluster_end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/probers/takeover", test_takeover);
        g_test_add_func("/probers/flapping-node", test_flapping_node);
        g_test_add_func("/probers/move-is-not-blind", test_move_is_not_blind);
        g_test_add_func("/probers/unused-commits-nothing", test_unused_commits_nothing);
        g_test_add_func("/probers/mistakes", test_mistakes);
        g_test_add_func("/probers/warnings", test_warnings);
        return g_test_run();
}
