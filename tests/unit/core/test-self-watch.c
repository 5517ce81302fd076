/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What people are sent when quptime itself fails, with the real durations. */

#include <string.h>

#include "cluster.h"
#include "core/messages.h"

static const Message *first_mail(void) {
        return g_ptr_array_index(cluster.mails, 0);
}

static const char *first_incident(void) {
        return ((const NoticeItem *) g_ptr_array_index(first_mail()->notice->items, 0))->incident;
}

static void tell(unsigned to, const char *from, const char *method, const char *params) {
        g_assert_cmpint(core_receive(cluster.hosts[to].core, cluster_now(), from, method, params,
                                        strlen(params), NULL),
                        ==, 0);
}

/* ---- dead nodes ---- */

static void test_dead_master(void) {
        cluster_begin(3);
        assert_mails(MINUTE, "");
        host_stop(0);
        assert_mails(MINUTE, "");
        assert_mails(20 * SEC, "DOWN a");
        host_start(0);
        assert_mails(30 * SEC, "RECOVERED a");
        g_assert_cmpuint(cluster.hosts[1].n_probes, ==, 0);
        cluster_end();
}

static void test_two_of_five(void) {
        cluster_begin(5);
        host_stop(3);
        assert_mails(80 * SEC, "DOWN d");
        host_stop(4);
        assert_mails(80 * SEC, "DOWN e");
        cluster_end();
}

/* After a power failure, the nodes that boot first do not report the last one at once. */
static void test_just_started(void) {
        cluster_begin(3);
        for (unsigned i = 0; i < 3; i++)
                host_stop(i);
        cluster_play(USEC_PER_HOUR);
        host_start(0);
        host_start(1);
        assert_mails(MINUTE, "");
        assert_mails(20 * SEC, "DOWN c");
        host_stop(0);
        host_start(0);
        assert_mails(2 * MINUTE, "");
        cluster_end();
}

/* Only the master reaches the new node. For the others, its silence begins when it joins. */
static void test_just_joined(void) {
        cluster_begin(4);
        cluster_play(2 * MINUTE);
        for (unsigned i = 1; i < 4; i++)
                cluster.hosts[4].is_cut_from[i] = true;
        cluster_add(4, "e");
        assert_mails(50 * SEC, "");
        assert_mails(40 * SEC, "DOWN e");
        cluster_end();
}

static void test_return_while_another_is_dead(void) {
        cluster_begin(3);
        host_stop(2);
        assert_mails(80 * SEC, "DOWN c");
        host_stop(1);
        host_start(2);
        assert_mails(2 * MINUTE, "RECOVERED c; DOWN b");
        cluster_end();
}

/* ---- no quorum ---- */

static void test_alone(void) {
        cluster_begin(1);
        assert_mails(USEC_PER_HOUR, "");
        core_prepare_shutdown(cluster.hosts[0].core, cluster_now(), /* active= */ true);
        cluster_play(SEC / 10);
        g_assert_true(cluster.hosts[0].is_prepared);
        cluster_end();
}

static void test_no_quorum(void) {
        g_autofree char *incident = NULL;

        cluster_begin(2);
        host_stop(1);
        assert_mails(5 * MINUTE, "");
        assert_mails(10 * SEC, "NO QUORUM a");
        g_assert_nonnull(strstr(first_mail()->body, "cannot reach b\n"));
        incident = g_strdup(first_incident());

        host_stop(0);
        cluster_play(23 * USEC_PER_HOUR);
        host_start(0);
        assert_mails(59 * MINUTE, "");
        assert_mails(MINUTE, "NO QUORUM a");
        host_stop(0);
        host_start(0);
        host_start(1);
        assert_mails(2 * MINUTE, "QUORUM a");
        g_assert_cmpstr(first_incident(), ==, incident);
        host_stop(0);
        host_start(0);
        assert_mails(MINUTE, "");
        cluster_end();
}

