/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Recurrences that take turns, or end for good. In Berlin, the clocks change on 2027-03-28 and
 * 2027-10-31. */

#include <errno.h>
#include <glib.h>

#include "../../time-zones.h"
#include "base/recurrence.h"

constexpr usec_t HOUR = USEC_PER_HOUR;
constexpr usec_t WEEK = 7 * USEC_PER_DAY;

static usec_t instant(const char *text) {
        usec_t usec = 0;

        g_assert_cmpint(usec_from_rfc3339(text, &usec), ==, 0);
        return usec;
}

static Calendar *calendar_of(const char *text) {
        Calendar *calendar = nullptr;

        g_assert_cmpint(calendar_new(text, &calendar, nullptr), ==, 0);
        return calendar;
}

static Recurrence hours_of(const Calendar *calendar, usec_t length, const char *turn) {
        return recurrence_in_turn(recurrence_of_hours(calendar, length), turn_of(turn));
}

static void assert_period(const Calendar *calendar, Occurrence period, const char *expected) {
        g_autofree char *start = calendar_format(calendar, period.start);
        g_autofree char *end = calendar_format(calendar, period.end);
        g_autofree char *text = g_strdup_printf("%s to %s", start, end);

        g_assert_cmpstr(occurrence_exists(period) ? text : "none", ==, expected);
}

static void test_text(void) {
        static const char *const invalid[] = { "", "1", "1/", "/2", "1/2/3", "1 / 2", " 1/2", "1/2w", "-1/2",
                "1/+2", "even" };
        static const char *const out_of_range[] = { "0/2", "3/2", "1/1", "1/0", "1/13", "4294967297/2",
                "1/99999999999999999999999" };
        WeekTurn turn = {};

        for (size_t i = 0; i < G_N_ELEMENTS(invalid); i++)
                g_assert_cmpint(turn_from_string(invalid[i], &turn), ==, -EINVAL);
        for (size_t i = 0; i < G_N_ELEMENTS(out_of_range); i++)
                g_assert_cmpint(turn_from_string(out_of_range[i], &turn), ==, -ERANGE);
        g_assert_cmpint(turn_from_string("11/12", &turn), ==, 0);
        g_assert_cmpuint(turn.number, ==, 11);
        g_assert_cmpuint(turn.n_weeks, ==, 12);
        g_assert_cmpuint(turn_of("3/2").n_weeks, ==, 0);
        g_assert_cmpuint(turn_of(nullptr).n_weeks, ==, 0);
}

