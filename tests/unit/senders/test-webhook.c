/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "../net/evil.h"
#include "base/limits.h"
#include "fixture.h"
#include "model/setting.h"
#include "wording/sample.h"

#ifndef SERVER
#error "the build names the server"
#endif

#define TOKEN "s3cr3t-t0ken"
#define CONTENT "{\"content\":\"h\u00e9llo\"}"

static Alert *make_alert(const char *url) {
        Alert *alert = alert_copy(&(Alert){ .type_name = "own",
                        .preset = "{title: t, docs: d, fields: {url: {help: h, secret: true}}, url: "
                                  "'{{.url}}', json: {content: '{{.Text}}'}}" });

        alert_set(alert, "url", url);
        return alert;
}

static char *webhook(const char *scheme, const char *host, const char *socket, const char *verb) {
        return g_strdup_printf(
                        "%s://%s:%u/hooks/%s/" TOKEN, scheme, host, helper_port(&server, socket), verb);
}

static Message message = { .body_template = "héllo" };

static void expect_url(Fixture *f, const char *url, AttemptResult result, usec_t retry_after_usec,
                const char *answer) {
        _cleanup_(alert_freep) Alert *alert = make_alert(url);
        Sent sent = {};

        sent_start(f, alert, "webhook", &message, &sent);
        turn_until(f, &sent.done);
        g_test_message("%s", sent.answer);
        if (answer && g_str_has_suffix(answer, "…"))
                g_assert_true(g_pattern_match_simple(answer, sent.answer));
        else if (answer)
                g_assert_cmpstr(sent.answer, ==, answer);
        g_assert_null(strstr(sent.answer, TOKEN));
        g_assert_cmpint(sent.result, ==, result);
        g_assert_cmpuint(sent.retry_after_usec, ==, retry_after_usec);
        sent_clear(&sent);
}

static void test_answers(void) {
        static const struct {
                const char *verb;
                AttemptResult result;
                usec_t retry_after_usec;
                const char *answer;
        } cases[] = {
                { "ok", ATTEMPT_DELIVERED, 0, "status 204" },
                { "wait", ATTEMPT_RETRY, 7 * USEC_PER_SEC, "status 429: You are being rate limited." },
                { "waitbody", ATTEMPT_RETRY, 2500 * USEC_PER_MSEC, "status 429: {\"retry_after\": 2.5}" },
                { "waitforever", ATTEMPT_RETRY, RETRY_AFTER_MAX_USEC, NULL },
                { "gone", ATTEMPT_NEEDS_EDIT, 0, "status 404: Unknown Webhook" },
                { "echo", ATTEMPT_REFUSED, 0, "status 400: bad token *** at ***" },
                { "timeout", ATTEMPT_RETRY, 0, NULL },
                { "early", ATTEMPT_RETRY, 0, NULL },
                { "broken", ATTEMPT_UNKNOWN, 0, "status 500" },
                { "busy", ATTEMPT_UNKNOWN, 3 * USEC_PER_SEC, NULL },
                { "script", ATTEMPT_DELIVERED, 0, "status 302" },
                { "sloppy", ATTEMPT_DELIVERED, 0, "status 200" },
                { "challenge", ATTEMPT_UNREACHED, 0, NULL },
                { "migrated", ATTEMPT_REFUSED, 0, "status 400: upgraded; set --to -1001234567890" },
                { "moved", ATTEMPT_NEEDS_EDIT, 0,
                                "status 302 (a redirect to another path); redirects are not followed, so "
                                "enter the final URL if this lasts" },
                { "login", ATTEMPT_NEEDS_EDIT, 0,
                                "status 302 (a redirect to https://login.example.org); redirects are not "
                                "followed, so enter the final URL if this lasts" },
                { "deep", ATTEMPT_REFUSED, 0, "status 400: [[[[*[…" },
                { "huge", ATTEMPT_REFUSED, 0, "status 400: xxxx*x…" },
                { "close", ATTEMPT_UNKNOWN, 0, NULL },
        };
        Fixture f;

        fixture_open(&f);
        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *url = webhook("http", "four.test", "http", cases[i].verb);

                expect_url(&f, url, cases[i].result, cases[i].retry_after_usec, cases[i].answer);
        }
        g_assert_cmpuint(f.dns.n_asked, >, 0); /* our resolver, not libcurl's */
        fixture_close(&f);
}