static void test_minority(void) {
        cluster_begin(5);
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'senders':['b']}"));
        for (unsigned i = 2; i < 5; i++)
                host_stop(i);
        assert_mails(6 * MINUTE, "NO QUORUM b");
        g_assert_nonnull(strstr(first_mail()->body, "reaches a, not c, d and e\n"));
        cluster_end();
}

static void test_no_quorum_is_retried(void) {
        cluster_begin(2);
        cluster.hosts[0].sending_fails = true;
        for (unsigned i = 0; i < 3; i++) {
                host_stop(1);
                cluster_play(6 * MINUTE);
                g_assert_cmpuint(cluster.hosts[0].n_attempts, >=, 3);
                host_start(1);
                assert_mails(45 * SEC, "");
        }
        g_assert_cmpuint(cluster.hosts[0].n_attempts, <, 20);
        host_stop(0);
        cluster.hosts[0].sending_fails = false;
        host_start(0);
        assert_mails(MINUTE, "NO QUORUM a; QUORUM a; NO QUORUM a; QUORUM a");
        cluster_end();
}

static void cut_all(bool is_cut) {
        for (unsigned i = 0; i < 3; i++)
                cluster.hosts[i].is_cut_off = is_cut;
}

static unsigned count_mails(usec_t lasts, NoticeEvent event) {
        unsigned n = 0;

        g_free(cluster_play_for_mails(lasts));
        FOREACH (const Message, mail, cluster.mails)
                n += notice_first(mail->notice)->event == event;
        return n;
}

static void test_one_quorum(void) {
        cluster_begin(3);
        assert_done(cluster_change(CHANGE_ADD, "alert", NULL,
                        "{'name':'hook','type':'webhook','default':true,'url':'https://example.com/'}"));
        assert_done(cluster_change(CHANGE_ADD, "alert", NULL,
                        "{'name':'pager','type':'grafana-oncall','default':true,'url':'https://example.com/"
                        "'}"));
        for (unsigned i = 0; i < 2; i++) {
                cut_all(true);
                g_assert_cmpuint(count_mails(6 * MINUTE, NOTICE_NO_QUORUM), ==, 9);
                cut_all(false);
                cluster.hosts[0].sending_fails = i == 1; /* the master */
                g_assert_cmpuint(count_mails(2 * MINUTE, NOTICE_QUORUM), ==, 2 + (i == 0 ? 3 : 2));
        }
        cluster.hosts[0].sending_fails = false;
        g_assert_cmpuint(count_mails(20 * MINUTE, NOTICE_QUORUM), ==, 1); /* its incident at the pager */
        cluster_end();
}

/* No node has reached the mail server. */
static void test_one_quorum_after_a_dead_network(void) {
        cluster_begin(3);
        cut_all(true);
        for (unsigned i = 0; i < 3; i++)
                cluster.hosts[i].sending_fails = true;
        assert_mails(10 * MINUTE, "");
        cut_all(false);
        for (unsigned i = 0; i < 3; i++)
                cluster.hosts[i].sending_fails = false;
        g_assert_cmpuint(count_mails(20 * MINUTE, NOTICE_QUORUM), ==, 1);
        g_assert_cmpint(notice_first(((Message *) cluster.mails->pdata[0])->notice)->event, ==,
                        NOTICE_NO_QUORUM);
        cluster_end();
}

static void test_cut_off(void) {
        cluster_begin(3);
        cluster.hosts[2].is_cut_off = true;
        assert_mails(6 * MINUTE, "DOWN c; NO QUORUM c");
        cluster.hosts[2].is_cut_off = false;
        assert_mails(MINUTE, "QUORUM c; RECOVERED c");
        cluster_end();
}

/* ---- reboots ---- */

static void announce(unsigned i) {
        core_prepare_shutdown(cluster.hosts[i].core, cluster_now(), /* active= */ true);
        cluster_play(SEC);
        g_assert_true(cluster.hosts[i].is_announced);
}

