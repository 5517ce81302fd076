/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Who votes on a target that only some nodes reach. The durations are the real ones. */

#include <string.h>

#include "base/list.h"
#include "cluster.h"
#include "cluster/voter-words.h"
#include "cluster/voters.h"
#include "model/reason.h"

#define LAN "192.168.1.50"
#define INTERNET "198.51.100.7"
#define NAS "'type':'tcp','target':'" LAN ":445'"
#define HOUR USEC_PER_HOUR

/* What a host gets for each target. All zero: it passes at an address of the LAN. */
typedef struct Sight {
        ObservationResult result;
        const char *address;
        ReasonKind kind;
        usec_t takes;
        NameScope name_scope;
} Sight;
static Sight sights[G_N_ELEMENTS(cluster.hosts)];
static unsigned n_probes[G_N_ELEMENTS(cluster.hosts)];

static const Sight at_home = {};
static const Sight outside = { OBSERVATION_FAILED, LAN, REASON_TIMEOUT };
static const Sight refused = { OBSERVATION_FAILED, LAN, REASON_CONNECTION_REFUSED };
static const Sight no_such_name = { OBSERVATION_FAILED, "", REASON_NO_SUCH_HOST };
static const Sight blocked = { OBSERVATION_FAILED, INTERNET, REASON_TIMEOUT };

typedef struct SlowProbe {
        Host *host;
        uint64_t number;
        usec_t ends;
} SlowProbe;
static GArray *slow_probes;

static void answer(Host *host, uint64_t number) {
        const Sight *sight = &sights[host - cluster.hosts];
        Observation *observation = observation_new();

        observation->result = sight->result;
        observation->address = g_strdup(sight->address ?: LAN);
        observation->name_scope = sight->name_scope;
        if (sight->result != OBSERVATION_OK)
                observation_set_reason(observation,
                                &(Reason){ .kind = sight->kind,
                                                .text = (char *) reason_kind_to_string(sight->kind) });
        core_probed(host->core, host_now(host), number, observation);
}

static bool probe(Host *host, const CoreEffect *effect) {
        const Sight *sight = &sights[host - cluster.hosts];

        if (effect->kind != CORE_PROBE)
                return false;
        n_probes[host - cluster.hosts]++;
        if (sight->takes > 0)
                g_array_append_val(slow_probes,
                                ((SlowProbe){ host, effect->number, cluster.now + sight->takes }));
        else
                answer(host, effect->number);
        return true;
}

/* For hosts whose probes take time. Returns whether the check was down meanwhile. */
static bool play_slowly(usec_t lasts) {
        bool was_down = false;

        for (const usec_t end = cluster.now + lasts; cluster.now < end;) {
                cluster_play(SEC / 4);
                while (slow_probes->len > 0 &&
                                g_array_index(slow_probes, SlowProbe, 0).ends <= cluster.now) {
                        const SlowProbe slow = g_array_index(slow_probes, SlowProbe, 0);

                        g_array_remove_index(slow_probes, 0);
                        answer(slow.host, slow.number);
                }
                was_down = was_down || cluster_state("nas") == CHECK_DOWN;
        }
        return was_down;
}

static void add_check(const char *name, const char *fields) {
        g_autofree char *body = g_strdup_printf("{'name':'%s',%s}", name, fields);

        assert_done(cluster_change(CHANGE_ADD, "check", NULL, body));
}

static void edit(const char *fields) {
        assert_done(cluster_change(CHANGE_EDIT, "check", "nas", fields));
}

static void prepare(unsigned n_at_home) {
        for (size_t i = 0; i < G_N_ELEMENTS(sights); i++)
                sights[i] = i < n_at_home ? at_home : outside;
        g_array_set_size(slow_probes, 0);
        cluster_options.intercept = probe;
}

/* The first nodes are at home. */
static void begin(unsigned n, unsigned n_at_home) {
        prepare(n_at_home);
        cluster_begin(n);
}

static void begin_with_nas(unsigned n, unsigned n_at_home) {
        begin(n, n_at_home);
        add_check("nas", NAS);
        assert_mails(MINUTE, "UP nas");
}

static void join(unsigned i) {
        cluster_add(i, (char[]){ (char) ('a' + i), '\0' });
}

static void restart_all(unsigned n) {
        for (unsigned i = 0; i < n; i++)
                host_stop(i);
        for (unsigned i = 0; i < n; i++)
                host_start(i);
}

static const Check *find_check(const char *name) {
        g_autoptr(GPtrArray) checks = value_in_order(cluster_value(), RECORD_CHECK);

        FOREACH (const Check, check, checks)
                if (g_strcmp0(check->name, name) == 0)
                        return check;
        g_assert_not_reached();
}

/* "ab" for the nodes a and b */
static char *list_voters(const char *name) {
        GString *names = g_string_new(NULL);

        for (const Host *host = cluster.hosts; host < cluster.hosts + G_N_ELEMENTS(cluster.hosts); host++)
                if (host->id && votes_on_check(cluster_value(), find_check(name), host->id))
                        g_string_append(names, value_node_name(cluster_value(), host->id));
        return g_string_free(names, /* free_segment= */ FALSE);
}

#define assert_voters(expected)                                                                             \
        do {                                                                                                \
                g_autofree char *voters = list_voters("nas");                                               \
                g_assert_cmpstr(voters, ==, expected);                                                      \
        } while (false)

#define assert_note(expected)                                                                               \
        do {                                                                                                \
                g_autofree char *note = voters_note(cluster_value(), find_check("nas"), (Earned){});        \
                g_assert_cmpstr(note, ==, expected);                                                        \
        } while (false)

#define assert_mail_lacks(words)                                                                            \
        g_assert_null(strstr(((const Message *) cluster.mails->pdata[0])->body, words))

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
        g_autoptr(GArray) probes = g_array_new(FALSE, FALSE, sizeof(SlowProbe));

        slow_probes = probes;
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
        return g_test_run();
}