static void test_posted(void) {
        g_autofree char *url = webhook("http", "127.0.0.1", "http", "ok");
        g_autofree char *text = NULL;
        g_autoptr(GDir) dir = NULL;
        const char *name;
        bool found = false;
        Fixture f;

        fixture_open(&f);
        expect_url(&f, url, ATTEMPT_DELIVERED, 0, NULL);
        fixture_close(&f);

        dir = g_dir_open(folder, 0, NULL);
        while ((name = g_dir_read_name(dir))) {
                g_autofree char *path = in_folder(name);

                if (!g_str_has_prefix(name, "post."))
                        continue;
                g_clear_pointer(&text, g_free);
                g_assert_true(g_file_get_contents(path, &text, NULL, NULL));
                g_assert_true(g_str_has_suffix(text, CONTENT));
                g_assert_nonnull(strstr(text, "Content-Type: application/json\r\n"));
                g_assert_nonnull(strstr(text, "User-Agent: quptime/"));
                found = true;
        }
        g_assert_true(found);
}

static void test_tls(void) {
        g_autofree char *good = webhook("https", "four.test", "good", "ok");
        g_autofree char *other = webhook("https", "localhost", "good", "ok");
        g_autofree char *foreign = webhook("https", "four.test", "foreign", "ok");
        Fixture f;

        fixture_open(&f);
        expect_url(&f, good, ATTEMPT_DELIVERED, 0, NULL);
        expect_url(&f, other, ATTEMPT_UNREACHED, 0, NULL);
        expect_url(&f, foreign, ATTEMPT_UNREACHED, 0, NULL);
        fixture_close(&f);
}

static void test_private_ca(void) {
        g_autofree char *good = webhook("https", "four.test", "good", "ok");
        g_autofree char *foreign = webhook("https", "four.test", "foreign", "ok");
        const char *const urls[] = { good, foreign };
        Fixture f;

        fixture_open_with(&f, "/nonexistent/ca.pem", NULL);
        for (size_t i = 0; i < G_N_ELEMENTS(urls); i++) {
                _cleanup_(alert_freep) Alert *alert = make_alert(urls[i]);
                _cleanup_(sent_clear) Sent sent = {};

                g_assert_true(g_file_get_contents(ca_file, &alert->ca, NULL, NULL));
                sent_start(&f, alert, RECIPIENT_WEBHOOK, &message, &sent);
                turn_until(&f, &sent.done);
                g_assert_cmpint(sent.result, ==, urls[i] == good ? ATTEMPT_DELIVERED : ATTEMPT_UNREACHED);
        }
        fixture_close(&f);
}

static void test_costly_tls(void) {
        Fixture f;

        fixture_open(&f);
        for (size_t i = 0; i < G_N_ELEMENTS(evil_servers); i++) {
                g_autofree char *url = NULL;
                Evil evil;

                evil_start(&evil, evil_servers + i, /* is_mail= */ false);
                url = g_strdup_printf("https://127.0.0.1:%u/hooks/ok/" TOKEN, evil.port);
                expect_url(&f, url, ATTEMPT_UNREACHED, 0, NULL);
                evil_stop(&evil);
        }
        fixture_close(&f);
}

static void test_network(void) {
        int closed = make_listener(AF_INET, SOCK_STREAM, -1);
        _cleanup_(closep) int silent = make_listener(AF_INET, SOCK_STREAM, 16);
        g_autofree char *refused = g_strdup_printf("http://127.0.0.1:%u/x/" TOKEN, port_of(closed));
        g_autofree char *hanging = g_strdup_printf("https://127.0.0.1:%u/x/" TOKEN, port_of(silent));
        g_autofree char *mute = webhook("http", "127.0.0.1", "http", "mute");
        Fixture f;

        fixture_open_with(&f, ca_file, &(SenderOptions){ .webhook_deadline_usec = 300 * USEC_PER_MSEC });
        expect_url(&f, refused, ATTEMPT_UNREACHED, 0, NULL);
        expect_url(&f, "http://nowhere.test/x", ATTEMPT_UNREACHED, 0, NULL);
        expect_url(&f, "no url at all", ATTEMPT_NEEDS_EDIT, 0, "not sent: the webhook URL is invalid");
        expect_url(&f, hanging, ATTEMPT_UNREACHED, 0, "timeout after 300ms");
        expect_url(&f, mute, ATTEMPT_UNKNOWN, 0, "timeout after 300ms");
        fixture_close(&f);
        (void) close_fd(closed);
}

