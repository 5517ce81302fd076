/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The findings and the silence of a server, with the default times: alerts/silence.h. The alerts have delays
 * of 1, 5 and 15 minutes, so the minute of a mail shows its level. */

#include <string.h>

#include "alerts/due.h"
#include "archives.h"
#include "base/text.h"
#include "model/beat.h"
#include "model/level.h"
#include "wire/codec.h"

#define HEALTHY ""
#define SILENT NULL
#define DISK "/var is over 90 % full"
#define UNIT "a.service: exit status 2"
#define LATE "has not reported within 20 min"

static void report(const char *findings) {
        const Beat beat = { .check_id = (char *) "host",
                .at = cluster_now().realtime,
                .failed = text_is_set(findings),
                .lists_findings = true,
                .message = (char *) findings };
        g_autofree char *body = codec_encode_text(&beat_type, &beat);

        assert_done(cluster_change(CHANGE_BEAT, "", NULL, body));
}

/* The server reports at once, and then every ten minutes. Returns the minute and the subject of each
 * mail. */
static const char *run(const char *findings, unsigned minutes) {
        static char story[512];
        g_autoptr(GString) text = g_string_new(NULL);
        const usec_t start = cluster.now;
        unsigned next = cluster.mails->len;

        for (unsigned minute = 0; minute < minutes; minute++) {
                if (findings && minute % 10 == 0)
                        report(findings);
                cluster_play(start + (minute + 1) * MINUTE - cluster.now);
                for (; next < cluster.mails->len; next++) {
                        const Message *mail = cluster.mails->pdata[next];

                        g_string_append_printf(
                                        text, "%s%u %s", text->len > 0 ? "; " : "", minute, mail->subject);
                        g_test_message("%s", mail->body);
                }
        }
        (void) g_strlcpy(story, text->str, sizeof story);
        return story;
}

#define assert_run(findings, minutes, expected) g_assert_cmpstr(run(findings, minutes), ==, expected)
#define assert_last_says(words) assert_mail_says(cluster.mails->len - 1, words)
#define ALL_DOWN "1 DOWN host; 5 DOWN host; 15 DOWN host"
#define ALL_RETURNED "0 STILL DOWN host; 0 STILL DOWN host; 0 STILL DOWN host"
#define ALL_RECOVERED "0 RECOVERED host; 0 RECOVERED host; 0 RECOVERED host"

static void add_level(const char *name, const char *after) {
        g_autofree char *body = g_strdup_printf(
                        "{'name':'%s','type':'smtp','default':true,'after':'%s','smtp_host':'mail',"
                        "'smtp_from':'q@example.com','smtp_to':['%s@example.com']}",
                        name, after, name);

        assert_done(cluster_change(CHANGE_ADD, "alert", NULL, body));
}

/* It ends when a report is due. */
static void begin(unsigned n_nodes) {
        archives_begin();
        cluster_begin(n_nodes);
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'after':'1m'}"));
        add_level("sms", "5m");
        add_level("boss", "15m");
        assert_done(cluster_change(CHANGE_ADD, "check", NULL,
                        "{'id':'host','name':'host','type':'beat','every':'10m','grace':'10m'}"));
        assert_run(HEALTHY, 10, "");
}

static void end(void) {
        cluster_end();
        archives_end();
}

static void acknowledge(void) {
        g_autofree char *body = g_strdup_printf("{'all':true,'by':'root','until':%" G_GUINT64_FORMAT "}",
                        cluster_now().realtime + USEC_PER_DAY);

        assert_done(cluster_change(CHANGE_ACKNOWLEDGE, "", NULL, body));
}

/* By the history, rounded. */
static uint64_t minutes_of(TimeClass kind, uint64_t from) {
        return (host_figures(0, "host", from, cluster_second()).seconds.of[kind] + 30) / 60;
}

static void restart(unsigned i, usec_t away) {
        host_stop_cleanly(i);
        cluster_play(away);
        host_start(i);
}

/* ---- findings ---- */