static void test_any_message_ends_silence(void) {
        cluster_begin(3);
        host_stop(2);
        for (unsigned i = 0; i < 4; i++) {
                assert_mails(MINUTE / 2, "");
                for (unsigned to = 0; to < 2; to++)
                        g_assert_cmpint(core_receive(cluster.hosts[to].core, cluster_now(),
                                                        cluster.hosts[2].id, METHOD_CREDENTIALS, "{}", 2,
                                                        NULL),
                                        ==, 0);
        }
        assert_mails(2 * MINUTE, "DOWN c");
        cluster_end();
}

static void test_reboot(void) {
        cluster_begin(3);
        announce(0);
        g_assert_cmpstr(consensus_leader(core_consensus(cluster.hosts[2].core)), ==, "id-1");
        host_stop(0);
        assert_mails(9 * MINUTE, "");
        g_assert_cmpint(cluster_state("a"), ==, CHECK_DOWN);
        host_start(0);
        assert_mails(5 * MINUTE, "");
        cluster_end();
}

static void test_reboot_has_an_end(void) {
        cluster_begin(3);
        announce(2);
        host_stop(2);
        for (unsigned i = 0; i < 23; i++) {
                assert_mails(30 * SEC, "");
                tell(0, "id-2", METHOD_SHUTDOWN, "{\"active\":true}");
                tell(0, "id-1", METHOD_SHUTDOWN, "{\"active\":false}");
        }
        assert_mails(45 * SEC, "DOWN c");
        cluster_end();
}

static void reboot(unsigned i, usec_t away, usec_t stays) {
        core_prepare_shutdown(cluster.hosts[i].core, cluster_now(), /* active= */ true);
        cluster_play(3 * SEC);
        host_stop(i);
        cluster_play(away);
        host_start(i);
        cluster_play(stays);
}

static void test_rolling_reboots(void) {
        cluster_begin(3);
        for (unsigned i = 0; i < 3; i++)
                reboot(i, 3 * MINUTE, 30 * SEC);
        cluster_play(4 * MINUTE);
        reboot(0, 3 * MINUTE, 3 * MINUTE);
        g_assert_cmpuint(cluster.mails->len, ==, 0);
        cluster_end();
}

static void test_loop_of_reboots(void) {
        cluster_begin(3);
        reboot(0, 3 * MINUTE, 3 * MINUTE);
        g_assert_cmpuint(cluster.mails->len, ==, 0);

        /* The first reboot was planned, so the second is the first outage, and its end is told at once. */
        reboot(0, 3 * MINUTE, 3 * MINUTE);
        g_assert_cmpuint(cluster.mails->len, ==, 2);
        g_assert_cmpstr(first_mail()->subject, ==, "DOWN a");
        assert_mail_says(1, "was down for 3 min");
        for (unsigned i = 0; i < 3; i++)
                reboot(0, 3 * MINUTE, 3 * MINUTE);
        g_assert_cmpuint(cluster.mails->len, ==, 3);
        assert_mail_says(2, "reboots repeatedly");
        assert_mails(16 * MINUTE, "RECOVERED a");
        cluster_end();
}

/* The node is never silent for a minute. */
static void test_loop_of_quick_reboots(void) {
        cluster_begin(3);
        for (unsigned i = 0; i < 16; i++)
                reboot(2, 20 * SEC, 30 * SEC);
        g_assert_cmpuint(cluster.mails->len, ==, 1);
        assert_mail_says(0, "node reboots repeatedly\n");
        assert_mails(11 * MINUTE, "RECOVERED c");
        cluster_end();
}

static void test_cancelled_shutdown(void) {
        cluster_begin(3);
        announce(0);
        cluster_play(3 * MINUTE);
        g_assert_true(core_is_master(cluster.hosts[1].core, cluster_now()));
        core_prepare_shutdown(cluster.hosts[0].core, cluster_now(), /* active= */ false);
        cluster_play(2 * MINUTE);
        g_assert_true(core_is_master(cluster.hosts[0].core, cluster_now()));
        host_stop(0);
        assert_mails(80 * SEC, "DOWN a");
        cluster_end();
}

