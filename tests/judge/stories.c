/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The stories: days whose events must come in a certain order. There are always three levels. */

#include "judge.h"

#define N_TAKES 3
#define TAKES_APART 230 /* so a server's last report is 0 to 8 minutes old when the story begins */
#define BOOT 20         /* until a server's first look */

typedef struct Step {
        int from, to;
        unsigned facts, server;
} Step;

typedef struct Story {
        const char *name;
        Step steps[8];
        int percent; /* with 100, each flaky step is a blip that a probe happens to meet */
        bool has_one_receiver;
        int n_incidents;
} Story;

#define BLIP(at)                                                                                            \
        { at, (at) + 3, SITE_IS_FLAKY }
#define HANG(at)                                                                                            \
        { at, (at) + 130, SITE_HANGS }
#define FROM_TO(first, last) MINUTES(first), MINUTES(last)

static const Story stories[] = {
        { "server/full-disk", { { FROM_TO(0, 20), .server = DISK_IS_FULL } } },
        { "server/one-bad-look",
                        { { 0, 30, .server = UNIT_HAS_FAILED },
                                        { MINUTES(12) + 30, MINUTES(13), .server = UNIT_HAS_FAILED } } },
        { "server/two-findings", { { FROM_TO(0, 25), .server = DISK_IS_FULL },
                                                 { FROM_TO(6, 20), .server = UNIT_HAS_FAILED } } },
        { "server/reboot", { { FROM_TO(0, 3), .server = SERVER_IS_DEAD } } },
        { "server/reboot-with-finding", { { FROM_TO(0, 20), .server = DISK_IS_FULL },
                                                        { FROM_TO(8, 12), .server = SERVER_IS_DEAD } } },
        { "server/power-cut", { { FROM_TO(0, 17), .server = SERVER_IS_DEAD } } },
        { "server/death", { { FROM_TO(0, 40), .server = SERVER_IS_DEAD } } },
        { "server/death-with-its-site", { { FROM_TO(0, 40), SITE_HANGS, SERVER_IS_DEAD } } },
        { "server/acked-death", { { FROM_TO(0, 40), .server = SERVER_IS_DEAD },
                                                { FROM_TO(22, 23), ACKNOWLEDGING } } },
        { "server/death-behind-findings", { { FROM_TO(0, 50), .server = DISK_IS_FULL },
                                                          { FROM_TO(3, 50), .server = UNIT_HAS_FAILED },
                                                          { FROM_TO(10, 50), .server = SERVER_IS_DEAD } } },
        { "server/death-behind-acked-finding",
                        { { FROM_TO(0, 50), .server = DISK_IS_FULL }, { FROM_TO(4, 5), ACKNOWLEDGING },
                                        { FROM_TO(10, 50), .server = SERVER_IS_DEAD } } },
        { "server/finding-after-death", { { FROM_TO(0, 25), .server = SERVER_IS_DEAD },
                                                        { FROM_TO(25, 45), .server = UNIT_HAS_FAILED } } },
        { "server/site-fails-behind-finding", { { FROM_TO(0, 25), .server = UNIT_HAS_FAILED },
                                                              { FROM_TO(4, 22), SITE_REFUSES } } },
        { "server/work-in-a-window",
                        { { FROM_TO(0, 35), IN_WINDOW }, { FROM_TO(1, 5), .server = UNIT_HAS_FAILED },
                                        { FROM_TO(7, 32), .server = SERVER_IS_DEAD } } },
        { "server/finding-outlasts-window",
                        { { FROM_TO(0, 5), IN_WINDOW }, { FROM_TO(1, 26), .server = UNIT_HAS_FAILED } } },
        { "server/death-outlasts-window",
                        { { FROM_TO(0, 25), IN_WINDOW }, { FROM_TO(1, 66), .server = SERVER_IS_DEAD } } },
        { "server/death-and-node-reboot",
                        { { FROM_TO(0, 42), .server = SERVER_IS_DEAD },
                                        { MINUTES(23), MINUTES(23) + 40, FIRST_NODE_OFF } } },
        { "server/repair-without-receiver",
                        { { FROM_TO(0, 4), .server = UNIT_HAS_FAILED },
                                        { FROM_TO(3, 25), FIRST_NODE_DEAD } },
                        .has_one_receiver = true },

        { "hang/after-blips", { BLIP(0), BLIP(60), HANG(120) }, .percent = 100 },
        { "hang/after-errors", { { FROM_TO(0, 15), SITE_IS_FLAKY }, HANG(MINUTES(15)) }, .percent = 30 },
        { "hang/again-and-again", { BLIP(0), BLIP(60), HANG(120), HANG(310), HANG(500), HANG(690) },
                        .percent = 100 },

        { "hourly/repair", { { 0, MINUTES(16) + 30, HOURLY_FAILS } }, .n_incidents = 1 },
        { "hourly/repair-and-reboot",
                        { { FROM_TO(0, 8), HOURLY_FAILS }, { MINUTES(7), MINUTES(7) + 40, FIRST_NODE_OFF } },
                        .n_incidents = 1 },

        { "report/rack-and-site", { { FROM_TO(0, 4), RACK_FAILS }, { FROM_TO(20, 22), SITE_REFUSES } },
                        .n_incidents = 2 },
        { "report/site-and-job", { { FROM_TO(0, 3), SITE_REFUSES }, { FROM_TO(15, 30), JOB_FAILED } },
                        .n_incidents = 1 },
};