static void test_findings_obey_the_delay(void) {
        begin(1);
        report(DISK);
        assert_mails(75 * SEC, ""); /* one bad look, and a slow report of the next */
        g_assert_cmpint(cluster_state("host"), ==, CHECK_DOWN);
        assert_run(HEALTHY, 20, "");
        assert_run(DISK, 20, ALL_DOWN);

        report(UNIT "; " DISK);
        assert_mails(75 * SEC, "");
        assert_run(DISK, 10, "");
        assert_run(UNIT "; " DISK, 20, "1 STILL DOWN host; 5 STILL DOWN host; 15 STILL DOWN host");
        end();
}

static void test_remedies_behind_another_check(void) {
        begin(1);
        assert_done(cluster_change(CHANGE_ADD, "check", NULL,
                        "{'id':'app','name':'app','type':'tcp','target':'app:80','interval':'10s'}"));
        assert_mails(MINUTE, "");
        report(UNIT);
        assert_mails(15 * SEC, "");
        cluster.hosts[0].failing = "app";
        assert_mails(2 * MINUTE, "DOWN app, host");
        assert_last_says("systemctl reset-failed");
        end();
}

/* ---- silence ---- */

static void test_power_cut(void) {
        uint64_t due;

        begin(1);
        due = cluster_second();
        assert_run(SILENT, 30, "11 DOWN host; 15 DOWN host; 25 DOWN host");
        assert_last_says("down for 25 min or more");
        assert_run(HEALTHY, 2, ALL_RECOVERED);
        assert_last_says("30 min");
        assert_last_says("or more");
        g_assert_cmpuint(minutes_of(TIME_DOWN, due - 300), ==, 30);
        g_assert_cmpuint(minutes_of(TIME_BLIND, due - 300), ==, 0);
        end();
}

static void test_silence_needs_no_allowance(void) {
        begin(1);
        assert_mails(11 * MINUTE + 15 * SEC, "DOWN host");
        end();
}

static void test_long_gap(void) {
        uint64_t from;

        begin(1);
        from = cluster_second();
        assert_run(SILENT, 1, "");
        assert_run(HEALTHY, 10, "");
        g_assert_cmpuint(minutes_of(TIME_BLIND, from), ==, 0);
        assert_run(SILENT, 8, "");
        assert_run(HEALTHY, 10, "");
        g_assert_cmpuint(minutes_of(TIME_BLIND, from), ==, 8);
        g_assert_cmpuint(minutes_of(TIME_DOWN, from), ==, 0);
        end();
}

/* A live server would have repeated its report. */
static void test_node_reboots_meanwhile(void) {
        uint64_t due;

        begin(1);
        due = cluster_second();
        assert_run(SILENT, 4, "");
        restart(0, MINUTE);
        assert_run(SILENT, 12, "6 DOWN host; 10 DOWN host");
        assert_run(HEALTHY, 1, "0 RECOVERED host; 0 RECOVERED host");
        assert_last_says("12 min");
        g_assert_cmpuint(minutes_of(TIME_UP, due), ==, 0);
        g_assert_cmpuint(minutes_of(TIME_DOWN, due), ==, 12);
        end();
}

/* This absence excuses one report, so the outage is dated from the next. */
static void test_node_reboots_at_the_deadline(void) {
        uint64_t due;

        begin(1);
        due = cluster_second();
        assert_run(SILENT, 8, "");
        restart(0, MINUTE);
        assert_run(SILENT, 27, "21 DOWN host; 25 DOWN host");
        assert_run(HEALTHY, 1, "0 RECOVERED host; 0 RECOVERED host");
        assert_last_says("17 min");
        g_assert_cmpuint(minutes_of(TIME_BLIND, due), ==, 19);
        g_assert_cmpuint(minutes_of(TIME_DOWN, due), ==, 17);
        end();
}

static void test_death_behind_findings(void) {
        begin(1);
        assert_run(DISK, 20, ALL_DOWN);
        (void) run(UNIT "; " DISK, 20); /* each alert has had its message of the hour */
        for (unsigned i = 0; i < 2; i++) {
                assert_run(SILENT, 30, "11 STILL DOWN host; 15 STILL DOWN host; 25 STILL DOWN host");
                assert_last_says(LATE);
                assert_run(DISK, 10, ALL_RETURNED);
                assert_last_says("the server is reporting again");
                assert_last_says(DISK);
        }
        assert_run(HEALTHY, 1, ALL_RECOVERED);
        end();
}

