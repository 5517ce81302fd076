/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* No figure goes beyond the last failed probe or report: alerts/last-evidence.h. */

#include <string.h>

#include "archives.h"
#include "core/history.h"
#include "history/late-reports.h"
#include "model/beat.h"
#include "model/level.h"
#include "wire/codec.h"

#define HOURLY "'type':'tcp','target':'web:80','interval':'1h'"
#define EVERY_MINUTE "'type':'tcp','target':'web:80','interval':'1m'"
#define SERVER "'type':'beat','every':'10m','grace':'10m'"

static CheckPast *past_on(unsigned i) {
        const Host *host = &cluster.hosts[i];
        const Instant instant = core_now(host->core, host_now(host));
        const KnowledgeNow now = { core_consensus(host->core), core_verdict(host->core), instant.boottime,
                instant.realtime };
        _cleanup_(present_freep) Present *present = core_history_present(host->core, &now);
        const History history = present_history(present, host_history(i));
        CheckPast *past = history_file_past(archives[i].file, &history, "web");

        present_complete(present, "web", past);
        return past;
}

/* On each node, in rounded minutes. */
static void assert_history(const char *expected) {
        for (unsigned i = 0; cluster.hosts[i].core; i++) {
                _cleanup_(check_past_freep) CheckPast *past = past_on(i);
                g_autoptr(GArray) segments =
                                timeline_segments(past->timeline, 0, (int64_t) cluster_second());
                const Seconds seconds = figures_of(segments).seconds;
                g_autofree char *text = g_strdup_printf("down %u%s, not observed %u",
                                (unsigned) (seconds.of[TIME_DOWN] + 30) / 60,
                                figures_have_lower_bound(past, segments) ? " or more" : "",
                                (unsigned) (seconds.of[TIME_BLIND] + 30) / 60);

                g_assert_cmpstr(text, ==, expected);
        }
}

static void assert_last_mail(const char *pattern) {
        const Message *mail = cluster.mails->pdata[cluster.mails->len - 1];

        g_assert_cmpstr(g_regex_match_simple(pattern, mail->body, 0, 0) ? pattern : mail->body, ==, pattern);
}

/* Then no probe of the interval falls into the outage that follows. */
static void await_probe(void) {
        const unsigned n = cluster.hosts[0].n_probes;

        while (cluster.hosts[0].n_probes == n)
                cluster_play(10 * SEC);
}

static void begin(unsigned n_nodes, const char *settings) {
        g_autofree char *json = g_strdup_printf("{'id':'web','name':'web',%s}", settings);

        archives_begin();
        cluster_begin(n_nodes);
        assert_done(cluster_change(CHANGE_ADD, "check", NULL, json));
        cluster_play(MINUTE);
}

static void end(void) {
        cluster_end();
        archives_end();
}

static void set_failing(bool fails) {
        for (size_t i = 0; i < G_N_ELEMENTS(cluster.hosts); i++)
                cluster.hosts[i].probes_fail = fails;
}

/* The nodes see the start at once, and the end only at their next probe. */
static void fail_for(usec_t lasts) {
        await_probe();
        set_failing(true);
        cluster_probe_now();
        cluster_play(lasts);
        set_failing(false);
}

static void test_long_pause(void) {
        for (unsigned n_nodes = 1; n_nodes <= 3; n_nodes += 2) {
                begin(n_nodes, HOURLY);
                fail_for(8 * MINUTE);
                assert_history("down 8, not observed 0");
                cluster_play(4 * MINUTE);
                assert_history("down 7 or more, not observed 5");
                cluster_play(4 * MINUTE);
                assert_history("down 7 or more, not observed 8");
                assert_last_mail("^was down for 7 min( \\d s)? or more\nweb:80\nnot observed from ");
                end();
        }
}

static void test_short_pause(void) {
        begin(1, HOURLY);
        fail_for(30 * SEC);
        cluster_play(5 * USEC_PER_HOUR);
        assert_history("down 1, not observed 0");
        assert_last_mail("^was down for 6\\d s\n");
        end();
}

