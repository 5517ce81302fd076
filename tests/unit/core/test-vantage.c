/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Checks that only some nodes reach: what is measured, and what the messages say. The durations are the real
 * ones. */

#include <string.h>

#include "cluster.h"
#include "model/reason.h"
#include "model/vantage.h"

#define LAN "192.168.1.50"
#define INTERNET "198.51.100.7"
#define ADVICE "if the other nodes are outside that network, run: quctl check edit nas --nodes a\n"

/* What a host gets for each target. All zero: it passes at an address of the LAN. */
typedef struct Sight {
        ObservationResult result;
        const char *address;
        ReasonKind kind;
        bool hangs;
} Sight;
static Sight sights[G_N_ELEMENTS(cluster.hosts)];

static const Sight outside = { OBSERVATION_FAILED };

static bool probe(Host *host, const CoreEffect *effect) {
        const Sight *sight = &sights[host - cluster.hosts];
        Observation *observation;

        if (effect->kind != CORE_PROBE)
                return false;
        if (sight->hangs) {
                core_probe_dropped(host->core, effect->number);
                return true;
        }
        observation = observation_new();
        observation->result = sight->result;
        observation->address = g_strdup(sight->address ?: LAN);
        if (sight->result != OBSERVATION_OK)
                observation_set_reason(
                                observation, &(Reason){ .kind = sight->kind, .text = (char *) "no answer" });
        core_probed(host->core, host_now(host), effect->number, observation);
        return true;
}

static void add_check(const char *name, const char *more) {
        g_autofree char *body =
                        g_strdup_printf("{'name':'%s','type':'tcp','target':'%s:445'%s}", name, name, more);

        assert_done(cluster_change(CHANGE_ADD, "check", NULL, body));
}

static void begin(unsigned n) {
        memset(sights, 0, sizeof sights);
        cluster_options.intercept = probe;
        cluster_begin(n);
}

static void begin_with_nas(unsigned n, const char *more) {
        begin(n);
        add_check("nas", more);
        cluster_play(MINUTE);
}

static void join(unsigned i, Sight sight) {
        sights[i] = sight;
        cluster_add(i, (char[]){ (char) ('a' + i), '\0' });
}

/* "nas private a", and the same on each node. */
static void assert_listed(const char *expected, uint64_t n_pending) {
        for (const Host *host = cluster.hosts; host < cluster.hosts + G_N_ELEMENTS(cluster.hosts); host++) {
                g_autoptr(GString) text = g_string_new(NULL);
                g_autoptr(GPtrArray) rows = NULL;
                uint64_t n;

                if (!host->core)
                        continue;
                rows = verdict_private_checks(core_verdict(host->core), cluster.now, &n);
                g_ptr_array_set_free_func(rows, private_check_free_item);
                FOREACH (const PrivateCheck, row, rows) {
                        g_autofree char *nodes = row->nodes ? g_strjoinv("+", row->nodes) : NULL;

                        g_string_append_printf(text, "%s %s%s%s", row->name, vantage_to_string(row->kind),
                                        nodes ? " " : "", nodes ?: "");
                }
                g_assert_cmpstr(text->str, ==, expected);
                g_assert_cmpuint(n, ==, n_pending);
        }
}

#define assert_mail_lacks(words)                                                                            \
        g_assert_null(strstr(((const Message *) cluster.mails->pdata[0])->body, words))

/* ---- the measurement ---- */

static void test_one_answer(void) {
        begin_with_nas(1, "");
        assert_listed("", 0);
        join(1, outside);
        assert_listed("nas private a", 0);
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_UP);

        assert_done(cluster_change(CHANGE_EDIT, "check", "nas", "{'nodes':['a']}"));
        join(2, outside);
        assert_listed("", 0);
        assert_mails(30 * MINUTE, "");
        sights[0] = outside;
        assert_mails(MINUTE, "DOWN nas");
        assert_mail_lacks("--nodes");
        cluster_end();
}

