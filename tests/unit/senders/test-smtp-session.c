/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "senders/smtp-session.h"

#include <errno.h>
#include <glib.h>
#include <string.h>

static SmtpSession *begin(void) {
        return smtp_session_new("q@example.org", "ops@example.org", "Subject: x\r\n\r\n.body\r\n");
}

/* what goes out, all of it */
static char *sent(SmtpSession *session) {
        GString *all = g_string_new(NULL);

        while (smtp_session_has_output(session)) {
                size_t n;
                const char *out = smtp_session_output(session, &n);

                g_string_append_len(all, out, (gssize) n);
                smtp_session_sent(session, n);
        }
        return g_string_free(all, FALSE);
}

static void says(SmtpSession *session, const char *reply) {
        g_assert_cmpint(smtp_session_feed(session, reply, strlen(reply)), ==, 0);
}

static void expect(SmtpSession *session, const char *command) {
        g_autofree char *all = sent(session);

        g_assert_cmpstr(all, ==, command);
}

static void test_taken(void) {
        _cleanup_(smtp_session_freep) SmtpSession *session = begin();

        expect(session, "MAIL FROM:<q@example.org>\r\n");
        says(session, "250 ok\r\n");
        expect(session, "RCPT TO:<ops@example.org>\r\n");
        says(session, "250-first\r\n250 last\r\n");
        expect(session, "DATA\r\n");
        says(session, "354 go\r\n");
        expect(session, "Subject: x\r\n\r\n..body\r\n.\r\n");
        says(session, "250-2.0.0 Ok:\r\n250 2.0.0 queued\r\n");
        g_assert_true(smtp_session_is_over(session));
        g_assert_cmpuint(smtp_session_code(session), ==, 250);
        g_assert_cmpstr(smtp_session_reply(session), ==, "250 2.0.0 Ok: queued");
}

/* a relay that answers what it was not asked has delivered nothing */
static void test_answers_in_advance(void) {
        _cleanup_(smtp_session_freep) SmtpSession *session = begin();

        g_free(sent(session));
        says(session, "250 ok\r\n250 ok\r\n354 go\r\n250 queued\r\n");
        g_assert_true(smtp_session_is_over(session));
        g_assert_cmpuint(smtp_session_code(session), ==, 400);
}

static void test_refusal_in_advance(void) {
        _cleanup_(smtp_session_freep) SmtpSession *session = begin();

        says(session, "421 4.3.2 going down\r\n");
        g_assert_true(smtp_session_is_over(session));
        g_assert_cmpuint(smtp_session_code(session), ==, 421);
}

static void test_no_reply(void) {
        _cleanup_(smtp_session_freep) SmtpSession *session = begin();

        g_assert_cmpint(smtp_session_feed(session, "HTTP/1.1 400\r\n", 14), ==, -EBADMSG);
}

/* sends all that is due and returns it */
static char *drain(SmtpSession *session) {
        GString *out = g_string_new(NULL);
        size_t n;

        for (;;) {
                const char *bytes = smtp_session_output(session, &n);

                if (n == 0)
                        return g_string_free(out, FALSE);
                g_string_append_len(out, bytes, 1); /* in the smallest pieces */
                smtp_session_sent(session, 1);
        }
}

static void expect_out(SmtpSession *session, const char *text) {
        g_autofree char *out = drain(session);

        g_assert_cmpstr(out, ==, text);
}

static void feed(SmtpSession *session, const char *text) {
        for (; *text; text++)
                g_assert_cmpint(smtp_session_feed(session, text, 1), ==, 0);
}

static void test_mail(void) {
        _cleanup_(smtp_session_freep) SmtpSession *session =
                        smtp_session_new("f@x", "t@y", "A: b\r\n\r\n.dot\r\n..\r\nend");

        expect_out(session, "MAIL FROM:<f@x>\r\n");
        feed(session, "250 ok\r\n");
        expect_out(session, "RCPT TO:<t@y>\r\n");
        feed(session, "250-first\r\n250 second\r\n");
        expect_out(session, "DATA\r\n");
        g_assert_false(smtp_session_needs_permission(session));
        feed(session, "354 go\r\n");
        g_assert_true(smtp_session_needs_permission(session));
        g_assert_false(smtp_session_is_complete(session));
        expect_out(session, "A: b\r\n\r\n..dot\r\n...\r\nend\r\n.\r\n");
        g_assert_true(smtp_session_is_complete(session));
        g_assert_false(smtp_session_is_over(session));
        feed(session, "250-2.0.0\r\n250 queued\r\n");
        g_assert_true(smtp_session_is_over(session));
        g_assert_cmpuint(smtp_session_code(session), ==, 250);
        g_assert_cmpstr(smtp_session_reply(session), ==, "250 2.0.0 queued");
}

/* A refusal at each step, also before we have said all of it; and what is no SMTP. */
static void test_refused(void) {
        static const char *const replies[] = { "250 ok\r\n", "250 ok\r\n", "354 go\r\n" };

        for (unsigned step = 0; step <= G_N_ELEMENTS(replies); step++) {
                _cleanup_(smtp_session_freep) SmtpSession *session = smtp_session_new("f@x", "t@y", "m");

                for (unsigned i = 0; i < step; i++) {
                        g_free(drain(session));
                        feed(session, replies[i]);
                }
                feed(session, "421 closing\r\n");
                g_assert_true(smtp_session_is_over(session));
                g_assert_cmpuint(smtp_session_code(session), ==, 421);
                g_assert_false(smtp_session_has_output(session));
        }
}

static void test_nonsense(void) {
        static const char *const bad[] = { "hello\r\n", "25\r\n", "999 x\r\n", "250x\r\n", "\r\n",
                "150 x\r\n" };

        for (size_t i = 0; i < G_N_ELEMENTS(bad); i++) {
                _cleanup_(smtp_session_freep) SmtpSession *session = smtp_session_new("f@x", "t@y", "m");

                g_assert_cmpint(smtp_session_feed(session, bad[i], strlen(bad[i])), ==, -EBADMSG);
        }
}

static void test_limit(void) {
        _cleanup_(smtp_session_freep) SmtpSession *line = smtp_session_new("f@x", "t@y", "m");
        _cleanup_(smtp_session_freep) SmtpSession *lines = smtp_session_new("f@x", "t@y", "m");
        g_autofree char *filler = g_strnfill(1000, 'x');
        int r = 0;

        for (unsigned i = 0; r == 0 && i < 100; i++)
                r = smtp_session_feed(line, filler, 1000);
        g_assert_cmpint(r, ==, -EBADMSG);
        for (r = 0; r == 0;)
                r = smtp_session_feed(lines, "250-and so on\r\n", 15);
        g_assert_cmpint(r, ==, -EBADMSG);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/senders/smtp-session/taken", test_taken);
        g_test_add_func("/senders/smtp-session/answers-in-advance", test_answers_in_advance);
        g_test_add_func("/senders/smtp-session/refusal-in-advance", test_refusal_in_advance);
        g_test_add_func("/senders/smtp-session/no-reply", test_no_reply);
        g_test_add_func("/senders/smtp-session/mail", test_mail);
        g_test_add_func("/senders/smtp-session/refused", test_refused);
        g_test_add_func("/senders/smtp-session/nonsense", test_nonsense);
        g_test_add_func("/senders/smtp-session/limit", test_limit);
        return g_test_run();
}
