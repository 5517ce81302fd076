/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Checks behind a line, with the default times: model/path.h. */

#include <string.h>

#include "base/list.h"
#include "cluster/each-host.h"
#include "cluster/side-effects.h"
#include "config/diagnostic.h"
#include "model/beat.h"
#include "model/reason.h"
#include "office.h"
#include "wire/codec.h"

constexpr usec_t HOUR = USEC_PER_HOUR;

static void begin(unsigned n_nodes) {
        office_begin(n_nodes, /* seed= */ 1);
        office_add_device("nas", "");
        office_add_device("printer", "");
        office_play(3 * MINUTE);
        g_assert_cmpint(cluster_state("printer"), ==, CHECK_UP);
}

static ChangeOutcome edit(const char *check, const char *body) {
        return cluster_change(CHANGE_EDIT, "check", check, body);
}

static bool is_observed(const char *check) {
        for (unsigned i = 0; i < 3; i++) {
                const Core *core = cluster.hosts[i].core;

                if (core && verdict_is_unprobed(core_verdict(core), check))
                        return false;
        }
        return true;
}

static uint64_t n_transitions(const char *check) {
        return ((const CheckStatus *) value_object(cluster_value(), RECORD_STATUS, check))->transitions;
}

/* ---- devices ---- */

static void test_dead_line(const void *n_nodes) {
        begin(GPOINTER_TO_UINT(n_nodes));
        office.is_cut = true;
        assert_office_mails(2 * MINUTE, "DOWN line");
        assert_mail_says(0, "ot monitored without line: nas, printer");
        assert_office_mails(3 * HOUR, "");
        g_assert_false(is_observed("nas"));
        g_assert_cmpuint(office.n_recorded, ==, 0);

        office.is_cut = false;
        assert_office_mails(2 * MINUTE, "RECOVERED line");
        g_assert_true(is_observed("nas"));
        assert_office_mails(HOUR, "");
        g_assert_cmpuint(n_transitions("nas"), ==, 1);
        office_end();
}

static void reboot_all(unsigned n_nodes) {
        for (unsigned i = 0; i < n_nodes; i++)
                host_stop(i);
        office.is_cut = office.refuses = true;
        office_play(20 * SEC);
        for (unsigned i = 0; i < n_nodes; i++)
                host_start(i);
}

static void test_tunnel_returns_after_reboot(const void *n_nodes) {
        begin(GPOINTER_TO_UINT(n_nodes));
        reboot_all(GPOINTER_TO_UINT(n_nodes));
        assert_office_mails(40 * SEC, "");
        office.is_cut = false;
        assert_office_mails(10 * SEC, "");
        g_assert_true(is_observed("id-line"));
        g_assert_cmpuint(n_transitions("id-line"), ==, 1);

        office.is_cut = true; /* still within the first minute */
        assert_done(cluster_change(CHANGE_EDIT, "check", "line", "{'interval':'1s','timeout':'1s'}"));
        office_play(8 * SEC);
        g_assert_cmpint(cluster_state("line"), ==, CHECK_DOWN);
        office_end();
}

static void test_tunnel_stays_away_after_reboot(const void *n_nodes) {
        begin(GPOINTER_TO_UINT(n_nodes));
        reboot_all(GPOINTER_TO_UINT(n_nodes));
        assert_office_mails(90 * SEC, "DOWN line");
        office_end();
}

static void test_only_node_loses_uplink(const void *refuses) {
        begin(1);
        office.refuses = GPOINTER_TO_UINT(refuses);
        office.is_cut = office.lacks_uplink = true;
        assert_office_mails(6 * MINUTE, "");
        g_assert_false(is_observed("id-line"));
        office.lacks_uplink = false;
        assert_office_mails(50 * SEC, "");
        office.is_cut = false;
        assert_office_mails(2 * MINUTE, "");
        g_assert_true(is_observed("id-line"));
        g_assert_cmpuint(n_transitions("id-line"), ==, 1);

        office.is_cut = office.lacks_uplink = true;
        assert_office_mails(3 * MINUTE, "");
        office.lacks_uplink = false; /* the office has died meanwhile */
        assert_office_mails(4 * MINUTE, "DOWN line");
        office_end();
}

