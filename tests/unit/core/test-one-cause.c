/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* One cause is said once, and only while it is true. */

#include <string.h>

#include "cluster.h"
#include "model/evidence.h"
#include "model/reason.h"

typedef enum Trouble { NO_TROUBLE, HOST_IS_DEAD, ALWAYS_SLOW, SOMETIMES_SLOW } Trouble;
static Trouble trouble;
static const char *address; /* of all targets */
static unsigned n_probes;

static bool probe(Host *host, const CoreEffect *effect) {
        const Check *check = effect->kind == CORE_PROBE ? effect->probe.check->object : NULL;
        g_autofree char *slow = NULL;
        Observation *observation;
        Reason reason = {};

        if (!check)
                return false;
        slow = g_strdup_printf("too slow: took %ums, the limit is 1s", 1000 + ++n_probes);
        if (trouble == HOST_IS_DEAD)
                reason.text = (char *) (check->type == CHECK_ICMP ? "no reply" : "timeout");
        else if (trouble == ALWAYS_SLOW || (trouble == SOMETIMES_SLOW && n_probes % 3 == 0))
                reason = (Reason){ .kind = REASON_TOO_SLOW, .text = slow };

        observation = observation_new();
        observation->address = g_strdup(address);
        observation->facts = server_facts_copy(&(ServerFacts){ .addresses = (char *) address });
        if (reason.text) {
                observation->result = OBSERVATION_FAILED;
                observation_set_reason(observation, &reason);
        }
        core_probed(host->core, host_now(host), effect->number, observation);
        return true;
}

static void add_check(const char *name, const char *type, const char *target) {
        g_autofree char *json =
                        g_strdup_printf("{'name':'%s','type':'%s','target':'%s'}", name, type, target);

        assert_done(cluster_change(CHANGE_ADD, "check", NULL, json));
}

static void begin(unsigned n_nodes) {
        trouble = NO_TROUBLE;
        address = "192.0.2.5";
        n_probes = 0;
        cluster_begin(n_nodes);
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'after':'1m'}"));
        add_check("web", "http", "https://shop.example.com/");
        cluster_play(MINUTE);
}

static void assert_next_mail(usec_t within, const char *pattern) {
        g_autofree char *subjects = cluster_play_for_mails(within);
        const Message *mail;

        g_assert_cmpuint(cluster.mails->len, ==, 1);
        mail = cluster.mails->pdata[0];
        g_test_message("%s\n%s", subjects, mail->body);
        g_assert_true(g_regex_match_simple(pattern, mail->body, 0, 0));
}

static void test_twelve_checks(void) {
        begin(3);
        add_check("ping", "icmp", "shop.example.com");
        for (unsigned i = 0; i < 10; i++) {
                g_autofree char *name = g_strdup_printf("port-%u", i),
                                *target = g_strdup_printf("shop.example.com:80%u", i);

                add_check(name, "tcp", target);
        }
        cluster_play(MINUTE);
        trouble = HOST_IS_DEAD;
        assert_next_mail(3 * MINUTE,
                        "^DOWN ping: no reply\n\n"
                        "these 11 checks: timeout\n(DOWN [\\w-]+\n){11}\n"
                        "all 12 checks:\non shop.example.com\nseen by 3 of 3 nodes that monitor it\n"
                        "down since .* UTC \\(all within \\d+ s\\)\ndown for .*\n\nfor details");
        cluster_end();
}

static void test_distant_times_are_not_shared(void) {
        begin(1);
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'all':true,'duration':'10m'}"));
        trouble = HOST_IS_DEAD;
        cluster_play(5 * MINUTE);
        add_check("db", "tcp", "db.example.com:5432");
        cluster_play(5 * MINUTE);
        assert_next_mail(5 * MINUTE, "^these 2 checks: timeout\nseen by a\n"
                                     "down for 2 min, .*\n(DOWN \\w+ \\(down since .*\\)\n){2}");
        cluster_end();
}

static void test_slow_votes(void) {
        begin(3);
        trouble = ALWAYS_SLOW;
        assert_next_mail(3 * MINUTE, "^too slow: took \\d+ms, the limit is 1s\n");
        cluster_end();
}

static void test_slow_drops(void) {
        begin(1);
        trouble = SOMETIMES_SLOW;
        assert_next_mail(15 * MINUTE, " probes failed: too slow\n");
        cluster_end();
}

static void test_undone_change(void) {
        begin(1);
        assert_done(cluster_change(CHANGE_ADD, "alert", NULL,
                        "{'name':'boss','type':'smtp','default':true,'after':'5m','smtp_host':'mail',"
                        "'smtp_from':'q@example.com','smtp_to':['b@example.com']}"));
        cluster_play(31 * MINUTE); /* until the address is the usual one */
        trouble = HOST_IS_DEAD;
        address = "192.0.2.7";
        assert_next_mail(3 * MINUTE, "/\nchanged: the address, from 192.0.2.5 to 192.0.2.7\nseen by a\n");
        address = "192.0.2.5";
        assert_next_mail(4 * MINUTE, "/\nseen by a\n");
        cluster_end();
}

static bool outputs_share_cause(const char *a, const char *b) {
        const Reason first = { .kind = REASON_PLUGIN_FAILED, .status = 2, .quote = (char *) a };
        const Reason second = { .kind = REASON_PLUGIN_FAILED, .status = 2, .quote = (char *) b };

        return votes_share_cause(a, &first, b, &second);
}

static void test_times_of_a_plugin(void) {
        g_assert_true(outputs_share_cause(
                        "503 in 0.012 second response time", "503 in 10.2 second response time"));
        g_assert_true(outputs_share_cause("RTA = 812.10 ms", "RTA = 90.00 ms"));
        g_assert_false(outputs_share_cause("503 in 0.1s", "502 in 0.1s"));
        g_assert_false(outputs_share_cause("2 services failed", "3 services failed"));
        g_assert_false(outputs_share_cause("took 1s", "took 1s, and failed"));
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        cluster_options.intercept = probe;
        g_test_add_func("/one-cause/twelve-checks", test_twelve_checks);
        g_test_add_func("/one-cause/distant-times-are-not-shared", test_distant_times_are_not_shared);
        g_test_add_func("/one-cause/slow-votes", test_slow_votes);
        g_test_add_func("/one-cause/slow-drops", test_slow_drops);
        g_test_add_func("/one-cause/undone-change", test_undone_change);
        g_test_add_func("/one-cause/times-of-a-plugin", test_times_of_a_plugin);
        return g_test_run();
}
