/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* integration/test_in_container.py pauses a real daemon, and lets it hang. */

#include <glib.h>
#include <signal.h>
#include <unistd.h>

#include "api/hang-watch.h"

constexpr usec_t STEP_USEC = 20 * USEC_PER_MSEC;

static void test_hang(void) {
        if (g_test_subprocess()) {
                _cleanup_(hang_watch_freep) HangWatch *watch = nullptr;

                g_assert_cmpint(hang_watch_new(STEP_USEC, &watch), ==, 0);
                hang_watch_feed(watch);
                (void) pause();
                return;
        }
        g_test_trap_subprocess(nullptr, /* usec_timeout= */ 0, G_TEST_SUBPROCESS_DEFAULT);
        g_test_trap_assert_failed();
        g_test_trap_assert_stderr("The event loop hangs.*");
}

/* A stop must not wait for the end of a step. The thread must leave the signals to the loop, even if the
 * loop blocks them later. */
static void test_stop(void) {
        _cleanup_(hang_watch_freep) HangWatch *watch = nullptr;
        sigset_t set;
        int number;

        g_assert_cmpint(hang_watch_new(USEC_PER_DAY, &watch), ==, 0);
        (void) sigemptyset(&set);
        (void) sigaddset(&set, SIGUSR1);
        g_assert_cmpint(sigprocmask(SIG_BLOCK, &set, nullptr), ==, 0);
        g_assert_cmpint(kill(getpid(), SIGUSR1), ==, 0);
        g_assert_cmpint(sigwait(&set, &number), ==, 0);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, nullptr);
        g_test_add_func("/api/hang-watch/stop", test_stop);
        g_test_add_func("/api/hang-watch/hang", test_hang);
        return g_test_run();
}
