/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <errno.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "../net/evil.h"
#include "base/limits.h"
#include "fixture.h"

#ifndef SERVER
#error "the build names the server"
#endif

#define NO_GREETING                                                                                         \
        "timeout after 300ms; the mail server sent no greeting. If this port expects implicit TLS, use "    \
        "--smtp-implicit-tls"

static unsigned n_mails; /* that the relay has taken in all */

static unsigned n_stray_shutdowns; /* of descriptors that may be another's already */

int shutdown(int fd, int how) {
        int r = (int) syscall(SYS_shutdown, fd, how);

        n_stray_shutdowns += r < 0 && errno == EBADF;
        return r;
}

static Alert make_alert(const char *host, const char *socket) {
        return (Alert){
                .id = (char *) "a1",
                .name = (char *) "ops",
                .type_name = "smtp",
                .smtp_host = (char *) host,
                .smtp_port = helper_port(&server, socket),
                .smtp_from = (char *) "monitor@four.test",
        };
}

static Message make_message(void) {
        return (Message){
                .notice_id = (char *) "n1",
                .message_id = (char *) "7.a1@quptime",
                .subject = (char *) "[quptime] héllo DOWN — https://x.test\r\nBcc: all@x.test",
                .body = (char *) "first = line\n.\n.two dots\ntrailing blank \nünïcode\n",
                .date = UINT64_C(1778598092) * USEC_PER_SEC,
        };
}

static void expect_message(
                Fixture *f, const Alert *alert, const char *to, AttemptResult result, const char *answer) {
        Message message = make_message();
        Sent sent = {};

        sent_start(f, alert, to, &message, &sent);
        turn_until(f, &sent.done);
        g_test_message("%s: %s", to, sent.answer);
        g_assert_cmpint(sent.result, ==, result);
        g_assert_cmpuint(n_stray_shutdowns, ==, 0);
        if (answer)
                g_assert_cmpstr(sent.answer, ==, answer);
        if (result == ATTEMPT_DELIVERED)
                n_mails++;
        sent_clear(&sent);
}

static void expect_blame(Fixture *f, const Alert *alert, Fault fault, const char *field) {
        Message message = make_message();
        Sent sent = {};

        sent_start(f, alert, "ops@four.test", &message, &sent);
        turn_until(f, &sent.done);
        g_assert_nonnull(sent.reason);
        g_assert_cmpint(sent.reason->fault, ==, fault);
        g_assert_cmpstr(sent.reason->field, ==, field);
        sent_clear(&sent);
}

static char *last_mail(void) {
        g_autofree char *name = g_strdup_printf("mail.%u", n_mails), *path = in_folder(name);
        char *text;

        g_assert_true(g_file_get_contents(path, &text, NULL, NULL));
        return text;
}

static void test_delivered(void) {
        Alert alert = make_alert("four.test", "plain");
        g_autofree char *mail = NULL, *answer = g_strdup_printf("250 2.0.0 queued as %u", n_mails + 1);
        Fixture f;

        fixture_open(&f);
        expect_message(&f, &alert, "ops@four.test", ATTEMPT_DELIVERED, answer);
        mail = last_mail();
        g_assert_cmpstr(mail, ==,
                        "monitor@four.test ops@four.test\n"
                        "From: monitor@four.test\r\n"
                        "To: ops@four.test\r\n"
                        "Subject: =?UTF-8?B?W3F1cHRpbWVdIGjDqWxsbyBET1dOIOKAlCBodHRwczovL3gudGVz?=\r\n"
                        " =?UTF-8?B?dCAgQmNjOiBhbGxAeC50ZXN0?=\r\n"
                        "Date: Tue, 12 May 2026 15:01:32 +0000\r\n"
                        "Message-ID: <7.a1@quptime>\r\n"
                        "MIME-Version: 1.0\r\n"
                        "Content-Type: text/plain; charset=utf-8\r\n"
                        "Content-Transfer-Encoding: quoted-printable\r\n"
                        "Auto-Submitted: auto-generated\r\n"
                        "\r\n"
                        "first =3D line\r\n"
                        ".\r\n"
                        ".two dots\r\n"
                        "trailing blank=20\r\n"
                        "=C3=BCn=C3=AFcode\r\n"
                        "\r\n");
        fixture_close(&f);
}

