/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The nights: the website, or the twelve checks of the rack, fail a share of their requests at random. Then
 * they are repaired, or stop answering first. There are always three levels. */

#include "judge.h"

#define N_TAKES 2 /* they differ only by chance */
#define OUTAGE MINUTES(18)

static const int percents[] = { 5, 10, 20, 33, 50, 65, 80, 95 };

typedef struct Course {
        const char *name;
        int flaky_for;
        Fact site_then, rack_then; /* for OUTAGE */
        int check_delay;
} Course;

static const Course courses[] = {
        { "repair", MINUTES(120) },
        { "refusal", MINUTES(120), SITE_REFUSES, RACK_FAILS },
        { "hang", MINUTES(120), SITE_HANGS, RACK_HANGS },
        { "short", MINUTES(6) },
        { "short+delay", MINUTES(6), .check_delay = MINUTES(15) },
};

typedef struct Night {
        const Course *course;
        int percent;
        bool times_out, is_of_rack, has_three_nodes;
        unsigned take;
} Night;

static Night night_of(unsigned number) {
        Night night;

        night.course = &courses[take_digit(&number, G_N_ELEMENTS(courses))];
        night.percent = percents[take_digit(&number, G_N_ELEMENTS(percents))];
        night.times_out = take_digit(&number, 2);
        night.is_of_rack = take_digit(&number, 2);
        night.has_three_nodes = take_digit(&number, 2);
        night.take = number;
        return night;
}

unsigned night_count(void) {
        return G_N_ELEMENTS(courses) * G_N_ELEMENTS(percents) * 2 * 2 * 2 * N_TAKES;
}

void night_name(Day *day, unsigned number) {
        const Night night = night_of(number);

        day->n_nodes = night.has_three_nodes ? 3 : 1;
        day->n_levels = N_LEVELS;
        day->percent = night.percent;
        day->times_out = night.times_out;
        day->check_delay = night.course->check_delay;
        (void) g_snprintf(day->name, sizeof day->name, "night/%s/%s/%d-%s/%s/%u",
                        night.has_three_nodes ? "three" : "one", night.is_of_rack ? "rack" : "site",
                        night.percent, night.times_out ? "timeouts" : "errors", night.course->name,
                        night.take + 1);
}

static void add_fact(Day *day, Fact fact, int lasts) {
        for (int i = 0; i < lasts; i++)
                day->facts[day->end++] = fact;
}

void night_write(Day *day, unsigned number, int start) {
        const Night night = night_of(number);
        const Course *course = night.course;

        day->end = start;
        add_fact(day, night.is_of_rack ? RACK_IS_FLAKY : SITE_IS_FLAKY, course->flaky_for);
        if (course->site_then)
                add_fact(day, night.is_of_rack ? course->rack_then : course->site_then, OUTAGE);
}
