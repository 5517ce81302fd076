/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The waits for late logins, with real connections on the loopback interface and a simulated clock. */

#include <netinet/in.h>
#include <netinet/ip.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>

#include "model/reason.h"
#include "probes/late-logins.h"

#define ID "check"
#define PATIENCE_MSEC 10000

typedef struct Scene {
        LateLogins *logins;
        usec_t now_usec;
        bool has_sent_password, is_distrusted; /* of the next login */
        int server_fd, node_fd;                /* of the last login; the test does not own the second */
        int earlier_fd;                        /* the server's end of the login before */
} Scene;

/* Their addresses stand for probes. */
static char scheduled, round_one, round_two;

static void scene_init(Scene *scene, const void *data) {
        *scene = (Scene){
                .logins = late_logins_new(), .has_sent_password = true, .server_fd = -1, .earlier_fd = -1
        };
}

static void scene_done(Scene *scene, const void *data) {
        (void) late_logins_free(scene->logins);
        (void) close_fd(scene->server_fd);
        (void) close_fd(scene->earlier_fd);
}

static void connect_pair(Scene *scene) {
        struct sockaddr_in address = { .sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
        _cleanup_(closep) int listener = socket(AF_INET, SOCK_STREAM, 0);
        socklen_t size = sizeof address;

        scene->node_fd = socket(AF_INET, SOCK_STREAM, 0);
        if (listener < 0 || scene->node_fd < 0)
                g_error("no socket");
        g_assert_no_errno(bind(listener, (struct sockaddr *) &address, size));
        g_assert_no_errno(listen(listener, 1));
        g_assert_no_errno(getsockname(listener, (struct sockaddr *) &address, &size));
        g_assert_no_errno(connect(scene->node_fd, (struct sockaddr *) &address, size));
        (void) close_fd(scene->earlier_fd);
        scene->earlier_fd = scene->server_fd;
        scene->server_fd = accept(listener, NULL, NULL);
}

static bool waits(const Scene *scene) {
        return late_logins_awaited(scene->logins, ID, scene->now_usec);
}

/* Returns the probe that this one replaces. */
static void *start(const Scene *scene, void *probe) {
        g_assert_false(waits(scene));
        return late_logins_note_start(scene->logins, ID, probe);
}

static Lateness expire(Scene *scene, const void *probe) {
        LateLogin login = { .has_sent_password = scene->has_sent_password,
                .is_distrusted = scene->is_distrusted,
                .vote = { OBSERVATION_ABSTAINED, &(Reason){ .text = (char *) "delayed" } } };
        Lateness lateness;

        connect_pair(scene);
        login.fd = scene->node_fd;
        lateness = late_logins_keep(scene->logins, ID, probe, &login, scene->now_usec);
        late_logins_note_end(scene->logins, ID, probe);
        return lateness;
}

static Lateness time_out(Scene *scene) {
        g_assert_null(start(scene, &scheduled));
        return expire(scene, &scheduled);
}

static void begin_wait(Scene *scene) {
        g_assert_cmpint(time_out(scene), !=, LATENESS_FAILURE);
        g_assert_cmpint(time_out(scene), ==, LATENESS_REPEATED);
        g_assert_true(waits(scene));
}

static bool awaits(int fd, short events, int timeout_msec) {
        return poll(&(struct pollfd){ .fd = fd, .events = events }, 1, timeout_msec) > 0;
}

static void answer(const Scene *scene) {
        g_assert_cmpint(write(scene->server_fd, "x", 1), ==, 1);
        g_assert_true(awaits(scene->node_fd, POLLIN, PATIENCE_MSEC));
}

static void hang_up(Scene *scene) {
        scene->server_fd = close_fd(scene->server_fd);
        g_assert_true(awaits(scene->node_fd, POLLRDHUP, PATIENCE_MSEC));
}

static void test_prompt_answer_after_one(Scene *scene, const void *data) {
        g_assert_cmpint(time_out(scene), ==, LATENESS_FIRST);
        g_assert_null(start(scene, &scheduled));
        g_assert_false(awaits(scene->server_fd, POLLRDHUP, 0));

        late_logins_note_outcome(scene->logins, ID, /* is_accepted= */ false);
        late_logins_note_end(scene->logins, ID, &scheduled);
        g_assert_true(awaits(scene->server_fd, POLLRDHUP, PATIENCE_MSEC));
        g_assert_cmpint(time_out(scene), ==, LATENESS_FIRST);
        g_assert_false(waits(scene));
}

/* The port is closed, or the server is full. No round may repeat the vote of the login that hangs. */
static void test_failure_after_one(Scene *scene, const void *data) {
        g_assert_cmpint(time_out(scene), ==, LATENESS_FIRST);
        g_assert_null(start(scene, &scheduled));
        late_logins_note_end(scene->logins, ID, &scheduled);

        g_assert_null(start(scene, &scheduled));
        g_assert_true(start(scene, &round_one) == &scheduled);
        late_logins_note_end(scene->logins, ID, &scheduled);
        g_assert_false(awaits(scene->server_fd, POLLRDHUP, 0));

        (void) expire(scene, &round_one);
        g_assert_true(waits(scene));
}

static void test_refusal(Scene *scene, const void *data) {
        begin_wait(scene);
        g_assert_cmpstr(late_logins_awaited(scene->logins, ID, 0)->reason->text, ==, "delayed");
        g_assert_null(late_logins_awaited(scene->logins, "other", 0));
        g_assert_false(awaits(scene->server_fd, POLLRDHUP, 0));

        answer(scene);
        hang_up(scene);
        g_assert_false(waits(scene));
        g_assert_false(awaits(scene->earlier_fd, POLLRDHUP, 0));
        scene->server_fd = TAKE_FD(scene->earlier_fd);
        g_assert_cmpint(time_out(scene), ==, LATENESS_REPEATED);
        g_assert_true(waits(scene));
}

static void test_working_login_hangs(Scene *scene, const void *data) {
        late_logins_note_outcome(scene->logins, ID, /* is_accepted= */ true);
        g_assert_cmpint(time_out(scene), ==, LATENESS_FAILURE);

        /* A proxy or a crash closes the connection, which says nothing about the password. */
        hang_up(scene);
        g_assert_cmpint(time_out(scene), ==, LATENESS_FAILURE);

        answer(scene);
        hang_up(scene);
        begin_wait(scene);
}

static void test_bound_during_an_outage(Scene *scene, const void *data) {
        late_logins_note_outcome(scene->logins, ID, /* is_accepted= */ true);
        g_assert_cmpint(time_out(scene), ==, LATENESS_FAILURE);
        g_assert_cmpint(time_out(scene), ==, LATENESS_FAILURE);
        g_assert_true(awaits(scene->server_fd, POLLRDHUP, PATIENCE_MSEC));
        g_assert_false(awaits(scene->earlier_fd, POLLRDHUP, 0));

        g_assert_null(start(scene, &scheduled));
        g_assert_true(start(scene, &round_one) == &scheduled);
        g_assert_true(start(scene, &round_two) == &round_one);
}

static void test_withheld_password(Scene *scene, const void *data) {
        late_logins_note_outcome(scene->logins, ID, /* is_accepted= */ true);
        scene->is_distrusted = true;
        begin_wait(scene);
}

/* The kernel dates the answer, so this takes a real second. */
static void test_late_acceptance(Scene *scene, const void *data) {
        const int64_t begin_usec = g_get_monotonic_time();

        begin_wait(scene);
        answer(scene);
        while (waits(scene) && g_get_monotonic_time() < begin_usec + (int64_t) USEC_PER_MINUTE)
                g_usleep(50 * USEC_PER_MSEC);
        g_assert_cmpint(g_get_monotonic_time() - begin_usec, >, LATE_LOGIN_CLOSE_USEC / 2);
        g_assert_true(awaits(scene->server_fd, POLLRDHUP, PATIENCE_MSEC));
        g_assert_true(awaits(scene->earlier_fd, POLLRDHUP, PATIENCE_MSEC));
        g_assert_cmpint(time_out(scene), ==, LATENESS_FAILURE);
}

static void test_late_handshake(Scene *scene, const void *data) {
        scene->has_sent_password = false;
        begin_wait(scene);
        answer(scene);
        g_assert_false(waits(scene));
        scene->server_fd = close_fd(scene->server_fd);
        g_assert_cmpint(time_out(scene), ==, LATENESS_REPEATED);
}

static void test_limit_doubles(Scene *scene, const void *data) {
        begin_wait(scene);
        scene->now_usec = LATE_LOGIN_WAIT_USEC - 1;
        g_assert_true(waits(scene));
        scene->now_usec = LATE_LOGIN_WAIT_USEC;
        g_assert_false(waits(scene));
        g_assert_true(awaits(scene->earlier_fd, POLLRDHUP, PATIENCE_MSEC));

        /* The second login now has twice the time. */
        g_assert_cmpint(time_out(scene), ==, LATENESS_REPEATED);
        scene->now_usec = 2 * LATE_LOGIN_WAIT_USEC - 1;
        g_assert_true(waits(scene));
        scene->now_usec = 2 * LATE_LOGIN_WAIT_USEC;
        g_assert_false(waits(scene));

        late_logins_note_outcome(scene->logins, ID, /* is_accepted= */ false);
        begin_wait(scene);
        scene->now_usec += LATE_LOGIN_WAIT_USEC;
        g_assert_false(waits(scene));
}

static int option_of(int fd, int name) {
        int value;

        g_assert_no_errno(getsockopt(fd, IPPROTO_TCP, name, &value, &(socklen_t){ sizeof value }));
        return value;
}

static void shorten(int fd, int name, int value) {
        g_assert_no_errno(setsockopt(fd, IPPROTO_TCP, name, &value, sizeof value));
}

/* The server's end drops each packet, like a host without power. Only the kernel's clock runs the keepalive,
 * so the test first asserts its times, and then shortens them to two real seconds. */
static void test_host_is_gone(Scene *scene, const void *data) {
        const int min_ttl = MAXTTL; /* no packet has it. A socket filter would need CAP_NET_ADMIN */
        int fd;

        begin_wait(scene);
        fd = scene->node_fd;
        g_assert_cmpint(option_of(fd, TCP_KEEPIDLE) +
                                        option_of(fd, TCP_KEEPCNT) * option_of(fd, TCP_KEEPINTVL),
                        ==, 40);
        g_assert_cmpint(option_of(fd, TCP_USER_TIMEOUT), ==, 40 * 1000);

        g_assert_no_errno(setsockopt(scene->server_fd, IPPROTO_IP, IP_MINTTL, &min_ttl, sizeof min_ttl));
        shorten(fd, TCP_USER_TIMEOUT, 1000);
        shorten(fd, TCP_KEEPINTVL, 1);
        shorten(fd, TCP_KEEPIDLE, 1);
        g_assert_true(awaits(fd, POLLRDHUP, PATIENCE_MSEC));
        g_assert_false(waits(scene));
}

static void test_one_extra(Scene *scene, const void *data) {
        _cleanup_(closep) int first_fd = -1;

        late_logins_allow_extra(scene->logins, ID);
        begin_wait(scene);
        first_fd = TAKE_FD(scene->earlier_fd);

        late_logins_allow_extra(scene->logins, ID);
        g_assert_null(start(scene, &scheduled));
        g_assert_true(awaits(scene->server_fd, POLLRDHUP, PATIENCE_MSEC));
        g_assert_true(waits(scene));
        g_assert_cmpint(expire(scene, &scheduled), ==, LATENESS_REPEATED);
        g_assert_false(awaits(first_fd, POLLRDHUP, 0));

        late_logins_allow_extra(scene->logins, ID);
        g_assert_true(waits(scene));
}

/* A third connection would stay with the server, even if the node closed the second one. */
static void test_round_beside_the_second_login(Scene *scene, const void *data) {
        g_assert_cmpint(time_out(scene), ==, LATENESS_FIRST);
        g_assert_null(start(scene, &scheduled));
        g_assert_true(waits(scene));
}

static void test_forget(Scene *scene, const void *data) {
        begin_wait(scene);
        late_logins_forget(scene->logins, ID);
        g_assert_true(awaits(scene->server_fd, POLLRDHUP, PATIENCE_MSEC));
        g_assert_true(awaits(scene->earlier_fd, POLLRDHUP, PATIENCE_MSEC));
        g_assert_false(waits(scene));
}

/* quptime-probe can change the options of the socket. The server here reads nothing. */
static void test_no_linger(Scene *scene, const void *data) {
        const struct linger linger = { .l_onoff = true, .l_linger = PATIENCE_MSEC / 1000 };
        static const char bytes[1 << 16];
        int64_t begin_usec;

        (void) time_out(scene);
        g_assert_no_errno(setsockopt(scene->node_fd, SOL_SOCKET, SO_LINGER, &linger, sizeof linger));
        while (send(scene->node_fd, bytes, sizeof bytes, MSG_DONTWAIT) > 0)
                continue;

        begin_usec = g_get_monotonic_time();
        late_logins_forget(scene->logins, ID);
        g_assert_cmpint(g_get_monotonic_time() - begin_usec, <, PATIENCE_MSEC * USEC_PER_MSEC / 2);
}

static void add(const char *path, void (*test)(Scene *scene, const void *data)) {
        g_test_add(path, Scene, NULL, scene_init, test, scene_done);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        add("/probes/late-logins/prompt-answer-after-one", test_prompt_answer_after_one);
        add("/probes/late-logins/failure-after-one", test_failure_after_one);
        add("/probes/late-logins/refusal", test_refusal);
        add("/probes/late-logins/working-login-hangs", test_working_login_hangs);
        add("/probes/late-logins/bound-during-an-outage", test_bound_during_an_outage);
        add("/probes/late-logins/withheld-password", test_withheld_password);
        add("/probes/late-logins/late-acceptance", test_late_acceptance);
        add("/probes/late-logins/late-handshake", test_late_handshake);
        add("/probes/late-logins/limit-doubles", test_limit_doubles);
        add("/probes/late-logins/host-is-gone", test_host_is_gone);
        add("/probes/late-logins/one-extra", test_one_extra);
        add("/probes/late-logins/round-beside-the-second-login", test_round_beside_the_second_login);
        add("/probes/late-logins/forget", test_forget);
        add("/probes/late-logins/no-linger", test_no_linger);
        return g_test_run();
}