static void test_not_allowed(void) {
        g_autofree char *url = webhook("http", "127.0.0.1", "http", "ok");
        _cleanup_(alert_freep) Alert *alert = make_alert(url);
        Sent sent = { .refused_at = 1 };
        Fixture f;

        fixture_open(&f);
        sent_start(&f, alert, "webhook", &message, &sent);
        turn_until(&f, &sent.done);
        g_assert_cmpint(sent.result, ==, ATTEMPT_RETRY);
        g_assert_cmpstr(sent.answer, ==,
                        "not sent: this node is no longer responsible for the notification");
        sent_clear(&sent);
        fixture_close(&f);
}

/* None waits for another. */
static void test_together(void) {
        g_autofree char *url = webhook("http", "127.0.0.1", "http", "slow");
        _cleanup_(alert_freep) Alert *alert = make_alert(url);
        Sent sent[DELIVERIES_AT_ONCE] = {};
        unsigned most = 0;
        Fixture f;

        fixture_open(&f);
        for (size_t i = 0; i < G_N_ELEMENTS(sent); i++)
                sent_start(&f, alert, "webhook", &message, sent + i);
        for (size_t i = 0; i < G_N_ELEMENTS(sent); i++) {
                turn_until(&f, &sent[i].done);
                g_assert_cmpint(sent[i].result, ==, ATTEMPT_DELIVERED);
                sent_clear(sent + i);
        }
        fixture_close(&f);

        for (unsigned n = 1; n < 200; n++) { /* each body begins with the most that the server saw at once */
                g_autofree char *name = g_strdup_printf("post.%u", n), *path = in_folder(name), *text = NULL;

                if (g_file_get_contents(path, &text, NULL, NULL) && strstr(text, "/slow/"))
                        most = MAX(most, (unsigned) atoi(text));
        }
        g_assert_cmpuint(most, >, 1);
}

static void test_cancel(void) {
        g_autofree char *mute = webhook("https", "four.test", "good", "mute");
        _cleanup_(alert_freep) Alert *alert = make_alert(mute);

        for (unsigned turns = 0; turns < 24; turns += 2) {
                Sent sent[4] = {};
                Fixture f;

                fixture_open(&f);
                for (size_t i = 0; i < G_N_ELEMENTS(sent); i++)
                        sent_start(&f, alert, "webhook", &message, sent + i);
                for (unsigned i = 0; i < turns; i++)
                        loop_turn(f.loop, 2000);
                sent[0].sending = send_cancel(sent[0].sending);
                sent[2].sending = send_cancel(sent[2].sending);
                turn_for(&f, 2000);
                fixture_close(&f);
                for (size_t i = 0; i < G_N_ELEMENTS(sent); i++)
                        g_assert_false(sent[i].done);
        }
}

int main(int argc, char **argv) {
        int r;

        g_test_init(&argc, &argv, NULL);
        begin(SERVER);
        message.notice = sample_event(CHECK_HTTP, NOTICE_DOWN, "n", 1);
        g_test_add_func("/senders/webhook/together", test_together);
        g_test_add_func("/senders/webhook/answers", test_answers);
        g_test_add_func("/senders/webhook/posted", test_posted);
        g_test_add_func("/senders/webhook/tls", test_tls);
        g_test_add_func("/senders/webhook/private-ca", test_private_ca);
        g_test_add_func("/senders/webhook/costly-tls", test_costly_tls);
        g_test_add_func("/senders/webhook/network", test_network);
        g_test_add_func("/senders/webhook/not-allowed", test_not_allowed);
        g_test_add_func("/senders/webhook/cancel", test_cancel);
        r = g_test_run();
        end();
        (void) notice_free(message.notice);
        return r;
}