/* A router that is dead takes the uplink with it. */
static void test_router_is_the_uplink(void) {
        begin(1);
        assert_done(edit("line", "{'target':'192.168.1.1:80'}"));
        office_play(MINUTE);
        office.is_cut = office.lacks_uplink = true;
        assert_office_mails(2 * MINUTE, "DOWN line");
        office_end();
}

static void assert_customer_reads(usec_t lasts, const char *subject, const char *words) {
        assert_office_mails(lasts, subject);
        FOREACH (const Message, mail, cluster.mails) {
                g_assert_cmpstr(strstr(mail->body, words) ? words : mail->body, ==, words);
                g_assert_null(strstr(mail->body, "127.0.0.1"));
                g_assert_null(strstr(mail->body, "timeout"));
        }
}

static void test_customer_reads_nothing_of_the_tunnel(void) {
        office_begin(3, /* seed= */ 1);
        office_add_device("printer", ",'proxy':'socks5://127.0.0.1:1081','tags':['acme']");
        assert_done(edit("line", "{'tags':['acme']}"));
        assert_done(cluster_change(
                        CHANGE_EDIT, "alert", "ops", "{'default':false,'customer':true,'tags':['acme']}"));
        office_play(3 * MINUTE);

        office.dead_device = "printer";
        assert_customer_reads(2 * MINUTE, "DOWN printer", "no good answer");
        office.dead_device = nullptr;
        assert_customer_reads(2 * MINUTE, "RECOVERED printer", "printer.lan");
        office.is_cut = true;
        assert_customer_reads(2 * MINUTE, "DOWN line", "no connection to the site");
        office.is_cut = false;
        assert_customer_reads(2 * MINUTE, "RECOVERED line", "was down");

        office.dead_device = "printer";
        office.answers = REASON_WRONG_ANSWER;
        office_play(15 * MINUTE);
        assert_mail_says(cluster.mails->len - 1, "a bad answer");
        office_end();
}

static void test_dead_device(void) {
        begin(3);
        office.dead_device = "printer";
        assert_office_mails(80 * SEC, "DOWN printer");
        g_assert_cmpuint(office.n_recorded, >, 0);
        office.dead_device = nullptr;
        assert_office_mails(MINUTE, "RECOVERED printer");
        office_end();
}

/* One test serves them only if they have failed before it began, so most wait for the next one. */
static void test_all_devices_die(void) {
        begin(3);
        office.dead_device = "*";
        office.delay = 400 * USEC_PER_MSEC;
        office_play(90 * SEC);
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_DOWN);
        g_assert_cmpint(cluster_state("printer"), ==, CHECK_DOWN);
        office_end();
}

static void test_device_dies_behind_dead_line(void) {
        begin(3);
        office.is_cut = true;
        assert_office_mails(20 * MINUTE, "DOWN line");
        office.dead_device = "printer";
        office.is_cut = false;
        assert_office_mails(4 * MINUTE, "RECOVERED line; DOWN printer");
        office_end();
}

static void test_device_stays_down(void) {
        begin(3);
        office.dead_device = "printer";
        assert_office_mails(2 * MINUTE, "DOWN printer");
        office.is_cut = true;
        assert_office_mails(2 * HOUR, "DOWN line");
        g_assert_cmpint(cluster_state("printer"), ==, CHECK_DOWN);
        office.dead_device = nullptr;
        office.is_cut = false;
        office_play(2 * MINUTE);
        g_assert_cmpint(cluster_state("printer"), ==, CHECK_UP);
        office_end();
}