static void test_return_with_a_new_finding(void) {
        begin(1);
        assert_run(DISK, 20, ALL_DOWN);
        (void) run(UNIT "; " DISK, 20); /* each alert has had its message of the hour */
        assert_run(SILENT, 12, "11 STILL DOWN host");
        assert_run("/srv gives errors; " DISK, 10, "1 STILL DOWN host; 5 STILL DOWN host");
        assert_last_says("/srv gives errors");
        end();
}

static void begin_acknowledged(unsigned n_nodes) {
        begin(n_nodes);
        assert_run(DISK, 10, "1 DOWN host; 5 DOWN host");
        acknowledge();
        (void) run(DISK, 1);
        assert_run(DISK, 10, "");
}

static void test_acknowledged_findings(void) {
        begin_acknowledged(1);
        assert_done(cluster_change(CHANGE_EDIT, "alert", "sms", "{'remind':['25m']}"));
        assert_run(DISK, 10, "");
        assert_run(SILENT, 17, "11 STILL DOWN host; 15 STILL DOWN host");
        assert_run(DISK, 60, "0 STILL DOWN host; 0 STILL DOWN host"); /* the acknowledgement applies again */
        assert_done(cluster_change(CHANGE_EDIT, "alert", "sms", "{'remind':[]}"));
        assert_run(DISK, 10, "");
        assert_run(SILENT, 30, "11 STILL DOWN host; 15 STILL DOWN host; 25 DOWN host");
        assert_last_says(LATE);
        end();
}

static void test_acknowledged_silence(void) {
        begin_acknowledged(1);
        assert_run(SILENT, 12, "11 STILL DOWN host");
        acknowledge();
        (void) run(SILENT, 1);
        assert_run(SILENT, 60, "");
        end();
}

static void test_failover(void) {
        begin_acknowledged(3);
        assert_run(SILENT, 12, "11 STILL DOWN host");
        for (unsigned i = 0; i < 3; i++) {
                restart(i, 10 * SEC);
                assert_mails(10 * SEC, "");
        }
        assert_run(SILENT, 14, "2 STILL DOWN host; 12 DOWN host");
        end();
}

/* A server that does not return is treated like any target that is down after its window. */
static void test_window(void) {
        uint64_t due;

        begin(1);
        due = cluster_second();
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'all':true,'duration':'30m'}"));
        cluster_play(30 * SEC);
        assert_run(SILENT, 70, "31 DOWN host; 34 DOWN host; 44 DOWN host");
        g_assert_cmpuint(minutes_of(TIME_UP, due), ==, 0);

        (void) run(DISK, 20);
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'all':true,'duration':'30m'}"));
        cluster_play(30 * SEC);
        assert_run(SILENT, 70, "31 STILL DOWN host; 34 STILL DOWN host; 44 STILL DOWN host");
        end();
}

static void test_window_is_slightly_overrun(void) {
        begin(1);
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'all':true,'duration':'30m'}"));
        assert_run(SILENT, 31, "");
        assert_run(HEALTHY, 20, "");
        end();
}

/* The next report is due 10 minutes after the window. */
static void test_window_ends_before_the_deadline(void) {
        begin(1);
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'all':true,'duration':'5m'}"));
        cluster_play(30 * SEC);
        assert_run(SILENT, 30, "25 DOWN host; 29 DOWN host");
        end();
}

static void test_findings_after_a_planned_reboot(void) {
        begin(1);
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'all':true,'duration':'30m'}"));
        assert_run(SILENT, 20, "");
        cluster_play(15 * SEC);
        assert_run(DISK, 20, "11 DOWN host; 15 DOWN host");
        end();
}

/* ---- it gets worse ---- */

#define ALL_FURTHER "1 STILL DOWN host; 5 STILL DOWN host; 15 STILL DOWN host"
#define ESCALATES "1 STILL DOWN host; 5 STILL DOWN host; 15 DOWN host"
#define DATABASE "postgresql.service: signal 9"

static const Incident *incident(void) {
        return value_incident(cluster_value(), "host");
}

static void acknowledge_findings(const char *findings) {
        acknowledge();
        (void) run(findings, 1);
}

static bool is_due_on_desktops(void) {
        const usec_t now = cluster_now().realtime;
        _cleanup_(holds_freep) Holds *holds =
                        holds_new(cluster_value(), &rule_timing_default, /* master= */ NULL, now);
        _cleanup_(outage_info_freep) OutageInfo *outage =
                        due_describe(holds, value_check(cluster_value(), "host"));

        return outage->due_at > 0 && outage->due_at <= now;
}

