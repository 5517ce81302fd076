/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A job that reports over HTTP, and the nodes that take such beats: alerts/missed-beats.h. */

#include <string.h>

#include "cluster.h"
#include "model/beat.h"
#include "model/level.h"
#include "wire/codec.h"

#define HOUR USEC_PER_HOUR
#define ONLY_A 0x1
#define CANNOT_REPORT "no live node takes beats over HTTP"

static unsigned takers; /* a bit for each host */

static void announce(Host *host) {
        core_set_takes_beats(host->core, host_now(host), takers & (1U << (host - cluster.hosts)));
}

/* To the first node that runs. */
static void submit(Beat beat) {
        g_autofree char *body = NULL;

        beat.check_id = beat.check_id ?: (char *) "job";
        beat.at = cluster_now().realtime;
        body = codec_encode_text(&beat_type, &beat);
        assert_done(cluster_change(CHANGE_BEAT, "", NULL, body));
}

static void report(void) {
        submit((Beat){ .over_http = true });
}

/* It ends a minute after a beat. The next one is due 9 minutes later, and overdue after 14. */
static void begin(unsigned n_nodes, unsigned first_takers) {
        takers = first_takers;
        cluster_options = (ClusterOptions){ .started = announce };
        cluster_begin(n_nodes);
        assert_done(cluster_change(
                        CHANGE_ADD, "check", NULL, "{'id':'job','name':'job','type':'beat','every':'10m'}"));
        report();
        cluster_play(MINUTE);
        g_assert_cmpint(cluster_state("job"), ==, CHECK_UP);
}

static void lose_a(void) {
        host_stop(0);
        assert_mails(3 * MINUTE, "DOWN a");
}

static void set_takers(unsigned now) {
        takers = now;
        for (Host *host = cluster.hosts; host < cluster.hosts + 3; host++)
                if (host->core)
                        announce(host);
}

#define assert_last_says(words) assert_mail_says(cluster.mails->len - 1, words)

static void test_only_node_dies_and_returns(void) {
        for (int is_dead = 0; is_dead <= 1; is_dead++) {
                begin(3, ONLY_A);
                lose_a();
                assert_mails(20 * MINUTE, "");
                assert_mails(2 * HOUR, "CANNOT PROBE job");
                assert_last_says(CANNOT_REPORT "; node a took the last one");
                g_assert_nonnull(value_find(cluster_value(), RECORD_BLIND, "job"));
                host_start(0);
                assert_mails(14 * MINUTE, "RECOVERED a");
                g_assert_cmpint(cluster_state("job"), ==, CHECK_UP);
                if (!is_dead)
                        report();
                cluster_play(2 * MINUTE);
                g_assert_cmpint(cluster_state("job"), ==, is_dead ? CHECK_DOWN : CHECK_UP);
                g_assert_null(value_find(cluster_value(), RECORD_BLIND, "job"));
                cluster_end();
        }
}

static void test_long_interval_has_no_effect(void) {
        begin(3, ONLY_A);
        assert_done(cluster_change(CHANGE_EDIT, "check", "job", "{'interval':'24h'}"));
        report();
        cluster_play(MINUTE);
        lose_a();
        assert_mails(25 * MINUTE, "CANNOT PROBE job");
        g_assert_nonnull(value_find(cluster_value(), RECORD_BLIND, "job"));
        cluster_end();
}

/* Without a quorum, b quotes its own vote. */
static void test_only_a_lost_node_is_called_away(void) {
        for (int has_restarted = 0; has_restarted <= 1; has_restarted++) {
                begin(2, 0x3);
                assert_mails(20 * MINUTE, "DOWN job");
                host_stop(0);
                if (has_restarted) {
                        host_stop(1);
                        host_start(1);
                }
                assert_mails(10 * MINUTE, "NO QUORUM b");
                assert_last_says((has_restarted ? "job (no beat within 15m0s)" : "and is away)"));
                cluster_end();
        }
}

static void test_no_quorum_marks_a_cut_reason(void) {
        g_autofree char *message = g_strnfill(100, 'x');

        begin(2, 0x3);
        submit((Beat){ .failed = true, .message = message });
        assert_mails(MINUTE, "DOWN job");
        host_stop(0);
        assert_mails(6 * MINUTE, "NO QUORUM b");
        assert_last_says("x…)");
        cluster_end();
}

static void test_other_node(void) {
        begin(3, 0x3);
        lose_a();
        assert_mails(12 * MINUTE, "DOWN job");
        assert_last_says("within 15 min; node a took the last beat, and is away");
        assert_last_says("let it report to each node");
        assert_last_says("quctl check urls");
        cluster_end();

        begin(3, 0x3); /* it is back before the deadline */
        lose_a();
        cluster_play(7 * MINUTE);
        host_start(0);
        assert_mails(5 * MINUTE, "RECOVERED a; DOWN job");
        assert_last_says("node a took the last beat, and was away since");
        cluster_end();

        begin(3, 0x3);
        assert_mails(15 * MINUTE, "DOWN job");
        assert_last_says("check the job and its log");
        cluster_end();
}