/* Each node has its own port, and yet the path does not stand for each host. */
static void test_dead_tunnel(void) {
        g_autoptr(GPtrArray) warnings = diagnostic_list_new();
        _cleanup_(value_unrefp) Value *before = nullptr;

        office_begin(3, /* seed= */ 1);
        g_assert_true(check_is_of_each_host(cluster_value(), value_check(cluster_value(), "line")));
        office_add_device("printer", "");
        office_play(MINUTE);
        office.is_cut_from[0] = true;
        assert_office_mails(2 * HOUR, "");
        g_assert_true(is_observed("printer"));
        office.dead_device = "printer";
        assert_office_mails(70 * SEC, "DOWN printer");
        g_assert_null(strstr(((const Message *) cluster.mails->pdata[0])->body, "dependency"));

        before = value_ref((Value *) cluster_value());
        assert_done(cluster_change(CHANGE_REMOVE, "check", "printer", nullptr));
        side_effects_warn(before, cluster_value(), warnings);
        g_assert_cmpuint(warnings->len, ==, 1);
        g_assert_cmpstr(((const Diagnostic *) warnings->pdata[0])->text, ==,
                        "without a check behind its line, one dead tunnel now causes DOWN for line");
        office_play(2 * MINUTE);
        g_assert_cmpint(cluster_state("line"), ==, CHECK_DOWN);
        office_end();
}

static void test_dead_node(void) {
        begin(3);
        host_stop(0);
        office_play(5 * MINUTE);
        office.dead_device = "nas";
        assert_office_mails(2 * MINUTE, "DOWN nas");
        office_end();
}

static void test_alert_without_path(void) {
        begin(3);
        assert_done(edit("line", "{'no_default_alerts':true}"));
        office.is_cut = true;
        assert_office_mails(9 * MINUTE, "");
        assert_office_mails(3 * MINUTE, "CANNOT PROBE nas, printer");
        assert_mail_says(0, "line does not answer");
        office_end();
}

static void test_disabled_path(void) {
        begin(3);
        assert_done(edit("line", "{'disabled':true}"));
        office.is_cut = true;
        office_play(2 * MINUTE);
        g_assert_cmpint(cluster_state("nas"), ==, CHECK_DOWN);
        g_assert_cmpuint(office.n_tests[0], ==, 0);
        office_end();
}

/* Neither waits for its next probe. */
static void test_long_intervals(void) {
        begin(3);
        assert_done(edit("line", "{'interval':'1h'}"));
        assert_done(edit("nas", "{'interval':'1h'}"));
        office_play(5 * MINUTE);
        office.is_cut = true;
        assert_office_mails(3 * MINUTE, "DOWN line");
        g_assert_false(is_observed("nas"));
        office_end();
}

/* The older failure must not become the newer vote. */
static void test_pass_overtakes_failure(void) {
        begin(1);
        assert_done(edit("nas", "{'interval':'1s','timeout':'1s'}"));
        assert_done(edit("line", "{'timeout':'10.5s'}")); /* its test ends between two passes */
        office_play(MINUTE);
        office.is_cut = true;
        office_play(3 * SEC);
        office.is_cut = false;
        for (unsigned i = 0; i < 80; i++) {
                office_play(SEC / 4);
                g_assert_true(i < 12 || is_observed("nas"));
        }
        office_end();
}

static void slow_down_line(void) {
        office.delay = 3 * SEC;
        office_play(10 * MINUTE);
}

/* The device needs more round trips than the path, so only its probes time out. */
static void test_lucky_test(void) {
        begin(1);
        slow_down_line();
        office.delay = 6 * SEC;
        office_play(2 * MINUTE);
        office.delay = 0;
        office_play(MINUTE);
        g_assert_cmpuint(n_transitions("nas"), ==, 1);
        office_end();
}

static void test_slow_line(void) {
        begin(3);
        slow_down_line();
        office.dead_device = "printer";
        assert_office_mails(8 * MINUTE, "DOWN printer");
        office_end();
}

static void test_refusal_on_slow_line(void) {
        static const ReasonKind answers[] = { REASON_CONNECTION_REFUSED, REASON_WRONG_ANSWER };

        for (size_t i = 0; i < G_N_ELEMENTS(answers); i++) {
                begin(1);
                slow_down_line();
                office.dead_device = "printer";
                office.answers = answers[i];
                assert_office_mails(80 * SEC, "DOWN printer");
                office_end();
        }
}

