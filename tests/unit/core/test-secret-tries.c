/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Who may send a check's secret to a private address: cluster/secret-tries.h. */

#include "sights.h"

#define LOGIN ",'user':'admin','password':'tulip'"
#define NAS "'type':'http','target':'http://" LAN "/'" LOGIN

static const Sight stranger = { OBSERVATION_FAILED, LAN, REASON_HTTP_STATUS };

static void begin_among_strangers(unsigned home) {
        begin(3, 0);
        sights[0] = sights[1] = sights[2] = stranger;
        sights[home] = at_home;
}

static void add_on(unsigned taker, const char *fields) {
        cluster.taker = &cluster.hosts[taker];
        add_check("nas", fields);
}

static void test_which_checks(void) {
        static const struct {
                const char *fields;
                bool is_exposed;
        } rows[] = {
                { NAS, true },
                { "'type':'http','target':'http://admin:tulip@nas.lan/'", true },
                { "'type':'http','target':'http://nas/api?apikey=3f9a1c7e5b2d8f4a6c0e9b7d5a3c1e8f'", true },
                { "'type':'http','target':'http://nas.example.org/','bearer':'tulip'", true },
                { "'type':'http','target':'http://nas/','secret_headers':'X-Key: tulip'", true },
                { "'type':'http','target':'https://nas/','insecure':true" LOGIN, true },
                { "'type':'grpc','target':'nas:50051','bearer':'tulip'", true },
                { "'type':'postgres','target':'nas:5432','insecure':true" LOGIN, true },
                { "'type':'http','target':'http://" LAN "/'", false },
                { "'type':'http','target':'https://nas/'" LOGIN, false },
                { "'type':'grpc','target':'nas:50051','tls':true,'bearer':'tulip'", false },
                { "'type':'postgres','target':'nas:5432'" LOGIN, false },
                { "'type':'http','target':'http://localhost/'" LOGIN, false },
                { "'type':'http','target':'http://" INTERNET "/'" LOGIN, false },
                { NAS ",'proxy':'socks5://127.0.0.1:1080'", false },
                { NAS ",'nodes':['a','b']", false },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
                g_test_message("%s", rows[i].fields);
                begin_among_strangers(0);
                add_on(0, rows[i].fields);
                cluster_play(MINUTE);
                g_assert_cmpint(n_probes[1] == 0, ==, rows[i].is_exposed);
                cluster_end();
        }
}

static void test_taker_tries_first(void) {
        for (unsigned home = 0; home < 3; home++) {
                begin_among_strangers(home);
                sights[home].takes = 8 * SEC;
                add_on(home, NAS);
                g_assert_false(play_slowly(MINUTE));
                sights[home] = at_home;
                restart_all(3);
                cluster_play(3 * HOUR);
                g_assert_cmpint(cluster_state("nas"), ==, CHECK_UP);

                sights[home] = refused;
                assert_mails(MINUTE, "DOWN nas");
                g_assert_cmpuint(n_probes[(home + 1) % 3] + n_probes[(home + 2) % 3], ==, 0);
                cluster_end();
        }
}

static void test_one_failure_keeps_the_turn(void) {
        begin_among_strangers(0);
        sights[0].fails_every = 1000;
        n_probes[0] = 999; /* so the first probe fails */
        add_on(0, NAS);
        assert_mails(MINUTE, "UP nas");
        g_assert_cmpuint(n_probes[1] + n_probes[2], ==, 0);
        cluster_end();
}

/* c took the check, and a is older than b. */
static void test_turns(void) {
        unsigned n_before;

        begin_among_strangers(0);
        add_on(2, NAS ",'interval':'1h'");
        assert_mails(MINUTE, "UP nas");
        assert_voters("a");
        assert_note("The target is private, so only a votes. b and c have not reached it. A node outside "
                    "the "
                    "voters' network does not try, because another machine at that address could get the "
                    "check's secret. To let it, name the nodes of the check.");

        n_before = n_probes[2];
        cluster_play(5 * HOUR);
        g_assert_cmpuint(n_probes[1], ==, 0);
        g_assert_cmpuint(n_probes[2], ==, n_before);
        cluster_end();
}

static void test_mistyped_target(void) {
        begin(3, 0);
        add_on(1, NAS ",'interval':'1h'");
        assert_mails(MINUTE, "DOWN nas");
        cluster_end();
}

static void test_dead_node_loses_its_turn(void) {
        begin_among_strangers(2);
        sights[0].takes = HOUR;
        add_on(0, NAS);
        cluster_play(SEC);
        host_stop(0);
        cluster.taker = nullptr;
        cluster_play(3 * MINUTE);
        assert_voters("c");
        cluster_end();
}