/* As run(), but returns the minutes in which the journal and the desktops get news. */
static const char *run_news(const char *findings, unsigned minutes) {
        static char story[512];
        g_autoptr(GString) text = g_string_new(NULL);

        for (unsigned minute = 0; minute < minutes; minute++) {
                const usec_t logged = incident()->worse->journal->at, shown = incident_worse_at(incident());

                (void) run(minute % 10 == 0 ? findings : SILENT, 1);
                if (incident()->worse->journal->at != logged)
                        g_string_append_printf(text, "%u journal ", minute);
                if (incident_worse_at(incident()) != shown)
                        g_string_append_printf(text, "%u desktop ", minute);
        }
        (void) g_strlcpy(story, text->str, sizeof story);
        return g_strchomp(story);
}

#define assert_news(findings, minutes, expected) g_assert_cmpstr(run_news(findings, minutes), ==, expected)

static void test_uncovered_finding_escalates(void) {
        begin_acknowledged(1);
        assert_run(UNIT "; " DISK, 4, "1 STILL DOWN host");
        g_assert_cmpuint(incident_acknowledged_until(incident()), ==, 0);
        assert_run(DISK, 30, "");
        g_assert_cmpuint(incident_acknowledged_until(incident()), >, 0);
        assert_run(DATABASE "; " DISK, 30, ESCALATES);
        assert_last_says(DATABASE);
        g_assert_null(strstr(((const Message *) cluster.mails->pdata[cluster.mails->len - 1])->body,
                        "acknowledged"));
        end();
}

static void test_covered_findings_return(void) {
        begin_acknowledged(1);
        assert_run(UNIT, 2, "1 STILL DOWN host");
        acknowledge_findings(UNIT);
        assert_run(DISK, 27, "1 STILL DOWN host");
        assert_run(UNIT, 10, "1 STILL DOWN host");
        assert_run(DISK, 40, "24 STILL DOWN host");
        g_assert_false(is_due_on_desktops());
        end();
}

static void test_ended_acknowledgement_covers_nothing(void) {
        begin_acknowledged(1);
        assert_done(cluster_change(CHANGE_ACKNOWLEDGE, "", NULL, "{'all':true}"));
        (void) run(UNIT, 2);
        acknowledge_findings(UNIT);
        assert_run(DISK "; " UNIT, 20, ESCALATES);
        end();
}

static void test_numbered_findings(void) {
        begin_acknowledged(1);
        assert_run("/data1 is full", 20, ESCALATES);
        acknowledge_findings("/data1 is full");
        assert_run("/data2 is full", 20, ALL_FURTHER);
        assert_run("/data3 is full", 20, ALL_FURTHER);
        assert_run("/data4 is full", 20, ALL_FURTHER);
        assert_run("/data5 is full", 60, "41 STILL DOWN host; 45 STILL DOWN host; 55 STILL DOWN host");
        end();
}

static void test_short_findings_add_up(void) {
        begin_acknowledged(1);
        assert_run(UNIT, 1, "");
        assert_run(DATABASE, 1, "0 STILL DOWN host");
        end();
}

/* The database fails for 4 minutes, and then works for one. */
static void assert_flap(const char *expected) {
        assert_run(DATABASE "; " DISK, 4, expected);
        assert_run(DISK, 1, "");
}

static void test_flapping_finding_escalates(void) {
        begin_acknowledged(1);
        assert_flap("1 STILL DOWN host");
        assert_flap("1 STILL DOWN host; 1 STILL DOWN host");
        assert_flap("");
        assert_flap("3 STILL DOWN host; 3 DOWN host");
        assert_flap("");
        end();
}

/* Both deaths count for the second level, which is due 30 seconds after the second one. */
static void test_later_level_shortens_the_delay(void) {
        begin_acknowledged(1);
        assert_run(DATABASE "; " DISK, 5, "1 STILL DOWN host");
        assert_run(DISK, 2, "");
        assert_run(DATABASE "; " DISK, 5, "0 STILL DOWN host; 0 STILL DOWN host");
        end();
}