/* The port must stay closed, and a dead line does not close it. */
static void test_inverted_check(void) {
        begin(1);
        office_add_device("telnet", ",'invert':true");
        assert_office_mails(2 * MINUTE, "DOWN telnet");
        office.is_cut = true;
        assert_office_mails(HOUR, "DOWN line");
        office.is_cut = false;
        assert_office_mails(10 * MINUTE, "RECOVERED line");
        office.dead_device = "telnet";
        assert_office_mails(5 * MINUTE, "RECOVERED telnet");
        office_end();
}

/* A test that began before the line died still passes. */
static void test_line_dies_during_test(void) {
        begin(1);
        assert_done(edit("line", "{'interval':'5m','timeout':'1m'}"));
        assert_done(edit("nas", "{'interval':'1s','timeout':'1s'}"));
        office.dead_device = "printer";
        office_play(2 * MINUTE);
        office.path_takes = 5 * SEC;
        for (const unsigned n_tests = office.n_tests[0]; office.n_tests[0] == n_tests;)
                office_play(SEC / 4);
        office.is_cut = true;
        office.n_recorded = 0;
        office_play(2 * MINUTE);
        g_assert_cmpuint(office.n_recorded, ==, 1); /* the printer's */
        office_end();
}

static void test_many_checks(void) {
        office_begin(3, /* seed= */ 1);
        assert_done(edit("line", "{'timeout':'100ms'}"));
        for (unsigned i = 0; i < 200; i++) {
                g_autofree char *name = g_strdup_printf("device-%u", i);

                office_add_device(name, "");
        }
        office_play(2 * MINUTE);
        office.is_cut = true;
        assert_office_mails(5 * MINUTE, "DOWN line");
        assert_mail_says(0, " more");
        for (unsigned i = 0; i < 3; i++) {
                g_assert_cmpuint(office.n_tests[i], >, 100);
                g_assert_cmpuint(office.n_tests[i], <=, 5 * 60);
        }
        office_end();
}

/* ---- servers and jobs ---- */

static void report(const char *check, Beat beat) {
        g_autofree char *body = nullptr;

        beat.check_id = (char *) check;
        beat.at = cluster_now().realtime;
        beat.lists_findings = g_str_equal(check, "server");
        body = codec_encode_text(&beat_type, &beat);
        assert_done(cluster_change(CHANGE_BEAT, "", nullptr, body));
}

static void add_sender(const char *name, const char *times) {
        g_autofree char *check = g_strdup_printf(
                        "{'id':'%s','name':'%s','type':'beat','via':'line',%s}", name, name, times);

        assert_done(cluster_change(CHANGE_ADD, "check", nullptr, check));
        report(name, (Beat){});
}

static void begin_with_senders(void) {
        begin(3);
        add_sender("server", "'every':'1m','grace':'4m'");
        add_sender("job", "'every':'30m','grace':'5m'");
        office_play(MINUTE);
        report("server", (Beat){});
}

/* The server reports each minute. */
static char *play_with_server(unsigned n_minutes) {
        GString *text = g_string_new(nullptr);

        for (unsigned i = 0; i < n_minutes; i++) {
                g_autofree char *subjects = office_play_for_mails(MINUTE);

                g_string_append_printf(text, "%s%s", text->len > 0 && *subjects ? "; " : "", subjects);
                report("server", (Beat){});
        }
        return g_string_free(text, /* free_segment= */ FALSE);
}

#define assert_mails_with_server(n_minutes, expected)                                                       \
        do {                                                                                                \
                g_autofree char *all = play_with_server(n_minutes);                                         \
                g_assert_cmpstr(all, ==, expected);                                                         \
        } while (false)

static void cut_for_three_hours(void) {
        office.is_cut = true;
        assert_office_mails(2 * MINUTE, "DOWN line");
        assert_mail_says(0, "ot monitored without line: job, nas, printer, server");
        g_assert_false(is_observed("server"));
        g_assert_false(is_observed("job"));
        assert_office_mails(HOUR, "");
        host_stop(0);
        office_play(20 * SEC);
        host_start(0);
        assert_office_mails(2 * HOUR, "");
        office.is_cut = false;
}