static void test_shutdown_without_master(void) {
        cluster_begin(2);
        host_stop(0);
        core_prepare_shutdown(cluster.hosts[1].core, cluster_now(), /* active= */ true);
        cluster_play(3 * SEC);
        g_assert_true(cluster.hosts[1].is_prepared && !cluster.hosts[1].is_announced);
        cluster_end();
}

/* ---- heartbeat_url ---- */

/* One decimal digit for each of three nodes. */
static unsigned play_for_calls(usec_t lasts) {
        for (unsigned i = 0; i < 3; i++)
                cluster.hosts[i].n_probes = 0;
        cluster_play(lasts);
        return 100 * cluster.hosts[0].n_probes + 10 * cluster.hosts[1].n_probes + cluster.hosts[2].n_probes;
}

static void test_heartbeat(void) {
        cluster_begin(3);
        assert_refused(cluster_change(CHANGE_EDIT, "document", NULL, "{'version':1}"), "not a setting");
        assert_refused(cluster_edit("peers:", "heartbeat_url: token\npeers:"), "heartbeat_url: the URL");
        assert_done(cluster_edit("peers:", "heartbeat_url: https://example.com/token\npeers:"));
        g_assert_cmpuint(play_for_calls(3 * MINUTE), ==, 300);
        cluster.hosts[0].probes_fail = true;
        g_assert_cmpuint(play_for_calls(2 * MINUTE), ==, 220);
        cluster.hosts[1].is_cut_off = true;
        g_assert_cmpuint(play_for_calls(80 * SEC), ==, 101);
        g_assert_null(core_heartbeat_problem(cluster.hosts[2].core));

        cluster.hosts[1].is_cut_off = false;
        cluster.hosts[1].probes_fail = cluster.hosts[2].probes_fail = true;
        g_assert_cmpuint(play_for_calls(MINUTE), ==, 111);
        g_assert_cmpstr(core_heartbeat_problem(cluster.hosts[2].core), ==, "status 404");
        cluster.hosts[1].probes_fail = false;
        host_stop(0);
        g_assert_cmpuint(play_for_calls(20 * SEC), >=, 10);
        g_assert_null(core_heartbeat_problem(cluster.hosts[2].core));
        host_stop(2);
        g_assert_cmpuint(play_for_calls(3 * MINUTE), ==, 0);
        cluster_end();
}

static unsigned n_calls;
static AttemptResult of_ops, of_sms;

static bool answer_mails_and_count_calls(Host *host, const CoreEffect *effect) {
        AttemptOutcome outcome = { .answer = (char *) "an answer" };

        if (effect->kind == CORE_PROBE)
                n_calls += g_str_equal(effect->probe.check->id, "heartbeat_url");
        if (effect->kind != CORE_DELIVER)
                return false;
        outcome.result = g_str_equal(effect->deliver.message->notice->alert_name, "ops") ? of_ops : of_sms;
        core_delivered(host->core, host_now(host), effect->number, &outcome);
        return true;
}

static void assert_calls_in_two_minutes(unsigned expected) {
        n_calls = 0;
        cluster_play(2 * MINUTE);
        g_assert_cmpuint(n_calls, ==, expected);
        g_assert_cmpint(core_heartbeat_is_stopped(cluster.hosts[1].core, cluster_now().realtime), ==,
                        expected == 0);
}

