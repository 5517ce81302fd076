/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <errno.h>
#include <glib.h>
#include <string.h>

#include "../../time-zones.h"
#include "base/calendar.h"
#include "base/cron.h"

#define N_MATCHES 8

static usec_t instant(const char *text) {
        usec_t usec;

        g_assert_cmpint(usec_from_rfc3339(text, &usec), ==, 0);
        return usec;
}

static char *our_matches(const char *text, usec_t at) {
        _cleanup_(calendar_freep) Calendar *calendar = NULL;
        GString *matches;

        if (calendar_new(text, &calendar, NULL) < 0)
                return g_strdup("invalid");

        matches = g_string_new(NULL);
        for (int i = 0; i < N_MATCHES && (at = calendar_next(calendar, at)) != USEC_INFINITY; i++) {
                g_autofree char *match = usec_to_rfc3339(at, /* without_fraction= */ true);

                g_string_append_printf(matches, "%.10s %.8s, ", match, match + 11);
        }
        return g_string_free(matches, false);
}

static char *systemd_matches(const char *text, usec_t at) {
        g_autofree char *base = g_strdup_printf("--base-time=@%" G_GUINT64_FORMAT, at / USEC_PER_SEC),
                        *out = NULL;
        const char *iterations = "--iterations=" G_STRINGIFY(N_MATCHES);
        const char *argv[] = { "systemd-analyze", "calendar", iterations, base, "--", text, NULL };
        g_auto(GStrv) lines = NULL;
        GString *matches;
        int status;

        g_assert_true(g_spawn_sync(NULL, (char **) argv, (char **) (const char *[]){ "TZ=UTC", NULL },
                        G_SPAWN_SEARCH_PATH | G_SPAWN_STDERR_TO_DEV_NULL, NULL, NULL, &out, NULL, &status,
                        NULL));
        if (status != 0)
                return g_strdup("invalid");

        matches = g_string_new(NULL);
        lines = g_strsplit(out, "\n", -1);
        for (char **line = lines; *line; line++)
                if ((strstr(*line, "Next elapse") || strchr(*line, '#')) && !strstr(*line, "never"))
                        g_string_append_printf(matches, "%.19s, ", strchr(*line, ':') + strlen(": Mon "));
        return g_string_free(matches, false);
}

static void cut_at_2038(char *matches) {
        for (char *match = matches; g_ascii_isdigit(*match); match += strlen("2038-01-01 00:00:00, "))
                if (strcmp(match, "2038") > 0) {
                        *match = 0;
                        return;
                }
}

static void compare(const char *text, const char *base) {
        g_autofree char *program = g_find_program_in_path("systemd-analyze"), *ours = NULL, *theirs = NULL;

        if (!program) {
                g_test_skip("needs the package systemd");
                return;
        }
        ours = our_matches(text, instant(base));
        theirs = systemd_matches(text, instant(base));
        if (sizeof(time_t) < 8) { /* systemd knows no time after January 2038 */
                if (strcmp(base, "2038") > 0)
                        return;
                cut_at_2038(ours);
                cut_at_2038(theirs);
        }
        if (strcmp(ours, theirs) != 0) {
                g_test_message("\"%s\" after %s: %s but systemd: %s", text, base, ours, theirs);
                g_test_fail();
        }
}