/* The first level repairs the database twice, before the others are due. Its hour ends 45 minutes later. */
static void begin_with_two_deaths(unsigned n_nodes) {
        begin_acknowledged(n_nodes);
        for (unsigned i = 0; i < 2; i++) {
                assert_run(DATABASE "; " DISK, 4, "1 STILL DOWN host");
                assert_run(DISK, 12, "");
        }
}

static void test_third_death(void) {
        begin_with_two_deaths(3);
        assert_run(DATABASE "; " DISK, 2, "");
        for (unsigned i = 0; i < 3; i++) {
                restart(i, 10 * SEC);
                assert_mails(10 * SEC, "");
        }
        assert_run(DATABASE "; " DISK, 60, "2 STILL DOWN host; 2 STILL DOWN host; 12 DOWN host");
        end();
}

/* The later level gets its message while the first one is disabled. */
static void test_first_level_catches_up(void) {
        unsigned n_mails;

        begin_with_two_deaths(1);
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'disabled':true}"));
        assert_run(DATABASE "; " DISK, 7, "5 STILL DOWN host");
        n_mails = cluster.mails->len;
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'disabled':false}"));
        cluster_play(15 * SEC);
        g_assert_cmpuint(cluster.mails->len, ==, n_mails + 1);
        assert_last_says(DATABASE);
        end();
}

static void test_acknowledged_death_waits_for_the_hour(void) {
        begin_with_two_deaths(1);
        assert_run(DATABASE "; " DISK, 1, "");
        acknowledge_findings(DATABASE "; " DISK);
        assert_run(DATABASE "; " DISK, 60, "43 STILL DOWN host");
        end();
}

static void test_later_level_off_duty_ends_no_hour(void) {
        const char *hours = "{'hours':'*-06-01 03:00 UTC','hours_for':'1h'}";

        begin_with_two_deaths(1);
        assert_done(cluster_change(CHANGE_EDIT, "alert", "sms", hours));
        assert_run(DATABASE "; " DISK, 60, "15 STILL DOWN host; 15 DOWN host");
        end();
}

static void test_only_near_returns_add_up(void) {
        begin_acknowledged(1);
        assert_run(DATABASE "; " DISK, 1, "");
        assert_run(DISK, 11, "");
        assert_run(DATABASE "; " DISK, 1, "");
        assert_run(DISK, 9, "");
        assert_run(DATABASE "; " DISK, 1, "0 STILL DOWN host");
        g_assert_true(is_due_on_desktops());
        end();
}

static void test_told_time_counts_once(void) {
        begin_acknowledged(1);
        assert_run(DATABASE "; " DISK, 90, ESCALATES);
        assert_run(DISK, 8, "");
        assert_run(DATABASE "; " DISK, 20, ALL_FURTHER);
        end();
}

static void test_planned_time_does_not_add_up(void) {
        begin_acknowledged(1);
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'all':true,'duration':'30m'}"));
        assert_run(DATABASE "; " DISK, 28, "");
        assert_run(DISK, 9, "");
        assert_run(DATABASE "; " DISK, 20, ESCALATES);
        end();
}

static void test_finding_in_a_window(void) {
        begin_acknowledged(1);
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'all':true,'duration':'30m'}"));
        cluster_play(15 * SEC);
        assert_news(DATABASE "; " DISK, 30, "0 journal");
        assert_run(DATABASE "; " DISK, 20, ESCALATES);
        g_assert_true(is_due_on_desktops());
        end();
}

static void test_finding_and_failover(void) {
        begin_acknowledged(3);
        assert_run(DATABASE "; " DISK, 2, "1 STILL DOWN host");
        for (unsigned i = 0; i < 3; i++) {
                restart(i, 10 * SEC);
                assert_mails(10 * SEC, "");
        }
        assert_run(DATABASE "; " DISK, 14, "2 STILL DOWN host; 12 DOWN host");
        end();
}

/* Former releases did not store which findings an acknowledgement covers. */
static void test_acknowledged_before_the_upgrade(void) {
        Incident *former;

        begin(3);
        assert_run(DISK, 10, "1 DOWN host; 5 DOWN host");
        acknowledge_findings(DISK);
        former = incident_copy(incident());
        object_clear_field(object_field(&incident_type, "worse"), former);
        cluster_store(RECORD_INCIDENT, former);
        assert_run(UNIT "; " DISK, 20, "1 STILL DOWN host");
        acknowledge_findings(UNIT "; " DISK);
        assert_run(DATABASE "; " DISK, 20, ESCALATES);
        end();
}

