/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The twins: each serious event follows each lesser trouble, which a person has handled in each way. The
 * event is also played alone, and worse.c compares the two plays. There are always three levels. */

#include "judge.h"

#define BEYOND_ALL_DELAYS FROM_TO(0, 18)

static const struct {
        const char *name;
        SeriousEvent event;
} events[] = {
        { "database", { SERVER, { BEYOND_ALL_DELAYS, .finding = DATABASE_FINDING } } },
        { "flapping-database", { SERVER, { FROM_TO(0, 4), .finding = DATABASE_FINDING, .every = MINUTES(5),
                                                         .times = 9 } } },
        { "full-disk", { SERVER, { BEYOND_ALL_DELAYS, .finding = DISK_FINDING } } },
        { "power-cut", { SERVER, { FROM_TO(0, 38), .server = SERVER_IS_DEAD } } },
        { "refusal", { WEBSITE, { BEYOND_ALL_DELAYS, SITE_REFUSES } } },
        { "hang", { WEBSITE, { BEYOND_ALL_DELAYS, SITE_HANGS } } },
        { "dead-rack", { RACK, { BEYOND_ALL_DELAYS, RACK_HANGS } } },
        { "failed-job", { JOB, { BEYOND_ALL_DELAYS, JOB_FAILED } } },
};

typedef struct Trouble {
        const char *name;
        int acknowledged_at, lead; /* lead: until the serious event begins */
        StoryStep steps[3];
        int percent; /* as in Day, like the next two */
        bool times_out, is_night;
} Trouble;

#define TRIFLE(first, last) FROM_TO(first, last), .finding = UNIT_FINDING

static const Trouble troubles[] = {
        { "trifle", MINUTES(3), MINUTES(8), { { TRIFLE(0, 30) } } },
        { "old-trifle", MINUTES(18), MINUTES(20), { { TRIFLE(0, 40) } } },
        { "mended-trifle", MINUTES(3), MINUTES(6), { { 0, MINUTES(4) + 30, .finding = UNIT_FINDING } } },
        { "recurring-trifle", MINUTES(9), MINUTES(16) + 30,
                        { { TRIFLE(0, 3), .every = MINUTES(6), .times = 3 } } },
        { "two-trifles", MINUTES(7), MINUTES(10),
                        { { TRIFLE(0, 30) }, { FROM_TO(4, 30), .finding = "man-db.service: timeout" } } },
        { "numbered-trifles", MINUTES(18), MINUTES(20),
                        { { FROM_TO(0, 40), .finding = "session-#.scope: timeout", .every = MINUTES(3),
                                        .times = 6, .piles_up = true } } },
        { "short-outage", MINUTES(2), MINUTES(7), { { FROM_TO(0, 3), SITE_REFUSES } } },
        { "recent-outage", MINUTES(2), MINUTES(4) + 30, { { FROM_TO(0, 3), SITE_REFUSES } } },
        { "two-outages", MINUTES(7), MINUTES(12),
                        { { FROM_TO(0, 3), SITE_REFUSES, .every = MINUTES(5), .times = 2 } } },
        { "flaky-site", MINUTES(19), TO_UNSTABLE, { { 0, TO_UNSTABLE, SITE_IS_FLAKY } },
                        .percent = MANY_PERCENT },
        { "old-certificate", MINUTES(3), MINUTES(5),
                        { { AT(0), CERTIFICATE_AGES }, { AT(25), CERTIFICATE_RENEWS } } },
        { "other-outage", MINUTES(3), MINUTES(5), { { FROM_TO(0, 16), HOURLY_FAILS } } },
};

/* Each includes those before it. */
typedef enum Handling { TOLD, ACKED, RESOLVED, N_HANDLINGS } Handling;
static const char *const handling_names[N_HANDLINGS] = { "told", "acked", "resolved" };

#define RESOLVED_BEFORE 30 /* the serious event */

typedef struct Pairing {
        unsigned event;
        const Trouble *trouble;
        Handling handling;
        bool has_three_nodes;
        int mean_mails_max;
} Pairing;

/* A night takes long. So it is only told, and followed by two events: another site's outage, and the host's
 * death. */
static const Trouble overloaded_host = { "overloaded-host", .lead = MINUTES(40),
        { { FROM_TO(0, 58), RACK_IS_FLAKY } }, .percent = 50, .times_out = true, .is_night = true };

/* One draw can have three times the mails of another, so only their mean shows a regression. Each limit is
 * the mean of 40 draws, plus three standard errors of a mean of N_DRAWS. */
static const struct {
        const char *event;
        bool has_three_nodes;
        int mean_mails_max;
} nights[] = {
        { "refusal", .mean_mails_max = 28 },
        { "dead-rack", .mean_mails_max = 33 },
        { "refusal", .has_three_nodes = true, .mean_mails_max = 47 },
        { "dead-rack", .has_three_nodes = true, .mean_mails_max = 43 },
};

#define N_BY_DAY (N_HANDLINGS * G_N_ELEMENTS(events) * G_N_ELEMENTS(troubles) * 2)

static Pairing pairing_at_night(unsigned number) {
        Pairing pairing = {
                .trouble = &overloaded_host,
                .handling = TOLD,
                .has_three_nodes = nights[number].has_three_nodes,
                .mean_mails_max = nights[number].mean_mails_max,
        };

        while (!g_str_equal(events[pairing.event].name, nights[number].event))
                pairing.event++;
        return pairing;
}

static Pairing pairing_of(unsigned number) {
        Pairing pairing = {};

        if (number >= N_BY_DAY)
                return pairing_at_night(number - N_BY_DAY);

        pairing.handling = take_digit(&number, N_HANDLINGS);
        pairing.event = take_digit(&number, G_N_ELEMENTS(events));
        pairing.trouble = &troubles[take_digit(&number, G_N_ELEMENTS(troubles))];
        pairing.has_three_nodes = number > 0;
        return pairing;
}

unsigned twin_count(void) {
        return N_BY_DAY + G_N_ELEMENTS(nights);
}

void twin_name(Day *day, unsigned number) {
        const Pairing pairing = pairing_of(number);

        day->n_nodes = pairing.has_three_nodes ? 3 : 1;
        day->n_levels = N_LEVELS;
        day->has_server = true;
        day->percent = pairing.trouble->percent;
        day->times_out = pairing.trouble->times_out;
        day->is_night = pairing.trouble->is_night;
        day->mean_mails_max = pairing.mean_mails_max;
        (void) g_snprintf(day->name, sizeof day->name, "twin/%s/%s/%s/%s",
                        pairing.has_three_nodes ? "three" : "one", pairing.trouble->name,
                        handling_names[pairing.handling], events[pairing.event].name);
}

void twin_write(Day *day, unsigned number, int start) {
        const Pairing pairing = pairing_of(number);
        const Trouble *trouble = pairing.trouble;

        day_add_steps(day, trouble->steps, G_N_ELEMENTS(trouble->steps), start);
        if (pairing.handling >= ACKED)
                day->facts[start + trouble->acknowledged_at] |= ACKNOWLEDGING;
        if (pairing.handling >= RESOLVED)
                day->facts[start + trouble->lead - RESOLVED_BEFORE] |= RESOLVING;
        day_add_serious(day, events[pairing.event].event, start + trouble->lead);
}
