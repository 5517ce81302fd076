/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "verdict/recent.h"

#define INTERVAL (30 * USEC_PER_SEC)
#define CALM (10 * USEC_PER_MINUTE)

static usec_t now, interval;

static Recent *begin(void) {
        now = USEC_PER_HOUR;
        interval = INTERVAL;
        return recent_new(now);
}

/* "." is a good probe, "-" an abstention, "w" a failure in a window, "t" a timeout, and any other letter a
 * failure with that reason. */
static void play(Recent *recent, const char *probes, unsigned times) {
        for (; times > 0; times--)
                for (const char *p = probes; *p; p++) {
                        Observation observation = { .result = OBSERVATION_FAILED,
                                .detail = (char[]){ *p, '\0' } };
                        FailureFlags flags = 0;

                        if (*p == '.' || *p == '-')
                                observation.result = *p == '.' ? OBSERVATION_OK : OBSERVATION_ABSTAINED;
                        if (*p == 'w' || *p == 't')
                                flags = *p == 'w' ? FAILURE_EXCUSED : FAILURE_TIMEOUT;
                        now += interval;
                        (void) recent_add(recent, &observation, flags, now);
                }
}

static bool is_unstable_after(const char *probes, unsigned times) {
        _cleanup_(recent_freep) Recent *recent = begin();

        play(recent, probes, times);
        return recent_is_unstable(recent, now);
}

static void test_drops(void) {
        g_assert_false(is_unstable_after("..x", 4));
        g_assert_true(is_unstable_after("..x", 5));
        g_assert_true(is_unstable_after(".-x-", 5));
        g_assert_false(is_unstable_after(".xxxxxxxxx", 4));
        g_assert_false(is_unstable_after("x-", 20));
        g_assert_false(is_unstable_after("x.", 5)); /* the first failure follows no good probe */
        g_assert_false(is_unstable_after("..w", 10));
}

static void test_window(void) {
        _cleanup_(recent_freep) Recent *recent = begin();

        interval = USEC_PER_SEC;
        play(recent, ".x", 5);
        play(recent, ".", UNSTABLE_WINDOW - 9);
        play(recent, "-", 100);
        g_assert_true(recent_is_unstable(recent, now));
        play(recent, ".", 1);
        g_assert_false(recent_is_unstable(recent, now));
}

static void test_counts(void) {
        _cleanup_(recent_freep) Recent *recent = begin();
        RecentCounts counts;

        play(recent, ".xt.t-.w", 1);
        counts = recent_count(recent);
        g_assert_cmpuint(counts.probes, ==, 7);
        g_assert_cmpuint(counts.failed, ==, 4);
        g_assert_cmpuint(counts.drops, ==, 2);
        g_assert_cmpuint(counts.timeouts, ==, 1);
        play(recent, "x-", 300);
        g_assert_cmpuint(recent_count(recent).probes, ==, UNSTABLE_WINDOW);
        g_assert_cmpuint(recent_count(recent).drops, ==, 0);
}

static void test_old_drops(void) {
        _cleanup_(recent_freep) Recent *recent = begin();

        interval = USEC_PER_HOUR;
        play(recent, ".....x", 6);
        g_assert_false(recent_is_unstable(recent, now));
        play(recent, ".x", 1);
        g_assert_true(recent_is_unstable(recent, now));
        g_assert_false(recent_is_unstable(recent, now + 4 * USEC_PER_HOUR));
}

static void test_calm(void) {
        _cleanup_(recent_freep) Recent *recent = begin();

        play(recent, ".", QUIET_PROBES - 1);
        g_assert_false(recent_is_calm(recent, now));
        play(recent, ".", 1);
        g_assert_true(recent_is_calm(recent, now));
        play(recent, ".w", 1);
        g_assert_false(recent_is_calm(recent, now));
        play(recent, ".x", 5);
        play(recent, ".", QUIET_PROBES);
        g_assert_false(recent_is_calm(recent, now));

        interval = USEC_PER_HOUR;
        play(recent, ".x", 5);
        play(recent, ".", QUIET_PROBES - 1);
        g_assert_true(recent_is_unstable(recent, now));
        play(recent, ".", 1);
        g_assert_false(recent_is_unstable(recent, now));
        g_assert_true(recent_is_calm(recent, now));
}

static void test_steady(void) {
        _cleanup_(recent_freep) Recent *recent = begin();

        g_assert_false(recent_is_steady(recent, CALM, now + 2 * USEC_PER_DAY));
        play(recent, ".-", STEADY_PROBES - 1);
        g_assert_false(recent_is_steady(recent, CALM, now));
        play(recent, ".", 1);
        g_assert_true(recent_is_steady(recent, CALM, now));
        play(recent, "w", 1);
        g_assert_false(recent_is_steady(recent, CALM, now + 2 * USEC_PER_DAY));

        interval = USEC_PER_SEC;
        play(recent, ".", 599);
        g_assert_false(recent_is_steady(recent, CALM, now));
        play(recent, ".", 1);
        g_assert_true(recent_is_steady(recent, CALM, now));

        interval = USEC_PER_HOUR;
        play(recent, "x", 1);
        play(recent, ".", 23);
        g_assert_false(recent_is_steady(recent, CALM, now));
        play(recent, ".", 1);
        g_assert_true(recent_is_steady(recent, CALM, now));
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
                (void) recent_add(recent, &made[i], /* flags= */ 0, now);
        }
        list = recent_list(recent);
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
        list = recent_list(recent);
        FOREACH (RecentProbe, probe, list) {
                g_string_append(reasons, probe->detail ?: "_");
                (void) recent_probe_free(probe);
        }
        g_assert_cmpstr(reasons->str, ==, "_a__b_a_");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/recent/drops", test_drops);
        g_test_add_func("/recent/window", test_window);
        g_test_add_func("/recent/counts", test_counts);
        g_test_add_func("/recent/old-drops", test_old_drops);
        g_test_add_func("/recent/calm", test_calm);
        g_test_add_func("/recent/steady", test_steady);
        g_test_add_func("/recent/reason", test_reason);
        g_test_add_func("/recent/list", test_list);
        g_test_add_func("/recent/list-has-reasons", test_list_has_reasons);
        return g_test_run();
}