static void test_one_lan(void) {
        begin_with_nas(1, "");
        join(1, (Sight){});
        join(2, (Sight){});
        assert_listed("", 0);

        sights[1] = sights[2] = outside; /* a firewall */
        assert_mails(2 * MINUTE, "DOWN nas");
        assert_mail_lacks("--nodes");
        assert_listed("", 0);
        cluster_end();
}

static void test_two_at_home(void) {
        begin_with_nas(2, "");
        join(2, outside);
        assert_listed("nas private a+b", 0);
        cluster_end();
}

static void test_public_site(void) {
        const Sight blocked = { OBSERVATION_FAILED, INTERNET };

        begin(1);
        sights[0].address = INTERNET;
        add_check("nas", "");
        cluster_play(MINUTE);
        join(1, blocked);
        assert_listed("nas public", 0);
        g_ptr_array_set_size(cluster.mails, 0);
        join(2, blocked);
        cluster_play(MINUTE);
        assert_mail_says(0, "nas");
        assert_mail_lacks("--nodes");
        assert_listed("nas public", 0);
        cluster_end();
}

/* A later failure of the lookup does not undo the public address. */
static void test_split_name(void) {
        begin_with_nas(1, "");
        join(1, (Sight){ OBSERVATION_FAILED, INTERNET });
        assert_listed("nas public", 0);
        sights[1].address = "";
        cluster_play(2 * MINUTE);
        assert_listed("nas public", 0);
        cluster_end();
}

static void test_addresses(void) {
        static const char *const rows[][2] = { { "10.0.0.1", "private a" }, { "172.31.0.1", "private a" },
                { "172.32.0.1", "public" }, { "100.64.0.1", "private a" }, { "fd00::1", "private a" },
                { "fe80::1%eth0", "private a" }, { "::ffff:192.168.0.1", "private a" },
                { "::ffff:198.51.100.1", "public" }, { "2001:db8::1", "public" } };

        for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
                g_autofree char *expected = g_strconcat("nas ", rows[i][1], NULL);

                begin(2);
                sights[0].address = rows[i][0];
                sights[1] = (Sight){ OBSERVATION_FAILED, "" };
                add_check("nas", "");
                cluster_play(10 * SEC);
                assert_listed(expected, 0);
                cluster_end();
        }
}

/* The address of a node's own resolver is private for every name. */
static void test_public_dns_name(void) {
        begin(2);
        sights[1] = outside;
        assert_done(cluster_change(
                        CHANGE_ADD, "check", NULL, "{'name':'mx','type':'dns','target':'example.org'}"));
        cluster_play(10 * SEC);
        assert_listed("mx public", 0);
        cluster_end();
}

/* So is the address of a proxy. */
static void test_proxy(void) {
        begin(2);
        sights[1] = outside;
        assert_done(cluster_change(CHANGE_ADD, "check", NULL,
                        "{'name':'web','type':'http','target':'https://example.org','proxy':'" LAN
                        ":3128'}"));
        cluster_play(10 * SEC);
        assert_listed("web public", 0);
        assert_done(cluster_change(CHANGE_EDIT, "check", "web", "{'target':'https://wiki.lan'}"));
        cluster_play(10 * SEC);
        assert_listed("web private a", 0);
        cluster_end();
}

static void test_proxy_of_cluster(void) {
        begin(2);
        sights[1] = outside;
        assert_done(cluster_change(CHANGE_EDIT, "document", NULL, "{'proxy':'" LAN ":3128'}"));
        assert_done(cluster_change(CHANGE_ADD, "check", NULL,
                        "{'name':'web','type':'http','target':'https://example.org'}"));
        cluster_play(10 * SEC);
        assert_listed("web public", 0);
        assert_done(cluster_change(CHANGE_EDIT, "check", "web", "{'proxy':'none'}"));
        cluster_play(10 * SEC);
        assert_listed("web private a", 0);
        cluster_end();
}

/* A node that finds the target too slow has reached it, such as through a VPN. */
static void test_slow_node(void) {
        begin_with_nas(1, "");
        join(1, (Sight){ OBSERVATION_FAILED, LAN, REASON_TOO_SLOW });
        assert_listed("", 0);
        join(2, outside);
        assert_listed("nas private a+b", 0);
        cluster_end();
}

