/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The events of a day, and what is true meanwhile. Each everyday event meets each other one. The special
 * events take long or need more checks, so each is played alone and with a few partners. */

#include "judge.h"

#define COMMANDS (IN_WINDOW | DISABLED | JOB_FAILED | ACKNOWLEDGING | RESOLVING | HOURLY_FAILS)
#define ELECTION 10

const char *const watched_names[N_WATCHED] = { "website", "gateway", "hourly", "printer", "rack-a", "rack-b",
        "rack-c", "rack-d", "rack-e", "rack-f", "rack-g", "rack-h", "rack-i", "rack-j", "rack-k", "rack-l",
        "job", "cron", "server", "a", "b", "c", "level1", "level2", "level3" };
const int level_delays[N_LEVELS] = { MINUTES(1), MINUTES(5), MINUTES(15) };

typedef struct Stretch {
        unsigned facts;
        int from, to;
} Stretch;

typedef struct Event {
        const char *name;
        Stretch stretches[3]; /* the first one ends last */
        const char *partners[3];
        bool has_cron, has_one_receiver;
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

static const Event special_events[] = {
        { "flaky-site", { { SITE_IS_FLAKY, 0, TO_UNSTABLE + MINUTES(1) } }, { "refusal", "reboot" } },
        { "missed-beat", { { CRON_SKIPS, 0, MINUTES(10) } }, { "ack", "power-cut" }, .has_cron = true },
        { "paused-host", { { FIRST_NODE_PAUSED, 0, MINUTES(9) } }, { "refusal" }, .has_cron = true },
        { "cut-tunnel", { { TUNNEL_FAILS, 0, MINUTES(8) } }, { "refusal", "ack" } },
        { "failed-hourly", { { HOURLY_FAILS, 0, MINUTES(3) } }, { "ack" } },
        { "twelve-checks", { { RACK_FAILS, 0, MINUTES(3) } } },
        { "early-renewal", { { CERTIFICATE_AGES, MINUTES(4), MINUTES(4) + 1 },
                                           { CERTIFICATE_RENEWS, 60, 61 } } },
        { "late-renewal", { { CERTIFICATE_RENEWS, MINUTES(3), MINUTES(3) + 1 },
                                          { CERTIFICATE_AGES, 30, 31 } } },
        { "long-outage", { { SITE_REFUSES, 0, MINUTES(18) } }, { "ack", "window", "reboot" } },
        { "dead-alert", { { FIRST_ALERT_FAILS, 0, MINUTES(13) }, { SITE_REFUSES, 0, MINUTES(8) } } },
        { "receiver-dies", { { FIRST_NODE_DEAD, 0, MINUTES(22) } }, { "refusal", "ack" }, .has_cron = true,
                        .has_one_receiver = true },
        { "receiver-is-off", { { FIRST_NODE_OFF, 0, MINUTES(9) } }, { "window" }, .has_cron = true,
                        .has_one_receiver = true },
        { "job-and-receiver-die", { { CRON_SKIPS, 0, MINUTES(24) }, { FIRST_NODE_DEAD, 0, MINUTES(10) } },
                        { "ack" }, .has_cron = true, .has_one_receiver = true },
};

/* When the second event begins: before the first has had an effect, in its middle, or just after it. */
static const char *const placements[] = { "early", "during", "after" };

enum { N_EVENTS = G_N_ELEMENTS(events), N_PLACEMENTS = G_N_ELEMENTS(placements), N_SETUPS = 8 };
enum { N_EVERYDAY = N_SETUPS * N_EVENTS * N_EVENTS * N_PLACEMENTS };

typedef struct Plot {
        const Event *first, *second; /* second may be NULL */
        unsigned placement, setup;
} Plot;

static const Event *event_by_name(const char *name) {
        for (size_t i = 0; i < N_EVENTS; i++)
                if (g_str_equal(events[i].name, name))
                        return &events[i];
        g_assert_not_reached();
}

/* In one set-up: alone, and with each partner in each place. */
static unsigned count_plots(const Event *special) {
        unsigned n = 1;

        for (size_t i = 0; i < G_N_ELEMENTS(special->partners) && special->partners[i]; i++)
                n += N_PLACEMENTS;
        return n;
}

static unsigned plot_count(void) {
        unsigned n = N_EVERYDAY;

        for (size_t i = 0; i < G_N_ELEMENTS(special_events); i++)
                n += N_SETUPS * count_plots(&special_events[i]);
        return n;
}

static Plot special_plot(unsigned number) {
        Plot plot = { .first = special_events };

        for (; number >= N_SETUPS * count_plots(plot.first); plot.first++)
                number -= N_SETUPS * count_plots(plot.first);
        plot.setup = take_digit(&number, N_SETUPS);
        if (number > 0) {
                plot.placement = (number - 1) % N_PLACEMENTS;
                plot.second = event_by_name(plot.first->partners[(number - 1) / N_PLACEMENTS]);
        }
        return plot;
}

static Plot plot_of(unsigned number) {
        Plot plot;

        if (number >= N_EVERYDAY)
                return special_plot(number - N_EVERYDAY);
        plot.placement = take_digit(&number, N_PLACEMENTS);
        plot.second = &events[take_digit(&number, N_EVENTS)];
        plot.first = &events[take_digit(&number, N_EVENTS)];
        plot.setup = number;
        return plot;
}

static void add_event(Day *day, const Event *event, int start) {
        for (size_t i = 0; i < G_N_ELEMENTS(event->stretches); i++)
                for (int t = event->stretches[i].from; t < event->stretches[i].to; t++)
                        day->facts[start + t] |= event->stretches[i].facts;
        day->end = MAX(day->end, start + event->stretches[0].to);
}

static void postpone_commands(Day *day) {
        const unsigned disturbances = UPLINK_FAILS | FIRST_NODE_OFF | FIRST_NODE_BOOTS | LAST_NODE_OFF |
                                      POWER_FAILS | FIRST_NODE_PAUSED | FIRST_NODE_DEAD | TUNNEL_FAILS;
        int disturbed_at = -ELECTION;

        for (int t = 1; t + 1 < MIN(day->end + AFTERMATH, PLAY_MAX); t++) {
                if (!day_has_quorum(day, t) || ((day->facts[t] ^ day->facts[t + 1]) & disturbances))
                        disturbed_at = t;
                if (t < disturbed_at + ELECTION)
                        day->facts[t] = (day->facts[t] & ~COMMANDS) | (day->facts[t - 1] & COMMANDS);
                if (day->facts[t] != 0)
                        day->end = MAX(day->end, t + 1);
        }
}

/* The day lasts until the job has reported again. */
static void follow_cron(Day *day) {
        int reported_at = 0;

        for (int t = 1; reported_at < day->end; t++) {
                if (day_cron_reports(day, t))
                        reported_at = t;
                if (t > reported_at + CRON_EVERY + CRON_GRACE)
                        day->facts[t] |= CRON_OVERDUE;
        }
        day->end = reported_at;
}

static void plot_name(Day *day, unsigned number) {
        Plot plot = plot_of(number);

        day->percent = MANY_PERCENT;
        day->has_cron = plot.first->has_cron;
        day->has_one_receiver = plot.first->has_one_receiver;
        day->has_dependency = take_digit(&plot.setup, 2);
        day->n_levels = take_digit(&plot.setup, 2) ? N_LEVELS : 1;
        day->n_nodes = take_digit(&plot.setup, 2) ? 3 : 1;
        (void) g_snprintf(day->name, sizeof day->name, "%s%s%s/%s/%s%s%s",
                        day->n_nodes > 1 ? "three" : "one", day->n_levels > 1 ? "+ladder" : "",
                        day->has_dependency ? "+dependency" : "", plot.first->name,
                        plot.second ? placements[plot.placement] : "alone", plot.second ? "/" : "",
                        plot.second ? plot.second->name : "");
}

static void plot_write(Day *day, unsigned number, int start) {
        const Plot plot = plot_of(number);
        const int length = plot.first->stretches[0].to;
        const int offsets[N_PLACEMENTS] = { 10, length / 2, length + 15 };

        add_event(day, plot.first, start);
        if (plot.second)
                add_event(day, plot.second, start + offsets[plot.placement]);
}

/* The days are numbered in this order. */
typedef struct Series {
        unsigned (*count)(void);
        void (*name)(Day *day, unsigned number);
        void (*write)(Day *day, unsigned number, int start);
        bool needs_pattern, is_night;
} Series;

static const Series all_series[] = {
        { plot_count, plot_name, plot_write },
        { night_count, night_name, night_write, .needs_pattern = true, .is_night = true },
        { story_count, story_name, story_write },
        { twin_count, twin_name, twin_write, .needs_pattern = true },
        { noise_count, noise_name, noise_write, .needs_pattern = true },
};

unsigned day_count(void) {
        unsigned n = 0;

        for (size_t i = 0; i < G_N_ELEMENTS(all_series); i++)
                n += all_series[i].count();
        return n;
}

/* Leaves the number within that series. */
static const Series *take_series(unsigned *number) {
        const Series *series = all_series;

        for (; *number >= series->count(); series++)
                *number -= series->count();
        return series;
}

void day_name(Day *day, unsigned number) {
        const Series *series = take_series(&number);

        day->needs_pattern = series->needs_pattern;
        day->is_night = series->is_night;
        series->name(day, number);
}

static void add_consequences(Day *day) {
        if (day->has_server)
                day_follow_server(day);
        postpone_commands(day);
        if (day->has_cron)
                follow_cron(day);
        for (int t = 0; t < day->end; t++)
                day->all_facts |= day->facts[t];
}

void day_write(Day *day, unsigned number) {
        const int start = ELECTION + (int) (number * 7 % 30); /* anywhere between two probes */
        unsigned in_series = number;
        const Series *series = take_series(&in_series);

        *day = (Day){};
        day_name(day, number);
        series->write(day, in_series, start);
        add_consequences(day);
}

void day_write_twin(Day *twin, const Day *day) {
        *twin = (Day){ .n_nodes = day->n_nodes, .n_levels = day->n_levels, .has_server = day->has_server };
        (void) g_strlcpy(twin->name, day->name, sizeof twin->name);
        day_add_serious(twin, day->serious, /* start= */ 0);
        add_consequences(twin);
}

bool day_watches(const Day *day, Watched what) {
        if (what >= FIRST_ALERT)
                return (int) what - FIRST_ALERT < day->n_levels;
        if (what >= NODE_A)
                return day->n_nodes > 1;
        if (watched_is_in_rack(what))
                return day->all_facts & (RACK_FAILS | RACK_HANGS | RACK_IS_FLAKY);
        if (what == SERVER)
                return day->has_server;
        return what != CRON || day->has_cron;
}

int day_first(const Day *day, Fact fact) {
        for (int t = 0; (day->all_facts & fact) && t < day->end; t++)
                if (day->facts[t] & fact)
                        return t;
        return PLAY_MAX;
}

bool day_node_runs(const Day *day, int node, int t) {
        if (node == 0 && (day->facts[t] & (FIRST_NODE_OFF | FIRST_NODE_PAUSED | FIRST_NODE_DEAD)))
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

bool day_node_is_linked(const Day *day, int node, int t) {
        return day_node_is_online(day, node, t) && !(node == 2 && (day->facts[t] & TUNNEL_FAILS));
}

int day_count_linked(const Day *day, int t) {
        int n = 0;

        for (int node = 0; node < day->n_nodes; node++)
                n += day_node_is_linked(day, node, t);
        return n;
}

bool day_has_quorum(const Day *day, int t) {
        if (day->n_nodes == 1)
                return day_node_runs(day, 0, t);
        return 2 * day_count_linked(day, t) > day->n_nodes && !(day->facts[t] & LINES_CHOKE);
}

/* The second of three nodes is there whenever the cluster has a quorum. */
int day_cron_node(const Day *day) {
        return day->has_one_receiver ? 0 : day->n_nodes / 2;
}

bool day_cron_reports(const Day *day, int t) {
        return day->has_cron && t % CRON_EVERY == 0 && !(day->facts[t] & CRON_SKIPS) &&
               day_node_is_online(day, day_cron_node(day), t);
}

bool day_mail_fails(const Day *day, int level, int t) {
        if (day->n_nodes == 1 && day_node_runs(day, 0, t) && !day_node_is_online(day, 0, t))
                return true;
        return day->facts[t] & (level == 0 ? MAIL_FAILS | FIRST_ALERT_FAILS : MAIL_FAILS);
}

bool day_is_down(const Day *day, Watched what, int t) {
        static const unsigned causes[NODE_A] = {
                [WEBSITE] = SITE_REFUSES | SITE_HANGS | GATEWAY_FAILS,
                [GATEWAY] = GATEWAY_FAILS,
                [HOURLY] = HOURLY_FAILS,
                [JOB] = JOB_FAILED,
                [CRON] = CRON_OVERDUE,
        };

        if (what >= FIRST_ALERT)
                return day_mail_fails(day, (int) what - FIRST_ALERT, t);
        if (what >= NODE_A)
                return day->n_nodes > 1 && !day_node_is_linked(day, (int) what - NODE_A, t);
        if (what == SERVER)
                return day->server[t] & (HAS_REPORTED_FINDINGS | SERVER_IS_SILENT);
        return day->facts[t] & (watched_is_in_rack(what) ? RACK_FAILS | RACK_HANGS : causes[what]);
}

bool day_hangs(const Day *day, Watched what, int t) {
        const unsigned facts = day->facts[t];

        if (what == WEBSITE)
                return (facts & SITE_HANGS) && !(facts & (SITE_REFUSES | GATEWAY_FAILS));
        return watched_is_in_rack(what) && (facts & RACK_HANGS);
}

int day_delay(const Day *day, Watched what, int level) {
        return MAX(level_delays[level], day_is_ever_flaky(day, what) ? day->check_delay : 0);
}