static void test_news(void) {
        begin(1);
        assert_run(DISK, 20, ALL_DOWN);
        assert_news(UNIT "; " DISK, 1, "0 journal");
        assert_news(DISK, 9, "");
        assert_news(UNIT "; " DISK, 10, "0 desktop"); /* its first minute counts */
        assert_news(DATABASE "; " DISK, 10, "0 journal 1 desktop");
        assert_news(UNIT "; " DISK, 60, "50 journal 51 desktop");
        report(UNIT "; " DISK);
        cluster_play(30 * SEC);
        assert_news(SILENT, 60, "19 journal 20 desktop");
        assert_news(DISK, 10, "");
        end();
}

/* A reboot seems to help, but the trifle returns, and then the database dies again. */
static void test_no_repeat_after_a_recovery(void) {
        begin(1);
        assert_run(DISK, 2, "1 DOWN host");
        assert_run(DATABASE "; " DISK, 2, "1 STILL DOWN host");
        assert_run(HEALTHY, 2, "0 RECOVERED host");
        assert_run(DISK, 2, "0 DOWN host");
        assert_news(DATABASE "; " DISK, 2, "0 journal 0 desktop");
        assert_last_says(DATABASE);
        end();
}

static void test_desktops_behind_an_acknowledgement(void) {
        begin_acknowledged(1);
        assert_news(UNIT "; " DISK, 1, "0 journal");
        g_assert_false(is_due_on_desktops());
        assert_news(UNIT "; " DISK, 1, "0 desktop");
        g_assert_true(is_due_on_desktops());
        assert_news(DISK, 5, "");
        assert_news(UNIT "; " DISK, 5, "");
        g_assert_false(is_due_on_desktops());
        end();
}

/* ---- a node's own host ---- */

static void acknowledge_dead_node(void) {
        begin(3);
        assert_run(HEALTHY, 1, "");
        host_stop(2);
        assert_run(SILENT, 3, "1 DOWN c");
        acknowledge();
}

/* The recipe of docs/nodes.md. */
static void test_dead_node_with_a_window(void) {
        acknowledge_dead_node();
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'checks':['host'],'duration':'2h'}"));
        assert_run(SILENT, 87, "");
        host_start(2);
        assert_run(HEALTHY, 50, "2 RECOVERED c");
        end();
}

/* Only the daemon may have died at first, and the machine before its next report. The nodes cannot tell that
 * from one power cut, so the node's acknowledgement must not cover the silence. */
static void test_silence_after_a_dead_node(void) {
        acknowledge_dead_node();
        assert_run(SILENT, 35, "16 DOWN host; 20 DOWN host; 30 DOWN host");
        end();
}

/* ---- dependents ---- */

static void begin_with_site(void) {
        begin(1);
        assert_done(cluster_change(CHANGE_ADD, "check", NULL,
                        "{'id':'site','name':'site','type':'tcp','target':'site:80','interval':'10s',"
                        "'depends_on':['host']}"));
        assert_run(DISK, 20, ALL_DOWN);
}

static void test_findings_hold_no_dependent(void) {
        begin_with_site();
        cluster.hosts[0].failing = "site";
        assert_run(DISK, 2, "1 DOWN site");
        end();

        begin_with_site(); /* neither does their end */
        cluster.hosts[0].failing = "site";
        assert_run(HEALTHY, 2, ALL_RECOVERED "; 1 DOWN site");
        end();
}

static void test_findings_excuse_no_brief_failure(void) {
        Host *host = &cluster.hosts[0];
        const CheckStatus *status;

        begin_with_site();
        for (unsigned i = 0; i < 6; i++) {
                const unsigned n_probes = host->n_probes;

                host->failing = "site";
                while (host->n_probes == n_probes)
                        cluster_play(SEC / 10);
                host->failing = NULL;
                cluster_play(25 * SEC);
        }
        status = value_object(cluster_value(), RECORD_STATUS, "site");
        g_assert_cmpint(status->instability, ==, INSTABILITY_FAILING);
        end();
}