static void change_target_quickly(const char *target) {
        Change *change = change_new();

        change->id = g_strdup(target);
        change->kind = CHANGE_EDIT;
        change->object_kind = g_strdup("check");
        change->target = g_strdup("nas");
        change->body = g_strdup_printf("{\"target\":\"%s\"}", target);
        core_submit(cluster.hosts[0].core, cluster_now(), change, cluster.now + SEC);
        cluster_play(SEC / 4);
}

/* A follower learns of an edit before the master sends the next view. */
static void test_view_from_before_an_edit(void) {
        g_autoptr(GPtrArray) rows = NULL;
        uint64_t n_pending;

        begin_with_nas(1, "");
        join(1, outside);
        cluster_play(10 * SEC);
        change_target_quickly("nas:139"); /* its view uses up this second */
        sights[0].address = sights[1].address = INTERNET;
        change_target_quickly("example.org:445");
        rows = verdict_private_checks(core_verdict(cluster.hosts[1].core), cluster.now, &n_pending);
        g_assert_cmpuint(rows->len, ==, 0);
        g_assert_cmpuint(n_pending, ==, 1);
        cluster_play(10 * SEC);
        assert_listed("nas public", 0);
        cluster_end();
}

static void test_abstentions(void) {
        begin_with_nas(1, "");
        join(1, (Sight){ OBSERVATION_ABSTAINED, "", REASON_NO_CREDENTIAL });
        assert_listed("", 0);
        sights[1].kind = REASON_RESOLVER_DENIES;
        cluster_play(2 * MINUTE);
        assert_listed("nas private a", 0);
        cluster_end();
}

/* The name of a stopped container has no address. */
static void test_down_during_join(void) {
        begin(1);
        sights[0] = (Sight){ OBSERVATION_FAILED, "" };
        add_check("nas", "");
        join(1, sights[0]);
        assert_listed("nas down", 0);
        sights[0] = (Sight){};
        cluster_play(MINUTE);
        assert_listed("nas private a", 0);
        cluster_end();
}

static void test_pending(void) {
        begin_with_nas(1, ",'interval':'1m'");
        join(1, (Sight){ .hangs = true });
        assert_listed("", 1);
        sights[1] = outside;
        cluster_play(2 * MINUTE);
        assert_listed("nas private a", 0);
        cluster_end();
}

static void test_dead_node_is_not_awaited(void) {
        begin(3);
        host_stop(2);
        cluster_play(3 * MINUTE);
        add_check("nas", "");
        cluster_play(10 * SEC);
        assert_listed("", 0);
        cluster_end();
}

/* ---- if the offer is ignored ---- */

static void test_messages(void) {
        begin_with_nas(1, "");
        join(1, outside);
        assert_mails(12 * MINUTE, "CANNOT PROBE nas");
        assert_mail_says(0, "it works only from a, at a private address");
        assert_mail_says(0, ADVICE);

        g_ptr_array_set_size(cluster.mails, 0);
        join(2, outside);
        cluster_play(MINUTE);
        g_assert_true(g_str_has_prefix(((const Message *) cluster.mails->pdata[0])->subject, "DOWN nas"));
        assert_mail_says(0, "no answer; it works only from a, at a private address");
        assert_mail_says(0, ADVICE);
        cluster_end();
}

static void test_grouped_message(void) {
        begin_with_nas(1, "");
        add_check("router", "");
        cluster_play(MINUTE);
        join(1, outside);
        g_free(cluster_play_for_mails(12 * MINUTE));
        g_assert_cmpuint(cluster.mails->len, ==, 1);
        assert_mail_says(0, "run: quctl check private\n");
        cluster_end();
}

static void test_real_outage_during_delay(void) {
        begin_with_nas(1, ",'after':'5m'");
        join(1, outside);
        join(2, outside);
        assert_mails(MINUTE, "");
        sights[0] = outside;
        assert_mails(6 * MINUTE, "DOWN nas");
        assert_mail_lacks("works only");
        assert_mail_lacks("--nodes");
        cluster_end();
}