static void test_forms_agree_with_systemd(void) {
        g_auto(GStrv) texts = g_strsplit(
                        "minutely|hourly|Daily|weekly Asia/Tokyo|monthly "
                        "utc|quarterly|semiannually|yearly|annually|"
                        "Sun 02:00 Europe/Berlin|mon..FRI 2:0|Tuesday,Thu-Sat|Fri, 9:15|Fri *-*-13|Sun "
                        "UTC|*-02-29|"
                        "*-02-30|*-31|28-3-1|99-1-1|2030/7-1-1|27..29-6-1|*-*~1|*-2~3|Sun *-*~7/1 "
                        "1:00|*~2..7/2|"
                        "*-*~*|Tue *-*-8..14 18:00 America/Los_Angeles|*:0/20|8..18/4:30|*:*:*|1:2:3.5/7.25|"
                        "1:2:10..12|@1900000000|2199-12-31 23:59:59|3:00 Asia/Kathmandu|3:00 Etc/GMT+5|Mon  "
                        "4:00|"
                        "1..2/5:00||UTC|Sun 2|Sun "
                        "2am|24:00|1:60|1:1:60|*-13-1|*-*-0|*-*~29|*~*-1|Fri..Mon|Mon..|Mond|"
                        "5..3:00|1/0:00|20/5:00|1,:00|*,1:00|1:2:3:4|2200-1-1|1969-1-1|0 2 * *|daily "
                        "2:00|weekly 2:00|"
                        "2:00 Sun|2:00 Europe|2:00 Europe/Atlantis|2:00 UTC+2|2:00 +02:00|2:00 "
                        "/etc/localtime|"
                        "2:00 Europe/../UTC|2:00 tzdata.zi|99999999999999999999:00",
                        "|", -1);

        for (char **text = texts; *text; text++)
                compare(*text, "2027-01-30T12:34:56Z");
}

static void test_clock_changes_agree_with_systemd(void) {
        compare("Sun 02:00 Europe/Berlin", "2027-03-10T00:00:00Z");
        compare("02:30 Europe/Berlin", "2027-10-28T00:00:00Z");
        compare("*:0/30 Europe/Berlin", "2027-03-27T23:00:00Z");
        compare("*:0/30 Europe/Berlin", "2027-10-30T23:00:00Z");
        compare("02:30 America/New_York", "2027-03-11T00:00:00Z");
        compare("01:30 America/New_York", "2027-11-04T00:00:00Z");
        compare("daily America/Santiago", "2022-09-08T00:00:00Z");
        compare("04:00 Australia/Lord_Howe", "2027-09-30T00:00:00Z");
        compare("monthly Europe/Berlin", "2050-01-01T00:00:00Z");
}

static void test_combinations_agree_with_systemd(void) {
        static const char *const choices[][4] = {
                { "", "Mon ", "Tue..Thu,Sun ", "Sat,Sun " },
                { "", "*-", "2028-", "2027..2035/3-" },
                { "*", "2", "1..12/5", "3..10,12" }, /* systemd 252 fails on "1/5" in some zones */
                { "-* ", "-29,31 ", "~1..9 ", "-3..20/4 " },
                { "12", "5,23", "6..20/7", "0" },
                { ":0", ":59:59", ":10,40", ":5:0/30" },
                { "", " Europe/London", " Australia/Sydney", " America/St_Johns" },
        };
        g_autoptr(GRand) random = g_rand_new_with_seed(1);

        for (int n = g_getenv("QUPTIME_LONG") ? 1000 : 40; n > 0; n--) {
                g_autoptr(GString) text = g_string_new(NULL);

                for (size_t i = 0; i < G_N_ELEMENTS(choices); i++)
                        g_string_append(text, choices[i][g_rand_int_range(random, 0, 4)]);
                compare(text->str, "2027-02-27T22:00:00Z");
        }
}

/* A master that starts during the repeated hour must not find a match that the previous master did not. */
static void test_repeated_time_matches_once(void) {
        _cleanup_(calendar_freep) Calendar *calendar = NULL;
        g_autofree char *next = NULL;

        g_assert_cmpint(calendar_new("02:30 Europe/Berlin", &calendar, NULL), ==, 0);
        next = calendar_format(calendar, calendar_next(calendar, instant("2027-10-31T02:10:00+01:00")));
        g_assert_cmpstr(next, ==, "Mon 2027-11-01 02:30:00 CET");
}

