/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Redis, MQTT and MongoDB with servers that follow a script. Real ones are in
 * integration/test_brokers.py. */

#include <fcntl.h>
#include <glib/gstdio.h>
#include <netinet/tcp.h>

#include "../net/certs.h"
#include "fixture.h"
#include "probes/dialogue.h"

#define BYTES(text) text, sizeof(text) - 1
#define PASSWORD "planted"
#define PING "*1\r\n$4\r\nPING\r\n"
#define AUTH "*2\r\n$4\r\nAUTH\r\n$7\r\n" PASSWORD "\r\n"
#define NEEDS_TLS "connection closed without a reply; if the port needs TLS, use --tls"
#define OTHER_PROTOCOL "the server speaks another protocol"

/* ---- a server for one connection ---- */

typedef struct Server {
        const char *reply; /* follows the first bytes of the client */
        size_t size;
        bool drips, repeats, closes;
        gnutls_certificate_credentials_t credentials; /* NULL: no TLS */

        int listener, fd;
        gnutls_session_t session;
        GString *heard; /* until the client has left */
} Server;

static bool server_hear(Server *server) {
        char bytes[8192];
        const ssize_t n = server->session ? gnutls_record_recv(server->session, bytes, sizeof(bytes))
                                          : recv(server->fd, bytes, sizeof(bytes), 0);

        g_string_append_len(server->heard, bytes, MAX(n, 0));
        return n > 0;
}

static bool server_reply(Server *server) {
        const size_t step = server->drips ? 1 : server->size;

        for (size_t sent = 0; sent < server->size; sent += step) {
                const char *at = server->reply + sent;

                if ((server->session ? gnutls_record_send(server->session, at, step)
                                     : send(server->fd, at, step, MSG_NOSIGNAL)) < 0)
                        return false;
                if (server->drips)
                        g_usleep(USEC_PER_MSEC);
        }
        return true;
}

static bool server_shake(Server *server) {
        must(gnutls_init(&server->session, GNUTLS_SERVER | GNUTLS_NO_SIGNAL));
        must(gnutls_set_default_priority(server->session));
        must(gnutls_credentials_set(server->session, GNUTLS_CRD_CERTIFICATE, server->credentials));
        gnutls_transport_set_int(server->session, server->fd);
        return gnutls_handshake(server->session) >= 0;
}

static void *server_run(void *userdata) {
        Server *server = userdata;

        server->fd = accept4(server->listener, NULL, NULL, SOCK_CLOEXEC);
        g_assert_cmpint(setsockopt(server->fd, IPPROTO_TCP, TCP_NODELAY, &(int){ 1 }, sizeof(int)), ==, 0);
        if ((!server->credentials || server_shake(server)) && server_hear(server)) {
                while (server_reply(server) && server->repeats)
                        continue;
                while (!server->closes && server_hear(server))
                        continue;
        }
        g_clear_pointer(&server->session, gnutls_deinit);
        server->fd = close_fd(server->fd);
        return NULL;
}

/* ---- one probe of it ---- */

typedef struct Outcome {
        Observation *observation;
        GString *heard;
} Outcome;

static void outcome_done(Outcome *outcome) {
        (void) observation_free(outcome->observation);
        (void) g_string_free(outcome->heard, /* free_segment= */ TRUE);
}

/* It returns only if the probe has closed its connection. */
static Outcome play(Check check, Server server) {
        g_autofree char *target = NULL;
        Observation *observation;
        GThread *thread;
        Watched watched;
        Fixture f;

        server.heard = g_string_new(NULL);
        server.listener = make_listener(AF_INET, SOCK_STREAM, 1);
        g_assert_cmpint(fcntl(server.listener, F_SETFL, 0), ==, 0);
        target = g_strdup_printf("four.test:%u", port_of(server.listener));
        check.target = target;
        thread = g_thread_new("server", server_run, &server);

        fixture_open(&f, NULL);
        watched_start(&f, &check, &watched);
        probe_set_trial(watched.probe); /* so a success keeps its detail */
        run_until(f.event, &watched.done);
        observation = watched.observation;
        (void) g_thread_join(thread);
        (void) close_fd(server.listener);
        fixture_close(&f);

        g_assert_null(strstr(observation->detail, PASSWORD));
        return (Outcome){ observation, server.heard };
}