static void test_security(void) {
        Alert starttls = make_alert("four.test", "starttls"), foreign = make_alert("four.test", "foreign");
        Alert name = make_alert("localhost", "starttls"), plain = make_alert("four.test", "plain");
        Alert open = make_alert("four.test", "starttls");
        g_autofree char *stolen = in_folder("stolen");
        Fixture f;

        starttls.smtp_starttls = foreign.smtp_starttls = name.smtp_starttls = plain.smtp_starttls = true;
        starttls.smtp_user = foreign.smtp_user = name.smtp_user = (char *) "mailbot";
        starttls.smtp_password = foreign.smtp_password = name.smtp_password = (char *) "hunter22secret";

        fixture_open(&f);
        expect_message(&f, &starttls, "ops@four.test", ATTEMPT_DELIVERED, NULL);
        expect_message(&f, &foreign, "ops@four.test", ATTEMPT_UNREACHED,
                        "TLS: certificate issuer is not trusted: \"stranger\"; the server may omit an "
                        "intermediate certificate");
        g_assert_cmpint(g_access(stolen, F_OK), <, 0); /* it was not shown the password */
        expect_blame(&f, &foreign, FAULT_SETTINGS, "ca");
        expect_message(&f, &name, "ops@four.test", ATTEMPT_UNREACHED, NULL);
        expect_message(&f, &plain, "ops@four.test", ATTEMPT_UNREACHED,
                        "TLS: the mail server does not offer STARTTLS; check --smtp-port, or send "
                        "unencrypted with --smtp-starttls=false");
        expect_message(&f, &open, "ops@four.test", ATTEMPT_NEEDS_EDIT, NULL); /* the relay insists */
        starttls.smtp_password = (char *) "wrong-password";
        expect_message(&f, &starttls, "ops@four.test", ATTEMPT_NEEDS_EDIT,
                        "authentication failed: 535 5.7.8 Authentication credentials invalid (mechanism: "
                        "PLAIN; offered: LOGIN PLAIN)");
        fixture_close(&f);

        fixture_open_with(&f, "/nonexistent/ca.pem", NULL);
        expect_message(&f, &starttls, "ops@four.test", ATTEMPT_UNREACHED,
                        "no trusted certificates on this node (/nonexistent/ca.pem)");
        fixture_close(&f);
}

static Alert make_login(const char *host, const char *socket) {
        Alert alert = make_alert(host, socket);

        alert.smtp_user = (char *) "mailbot";
        alert.smtp_password = (char *) "hunter22secret";
        return alert;
}

static void expect_login(
                Fixture *f, const char *socket, bool starttls, AttemptResult result, const char *answer) {
        Alert alert = make_login("four.test", socket);
        g_autofree char *stolen = in_folder("stolen");

        alert.smtp_starttls = starttls;
        expect_message(f, &alert, "ops@four.test", result, answer);
        g_assert_cmpint(g_access(stolen, F_OK), <, 0);
}

/* These servers take neither a login nor a mail without TLS. */
static void test_optional_tls(void) {
        Alert other_name = make_login("localhost", "starttls");
        Fixture f;

        fixture_open(&f);
        expect_login(&f, "untrusted", /* starttls= */ false, ATTEMPT_DELIVERED, NULL);
        expect_login(&f, "expired", /* starttls= */ false, ATTEMPT_DELIVERED, NULL);
        expect_login(&f, "expired", /* starttls= */ true, ATTEMPT_UNREACHED, NULL);
        expect_message(&f, &other_name, "ops@four.test", ATTEMPT_DELIVERED, NULL);
        fixture_close(&f);

        fixture_open_with(&f, "/nonexistent/ca.pem", NULL);
        expect_login(&f, "starttls", /* starttls= */ false, ATTEMPT_DELIVERED, NULL);
        expect_login(&f, "no-tls", /* starttls= */ false, ATTEMPT_DELIVERED, NULL);
        fixture_close(&f);
}