/* ---- DOWN for a node ---- */

static void test_cut_line(void) {
        begin(3);
        add_check("router", ",'nodes':['c']");
        add_check("nas", ",'nodes':['c']");
        add_check("pair", ",'nodes':['b','c']");
        add_check("web", "");
        add_check("single", ",'probes':1"); /* another node takes it over */
        add_check("other", ",'nodes':['b']");
        add_check("paused", ",'nodes':['c'],'disabled':true");
        add_check("secret", ",'nodes':['c'],'suppress_alert_ids':['ops']");
        cluster_play(MINUTE);
        cluster.hosts[2].is_cut_off = cluster.hosts[2].sending_fails = true;
        assert_mails(4 * MINUTE, "DOWN c");
        assert_mail_says(0, "\nnot monitored without c: nas, pair, router\n");
        assert_mail_lacks("the other nodes");
        cluster_end();
}

static void test_many_checks(void) {
        begin(3);
        for (char name[] = "nas1"; name[3] <= '8'; name[3]++)
                add_check(name, ",'nodes':['c']");
        host_stop(2);
        assert_mails(4 * MINUTE, "DOWN c");
        assert_mail_says(0, "without c: nas1, nas2, nas3, nas4, nas5 and 3 more\n");
        cluster_end();
}

static void test_list_is_fixed_when_queued(void) {
        begin(3);
        add_check("nas", ",'nodes':['c']");
        cluster_play(MINUTE);
        cluster.hosts[0].sending_fails = cluster.hosts[1].sending_fails = true;
        host_stop(2);
        assert_mails(3 * MINUTE, "");
        assert_done(cluster_change(CHANGE_EDIT, "check", "nas", "{'nodes':['a']}"));
        cluster.hosts[0].sending_fails = false;
        g_free(cluster_play_for_mails(10 * MINUTE));
        assert_mail_says(0, "without c: nas\n");
        cluster_end();
}

static void test_node_that_still_votes(void) {
        begin(3);
        add_check("nas", ",'nodes':['c']");
        cluster_play(MINUTE);
        cluster.hosts[2].disk_is_full = true;
        assert_done(cluster_change(CHANGE_EDIT, "check", "nas", "{'tags':['x']}"));
        assert_mails(4 * MINUTE, "DOWN c");
        assert_mail_lacks("not monitored");
        cluster_end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/vantage/one-answer", test_one_answer);
        g_test_add_func("/vantage/one-lan", test_one_lan);
        g_test_add_func("/vantage/two-at-home", test_two_at_home);
        g_test_add_func("/vantage/public-site", test_public_site);
        g_test_add_func("/vantage/split-name", test_split_name);
        g_test_add_func("/vantage/addresses", test_addresses);
        g_test_add_func("/vantage/public-dns-name", test_public_dns_name);
        g_test_add_func("/vantage/proxy", test_proxy);
        g_test_add_func("/vantage/proxy-of-cluster", test_proxy_of_cluster);
        g_test_add_func("/vantage/slow-node", test_slow_node);
        g_test_add_func("/vantage/view-from-before-an-edit", test_view_from_before_an_edit);
        g_test_add_func("/vantage/abstentions", test_abstentions);
        g_test_add_func("/vantage/down-during-join", test_down_during_join);
        g_test_add_func("/vantage/pending", test_pending);
        g_test_add_func("/vantage/dead-node-is-not-awaited", test_dead_node_is_not_awaited);
        g_test_add_func("/vantage/messages", test_messages);
        g_test_add_func("/vantage/grouped-message", test_grouped_message);
        g_test_add_func("/vantage/real-outage-during-delay", test_real_outage_during_delay);
        g_test_add_func("/vantage/cut-line", test_cut_line);
        g_test_add_func("/vantage/many-checks", test_many_checks);
        g_test_add_func("/vantage/list-is-fixed-when-queued", test_list_is_fixed_when_queued);
        g_test_add_func("/vantage/node-that-still-votes", test_node_that_still_votes);
        return g_test_run();
}
