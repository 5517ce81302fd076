/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Checks of ports behind a SOCKS proxy that misbehaves. Real proxies are in integration/test_tunnels.py. */

#include "fixture.h"

#define BYTES(text) text, sizeof(text) - 1
#define OPEN "\5\0\0\1\0\0\0\0\0\0"

/* No node of this test has a route to it, and its DNS server does not know the name. */
static const char target[] = "nowhere.test:9100";
static const char request[] = "\5\1\0\3\x0cnowhere.test\x23\x8c";
static const CheckKind kinds[] = { CHECK_TCP, CHECK_TLS, CHECK_GRPC };

typedef struct Script {
        bool is_silent;    /* it does not even answer the greeting */
        const char *reply; /* to the request; nullptr: none */
        size_t size;
        bool closes; /* after that */
} Script;

typedef struct Socks {
        Fixture fixture;
        Script script;
        int listener;
        char *url;
        GPtrArray *sources;
        GString *payload; /* what has come after the request */
        unsigned n_connections;
} Socks;

static int on_bytes(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        Socks *socks = userdata;
        const Script *script = &socks->script;
        char bytes[2048];
        const ssize_t n = recv(fd, bytes, sizeof bytes, 0);

        if (n <= 0)
                return sd_event_source_set_enabled(source, SD_EVENT_OFF);
        if (script->is_silent)
                return 0;
        if (bytes[0] != '\5')
                g_string_append_len(socks->payload, bytes, n);
        else if (n == 2 + bytes[1]) /* a greeting, with that many methods */
                g_assert_cmpint(send(fd, BYTES("\5\0"), MSG_NOSIGNAL), ==, 2);
        else {
                g_assert_cmpmem(bytes, (size_t) n, request, sizeof request - 1);
                if (script->reply)
                        g_assert_cmpint(send(fd, script->reply, script->size, MSG_NOSIGNAL), >, 0);
                if (script->closes)
                        g_assert_cmpint(shutdown(fd, SHUT_WR), ==, 0);
        }
        return 0;
}

static void watch(Socks *socks, int fd_consumed, sd_event_io_handler_t handler) {
        sd_event_source *source;

        g_assert_cmpint(sd_event_add_io(socks->fixture.event, &source, fd_consumed, EPOLLIN, handler, socks),
                        >=, 0);
        g_assert_cmpint(sd_event_source_set_io_fd_own(source, true), >=, 0);
        g_ptr_array_add(socks->sources, source);
}

static int on_connection(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        Socks *socks = userdata;

        socks->n_connections++;
        watch(socks, accept4(fd, nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK), on_bytes);
        return 0;
}

static void source_free(void *source) {
        (void) sd_event_source_disable_unref(source);
}

static void socks_open(Socks *socks, Script script) {
        *socks = (Socks){ .script = script,
                .listener = make_listener(AF_INET, SOCK_STREAM, 16),
                .sources = g_ptr_array_new_with_free_func(source_free),
                .payload = g_string_new(nullptr) };
        fixture_open(&socks->fixture, nullptr);
        socks->url = g_strdup_printf("socks5://127.0.0.1:%u", port_of(socks->listener));
        watch(socks, socks->listener, on_connection);
}

static void socks_close(Socks *socks) {
        g_ptr_array_unref(socks->sources);
        (void) g_string_free(socks->payload, /* free_segment= */ TRUE);
        g_free(socks->url);
        fixture_close(&socks->fixture);
}

static Check check_through(const Socks *socks, CheckKind kind) {
        Check check = make_check(kind, target);

        check.proxy = socks->url;
        return check;
}

static void expect_of_proxy(Socks *socks, const Check *check, ObservationResult result, const char *text) {
        g_autofree char *detail = g_strdup_printf("proxy %s: %s", socks->url + strlen("socks5://"), text);

        expect(&socks->fixture, check, result, detail);
}