static void expect_vote(Check check, Server server, ObservationResult result, const char *detail) {
        _cleanup_(outcome_done) Outcome outcome = play(check, server);

        g_assert_cmpstr(outcome.observation->detail, ==, detail);
        g_assert_cmpint(outcome.observation->result, ==, result);
}

/* The same vote for the reply as a whole, byte by byte, and with a close right after it. */
static void expect_reply(
                Check check, const char *reply, size_t size, ObservationResult result, const char *detail) {
        expect_vote(check, (Server){ reply, size }, result, detail);
        expect_vote(check, (Server){ reply, size, .drips = true }, result, detail);
        expect_vote(check, (Server){ reply, size, .closes = true }, result, detail);
}

static Check check_of(CheckKind kind) {
        return make_check(kind, /* target= */ NULL);
}

static Check with_password(bool insecure) {
        Check check = check_of(CHECK_REDIS);

        check.password = (char *) PASSWORD;
        check.insecure = insecure;
        return check;
}

/* ---- Redis ---- */

typedef struct RedisCase {
        const char *reply;
        ObservationResult result;
        const char *detail;
} RedisCase;

static void expect_redis(Check check, const RedisCase *cases, size_t n) {
        for (size_t i = 0; i < n; i++)
                expect_reply(check, cases[i].reply, strlen(cases[i].reply), cases[i].result,
                                cases[i].detail);
}

static void test_redis(void) {
        static const RedisCase cases[] = {
                { "+PONG\r\n", OBSERVATION_OK, "" },
                { "-NOAUTH Authentication required.\r\n", OBSERVATION_OK, "answers; no login was tried" },
                { "-ERR max number of clients + cluster connections reached\r\n", OBSERVATION_FAILED,
                                "the server has too many connections" },
                { "-LOADING Valkey is loading the dataset in memory\r\n", OBSERVATION_FAILED,
                                "the server is loading its data" },
                { "-DENIED Redis is running in protected mode\r\n", OBSERVATION_FAILED,
                                "the server is in protected mode, and takes only local clients" },
                { "-ERR no \a upstream\r\n", OBSERVATION_FAILED,
                                "the server answers with an error: ERR no \\x07 upstream" },
                { "+OK POP3 ready\r\n", OBSERVATION_FAILED, OTHER_PROTOCOL },
        };

        expect_redis(check_of(CHECK_REDIS), cases, G_N_ELEMENTS(cases));
}

static void test_redis_login(void) {
        static const RedisCase cases[] = {
                { "+OK\r\n+PONG\r\n", OBSERVATION_OK, "" },
                { "-ERR AUTH <password> called without any password configured\r\n+PONG\r\n", OBSERVATION_OK,
                                "" },
                { "-ERR Client sent AUTH, but no password is set\r\n+PONG\r\n", OBSERVATION_OK, "" },
                { "-ERR Client sent AUTH, but no password is set\r\n-BUSY Redis is busy\r\n",
                                OBSERVATION_FAILED, "the server is blocked by a script" },
                { "-WRONGPASS invalid pair\r\n+PONG\r\n", OBSERVATION_ABSTAINED,
                                "the server refuses the login" },
                { "-ERR invalid password\r\n", OBSERVATION_ABSTAINED, "the server refuses the login" },
                { "-ERR wrong number of arguments for 'auth' command\r\n", OBSERVATION_ABSTAINED,
                                "the server takes a password only without a user" },
                { "+OK\r\n-NOPERM no permissions\r\n", OBSERVATION_ABSTAINED, "the user may not run PING" },
                { "-ERR max number of clients reached\r\n", OBSERVATION_FAILED,
                                "the server has too many connections" },
                { "+OK\r\n-MISCONF Errors writing\r\n", OBSERVATION_FAILED,
                                "the server cannot save its data, and refuses writes" },
                /* These repeat the password. */
                { "-ERR unknown command 'AUTH', with args beginning with: '" PASSWORD "'\r\n",
                                OBSERVATION_ABSTAINED, "the server refuses the login" },
                { "+OK\r\n-ERR " PASSWORD "\r\n", OBSERVATION_FAILED, "the server answers with an error" },
                { AUTH PING, OBSERVATION_FAILED, OTHER_PROTOCOL },
        };

        expect_redis(with_password(/* insecure= */ true), cases, G_N_ELEMENTS(cases));
}