static void test_silence_holds_dependents(void) {
        begin_with_site();
        assert_run(DISK, 60, ""); /* the hour of a hold counts from the silence */
        assert_run(SILENT, 12, "11 STILL DOWN host");
        cluster.hosts[0].failing = "site";
        assert_run(SILENT, 20, "3 STILL DOWN host; 13 STILL DOWN host");
        assert_run(DISK, 3, ALL_RETURNED "; 2 DOWN site"); /* it has had 2 minutes to start */
        end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/servers/findings-obey-the-delay", test_findings_obey_the_delay);
        g_test_add_func("/servers/remedies-behind-another-check", test_remedies_behind_another_check);
        g_test_add_func("/servers/power-cut", test_power_cut);
        g_test_add_func("/servers/silence-needs-no-allowance", test_silence_needs_no_allowance);
        g_test_add_func("/servers/long-gap", test_long_gap);
        g_test_add_func("/servers/node-reboots-meanwhile", test_node_reboots_meanwhile);
        g_test_add_func("/servers/node-reboots-at-the-deadline", test_node_reboots_at_the_deadline);
        g_test_add_func("/servers/death-behind-findings", test_death_behind_findings);
        g_test_add_func("/servers/return-with-a-new-finding", test_return_with_a_new_finding);
        g_test_add_func("/servers/acknowledged-findings", test_acknowledged_findings);
        g_test_add_func("/servers/acknowledged-silence", test_acknowledged_silence);
        g_test_add_func("/servers/failover", test_failover);
        g_test_add_func("/servers/window", test_window);
        g_test_add_func("/servers/window-is-slightly-overrun", test_window_is_slightly_overrun);
        g_test_add_func("/servers/window-ends-before-the-deadline", test_window_ends_before_the_deadline);
        g_test_add_func("/servers/findings-after-a-planned-reboot", test_findings_after_a_planned_reboot);
        g_test_add_func("/servers/uncovered-finding-escalates", test_uncovered_finding_escalates);
        g_test_add_func("/servers/covered-findings-return", test_covered_findings_return);
        g_test_add_func("/servers/ended-acknowledgement-covers-nothing",
                        test_ended_acknowledgement_covers_nothing);
        g_test_add_func("/servers/numbered-findings", test_numbered_findings);
        g_test_add_func("/servers/short-findings-add-up", test_short_findings_add_up);
        g_test_add_func("/servers/flapping-finding-escalates", test_flapping_finding_escalates);
        g_test_add_func("/servers/later-level-shortens-the-delay", test_later_level_shortens_the_delay);
        g_test_add_func("/servers/third-death", test_third_death);
        g_test_add_func("/servers/first-level-catches-up", test_first_level_catches_up);
        g_test_add_func("/servers/acknowledged-death-waits-for-the-hour",
                        test_acknowledged_death_waits_for_the_hour);
        g_test_add_func("/servers/later-level-off-duty-ends-no-hour",
                        test_later_level_off_duty_ends_no_hour);
        g_test_add_func("/servers/only-near-returns-add-up", test_only_near_returns_add_up);
        g_test_add_func("/servers/told-time-counts-once", test_told_time_counts_once);
        g_test_add_func("/servers/planned-time-does-not-add-up", test_planned_time_does_not_add_up);
        g_test_add_func("/servers/finding-in-a-window", test_finding_in_a_window);
        g_test_add_func("/servers/finding-and-failover", test_finding_and_failover);
        g_test_add_func("/servers/acknowledged-before-the-upgrade", test_acknowledged_before_the_upgrade);
        g_test_add_func("/servers/news", test_news);
        g_test_add_func("/servers/no-repeat-after-a-recovery", test_no_repeat_after_a_recovery);
        g_test_add_func("/servers/desktops-behind-an-acknowledgement",
                        test_desktops_behind_an_acknowledgement);
        g_test_add_func("/servers/dead-node-with-a-window", test_dead_node_with_a_window);
        g_test_add_func("/servers/silence-after-a-dead-node", test_silence_after_a_dead_node);
        g_test_add_func("/servers/findings-hold-no-dependent", test_findings_hold_no_dependent);
        g_test_add_func("/servers/findings-excuse-no-brief-failure", test_findings_excuse_no_brief_failure);
        g_test_add_func("/servers/silence-holds-dependents", test_silence_holds_dependents);
        return g_test_run();
}