static void test_reboot_in_a_pause(void) {
        begin(1, HOURLY);
        fail_for(8 * MINUTE);
        cluster_play(6 * MINUTE);
        host_stop_cleanly(0);
        cluster_play(MINUTE);
        host_start(0);
        cluster_play(5 * MINUTE);
        assert_history("down 7 or more, not observed 8");
        assert_last_mail("^was down for 7 min( \\d s)? or more\n");
        end();
}

/* These outages are lower bounds anyway, so even a short pause is left out. */
static void test_monitoring_ends_in_a_pause(void) {
        for (int removes = 0; removes <= 1; removes++) {
                begin(1, HOURLY);
                fail_for(8 * MINUTE);
                assert_done(removes ? cluster_change(CHANGE_REMOVE, "check", "web", NULL)
                                    : cluster_change(CHANGE_EDIT, "check", "web", "{'disabled':true}"));
                cluster_play(MINUTE);
                assert_history("down 7 or more, not observed 1");
                assert_last_mail("was down for 7 min( \\d s)? or more before");
                end();
        }
}

static void test_delay_counts_the_pause(void) {
        begin(1, "'type':'http','method':'POST','target':'http://web/','interval':'1h'");
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'after':'5m'}"));
        fail_for(6 * MINUTE);
        assert_last_mail("\ndown for 5 min");
        end();
}

static void report(bool has_failed, bool is_server, usec_t then_wait) {
        const Beat beat = { .check_id = (char *) "web",
                .at = cluster_now().realtime,
                .failed = has_failed,
                .lists_findings = is_server,
                .over_http = true,
                .message = (char *) (has_failed ? "a.service: timeout" : "") };
        g_autofree char *body = codec_encode_text(&beat_type, &beat);

        core_set_takes_beats(cluster.hosts[0].core, cluster_now(), true);
        assert_done(cluster_change(CHANGE_BEAT, "", NULL, body));
        cluster_play(then_wait);
}

/* After two failed beats, no node takes beats for that time. */
static void play_beats(bool is_server, usec_t unheard, const char *history, const char *mail) {
        begin(1, SERVER);
        report(/* has_failed= */ false, is_server, MINUTE);
        report(/* has_failed= */ true, is_server, 10 * MINUTE + 5 * SEC);
        report(/* has_failed= */ true, is_server, SEC);
        core_set_takes_beats(cluster.hosts[0].core, cluster_now(), false);
        cluster_play(unheard);
        report(/* has_failed= */ false, is_server, MINUTE);
        assert_history(history);
        assert_last_mail(mail);
        end();
}

static void test_beats(void) {
        play_beats(/* is_server= */ true, 5 * MINUTE, "down 15, not observed 0",
                        "was down for 15 min \\d+ s\n");
        play_beats(/* is_server= */ true, 25 * MINUTE, "down 10 or more, not observed 25",
                        "was down for 10 min \\d s or more\n");
        play_beats(/* is_server= */ false, 25 * MINUTE, "down 35, not observed 0",
                        "was down for 35 min \\d+ s\n");
}

static void assert_period_ends_before(int64_t repaired) {
        _cleanup_(check_past_freep) CheckPast *past = past_on(0);

        g_assert_cmpuint(past->marks->len, ==, 1);
        FOREACH (const PastMark, mark, past->marks) {
                g_assert_cmpint(mark->time.end, <=, repaired);
                g_assert_cmpint(mark->time.end, >=, repaired - 120);
        }
}

static void assert_period_is_ongoing(int64_t now) {
        _cleanup_(check_past_freep) CheckPast *past = past_on(0);

        g_assert_cmpuint(past->marks->len, ==, 1);
        FOREACH (const PastMark, mark, past->marks) {
                const Interval counted = g_array_index(mark->counted, Interval, mark->counted->len - 1);

                g_assert_cmpint(mark->time.end, ==, TIME_OPEN);
                g_assert_cmpint(counted.end, <, now);
                g_assert_cmpint(counted.end, >=, now - 120);
        }
}