static void test_redis_users(void) {
        static const char *const cases[][2] = {
                { "", AUTH PING },
                { "default", AUTH PING },
                { "a b", "*3\r\n$4\r\nAUTH\r\n$3\r\na b\r\n$7\r\n" PASSWORD "\r\n" PING },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                Check check = with_password(/* insecure= */ true);
                Outcome outcome;

                check.user = (char *) cases[i][0];
                outcome = play(check, (Server){ BYTES("+OK\r\n+PONG\r\n") });
                g_assert_cmpstr(outcome.heard->str, ==, cases[i][1]);
                outcome_done(&outcome);
        }
}

static void test_redis_withheld(void) {
        Check check = with_password(/* insecure= */ false);
        _cleanup_(outcome_done) Outcome asks = play(check, (Server){ BYTES("-NOAUTH Log in.\r\n") });
        _cleanup_(outcome_done) Outcome serves = play(check, (Server){ BYTES("+PONG\r\n") });

        g_assert_cmpstr(asks.heard->str, ==, PING);
        g_assert_cmpint(asks.observation->result, ==, OBSERVATION_ABSTAINED);
        g_assert_cmpint(asks.observation->reason->kind, ==, REASON_PASSWORD_WITHHELD);
        g_assert_cmpint(serves.observation->reason->kind, ==, REASON_PASSWORD_WITHHELD);

        expect_reply(check, BYTES("-ERR max number of clients reached\r\n"), OBSERVATION_FAILED,
                        "the server has too many connections");
        expect_vote(check, (Server){ .closes = true }, OBSERVATION_FAILED, NEEDS_TLS);
        check.timeout = 500 * USEC_PER_MSEC;
        expect_vote(check, (Server){}, OBSERVATION_FAILED, "connected, but no reply");
}

static void test_redis_longest_line(void) {
        for (size_t size = DIALOGUE_REPLY_MAX_BYTES; size <= DIALOGUE_REPLY_MAX_BYTES + 1; size++) {
                g_autofree char *line = g_strdup_printf("%-*s\r\n", (int) size - 2, "-LOADING");

                expect_vote(check_of(CHECK_REDIS), (Server){ line, size }, OBSERVATION_FAILED,
                                size > DIALOGUE_REPLY_MAX_BYTES ? OTHER_PROTOCOL
                                                                : "the server is loading its data");
        }
        expect_vote(check_of(CHECK_REDIS), (Server){ BYTES("+and more and more"), .repeats = true },
                        OBSERVATION_FAILED, OTHER_PROTOCOL);
}

/* ---- MQTT ---- */

static void test_mqtt(void) {
        const Check check = check_of(CHECK_MQTT);

        expect_reply(check, BYTES("\x20\2\0\0"), OBSERVATION_OK, "");
        expect_reply(check, BYTES("\x20\2\0\3"), OBSERVATION_FAILED, "the server takes no clients");
        expect_reply(check, BYTES("\x20\2\0\1"), OBSERVATION_OK, "answers; no login was tried");
        expect_reply(check, BYTES("\x20\2\0\5"), OBSERVATION_OK, "answers; no login was tried");
        expect_reply(check, BYTES("\x20\3\0\x84\0"), OBSERVATION_OK, "answers; no login was tried");
        expect_reply(check, BYTES("    text"), OBSERVATION_FAILED, OTHER_PROTOCOL);
}

