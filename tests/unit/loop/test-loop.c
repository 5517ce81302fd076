/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "loop/loop.h"

#include <glib.h>
#include <time.h>
#include <unistd.h>

#include "base/limits.h"

typedef struct Told {
        Loop *loop;
        unsigned n_events;
        unsigned n_alive;
        sd_event_source *source;
} Told;

static int on_busy(sd_event_source *source, void *userdata) {
        Told *told = userdata;

        told->n_events++;
        return 0;
}

static int on_busy_time(sd_event_source *source, uint64_t usec, void *userdata) {
        Told *told = userdata;

        loop_quit(told->loop, 7);
        return 0;
}

static int on_first_probe(sd_event_source *source, void *userdata) {
        Told *told = userdata;

        if (told->n_events++ > 0)
                return 0;
        return sd_event_add_time_relative(loop_event(told->loop), NULL, CLOCK_BOOTTIME, 5 * USEC_PER_MSEC, 1,
                        on_busy_time, told);
}

/* Probes that never stop do not starve all else. */
static void test_both(void) {
        _cleanup_(loop_freep) Loop *loop = NULL;
        Told told = {};

        g_assert_cmpint(loop_new(&loop), ==, 0);
        told.loop = loop;
        g_assert_cmpint(sd_event_add_defer(loop_probe_event(loop), &told.source, on_first_probe, &told), >=,
                        0);
        g_assert_cmpint(sd_event_source_set_enabled(told.source, SD_EVENT_ON), >=, 0);

        g_assert_cmpint(loop_run(loop), ==, 7);
        g_assert_cmpuint(told.n_events, >, 0);
        (void) sd_event_source_disable_unref(told.source);
}

static int on_probe(sd_event_source *source, void *userdata) {
        Told *told = userdata;

        g_assert_cmpuint(told->n_events, ==, 999); /* all others */
        loop_quit(told->loop, 0);
        return 0;
}

static int on_other(sd_event_source *source, void *userdata) {
        Told *told = userdata;

        return ++told->n_events < 999 ? sd_event_source_set_enabled(source, SD_EVENT_ONESHOT) : 0;
}

/* Probes wait until nothing else is to be done. */
static void test_probes_last(void) {
        _cleanup_(loop_freep) Loop *loop = NULL;
        Told told = {};

        g_assert_cmpint(loop_new(&loop), ==, 0);
        told.loop = loop;
        g_assert_cmpint(sd_event_add_defer(loop_probe_event(loop), NULL, on_probe, &told), >=, 0);
        g_assert_cmpint(sd_event_add_defer(loop_event(loop), &told.source, on_other, &told), >=, 0);
        g_assert_cmpint(loop_run(loop), ==, 0);
        g_assert_cmpuint(told.n_events, ==, 999);
        (void) sd_event_source_disable_unref(told.source);
}

static int on_time(sd_event_source *source, uint64_t usec, void *userdata) {
        Told *told = userdata;

        loop_quit(told->loop, 0);
        return 0;
}

static int on_slow(sd_event_source *source, void *userdata) {
        Told *told = userdata;

        g_usleep(LOOP_STALL_USEC + 20 * USEC_PER_MSEC);
        /* already seen from within the turn */
        g_assert_cmpuint(loop_stalled_usec(told->loop), >, 0);
        return sd_event_add_time_relative(
                        loop_event(told->loop), NULL, CLOCK_BOOTTIME, 20 * USEC_PER_MSEC, 1, on_time, told);
}

static void test_timer_and_turns(void) {
        _cleanup_(loop_freep) Loop *loop = NULL;
        Told told = {};

        g_assert_cmpint(loop_new(&loop), ==, 0);
        told.loop = loop;
        g_assert_cmpuint(loop_stalled_usec(loop), ==, 0);
        g_assert_cmpint(sd_event_add_defer(loop_event(loop), NULL, on_slow, &told), >=, 0);
        g_assert_cmpint(loop_run(loop), ==, 0);
        g_assert_cmpuint(loop_stalled_usec(loop), >, 0);
}

/* Waiting is not work. */
static void test_sleep_is_no_turn(void) {
        _cleanup_(loop_freep) Loop *loop = NULL;
        Told told = {};

        g_assert_cmpint(loop_new(&loop), ==, 0);
        told.loop = loop;
        g_assert_cmpint(sd_event_add_time_relative(loop_event(loop), NULL, CLOCK_BOOTTIME,
                                        LOOP_STALL_USEC + 20 * USEC_PER_MSEC, 1, on_time, &told),
                        >=, 0);
        g_assert_cmpint(loop_run(loop), ==, 0);
        g_assert_cmpuint(loop_stalled_usec(loop), ==, 0);
}

static void on_alive(void *userdata) {
        Told *told = userdata;

        if (++told->n_alive == 3)
                loop_quit(told->loop, 0);
}

static void test_alive(void) {
        _cleanup_(loop_freep) Loop *loop = NULL;
        Told told = {};

        g_assert_cmpint(loop_new(&loop), ==, 0);
        told.loop = loop;
        g_assert_cmpint(loop_watch(loop, 5 * USEC_PER_MSEC, on_alive, &told), >=, 0);
        g_assert_cmpint(loop_run(loop), ==, 0);
        g_assert_cmpuint(told.n_alive, ==, 3);
}

/* A loop that never comes to the probes is not alive. */
static void test_starved_is_not_alive(void) {
        _cleanup_(loop_freep) Loop *loop = NULL;
        Told told = {};

        g_assert_cmpint(loop_new(&loop), ==, 0);
        told.loop = loop;
        g_assert_cmpint(loop_watch(loop, USEC_PER_MSEC, on_alive, &told), >=, 0);
        g_assert_cmpint(sd_event_add_time_relative(loop_event(loop), NULL, CLOCK_BOOTTIME,
                                        100 * USEC_PER_MSEC, 1, on_time, &told),
                        >=, 0);
        g_assert_cmpint(sd_event_add_defer(loop_event(loop), &told.source, on_busy, &told), >=, 0);
        g_assert_cmpint(sd_event_source_set_priority(told.source, SD_EVENT_PRIORITY_IDLE), >=, 0);
        g_assert_cmpint(sd_event_source_set_enabled(told.source, SD_EVENT_ON), >=, 0);
        g_assert_cmpint(loop_run(loop), ==, 0);
        g_assert_cmpuint(told.n_alive, ==, 0);
        (void) sd_event_source_disable_unref(told.source);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/manager/loop/both", test_both);
        g_test_add_func("/manager/loop/probes-last", test_probes_last);
        g_test_add_func("/manager/loop/timer-and-turns", test_timer_and_turns);
        g_test_add_func("/manager/loop/sleep-is-no-turn", test_sleep_is_no_turn);
        g_test_add_func("/manager/loop/alive", test_alive);
        g_test_add_func("/manager/loop/starved-is-not-alive", test_starved_is_not_alive);
        return g_test_run();
}
