/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* How many probes are in flight at a time, whatever is asked for at once. */

#include "base/limits.h"
#include "fixture.h"
#include "probes/context.h"

#define ASKED 600
#define FIRST (PROBES_YOUNG_COST_MAX / 8) /* of HTTPS */

static unsigned n_sockets;

static int count_socket(int family, int type, int protocol) {
        n_sockets += type & SOCK_STREAM ? 1 : 0;
        return socket(family, type, protocol);
}

typedef struct Many {
        Fixture fixture;
        int listener; /* takes connections and never says a word */
        char *target;
        Check check;
        Watched watched[ASKED];
} Many;

static void many_start(Many *many, usec_t timeout) {
        *many = (Many){ .listener = make_listener(AF_INET, SOCK_STREAM, ASKED) };
        n_sockets = 0;
        fixture_open(&many->fixture, &(NetworkOptions){ .make_socket = count_socket });
        many->target = g_strdup_printf("https://127.0.0.1:%u/", port_of(many->listener));
        many->check = make_check(CHECK_HTTP, many->target);
        many->check.timeout = timeout;
        for (unsigned i = 0; i < ASKED; i++)
                many->watched[i].probe = probe_start(many->fixture.context, &many->check,
                                /* round= */ 0, now_boottime(), watched_done, &many->watched[i]);
}

static void many_end(Many *many) {
        for (unsigned i = 0; i < ASKED; i++) {
                (void) probe_cancel(many->watched[i].probe);
                watched_clear(&many->watched[i]);
        }
        fixture_close(&many->fixture);
        (void) close_fd(many->listener);
        g_free(many->target);
}

/* Only so many begin at once; silent ones then make room, as they cost nothing but memory. */
static void test_bounded(void) {
        Many many;
        usec_t begun = now_boottime();

        many_start(&many, 20 * USEC_PER_SEC);
        run_until_count(many.fixture.event, &n_sockets, FIRST);
        while (now_boottime() < begun + PROBE_YOUNG_USEC / 4) {
                g_assert_cmpuint(n_sockets, ==, FIRST);
                g_assert_cmpint(sd_event_run(many.fixture.event, 50 * USEC_PER_MSEC), >=, 0);
        }
        run_until_count(many.fixture.event, &n_sockets, ASKED);
        g_assert_cmpuint(now_boottime(), >=, begun + PROBE_YOUNG_USEC);
        many_end(&many);
}

/* An answer to a round decides about an alert. It does not wait behind all the others: one that begins late
 * confirms no outage. */
static void test_rounds_first(void) {
        int closed = make_listener(AF_INET, SOCK_STREAM, 1);
        g_autofree char *target = g_strdup_printf("127.0.0.1:%u", port_of(closed));
        const Check check = make_check(CHECK_TCP, target);
        Many many;

        (void) close_fd(closed);
        many_start(&many, 20 * USEC_PER_SEC);
        expect(&many.fixture, &check, OBSERVATION_FAILED, "connection refused");
        g_assert_cmpuint(n_sockets, <, FIRST);
        many_end(&many);
}

/* What cannot begin within its time-out is no vote. */
static void test_skipped(void) {
        Many many;

        many_start(&many, 300 * USEC_PER_MSEC);
        run_until(many.fixture.event, &many.watched[ASKED - 1].done);
        g_assert_cmpuint(n_sockets, <, ASKED);
        g_assert_cmpint(many.watched[ASKED - 1].observation->result, ==, OBSERVATION_ABSTAINED);
        g_assert_cmpstr(many.watched[ASKED - 1].observation->detail, ==,
                        "this node cannot keep up with its checks");
        g_assert_cmpuint(probe_context_overloaded(many.fixture.context), >, 0);
        many_end(&many);
}

/* The last of these databases waits for a whole timeout, and still gets all of its own. A port check passes
 * them, and the second probe of a check that waits is dropped. */
static void test_programs_take_turns(void) {
        enum { N = PROGRAMS_MAX + 1 };
        const int listener = make_listener(AF_INET, SOCK_STREAM, ASKED);
        g_autofree char *target = g_strdup_printf("127.0.0.1:%u", port_of(listener));
        const Check port = make_check(CHECK_TCP, target);
        Check database = make_check(CHECK_MYSQL, target);
        Watched watched[N] = {}, second = {};
        Fixture f;

        fixture_open(&f, &(NetworkOptions){ .make_socket = count_socket });
        f.context->has_login_program = true; /* a silent MySQL starts none */
        n_sockets = 0;
        database.timeout = 2 * PROBE_LATE_MAX_USEC;
        for (unsigned i = 0; i < N; i++) {
                Check *check = check_copy(&database);

                g_free(check->id);
                check->id = g_strdup_printf("db%u", i);
                g_ptr_array_add(f.checks, check);
                watched[i].probe = probe_start(
                                f.context, check, /* round= */ 0, now_boottime(), watched_done, &watched[i]);
        }
        second.probe = probe_start(f.context, f.checks->pdata[N - 1], /* round= */ 0, now_boottime(),
                        watched_done, &second);
        run_until(f.event, &second.done);
        g_assert_null(second.observation);
        expect(&f, &port, OBSERVATION_OK, "");
        g_assert_cmpuint(n_sockets, ==, PROGRAMS_MAX + 1);

        for (unsigned i = 0; i < N; i++) {
                run_until(f.event, &watched[i].done);
                g_assert_cmpstr(watched[i].observation->detail, ==, "connected, but no reply");
                g_assert_cmpint(watched[i].observation->result, ==, OBSERVATION_FAILED);
                g_assert_cmpuint(watched[i].observation->total, >=, database.timeout);
                watched_clear(&watched[i]);
        }
        g_assert_cmpuint(probe_context_n_late(f.context), ==, 0);
        fixture_close(&f);
        (void) close_fd(listener);
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/probe/bounded", test_bounded);
        g_test_add_func("/probe/rounds-first", test_rounds_first);
        g_test_add_func("/probe/skipped", test_skipped);
        g_test_add_func("/probe/programs-take-turns", test_programs_take_turns);
        return g_test_run();
}
