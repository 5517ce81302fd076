/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <errno.h>

#include "../../time-zones.h"
#include "base/timestamp.h"

#define NOW 1793707200 /* Tue 2026-11-03 12:00:00 UTC, 13:00 in Berlin */

static void test_accepted(void) {
        static const char *const cases[][2] = {
                { "now", "2026-11-03 12:00:00" },
                { "today", "2026-11-02 23:00:00" },
                { "yesterday", "2026-11-01 23:00:00" },
                { "tomorrow UTC", "2026-11-04 00:00:00" },
                { "yesterday Pacific/Auckland", "2026-11-02 11:00:00" },
                { "-2h", "2026-11-03 10:00:00" },
                { "-1.5h", "2026-11-03 10:30:00" },
                { "-90", "2026-11-03 11:58:30" },
                { "+3h30min", "2026-11-03 15:30:00" },
                { "2 days 1h ago", "2026-11-01 11:00:00" },
                { "1M ago", "2026-10-04 01:30:00" },
                { "5m left", "2026-11-03 12:05:00" },
                { "@1793678400", "2026-11-03 04:00:00" },
                { "2026-10-01", "2026-09-30 22:00:00" },
                { "26-10-1 4:05", "2026-10-01 02:05:00" },
                { "Thu 2026-10-01 04:05:06.789", "2026-10-01 02:05:06" },
                { "thursday 2026-10-01 UTC", "2026-10-01 00:00:00" },
                { "04:00", "2026-11-03 03:00:00" },
                { "2026-10-25 02:30", "2026-10-25 00:30:00" }, /* occurs twice */
                { "2026-10-25 02:30 CET", "2026-10-25 01:30:00" },
                { "2026-10-25 02:30 CEST", "2026-10-25 00:30:00" },
                { "2026-09-06 America/Santiago", "2026-09-06 04:00:00" }, /* has no midnight */
                { "2026-10-01T04:00:00Z", "2026-10-01 04:00:00" },
                { "2026-10-01T04:00-05:30", "2026-10-01 09:30:00" },
                { "2026-10-01 04:00:00 +02", "2026-10-01 02:00:00" },
        };
        g_autoptr(GTimeZone) zone = zone_from_name("Europe/Berlin");

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autoptr(GDateTime) time = NULL;
                g_autofree char *text = NULL;
                int64_t instant = 0;

                g_test_message("%s", cases[i][0]);
                g_assert_cmpint(timestamp_parse(cases[i][0], zone, NOW, &instant), ==, 0);
                time = g_date_time_new_from_unix_utc(instant);
                text = g_date_time_format(time, "%F %T");
                g_assert_cmpstr(text, ==, cases[i][1]);
        }
}

static void test_rejected(void) {
        static const char *const invalid[] = { "", "-", "2h", "-2x", "-1..5h", "ago", "last night",
                "2026-11", "2026-02-30", "2026-13-01", "24:00", "4", "Mon 2026-11-03",
                "2026-11-03 04:00 Mars/Base", "2026-11-03T", "2026-11-03 04:00+", "99999999999-01-01" };
        static const char *const too_far[] = { "-100y", "+9000y", "@99999999999999999999", "1969-12-31" };
        g_autoptr(GTimeZone) zone = zone_from_name("UTC");
        int64_t instant;

        for (size_t i = 0; i < G_N_ELEMENTS(invalid); i++)
                g_assert_cmpint(timestamp_parse(invalid[i], zone, NOW, &instant), ==, -EINVAL);
        for (size_t i = 0; i < G_N_ELEMENTS(too_far); i++)
                g_assert_cmpint(timestamp_parse(too_far[i], zone, NOW, &instant), ==, -ERANGE);
}

static void test_two_readings(void) {
        static const char *const cases[][2] = {
                { "tomorrow 08:00-10:00", "range" },
                { "22:00-02:00", "range" },
                { "8:00 -10", "range" },
                { "2026-11-03 08:00-10:00", "range" },
                { "+30", "seconds" },
                { "-1h30", "seconds" },
                { "2 ago", "seconds" },
                { "+5M", "months" },
                { "03-11-26 08:00", "four digits" },
                { "2026-10-25 02:30", "twice" },
                { "2026-11-01 01:30 America/New_York", "twice" },
                { "2026-10-25 02:30 CEST" },
                { "2026-10-25 02:30+01:00" },
                { "2026-10-25 03:00" },
                { "2026-11-03T08:00-05:00" },
                { "2026-11-03 08:00:00-05:00" },
                { "08:00 -0500" },
                { "Tue 2026-11-03" },
                { "+1h30min" },
                { "+0" },
                { "3 months ago" },
                { "@1792888200" },
                { "now" },
        };
        g_autoptr(GTimeZone) zone = zone_from_name("Europe/Berlin");

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                const char *doubt;
                int64_t instant;

                g_test_message("%s", cases[i][0]);
                g_assert_cmpint(timestamp_parse(cases[i][0], zone, NOW, &instant), ==, 0);
                doubt = timestamp_doubt(cases[i][0], zone, instant);
                if (cases[i][1])
                        g_assert_nonnull(strstr(doubt ?: "", cases[i][1]));
                else
                        g_assert_cmpstr(doubt, ==, NULL);
        }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        skip_program_without_tzdata();
        g_test_add_func("/base/timestamp/accepted", test_accepted);
        g_test_add_func("/base/timestamp/rejected", test_rejected);
        g_test_add_func("/base/timestamp/two-readings", test_two_readings);
        return g_test_run();
}
