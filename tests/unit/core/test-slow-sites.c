/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A site and its second check for slow answers, as the manual and Cockpit's "Warn when slow" set them up.
 * With QUPTIME_LONG=1, each series lasts a week, on one node and on three. */

#include <string.h>

#include "cluster.h"
#include "model/level.h"
#include "model/reason.h"

#define HOUR USEC_PER_HOUR
#define DAY (24 * HOUR)
#define FAST (200 * USEC_PER_MSEC)
#define SLOW (3 * SEC)
#define DEAD 0
#define MESSAGES_A_DAY_MAX 4

typedef usec_t (*response_time_t)(void);
static response_time_t response_time;
static GRand *dice;
static bool is_long;

static usec_t always_fast(void) {
        return FAST;
}

static usec_t always_slow(void) {
        return SLOW;
}

static usec_t dead(void) {
        return DEAD;
}

static usec_t slow_quarter_each_day(void) {
        return cluster.now % DAY >= DAY / 2 && cluster.now % DAY < DAY / 2 + 15 * MINUTE ? SLOW : FAST;
}

static usec_t three_slow_minutes_each_hour(void) {
        return cluster.now % HOUR < 3 * MINUTE ? SLOW : FAST;
}

static usec_t one_slow_server_of_three(void) {
        return g_rand_int_range(dice, 0, 3) == 0 ? SLOW : FAST;
}

static usec_t hovering(void) {
        return (usec_t) g_rand_int_range(dice, 800, 1200) * USEC_PER_MSEC;
}

static bool probe(Host *host, const CoreEffect *effect) {
        const Check *check = effect->kind == CORE_PROBE ? effect->probe.check->object : NULL;
        Observation *observation;

        if (!check)
                return false;
        observation = observation_new();
        observation->total = response_time();
        if (observation->total == DEAD) {
                observation->result = OBSERVATION_FAILED;
                observation->detail = g_strdup("connection refused");
        } else if (check->slower_than > 0 && observation->total > check->slower_than) {
                observation->result = OBSERVATION_FAILED;
                observation->detail = g_strdup_printf(
                                "too slow: took %ums", (unsigned) (observation->total / USEC_PER_MSEC));
                observation->reason = reason_copy(
                                &(Reason){ .kind = REASON_TOO_SLOW, .text = observation->detail });
        }
        core_probed(host->core, host_now(host), effect->number, observation);
        return true;
}

static void begin(unsigned n_nodes, bool has_second_check) {
        response_time = always_fast;
        g_rand_set_seed(dice, 1);
        cluster_begin(n_nodes);
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'after':'1m'}"));
        assert_done(cluster_change(
                        CHANGE_ADD, "check", NULL, "{'name':'shop','type':'http','target':'http://shop/'}"));
        if (has_second_check)
                assert_done(cluster_change(CHANGE_ADD, "check", NULL,
                                "{'name':'shop-slow','type':'http','target':'http://shop/',"
                                "'slower_than':'1s','depends_on':['shop'],'after':'8m'}"));
        assert_mails(2 * MINUTE, "");
}

typedef struct Series {
        const char *path;
        response_time_t response_time;
        bool is_told;
} Series;

static void play_series(const Series *series, unsigned n_nodes, unsigned n_days) {
        unsigned n_messages = 0;

        begin(n_nodes, /* has_second_check= */ true);
        response_time = series->response_time;
        for (unsigned day = 1; day <= n_days; day++) {
                g_autofree char *subjects = cluster_play_for_mails(DAY);

                g_test_message("%u nodes, day %u: %s", n_nodes, day, subjects);
                g_assert_cmpuint(cluster.mails->len, <=, MESSAGES_A_DAY_MAX);
                n_messages += cluster.mails->len;
        }
        g_assert_cmpint(n_messages > 0, ==, series->is_told);
        cluster_end();
}

static void test_series(const void *series) {
        play_series(series, /* n_nodes= */ 1, is_long ? 7 : 1);
        if (is_long)
                play_series(series, /* n_nodes= */ 3, /* n_days= */ 7);
}

static usec_t time_until_the_death_is_told(bool has_second_check, usec_t offset) {
        usec_t took = 0;

        begin(is_long ? 3 : 1, has_second_check);
        response_time = always_slow;
        assert_mails(10 * MINUTE, has_second_check ? "DOWN shop-slow" : "");
        assert_mails(MINUTE + offset, "");
        response_time = dead;
        for (; cluster.mails->len == 0 && took < HOUR; took += SEC)
                cluster_play(SEC);
        g_assert_cmpuint(cluster.mails->len, ==, 1);
        g_assert_cmpstr(((const Message *) cluster.mails->pdata[0])->subject, ==, "DOWN shop");
        cluster_end();
        return took;
}

/* The time depends on when the next probe is due, so the site dies at each moment of an interval. */
static usec_t longest_time_until_told(bool has_second_check) {
        usec_t longest = 0;

        for (usec_t offset = 0; offset < 30 * SEC; offset += SEC) {
                const usec_t took = time_until_the_death_is_told(has_second_check, offset);

                longest = MAX(longest, took);
        }
        return longest;
}

static void test_slow_and_then_dead(void) {
        const usec_t alone = longest_time_until_told(/* has_second_check= */ false);
        const usec_t paired = longest_time_until_told(/* has_second_check= */ true);

        g_test_message("alone: %u s, paired: %u s", (unsigned) (alone / SEC), (unsigned) (paired / SEC));
        g_assert_cmpuint(paired, <=, alone);
}

int main(int argc, char **argv) {
        static const Series all[] = {
                { "/core/slow-sites/a-quarter-each-day", slow_quarter_each_day, true },
                { "/core/slow-sites/three-minutes-each-hour", three_slow_minutes_each_hour, false },
                { "/core/slow-sites/one-server-of-three", one_slow_server_of_three, true },
                { "/core/slow-sites/hovering", hovering, true },
        };
        int r;

        g_test_init(&argc, &argv, NULL);
        is_long = g_strcmp0(g_getenv("QUPTIME_LONG"), "1") == 0;
        dice = g_rand_new_with_seed(1);
        cluster_options.intercept = probe;
        for (size_t i = 0; i < G_N_ELEMENTS(all); i++)
                g_test_add_data_func(all[i].path, &all[i], test_series);
        g_test_add_func("/core/slow-sites/slow-and-then-dead", test_slow_and_then_dead);
        r = g_test_run();
        g_rand_free(dice);
        return r;
}
