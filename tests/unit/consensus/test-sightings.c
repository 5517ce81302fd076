/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* When two hosts with one identity are noticed, and when not. */

#include <glib.h>

#include "consensus/sightings.h"

#define DEAD_AFTER (4 * USEC_PER_SEC)
#define SEC USEC_PER_SEC

static void see(Sightings *s, unsigned second, uint64_t incarnation, const char *host) {
        sightings_add(s, second * SEC, DEAD_AFTER, incarnation, host);
}

static void assert_hosts(const Sightings *s, unsigned second, const char *expected) {
        g_assert_cmpstr(sightings_two_hosts(s, second * SEC, DEAD_AFTER), ==, expected);
}

static void test_copy(void) {
        Sightings s = {};

        for (unsigned t = 100; t <= 108; t++) {
                see(&s, t, 1, "192.0.2.1");
                see(&s, t, 2, "192.0.2.7");
                assert_hosts(&s, t, NULL);
        }
        see(&s, 109, 1, "192.0.2.1");
        see(&s, 109, 2, NULL);
        assert_hosts(&s, 109, "192.0.2.1 and 192.0.2.7");

        /* the original is restarted, and still has a copy */
        for (unsigned t = 110; t <= 150; t++) {
                see(&s, t, 3, "192.0.2.1");
                see(&s, t, 2, "192.0.2.7");
                g_assert_nonnull(sightings_two_hosts(&s, t * SEC, DEAD_AFTER));
        }

        /* the copy was reset: nothing is heard of it any more */
        for (unsigned t = 151; t <= 182; t++)
                see(&s, t, 3, "192.0.2.1");
        assert_hosts(&s, 182, "192.0.2.1 and 192.0.2.7");
        assert_hosts(&s, 183, NULL);
        /* and the time before is no evidence if it comes back */
        see(&s, 200, 3, "192.0.2.1");
        see(&s, 200, 2, "192.0.2.7");
        assert_hosts(&s, 200, NULL);
        sightings_done(&s);
}

static void test_restarts(void) {
        Sightings s = {};

        /* the last words of each process arrive up to 4 s late */
        for (unsigned t = 100; t < 400; t++) {
                see(&s, t, t / 6, "192.0.2.1");
                if (t % 6 < 4)
                        see(&s, t, t / 6 - 1, "192.0.2.1");
                assert_hosts(&s, t, NULL);
        }
        sightings_done(&s);
}

/* single messages that come very late are no second life */
static void test_stray(void) {
        Sightings s = {};

        for (unsigned t = 100; t < 400; t++) {
                see(&s, t, 2, "192.0.2.1");
                if (t % 10 == 0)
                        see(&s, t, 1, "192.0.2.1");
                assert_hosts(&s, t, NULL);
        }
        sightings_done(&s);
}

static void test_one_process(void) {
        Sightings s = {};

        /* several addresses, a changed one, long silence, and a version that names no incarnation */
        for (unsigned t = 100; t < 200; t++) {
                see(&s, t, 1, t % 2 ? "192.0.2.1" : "2001:db8::1");
                see(&s, t, 0, "192.0.2.9");
                assert_hosts(&s, t, NULL);
        }
        see(&s, 900, 1, "198.51.100.1");
        see(&s, 901, 1, NULL);
        assert_hosts(&s, 901, NULL);
        sightings_done(&s);
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/sightings/copy", test_copy);
        g_test_add_func("/sightings/restarts", test_restarts);
        g_test_add_func("/sightings/stray", test_stray);
        g_test_add_func("/sightings/one-process", test_one_process);
        return g_test_run();
}
