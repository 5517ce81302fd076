/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The stories: days whose events must come in a certain order. There are always three levels. */

#include "judge.h"

#define N_TAKES 3
#define TAKES_APART 230 /* so a server's last report is 0 to 8 minutes old when the story begins */

typedef struct Story {
        const char *name;
        StoryStep steps[8];
        int percent; /* with 100, each flaky step is a blip that a probe happens to meet */
        bool has_one_receiver;
        int n_incidents;
} Story;

#define BLIP(at) { at, (at) + 3, SITE_IS_FLAKY }
#define HANG(at) { at, (at) + 130, SITE_HANGS }

static const Story stories[] = {
        { "server/full-disk", { { FROM_TO(0, 20), .finding = DISK_FINDING } } },
        { "server/one-bad-look",
                        { { 0, 30, .finding = UNIT_FINDING },
                                        { MINUTES(12) + 30, MINUTES(13), .finding = UNIT_FINDING } } },
        { "server/two-findings", { { FROM_TO(0, 25), .finding = DISK_FINDING },
                                                 { FROM_TO(6, 20), .finding = UNIT_FINDING } } },
        { "server/reboot", { { FROM_TO(0, 3), .server = SERVER_IS_DEAD } } },
        { "server/reboot-with-finding", { { FROM_TO(0, 20), .finding = DISK_FINDING },
                                                        { FROM_TO(8, 12), .server = SERVER_IS_DEAD } } },
        { "server/power-cut", { { FROM_TO(0, 17), .server = SERVER_IS_DEAD } } },
        { "server/death", { { FROM_TO(0, 40), .server = SERVER_IS_DEAD } } },
        { "server/death-with-its-site", { { FROM_TO(0, 40), SITE_HANGS, SERVER_IS_DEAD } } },
        { "server/acked-death", { { FROM_TO(0, 40), .server = SERVER_IS_DEAD },
                                                { FROM_TO(22, 23), ACKNOWLEDGING } } },
        { "server/death-behind-findings", { { FROM_TO(0, 50), .finding = DISK_FINDING },
                                                          { FROM_TO(3, 50), .finding = UNIT_FINDING },
                                                          { FROM_TO(10, 50), .server = SERVER_IS_DEAD } } },
        { "server/death-behind-acked-finding",
                        { { FROM_TO(0, 50), .finding = DISK_FINDING }, { FROM_TO(4, 5), ACKNOWLEDGING },
                                        { FROM_TO(10, 50), .server = SERVER_IS_DEAD } } },
        { "server/finding-after-death", { { FROM_TO(0, 25), .server = SERVER_IS_DEAD },
                                                        { FROM_TO(25, 45), .finding = UNIT_FINDING } } },
        { "server/site-fails-behind-finding",
                        { { FROM_TO(0, 25), .finding = UNIT_FINDING }, { FROM_TO(4, 22), SITE_REFUSES } } },
        { "server/work-in-a-window",
                        { { FROM_TO(0, 35), IN_WINDOW }, { FROM_TO(1, 5), .finding = UNIT_FINDING },
                                        { FROM_TO(7, 32), .server = SERVER_IS_DEAD } } },
        { "server/finding-outlasts-window",
                        { { FROM_TO(0, 5), IN_WINDOW }, { FROM_TO(1, 26), .finding = UNIT_FINDING } } },
        { "server/death-outlasts-window",
                        { { FROM_TO(0, 25), IN_WINDOW }, { FROM_TO(1, 66), .server = SERVER_IS_DEAD } } },
        { "server/death-and-node-reboot",
                        { { FROM_TO(0, 42), .server = SERVER_IS_DEAD },
                                        { MINUTES(23), MINUTES(23) + 40, FIRST_NODE_OFF } } },
        { "server/finding-and-node-reboot",
                        { { FROM_TO(0, 9), .finding = DISK_FINDING },
                                        { MINUTES(2), MINUTES(2) + 16, FIRST_NODE_OFF } } },
        { "server/node-reboot-and-next-finding",
                        { { FROM_TO(0, 4), .finding = DISK_FINDING },
                                        { MINUTES(2), MINUTES(2) + 16, FIRST_NODE_OFF },
                                        { FROM_TO(8, 16), .finding = UNIT_FINDING } } },
        { "server/repair-during-node-reboot", { { FROM_TO(0, 11), .finding = DISK_FINDING },
                                                              { FROM_TO(9, 14), FIRST_NODE_OFF } } },
        { "server/repair-without-receiver",
                        { { FROM_TO(0, 4), .finding = UNIT_FINDING }, { FROM_TO(3, 25), FIRST_NODE_DEAD } },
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

void story_write(Day *day, unsigned number, int start) {
        const Story *story = &stories[take_digit(&number, G_N_ELEMENTS(stories))];

        start += TAKES_APART * (int) take_digit(&number, N_TAKES);
        day_add_steps(day, story->steps, G_N_ELEMENTS(story->steps), start);
}
