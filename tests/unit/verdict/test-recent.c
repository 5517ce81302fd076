/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "verdict/recent.h"

#define INTERVAL (30 * USEC_PER_SEC)
#define CALM (10 * USEC_PER_MINUTE)

static usec_t now, interval;

static Recent *begin(void) {
        now = USEC_PER_HOUR;
        interval = INTERVAL;
        return recent_new(CALM, now);
}

/* "." is a good probe, "-" an abstention, "w" a failure in a window, and any other letter a failure with
 * that reason. "," and "X" are a good and a failed probe while the check is down. */
static void play(Recent *recent, const char *probes, unsigned times) {
        for (; times > 0; times--)
                for (const char *p = probes; *p; p++) {
                        Observation observation = { .result = OBSERVATION_FAILED,
                                .detail = (char[]){ *p, '\0' } };
                        RecentFlags flags = *p == 'w' ? RECENT_EXCUSED : 0;

                        if (*p == '.' || *p == ',' || *p == '-')
                                observation.result = *p == '-' ? OBSERVATION_ABSTAINED : OBSERVATION_OK;
                        if (*p == ',' || *p == 'X')
                                flags = RECENT_DOWN;
                        now += interval;
                        recent_add(recent, &observation, flags, now);
                }
}

static TrackRecord track_after(const char *probes, unsigned times) {
        _cleanup_(recent_freep) Recent *recent = begin();

        play(recent, probes, times);
        play(recent, ".", 1);
        return recent_track(recent, now);
}

static unsigned probes_until_steady(Recent *recent) {
        unsigned n = 0;

        for (; !recent_track(recent, now).is_steady; n++)
                play(recent, ".", 1);
        return n;
}

static void test_drops(void) {
        g_assert_false(track_after("..x", 4).is_unstable);
        g_assert_true(track_after("..x", 5).is_unstable);
        g_assert_true(track_after(".-x-", 5).is_unstable);
        g_assert_false(track_after(".xxxxxxxxx", 4).is_unstable);
        g_assert_false(track_after("x-", 20).is_unstable);
        g_assert_false(track_after("x.", 5).is_unstable); /* the first failure follows no good probe */
        g_assert_false(track_after("..w", 10).is_unstable);
        g_assert_false(track_after(".xxx,,", 10).is_unstable); /* outages */
        g_assert_true(track_after(",XX", 5).is_unstable);      /* it is down, but answers now and then */
}

static void test_blips(void) {
        g_assert_false(track_after(".x", 1).is_erratic);
        g_assert_true(track_after(".x", 2).is_erratic);
        g_assert_true(track_after(".xx", 2).is_erratic);
        g_assert_false(track_after(".xxx", 4).is_erratic);
        g_assert_false(track_after(".xx,", 4).is_erratic); /* this node has seen only the rounds */
        g_assert_false(track_after(".w", 4).is_erratic);
        g_assert_true(track_after(".....................x", 2).is_erratic);
        g_assert_false(track_after("......................x", 2).is_erratic);
}

static void test_window(void) {
        _cleanup_(recent_freep) Recent *recent = begin();

        interval = USEC_PER_SEC;
        play(recent, ".x", 5);
        play(recent, ".", UNSTABLE_WINDOW - 9);
        play(recent, "-", 100);
        g_assert_true(recent_track(recent, now).is_unstable);
        play(recent, ".", 1);
        g_assert_false(recent_track(recent, now).is_unstable);
}

static void test_counts(void) {
        _cleanup_(recent_freep) Recent *recent = begin();
        RecentCounts counts;

        play(recent, ".xt.t-.w", 1);
        counts = recent_count(recent);
        g_assert_cmpuint(counts.probes, ==, 7);
        g_assert_cmpuint(counts.failed, ==, 4);
        g_assert_cmpuint(counts.drops, ==, 2);
        play(recent, "x-", 300);
        g_assert_cmpuint(recent_count(recent).probes, ==, UNSTABLE_WINDOW);
        g_assert_cmpuint(recent_count(recent).drops, ==, 0);
}