static void begin_behind_proxy(void) {
        begin(3, 0x7);
        assert_done(cluster_edit("peers:", "beat_url: https://status.example.org/beat/\npeers:"));
}

static void test_one_url(void) {
        begin_behind_proxy(); /* the proxy dies with its node */
        lose_a();
        assert_mails(HOUR, "CANNOT PROBE job");
        assert_last_says("no live node is known to get the beats; node a took the last one");
        host_start(0);
        assert_mails(14 * MINUTE, "RECOVERED a");
        cluster_play(2 * MINUTE);
        g_assert_cmpint(cluster_state("job"), ==, CHECK_DOWN); /* it has had its chance */
        cluster_end();

        begin_behind_proxy(); /* another node dies */
        host_stop(2);
        assert_mails(15 * MINUTE, "DOWN c; DOWN job");
        cluster_end();

        begin_behind_proxy(); /* another job reaches b, perhaps by an address of its own */
        lose_a();
        assert_done(cluster_change(CHANGE_ADD, "check", NULL,
                        "{'id':'other','name':'other','type':'beat','every':'1h'}"));
        submit((Beat){ .check_id = (char *) "other", .over_http = true });
        assert_mails(HOUR, "UP other; CANNOT PROBE job");
        assert_mails(10 * MINUTE, "DOWN other");
        cluster_end();

        begin_behind_proxy(); /* a node that is no member excuses nothing */
        lose_a();
        assert_done(cluster_change(CHANGE_REMOVE, "peer", "id-0", NULL));
        cluster_play(15 * MINUTE);
        g_assert_cmpint(cluster_state("job"), ==, CHECK_DOWN);
        cluster_end();
}

static void test_known_nodes(void) {
        begin(3, 0x7); /* the job has only the URL of a */
        submit((Beat){ .over_http = true, .known_nodes = 1 });
        lose_a();
        assert_mails(HOUR, "CANNOT PROBE job");
        assert_last_says("node a took the last one");
        host_start(0);
        assert_mails(14 * MINUTE, "RECOVERED a");
        cluster_play(2 * MINUTE);
        g_assert_cmpint(cluster_state("job"), ==, CHECK_DOWN); /* it has had its chance */
        cluster_end();

        begin(3, 0x7); /* another node dies */
        submit((Beat){ .over_http = true, .known_nodes = 1 });
        host_stop(2);
        assert_mails(16 * MINUTE, "DOWN c; DOWN job");
        cluster_end();

        for (int has_proxy = 0; has_proxy <= 1; has_proxy++) { /* the job could have reached b */
                if (has_proxy)
                        begin_behind_proxy();
                else
                        begin(3, 0x7);
                submit((Beat){ .over_http = true, .known_nodes = 3 });
                lose_a();
                assert_mails(13 * MINUTE, "DOWN job");
                cluster_end();
        }
}

/* At that level, a master of 2.0.0 refuses a beat that has the number. */
static void test_known_nodes_below_their_level(void) {
        const Beat *stored;

        cluster_options = (ClusterOptions){};
        cluster_begin_at_level(3, LEVEL_UNRECORDED);
        assert_done(cluster_change(
                        CHANGE_ADD, "check", NULL, "{'id':'job','name':'job','type':'beat','every':'10m'}"));
        submit((Beat){ .over_http = true, .known_nodes = 1 });
        cluster_play(MINUTE);
        g_assert_cmpint(cluster_state("job"), ==, CHECK_UP);
        stored = value_object(cluster_value(), RECORD_BEAT, "job");
        g_assert_cmpuint(stored->known_nodes, ==, 0);
        cluster_end();
}

static void test_job_on_the_node(void) {
        begin(3, /* first_takers= */ 0);
        submit((Beat){});
        lose_a();
        assert_mails(13 * MINUTE, "DOWN job");
        assert_last_says("node a took the last beat, and is away");
        cluster_end();
}

static void test_restarts_meanwhile(void) {
        begin(5, ONLY_A);
        lose_a();
        assert_mails(HOUR, "CANNOT PROBE job");
        for (unsigned i = 1; i < 5; i++) {
                host_stop(i);
                cluster_play(20 * SEC);
                host_start(i);
                cluster_play(20 * SEC);
        }
        assert_mails(HOUR, "");
        g_assert_cmpint(cluster_state("job"), ==, CHECK_UP);
        cluster_end();
}