/* Node c dies, and two alerts get this answer to its DOWN. Returns when ALERT FAILING is 3 minutes away. */
static void begin_with_answers(AttemptResult ops, AttemptResult sms) {
        of_ops = ops;
        of_sms = sms;
        cluster_options.intercept = answer_mails_and_count_calls;
        cluster_begin(3);
        assert_done(cluster_change(CHANGE_ADD, "alert", NULL,
                        "{'name':'sms','type':'smtp','default':true,'smtp_host':'mail',"
                        "'smtp_from':'q@example.com','smtp_to':['sms@example.com']}"));
        assert_done(cluster_change(
                        CHANGE_EDIT, "document", NULL, "{'heartbeat_url':'https://example.com/'}"));
        host_stop(2);
        cluster_play(8 * MINUTE);
}

static void end_answers(void) {
        cluster_end();
        cluster_options.intercept = NULL;
}

static void test_heartbeat_stops_without_alerts(void) {
        begin_with_answers(ATTEMPT_UNREACHED, ATTEMPT_UNREACHED);
        assert_calls_in_two_minutes(2);
        cluster_play(2 * MINUTE);
        assert_calls_in_two_minutes(0);

        of_sms = ATTEMPT_DELIVERED;
        cluster_play(20 * MINUTE);
        assert_calls_in_two_minutes(2);

        assert_done(cluster_change(CHANGE_EDIT, "alert", "sms", "{'disabled':true}"));
        assert_calls_in_two_minutes(0);
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'disabled':true}"));
        assert_calls_in_two_minutes(2);
        end_answers();
}

/* One alert still retries the DOWN, and the other one has rejected it. */
static void test_heartbeat_stops_after_a_rejected_down(void) {
        begin_with_answers(ATTEMPT_UNREACHED, ATTEMPT_REFUSED);
        cluster_play(4 * MINUTE);
        assert_calls_in_two_minutes(0);

        of_sms = ATTEMPT_DELIVERED;
        cluster_play(5 * MINUTE);
        assert_calls_in_two_minutes(2);
        end_answers();
}

/* Both alerts had the DOWN. After a rejected RECOVERED, the next message may arrive. */
static void test_heartbeat_outlasts_a_rejected_message(void) {
        begin_with_answers(ATTEMPT_DELIVERED, ATTEMPT_DELIVERED);
        of_ops = ATTEMPT_UNREACHED;
        of_sms = ATTEMPT_REFUSED;
        host_start(2);
        cluster_play(18 * MINUTE);
        assert_calls_in_two_minutes(2);

        /* chat then retries only the ALERT FAILING about ops. */
        of_sms = ATTEMPT_UNREACHED;
        assert_done(cluster_change(CHANGE_ADD, "alert", NULL,
                        "{'name':'chat','type':'smtp','default':true,'smtp_host':'mail',"
                        "'smtp_from':'q@example.com','smtp_to':['chat@example.com']}"));
        assert_done(cluster_change(CHANGE_EDIT, "alert", "sms", "{'disabled':true}"));
        cluster_play(30 * MINUTE);
        assert_calls_in_two_minutes(2);
        end_answers();
}

static void test_heartbeat_liar(void) {
        cluster_begin(3);
        assert_done(cluster_change(
                        CHANGE_EDIT, "document", NULL, "{'heartbeat_url':'https://example.com/'}"));
        tell(1, "id-2", METHOD_HEARTBEAT_CALL, "{}");
        tell(1, "id-2", METHOD_HEARTBEAT_STATE, "{\"problem\":\"lie\"}");
        tell(0, "id-2", METHOD_HEARTBEAT_CALLED, "{\"problem\":\"lie\"}");
        g_assert_cmpuint(play_for_calls(SEC), ==, 0);
        g_assert_null(core_heartbeat_problem(cluster.hosts[1].core));
        for (unsigned i = 0; i < 9; i++) {
                tell(1, "id-0", METHOD_HEARTBEAT_CALL, "{}");
                cluster_play(SEC / 10);
        }
        g_assert_cmpuint(cluster.hosts[1].n_probes, ==, 1);
        cluster_end();
}

/* ---- private_url, beat_url and cockpit_url ---- */

