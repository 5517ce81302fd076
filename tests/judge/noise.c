/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The other side of the twins: trouble that keeps changing must not flood a person who has acknowledged it.
 * Each story has a ceiling for the DOWN and STILL DOWN of each of the three levels.
 *
 * Before a story about the server begins, a trifle has been told and acknowledged. It lasts to the end, and
 * its DOWN does not count. */

#include <string.h>

#include "judge.h"

#define PROLOGUE MINUTES(6)
#define SHIFT MINUTES(8 * 60)
#define NEW_NUMBERS 3 /* so many findings that differ only in numbers may each count as news */

typedef struct Noise {
        const char *name;
        int most[N_LEVELS], least;
        StoryStep steps[6];
        StoryStep serious; /* it must arrive as in a twin */
        int counts_from;
        bool acknowledges_mails, ends_trifle;
} Noise;

/* The first level knows of a finding by then, and the second does not. */
#define ACK(minute) { MINUTES(minute) + 170, MINUTES(minute) + 171, ACKNOWLEDGING }
#define EVERY(minutes) .every = MINUTES(minutes), .times = SHIFT / MINUTES(minutes)
#define TURNS(minutes) FROM_TO(0, minutes), EVERY(2 * (minutes))
#define PILES_UP 0, SHIFT, EVERY(5), .piles_up = true
/* An acknowledgement covers no new number, so each later level learns of one once an hour. The first level
 * never knows less than either of them. */
#define FOR_NUMBERS { 2 * (8 + 1) + NEW_NUMBERS, 8 + NEW_NUMBERS, 8 + NEW_NUMBERS }
#define TIMER "backup.service: exit status 1"
#define FIGURE "the mail queue has # messages"

/* clang-format off */
static const Noise noises[] = {
        { "server/database-dies", { 1, 1, 1 }, 1,
                .serious = { FROM_TO(0, 70), .finding = DATABASE_FINDING } },
        { "server/cascade-of-five", { 3, 1, 1 }, 1,
                { { FROM_TO(0, 70), .finding = DISK_FINDING },
                  { FROM_TO(1, 70), .finding = "redis.service: exit status 1" },
                  { FROM_TO(2, 70), .finding = "shop.service: exit status 1" },
                  { FROM_TO(3, 70), .finding = "nginx.service: exit status 1" } },
                .serious = { FROM_TO(4, 70), .finding = DATABASE_FINDING } },
        { "server/timer-turns-every-5", { 9, 0, 0 }, 4, { { TURNS(5), .finding = TIMER }, ACK(0) } },
        { "server/timer-turns-every-20", { 7, 0, 0 }, 4, { { TURNS(20), .finding = TIMER }, ACK(0) } },
        { "server/timer-turns-every-60", { 4, 0, 0 }, 4, { { TURNS(60), .finding = TIMER }, ACK(0) } },
        { "server/disk-hovers", { 9, 0, 0 }, 4,
                { { FROM_TO(0, 4), .finding = DISK_FINDING, .every = MINUTES(90), .times = 6 }, ACK(0),
                  { FROM_TO(30, 38), .finding = DISK_FINDING, EVERY(90) },
                  { FROM_TO(60, 80), .finding = DISK_FINDING, EVERY(90) } } },
        { "server/reboot-clears-findings", { 1, 0, 0 }, 0,
                { { FROM_TO(0, 2), .server = SERVER_IS_DEAD },
                  { FROM_TO(3, 70), .finding = UNIT_FINDING } },
                .ends_trifle = true },
        { "server/forty-findings-then-database", { 2, 1, 1 }, 2,
                { { FROM_TO(0, 80), .finding = "site-*.service: timeout", .times = 40 }, ACK(0) },
                .serious = { FROM_TO(10, 80), .finding = DATABASE_FINDING } },
        { "server/unit-restarted-five-times", { 2, 0, 0 }, 1,
                { { FROM_TO(0, 7), .finding = DATABASE_FINDING, .every = MINUTES(9), .times = 6 },
                  ACK(0) } },
        /* The first level repairs it each time, sooner or later, and acknowledges nothing. */
        { "server/database-dies-six-times", { 5, 3, 2 }, 5,
                { { FROM_TO(0, 4), .finding = DATABASE_FINDING },
                  { FROM_TO(15, 23), .finding = DATABASE_FINDING },
                  { FROM_TO(35, 55), .finding = DATABASE_FINDING },
                  { FROM_TO(58, 62), .finding = DATABASE_FINDING },
                  { FROM_TO(75, 100), .finding = DATABASE_FINDING },
                  { FROM_TO(112, 150), .finding = DATABASE_FINDING } } },

        { "server/figure-changes-every-3", FOR_NUMBERS, 4,
                { { FROM_TO(0, 3), .finding = FIGURE, EVERY(3) }, ACK(0) } },
        { "server/figure-changes-every-20", FOR_NUMBERS, 4,
                { { FROM_TO(0, 20), .finding = FIGURE, EVERY(20) }, ACK(0) } },
        { "server/figure-changes-at-each-look", FOR_NUMBERS, 0,
                { { FROM_TO(0, 1), .finding = FIGURE, EVERY(1) }, ACK(0) } },
        { "server/numbered-instances", FOR_NUMBERS, 4,
                { { PILES_UP, .finding = "foo@#.service: exit status 1" }, ACK(0) } },
        { "server/numbered-sessions", FOR_NUMBERS, 4,
                { { PILES_UP, .finding = "session-#.scope: timeout" }, ACK(0) } },
        { "server/hexadecimal-ids", FOR_NUMBERS, 4,
                { { PILES_UP, .finding = "run-r$.service: exit status 1" }, ACK(0) } },
        { "server/data2-behind-data1", { 2, 1, 1 }, 2,
                { { FROM_TO(0, 80), .finding = "/data1 is over 90 % full" }, ACK(0) },
                .serious = { FROM_TO(10, 80), .finding = "/data2 is over 90 % full" } },
        { "server/third-ceph-osd", { 3, 1, 1 }, 3,
                { { FROM_TO(0, 90), .finding = "ceph-osd@1.service: exit status 1" }, ACK(0),
                  { FROM_TO(10, 90), .finding = "ceph-osd@2.service: exit status 1" }, ACK(10) },
                .serious = { FROM_TO(20, 90), .finding = "ceph-osd@3.service: exit status 1" } },

        { "site/relapse-after-resolve", { 1, 1, 1 }, 1,
                { { FROM_TO(0, 4), SITE_REFUSES }, ACK(0), { AT(5), RESOLVING } },
                .serious = { MINUTES(5) + 30, MINUTES(70), SITE_REFUSES }, .counts_from = MINUTES(5) },
        { "site/turns-every-3", { 2, 0, 0 }, 1, { { TURNS(3), .facts = SITE_REFUSES } },
                .acknowledges_mails = true },
        { "site/turns-every-8", { 2, 0, 0 }, 1, { { TURNS(8), .facts = SITE_REFUSES } },
                .acknowledges_mails = true },
        { "site/restarted-five-times", { 2, 0, 0 }, 1,
                { { FROM_TO(0, 4), SITE_REFUSES, .every = MINUTES(7), .times = 6 } },
                .acknowledges_mails = true },
};
/* clang-format on */