static void test_cron_times(void) {
        static const struct {
                const char *line, *times; /* the first three after Friday, 2027-01-01 00:00 UTC */
        } cases[] = {
                { "0 3 * * 1", "01-04 03:00, 01-11 03:00, 01-18 03:00" },
                { " 00\t03  *  * MON ", "01-04 03:00, 01-11 03:00, 01-18 03:00" },
                { "*/25 * * * *", "01-01 00:25, 01-01 00:50, 01-01 01:00" },
                { "*/90 * * * *", "01-01 01:00, 01-01 02:00, 01-01 03:00" },
                { "5/20 0 * * *", "01-01 00:05, 01-01 00:25, 01-01 00:45" },
                { "23 0-23/12,5 * * *", "01-01 00:23, 01-01 05:23, 01-01 12:23" },
                { "30 4 2,5 * 5", "01-01 04:30, 01-02 04:30, 01-05 04:30" },  /* either day field */
                { "0 1 1-31 * 1", "01-01 01:00, 01-02 01:00, 01-03 01:00" },  /* likewise */
                { "0 1 */2 * 1", "01-11 01:00, 01-25 01:00, 02-01 01:00" },   /* both */
                { "0 1 1-9 * */7", "01-03 01:00, 02-07 01:00, 03-07 01:00" }, /* both */
                { "0 1 30 2 1", "02-01 01:00, 02-08 01:00, 02-15 01:00" },
                { "0 1 ? * 7", "01-03 01:00, 01-10 01:00, 01-17 01:00" },
                { "0 1 * * sat-sun", "01-02 01:00, 01-03 01:00, 01-09 01:00" },
                { "0 1 * * 0-1", "01-03 01:00, 01-04 01:00, 01-10 01:00" },
                { "0 0 31 Feb-May,dec *", "03-31 00:00, 05-31 00:00, 12-31 00:00" },
                { "0 0 1 */5 *", "06-01 00:00, 11-01 00:00, 01-01 00:00" },
                { "@hourly", "01-01 01:00, 01-01 02:00, 01-01 03:00" },
                { "@weekly", "01-03 00:00, 01-10 00:00, 01-17 00:00" },
                { "@daily Asia/Tokyo", "01-01 15:00, 01-02 15:00, 01-03 15:00" },
                { "CRON_TZ=Europe/Berlin 0 2 1 3-5 *", "03-01 01:00, 04-01 00:00, 05-01 00:00" },
                { "TZ=Europe/Berlin @monthly", "01-31 23:00, 02-28 23:00, 03-31 22:00" },
                /* Berlin changes its clocks at 01:00 UTC */
                { "15,45 2 28,29 3 * Europe/Berlin", "03-28 01:00, 03-29 00:15, 03-29 00:45" },
                { "*/30 2 28,29 3 * Europe/Berlin", "03-29 00:00, 03-29 00:30, 03-28 00:00" },
                { "*/45 2 31 10 * Europe/Berlin", "10-31 00:00, 10-31 00:45, 10-31 01:00" },
                { "30 */2 31 10 * Europe/Berlin", "10-30 22:30, 10-31 00:30, 10-31 01:30" },
                { "30 2,3 31 10 * Europe/Berlin", "10-31 00:30, 10-31 02:30, 10-31 01:30" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(calendar_freep) Calendar *calendar = NULL;
                g_autoptr(GString) times = g_string_new(NULL);
                usec_t next = instant("2027-01-01T00:00:00Z");

                g_assert_cmpint(calendar_new(cases[i].line, &calendar, NULL), ==, 0);
                for (int n = 0; calendar && n < 3; n++) {
                        g_autofree char *text = NULL;

                        next = calendar_next(calendar, next);
                        text = usec_to_rfc3339(next, /* without_fraction= */ true);
                        g_string_append_printf(times, "%s%.5s %.5s", n > 0 ? ", " : "", text + 5, text + 11);
                }
                g_assert_cmpstr(times->str, ==, cases[i].times);
        }
}

static void test_cron_mistakes(void) {
        static const char *const cases[][2] = {
                { "60 * * * *", "The minute" },
                { "*/0 * * * *", "The minute" },
                { "1,,2 * * * *", "The minute" },
                { "0 22-6 * * *", "The hour" },
                { "0 0 L * *", "The day of the month" },
                { "0 0 0 * *", "The day of the month" },
                { "0 0 * 13 *", "The month" },
                { "0 0 * * 8", "The day of the week" },
                { "0 0 * * 5#2", "The day of the week" },
                { "0 0 3 * * *", "five fields" },
                { "0 3 * * * /usr/bin/backup", "five fields" },
                { "0 3 * * * root backup", "five fields" },
                { "CRON_TZ=UTC 0 3 * * * UTC", "five fields" },
                { "0 3 * * * Mars/Tharsis", "time zone" },
                { "@reboot", "@daily" },
                { "0 3 * *", "cron line" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *message = NULL;
                Calendar *calendar = NULL;

                g_assert_cmpint(calendar_new(cases[i][0], &calendar, &message), ==,
                                g_str_equal(cases[i][1], "time zone") ? -ENOENT : -EINVAL);
                if (!strstr(message ?: "", cases[i][1]))
                        g_test_fail_printf("%s: %s", cases[i][0], message);
        }
}

/* Former records have these texts beside the lines. With other texts, a line would count as stale. */
static void test_cron_expressions_never_change(void) {
        static const char *const cases[][2] = {
                { "* * * * *", "*-*-* *:*" },
                { "*/20 8-18,22 * jan,feb 1-5 UTC", "Mon,Tue,Wed,Thu,Fri *-1..2-* 8..18,22:0,20,40 UTC" },
                { "30 4 1,15 * 5,0", "Fri,Sun *-*-* 4:30" },
                { "TZ=Europe/Berlin @monthly", "*-*-1 0:0 Europe/Berlin" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(cron_times_done) CronTimes times = {};
                g_autofree char *message = NULL;

                g_assert_true(cron_is_line(cases[i][0]));
                g_assert_cmpint(cron_translate(cases[i][0], &times, &message), >=, 0);
                g_assert_cmpstr(times.expression, ==, cases[i][1]);
        }
        g_assert_false(cron_is_line("Sun 02:00 UTC"));
        g_assert_false(cron_is_line("@1800000000"));
}

/* time_t may have 32 bits. */
static void test_after_2038(void) {
        g_autofree char *matches = our_matches("Wed *-02-29 3:14", instant("2030-01-01T00:00:00Z"));

        g_assert_cmpstr(matches, ==,
                        "2040-02-29 03:14:00, 2068-02-29 03:14:00, 2096-02-29 03:14:00, 2108-02-29 "
                        "03:14:00, "
                        "2136-02-29 03:14:00, 2164-02-29 03:14:00, 2192-02-29 03:14:00, ");
}

static void test_limits(void) {
        _cleanup_(calendar_freep) Calendar *skipped = NULL, *longest = NULL;
        g_autofree char *text = g_strdup_printf("%0*d:00", CALENDAR_MAX_BYTES - 2, 1);

        g_assert_cmpint(calendar_new("Sun *-3~7/1 2:*:0/0.000001 Europe/Berlin", &skipped, NULL), ==, 0);
        g_assert_cmpuint(calendar_next(skipped, instant("2027-01-01T00:00:00Z")), ==, USEC_INFINITY);
        g_assert_cmpint(calendar_new(text, &longest, NULL), ==, -EINVAL);
        g_assert_cmpint(calendar_new(text + 1, &longest, NULL), ==, 0);
        g_assert_cmpuint(calendar_next(longest, USEC_INFINITY), ==, USEC_INFINITY);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        skip_program_without_tzdata();
        g_test_set_nonfatal_assertions();
        g_test_add_func("/calendar/forms-agree-with-systemd", test_forms_agree_with_systemd);
        g_test_add_func("/calendar/clock-changes-agree-with-systemd", test_clock_changes_agree_with_systemd);
        g_test_add_func("/calendar/combinations-agree-with-systemd", test_combinations_agree_with_systemd);
        g_test_add_func("/calendar/repeated-time-matches-once", test_repeated_time_matches_once);
        g_test_add_func("/calendar/cron/times", test_cron_times);
        g_test_add_func("/calendar/cron/mistakes", test_cron_mistakes);
        g_test_add_func("/calendar/cron/expressions-never-change", test_cron_expressions_never_change);
        g_test_add_func("/calendar/after-2038", test_after_2038);
        g_test_add_func("/calendar/limits", test_limits);
        return g_test_run();
}