static void test_senders(void) {
        begin_with_senders();
        cut_for_three_hours();
        assert_mails_with_server(25, "RECOVERED line");
        report("job", (Beat){});
        assert_mails_with_server(25, "");
        g_assert_true(is_observed("server") && is_observed("job"));
        g_assert_cmpuint(n_transitions("server") + n_transitions("job"), ==, 2);
        office_end();
}

static void test_job_stays_silent(void) {
        begin_with_senders();
        cut_for_three_hours();
        assert_mails_with_server(30, "RECOVERED line");
        assert_mails_with_server(10, "DOWN job");
        office_end();
}

static void test_server_stays_silent(void) {
        begin_with_senders();
        cut_for_three_hours();
        assert_office_mails(8 * MINUTE, "RECOVERED line; DOWN server");
        office_end();
}

/* Its beat is overdue before the path is down. */
static void test_line_dies_at_deadline(void) {
        begin_with_senders();
        office_play(5 * MINUTE - 10 * SEC);
        office.is_cut = true;
        assert_office_mails(20 * MINUTE, "DOWN line");
        office.is_cut = false;
        assert_mails_with_server(5, "RECOVERED line");
        g_assert_cmpuint(n_transitions("server"), ==, 1);
        office_end();
}

/* Only the tunnels are dead, so the beats still arrive. */
static void test_beats_without_path(void) {
        begin_with_senders();
        office.is_cut = true;
        assert_mails_with_server(10, "DOWN line");
        g_assert_true(is_observed("server"));
        report("job", (Beat){ .failed = true });
        office_play(MINUTE);
        g_assert_cmpint(cluster_state("job"), ==, CHECK_DOWN);
        office_end();
}

/* The other two nodes have never reached the office, and are the majority. */
static void test_one_node_has_the_line(void) {
        begin(3);
        office.is_cut_from[1] = office.is_cut_from[2] = true;
        assert_done(edit("line", "{'target':'10.97.0.1:22'}"));
        assert_done(edit("nas", "{'target':'nas.example.com:80'}"));
        assert_done(cluster_change(CHANGE_REMOVE, "check", "printer", nullptr));
        add_sender("job", "'every':'30m','grace':'5m'");
        office_play(5 * MINUTE);
        g_assert_true(is_observed("nas"));
        assert_office_mails(32 * MINUTE, "DOWN job");
        office.dead_device = "nas";
        assert_office_mails(2 * MINUTE, "DOWN nas");
        office_end();
}

/* ---- changes ---- */

static void test_refusals(void) {
        begin(1);
        assert_refused(edit("nas", "{'via':'lien'}"), "via: there is no check \"lien\"");
        assert_refused(edit("nas", "{'via':'printer'}"), "because it is behind a line itself");
        assert_refused(edit("nas", "{'via':'nas'}"), "nas -> nas is a cycle");
        add_sender("job", "'every':'1h'");
        assert_refused(edit("nas", "{'via':'job'}"), "because its type is not");
        assert_refused(edit("line", "{'depends_on':['nas']}"), "depends_on: line -> nas -> line is a cycle");
        assert_refused(edit("line", "{'invert':true}"), "because it is inverted");
        assert_refused(edit("line", "{'slower_than':'1s'}"), "because it fails if it is only slow");
        assert_refused(cluster_edit("via: line", "via: lien"), "there is no check \"lien\"");
        assert_refused(cluster_edit("name: line\n", "name: line\n    invert: true\n"),
                        "because it is inverted");
        office_end();
}

static void test_rename_and_removal(void) {
        begin(1);
        assert_done(edit("nas", "{'via':'id-line'}"));
        assert_done(edit("line", "{'name':'acme'}"));
        g_assert_cmpstr(value_check(cluster_value(), "printer")->via, ==, "acme");
        assert_done(cluster_change(CHANGE_REMOVE, "check", "acme", nullptr));
        g_assert_cmpstr(value_check(cluster_value(), "printer")->via ?: "", ==, "");
        g_assert_cmpstr(value_check(cluster_value(), "nas")->via ?: "", ==, "");
        office_end();
}