static void test_base_urls(void) {
        g_autofree char *yaml = NULL;

        cluster_begin(3);
        assert_refused(cluster_edit("peers:", "private_url: example.com\npeers:"), "private_url: the URL");
        assert_refused(cluster_edit("peers:", "private_url: https://a:b@example.com\npeers:"),
                        "no query or login");
        assert_refused(cluster_edit("peers:", "beat_url: https://example.com/$(id)\npeers:"),
                        "beat_url: the URL");
        assert_done(cluster_edit("peers:", "beat_url: https://[::1]:8443/beat/\npeers:"));

        assert_done(cluster_edit("peers:", "private_url: https://example.com/\npeers:"));
        yaml = cluster_yaml();
        g_assert_nonnull(strstr(yaml, "private_url: "));
        g_assert_nonnull(strstr(yaml, "beat_url: "));
        cluster_end();
}

static void test_cockpit_url(void) {
        g_autofree char *yaml = NULL;

        cluster_begin(3);
        assert_refused(cluster_edit("peers:", "cockpit_url: a:9090\npeers:"), "cockpit_url: the URL");
        assert_done(cluster_edit("peers:", "cockpit_url: https://a:9090\npeers:"));

        assert_done(cluster_edit("peers:", "beat_url: https://a/beat/\npeers:"));
        yaml = cluster_yaml();
        g_assert_nonnull(strstr(yaml, "cockpit_url: "));
        cluster_end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/core/self-watch/dead-master", test_dead_master);
        g_test_add_func("/core/self-watch/two-of-five", test_two_of_five);
        g_test_add_func("/core/self-watch/just-started", test_just_started);
        g_test_add_func("/core/self-watch/just-joined", test_just_joined);
        g_test_add_func("/core/self-watch/return-while-another-is-dead", test_return_while_another_is_dead);
        g_test_add_func("/core/self-watch/alone", test_alone);
        g_test_add_func("/core/self-watch/no-quorum", test_no_quorum);
        g_test_add_func("/core/self-watch/minority", test_minority);
        g_test_add_func("/core/self-watch/no-quorum-is-retried", test_no_quorum_is_retried);
        g_test_add_func("/core/self-watch/cut-off", test_cut_off);
        g_test_add_func("/core/self-watch/one-quorum", test_one_quorum);
        g_test_add_func("/core/self-watch/one-quorum-after-a-dead-network",
                        test_one_quorum_after_a_dead_network);
        g_test_add_func("/core/self-watch/any-message-ends-silence", test_any_message_ends_silence);
        g_test_add_func("/core/self-watch/reboot", test_reboot);
        g_test_add_func("/core/self-watch/reboot-has-an-end", test_reboot_has_an_end);
        g_test_add_func("/core/self-watch/rolling-reboots", test_rolling_reboots);
        g_test_add_func("/core/self-watch/loop-of-reboots", test_loop_of_reboots);
        g_test_add_func("/core/self-watch/loop-of-quick-reboots", test_loop_of_quick_reboots);
        g_test_add_func("/core/self-watch/cancelled-shutdown", test_cancelled_shutdown);
        g_test_add_func("/core/self-watch/shutdown-without-master", test_shutdown_without_master);
        g_test_add_func("/core/self-watch/heartbeat", test_heartbeat);
        g_test_add_func("/core/self-watch/heartbeat-stops", test_heartbeat_stops_without_alerts);
        g_test_add_func("/core/self-watch/heartbeat-untold", test_heartbeat_stops_after_a_rejected_down);
        g_test_add_func("/core/self-watch/heartbeat-liar", test_heartbeat_liar);
        g_test_add_func("/core/self-watch/base-urls", test_base_urls);
        g_test_add_func("/core/self-watch/cockpit-url", test_cockpit_url);
        g_test_add_func("/core/self-watch/heartbeat-rejected", test_heartbeat_outlasts_a_rejected_message);
        return g_test_run();
}