static void test_optional_tls_fails(void) {
        static const char *const sockets[] = { "refuses", "breaks", "lower-case" };
        Alert stalls = make_alert("four.test", "stalls");
        Fixture f;

        fixture_open_with(&f, ca_file, &(SenderOptions){ .mail_starttls_usec = 300 * USEC_PER_MSEC });
        expect_message(&f, &stalls, "ops@four.test", ATTEMPT_DELIVERED, NULL);
        fixture_close(&f);

        fixture_open(&f);
        for (size_t i = 0; i < G_N_ELEMENTS(sockets); i++) {
                Alert alert = make_alert("four.test", sockets[i]);

                expect_message(&f, &alert, "ops@four.test", ATTEMPT_DELIVERED, NULL);
                expect_message(&f, &alert, "refuse@four.test", ATTEMPT_REFUSED, "550 5.1.1 no such user");
        }
        expect_login(&f, "refuses", /* starttls= */ false, ATTEMPT_UNREACHED,
                        "TLS: STARTTLS failed: 454 4.7.0 TLS not available; the password is not sent "
                        "without TLS");
        expect_login(&f, "refuses", /* starttls= */ true, ATTEMPT_UNREACHED,
                        "TLS: STARTTLS failed: 454 4.7.0 TLS not available");
        expect_login(&f, "breaks", /* starttls= */ false, ATTEMPT_UNREACHED, NULL);
        /* Before 8.17, libcurl overlooks "starttls" in lower case. */
        expect_login(&f, "lower-case", /* starttls= */ false,
                        curl_version_info(CURLVERSION_NOW)->version_num < 0x081100 ? ATTEMPT_UNREACHED
                                                                                   : ATTEMPT_DELIVERED,
                        NULL);

        /* These offer no login without TLS, so the mail goes without the password. */
        expect_login(&f, "refuses-open", /* starttls= */ false, ATTEMPT_DELIVERED, NULL);
        expect_login(&f, "refuses-open", /* starttls= */ true, ATTEMPT_UNREACHED, NULL);
        expect_login(&f, "refuses-closed", /* starttls= */ false, ATTEMPT_UNREACHED,
                        "TLS: STARTTLS failed: 454 4.7.0 TLS not available; the password is not sent "
                        "without "
                        "TLS; without TLS: 530 5.7.0 Authentication required");
        fixture_close(&f);
}

static void test_mechanisms(void) {
        Alert wrong = make_login("four.test", "hashed");
        Fixture f;

        fixture_open(&f);
        expect_login(&f, "cyrus", /* starttls= */ true, ATTEMPT_DELIVERED, NULL);
        expect_login(&f, "cyrus", /* starttls= */ false, ATTEMPT_DELIVERED, NULL);
        expect_login(&f, "hashed", /* starttls= */ true, ATTEMPT_DELIVERED, NULL);
        expect_login(&f, "hashed-no-tls", /* starttls= */ false, ATTEMPT_DELIVERED, NULL);
        expect_login(&f, "oauth", /* starttls= */ true, ATTEMPT_UNREACHED,
                        "authentication failed: the mail server offers no login with a password (offered: "
                        "XOAUTH2); see MAIL in quctl(1)");
        wrong.smtp_starttls = true;
        wrong.smtp_password = (char *) "wrong-password";
        expect_message(&f, &wrong, "ops@four.test", ATTEMPT_NEEDS_EDIT,
                        "authentication failed: 535 5.7.8 Authentication credentials invalid (mechanism: "
                        "CRAM-MD5; offered: CRAM-MD5)");
        fixture_close(&f);
}

/* Kerberos would ask for names and tickets, and the loop would wait. */
static void test_kerberos_offered(void) {
        Alert alert = make_alert("four.test", "kerberos");
        Fixture f;

        alert.smtp_starttls = true;
        alert.smtp_user = (char *) "mailbot@four.test";
        alert.smtp_password = (char *) "hunter22secret";
        fixture_open(&f);
        expect_message(&f, &alert, "ops@four.test", ATTEMPT_DELIVERED, NULL);
        fixture_close(&f);
}

