/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* In Berlin, the clocks advance from 02:00 to 03:00 on 2027-03-28, and go back from 03:00 to 02:00 on
 * 2027-10-31. On Lord Howe Island, they go back by half an hour on 2027-04-04. */

#include <glib.h>

#include "../../time-zones.h"
#include "base/recurrence.h"

#define MINUTE USEC_PER_MINUTE
#define HOUR USEC_PER_HOUR

typedef Recurrence (*constructor_t)(const Calendar *calendar, usec_t length);

typedef struct Case {
        const char *schedule; /* in Berlin */
        usec_t length;
        const char *now, *start, *end; /* in 2027 */
} Case;

static usec_t instant(const char *text) {
        g_autofree char *full = g_strdup_printf("2027-%.11s:00%s", text, text + 11);
        g_autoptr(GDateTime) time = g_date_time_new_from_iso8601(full, NULL);

        return (usec_t) g_date_time_to_unix(time) * USEC_PER_SEC;
}

static Calendar *calendar_in(const char *schedule, const char *zone) {
        g_autofree char *text = g_strjoin(" ", schedule, zone, NULL);
        Calendar *calendar = NULL;

        g_assert_cmpint(calendar_new(text, &calendar, NULL), ==, 0);
        return calendar;
}

static void assert_cases(constructor_t make, const Case *cases, size_t n) {
        for (size_t i = 0; i < n; i++) {
                _cleanup_(calendar_freep) Calendar *calendar =
                                calendar_in(cases[i].schedule, "Europe/Berlin");
                const Recurrence recurrence = make(calendar, cases[i].length);
                const Occurrence found = recurrence_at(&recurrence, instant(cases[i].now));

                g_test_message("%s at %s", cases[i].schedule, cases[i].now);
                g_assert_cmpuint(found.start, ==, instant(cases[i].start));
                g_assert_cmpuint(found.end, ==, instant(cases[i].end));
        }
}

static void test_later_end(void) {
        static const Case cases[] = {
                { "20:00", 11 * HOUR, "01-15T20:00+01", "01-15T20:00+01", "01-16T07:00+01" },
                { "20:00", 11 * HOUR, "01-16T07:00+01", "01-16T20:00+01", "01-17T07:00+01" },
                { "20:00", 11 * HOUR, "03-28T07:30+02", "03-27T20:00+01", "03-28T08:00+02" },
                { "20:00", 11 * HOUR, "10-31T06:59+01", "10-30T20:00+02", "10-31T07:00+01" },
                { "20:00", 11 * HOUR, "10-31T07:00+01", "10-31T20:00+01", "11-01T07:00+01" },
                { "Fri 18:00", 62 * HOUR, "11-01T07:30+01", "10-29T18:00+02", "11-01T08:00+01" },
                { "02:00", HOUR, "10-31T02:30+01", "10-31T02:00+02", "10-31T03:00+01" },
                /* The clocks show the end twice. The period does not begin again. */
                { "02:30", 15 * MINUTE, "10-31T02:40+02", "10-31T02:30+02", "10-31T02:45+02" },
                { "02:30", 15 * MINUTE, "10-31T02:40+01", "11-01T02:30+01", "11-01T02:45+01" },
                { "22:30", 4 * HOUR, "10-31T02:10+01", "10-31T22:30+01", "11-01T02:30+01" },
                { "*:0/10", 2 * MINUTE, "10-31T02:51+02", "10-31T02:50+02", "10-31T02:52+02" },
                { "*:0/10", 2 * MINUTE, "10-31T02:11+01", "10-31T03:00+01", "10-31T03:02+01" },
                { "*/10 * * * *", 2 * MINUTE, "10-31T02:11+01", "10-31T02:10+01", "10-31T02:12+01" },
        };

        assert_cases(recurrence_of_window, cases, G_N_ELEMENTS(cases));
        assert_cases(recurrence_of_hours, cases, G_N_ELEMENTS(cases));
}

