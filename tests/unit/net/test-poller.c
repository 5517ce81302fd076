/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include <glib.h>
#include <sys/eventfd.h>

#include "net/poller.h"

#define N_FDS 100 /* more than a batch */

typedef struct Fixture {
        sd_event *event;
        Poller *poller;
        int fds[N_FDS];
        unsigned n_called;
} Fixture;

static void set_up(Fixture *f, const void *unused) {
        g_assert_cmpint(sd_event_new(&f->event), >=, 0);
        g_assert_cmpint(poller_new(f->event, &f->poller), ==, 0);
        for (unsigned i = 0; i < N_FDS; i++)
                f->fds[i] = eventfd(1, EFD_CLOEXEC); /* readable */
}

static void tear_down(Fixture *f, const void *unused) {
        for (unsigned i = 0; i < N_FDS; i++)
                (void) close_fd(f->fds[i]);
        (void) poller_free(f->poller);
        (void) sd_event_unref(f->event);
}

static void run_until_idle(Fixture *f) {
        for (unsigned n = 0; sd_event_run(f->event, 0) > 0; n++)
                g_assert_cmpuint(n, <, 10 * N_FDS);
}

static void on_count(void *userdata, int fd, uint32_t events) {
        Fixture *f = userdata;

        f->n_called++;
        poller_forget(f->poller, fd);
}

/* A descriptor that stays open and ready does not keep the loop busy, and can be watched again. */
static void test_forget(Fixture *f, const void *unused) {
        g_assert_cmpint(poller_add(f->poller, f->fds[0], EPOLLIN, on_count, f), ==, 0);
        run_until_idle(f);
        g_assert_cmpuint(f->n_called, ==, 1);
        g_assert_cmpint(poller_change(f->poller, f->fds[0], EPOLLIN, on_count, f), ==, 0);
        run_until_idle(f);
        g_assert_cmpuint(f->n_called, ==, 2);
}

static void on_slow(void *userdata, int fd, uint32_t events) {
        g_usleep(200);
        on_count(userdata, fd, events);
}

/* Slow call-backs interrupt a batch, and none of its events is lost. */
static void test_slow(Fixture *f, const void *unused) {
        for (unsigned i = 0; i < N_FDS; i++)
                g_assert_cmpint(poller_add(f->poller, f->fds[i], EPOLLIN | EPOLLONESHOT, on_slow, f), ==, 0);
        g_assert_cmpint(sd_event_run(f->event, 0), >, 0);
        g_assert_cmpuint(f->n_called, <=, 5);
        run_until_idle(f);
        g_assert_cmpuint(f->n_called, ==, N_FDS);
}

/* Replaces the other one of two descriptors by one with the same number that is not ready. */
static void on_replace(void *userdata, int fd, uint32_t events) {
        Fixture *f = userdata;
        const int other = f->fds[fd == f->fds[0]];
        _cleanup_(closep) int silent = eventfd(0, EFD_CLOEXEC);

        on_count(f, fd, events);
        poller_forget(f->poller, other);
        g_assert_cmpint(dup2(silent, other), ==, other);
        silent = close_fd(silent);
        g_assert_cmpint(poller_add(f->poller, other, EPOLLIN, on_count, f), ==, 0);
}

/* Otherwise a probe would take the connection of an earlier one for its own. */
static void test_reused(Fixture *f, const void *unused) {
        for (unsigned i = 0; i < 2; i++)
                g_assert_cmpint(poller_add(f->poller, f->fds[i], EPOLLIN, on_replace, f), ==, 0);
        run_until_idle(f);
        g_assert_cmpuint(f->n_called, ==, 1);
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add("/net/poller/forget", Fixture, NULL, set_up, test_forget, tear_down);
        g_test_add("/net/poller/slow", Fixture, NULL, set_up, test_slow, tear_down);
        g_test_add("/net/poller/reused", Fixture, NULL, set_up, test_reused, tear_down);
        return g_test_run();
}