unsigned story_count(void) {
        return G_N_ELEMENTS(stories) * 2 * N_TAKES;
}

void story_name(Day *day, unsigned number) {
        const Story *story = &stories[take_digit(&number, G_N_ELEMENTS(stories))];
        const unsigned take = take_digit(&number, N_TAKES);

        day->n_nodes = number > 0 ? 3 : 1;
        day->n_levels = N_LEVELS;
        day->percent = story->percent;
        day->has_server = g_str_has_prefix(story->name, "server/");
        day->has_one_receiver = story->has_one_receiver;
        day->n_incidents = story->n_incidents;
        (void) g_snprintf(day->name, sizeof day->name, "story/%s/%s/%u", day->n_nodes > 1 ? "three" : "one",
                        story->name, take + 1);
}

/* As quptime-beat(1) describes it: the server looks every minute. It reports after a boot, if its findings
 * have changed, and every ten minutes. If no node takes the report, the next look repeats it. The day lasts
 * until the nodes know that all is well. */
static void follow_server(Day *day) {
        int looks_at = SERVER_LOOK, reported_at = 0;
        unsigned reported = 0;
        bool owes_report = false, has_died = false;

        for (int t = 1; t < PLAY_MAX; t++) {
                const unsigned findings = day->server[t] & FINDINGS;

                if (day->server[t] & SERVER_IS_DEAD) {
                        looks_at = t + BOOT;
                        owes_report = has_died = true;
                }
                if (t == looks_at) {
                        looks_at += SERVER_LOOK;
                        owes_report |= findings != reported || t >= reported_at + SERVER_EVERY;
                        if (owes_report && day_node_is_online(day, day_cron_node(day), t))
                                day->server[t] |= SERVER_REPORTS;
                }
                if (day->server[t] & SERVER_REPORTS) {
                        reported = findings;
                        reported_at = t;
                        owes_report = has_died = false;
                }
                day->server[t] |= reported != 0 ? HAS_REPORTED_FINDINGS : 0;
                day->server[t] |= t > reported_at + SERVER_EVERY ? REPORT_IS_MISSING : 0;
                if (t > reported_at + SERVER_EVERY + SERVER_GRACE && has_died)
                        day->server[t] |= SERVER_IS_SILENT;
                if (reported != 0 || owes_report)
                        day->end = MAX(day->end, t + 1);
        }
}

void story_write(Day *day, unsigned number, int start) {
        const Story *story = &stories[take_digit(&number, G_N_ELEMENTS(stories))];

        start += TAKES_APART * (int) take_digit(&number, N_TAKES);
        for (const Step *step = story->steps; step < story->steps + G_N_ELEMENTS(story->steps); step++) {
                for (int t = start + step->from; t < start + step->to; t++) {
                        day->facts[t] |= step->facts;
                        day->server[t] |= step->server;
                }
                day->end = MAX(day->end, start + step->to);
        }
        if (day->has_server)
                follow_server(day);
}
