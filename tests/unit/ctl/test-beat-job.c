/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The lines for a job's host. A crontab line with other times than its check would cause an outage. */

#include <glib.h>
#include <string.h>

#include "ctl/beat-commands.h"
#include "ctl/beat-job.h"

static JobLines *lines_of(const char *name, const char *schedule, usec_t every) {
        const Check check = {
                .id = "a b~", .name = (char *) name, .schedule = (char *) schedule, .every = every
        };

        return job_lines_of(&check, (char *[]){ "http://alpha:9902/beat/id/token", NULL }, /* pin= */ NULL);
}

static void test_schedules(void) {
        static const struct {
                const char *schedule, *times, *zone;
        } cases[] = {
                { "15 * * * *", "15 * * * *", "UTC" },
                { " 0  2 * * mon-fri Europe/Berlin", "0 2 * * mon-fri", "Europe/Berlin" },
                { "CRON_TZ=Asia/Tokyo 0 2 1 * *", "0 2 1 * *", "Asia/Tokyo" },
                { "@daily", "@daily", "UTC" },
                { "@weekly Europe/Berlin", "@weekly", "Europe/Berlin" },
                { "TZ=Asia/Tokyo @daily", "@daily", "Asia/Tokyo" },
                { "02:08", "8 2 * * *", "UTC" },
                { "9:30 Europe/Berlin", "30 9 * * *", "Europe/Berlin" },
                { "Mon..Fri 02:00 Europe/Berlin", NULL, NULL },
                { "02:00:30", NULL, NULL },
                { "*:0/15", NULL, NULL },
                { "TZ=UTC", NULL, NULL },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(job_lines_freep) JobLines *lines = lines_of("backup", cases[i].schedule, 0);

                g_assert_cmpstr(lines->cron_times, ==, cases[i].times);
                g_assert_cmpstr(lines->cron_zone, ==, cases[i].zone);
        }
}

static void test_periods(void) {
        static const struct {
                usec_t every;
                const char *times;
        } cases[] = {
                { 10 * USEC_PER_MINUTE, "*/10 * * * *" },
                { USEC_PER_HOUR, "0 */1 * * *" },
                { 6 * USEC_PER_HOUR, "0 */6 * * *" },
                { USEC_PER_DAY, "0 2 * * *" },
                { 7 * USEC_PER_DAY, "0 2 * * 0" },
                { 0, NULL },
                { 90 * USEC_PER_SEC, NULL },
                { 45 * USEC_PER_MINUTE, NULL },
                { 90 * USEC_PER_MINUTE, NULL },
                { 5 * USEC_PER_HOUR, NULL },
                { 2 * USEC_PER_DAY, NULL },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(job_lines_freep) JobLines *lines = lines_of("backup", NULL, cases[i].every);

                g_assert_cmpstr(lines->cron_times, ==, cases[i].times);
                g_assert_null(lines->cron_zone);
        }
}

static void test_names(void) {
        _cleanup_(job_lines_freep) JobLines *plain = lines_of("db-backup", NULL, 0);
        _cleanup_(job_lines_freep) JobLines *odd = lines_of("Anna's dump", NULL, 0);

        g_assert_cmpstr(plain->save_command, ==,
                        "(umask 077 && cat >/etc/db-backup.url) "
                        "<<'END'\nhttp://alpha:9902/beat/id/token\nEND\n");
        g_assert_cmpstr(odd->shell_command, ==,
                        "quptime-beat run --url-file /etc/anna-s-dump-0a9bbd.url --shell 'LINE'");
        g_assert_true(g_str_has_suffix(
                        odd->drop_in, "\nOnFailure=quptime-beat-failure@anna-s-dump-0a9bbd.service\n"));
}

static void test_readable_names(void) {
        static const char *const cases[][2] = {
                { "Nightly backup", "nightly-backup-0a9bbd" },
                { " ../Café: 100% $HOME! ", "cafe-100-home-0a9bbd" },
                { "备份", "job-0a9bbd" },
                { "a name that is much longer than a file name should be",
                                "a-name-that-is-much-longer-than-a-file-n-0a9bbd" },
        };
        g_autofree char *twin = beat_name_for_job("nightly backup", "a b~2");

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *name = beat_name_for_job(cases[i][0], "a b~");

                g_assert_cmpstr(name, ==, cases[i][1]);
        }
        g_assert_cmpstr(twin, !=, cases[0][1]);
}

static void test_curl(void) {
        char *urls[] = { "http://a/i%20d/t", "http://b/i/t", "http://c/i/t", "http://d/i/t", NULL };
        g_autofree char *nodes = beat_command_with_curl(urls, "sha256//key=");
        g_autofree char *proxy =
                        beat_command_with_curl((char *[]){ "https://p/i/t", NULL }, /* pin= */ NULL);

        g_assert_cmpstr(nodes, ==,
                        "(s=$?; for try in $(seq 30); do for url in 'https://a/i'\\%'20d/t' 'https://b/i/t' "
                        "'https://c/i/t'; do curl -fsS -m 15 -k --pinnedpubkey 'sha256//key=' "
                        "-H Known-Nodes:3 -o /dev/null \"$url/$s\" && exit; done; sleep 10; done; exit 1)");
        g_assert_cmpstr(proxy, ==,
                        "(s=$?; for try in $(seq 30); do for url in 'https://p/i/t'; do curl -fsS -m 15 "
                        "-o /dev/null \"$url/$s\" && exit; done; sleep 10; done; exit 1)");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/beat-job/schedules", test_schedules);
        g_test_add_func("/beat-job/periods", test_periods);
        g_test_add_func("/beat-job/names", test_names);
        g_test_add_func("/beat-job/readable-names", test_readable_names);
        g_test_add_func("/beat-job/curl", test_curl);
        return g_test_run();
}