static void test_costly_tls(void) {
        Fixture f;

        fixture_open(&f);
        for (size_t i = 0; i < G_N_ELEMENTS(evil_servers); i++) {
                Alert alert = make_alert("127.0.0.1", "plain");
                Evil evil;

                evil_start(&evil, evil_servers + i, /* is_mail= */ true);
                alert.smtp_port = (int) evil.port;
                alert.smtp_starttls = true;
                expect_message(&f, &alert, "ops@four.test", ATTEMPT_UNREACHED, NULL);
                evil_stop(&evil);
        }
        fixture_close(&f);
}

/* Port 465 is TLS from the first byte; where the tests may not listen there is nothing to see. */
static void test_implicit_tls(void) {
        Alert alert = make_alert("four.test", "implicit");
        Fixture f;

        if (alert.smtp_port != 465) {
                g_test_skip("port 465 is not ours to listen on");
                return;
        }
        alert.smtp_user = (char *) "mailbot";
        alert.smtp_password = (char *) "hunter22secret";
        fixture_open(&f);
        expect_message(&f, &alert, "ops@four.test", ATTEMPT_DELIVERED, NULL);
        alert.smtp_starttls = true; /* says nothing more */
        expect_message(&f, &alert, "ops@four.test", ATTEMPT_DELIVERED, NULL);
        alert.smtp_host = (char *) "localhost";
        expect_message(&f, &alert, "ops@four.test", ATTEMPT_UNREACHED, NULL);
        fixture_close(&f);
}

static void test_refusals(void) {
        Alert alert = make_alert("127.0.0.1", "plain");
        Fixture f;

        fixture_open(&f);
        expect_message(&f, &alert, "refuse@four.test", ATTEMPT_REFUSED, "550 5.1.1 no such user");
        expect_message(&f, &alert, "later@four.test", ATTEMPT_RETRY, "450 4.2.0 come back");
        expect_message(&f, &alert, "data550@four.test", ATTEMPT_REFUSED, "554 5.7.1 spam");
        expect_message(&f, &alert, "data450@four.test", ATTEMPT_RETRY, "451 4.3.0 disk full");
        expect_message(&f, &alert, "drop@four.test", ATTEMPT_UNKNOWN, NULL);
        expect_message(&f, &alert, "no address", ATTEMPT_REFUSED, NULL);
        expect_message(&f, &alert, "a@b\r\nRCPT TO:<c@d>", ATTEMPT_REFUSED, NULL);

        alert.smtp_password = (char *) "hunter22secret"; /* what the relay repeats of it is blotted out */
        expect_message(&f, &alert, "echo@four.test", ATTEMPT_REFUSED, "550 you said *** or ***\\x1b[31m");
        fixture_close(&f);
}

static void test_network(void) {
        int closed = make_listener(AF_INET, SOCK_STREAM, -1);
        _cleanup_(closep) int silent = make_listener(AF_INET, SOCK_STREAM, 16);
        Alert alert = make_alert("127.0.0.1", "plain");
        g_autofree char *refused = g_strdup_printf("connection refused (127.0.0.1:%u)", port_of(closed));
        g_autofree char *unknown =
                        g_strdup_printf("resolve: no such host (nowhere.test:%u)", port_of(silent));
        g_autofree char *dead_proxy = g_strdup_printf("http://127.0.0.1:%u", port_of(closed));
        Fixture f;

        fixture_open_with(&f, ca_file,
                        &(SenderOptions){ .mail_deadline_usec = 300 * USEC_PER_MSEC,
                                        .mail_reply_usec = 400 * USEC_PER_MSEC });
        alert.smtp_port = port_of(closed);
        expect_message(&f, &alert, "ops@four.test", ATTEMPT_UNREACHED, refused);
        alert.smtp_port = port_of(silent);
        expect_message(&f, &alert, "ops@four.test", ATTEMPT_UNREACHED, NO_GREETING);
        alert.smtp_host = (char *) "nowhere.test";
        expect_message(&f, &alert, "ops@four.test", ATTEMPT_UNREACHED, unknown);
        expect_blame(&f, &alert, FAULT_SETTINGS, "smtp_host");
        alert.proxy = dead_proxy;
        expect_blame(&f, &alert, FAULT_SERVICE, "proxy");
        alert = make_alert("127.0.0.1", "plain");
        expect_message(&f, &alert, "hang@four.test", ATTEMPT_UNKNOWN, "timeout after 400ms");
        fixture_close(&f);
        (void) close_fd(closed);
}

