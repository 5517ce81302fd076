/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Twenty checks watch one server, which refuses a node that asks twice within 100 ms. The times are the
 * default ones. */

#include "cluster.h"

#define N_CHECKS 20
#define STEP (100 * USEC_PER_MSEC)

typedef struct Hanging {
        Host *host;
        uint64_t number;
        usec_t lasts, ends;
} Hanging;

static struct Server {
        bool is_down, hangs;
        usec_t slowness;       /* of its good answers */
        usec_t accepted_at[3]; /* by node */
        unsigned n_refused;    /* by the limit */
        GQueue hanging;
} server;

static void answer(Host *host, uint64_t number, const char *failure, usec_t total) {
        const Observation observation = { .result = failure ? OBSERVATION_FAILED : OBSERVATION_OK,
                .detail = (char *) (failure ?: ""),
                .address = (char *) "198.51.100.1",
                .total = total };

        core_probed(host->core, host_now(host), number, observation_copy(&observation));
}

static bool probe(Host *host, const CoreEffect *effect) {
        usec_t *accepted_at = &server.accepted_at[host - cluster.hosts];

        if (effect->kind != CORE_PROBE)
                return false;
        if (server.hangs || server.slowness > 0) {
                const usec_t lasts = server.slowness ?: check_timeout(effect->probe.check->object);
                const Hanging hanging = { host, effect->number, lasts, cluster.now + lasts };

                g_queue_push_tail(&server.hanging, g_memdup2(&hanging, sizeof hanging));
        } else if (cluster.now < *accepted_at + STEP) {
                server.n_refused++;
                answer(host, effect->number, "status 503", /* total= */ 0);
        } else {
                *accepted_at = cluster.now;
                answer(host, effect->number, server.is_down ? "status 502" : NULL, /* total= */ 0);
        }
        return true;
}

static void play(usec_t span) {
        for (const usec_t end = cluster.now + span; cluster.now < end; cluster_play(STEP))
                while (server.hanging.head && ((Hanging *) server.hanging.head->data)->ends <= cluster.now) {
                        g_autofree Hanging *hanging = g_queue_pop_head(&server.hanging);

                        answer(hanging->host, hanging->number, server.hangs ? "timeout" : NULL,
                                        hanging->lasts);
                }
}

static unsigned count(CheckState state) {
        unsigned n = 0;

        for (unsigned i = 0; i < N_CHECKS; i++) {
                g_autofree char *name = g_strdup_printf("site%u", i);

                n += cluster_state(name) == state;
        }
        return n;
}

/* One change replaces all checks. Each has a host name of its own. */
static void apply(const char *path, const char *timeout) {
        g_autofree char *yaml = cluster_yaml();
        const char *from = strstr(yaml, "\nchecks:");
        const char *to = from + 1;
        g_autofree char *old = NULL;
        g_autoptr(GString) text = g_string_new("\nchecks:");

        do
                to = strchr(to + 1, '\n');
        while (to[1] == ' ' || to[1] == '-');
        old = g_strndup(from, (size_t) (to - from));
        for (unsigned i = 0; i < N_CHECKS; i++)
                g_string_append_printf(text,
                                "\n  - {id: site%u, name: site%u, type: http, timeout: %s, "
                                "target: 'https://site%u.example.com/%s'}",
                                i, i, timeout, i, path);
        assert_done(cluster_edit(old, text->str));
}

static void begin(unsigned n_nodes, const char *timeout) {
        server = (struct Server){};
        cluster_begin(n_nodes);
        apply("old", timeout);
        play(20 * SEC);
        g_assert_cmpuint(count(CHECK_UP), ==, N_CHECKS);
}

static void end(void) {
        g_queue_clear_full(&server.hanging, g_free);
        cluster_end();
}

static void test_no_request_is_refused(void) {
        for (unsigned n_nodes = 1; n_nodes <= 3; n_nodes += 2) {
                begin(n_nodes, "10s");
                play(5 * MINUTE);
                apply("new", "10s");
                apply("newer", "10s");
                play(MINUTE);
                for (unsigned i = 0; i < n_nodes; i++) {
                        host_stop(i);
                        play(20 * SEC);
                        host_start(i);
                        play(MINUTE);
                }
                g_assert_cmpuint(server.n_refused, ==, 0);
                g_assert_cmpuint(count(CHECK_UP), ==, N_CHECKS);
                end();
        }
}

static usec_t time_until_all(CheckState state) {
        const usec_t began = cluster.now;

        while (count(state) < N_CHECKS && cluster.now < began + 5 * MINUTE)
                play(STEP);
        return cluster.now - began;
}

/* The change makes all rounds due at once, so each of the three passes takes its full time. */
static void test_outage_is_found(void) {
        for (unsigned n_nodes = 1; n_nodes <= 3; n_nodes += 2) {
                begin(n_nodes, "10s");
                server.is_down = true;
                apply("new", "10s");
                g_assert_cmpuint(time_until_all(CHECK_DOWN), <=, 3 * N_CHECKS * 200 * USEC_PER_MSEC);
                g_assert_cmpuint(server.n_refused, ==, 0);
                end();
        }
}

/* The last probe of a pass waits longer than its timeout, and then hangs. No round may close without it. */
static void test_rounds_wait(void) {
        begin(3, "1s");
        server.hangs = true;
        apply("new", "1s");
        g_assert_cmpuint(time_until_all(CHECK_DOWN), <=, 3 * N_CHECKS * 200 * USEC_PER_MSEC + SEC);
        for (unsigned i = 0; i < N_CHECKS; i++) {
                g_autofree char *id = g_strdup_printf("site%u", i);
                _cleanup_(judgement_done) Judgement judgement = {};

                g_assert_cmpint(verdict_judgement(core_verdict(cluster.hosts[0].core), id, cluster.now,
                                                &judgement),
                                ==, 0);
                g_assert_cmpuint(judgement.rounds->len, ==, 2 + 2); /* up, and down */
        }
        end();
}

/* The last vote of a pass arrives after 7 seconds. */
static void test_wait_is_observed(void) {
        begin(1, "10s");
        server.slowness = 3 * SEC;
        apply("new", "10s");
        for (usec_t played = 0; played < 20 * SEC; played += STEP) {
                size_t n_blind;

                play(STEP);
                (void) value_slice(cluster_value(), RECORD_BLIND, &n_blind);
                g_assert_cmpuint(n_blind, ==, 0);
        }
        end();
}

/* The delay ends for all checks within seconds, and each gets a last round. */
static void test_delayed_downs_share_a_message(void) {
        begin(1, "10s");
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'after':'5m'}"));
        server.is_down = true;
        g_free(cluster_play_for_mails(7 * MINUTE));
        g_assert_cmpuint(cluster.mails->len, ==, 1);
        end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        cluster_options.intercept = probe;
        g_test_add_func("/core/rate-limit/no-request-is-refused", test_no_request_is_refused);
        g_test_add_func("/core/rate-limit/outage-is-found", test_outage_is_found);
        g_test_add_func("/core/rate-limit/rounds-wait", test_rounds_wait);
        g_test_add_func("/core/rate-limit/wait-is-observed", test_wait_is_observed);
        g_test_add_func("/core/rate-limit/delayed-downs-share-a-message",
                        test_delayed_downs_share_a_message);
        return g_test_run();
}
