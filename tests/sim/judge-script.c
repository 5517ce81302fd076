/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Everyday events, each ordered pair of them, and what is true meanwhile. */

#include "judge.h"

#define COMMANDS (IN_WINDOW | DISABLED | JOB_FAILED | ACKNOWLEDGING)
#define ELECTION 10

const char *const watched_names[N_WATCHED] = { "website", "gateway", "hourly", "printer", "job", "a", "b",
        "c" };
const int level_delays[N_LEVELS] = { MINUTES(1), MINUTES(5), MINUTES(15) };

typedef struct Stretch {
        unsigned facts;
        int from, to;
} Stretch;

typedef struct Event {
        const char *name;
        Stretch stretches[3]; /* the first one ends last */
} Event;

static const Event events[] = {
        { "refusal", { { SITE_REFUSES, 0, MINUTES(8) } } },
        { "hang", { { SITE_HANGS, 0, 115 } } },
        { "restart", { { SITE_REFUSES, 0, 25 } } },
        { "gateway", { { GATEWAY_FAILS, 0, MINUTES(3) } } },
        { "window", { { IN_WINDOW, 0, MINUTES(3) } } },
        { "deployment", { { IN_WINDOW, 0, 93 }, { SITE_REFUSES, 5, 90 } } },
        { "ack", { { ACKNOWLEDGING, 0, 1 } } },
        { "acked-outage", { { 0, 0, MINUTES(9) }, { SITE_REFUSES, 0, MINUTES(6) },
                                          { ACKNOWLEDGING, 120, 121 } } },
        { "acked-gateway", { { GATEWAY_FAILS, 0, MINUTES(3) }, { ACKNOWLEDGING, 120, 121 } } },
        { "disable", { { DISABLED, 0, MINUTES(1) } } },
        { "failed-job", { { JOB_FAILED, 0, 30 } } },
        { "uplink", { { UPLINK_FAILS, 0, MINUTES(12) } } },
        { "reboot", { { FIRST_NODE_BOOTS, 90, 94 }, { FIRST_NODE_OFF, 0, 90 } } },
        { "uplink-and-reboot",
                        { { UPLINK_FAILS, 0, MINUTES(7) }, { LAST_NODE_OFF, MINUTES(6), MINUTES(7) } } },
        { "power-cut", { { POWER_FAILS, 0, MINUTES(6) } } },
        { "clock-step", { { CLOCKS_JUMP, 0, 1 } } },
        { "dead-mail", { { MAIL_FAILS, 0, MINUTES(7) }, { SITE_REFUSES, 0, MINUTES(2) } } },
        { "poor-lines", { { LINES_ARE_POOR, 0, MINUTES(8) } } },
        { "choked-lines", { { LINES_CHOKE, 0, MINUTES(7) } } },
};

/* When the second event begins: before the first has had an effect, in its middle, or just after it. */
static const char *const placements[] = { "early", "during", "after" };

enum { N_EVENTS = G_N_ELEMENTS(events), N_PLACEMENTS = G_N_ELEMENTS(placements), N_SETUPS = 8 };

unsigned day_count(void) {
        return N_SETUPS * N_EVENTS * N_EVENTS * N_PLACEMENTS;
}

static void add_event(Day *day, const Event *event, int start) {
        for (size_t i = 0; i < G_N_ELEMENTS(event->stretches); i++)
                for (int t = event->stretches[i].from; t < event->stretches[i].to; t++)
                        day->facts[start + t] |= event->stretches[i].facts;
        day->end = MAX(day->end, start + event->stretches[0].to);
}

static void postpone_commands(Day *day) {
        const unsigned disturbances =
                        UPLINK_FAILS | FIRST_NODE_OFF | FIRST_NODE_BOOTS | LAST_NODE_OFF | POWER_FAILS;
        int disturbed_at = -ELECTION;

        for (int t = 1; t + 1 < PLAY_MAX; t++) {
                if (!day_has_quorum(day, t) || ((day->facts[t] ^ day->facts[t + 1]) & disturbances))
                        disturbed_at = t;
                if (t < disturbed_at + ELECTION)
                        day->facts[t] = (day->facts[t] & ~COMMANDS) | (day->facts[t - 1] & COMMANDS);
                if (day->facts[t] != 0)
                        day->end = MAX(day->end, t + 1);
        }
}

static unsigned take_digit(unsigned *number, unsigned base) {
        const unsigned digit = *number % base;

        *number /= base;
        return digit;
}

void day_write(Day *day, unsigned number) {
        const int start = ELECTION + (int) (number * 7 % 30); /* anywhere between two probes */
        const unsigned placement = take_digit(&number, N_PLACEMENTS);
        const Event *second = &events[take_digit(&number, N_EVENTS)];
        const Event *first = &events[take_digit(&number, N_EVENTS)];
        const int length = first->stretches[0].to;
        const int offsets[N_PLACEMENTS] = { 10, length / 2, length + 15 };

        *day = (Day){ .has_dependency = take_digit(&number, 2) };
        day->n_levels = take_digit(&number, 2) ? N_LEVELS : 1;
        day->n_nodes = take_digit(&number, 2) ? 3 : 1;
        (void) g_snprintf(day->name, sizeof day->name, "%s%s%s/%s/%s/%s", day->n_nodes > 1 ? "three" : "one",
                        day->n_levels > 1 ? "+ladder" : "", day->has_dependency ? "+dependency" : "",
                        first->name, placements[placement], second->name);
        add_event(day, first, start);
        add_event(day, second, start + offsets[placement]);
        postpone_commands(day);
}

bool day_node_runs(const Day *day, int node, int t) {
        if (node == 0 && (day->facts[t] & FIRST_NODE_OFF))
                return false;
        if (node == day->n_nodes - 1 && (day->facts[t] & LAST_NODE_OFF))
                return false;
        return node == 2 || !(day->facts[t] & POWER_FAILS);
}

bool day_node_is_online(const Day *day, int node, int t) {
        if (node == 0 && (day->facts[t] & FIRST_NODE_BOOTS))
                return false;
        if (node == day->n_nodes - 1 && (day->facts[t] & UPLINK_FAILS))
                return false;
        return day_node_runs(day, node, t);
}

bool day_has_quorum(const Day *day, int t) {
        int n_online = 0;

        if (day->n_nodes == 1)
                return day_node_runs(day, 0, t);
        for (int node = 0; node < day->n_nodes; node++)
                n_online += day_node_is_online(day, node, t);
        return 2 * n_online > day->n_nodes && !(day->facts[t] & LINES_CHOKE);
}

bool day_is_down(const Day *day, Watched what, int t) {
        static const unsigned causes[NODE_A] = {
                [WEBSITE] = SITE_REFUSES | SITE_HANGS | GATEWAY_FAILS,
                [GATEWAY] = GATEWAY_FAILS,
                [JOB] = JOB_FAILED,
        };

        if (what >= NODE_A)
                return day->n_nodes > 1 && !day_node_is_online(day, (int) what - NODE_A, t);
        return day->facts[t] & causes[what];
}
