/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A further failure of a host that is down already: alerts/further.h. */

#include <string.h>

#include "base/text.h"
#include "cluster.h"
#include "model/beat.h"
#include "model/findings.h"
#include "wire/codec.h"

#define HOUR USEC_PER_HOUR
#define UNIT "a.service: exit status 2"
#define SECOND_UNIT "b.service: timeout"
#define DISK "/var is over 90 % full"
#define FURTHER "there is a further failure"

static const char *found; /* by the host; "": nothing; NULL: it is silent */
static bool is_job;       /* an ordinary one, whose output that is */

static void report(void) {
        g_autofree char *message = findings_cut(found, BEAT_MESSAGE_MAX_BYTES);
        const Beat beat = { .check_id = (char *) "host",
                .at = cluster_now().realtime,
                .failed = text_is_set(found),
                .lists_findings = !is_job,
                .message = message };
        g_autofree char *body = codec_encode_text(&beat_type, &beat);

        if (found)
                assert_done(cluster_change(CHANGE_BEAT, "", NULL, body));
}

/* The host reports at once, and then every ten minutes. Returns the subjects of the mails. */
static const char *run(const char *findings, usec_t lasts) {
        static char subjects[256];
        const unsigned first = cluster.mails->len;

        found = findings;
        for (usec_t passed = 0; passed < lasts; passed += 10 * MINUTE) {
                report();
                cluster_play(MIN(10 * MINUTE, lasts - passed));
        }
        *subjects = '\0';
        for (unsigned i = first; i < cluster.mails->len; i++) {
                (void) g_strlcat(subjects, i > first ? "; " : "", sizeof subjects);
                (void) g_strlcat(subjects, ((const Message *) cluster.mails->pdata[i])->subject,
                                sizeof subjects);
        }
        return subjects;
}

#define assert_run(findings, lasts, expected) g_assert_cmpstr(run(findings, lasts), ==, expected)
#define assert_last_says(words) assert_mail_says(cluster.mails->len - 1, words)

static void begin(unsigned n_nodes) {
        is_job = false;
        cluster_begin(n_nodes);
        assert_done(cluster_change(CHANGE_ADD, "check", NULL,
                        "{'id':'host','name':'host','type':'beat','every':'10m'}"));
        assert_run("", MINUTE, "UP host");
        assert_run(UNIT, 2 * MINUTE, "DOWN host");
}

/* A further finding and its first return are both told at once. The hour begins with the second message. */
static void fail_twice(const char *findings) {
        assert_run(findings, MINUTE, "STILL DOWN host");
        assert_run(UNIT, MINUTE, "");
        assert_run(findings, MINUTE, "STILL DOWN host");
}

static void test_once_an_hour(void) {
        begin(1);
        g_assert_null(strstr(((const Message *) cluster.mails->pdata[cluster.mails->len - 1])->body, "job"));
        assert_run(UNIT, 2 * HOUR, "");
        fail_twice(SECOND_UNIT "; " UNIT);
        assert_last_says(SECOND_UNIT "; " UNIT);
        assert_last_says(FURTHER);
        assert_run(UNIT, 20 * MINUTE, "");
        assert_run(DISK "; " UNIT, MINUTE, "STILL DOWN host"); /* it is no repeat */
        assert_run(DISK "; " SECOND_UNIT "; " UNIT, 37 * MINUTE, "");
        assert_run(DISK "; " SECOND_UNIT, 2 * MINUTE, "STILL DOWN host");
        assert_last_says(SECOND_UNIT "; " DISK);
        assert_run(DISK "; " SECOND_UNIT, 2 * HOUR, "");
        assert_run("", MINUTE, "RECOVERED host");
        cluster_end();
}

static void test_findings_that_go_away(void) {
        begin(1);
        fail_twice(SECOND_UNIT "; " UNIT);
        assert_run(UNIT, 10 * MINUTE, "");
        assert_run(SECOND_UNIT "; " UNIT, 10 * MINUTE, "");
        assert_run(UNIT, 2 * HOUR, ""); /* the repeat did not last until the hour was over */
        assert_run(SECOND_UNIT "; " UNIT, MINUTE, "STILL DOWN host"); /* it has failed again */
        cluster_end();
}

static void test_ordinary_job(void) {
        begin(1);
        is_job = true;
        assert_run("error at 10:00", HOUR, "");
        assert_run("error at 11:00", HOUR, "");
        assert_run(NULL, 2 * HOUR, "");
        cluster_end();
}

