/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <errno.h>
#include <glib.h>
#include <string.h>

#include "base/limits.h"
#include "model/setting.h"
#include "senders/mail.h"
#include "senders/redact.h"
#include "senders/smtp-session.h"
#include "senders/webhook-answer.h"

static void test_headers(void) {
        static const struct {
                const char *text;
                const char *line;
        } cases[] = {
                { "plain", "Subject: plain\r\n" },
                { "", "Subject:\r\n" },
                { "a\r\nBcc: x@y", "Subject: a  Bcc: x@y\r\n" },
                { "ä", "Subject: =?UTF-8?B?w6Q=?=\r\n" },
                { "=?x?", "Subject: =?UTF-8?B?PT94Pw==?=\r\n" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *line = mail_header("Subject", cases[i].text);

                g_assert_cmpstr(line, ==, cases[i].line);
        }
}

/* Whatever the text: no line over 76, each begins with a blank, and nothing is lost. */
static void test_folding(void) {
        static const char *const pieces[] = { "word ", "\xe2\x82\xac", "longwordwithoutanyblank",
                "\xf0\x9f\x94\xa5 " };

        for (size_t i = 0; i < G_N_ELEMENTS(pieces); i++)
                for (size_t n = 1; n < 40; n++) {
                        g_autoptr(GString) text = g_string_new("x");
                        g_autofree char *header = NULL;
                        g_auto(GStrv) lines = NULL;

                        for (size_t j = 0; j < n; j++)
                                g_string_append(text, pieces[i]);
                        header = mail_header("Subject", text->str);
                        g_assert_true(g_str_has_suffix(header, "\r\n"));
                        lines = g_strsplit(header, "\r\n", -1);
                        for (char **line = lines; *line && **line; line++) {
                                g_assert_cmpuint(strlen(*line), <=, 76);
                                g_assert_true(line == lines || **line == ' ');
                        }
                }
}

static void test_mailboxes(void) {
        static const char *const good[] = { "a@b.test", "a@[192.0.2.1]", "a@[IPv6:2001:db8::1]" };
        static const char *const bad[] = { "", "a", "@b", "a@", "a b@c", "a@b\r\nX:", "a@b, c@d",
                "<a@b> c@d", "a@b\nx <c@d>", "<a@b", "<>", "a@b>c", "a@b\x7f", "<a@b><c@d>",
                "a@b\u00fc.test", "\u00fc <\u00fc@b.test>", "jürgen@b", "a@bücher.test", "a@[b c]", "a@[",
                "a@[]", "a[@b", "a@b[1]", "<a@b.test>", "Ops <a@b.test>" };

        for (size_t i = 0; i < G_N_ELEMENTS(good); i++) {
                g_autofree char *line = mail_address_header("To", good[i]);
                g_autofree char *expected = g_strdup_printf("To: %s\r\n", good[i]);

                g_assert_cmpstr(line, ==, expected);
        }
        for (size_t i = 0; i < G_N_ELEMENTS(bad); i++)
                g_assert_null(mail_address_header("To", bad[i]));
}

static void test_quoted_printable(void) {
        static const struct {
                const char *text;
                const char *encoded;
        } cases[] = {
                { "", "" },
                { "a=b\n", "a=3Db\r\n" },
                { "end \n \nx\t", "end=20\r\n=20\r\nx=09" },
                { "\r\n", "=0D\r\n" },
                { "\xc3\xa4", "=C3=A4" },
        };
        g_autofree char *long_text = g_strnfill(200, 'x'), *encoded = mail_quoted_printable(long_text);
        g_auto(GStrv) lines = g_strsplit(encoded, "\r\n", -1);

        for (char **line = lines; *line; line++)
                g_assert_cmpuint(strlen(*line), <=, 76);
        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *out = mail_quoted_printable(cases[i].text);

                g_assert_cmpstr(out, ==, cases[i].encoded);
        }
}

static void test_mail(void) {
        Alert alert = { .smtp_from = (char *) "a@b" };
        Message message = {
                .subject = (char *) "s", .message_id = (char *) "x y\r\nz@q", .body = (char *) "b", .date = 0
        };
        g_autofree char *mail = mail_build(&alert, "c@d", &message),
                        *again = mail_build(&alert, "c@d", &message);

        g_assert_cmpstr(mail, ==, again);
        g_assert_nonnull(strstr(mail, "Message-ID: <x_y__z@q>\r\n"));
        g_assert_nonnull(strstr(mail, "Date: Thu, 01 Jan 1970 00:00:00 +0000\r\n"));
        g_assert_null(strstr(mail, "In-Reply-To"));
        g_assert_null(mail_build(&alert, "nobody", &message));
        alert.smtp_from = NULL;
        g_assert_null(mail_build(&alert, "c@d", &message));
}

static void test_reply(void) {
        g_autofree char *mail = mail_build(&(Alert){ .smtp_from = (char *) "a@b" }, "c@d",
                        &(Message){ .message_id = (char *) "3@q",
                                        .replies_to = (char *[]){ "1@q", "2\r\n@q", NULL } });

        g_assert_nonnull(strstr(mail,
                        "Message-ID: <3@q>\r\nIn-Reply-To: <1@q>\r\n <2__@q>\r\nReferences: <1@q>\r\nMIME"));
}