/* A node of the last release would vote down without the test. */
static void test_needs_level(void) {
        cluster_options = (ClusterOptions){};
        cluster_begin_before_upgrade(3);
        assert_done(cluster_change(
                        CHANGE_ADD, "check", nullptr, "{'name':'line','type':'tcp','target':'a:1'}"));
        assert_refused(cluster_change(CHANGE_ADD, "check", nullptr,
                                       "{'name':'nas','type':'tcp','target':'b:1','via':'line'}"),
                        "upgrade");
        cluster_end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, nullptr);
        g_test_add_data_func("/core/offices/dead-line/one-node", GUINT_TO_POINTER(1), test_dead_line);
        g_test_add_data_func("/core/offices/dead-line/three-nodes", GUINT_TO_POINTER(3), test_dead_line);
        g_test_add_data_func("/core/offices/reboot/returns/one-node", GUINT_TO_POINTER(1),
                        test_tunnel_returns_after_reboot);
        g_test_add_data_func("/core/offices/reboot/returns/three-nodes", GUINT_TO_POINTER(3),
                        test_tunnel_returns_after_reboot);
        g_test_add_data_func("/core/offices/reboot/stays-away/one-node", GUINT_TO_POINTER(1),
                        test_tunnel_stays_away_after_reboot);
        g_test_add_data_func("/core/offices/reboot/stays-away/three-nodes", GUINT_TO_POINTER(3),
                        test_tunnel_stays_away_after_reboot);
        g_test_add_data_func("/core/offices/own-uplink/silent", GUINT_TO_POINTER(false),
                        test_only_node_loses_uplink);
        g_test_add_data_func("/core/offices/own-uplink/refused", GUINT_TO_POINTER(true),
                        test_only_node_loses_uplink);
        g_test_add_func("/core/offices/own-uplink/router", test_router_is_the_uplink);
        g_test_add_func("/core/offices/customer", test_customer_reads_nothing_of_the_tunnel);
        g_test_add_func("/core/offices/dead-device", test_dead_device);
        g_test_add_func("/core/offices/all-devices-die", test_all_devices_die);
        g_test_add_func("/core/offices/device-dies-behind-dead-line", test_device_dies_behind_dead_line);
        g_test_add_func("/core/offices/device-stays-down", test_device_stays_down);
        g_test_add_func("/core/offices/dead-tunnel", test_dead_tunnel);
        g_test_add_func("/core/offices/dead-node", test_dead_node);
        g_test_add_func("/core/offices/alert-without-path", test_alert_without_path);
        g_test_add_func("/core/offices/disabled-path", test_disabled_path);
        g_test_add_func("/core/offices/long-intervals", test_long_intervals);
        g_test_add_func("/core/offices/pass-overtakes-failure", test_pass_overtakes_failure);
        g_test_add_func("/core/offices/lucky-test", test_lucky_test);
        g_test_add_func("/core/offices/slow-line", test_slow_line);
        g_test_add_func("/core/offices/refusal-on-slow-line", test_refusal_on_slow_line);
        g_test_add_func("/core/offices/line-dies-during-test", test_line_dies_during_test);
        g_test_add_func("/core/offices/many-checks", test_many_checks);
        g_test_add_func("/core/offices/senders", test_senders);
        g_test_add_func("/core/offices/job-stays-silent", test_job_stays_silent);
        g_test_add_func("/core/offices/server-stays-silent", test_server_stays_silent);
        g_test_add_func("/core/offices/line-dies-at-deadline", test_line_dies_at_deadline);
        g_test_add_func("/core/offices/beats-without-path", test_beats_without_path);
        g_test_add_func("/core/offices/inverted-check", test_inverted_check);
        g_test_add_func("/core/offices/one-node-has-the-line", test_one_node_has_the_line);
        g_test_add_func("/core/offices/refusals", test_refusals);
        g_test_add_func("/core/offices/rename-and-removal", test_rename_and_removal);
        g_test_add_func("/core/offices/needs-level", test_needs_level);
        return g_test_run();
}
