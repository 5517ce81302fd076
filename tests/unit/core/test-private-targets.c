/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Who votes on a target that only some nodes reach. The durations are the real ones. */

#include <string.h>

#include "base/list.h"
#include "sights.h"

#define NAS "'type':'tcp','target':'" LAN ":445'"

static void begin_with_nas(unsigned n, unsigned n_at_home) {
        begin(n, n_at_home);
        add_check("nas", NAS);
        assert_mails(MINUTE, "UP nas");
}

/* ---- no false DOWN ---- */

static void test_growth(void) {
        begin_with_nas(1, 1);
        assert_note(NULL);
        join(1);
        join(2);
        assert_mails(30 * MINUTE, "");
        assert_voters("a");
        assert_note("The target is private, so only a votes. b and c have not reached it.");

        sights[0] = refused;
        assert_mails(MINUTE, "DOWN nas");
        sights[0] = at_home;
        assert_mails(MINUTE, "RECOVERED nas");
        cluster_end();
}

static void test_down_during_join(void) {
        begin(1, 1);
        sights[0] = refused;
        add_check("nas", NAS);
        assert_mails(MINUTE, "DOWN nas");
        join(1);
        join(2);
        restart_all(3);
        cluster_play(MINUTE);
        sights[0] = at_home;
        assert_mails(2 * MINUTE, "RECOVERED nas");
        cluster_end();
}

static void test_enabled_after_join(void) {
        begin_with_nas(1, 1);
        edit("{'disabled':true}");
        join(1);
        join(2);
        edit("{'disabled':false}");
        cluster_play(MINUTE);
        assert_mails(15 * MINUTE, "");
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_UP);
        cluster_end();
}

/* Each row is a check, the address at which it passes at home, and the voters. */
static void test_targets(void) {
        static const char *const rows[][3] = {
                { "'type':'tcp','target':'100.101.102.103:80'", "100.101.102.103", "a" },
                { "'type':'tcp','target':'[fd00:1::50]:80'", "fd00:1::50", "a" },
                { "'type':'tcp','target':'127.0.0.1:8080'", "127.0.0.1", "a" },
                { "'type':'icmp','target':'172.17.0.1'", "172.17.0.1", "a" },
                { "'type':'tcp','target':'postgres:5432'", "172.18.0.2", "a" },
                { "'type':'tcp','target':'nas.fritz.box:80'", "2001:db8:1::50", "a" },
                { "'type':'http','target':'http://nas.example.org/'", LAN, "a" },
                { "'type':'tcp','target':'nas.tail1234.ts.net:80'", "100.101.102.103", "a" },
                { "'type':'dns','target':'nas.lan'", "192.168.1.1", "a" },
                { "'type':'http','target':'http://wiki.lan/','proxy':'" LAN ":3128'", LAN, "a" },
                /* The address of a resolver or a proxy is private for every name. */
                { "'type':'dns','target':'example.org'", "192.168.1.1", "abc" },
                { "'type':'http','target':'http://example.org/','proxy':'" LAN ":3128'", LAN, "abc" },
                { "'type':'tcp','target':'new.example.org:80'", INTERNET, "abc" },
                { "'type':'tcp','target':'" INTERNET ":80'", INTERNET, "abc" },
                { NAS ",'nodes':['a','b','c']", LAN, "abc" },
                { NAS ",'invert':true", LAN, "abc" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
                const bool is_private = g_str_equal(rows[i][2], "a");

                g_test_message("%s", rows[i][0]);
                begin(3, 1);
                sights[0].address = rows[i][1];
                sights[1] = sights[2] = no_such_name;
                add_check("nas", rows[i][0]);
                assert_mails(2 * MINUTE, is_private ? "UP nas" : "DOWN nas");
                assert_voters(rows[i][2]);
                g_assert_cmpint(cluster_state("nas"), ==, is_private ? CHECK_UP : CHECK_DOWN);
                cluster_end();
        }
}

static void test_proxy_of_cluster(void) {
        begin(3, 1);
        add_check("nas", "'type':'http','target':'https://example.org','disabled':true");
        assert_done(cluster_change(CHANGE_EDIT, "document", NULL, "{'proxy':'" LAN ":3128'}"));
        edit("{'disabled':false}");
        assert_mails(2 * MINUTE, "DOWN nas");

        assert_done(cluster_change(CHANGE_EDIT, "document", NULL, "{'proxy':''}"));
        sights[1] = sights[2] = no_such_name;
        edit("{'target':'https://wiki.example.org'}");
        assert_mails(2 * MINUTE, "RECOVERED nas");
        cluster_end();
}

/* The other nodes fail at once. The name is new, and then the target of a check that is up. */
static void test_slow_first_answer(void) {
        begin(3, 1);
        sights[0].takes = 8 * SEC;
        sights[1] = sights[2] = no_such_name;
        add_check("nas", "'type':'tcp','target':'nas.example.org:445'");
        g_assert_false(play_slowly(MINUTE));
        assert_voters("a");

        edit("{'target':'new-nas.example.org:445'}");
        g_assert_false(play_slowly(MINUTE));
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_UP);
        assert_voters("a");
        cluster_end();
}