static void test_open_unstable_period(void) {
        int64_t repaired;

        begin(1, "'type':'tcp','target':'web:80'");
        for (unsigned i = 0; i < 20; i++) {
                fail_for(SEC);
                cluster_play(10 * SEC);
        }
        repaired = (int64_t) cluster_second();
        assert_period_is_ongoing(repaired);
        cluster_play(3 * MINUTE);
        host_stop_cleanly(0);
        host_start(0);
        cluster_play(20 * MINUTE);
        assert_period_ends_before(repaired);
        assert_mails(USEC_PER_HOUR, "STABLE web");
        assert_period_ends_before(repaired);
        end();
}

static void test_server_dies_with_findings(void) {
        begin(1, SERVER);
        report(/* has_failed= */ false, /* is_server= */ true, MINUTE);
        report(/* has_failed= */ true, /* is_server= */ true, 15 * MINUTE);
        assert_history("down 15, not observed 0");
        cluster_play(15 * MINUTE);
        report(/* has_failed= */ false, /* is_server= */ true, MINUTE);
        assert_history("down 30, not observed 0");
        end();
}

/* Former releases stored an outage without its last evidence. */
static void test_stored_figure_stays(void) {
        Incident *incident;

        begin(3, HOURLY);
        fail_for(11 * MINUTE);
        incident = incident_copy(value_incident(cluster_value(), "web"));
        object_clear_field(object_field(&account_type, "evidence"), incident->account);
        cluster_store(RECORD_INCIDENT, incident);
        cluster_play(10 * MINUTE);
        assert_last_mail("^was down for 1[12] min"); /* the last failed probe was after 7 */
        end();
}

static void reboot(void) {
        host_stop_cleanly(0);
        cluster_play(2 * MINUTE);
        host_start(0);
}

static void begin_findings(usec_t then_wait) {
        begin(1, SERVER);
        report(/* has_failed= */ false, /* is_server= */ true, MINUTE);
        report(/* has_failed= */ true, /* is_server= */ true, then_wait);
}

static void test_findings_outlast_a_reboot(void) {
        begin_findings(3 * MINUTE);
        reboot();
        cluster_play(4 * MINUTE + 10 * SEC);
        report(/* has_failed= */ false, /* is_server= */ true, MINUTE);
        assert_history("down 7 or more, not observed 2");
        assert_last_mail("^was down for 7 min \\d+ s or more");

        report(/* has_failed= */ true, /* is_server= */ true, 8 * MINUTE);
        report(/* has_failed= */ false, /* is_server= */ true, 11 * MINUTE);
        assert_history("down 15 or more, not observed 2");
        assert_last_mail("^was down for 15 min \\d+ s or more");
        end();
}

/* The node misses the report that is due, and in the second play also the deadline. */
static void test_repair_during_a_reboot(void) {
        for (unsigned away = 5; away <= 35; away += 30) {
                g_autofree char *expected = g_strdup_printf("down 9 or more, not observed %u", away);

                begin_findings(9 * MINUTE);
                host_stop_cleanly(0);
                cluster_play(away * MINUTE);
                host_start(0);
                cluster_play(20 * SEC);
                report(/* has_failed= */ false, /* is_server= */ true, MINUTE);
                assert_history(expected);
                assert_last_mail("^was down for 9 min( \\d+ s)? or more");
                end();
        }
}

static void test_monitoring_ends_with_findings(void) {
        begin_findings(8 * MINUTE);
        assert_done(cluster_change(CHANGE_EDIT, "check", "web", "{'disabled':true}"));
        cluster_play(MINUTE);
        assert_history("down 8 or more, not observed 0");
        end();
}

static usec_t minutes_late(void) {
        const usec_t now = cluster_now().realtime;

        return (now - (late_report_since(cluster_value(), "web", now) ?: now)) / MINUTE;
}

static void test_late_server(void) {
        begin(3, SERVER);
        report(/* has_failed= */ false, /* is_server= */ true, 11 * MINUTE + 50 * SEC);
        assert_history("down 0, not observed 0");
        g_assert_cmpuint(minutes_late(), ==, 0);

        assert_mails(3 * MINUTE + 10 * SEC, "");
        assert_history("down 0, not observed 5");
        g_assert_cmpuint(minutes_late(), ==, 5);
        g_assert_cmpint(cluster_state("web"), ==, CHECK_UP);

        assert_mails(6 * MINUTE, "DOWN web");
        assert_history("down 11 or more, not observed 0");
        g_assert_cmpuint(minutes_late(), ==, 0);
        end();
}