static void test_mqtt_session(void) {
        static const char start[] = "\x10\x23\0\4MQTT\4\2\0\x3c\0\x17quptime";
        _cleanup_(outcome_done) Outcome accepted =
                        play(check_of(CHECK_MQTT), (Server){ BYTES("\x20\2\0\0") });
        _cleanup_(outcome_done) Outcome refused =
                        play(check_of(CHECK_MQTT), (Server){ BYTES("\x20\2\0\5") });
        const size_t size = 2 + 0x23;

        g_assert_cmpmem(accepted.heard->str, sizeof(start) - 1, start, sizeof(start) - 1);
        g_assert_cmpmem(accepted.heard->str + size, accepted.heard->len - size, "\xe0\0", 2);
        g_assert_cmpuint(refused.heard->len, ==, size);
        g_assert_cmpint(memcmp(accepted.heard->str, refused.heard->str, size), !=, 0); /* the client IDs */
}

/* ---- MongoDB ---- */

#define OK "\1ok\0\0\0\0\0\0\0\xf0\x3f"
#define NOT_OK "\1ok\0\0\0\0\0\0\0\0\0"
#define NO_PRIMARY "\10ismaster\0\0"

static void append_le32(GString *out, size_t number) {
        const uint32_t bytes = GUINT32_TO_LE((uint32_t) number);

        g_string_append_len(out, (const char *) &bytes, sizeof(bytes));
}

static void expect_hello(const char *elements, size_t size, ObservationResult result, const char *detail) {
        g_autoptr(GString) reply = g_string_new(NULL);

        append_le32(reply, 21 + 4 + size + 1);
        /* In parentheses, because a newer GLib has a macro of this name, and BYTES() gives two arguments. */
        (g_string_append_len)(reply, BYTES("\7\0\0\0\1\0\0\0\xdd\7\0\0\0\0\0\0\0"));
        append_le32(reply, 4 + size + 1);
        g_string_append_len(reply, elements, (gssize) size);
        g_string_append_c(reply, 0);
        expect_reply(check_of(CHECK_MONGODB), reply->str, reply->len, result, detail);
}

static void test_mongodb(void) {
        static const char no_role[] = "the server is neither primary nor secondary, and may be recovering";

        expect_hello(BYTES("\10ismaster\0\1" OK), OBSERVATION_OK, "");
        expect_hello(BYTES(NO_PRIMARY "\10secondary\0\1\20ok\0\1\0\0\0"), OBSERVATION_OK, "");
        expect_hello(BYTES(NO_PRIMARY "\10secondary\0\0\10arbiterOnly\0\1" OK), OBSERVATION_OK, "");
        expect_hello(BYTES(NO_PRIMARY "\10secondary\0\0" OK), OBSERVATION_FAILED, no_role);
        expect_hello(BYTES(NO_PRIMARY "\10isreplicaset\0\1" OK), OBSERVATION_FAILED,
                        "the server is not yet or no longer a member of its replica set");
        expect_hello(BYTES(NOT_OK "\20code\0\x5b\0\0\0"), OBSERVATION_FAILED, "the server is shutting down");
        expect_hello(BYTES(NOT_OK "\20code\0\15\0\0\0"), OBSERVATION_OK, "answers; no login was tried");
        expect_hello(BYTES("\10ismaster\0\1" NOT_OK "\2errmsg\0\4\0\0\0bad\0"), OBSERVATION_FAILED,
                        "the server answers with an error: bad");

        /* A role in an inner document is none, and no value may reach beyond its document. */
        expect_hello(BYTES("\3tags\0\20\0\0\0\10ismaster\0\1\0" NO_PRIMARY OK), OBSERVATION_FAILED, no_role);
        expect_hello(BYTES("\10ismaster\0\1" OK "\2me\0\3\0\0\0a\0"), OBSERVATION_FAILED, OTHER_PROTOCOL);
        expect_hello(BYTES("\2me\0\xff\xff\xff\xff"), OBSERVATION_FAILED, OTHER_PROTOCOL);
}

/* The last write was at 65.536 s. The server's clock shows the given milliseconds, of three bytes. */
#define SECONDARY NO_PRIMARY "\10secondary\0\1\2setName\0\2\0\0\0s\0" OK
#define WRITTEN "\3lastWrite\0\34\0\0\0\11lastWriteDate\0\0\0\1\0\0\0\0\0\0"
#define CLOCK(msec) "\11localTime\0" msec "\0\0\0\0\0"
#define ALMOST_45_SEC_LATER CLOCK("\xc7\xaf\1")
#define AFTER_45_SEC CLOCK("\xc8\xaf\1")