static void test_old_drops(void) {
        _cleanup_(recent_freep) Recent *recent = begin();

        interval = USEC_PER_HOUR;
        play(recent, "....x.", 6);
        g_assert_false(recent_track(recent, now).is_unstable);
        play(recent, "x.", 1);
        g_assert_true(recent_track(recent, now).is_unstable);
        g_assert_false(recent_track(recent, now + 4 * USEC_PER_HOUR).is_unstable);
}

static void test_times(void) {
        _cleanup_(recent_freep) Recent *recent = begin();

        play(recent, ".x", 1);
        play(recent, ".", UNSTABLE_WINDOW);
        play(recent, "xx..", 30);
        g_assert_cmpuint(recent_track(recent, now).drops_for, ==, 119 * INTERVAL);
        g_assert_cmpuint(recent_track(recent, now).calm_for, ==, 2 * INTERVAL);
}

static void test_calm(void) {
        _cleanup_(recent_freep) Recent *recent = begin();

        play(recent, ".", STEADY_PROBES / 2 - 1);
        g_assert_false(recent_track(recent, now).is_calm);
        play(recent, ".", 1);
        g_assert_true(recent_track(recent, now).is_calm);
        g_assert_false(recent_track(recent, now).has_failed);
        play(recent, "w.", 1);
        g_assert_false(recent_track(recent, now).is_calm);

        play(recent, "...x", 8);
        play(recent, ".", 14);
        g_assert_true(recent_track(recent, now).is_unstable);
        play(recent, ".", 1);
        g_assert_false(recent_track(recent, now).is_unstable);
        g_assert_true(recent_track(recent, now).is_calm);
}

static void test_steady(void) {
        static const struct {
                const char *probes;
                unsigned times, needed;
        } cases[] = {
                { ".-", 1, STEADY_PROBES - 1 },
                { ".x", 4, STEADY_PROBES }, /* too few gaps */
                { ".x", 30, STEADY_PROBES_MIN },
                { "...xxx", 30, 30 },
                { ".......x", 30, 70 },
                { "....................x", 30, STEADY_PROBES },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(recent_freep) Recent *recent = begin();

                g_assert_false(recent_track(recent, now + 2 * USEC_PER_DAY).is_steady);
                play(recent, cases[i].probes, cases[i].times);
                g_assert_cmpuint(probes_until_steady(recent), ==, cases[i].needed);
        }
}

static void test_steady_by_time(void) {
        _cleanup_(recent_freep) Recent *recent = begin();

        interval = USEC_PER_SEC;
        play(recent, ".x", 10);
        g_assert_cmpuint(probes_until_steady(recent), ==, CALM / USEC_PER_SEC);
        interval = USEC_PER_HOUR;
        play(recent, "x", 1);
        g_assert_false(recent_track(recent, now + 2 * USEC_PER_DAY).is_steady);
        g_assert_cmpuint(probes_until_steady(recent), ==, 24);
}

static void test_steady_forgets(void) {
        _cleanup_(recent_freep) Recent *recent = begin();

        play(recent, ".x", 10);
        (void) probes_until_steady(recent);
        play(recent, "x.", 1);
        g_assert_false(recent_track(recent, now).is_unstable);
        g_assert_false(recent_track(recent, now).is_erratic);
}

static void test_outage_counts_for_nothing(void) {
        _cleanup_(recent_freep) Recent *recent = begin();

        play(recent, "...x", 30);
        play(recent, ".", 20);
        play(recent, "x", 21);
        play(recent, "X", 50);
        g_assert_true(recent_track(recent, now).is_calm);
        play(recent, ",", 1);
        g_assert_cmpuint(recent_track(recent, now).calm_for, ==, 92 * INTERVAL);
        g_assert_cmpuint(probes_until_steady(recent), ==, 9);
}

static void test_reason(void) {
        _cleanup_(recent_freep) Recent *recent = begin();

        play(recent, "a.a.a.bcdefghij", 1);
        g_assert_cmpstr(recent_reason(recent), ==, "a");
        play(recent, "k.", 4);
        g_assert_cmpstr(recent_reason(recent), ==, "k");
        play(recent, ".", UNSTABLE_WINDOW - 3);
        play(recent, "z", 1);
        play(recent, ".", 1);
        g_assert_cmpstr(recent_reason(recent), ==, "z");
        play(recent, ".", UNSTABLE_WINDOW);
        g_assert_null(recent_reason(recent));
}