static void test_late_with_findings(void) {
        begin_findings(15 * MINUTE);
        g_assert_cmpuint(minutes_late(), ==, 5);
        cluster_play(6 * MINUTE);
        g_assert_cmpuint(minutes_late(), ==, 0);
        end();
}

/* Its grace time includes its run. */
static void test_job_is_never_late(void) {
        begin(1, SERVER);
        report(/* has_failed= */ false, /* is_server= */ false, 15 * MINUTE);
        assert_history("down 0, not observed 0");
        g_assert_cmpuint(minutes_late(), ==, 0);
        end();
}

static void test_late_time_outlasts_an_edit(void) {
        static const char *const edits[] = { "{'disabled':true}", "{'every':'1h'}", NULL };

        for (size_t i = 0; i < G_N_ELEMENTS(edits); i++) {
                begin(1, SERVER);
                report(/* has_failed= */ false, /* is_server= */ true, 15 * MINUTE);
                assert_done(cluster_change(
                                edits[i] ? CHANGE_EDIT : CHANGE_REMOVE, "check", "web", edits[i]));
                cluster_play(2 * MINUTE);
                assert_history("down 0, not observed 5");
                g_assert_cmpuint(minutes_late(), ==, 0);
                end();
        }
}

/* The target is repaired just after a probe, so most of a minute passes until the next. */
static void test_frequent_probes(void) {
        for (int ends_in_gap = 0; ends_in_gap <= 1; ends_in_gap++) {
                _cleanup_(check_past_freep) CheckPast *past = NULL;
                g_autoptr(GArray) segments = NULL;
                g_autofree char *mail = NULL;
                uint64_t began, lasted, down;

                begin(1, EVERY_MINUTE);
                set_failing(true);
                if (ends_in_gap)
                        cluster_probe_now();
                else
                        reboot();
                began = cluster_second();
                cluster_play(5 * MINUTE);
                await_probe();
                set_failing(false);
                lasted = cluster_second() - began;
                cluster_play(45 * SEC);
                if (ends_in_gap)
                        reboot();
                cluster_play(5 * MINUTE);

                past = past_on(0);
                segments = timeline_segments(past->timeline, 0, (int64_t) cluster_second());
                down = figures_of(segments).seconds.of[TIME_DOWN];
                g_assert_true(figures_have_lower_bound(past, segments));
                g_assert_cmpuint(down, <=, lasted);
                g_assert_cmpuint(down, >=, lasted - 60);
                mail = g_strdup_printf("^was down for %u min (%u|%u) s or more\n", (unsigned) down / 60,
                                (unsigned) down % 60 - 1, (unsigned) down % 60);
                assert_last_mail(mail);
                end();
        }
}

/* Returns the seconds that the history counts. */
static uint64_t assert_true_bound(uint64_t lasted) {
        _cleanup_(check_past_freep) CheckPast *past = past_on(0);
        g_autoptr(GArray) segments = timeline_segments(past->timeline, 0, (int64_t) cluster_second());
        const uint64_t down = figures_of(segments).seconds.of[TIME_DOWN];

        g_assert_true(figures_have_lower_bound(past, segments));
        g_assert_cmpuint(down, <=, lasted + 1); /* the history counts whole seconds */
        g_assert_cmpuint(down, >=, lasted - 70);
        return down;
}

/* The outage begins with a probe, and ends just after one. Returns its seconds. */
static uint64_t fail_until_a_probe(void) {
        const uint64_t began = cluster_second();

        set_failing(true);
        cluster_probe_now();
        cluster_play(5 * MINUTE);
        await_probe();
        set_failing(false);
        return cluster_second() - began;
}

static void test_reminder_after_a_repair(void) {
        begin(1, EVERY_MINUTE);
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'remind':['5m']}"));
        set_failing(true);
        reboot();
        cluster_play(4 * MINUTE + 55 * SEC);
        cluster_probe_now();
        cluster_play(SEC);
        set_failing(false);
        assert_mails(15 * SEC, "STILL DOWN web");
        assert_last_mail("down for 4 min 5[0-6] s or more");
        end();
}