static void test_who_is_to_blame(void) {
        static const struct {
                Script script;
                ObservationResult result;
                const char *text;
        } cases[] = {
                { { .is_silent = true }, OBSERVATION_ABSTAINED, "no answer" },
                { { .reply = BYTES("\5\2") }, OBSERVATION_ABSTAINED, "its rules forbid the connection" },
                { { .reply = BYTES("\5\5") }, OBSERVATION_FAILED, "the server refused the connection" },
                { { .closes = true }, OBSERVATION_FAILED,
                                "cannot reach the server, and closed the connection" },
                { {}, OBSERVATION_FAILED, "the server does not answer" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++)
                for (size_t k = 0; k < G_N_ELEMENTS(kinds); k++) {
                        const Script script = cases[i].script;
                        Socks socks;
                        Check check;

                        socks_open(&socks, script);
                        check = check_through(&socks, kinds[k]);
                        if (!script.reply && !script.closes)
                                check.timeout = 600 * USEC_PER_MSEC;
                        expect_of_proxy(&socks, &check, cases[i].result, cases[i].text);
                        socks_close(&socks);
                }
}

/* An inverted check must not pass because its proxy is dead. */
static void test_dead_proxy(void) {
        Socks socks;

        socks_open(&socks, (Script){});
        g_ptr_array_set_size(socks.sources, 0);
        for (size_t k = 0; k < G_N_ELEMENTS(kinds); k++) {
                Check check = check_through(&socks, kinds[k]);

                expect_of_proxy(&socks, &check, OBSERVATION_ABSTAINED, "connection refused");
                check.invert = true;
                expect_of_proxy(&socks, &check, OBSERVATION_ABSTAINED, "connection refused");
        }
        socks_close(&socks);
}

/* The server's greeting is in the same packet as the proxy's reply. */
static void test_send_and_match(void) {
        Socks socks;
        Check check;

        socks_open(&socks, (Script){ .reply = BYTES(OPEN "220 ready\r\n"), .closes = true });
        check = check_through(&socks, CHECK_TCP);
        expect(&socks.fixture, &check, OBSERVATION_OK, "");
        g_assert_cmpuint(socks.n_connections, ==, 1);

        check.match = (char *) "\\x05"; /* only the proxy has sent it */
        expect_kind(&socks.fixture, &check, OBSERVATION_FAILED, REASON_WRONG_ANSWER,
                        "reply does not contain the expected text: \"220 ready\"");

        check.send = (char *) "QUIT\\r\\n";
        check.match = (char *) "220 ready";
        expect(&socks.fixture, &check, OBSERVATION_OK, "");
        while (socks.payload->len == 0)
                g_assert_cmpint(sd_event_run(socks.fixture.event, 10 * USEC_PER_SEC), >, 0);
        g_assert_cmpstr(socks.payload->str, ==, "QUIT\r\n");
        socks_close(&socks);
}

static void test_proxy_of_cluster_is_not_used(void) {
        Socks socks;

        socks_open(&socks, (Script){ .reply = BYTES(OPEN) });
        probe_context_set_proxy(socks.fixture.context, socks.url);
        for (size_t k = 0; k < G_N_ELEMENTS(kinds); k++) {
                Check check = make_check(kinds[k], target);

                expect(&socks.fixture, &check, OBSERVATION_FAILED, "resolve: no such host");
                check.proxy = (char *) "none";
                expect(&socks.fixture, &check, OBSERVATION_FAILED, "resolve: no such host");
        }
        g_assert_cmpuint(socks.n_connections, ==, 0);
        socks_close(&socks);
}

static void test_cancel(void) {
        Socks socks;

        socks_open(&socks, (Script){});
        for (size_t k = 0; k < G_N_ELEMENTS(kinds); k++)
                for (unsigned turns = 0; turns < 10; turns++) { /* at each moment of its life */
                        const Check check = check_through(&socks, kinds[k]);
                        Watched watched;

                        watched_start(&socks.fixture, &check, &watched);
                        for (unsigned i = 0; i < turns; i++)
                                (void) sd_event_run(socks.fixture.event, 0);
                        watched.probe = probe_cancel(watched.probe);
                        run_for(socks.fixture.event, USEC_PER_MSEC);
                        g_assert_false(watched.done);
                }
        socks_close(&socks);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, nullptr);
        g_test_add_func("/probes/target-dial/who-is-to-blame", test_who_is_to_blame);
        g_test_add_func("/probes/target-dial/dead-proxy", test_dead_proxy);
        g_test_add_func("/probes/target-dial/send-and-match", test_send_and_match);
        g_test_add_func("/probes/target-dial/proxy-of-cluster", test_proxy_of_cluster_is_not_used);
        g_test_add_func("/probes/target-dial/cancel", test_cancel);
        return g_test_run();
}