static void test_silence(void) {
        begin(3);
        assert_run(NULL, 12 * MINUTE, "");
        assert_run(NULL, 2 * MINUTE, "STILL DOWN host");
        assert_last_says("the server has not reported within 15 min");
        assert_run(NULL, 70 * MINUTE, "");
        assert_run(UNIT, MINUTE, "STILL DOWN host");
        assert_last_says("the server is reporting again");
        assert_run(DISK "; " UNIT, MINUTE, "STILL DOWN host");
        cluster_end();
}

static void test_findings_after_silence(void) {
        begin(1);
        assert_run("", 20 * MINUTE, "RECOVERED host");
        assert_run(NULL, 20 * MINUTE, "DOWN host");
        assert_last_says("the server has not reported within 15 min");
        assert_last_says("check the server and its network");
        assert_run(DISK, MINUTE, "STILL DOWN host");
        assert_last_says("the server reports: " DISK);
        cluster_end();
}

static void test_absent_cluster_is_no_silence(void) {
        begin(1);
        host_stop(0);
        cluster_play(HOUR);
        host_start(0);
        assert_run(NULL, 9 * MINUTE, "");
        assert_run(UNIT, HOUR, "");
        cluster_end();
}

static void test_failover(void) {
        begin(3);
        fail_twice(DISK "; " UNIT);
        assert_run(UNIT, 30 * SEC, "");
        assert_run(DISK "; " UNIT, 30 * SEC, "");
        for (unsigned i = 0; i < 3; i++) {
                host_stop(i);
                cluster_play(20 * SEC);
                host_start(i);
                cluster_play(20 * SEC);
        }
        assert_run(found, 55 * MINUTE, "");
        assert_run(found, 3 * MINUTE, "STILL DOWN host");
        assert_last_says(DISK);
        cluster_end();
}

static void add_boss(void) {
        assert_done(cluster_change(CHANGE_ADD, "alert", NULL,
                        "{'name':'boss','type':'smtp','default':true,'after':'30m','smtp_host':'mail',"
                        "'smtp_from':'q@example.com','smtp_to':['boss@example.com']}"));
}

static void test_levels_and_acknowledgement(void) {
        g_autofree char *ack = NULL;

        begin(1);
        add_boss();
        assert_run(SECOND_UNIT "; " UNIT, 20 * MINUTE, "STILL DOWN host");
        assert_run(found, 2 * HOUR, "DOWN host"); /* the later level gets both findings at once */
        assert_last_says(SECOND_UNIT "; " UNIT);
        assert_run(DISK "; " UNIT, HOUR, "STILL DOWN host; STILL DOWN host");

        ack = g_strdup_printf("{'all':true,'by':'root','until':%" G_GUINT64_FORMAT "}",
                        cluster_now().realtime + 24 * HOUR);
        assert_done(cluster_change(CHANGE_ACKNOWLEDGE, "", NULL, ack));
        (void) run(found, 10 * MINUTE);
        assert_run(UNIT, 10 * MINUTE, "");
        assert_run(DISK "; " UNIT, 2 * HOUR, "STILL DOWN host"); /* covered, so only the first level */
        assert_run(SECOND_UNIT "; " DISK "; " UNIT, 2 * HOUR, "STILL DOWN host; STILL DOWN host");
        cluster_end();
}

static void acknowledge(void) {
        g_autofree char *ack = g_strdup_printf("{'all':true,'by':'root','until':%" G_GUINT64_FORMAT "}",
                        cluster_now().realtime + 24 * HOUR);

        assert_done(cluster_change(CHANGE_ACKNOWLEDGE, "", NULL, ack));
        (void) run(found, MINUTE);
}

#define DISKS "/data3 is full; /data2 is full; /data1 is full; " UNIT

static void test_a_fourth_similar_finding(void) {
        begin(1);
        add_boss();
        assert_run(DISKS, MINUTE, "STILL DOWN host");
        acknowledge();
        assert_run("/data4 is full; " DISKS, 2 * HOUR, "STILL DOWN host; DOWN host");

        acknowledge(); /* it covers the fourth one too */
        assert_run(found, 2 * HOUR, "");
        g_assert_cmpuint(incident_acknowledged_until(value_incident(cluster_value(), "host")), >, 0);
        cluster_end();
}