/* The first pass is an answer to the second round. The other nodes have votes until it is committed. */
static void test_before_the_commit(void) {
        begin(3, 0);
        sights[0].takes = SEC / 4;
        sights[1].takes = sights[2].takes = SEC / 2;
        n_probes[0] = 0;
        add_check("nas", NAS);
        while (n_probes[0] < 3)
                g_assert_false(play_slowly(SEC / 4));
        sights[0] = at_home;
        g_assert_false(play_slowly(MINUTE));
        assert_voters("a");
        cluster_end();
}

/* The name at home has a global address too, or redirects to a public login. A public site that redirects
 * into that home is broken for all other visitors. */
static void test_scope_of_the_name(void) {
        begin(3, 1);
        sights[0] = (Sight){ .address = INTERNET, .name_scope = NAME_SCOPE_PRIVATE };
        sights[1] = sights[2] = no_such_name;
        add_check("nas", "'type':'http','target':'https://wiki.example.org/'");
        assert_mails(2 * MINUTE, "UP nas");

        sights[0] = at_home;
        sights[1] = sights[2] = outside;
        sights[0].name_scope = sights[1].name_scope = sights[2].name_scope = NAME_SCOPE_PUBLIC;
        edit("{'target':'https://shop.example.org/'}");
        assert_mails(2 * MINUTE, "DOWN nas");
        cluster_end();
}

/* A vote carries the scope only if its address misleads. One of these hosts is a follower. */
static void test_scope_reaches_the_master(void) {
        for (size_t home = 1; home <= 2; home++) {
                begin(3, 1);
                sights[0] = sights[1] = sights[2] = no_such_name;
                sights[home] = (Sight){ .address = INTERNET, .name_scope = NAME_SCOPE_PRIVATE };
                add_check("nas", "'type':'http','target':'https://wiki.example.org/'");
                assert_mails(2 * MINUTE, "UP nas");
                cluster_end();
        }
}

static void test_new_resolver(void) {
        begin(3, 0);
        sights[0] = sights[1] = sights[2] = (Sight){ .address = INTERNET };
        add_check("nas", "'type':'dns','target':'example.org'");
        assert_mails(MINUTE, "UP nas");
        sights[0] = at_home;
        sights[1] = sights[2] = outside;
        edit("{'resolvers':['" LAN "']}");
        assert_mails(15 * MINUTE, "");
        assert_voters("a");
        cluster_end();
}

static void test_nodes_are_cleared(void) {
        begin(3, 1);
        sights[1] = sights[2] = no_such_name;
        add_check("nas", "'type':'tcp','target':'box.example.org:445','nodes':['a']");
        assert_mails(MINUTE, "UP nas");
        sights[0].takes = 8 * SEC;
        edit("{'nodes':[]}");
        g_assert_false(play_slowly(MINUTE));
        assert_voters("a");
        cluster_end();
}