static void test_monitoring_ends_after_a_repair(void) {
        for (int removes = 0; removes <= 1; removes++) {
                g_autofree char *mail = NULL;
                uint64_t lasted;
                unsigned down;

                begin(1, EVERY_MINUTE);
                lasted = fail_until_a_probe();
                cluster_play(45 * SEC);
                assert_done(removes ? cluster_change(CHANGE_REMOVE, "check", "web", NULL)
                                    : cluster_change(CHANGE_EDIT, "check", "web", "{'disabled':true}"));
                cluster_play(MINUTE);
                down = (unsigned) assert_true_bound(lasted);
                mail = g_strdup_printf("was down for %u min (%u|%u) s or more before", down / 60,
                                down % 60 - 1, down % 60);
                assert_last_mail(mail);
                end();
        }
}

static const LastEvidence *stored_evidence(void) {
        return value_incident(cluster_value(), "web")->account->evidence;
}

/* The commits leave probes out, but the recovery does not. */
static void test_many_outages(void) {
        g_autofree char *expected = NULL;
        usec_t stored;

        begin(1, "'type':'tcp','target':'web:80','interval':'2m'");
        for (unsigned i = 0; i < 150; i++) {
                g_autofree char *json = g_strdup_printf(
                                "{'name':'c%u','type':'tcp','target':'web:80','interval':'1h'}", i);

                assert_done(cluster_change(CHANGE_ADD, "check", NULL, json));
        }
        cluster_play(MINUTE);
        set_failing(true);
        cluster_probe_now();
        cluster_play(6 * MINUTE);
        stored = stored_evidence()->at;
        for (unsigned i = 0; i < 30 && stored_evidence()->at == stored; i++)
                cluster_play(15 * SEC);
        g_assert_cmpuint(stored_evidence()->at, >, stored);
        stored = stored_evidence()->at;
        cluster_play(4 * MINUTE + 15 * SEC);
        g_assert_cmpuint(stored_evidence()->at, ==, stored);

        expected = g_strdup_printf("down %u, not observed 0",
                        (unsigned) ((stored_evidence()->down + cluster_now().realtime - stored + 32 * SEC) /
                                        MINUTE));
        set_failing(false);
        cluster_probe_now();
        cluster_play(MINUTE);
        assert_history(expected);
        end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/last-evidence/long-pause", test_long_pause);
        g_test_add_func("/last-evidence/short-pause", test_short_pause);
        g_test_add_func("/last-evidence/reboot-in-a-pause", test_reboot_in_a_pause);
        g_test_add_func("/last-evidence/monitoring-ends-in-a-pause", test_monitoring_ends_in_a_pause);
        g_test_add_func("/last-evidence/delay-counts-the-pause", test_delay_counts_the_pause);
        g_test_add_func("/last-evidence/beats", test_beats);
        g_test_add_func("/last-evidence/open-unstable-period", test_open_unstable_period);
        g_test_add_func("/last-evidence/server-dies-with-findings", test_server_dies_with_findings);
        g_test_add_func("/last-evidence/stored-figure-stays", test_stored_figure_stays);
        g_test_add_func("/last-evidence/frequent-probes", test_frequent_probes);
        g_test_add_func("/last-evidence/many-outages", test_many_outages);
        g_test_add_func("/last-evidence/reminder-after-a-repair", test_reminder_after_a_repair);
        g_test_add_func("/last-evidence/monitoring-ends-after-a-repair",
                        test_monitoring_ends_after_a_repair);
        g_test_add_func("/last-evidence/findings-outlast-a-reboot", test_findings_outlast_a_reboot);
        g_test_add_func("/last-evidence/repair-during-a-reboot", test_repair_during_a_reboot);
        g_test_add_func("/last-evidence/monitoring-ends-with-findings", test_monitoring_ends_with_findings);
        g_test_add_func("/last-evidence/late-server", test_late_server);
        g_test_add_func("/last-evidence/late-with-findings", test_late_with_findings);
        g_test_add_func("/last-evidence/job-is-never-late", test_job_is_never_late);
        g_test_add_func("/last-evidence/late-time-outlasts-an-edit", test_late_time_outlasts_an_edit);
        return g_test_run();
}