unsigned noise_count(void) {
        return G_N_ELEMENTS(noises) * 2;
}

void noise_name(Day *day, unsigned number) {
        const Noise *noise = &noises[take_digit(&number, G_N_ELEMENTS(noises))];

        day->n_nodes = number > 0 ? 3 : 1;
        day->n_levels = N_LEVELS;
        day->has_server = g_str_has_prefix(noise->name, "server/");
        day->acknowledges_mails = noise->acknowledges_mails;
        (void) g_snprintf(day->name, sizeof day->name, "noise/%s/%s", day->n_nodes > 1 ? "three" : "one",
                        noise->name);
}

static int length_of(const Noise *noise) {
        int length = noise->serious.to;

        for (size_t i = 0; i < G_N_ELEMENTS(noise->steps); i++)
                length = MAX(length, step_end(&noise->steps[i], noise->steps[i].times - 1));
        return length;
}

void noise_write(Day *day, unsigned number, int start) {
        const Noise *noise = &noises[take_digit(&number, G_N_ELEMENTS(noises))];
        const Watched what = day->has_server ? SERVER : WEBSITE;
        const StoryStep trifle[] = { { 0, PROLOGUE + (noise->ends_trifle ? 0 : length_of(noise)),
                                                     .finding = UNIT_FINDING },
                ACK(0) };

        if (day->has_server) {
                day_add_steps(day, trifle, G_N_ELEMENTS(trifle), start);
                start += PROLOGUE;
        }
        day_add_steps(day, noise->steps, G_N_ELEMENTS(noise->steps), start);
        if (noise->serious.to > 0)
                day_add_serious(day, (SeriousEvent){ what, noise->serious }, start);
        day->quota = (Quota){ what, start + noise->counts_from, .least = noise->least };
        memcpy(day->quota.most, noise->most, sizeof noise->most);
}