static void test_slow_reply(void) {
        Alert alert = make_alert("127.0.0.1", "plain");
        Fixture f;

        fixture_open_with(&f, ca_file, &(SenderOptions){ .mail_deadline_usec = USEC_PER_SEC });
        expect_message(&f, &alert, "slow@four.test", ATTEMPT_DELIVERED, NULL);
        fixture_close(&f);
}

static void expect_many(Fixture *f, const Alert *alert, AttemptResult result, const char *answer) {
        Message message = make_message();
        Sent sent[12] = {};

        for (size_t i = 0; i < G_N_ELEMENTS(sent); i++)
                sent_start(f, alert, "ops@four.test", &message, sent + i);
        for (size_t i = 0; i < G_N_ELEMENTS(sent); i++) {
                turn_until(f, &sent[i].done);
                g_test_message("%s", sent[i].answer);
                g_assert_cmpint(sent[i].result, ==, result);
                if (answer)
                        g_assert_cmpstr(sent[i].answer, ==, answer);
                n_mails += result == ATTEMPT_DELIVERED;
                sent_clear(sent + i);
        }
}

static void test_connections(void) {
        Alert alert = make_alert("127.0.0.1", "limited");
        Fixture f;

        fixture_open(&f);
        expect_many(&f, &alert, ATTEMPT_DELIVERED, NULL);
        fixture_close(&f);
}

/* The mails that wait do not each wait for a timeout of their own. */
static void test_connections_to_a_silent_server(void) {
        _cleanup_(closep) int silent = make_listener(AF_INET, SOCK_STREAM, 16);
        Alert alert = make_alert("127.0.0.1", "plain");
        unsigned n = 0;
        Fixture f;

        alert.smtp_port = port_of(silent);
        fixture_open_with(&f, ca_file, &(SenderOptions){ .mail_deadline_usec = 300 * USEC_PER_MSEC });
        expect_many(&f, &alert, ATTEMPT_UNREACHED, NO_GREETING);
        fixture_close(&f);
        for (int fd; (fd = accept(silent, NULL, NULL)) >= 0; n++)
                (void) close_fd(fd);
        g_assert_cmpuint(n, ==, MAIL_CONNECTIONS_MAX);
}

static void test_connections_occupied(void) {
        Alert alert = make_alert("127.0.0.1", "plain"), other = make_alert("127.0.0.1", "nogoodbye");
        Sent hanging[MAIL_CONNECTIONS_MAX] = {};
        Message message = make_message();
        Fixture f;

        fixture_open_with(&f, ca_file, &(SenderOptions){ .mail_deadline_usec = USEC_PER_SEC });
        for (size_t i = 0; i < G_N_ELEMENTS(hanging); i++)
                sent_start(&f, &alert, "hang@four.test", &message, hanging + i);
        expect_message(&f, &other, "ops@four.test", ATTEMPT_DELIVERED, NULL);
        expect_message(&f, &alert, "ops@four.test", ATTEMPT_RETRY,
                        "not sent: earlier mails occupy all connections to the mail server");
        g_assert_false(hanging[0].done);
        hanging[0].sending = send_cancel(hanging[0].sending);
        expect_message(&f, &alert, "ops@four.test", ATTEMPT_DELIVERED, NULL);
        fixture_close(&f);
}