static void test_mongodb_without_primary(void) {
        static const char none[] = "the server sees no primary in its replica set";

        expect_hello(BYTES(SECONDARY WRITTEN ALMOST_45_SEC_LATER), OBSERVATION_OK, "");
        expect_hello(BYTES(SECONDARY WRITTEN AFTER_45_SEC), OBSERVATION_FAILED, none);
        expect_hello(BYTES(SECONDARY), OBSERVATION_FAILED, none);
        expect_hello(BYTES(SECONDARY WRITTEN AFTER_45_SEC "\2primary\0\2\0\0\0a\0"), OBSERVATION_OK, "");
        expect_hello(BYTES(SECONDARY WRITTEN AFTER_45_SEC "\20slaveDelay\0\1\0\0\0"), OBSERVATION_OK, "");
        expect_hello(BYTES(SECONDARY WRITTEN CLOCK("\1\0\0")), OBSERVATION_OK, "");
}

/* ---- all three ---- */

static const CheckKind kinds[] = { CHECK_REDIS, CHECK_MQTT, CHECK_MONGODB };

static void test_wrong_server(void) {
        for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
                Check check = check_of(kinds[i]);

                expect_reply(check, BYTES("SSH-2.0-OpenSSH_9.2\r\n"), OBSERVATION_FAILED, OTHER_PROTOCOL);
                expect_vote(check, (Server){ BYTES("\x15\3\3\0\2\2\x46") }, OBSERVATION_FAILED, NEEDS_TLS);
                expect_vote(check, (Server){ .closes = true }, OBSERVATION_FAILED, NEEDS_TLS);
                check.timeout = 500 * USEC_PER_MSEC;
                expect_vote(check, (Server){}, OBSERVATION_FAILED, "connected, but no reply");
        }
}

static void test_cancel(void) {
        int fd = make_listener(AF_INET, SOCK_STREAM, 8);
        g_autofree char *target = g_strdup_printf("127.0.0.1:%u", port_of(fd));
        Watched watched;
        Check check;
        Fixture f;

        fixture_open(&f, NULL);
        for (size_t i = 0; i < 2 * G_N_ELEMENTS(kinds); i++) {
                check = make_check(kinds[i / 2], target);
                check.tls = i % 2;
                check.password = check.type == CHECK_REDIS ? (char *) PASSWORD : NULL;
                watched_start(&f, &check, &watched);
                run_for(f.event, 20 * USEC_PER_MSEC);
                (void) probe_cancel(watched.probe);
        }
        (void) close_fd(fd);
        expect(&f, &check, OBSERVATION_FAILED, "connection refused");
        g_assert_false(watched.done);
        fixture_close(&f);
}

/* ---- TLS ---- */

static gnutls_certificate_credentials_t issue(Authority *ca, const char *name, time_t expires) {
        g_autofree char *folder = g_dir_make_tmp(NULL, NULL), *path = g_build_filename(folder, "pem", NULL);
        gnutls_certificate_credentials_t credentials;

        authority_issue(ca, path, (const char *const[]){ name, NULL }, /* addresses= */ false, expires);
        must(gnutls_certificate_allocate_credentials(&credentials));
        must(gnutls_certificate_set_x509_key_file(credentials, path, path, GNUTLS_X509_FMT_PEM));
        g_assert_cmpint(g_unlink(path), ==, 0);
        g_assert_cmpint(g_rmdir(folder), ==, 0);
        return credentials;
}

static void expect_no_request(Check check, Server server) {
        _cleanup_(outcome_done) Outcome outcome = play(check, server);

        g_assert_cmpint(outcome.observation->result, ==, OBSERVATION_FAILED);
        g_assert_cmpint(outcome.observation->reason->kind, ==, REASON_BAD_CERTIFICATE);
        g_assert_cmpuint(outcome.heard->len, ==, 0);
}