static void test_changing_names_escalate_once_an_hour(void) {
        unsigned n_to_boss = 0;

        begin(1);
        add_boss();
        assert_run(DISKS, MINUTE, "STILL DOWN host");
        acknowledge();
        g_ptr_array_set_size(cluster.mails, 0);
        for (unsigned i = 4; i < 4 + 5 * 12; i++) { /* five hours */
                g_autofree char *findings = g_strdup_printf("/data%u is full; " DISKS, i);

                (void) run(findings, 5 * MINUTE);
        }
        FOREACH (const Message, mail, cluster.mails)
                n_to_boss += g_str_equal(mail->notice->alert_name, "boss");
        g_assert_cmpuint(n_to_boss, >=, 1);
        g_assert_cmpuint(n_to_boss, <=, 5 + 1);
        g_assert_cmpuint(cluster.mails->len - n_to_boss, <=, 2 * (5 + 1));
        cluster_end();
}

/* The marks have room for 50 findings, and the two oldest are still present. */
static void test_acknowledgement_with_full_marks(void) {
        begin(1);
        for (int i = 0; i < 55; i++) {
                g_autofree char *findings = g_strdup_printf(
                                UNIT "; " SECOND_UNIT "; %c%c.service: timeout", 'k' + i / 10, 'k' + i % 10);
                g_autofree char *ack = g_strdup_printf(
                                "{'all':true,'until':%" G_GUINT64_FORMAT "}", cluster_now().realtime + HOUR);

                (void) run(findings, 5 * SEC);
                assert_done(cluster_change(CHANGE_ACKNOWLEDGE, "", NULL, ack));
                (void) run(findings, 5 * SEC);
                g_assert_cmpuint(incident_acknowledged_until(value_incident(cluster_value(), "host")), >, 0);
        }
        cluster_end();
}

static void test_window(void) {
        begin(1);
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'all':true,'duration':'1h'}"));
        assert_run(NULL, 30 * MINUTE, "");
        assert_run(DISK "; " SECOND_UNIT "; " UNIT, 20 * MINUTE, "");
        assert_run(SECOND_UNIT "; " UNIT, 11 * MINUTE, "");
        assert_run(found, 2 * MINUTE, "STILL DOWN host");
        assert_last_says(SECOND_UNIT "; " UNIT);
        cluster_end();
}

static void test_delay_of_the_check(void) {
        begin(1);
        assert_done(cluster_change(CHANGE_EDIT, "check", "host", "{'after':'5m'}"));
        assert_run(DISK "; " UNIT, 4 * MINUTE, "");
        assert_run(SECOND_UNIT "; " UNIT, 4 * MINUTE, "");
        assert_run(found, 2 * MINUTE, "STILL DOWN host");
        cluster_end();
}

static void test_long_list(void) {
        g_autoptr(GString) list = g_string_new(NULL);
        g_autofree char *cut = NULL, *again = NULL;

        for (unsigned i = 10; i < 40; i++)
                g_string_append_printf(list, "unit-number-%u.service: exit status 1; ", i);
        g_string_append(list, UNIT);
        cut = findings_cut(list->str, 100);
        g_assert_cmpstr(cut, ==,
                        "unit-number-10.service: exit status 1; unit-number-11.service: exit status 1; and "
                        "more");
        again = findings_cut(cut, 100);
        g_assert_cmpstr(again, ==, cut);

        begin(1);
        assert_run(list->str, 2 * HOUR, "STILL DOWN host");
        assert_last_says("unit-number-10.service");
        assert_run(strstr(list->str, "unit-number-13"), HOUR, ""); /* older findings get room */
        assert_run(g_string_prepend(list, DISK "; ")->str, MINUTE, "STILL DOWN host");
        assert_last_says(DISK);
        cluster_end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/further/once-an-hour", test_once_an_hour);
        g_test_add_func("/further/findings-that-go-away", test_findings_that_go_away);
        g_test_add_func("/further/ordinary-job", test_ordinary_job);
        g_test_add_func("/further/silence", test_silence);
        g_test_add_func("/further/findings-after-silence", test_findings_after_silence);
        g_test_add_func("/further/absent-cluster-is-no-silence", test_absent_cluster_is_no_silence);
        g_test_add_func("/further/failover", test_failover);
        g_test_add_func("/further/levels-and-acknowledgement", test_levels_and_acknowledgement);
        g_test_add_func("/further/window", test_window);
        g_test_add_func("/further/delay-of-the-check", test_delay_of_the_check);
        g_test_add_func("/further/long-list", test_long_list);
        g_test_add_func("/further/full-marks", test_acknowledgement_with_full_marks);
        g_test_add_func("/further/a-fourth-similar-finding", test_a_fourth_similar_finding);
        g_test_add_func("/further/changing-names-escalate-once-an-hour",
                        test_changing_names_escalate_once_an_hour);
        return g_test_run();
}