static void test_connections_of_customers(void) {
        Alert provider = make_alert("127.0.0.1", "plain"), customer = provider;
        Sent hanging[2 * MAIL_CONNECTIONS_MAX] = {};
        Message message = make_message();
        Fixture f;

        customer.customer = true;
        fixture_open(&f);
        for (size_t i = 0; i < G_N_ELEMENTS(hanging); i++)
                sent_start(&f, &customer, "hang@four.test", &message, hanging + i);
        expect_message(&f, &provider, "ops@four.test", ATTEMPT_DELIVERED, NULL);
        g_assert_false(hanging[0].done);
        fixture_close(&f);
}

/* The lead is lost before the message, or before its end: the relay gets none. */
static void test_not_allowed(void) {
        Alert alert = make_alert("127.0.0.1", "plain");
        Message message = make_message();
        g_autofree char *answer = NULL;
        Fixture f;

        fixture_open(&f);
        for (unsigned at = 1; at <= 2; at++) {
                Sent sent = { .refused_at = at };

                sent_start(&f, &alert, "ops@four.test", &message, &sent);
                turn_until(&f, &sent.done);
                g_assert_cmpint(sent.result, ==, ATTEMPT_RETRY);
                g_assert_cmpstr(sent.answer, ==,
                                "not sent: this node is no longer responsible for the notification");
                g_assert_cmpuint(sent.n_asked, ==, at);
                sent_clear(&sent);
        }
        /* the next one to arrive is the next one sent, so none of those did */
        answer = g_strdup_printf("250 2.0.0 queued as %u", n_mails + 1);
        expect_message(&f, &alert, "ops@four.test", ATTEMPT_DELIVERED, answer);
        fixture_close(&f);
}

/* A relay that never answers QUIT does not stop the loop. */
static void test_no_goodbye(void) {
        static const char *const recipients[] = { "ops@four.test", "refuse@four.test", "data550@four.test" };
        Alert alert = make_alert("127.0.0.1", "nogoodbye");
        Fixture f;

        fixture_open(&f);
        for (size_t i = 0; i < G_N_ELEMENTS(recipients); i++) {
                const usec_t stalled = loop_stalled_usec(f.loop);

                expect_message(&f, &alert, recipients[i], i == 0 ? ATTEMPT_DELIVERED : ATTEMPT_REFUSED,
                                NULL);
                g_assert_cmpuint(loop_stalled_usec(f.loop), ==, stalled);
        }
        fixture_close(&f);
}

/* Nor does one that goes on after its answer. */
static void test_flood(void) {
        Alert alert = make_alert("127.0.0.1", "plain");
        Message message = make_message();
        Sent sent = {};
        Fixture f;

        fixture_open(&f);
        sent_start(&f, &alert, "flood@four.test", &message, &sent);
        turn_until(&f, &sent.done);
        g_assert_cmpint(sent.result, ==, ATTEMPT_DELIVERED);
        g_assert_cmpuint(f.longest_turn, <, 3 * USEC_PER_SEC); /* it goes on for five */
        sent_clear(&sent);
        fixture_close(&f);
}

static void test_cancel(void) {
        Alert alert = make_alert("four.test", "starttls");
        Message message = make_message();
        Fixture f;

        alert.smtp_starttls = true;
        alert.smtp_user = (char *) "mailbot";
        alert.smtp_password = (char *) "hunter22secret";
        for (unsigned turns = 0; turns < 30; turns += 3) {
                Sent sent = {};

                fixture_open(&f);
                sent_start(&f, &alert, "hang@four.test", &message, &sent);
                for (unsigned i = 0; i < turns; i++)
                        loop_turn(f.loop, 2000);
                if (turns % 2)
                        sent.sending = send_cancel(sent.sending);
                fixture_close(&f);
                g_assert_false(sent.done);
        }
        g_assert_null(send_cancel(NULL));
}