static void test_added_while_home_is_away(void) {
        begin(3, 1);
        host_stop(0);
        assert_mails(4 * MINUTE, "DOWN a");
        add_check("nas", NAS);
        assert_mails(15 * MINUTE, "CANNOT PROBE nas");
        assert_mail_says(0, "no node has reached the target yet, so DOWN needs a failure on every node");

        host_start(0);
        cluster_play(2 * MINUTE);
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_UP);
        cluster_end();
}

static void test_fewer_probes(void) {
        begin(5, 1);
        assert_done(cluster_change(CHANGE_EDIT, "document", NULL, "{'probes':'3'}"));
        for (char name[] = "nas1"; name[3] <= '8'; name[3]++)
                add_check(name, NAS);
        g_free(cluster_play_for_mails(15 * MINUTE));
        FOREACH (const Message, mail, cluster.mails)
                g_assert_true(g_str_has_prefix(mail->subject, "UP "));
        for (char name[] = "nas1"; name[3] <= '8'; name[3]++)
                g_assert_cmpint(cluster_state(name), ==, CHECK_UP);
        cluster_end();
}

static void test_one_of_two_is_removed(void) {
        begin_with_nas(4, 2);
        assert_done(cluster_change(CHANGE_REMOVE, "peer", "b", NULL));
        host_stop(1);
        assert_mails(15 * MINUTE, "");
        assert_voters("a");
        cluster_end();
}

static void test_dead_home_node(void) {
        begin_with_nas(3, 1);
        host_stop(0);
        assert_mails(4 * MINUTE, "DOWN a");
        assert_mail_says(0, "not monitored without a: nas\n");
        for (unsigned i = 1; i < 3; i++) {
                host_stop(i);
                host_start(i);
        }
        assert_mails(30 * MINUTE, "");
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_UP);
        cluster_end();
}

static void test_new_home_node(void) {
        begin_with_nas(3, 1);
        host_stop(0);
        cluster_play(20 * SEC);
        assert_done(cluster_change(CHANGE_REMOVE, "peer", "a", NULL));
        assert_mails(15 * MINUTE, "CANNOT PROBE nas");
        assert_mail_says(0, "no node that has reached this private target is in the cluster");

        sights[3] = at_home;
        join(3);
        assert_voters("d");
        g_free(cluster_play_for_mails(5 * MINUTE));
        sights[3] = refused;
        assert_mails(MINUTE, "DOWN nas");
        cluster_end();
}

/* ---- no silence ---- */

static void test_mistyped_target(void) {
        begin(3, 0);
        sights[2] = (Sight){ OBSERVATION_FAILED, LAN, REASON_HTTP_STATUS };
        add_check("nas", NAS);
        assert_mails(MINUTE, "DOWN nas");
        assert_mail_says(0, "http-status");
        cluster_end();
}

/* The name was never private, so a new master needs no proof from every node. */
/* No node has reached the target. Once it is down, a majority keeps that verdict current. */
static void test_down_needs_all_only_once(void) {
        begin(3, 0);
        add_check("nas", NAS);
        assert_mails(2 * MINUTE, "DOWN nas");
        sights[2].result = OBSERVATION_ABSTAINED;
        assert_mails(30 * MINUTE, "");
        cluster_end();
}

static void test_public_name_vanishes(void) {
        begin(3, 0);
        sights[0] = sights[1] = sights[2] = (Sight){ .address = INTERNET };
        add_check("nas", "'type':'tcp','target':'shop.example.org:443'");
        assert_mails(MINUTE, "UP nas");
        for (unsigned i = 0; i < 3; i++)
                host_stop(i);
        sights[1] = sights[2] = no_such_name;
        host_start(1);
        host_start(2);
        cluster_play(MINUTE);
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_DOWN);
        cluster_end();
}

/* It resolves privately at home, and its public address does not answer. */
static void test_split_name(void) {
        begin(3, 1);
        sights[1] = sights[2] = blocked;
        add_check("nas", "'type':'tcp','target':'cloud.example.org:443'");
        assert_mails(2 * MINUTE, "DOWN nas");
        assert_voters("abc");
        cluster_end();
}