static void test_node_is_replaced(void) {
        begin(3, ONLY_A);
        lose_a();
        assert_done(cluster_change(CHANGE_REMOVE, "peer", "id-0", NULL));
        cluster_play(MINUTE);
        assert_mails(HOUR, "CANNOT PROBE job");
        assert_last_says(CANNOT_REPORT);
        set_takers(0x2);
        assert_mails(14 * MINUTE, "");
        cluster_play(2 * MINUTE); /* the job still has the old address */
        g_assert_cmpint(cluster_state("job"), ==, CHECK_DOWN);
        assert_last_says("the node that took the last beat was removed");
        cluster_end();
}

static void test_second_absence(void) {
        begin(1, ONLY_A); /* short ones cannot hide a dead job */
        for (unsigned i = 0; i < 3; i++) {
                cluster_play(9 * MINUTE);
                set_takers(0);
                cluster_play(MINUTE);
                set_takers(ONLY_A);
        }
        g_assert_cmpint(cluster_state("job"), ==, CHECK_DOWN);
        cluster_end();

        begin(1, ONLY_A); /* the job has had no chance during either */
        for (unsigned i = 0; i < 2; i++) {
                set_takers(0);
                cluster_play(20 * MINUTE);
                set_takers(ONLY_A);
                cluster_play(5 * MINUTE);
                g_assert_cmpint(cluster_state("job"), ==, CHECK_UP);
        }
        cluster_end();
}

static void test_no_excuse(void) {
        begin(1, ONLY_A); /* the absence ends before the beat is due */
        set_takers(0);
        cluster_play(5 * MINUTE);
        set_takers(ONLY_A);
        assert_mails(10 * MINUTE, "DOWN job");
        set_takers(0); /* it begins afterwards */
        assert_mails(HOUR, "");
        g_assert_null(value_find(cluster_value(), RECORD_BLIND, "job"));
        cluster_end();

        begin(1, ONLY_A);
        submit((Beat){ .over_http = true, .failed = true });
        set_takers(0);
        assert_mails(HOUR, "DOWN job");
        cluster_end();
}

static void test_host_with_findings(void) {
        begin(3, ONLY_A);
        submit((Beat){ .over_http = true,
                        .failed = true,
                        .lists_findings = true,
                        .message = (char *) "full" });
        assert_mails(MINUTE, "DOWN job");
        lose_a();
        assert_mails(HOUR, "CANNOT PROBE job"); /* and not that the host is silent */
        cluster_end();
}

static void test_longer_grace_and_a_window(void) {
        for (int is_server = 0; is_server <= 1; is_server++) {
                begin(1, ONLY_A);
                submit((Beat){ .over_http = true, .lists_findings = is_server });
                assert_mails(20 * MINUTE, "DOWN job");
                assert_done(cluster_change(CHANGE_EDIT, "check", "job", "{'grace':'5h'}"));
                assert_mails(10 * MINUTE, "");
                assert_done(cluster_change(
                                CHANGE_ADD, "window", NULL, "{'checks':['job'],'duration':'5m'}"));
                assert_mails(20 * MINUTE, "");
                g_assert_cmpint(cluster_state("job"), ==, CHECK_DOWN);
                report();
                assert_mails(5 * MINUTE, "RECOVERED job");
                cluster_end();
        }
}

static void test_planned_work(void) {
        begin(3, ONLY_A);
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'checks':['a'],'duration':'1h'}"));
        host_stop(0);
        assert_mails(50 * MINUTE, "");
        host_start(0);
        assert_mails(8 * MINUTE, "");
        report();
        assert_mails(10 * MINUTE, "");
        cluster_end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/receivers/only-node-dies-and-returns", test_only_node_dies_and_returns);
        g_test_add_func("/receivers/long-interval", test_long_interval_has_no_effect);
        g_test_add_func("/receivers/other-node", test_other_node);
        g_test_add_func("/receivers/one-url", test_one_url);
        g_test_add_func("/receivers/known-nodes", test_known_nodes);
        g_test_add_func("/receivers/known-nodes-below-their-level", test_known_nodes_below_their_level);
        g_test_add_func("/receivers/job-on-the-node", test_job_on_the_node);
        g_test_add_func("/receivers/restarts-meanwhile", test_restarts_meanwhile);
        g_test_add_func("/receivers/node-is-replaced", test_node_is_replaced);
        g_test_add_func("/receivers/second-absence", test_second_absence);
        g_test_add_func("/receivers/no-excuse", test_no_excuse);
        g_test_add_func("/receivers/host-with-findings", test_host_with_findings);
        g_test_add_func("/receivers/longer-grace", test_longer_grace_and_a_window);
        g_test_add_func("/receivers/planned-work", test_planned_work);
        g_test_add_func("/receivers/called-away", test_only_a_lost_node_is_called_away);
        g_test_add_func("/receivers/cut-reason", test_no_quorum_marks_a_cut_reason);
        return g_test_run();
}