static void test_private_ca(void) {
        Alert alert = make_alert("four.test", "implicit-other"),
              foreign = make_login("four.test", "foreign");
        g_autofree char *ca = NULL, *other = NULL, *other_file = in_folder("foreign.pem");
        Fixture f;

        g_assert_true(g_file_get_contents(ca_file, &ca, NULL, NULL));
        g_assert_true(g_file_get_contents(other_file, &other, NULL, NULL));
        alert.smtp_implicit_tls = foreign.smtp_starttls = true;
        alert.ca = foreign.ca = ca;
        fixture_open_with(&f, "/nonexistent/ca.pem", NULL);
        expect_message(&f, &alert, "ops@four.test", ATTEMPT_DELIVERED, NULL);
        expect_message(&f, &foreign, "ops@four.test", ATTEMPT_UNREACHED, NULL);
        fixture_close(&f);

        alert.ca = strstr(other, "-----BEGIN CERTIFICATE"); /* it replaces those of the node */
        fixture_open(&f);
        expect_message(&f, &alert, "ops@four.test", ATTEMPT_UNREACHED, NULL);
        alert.ca = NULL;
        expect_message(&f, &alert, "ops@four.test", ATTEMPT_DELIVERED, NULL);
        fixture_close(&f);
}

/* ---- OAuth ---- */

/* Since the last call. */
static size_t count_token_requests(void) {
        g_autofree char *path = in_folder("requests"), *marks = NULL;
        gsize n = 0;

        (void) g_file_get_contents(path, &marks, &n, NULL);
        (void) g_unlink(path);
        return n;
}

static Alert *make_oauth(const char *user, const char *issuer, const char *path) {
        Alert alert = make_alert("four.test", "oauth");
        g_autofree char *url =
                        g_strdup_printf("https://four.test:%u/%s", helper_port(&server, issuer), path);

        alert.smtp_starttls = true;
        alert.smtp_user = (char *) user;
        alert.oauth_url = url;
        alert.oauth_client = (char *) "app";
        alert.oauth_scope = (char *) "https://x.test/.default";
        alert.oauth_secret = (char *) "s3cr3t+&=~ word";
        return alert_copy(&alert);
}

static void expect_oauth(Fixture *f, const char *user, const char *path, AttemptResult result,
                const char *answer, size_t n_requests) {
        _cleanup_(alert_freep) Alert *alert = make_oauth(user, "token-good", path);

        expect_message(f, alert, "ops@four.test", result, answer);
        g_assert_cmpuint(count_token_requests(), ==, n_requests);
}

static void test_oauth_tokens(void) {
        Fixture f;

        fixture_open(&f);
        expect_oauth(&f, "bot", "2000/3600", ATTEMPT_DELIVERED, NULL, 1);
        expect_oauth(&f, "bot", "2000/3600", ATTEMPT_DELIVERED, NULL, 0);
        expect_oauth(&f, "bot", "16384/3600", ATTEMPT_DELIVERED, NULL, 1);
        expect_oauth(&f, "bot", "16385/3600", ATTEMPT_RETRY,
                        "no OAuth token: status 200: the token is longer than 16 KiB", 1);
        for (unsigned i = 0; i < 2; i++) {
                expect_oauth(&f, "once", "2000/3600", ATTEMPT_DELIVERED, NULL, 1);
                expect_oauth(&f, "bot", "2000/0", ATTEMPT_DELIVERED, NULL, 1);
                turn_for(&f, 20 * USEC_PER_MSEC);
                loop_turn(f.loop, 0);
        }
        fixture_close(&f);
}

static void test_oauth_shared(void) {
        _cleanup_(alert_freep) Alert *alert = make_oauth("bot", "token-good", "2000/3600");
        Message message = make_message();
        Sent sent[6] = {};
        Fixture f;

        fixture_open(&f);
        for (size_t i = 0; i < G_N_ELEMENTS(sent); i++)
                sent_start(&f, alert, "ops@four.test", &message, &sent[i]);
        (void) send_cancel(sent[0].sending); /* it began the request */
        for (size_t i = 1; i < G_N_ELEMENTS(sent); i++, n_mails++) {
                turn_until(&f, &sent[i].done);
                g_assert_cmpint(sent[i].result, ==, ATTEMPT_DELIVERED);
                sent_clear(&sent[i]);
        }
        g_assert_cmpuint(count_token_requests(), ==, 1);
        fixture_close(&f);
}