static void test_one_lan(void) {
        begin_with_nas(1, 3);
        join(1);
        join(2);
        assert_voters("abc");
        assert_note(NULL);

        sights[0] = outside; /* a pulled cable */
        assert_mails(5 * MINUTE, "");
        sights[0] = at_home;
        sights[1] = sights[2] = outside; /* a dead VPN */
        assert_mails(2 * MINUTE, "DOWN nas");
        restart_all(3);
        cluster_play(MINUTE);
        edit("{'timeout':'5s'}");
        assert_mails(5 * MINUTE, "");
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_DOWN);
        cluster_end();
}

static void test_one_of_two_is_dead(void) {
        begin_with_nas(3, 2);
        host_stop(0);
        assert_mails(4 * MINUTE, "DOWN a");
        assert_mail_lacks("not monitored");
        assert_note("The target is private, so only b votes. a is away. c has not reached it.");
        sights[1] = refused;
        assert_mails(MINUTE, "DOWN nas");
        cluster_end();
}

static void test_both_behind_a_dead_line(void) {
        for (unsigned first = 0; first < 2; first++) {
                begin_with_nas(5, 2);
                for (unsigned i = first; i < first + 2; i++) {
                        cluster.hosts[i % 2].is_cut_off = cluster.hosts[i % 2].sending_fails = true;
                        sights[i % 2] = outside;
                        cluster.taker = &cluster.hosts[2];
                        cluster_play(15 * SEC);
                }
                g_free(cluster_play_for_mails(30 * MINUTE));
                assert_voters("ab");
                g_assert_cmpint(cluster_state("nas"), ==, CHECK_UP);
                g_assert_cmpuint(cluster.mails->len, >, 0);
                FOREACH (const Message, mail, cluster.mails)
                        g_assert_null(strstr(mail->subject, "nas"));
                assert_mail_says(cluster.mails->len - 1, "not monitored without");
                cluster_end();
        }
}

/* ---- a name that moves ---- */

#define WIKI "'type':'tcp','target':'wiki.example.org:443'"

static void begin_with_public_name(unsigned n) {
        begin(n, 0);
        for (unsigned i = 0; i < n; i++)
                sights[i] = on_the_internet;
        add_check("nas", WIKI);
        assert_mails(MINUTE, "UP nas");
}

/* Each node is at home once, so the master is, too. The other nodes may fail long before it passes. */
static void test_name_moves(void) {
        for (unsigned i = 0; i < 6; i++) {
                const unsigned home = i % 3;

                begin_with_public_name(3);
                sights[0] = sights[1] = sights[2] = refused;
                sights[home] = (Sight){ .takes = i < 3 ? 0 : 8 * SEC };
                g_assert_false(play_slowly(3 * MINUTE));
                assert_voters(((char[]){ (char) ('a' + home), '\0' }));

                sights[home] = refused;
                assert_mails(MINUTE, "DOWN nas");
                cluster_end();
        }
}

/* The resolvers of b and c keep the old address for a while. */
static void test_name_moves_slowly(void) {
        begin_with_public_name(3);
        sights[0] = at_home;
        assert_mails(2 * MINUTE, "");
        assert_voters("abc");
        restart_all(3);
        sights[1] = sights[2] = refused;
        g_assert_false(play_slowly(3 * MINUTE));
        assert_voters("a");
        cluster_end();
}

static void test_name_leaves_the_internet(void) {
        begin_with_public_name(3);
        sights[0] = at_home;
        sights[1] = sights[2] = no_such_name;
        cluster_play(3 * MINUTE);
        assert_voters("a");
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_UP);
        cluster_end();
}

static void test_name_moves_out_of_reach(void) {
        begin_with_public_name(3);
        sights[0] = sights[1] = sights[2] = outside;
        assert_mails(2 * MINUTE, "DOWN nas");
        cluster_end();
}

/* A filter gives a private address to a alone, so a dead node must not hide the outage. */
static void test_one_resolver_strays(void) {
        begin_with_public_name(5);
        sights[0] = refused;
        host_stop(4);
        assert_mails(4 * MINUTE, "DOWN e");
        sights[1] = sights[2] = sights[3] = blocked;
        assert_mails(2 * MINUTE, "DOWN nas");
        cluster_end();
}