static void test_redact(void) {
        _cleanup_(alert_freep) Alert *alert =
                        alert_copy(&(Alert){ .smtp_user = "u", .smtp_password = "hunter22" });
        static const char *const texts[] = {
                "hunter22",
                "aHVudGVyMjI=",
                "AHUAaHVudGVyMjI=",
                "https://host/api/webhooks/12/tokentoken",
                "/api/webhooks/12/tokentoken",
                "tokentoken",
        };
        Alert none = {};
        g_autofree char *same = redact_alert(&none, "text");

        alert_set(alert, "url", "https://host/api/webhooks/12/tokentoken");
        g_assert_cmpstr(same, ==, "text");
        for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
                g_autofree char *out = redact_alert(alert, texts[i]);

                g_assert_cmpstr(out, ==, "***");
        }
}

/* A server says the path without the query, or one part alone. */
static void test_redact_url(void) {
        static const struct {
                const char *url, *text;
        } cases[] = {
                { "https://host/hooks/12/token?wait=true", "token" },
                { "https://host/hooks/12/token?wait=true", "/hooks/12/token" },
                { "https://host/hooks/12/token/", "token" },
                { "https://host/hooks?key=tokentokentoken&x=1", "tokentokentoken" },
                { "https://host/hooks/tokentokentoken/send", "tokentokentoken" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(alert_freep) Alert *alert = alert_new();
                g_autofree char *out = NULL;

                alert_set(alert, "url", cases[i].url);
                out = redact_alert(alert, cases[i].text);

                g_assert_cmpstr(out, ==, "***");
        }
}

static void test_sender_name(void) {
        static const char *const cases[][2] = {
                { "Monitor <q@example.org>", "From: \"Monitor\" <q@example.org>\r\n" },
                { "<q@example.org>", "From: q@example.org\r\n" },
                { "\"Ops, \\\"a\\\" <b>\"<q@example.org>",
                                "From: \"Ops, \\\"a\\\" <b>\" <q@example.org>\r\n" },
                { "Überwachung <q@example.org>", "From: =?UTF-8?B?w5xiZXJ3YWNodW5n?= <q@example.org>\r\n" },
                { "a\r\nBcc: b <q@example.org>", "From: \"a  Bcc: b\" <q@example.org>\r\n" },
                { "A <a@example.org>, B <q@example.org>", NULL },
                { "Monitor <q@example.org", NULL },
                { "Monitor <>", NULL },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(alert_freep) Alert *alert =
                                alert_copy(&(Alert){ .smtp_from = (char *) cases[i][0] });
                g_autofree char *mail = NULL;

                alert_split_sender(alert);
                mail = mail_build(alert, "ops@example.org", &(Message){});
                if (mail)
                        strstr(mail, "\r\nTo: ")[2] = 0;
                g_assert_cmpstr(mail, ==, cases[i][1]);
        }
}

static void test_retry_after(void) {
        usec_t now = UINT64_C(1778598092) * USEC_PER_SEC; /* Tue, 12 May 2026 15:01:32 GMT */

        g_assert_cmpuint(webhook_wait("7", now), ==, 7 * USEC_PER_SEC);
        g_assert_cmpuint(webhook_wait("1e99", now), ==, RETRY_AFTER_MAX_USEC);
        g_assert_cmpuint(webhook_wait("-1", now), ==, 0);
        g_assert_cmpuint(webhook_wait("nan", now), ==, 0);
        g_assert_cmpuint(webhook_wait("soon", now), ==, 0);
        g_assert_cmpuint(webhook_wait("Tue, 12 May 2026 15:02:32 GMT", now), ==, USEC_PER_MINUTE);
        g_assert_cmpuint(webhook_wait("Tue, 12 May 2026 15:00:32 GMT", now), ==, 0);
        g_assert_cmpuint(webhook_wait("Fri, 12 May 2090 15:00:32 GMT", now), ==, RETRY_AFTER_MAX_USEC);
        g_assert_cmpuint(webhook_wait("0.5", now), ==, 500 * USEC_PER_MSEC);
        g_assert_cmpuint(webhook_wait("inf", now), ==, RETRY_AFTER_MAX_USEC);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/senders/mail/headers", test_headers);
        g_test_add_func("/senders/mail/folding", test_folding);
        g_test_add_func("/senders/mail/mailboxes", test_mailboxes);
        g_test_add_func("/senders/mail/quoted-printable", test_quoted_printable);
        g_test_add_func("/senders/mail/mail", test_mail);
        g_test_add_func("/senders/mail/sender-name", test_sender_name);
        g_test_add_func("/senders/mail/reply", test_reply);
        g_test_add_func("/senders/mail/redact", test_redact);
        g_test_add_func("/senders/mail/redact-url", test_redact_url);
        g_test_add_func("/senders/mail/retry-after", test_retry_after);
        return g_test_run();
}