static void test_list(void) {
        _cleanup_(recent_freep) Recent *recent = begin();
        Observation made[RECENT_PROBES_MAX + 7] = {};
        const Observation *expected = made + G_N_ELEMENTS(made) - RECENT_PROBES_MAX;
        g_autoptr(GPtrArray) list = NULL;
        usec_t total = 20;

        for (size_t i = 0; i < G_N_ELEMENTS(made); i++, total += total / 4) { /* up to a minute */
                made[i] = (Observation){ .result = (ObservationResult) (i % 3), .total = total };
                recent_add(recent, &made[i], /* flags= */ 0, now);
        }
        list = recent_list(recent, /* booted_at= */ 0);
        g_assert_cmpuint(list->len, ==, RECENT_PROBES_MAX);
        FOREACH (RecentProbe, probe, list) {
                g_assert_cmpint(probe->result, ==, expected->result);
                g_assert_cmpuint(expected->total - probe->total, <=, MAX(expected->total / 500, 10));
                expected++;
                (void) recent_probe_free(probe);
        }
}

static void test_list_has_reasons(void) {
        _cleanup_(recent_freep) Recent *recent = begin();
        g_autoptr(GString) reasons = g_string_new(NULL);
        g_autoptr(GPtrArray) list = NULL;

        play(recent, ".a-.b-a.", 1);
        list = recent_list(recent, /* booted_at= */ 0);
        FOREACH (RecentProbe, probe, list) {
                g_string_append(reasons, probe->detail ?: "_");
                (void) recent_probe_free(probe);
        }
        g_assert_cmpstr(reasons->str, ==, "_a__b_a_");
}

static void test_list_has_times(void) {
        static const usec_t pauses_sec[] = { 0, 1, 15, 16, 30, 31, 33, 60, 301, 3600, 86399 };
        const usec_t booted_at = 1000 * USEC_PER_DAY;
        _cleanup_(recent_freep) Recent *recent = begin();
        g_autoptr(GPtrArray) list = NULL, after_a_week = NULL;
        usec_t made[RECENT_PROBES_MAX + 1];

        play(recent, ".", 100);
        made[0] = now;
        for (size_t i = 1; i <= RECENT_PROBES_MAX; i++) {
                interval = pauses_sec[i % G_N_ELEMENTS(pauses_sec)] * USEC_PER_SEC;
                play(recent, ".", 1);
                made[i] = now;
        }
        list = recent_list(recent, booted_at);
        for (size_t i = 0, previous = made[0] / USEC_PER_SEC; i < RECENT_PROBES_MAX; i++) {
                RecentProbe *probe = list->pdata[i];
                const size_t sec = (probe->at - booted_at) / USEC_PER_SEC,
                             true_sec = made[i + 1] / USEC_PER_SEC;

                g_assert_cmpuint(true_sec - sec, <=, (true_sec - previous) / 16);
                previous = sec;
                (void) recent_probe_free(probe);
        }

        interval = 7 * USEC_PER_DAY;
        play(recent, ".", 1);
        after_a_week = recent_list(recent, booted_at);
        g_assert_cmpuint(after_a_week->len, ==, 1);
        g_assert_cmpuint(((RecentProbe *) after_a_week->pdata[0])->at, ==, booted_at + now);
        (void) recent_probe_free(after_a_week->pdata[0]);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/recent/drops", test_drops);
        g_test_add_func("/recent/window", test_window);
        g_test_add_func("/recent/counts", test_counts);
        g_test_add_func("/recent/old-drops", test_old_drops);
        g_test_add_func("/recent/calm", test_calm);
        g_test_add_func("/recent/steady", test_steady);
        g_test_add_func("/recent/steady-by-time", test_steady_by_time);
        g_test_add_func("/recent/steady-forgets", test_steady_forgets);
        g_test_add_func("/recent/outage", test_outage_counts_for_nothing);
        g_test_add_func("/recent/blips", test_blips);
        g_test_add_func("/recent/times", test_times);
        g_test_add_func("/recent/reason", test_reason);
        g_test_add_func("/recent/list", test_list);
        g_test_add_func("/recent/list-has-reasons", test_list_has_reasons);
        g_test_add_func("/recent/list-has-times", test_list_has_times);
        return g_test_run();
}