/* Its visitors get the private address too. */
static void test_name_of_a_page_moves(void) {
        begin_with_public_name(3);
        assert_done(cluster_change(CHANGE_ADD_PAGE, "page", NULL, "{'name':'shop','checks':['nas']}"));
        sights[0] = at_home;
        sights[1] = sights[2] = outside;
        assert_mails(2 * MINUTE, "DOWN nas");
        restart_all(3);
        cluster_play(5 * MINUTE);
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_DOWN);
        cluster_end();
}

/* ---- a voter that has lost its way ---- */

/* The good voter is the master once, and then takes its knowledge with it. */
static void test_contradicted_voter(void) {
        for (unsigned good = 0; good < 2; good++) {
                begin_with_nas(3, 2);
                sights[1 - good] = outside;
                assert_mails(2 * MINUTE, "");
                host_stop(good);
                g_assert_false(play_slowly(30 * SEC));
                host_start(good);
                g_assert_false(play_slowly(3 * MINUTE));

                sights[good] = refused;
                assert_mails(MINUTE, "DOWN nas");
                cluster_end();
        }
}

static void test_contradicted_voter_is_left_alone(void) {
        begin_with_nas(3, 2);
        sights[1] = outside;
        cluster_play(2 * MINUTE);
        host_stop(0);
        assert_mails(4 * MINUTE, "DOWN a");
        assert_mail_says(0, "not monitored without a: nas\n");
        assert_note("The target is private, so only b votes. a is away. b has failed while another node "
                    "passed, "
                    "so the nodes that are away still count. c has not reached it.");

        sights[1] = at_home;
        cluster_play(MINUTE);
        assert_voters("b");
        sights[1] = refused;
        assert_mails(MINUTE, "DOWN nas");
        cluster_end();
}

/* ---- tries ---- */

static void test_tries_become_rare(void) {
        begin_with_nas(3, 1);
        n_probes[1] = 0;
        cluster_play(2 * HOUR);
        g_assert_cmpuint(n_probes[1], <=, 8);
        n_probes[1] = 0;
        cluster_play(3 * HOUR + 5 * MINUTE);
        g_assert_cmpuint(n_probes[1], ==, 3);

        sights[1] = at_home; /* a new VPN */
        assert_mails(HOUR + MINUTE, "");
        assert_voters("ab");
        cluster_end();
}

/* The nodes that have joined during a long outage need not wait for their next try. */
static void test_join_during_outage(void) {
        begin_with_nas(1, 1);
        sights[0] = sights[1] = sights[2] = refused;
        join(1);
        join(2);
        cluster_play(HOUR + 10 * MINUTE);
        sights[0] = sights[1] = sights[2] = at_home;
        cluster_play(MINUTE);
        assert_voters("abc");
        cluster_end();
}

/* No voter sees that recovery. */
static void test_successor_during_outage(void) {
        begin_with_nas(3, 1);
        host_stop(0);
        cluster_play(20 * SEC);
        assert_done(cluster_change(CHANGE_REMOVE, "peer", "a", NULL));
        sights[3] = refused;
        join(3);
        cluster_play(HOUR + 10 * MINUTE);
        g_assert_cmpuint(check_probers(cluster_value(), find_check("nas")).n, ==, 3);
        sights[3] = at_home;
        cluster_play(3 * MINUTE);
        assert_voters("d");
        cluster_end();
}

static void test_votes_begin_again(void) {
        begin_with_nas(3, 3);
        sights[1] = sights[2] = outside;
        assert_mails(2 * MINUTE, "DOWN nas");
        edit("{'disabled':true}");
        edit("{'disabled':false}");
        cluster_play(MINUTE);
        assert_voters("a");

        sights[0] = outside;
        sights[1] = at_home;
        edit("{'target':'192.168.2.50:445'}");
        cluster_play(MINUTE);
        assert_voters("b");
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_UP);
        cluster_end();
}

/* ---- below LEVEL_2_0 ---- */

/* A follower must choose the voters as its master of 2.0.0 does, which waits for no node to reach the
 * target. */