static void test_periods(void) {
        static const struct {
                const char *hours;
                usec_t length;
                const char *turn, *now, *expected;
        } cases[] = {
                /* the first Monday, and the week before it */
                { "Mon UTC", WEEK, "1/5", "2023-12-20T00:00:00Z",
                                "Mon 2024-01-01 00:00:00 UTC to Mon 2024-01-08 00:00:00 UTC" },
                { "Mon UTC", WEEK, "5/5", "2023-12-20T00:00:00Z",
                                "Mon 2023-12-25 00:00:00 UTC to Mon 2024-01-01 00:00:00 UTC" },
                /* ISO weeks 53 and 1 */
                { "Mon 08:00 Europe/Berlin", WEEK, "1/2", "2027-01-01T00:00:00Z",
                                "Mon 2026-12-28 08:00:00 CET to Mon 2027-01-04 08:00:00 CET" },
                { "Mon 08:00 Europe/Berlin", WEEK, "2/2", "2027-01-01T00:00:00Z",
                                "Mon 2027-01-04 08:00:00 CET to Mon 2027-01-11 08:00:00 CET" },
                /* A period belongs to the week of its start, and lasts into the next one. */
                { "Fri 17:00 UTC", WEEK, "2/2", "2027-01-13T00:00:00Z",
                                "Fri 2027-01-08 17:00:00 UTC to Fri 2027-01-15 17:00:00 UTC" },
                { "22:00 UTC", 8 * HOUR, "2/2", "2027-01-11T05:59:59Z",
                                "Sun 2027-01-10 22:00:00 UTC to Mon 2027-01-11 06:00:00 UTC" },
                { "22:00 UTC", 8 * HOUR, "2/2", "2027-01-11T06:00:00Z",
                                "Mon 2027-01-18 22:00:00 UTC to Tue 2027-01-19 06:00:00 UTC" },
                /* In UTC, these start on a Sunday and on a Monday. */
                { "Mon 08:00 Pacific/Auckland", HOUR, "2/2", "2027-01-01T00:00:00Z",
                                "Mon 2027-01-04 08:00:00 NZDT to Mon 2027-01-04 09:00:00 NZDT" },
                { "Sun 20:00 America/New_York", HOUR, "2/2", "2027-01-01T00:00:00Z",
                                "Sun 2027-01-10 20:00:00 EST to Sun 2027-01-10 21:00:00 EST" },
                /* The first instant of the week counts, also after a jump over millions of matches. */
                { "*:*:* Europe/Berlin", USEC_PER_SEC, "1/12", "2027-01-05T00:00:00Z",
                                "Mon 2027-03-22 00:00:00 CET to Mon 2027-03-22 00:00:01 CET" },
                /* summer time */
                { "Mon 08:00 Europe/Berlin", WEEK, "2/2", "2027-03-28T00:00:00Z",
                                "Mon 2027-03-29 08:00:00 CEST to Mon 2027-04-05 08:00:00 CEST" },
                { "Mon 08:00 Europe/Berlin", WEEK, "2/2", "2027-11-01T06:30:00Z",
                                "Mon 2027-10-25 08:00:00 CEST to Mon 2027-11-01 08:00:00 CET" },
                { "0 8 * * 1 Europe/Berlin", WEEK, "1/2", "2027-11-01T06:30:00Z",
                                "Mon 2027-11-01 08:00:00 CET to Mon 2027-11-08 08:00:00 CET" },
                { "2027-01-04/14 08:00 UTC", WEEK, "1/2", "2027-01-01T00:00:00Z", "none" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(calendar_freep) Calendar *calendar = calendar_of(cases[i].hours);
                const Recurrence hours = hours_of(calendar, cases[i].length, cases[i].turn);

                assert_period(calendar, recurrence_at(&hours, instant(cases[i].now)), cases[i].expected);
        }
}

/* For twelve years, with two of 53 weeks, each turn starts when the one before it ends. After the clocks
 * have advanced, a week of 168 hours overlaps the next one by an hour. */
static void test_strict_rotation(void) {
        static const char *const turns[] = { "1/3", "2/3", "3/3" };
        _cleanup_(calendar_freep) Calendar *calendar = calendar_of("Mon 08:00 Europe/Berlin");
        usec_t end = instant("2024-01-01T07:00:00Z");
        unsigned n_overlaps = 0;

        for (unsigned week = 0; week < 12 * 52; week++) {
                const Recurrence hours = hours_of(calendar, WEEK, turns[week % 3]);
                const Occurrence period = recurrence_at(&hours, end);

                g_assert_true(period.start == end || period.start + HOUR == end);
                n_overlaps += period.start != end;
                end = period.end;
        }
        g_assert_cmpuint(n_overlaps, ==, 12);
}

static void test_last(void) {
        static const char *const cases[][3] = {
                { "Mon 08:00 UTC", "", "none" },
                { "Mon 02-29 08:00 UTC", "1/3", "none" },
                { "2026-01-04 08:00 UTC", "", "none" },
                { "2027-01-04/14 08:00 UTC", "",
                                "Mon 2027-01-18 08:00:00 UTC to Mon 2027-01-18 09:00:00 UTC" },
                { "2026-12-31 23:30 UTC", "", "Thu 2026-12-31 23:30:00 UTC to Fri 2027-01-01 00:30:00 UTC" },
                { "2027..2030-*-* *:*:* UTC", "",
                                "Tue 2030-12-31 23:59:59 UTC to Wed 2031-01-01 00:59:59 UTC" },
                { "2027-01-* 08:00 UTC", "2/2",
                                "Sun 2027-01-24 08:00:00 UTC to Sun 2027-01-24 09:00:00 UTC" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(calendar_freep) Calendar *calendar = calendar_of(cases[i][0]);
                const Recurrence hours = hours_of(calendar, HOUR, cases[i][1]);

                assert_period(calendar, recurrence_last(&hours, instant("2027-01-01T00:00:00Z")),
                                cases[i][2]);
        }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        skip_program_without_tzdata();
        g_test_add_func("/turns/text", test_text);
        g_test_add_func("/turns/periods", test_periods);
        g_test_add_func("/turns/strict-rotation", test_strict_rotation);
        g_test_add_func("/turns/last", test_last);
        return g_test_run();
}