static void test_growth(void) {
        begin(1, 1);
        add_check("nas", NAS);
        assert_mails(MINUTE, "UP nas");
        sights[1] = stranger;
        sights[2] = at_home;
        lans[0] = lans[2] = 1;
        join(1);
        join(2);
        assert_mails(HOUR, "");
        assert_voters("ac");
        g_assert_cmpuint(n_probes[1], ==, 0);
        cluster_end();
}

static void test_one_lan(void) {
        begin(3, 3);
        lans[0] = lans[1] = lans[2] = 1;
        add_on(1, NAS);
        assert_mails(MINUTE, "UP nas");
        assert_voters("abc");
        cluster_end();
}

static void test_stored_votes_stay(void) {
        prepare(2);
        cluster_begin_before_upgrade(3);
        add_check("nas", NAS);
        assert_mails(MINUTE, "UP nas");
        for (unsigned i = 0; i < 3; i++)
                host_upgrade(i);
        n_probes[1] = n_probes[2] = 0;
        cluster_play(HOUR);
        assert_voters("ab");
        g_assert_cmpuint(n_probes[1], >, 100);
        g_assert_cmpuint(n_probes[2], ==, 0);
        cluster_end();
}

/* A vote from a public address is no reason to trust the private one. */
static void test_name_moves(void) {
        begin(3, 0);
        sights[0] = sights[1] = sights[2] = on_the_internet;
        add_on(0, "'type':'http','target':'http://nas.example.org/'" LOGIN);
        assert_mails(MINUTE, "UP nas");
        sights[0] = at_home;
        assert_mails(2 * MINUTE, "");
        assert_voters("abc");

        sights[1] = sights[2] = stranger;
        n_probes[1] = n_probes[2] = 0;
        assert_mails(15 * MINUTE, "");
        assert_voters("a");
        g_assert_cmpuint(n_probes[1] + n_probes[2], ==, 0);
        cluster_end();
}

static void test_split_dns(void) {
        begin(3, 2);
        sights[2] = on_the_internet;
        lans[0] = lans[1] = 1;
        add_on(2, "'type':'http','target':'http://nas.example.org/'" LOGIN);
        assert_mails(MINUTE, "UP nas");
        cluster_play(5 * MINUTE);
        assert_voters("abc");
        cluster_end();
}

static void test_former_voters_try_first(void) {
        static const char *const edits[][2] = {
                { "{'disabled':true}", "{'disabled':false}" },
                { "{'nodes':['b']}", "{'nodes':[]}" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(edits); i++) {
                begin_among_strangers(1);
                add_on(1, NAS);
                assert_mails(MINUTE, "UP nas");
                cluster.taker = &cluster.hosts[2];
                edit(edits[i][0]);
                cluster_play(MINUTE);
                edit(edits[i][1]);
                cluster_play(10 * MINUTE);
                assert_voters("b");
                g_assert_cmpuint(n_probes[0] + n_probes[2], ==, 0);
                cluster_end();
        }
}

static void test_last_voter_is_removed(void) {
        begin_among_strangers(0);
        add_on(0, NAS);
        assert_mails(MINUTE, "UP nas");
        cluster.taker = nullptr;
        host_stop(0);
        cluster_play(20 * SEC);
        assert_done(cluster_change(CHANGE_REMOVE, "peer", "a", nullptr));
        assert_mails(15 * MINUTE, "CANNOT PROBE nas");
        g_assert_cmpuint(n_probes[1] + n_probes[2], ==, 0);
        cluster_end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, nullptr);
        g_test_add_func("/secret-tries/which-checks", test_which_checks);
        g_test_add_func("/secret-tries/taker-tries-first", test_taker_tries_first);
        g_test_add_func("/secret-tries/one-failure-keeps-the-turn", test_one_failure_keeps_the_turn);
        g_test_add_func("/secret-tries/turns", test_turns);
        g_test_add_func("/secret-tries/mistyped-target", test_mistyped_target);
        g_test_add_func("/secret-tries/dead-node-loses-its-turn", test_dead_node_loses_its_turn);
        g_test_add_func("/secret-tries/growth", test_growth);
        g_test_add_func("/secret-tries/one-lan", test_one_lan);
        g_test_add_func("/secret-tries/stored-votes-stay", test_stored_votes_stay);
        g_test_add_func("/secret-tries/name-moves", test_name_moves);
        g_test_add_func("/secret-tries/split-dns", test_split_dns);
        g_test_add_func("/secret-tries/former-voters-try-first", test_former_voters_try_first);
        g_test_add_func("/secret-tries/last-voter-is-removed", test_last_voter_is_removed);
        return g_test_run();
}