static void test_no_earned_votes_below_their_level(void) {
        prepare(0);
        cluster_begin_at_level(3, LEVEL_UNRECORDED);
        host_upgrade(1);
        add_check("nas", NAS);
        assert_done(cluster_change(CHANGE_EDIT, "check", "nas", "{'probes':1}"));
        g_assert_cmpuint(check_voters(cluster_value(), value_check(cluster_value(), "nas")).n, ==, 1);

        host_upgrade(0);
        assert_voters("abc");
        cluster_end();
}

/* The dead node holds back only the level of this release. */
static void test_votes_are_earned_beside_a_dead_node(void) {
        prepare(1);
        cluster_begin_at_level(3, LEVEL_UNRECORDED);
        host_stop(2);
        host_upgrade(1);
        host_upgrade(0);
        add_check("nas", NAS);
        cluster_play(3 * MINUTE);
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_UP);
        assert_voters("a");
        cluster_end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/private-targets/growth", test_growth);
        g_test_add_func("/private-targets/down-during-join", test_down_during_join);
        g_test_add_func("/private-targets/enabled-after-join", test_enabled_after_join);
        g_test_add_func("/private-targets/targets", test_targets);
        g_test_add_func("/private-targets/proxy-of-cluster", test_proxy_of_cluster);
        g_test_add_func("/private-targets/slow-first-answer", test_slow_first_answer);
        g_test_add_func("/private-targets/before-the-commit", test_before_the_commit);
        g_test_add_func("/private-targets/added-while-home-is-away", test_added_while_home_is_away);
        g_test_add_func("/private-targets/fewer-probes", test_fewer_probes);
        g_test_add_func("/private-targets/one-of-two-is-removed", test_one_of_two_is_removed);
        g_test_add_func("/private-targets/dead-home-node", test_dead_home_node);
        g_test_add_func("/private-targets/new-home-node", test_new_home_node);
        g_test_add_func("/private-targets/mistyped-target", test_mistyped_target);
        g_test_add_func("/private-targets/down-needs-all-only-once", test_down_needs_all_only_once);
        g_test_add_func("/private-targets/public-name-vanishes", test_public_name_vanishes);
        g_test_add_func("/private-targets/split-name", test_split_name);
        g_test_add_func("/private-targets/one-lan", test_one_lan);
        g_test_add_func("/private-targets/one-of-two-is-dead", test_one_of_two_is_dead);
        g_test_add_func("/private-targets/both-behind-a-dead-line", test_both_behind_a_dead_line);
        g_test_add_func("/private-targets/tries-become-rare", test_tries_become_rare);
        g_test_add_func("/private-targets/join-during-outage", test_join_during_outage);
        g_test_add_func("/private-targets/votes-begin-again", test_votes_begin_again);
        g_test_add_func("/private-targets/not-earned-below-their-level",
                        test_no_earned_votes_below_their_level);
        g_test_add_func("/private-targets/earned-beside-a-dead-node",
                        test_votes_are_earned_beside_a_dead_node);
        g_test_add_func("/private-targets/successor-during-outage", test_successor_during_outage);
        g_test_add_func("/private-targets/scope-of-the-name", test_scope_of_the_name);
        g_test_add_func("/private-targets/scope-reaches-the-master", test_scope_reaches_the_master);
        g_test_add_func("/private-targets/new-resolver", test_new_resolver);
        g_test_add_func("/private-targets/nodes-are-cleared", test_nodes_are_cleared);
        g_test_add_func("/private-targets/name-moves", test_name_moves);
        g_test_add_func("/private-targets/name-moves-slowly", test_name_moves_slowly);
        g_test_add_func("/private-targets/name-leaves-the-internet", test_name_leaves_the_internet);
        g_test_add_func("/private-targets/name-moves-out-of-reach", test_name_moves_out_of_reach);
        g_test_add_func("/private-targets/one-resolver-strays", test_one_resolver_strays);
        g_test_add_func("/private-targets/name-of-a-page-moves", test_name_of_a_page_moves);
        g_test_add_func("/private-targets/contradicted-voter", test_contradicted_voter);
        g_test_add_func("/private-targets/contradicted-voter-is-left-alone",
                        test_contradicted_voter_is_left_alone);
        return g_test_run();
}