static void test_tls(void) {
        const time_t expires = time(NULL) + 1800;
        Authority ca = authority_new("ours"), other = authority_new("another");
        Server right = { BYTES("+OK\r\n+PONG\r\n"), .credentials = issue(&ca, "four.test", expires) };
        Server misnamed = right, stranger = right;
        Check check = with_password(/* insecure= */ false);
        g_autoptr(GString) pem = g_string_new(NULL);
        Outcome outcome;

        misnamed.credentials = issue(&ca, "other.test", expires);
        stranger.credentials = issue(&other, "four.test", expires);
        write_certificate(pem, ca.certificate);
        check.ca = pem->str; /* which is enough for TLS */

        outcome = play(check, right);
        g_assert_cmpint(outcome.observation->result, ==, OBSERVATION_OK);
        g_assert_cmpstr(outcome.heard->str, ==, AUTH PING);
        g_assert_cmpuint(outcome.observation->certificate_end, ==, (usec_t) expires * USEC_PER_SEC);
        g_assert_cmpuint(outcome.observation->tls, >, 0);
        g_assert_cmpuint(outcome.observation->first_byte, >, 0);
        outcome_done(&outcome);
        right.drips = true;
        expect_vote(check, right, OBSERVATION_OK, "");
        expect_vote(check, (Server){ .credentials = right.credentials, .closes = true }, OBSERVATION_FAILED,
                        "TLS: connection closed");

        expect_no_request(check, misnamed);
        expect_no_request(check, stranger);

        /* Without a CA, the node abstains, but it still sees a failure that needs no password. */
        check.ca = NULL;
        check.tls = true;
        outcome = play(check, (Server){ BYTES("-NOAUTH Authentication required.\r\n"),
                                              .credentials = stranger.credentials });
        g_assert_cmpint(outcome.observation->result, ==, OBSERVATION_ABSTAINED);
        g_assert_cmpstr(outcome.heard->str, ==, PING);
        outcome_done(&outcome);
        expect_vote(check, (Server){ .credentials = stranger.credentials, .closes = true },
                        OBSERVATION_FAILED, "TLS: connection closed");

        check = with_password(/* insecure= */ true);
        check.tls = true;
        expect_vote(check, stranger, OBSERVATION_OK, "");

        gnutls_certificate_free_credentials(right.credentials);
        gnutls_certificate_free_credentials(misnamed.credentials);
        gnutls_certificate_free_credentials(stranger.credentials);
        authority_done(&ca);
        authority_done(&other);
}

static void test_tls_to_plain_port(void) {
        Check check = check_of(CHECK_REDIS);

        check.tls = true;
        expect_vote(check, (Server){ BYTES("-ERR unknown command\r\n") }, OBSERVATION_FAILED,
                        "TLS: the reply is not TLS; if the port has no TLS, do not use --tls");
        expect_vote(check, (Server){ .closes = true }, OBSERVATION_FAILED,
                        "TLS: connection closed during the handshake; if the port has no TLS, do not use "
                        "--tls");
        check.timeout = 500 * USEC_PER_MSEC;
        expect_vote(check, (Server){}, OBSERVATION_FAILED,
                        "TLS: timeout after 500ms; if the port has no TLS, do not use --tls");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/probes/dialogue/redis", test_redis);
        g_test_add_func("/probes/dialogue/redis-login", test_redis_login);
        g_test_add_func("/probes/dialogue/redis-users", test_redis_users);
        g_test_add_func("/probes/dialogue/redis-withheld", test_redis_withheld);
        g_test_add_func("/probes/dialogue/redis-longest-line", test_redis_longest_line);
        g_test_add_func("/probes/dialogue/mqtt", test_mqtt);
        g_test_add_func("/probes/dialogue/mqtt-session", test_mqtt_session);
        g_test_add_func("/probes/dialogue/mongodb", test_mongodb);
        g_test_add_func("/probes/dialogue/mongodb-without-primary", test_mongodb_without_primary);
        g_test_add_func("/probes/dialogue/wrong-server", test_wrong_server);
        g_test_add_func("/probes/dialogue/cancel", test_cancel);
        g_test_add_func("/probes/dialogue/tls", test_tls);
        g_test_add_func("/probes/dialogue/tls-to-plain-port", test_tls_to_plain_port);
        return g_test_run();
}
