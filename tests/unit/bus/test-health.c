/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Which readings of a check lead to a signal, in simulated time. */

#include <glib.h>

#include "bus/health.h"

#define START_USEC (1000 * USEC_PER_DAY)

typedef struct Fixture {
        Health *health;
        Check check;
        CheckView view;
        usec_t now;
} Fixture;

static usec_t take_reading(Fixture *f) {
        return health_record_check(f->health, &f->check, &f->view, /* is_late= */ false, f->now);
}

/* Looks once a second, and returns the number of signals. */
static unsigned watch(Fixture *f, unsigned seconds) {
        unsigned n = 0;

        for (; seconds > 0; seconds--) {
                f->now += USEC_PER_SEC;
                check_view_age(&f->view, USEC_PER_SEC);
                (void) take_reading(f);
                n += health_take_change(f->health, RECORD_CHECK, f->check.id);
        }
        return n;
}

static unsigned probe(Fixture *f, const char *detail) {
        f->view.detail = (char *) detail;
        return watch(f, 30);
}

static void set_up(Fixture *f, const void *data) {
        *f = (Fixture){
                .health = health_new(), .check.id = (char *) "c", .view.total = 3, .now = START_USEC
        };
        g_assert_cmpuint(watch(f, 100), ==, 0);
}

static void tear_down(Fixture *f, const void *data) {
        (void) health_free(f->health);
}

static void test_staleness(Fixture *f, const void *data) {
        usec_t since;

        f->view = (CheckView){ .total = 3, .stale = true, .doubt = DOUBT_NO_MASTER };
        g_assert_cmpuint(watch(f, 1), ==, 1);
        since = take_reading(f);
        g_assert_cmpuint(since, ==, f->now - USEC_PER_SEC);

        f->view.stale_for += 7; /* the two clocks are never read at the same moment */
        g_assert_cmpuint(watch(f, 100), ==, 0);
        g_assert_cmpuint(take_reading(f), ==, since);

        f->now -= USEC_PER_HOUR;
        g_assert_cmpuint(watch(f, 100), ==, 1);
        g_assert_cmpuint(take_reading(f), ==, f->now - f->view.stale_for);
        f->view.doubt = DOUBT_FEW_VOTES;
        g_assert_cmpuint(watch(f, 100), ==, 1);
        f->view.stale = false;
        g_assert_cmpuint(watch(f, 100), ==, 1);
        g_assert_cmpuint(take_reading(f), ==, 0);
}

static void test_client_was_ahead(Fixture *f, const void *data) {
        f->view.total = 2;
        (void) take_reading(f);
        f->view.total = 3;
        g_assert_cmpuint(watch(f, 100), ==, 1);

        f->view.detail = (char *) "refused";
        f->view.suspect = true;
        (void) take_reading(f);
        f->view = (CheckView){ .total = 3 };
        g_assert_cmpuint(watch(f, 100), ==, 1);
}

static void test_changing_detail(Fixture *f, const void *data) {
        g_assert_cmpuint(probe(f, "took 1001 ms"), ==, 1);
        for (unsigned i = 0; i < 100; i++)
                g_assert_cmpuint(probe(f, i % 2 ? "took 1002 ms" : "took 1003 ms"), ==, 0);
        g_assert_cmpuint(probe(f, "took 1002 ms"), ==, 1);
        g_assert_cmpuint(probe(f, "took 1002 ms"), ==, 0);

        g_assert_cmpuint(probe(f, "refused"), ==, 1);
        g_assert_cmpuint(probe(f, ""), ==, 1);
        for (unsigned i = 0; i < 100; i++)
                g_assert_cmpuint(probe(f, i % 2 ? "" : "refused"), ==, 0);
}

/* The signal of the new state is the only one. */
static void test_outage(Fixture *f, const void *data) {
        f->view.suspect = true;
        g_assert_cmpuint(probe(f, "refused"), ==, 0);
        health_forget(f->health, RECORD_CHECK, f->check.id);
        f->view.suspect = false;
        g_assert_cmpuint(watch(f, 100), ==, 0);
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add("/bus/health/staleness", Fixture, NULL, set_up, test_staleness, tear_down);
        g_test_add("/bus/health/client-was-ahead", Fixture, NULL, set_up, test_client_was_ahead, tear_down);
        g_test_add("/bus/health/changing-detail", Fixture, NULL, set_up, test_changing_detail, tear_down);
        g_test_add("/bus/health/outage", Fixture, NULL, set_up, test_outage, tear_down);
        return g_test_run();
}