static void test_window_is_cautious(void) {
        static const Case cases[] = {
                { "02:30", HOUR, "03-28T00:00+01", "03-29T02:30+02", "03-29T03:30+02" },
                { "30 2 * * *", HOUR, "03-28T00:00+01", "03-28T03:00+02", "03-28T04:00+02" },
                { "02:55", 10 * MINUTE, "10-31T02:55+02", "10-31T02:55+02", "10-31T02:05+01" },
                { "02:55", 10 * MINUTE, "10-31T02:05+01", "11-01T02:55+01", "11-01T03:05+01" },
        };

        assert_cases(recurrence_of_window, cases, G_N_ELEMENTS(cases));
}

static void test_hours_are_seamless(void) {
        static const Case cases[] = {
                { "02:30", HOUR, "03-28T00:00+01", "03-28T03:00+02", "03-28T04:00+02" },
                { "02:30", 30 * MINUTE, "10-31T02:15+01", "10-31T02:30+02", "10-31T03:00+01" },
        };

        assert_cases(recurrence_of_hours, cases, G_N_ELEMENTS(cases));
}

static void test_last_occurrence(void) {
        _cleanup_(calendar_freep) Calendar *calendar = calendar_in("2027-10-30 20:00", "Europe/Berlin");
        const Recurrence once = recurrence_of_window(calendar, 11 * HOUR);

        g_assert_true(occurrence_exists(recurrence_at(&once, 0)));
        g_assert_true(occurrence_exists(recurrence_at(&once, instant("10-31T06:59+01"))));
        g_assert_false(occurrence_exists(recurrence_at(&once, instant("10-31T07:00+01"))));
        g_assert_false(occurrence_exists(recurrence_at(&once, USEC_INFINITY)));
}

/* recurrence_at() jumps to its answer. This walks through all occurrences instead. */
static void assert_at_agrees_with_walk(const Recurrence *recurrence, usec_t change) {
        Occurrence first = recurrence_after(recurrence, change - recurrence->length - 6 * HOUR);

        for (usec_t now = change - 3 * HOUR; now < change + recurrence->length + 3 * HOUR;
                        now += 5 * MINUTE) {
                while (first.end <= now)
                        first = recurrence_after(recurrence, first.start);
                g_assert_cmpuint(recurrence_at(recurrence, now).start, ==, first.start);
        }
}

static void test_every_instant(void) {
        static const char *const changes[][2] = { { "Europe/Berlin", "03-28T03:00+02" },
                { "Europe/Berlin", "10-31T02:00+01" }, { "Australia/Lord_Howe", "04-04T02:00+11" } };
        static const char *const schedules[] = { "02:00", "02:30", "01:55", "20:00", "*:5/10", "hourly",
                "25,55 * * * *", "0-10 * * * *", "30 2 * * *" };
        static const usec_t lengths[] = { 2 * MINUTE, 15 * MINUTE, 45 * MINUTE, HOUR, 390 * MINUTE,
                24 * HOUR };

        for (size_t c = 0; c < G_N_ELEMENTS(changes); c++)
                for (size_t s = 0; s < G_N_ELEMENTS(schedules); s++) {
                        _cleanup_(calendar_freep) Calendar *calendar =
                                        calendar_in(schedules[s], changes[c][0]);

                        for (size_t i = 0; i < G_N_ELEMENTS(lengths); i++) {
                                const Recurrence window = recurrence_of_window(calendar, lengths[i]);
                                const Recurrence hours = recurrence_of_hours(calendar, lengths[i]);

                                assert_at_agrees_with_walk(&window, instant(changes[c][1]));
                                assert_at_agrees_with_walk(&hours, instant(changes[c][1]));
                        }
                }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        skip_program_without_tzdata();

        g_test_add_func("/recurrence/later-end", test_later_end);
        g_test_add_func("/recurrence/window-is-cautious", test_window_is_cautious);
        g_test_add_func("/recurrence/hours-are-seamless", test_hours_are_seamless);
        g_test_add_func("/recurrence/last-occurrence", test_last_occurrence);
        g_test_add_func("/recurrence/every-instant", test_every_instant);
        return g_test_run();
}