static void test_oauth_failures(void) {
        _cleanup_(alert_freep) Alert *wrong = make_oauth("bot", "token-good", "2000/3600");
        _cleanup_(alert_freep) Alert *foreign = make_oauth("bot", "token-foreign", "2000/3600");
        _cleanup_(alert_freep) Alert *other = make_oauth("bot", "token-good", "2000/3600");
        _cleanup_(alert_freep) Alert *mute = make_oauth("bot", "token-good", "mute");
        Fixture f;

        fixture_open(&f);
        expect_oauth(&f, "echo", "2000/3600", ATTEMPT_NEEDS_EDIT,
                        "authentication with the OAuth token failed: 535 5.7.3 *** *** is wrong", 1);
        expect_oauth(&f, "gmail", "100/3600", ATTEMPT_NEEDS_EDIT,
                        "authentication with the OAuth token failed: {\"status\": \"400\", \"token\": "
                        "\"***\"}",
                        1);
        expect_oauth(&f, "busy", "100/3600", ATTEMPT_RETRY,
                        "authentication with the OAuth token failed: 454 4.7.0 try later", 1);

        expect_message(&f, foreign, "ops@four.test", ATTEMPT_UNREACHED, NULL);
        g_assert_cmpuint(count_token_requests(), ==, 0); /* it was not shown the secret */
        wrong->oauth_secret[0] = 'S';
        expect_message(&f, wrong, "ops@four.test", ATTEMPT_NEEDS_EDIT,
                        "no OAuth token: status 401: invalid_client: got client_secret=***");
        other->smtp_port = helper_port(&server, "starttls");
        expect_message(&f, other, "ops@four.test", ATTEMPT_UNREACHED,
                        "authentication failed: the mail server does not offer XOAUTH2 (offered: LOGIN "
                        "PLAIN)");
        fixture_close(&f);

        fixture_open_with(&f, ca_file, &(SenderOptions){ .mail_deadline_usec = 300 * USEC_PER_MSEC });
        expect_message(&f, mute, "ops@four.test", ATTEMPT_UNREACHED,
                        "no OAuth token: the token server does not answer");
        fixture_close(&f);
}

int main(int argc, char **argv) {
        int r;

        g_test_init(&argc, &argv, NULL);
        begin(SERVER);
        g_test_add_func("/senders/smtp/delivered", test_delivered);
        g_test_add_func("/senders/smtp/security", test_security);
        g_test_add_func("/senders/smtp/private-ca", test_private_ca);
        g_test_add_func("/senders/smtp/oauth-tokens", test_oauth_tokens);
        g_test_add_func("/senders/smtp/oauth-shared", test_oauth_shared);
        g_test_add_func("/senders/smtp/oauth-failures", test_oauth_failures);
        g_test_add_func("/senders/smtp/optional-tls", test_optional_tls);
        g_test_add_func("/senders/smtp/optional-tls-fails", test_optional_tls_fails);
        g_test_add_func("/senders/smtp/mechanisms", test_mechanisms);
        g_test_add_func("/senders/smtp/kerberos-offered", test_kerberos_offered);
        g_test_add_func("/senders/smtp/costly-tls", test_costly_tls);
        g_test_add_func("/senders/smtp/implicit-tls", test_implicit_tls);
        g_test_add_func("/senders/smtp/refusals", test_refusals);
        g_test_add_func("/senders/smtp/network", test_network);
        g_test_add_func("/senders/smtp/slow-reply", test_slow_reply);
        g_test_add_func("/senders/smtp/connections", test_connections);
        g_test_add_func("/senders/smtp/connections-to-a-silent-server", test_connections_to_a_silent_server);
        g_test_add_func("/senders/smtp/connections-occupied", test_connections_occupied);
        g_test_add_func("/senders/smtp/connections-of-customers", test_connections_of_customers);
        g_test_add_func("/senders/smtp/not-allowed", test_not_allowed);
        g_test_add_func("/senders/smtp/no-goodbye", test_no_goodbye);
        g_test_add_func("/senders/smtp/flood", test_flood);
        g_test_add_func("/senders/smtp/cancel", test_cancel);
        r = g_test_run();
        end();
        return r;
}
