/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <errno.h>
#include <sys/epoll.h>

#include "base/limits.h"
#include "fixture.h"

typedef struct Server {
        Fixture f;
        int fd;
        char *target;
        Check check;
        unsigned n_requests, n_lost, n_wrong_replies;
} Server;

static int on_request(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        Server *server = userdata;
        Address from = { .length = sizeof from.in6 };
        char request[64];
        const ssize_t n = recvfrom(fd, request, sizeof request, 0, &from.sa, &from.length);

        g_assert_cmpmem(request, (size_t) n, "\0ping", 5);
        if (++server->n_requests <= server->n_lost)
                return 0;
        for (unsigned i = 0; i < server->n_wrong_replies; i++)
                g_assert_cmpint(sendto(fd, "busy\xff", 5, 0, &from.sa, from.length), ==, 5);
        g_assert_cmpint(sendto(fd, "\0pong", 5, 0, &from.sa, from.length), ==, 5);
        return 0;
}

static void server_open(Server *server, const char *host, const NetworkOptions *options) {
        *server = (Server){ .fd = make_listener(AF_INET, SOCK_DGRAM, -1) };
        fixture_open(&server->f, options);
        g_assert_cmpint(sd_event_add_io(server->f.event, NULL, server->fd, EPOLLIN, on_request, server), >=,
                        0);
        server->target = g_strdup_printf("%s:%u", host, port_of(server->fd));
        server->check = make_check(CHECK_UDP, server->target);
        server->check.send = (char *) "\\x00ping";
        server->check.match = (char *) "\\x00po";
}

static void server_close(Server *server) {
        fixture_close(&server->f);
        (void) close_fd(server->fd);
        g_free(server->target);
}

static void test_replies(void) {
        Server s;

        server_open(&s, "both.test", NULL); /* its IPv6 address is closed */
        expect(&s.f, &s.check, OBSERVATION_OK, "");
        s.n_wrong_replies = UDP_REPLIES_MAX - 1;
        expect(&s.f, &s.check, OBSERVATION_OK, "");
        s.n_wrong_replies++;
        expect(&s.f, &s.check, OBSERVATION_FAILED,
                        "reply does not contain the expected text: \"busy\\xff\"");
        s.check.match = NULL;
        expect(&s.f, &s.check, OBSERVATION_OK, "");
        s.check.ip = 6;
        expect_kind(&s.f, &s.check, OBSERVATION_FAILED, REASON_CONNECTION_REFUSED, "port is closed");
        server_close(&s);
}

static void test_loss(void) {
        Server s;

        server_open(&s, "127.0.0.1", NULL);
        s.check.timeout = 3 * USEC_PER_SEC;
        s.n_lost = 1;
        expect(&s.f, &s.check, OBSERVATION_OK, "");
        s.check.timeout = 300 * USEC_PER_MSEC;
        s.n_requests = 0;
        s.n_lost = UINT_MAX;
        expect_kind(&s.f, &s.check, OBSERVATION_FAILED, REASON_TIMEOUT, "no reply");
        g_assert_cmpuint(s.n_requests, ==, UDP_PACKETS);
        server_close(&s);
}

static void test_invert(void) {
        _cleanup_(observation_freep) Observation *timed_out = NULL;
        Server s;

        server_open(&s, "both.test", NULL);
        s.check.invert = true;
        expect_kind(&s.f, &s.check, OBSERVATION_FAILED, REASON_WRONG_ANSWER,
                        "replied, but the check expects a failure");
        s.check.ip = 6;
        expect(&s.f, &s.check, OBSERVATION_OK, "");
        s.f.stalled_usec = USEC_INFINITY;
        expect(&s.f, &s.check, OBSERVATION_OK, ""); /* no stall closes a port */
        s.check.ip = 4;
        s.check.match = (char *) "never";
        s.check.timeout = TIMEOUT_MIN_USEC;
        timed_out = observe(&s.f, &s.check);
        g_assert_cmpint(timed_out->result, ==, OBSERVATION_ABSTAINED);
        g_assert_true(g_str_has_prefix(timed_out->detail, "this node stalled: "));
        server_close(&s);
}

static int no_socket(int family, int type, int protocol) {
        errno = EMFILE;
        return -1;
}

static void test_unable(void) {
        Server s;

        server_open(&s, "127.0.0.1", &(NetworkOptions){ .make_socket = no_socket });
        expect(&s.f, &s.check, OBSERVATION_ABSTAINED, "no file descriptors left");
        s.check.invert = true;
        expect(&s.f, &s.check, OBSERVATION_ABSTAINED, "no file descriptors left");
        server_close(&s);
}

static void test_cancel(void) {
        for (unsigned turns = 0; turns < 8; turns++) {
                Watched watched;
                Server s;

                server_open(&s, "four.test", NULL);
                s.n_lost = UINT_MAX;
                watched_start(&s.f, &s.check, &watched);
                for (unsigned i = 0; i < turns; i++)
                        (void) sd_event_run(s.f.event, 0);
                watched.probe = probe_cancel(watched.probe);
                run_for(s.f.event, 2000);
                g_assert_false(watched.done);
                server_close(&s);
        }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/probes/udp/replies", test_replies);
        g_test_add_func("/probes/udp/loss", test_loss);
        g_test_add_func("/probes/udp/invert", test_invert);
        g_test_add_func("/probes/udp/unable", test_unable);
        g_test_add_func("/probes/udp/cancel", test_cancel);
        return g_test_run();
}
