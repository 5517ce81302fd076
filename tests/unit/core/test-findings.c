/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the cluster keeps of the report of a server or job, and what DOWN says about it. */

#include <string.h>

#include "cluster.h"
#include "model/findings.h"
#include "wire/codec.h"
#include "wording/time-text.h"

#define UNIT "a.service: exit status 2"
#define DISK "/var is over 90 % full"

#define assert_last_says(words) assert_mail_says(cluster.mails->len - 1, words)

static bool last_says(const char *words) {
        return strstr(((const Message *) cluster.mails->pdata[cluster.mails->len - 1])->body, words);
}

static void begin(unsigned n_nodes) {
        cluster_begin(n_nodes);
        assert_done(cluster_change(
                        CHANGE_ADD, "check", NULL, "{'id':'c','name':'c','type':'beat','every':'10m'}"));
}

static const Beat *stored(void) {
        return value_object(cluster_value(), RECORD_BEAT, "c");
}

/* Any text is a failure. */
static void report(const char *text, bool is_server) {
        _cleanup_(beat_freep) Beat *beat = beat_copy(&(Beat){
                        .check_id = (char *) "c",
                        .at = cluster_now().realtime,
                        .failed = *text,
                        .message = (char *) text,
        });
        g_autofree char *body = NULL;

        if (is_server)
                beat_set_findings(beat, text);
        body = codec_encode_text(&beat_type, beat);
        assert_done(cluster_change(CHANGE_BEAT, "", NULL, body));
        cluster_play(MINUTE);
}

static void server_reports(const char *findings) {
        report(findings, /* is_server= */ true);
}

static void job_reports(const char *output) {
        report(output, /* is_server= */ false);
}

static char *many_findings(unsigned n, int bytes_of_each) {
        GString *text = g_string_new(NULL);

        for (unsigned i = 0; i < n; i++)
                g_string_append_printf(text, "%s%0*u", i > 0 ? "; " : "", bytes_of_each, i);
        return g_string_free(text, /* free_segment= */ FALSE);
}

static void assert_kept(const char *start, const char *end) {
        g_autoptr(GPtrArray) list = beat_findings(stored());
        g_autofree char *kept = findings_join(list), *expected = g_strconcat(start, end, NULL);

        g_assert_cmpstr(kept, ==, expected);
}

static void assert_says_last_beat(const char *words) {
        g_autofree char *time = moment_text(stored()->at, /* zones= */ NULL);
        g_autofree char *expected = g_strconcat(words, time, NULL);

        assert_last_says(expected);
}

static void test_limits(void) {
        static const struct {
                unsigned sent, kept;
                int bytes;
        } cases[] = { { 1, 1, 390 }, { 12, 12, 5 }, { 13, 13, 6 }, { 30, 30, 40 }, { 31, 30, 41 },
                { 20, 20, 200 }, { 21, 20, 201 } };

        begin(1);
        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *sent = many_findings(cases[i].sent, cases[i].bytes);
                g_autofree char *kept = many_findings(cases[i].kept, cases[i].bytes);

                server_reports(sent);
                assert_kept(kept, cases[i].kept < cases[i].sent ? "; and more" : "");
        }
        server_reports("\xef\xbb\xbf" UNIT " ; ;  " DISK "; and more\r\n");
        assert_kept(UNIT "; " DISK, "; and more");
        server_reports("");
        assert_kept("", "");
        cluster_end();
}

/* After a reboot, the server sends its findings in another order. */
static void test_new_one_at_the_end(void) {
        g_autofree char *old = many_findings(25, 40), *all = g_strconcat(old, "; " DISK, NULL);

        begin(1);
        server_reports(old);
        server_reports(all);
        assert_kept(DISK "; ", old);
        assert_last_says("the server reports: " DISK);
        cluster_end();
}

static void test_remedies(void) {
        static const struct {
                const char *findings;
                bool resets, ignores;
                const char *advice;
        } cases[] = {
                { DISK "; " UNIT, true, true, "a unit or disk" },
                { "/srv/a.b: is over 90 % full", false, true, "a unit or disk" },
                { "a.service keeps failing and restarting", false, true, "a unit or disk" },
                { "systemd does not answer", false, false, "cannot be skipped" },
                { "container a.b keeps restarting", false, true, "\"container NAME\"" },
                { "/my disk is full", false, true, "what fills a disk" },
                { "/var has run out of inodes", false, true, "--inodes PATH" },
                { "/var is not mounted", false, true, "errors of a disk" },
                { "/var is not mounted", false, true, "/etc/fstab" },
                { "/usb has become read-only", false, true, "mount the disk again" },
                { "/usb gives errors", false, true, "mount the disk again" },
                { "/usb has recorded errors and needs fsck", false, true, "mount the disk again" },
                { UNIT, true, true, "journalctl -eu UNIT" },
                { "container shop is unhealthy", false, true, "docker logs NAME" },
                { "md0 is degraded", false, true, "its first word" },
                { "finder raid does not finish; and more", false, false, "/etc/quptime-beat/finders" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                begin(1);
                server_reports(cases[i].findings);
                assert_says_last_beat("the server was still running at ");
                g_assert_cmpint(last_says("systemctl reset-failed"), ==, cases[i].resets);
                g_assert_cmpint(last_says("/etc/quptime-beat/ignore"), ==, cases[i].ignores);
                g_assert_true(last_says(cases[i].advice));
                cluster_end();
        }
}

static void test_silent_server(void) {
        begin(3);
        server_reports(UNIT);
        g_assert_true(value_is_server(cluster_value(), "c"));
        cluster_play(16 * MINUTE);
        assert_says_last_beat("the server may be off; its last report was at ");
        g_assert_false(last_says("running") || last_says("reset-failed"));
        cluster_end();
}

static void test_late_job(void) {
        begin(3);
        assert_mails(16 * MINUTE, "DOWN c");
        assert_last_says("no beat has arrived yet");
        g_assert_false(last_says("last beat"));
        job_reports("");
        g_assert_false(value_is_server(cluster_value(), "c"));
        assert_mails(16 * MINUTE, "DOWN c");
        assert_says_last_beat("its last beat was at ");
        g_assert_false(last_says("server"));
        cluster_end();
}

static void test_lines_of_a_job(void) {
        begin(1);
        job_reports("one\n\033[31mtwo\033[0m\a!\n");
        g_assert_cmpstr(stored()->message, ==, "one\ntwo !");
        assert_last_says("the job failed: one two !");
        cluster_end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/findings/limits", test_limits);
        g_test_add_func("/findings/new-one-at-the-end", test_new_one_at_the_end);
        g_test_add_func("/findings/remedies", test_remedies);
        g_test_add_func("/findings/silent-server", test_silent_server);
        g_test_add_func("/findings/late-job", test_late_job);
        g_test_add_func("/findings/lines-of-a-job", test_lines_of_a_job);
        return g_test_run();
}
