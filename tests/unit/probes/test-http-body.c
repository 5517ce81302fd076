/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/limits.h"
#include "probes/http-body.h"

#define HTTP1 "HTTP/1.1 200 OK\n"
#define HTTP2 "HTTP/2 200\n"
#define HTML "Content-Type: text/html; charset=utf-8\n"
#define CHUNKED "Transfer-Encoding: chunked\n"
#define SHORT "Content-Length: 65536\n"
#define LONG "Content-Length: 65537\n"

typedef struct Case {
        const char *head, *body;
        unsigned silence_msec; /* at a timeout of 10 s */
        bool fails;
} Case;

static void begin(HttpBody *body, const char *lines, bool expects_text) {
        HttpHead head = {};

        for (const char *line = lines; *line; line = strchr(line, '\n') + 1)
                g_assert_true(http_head_line(&head, line, strcspn(line, "\n") + 1));
        http_body_begin(body, &head, expects_text);
        http_head_clear(&head);
}

static void test_timeout(void) {
        static const Case cases[] = {
                { HTTP1 SHORT, "", 10000, true },
                { HTTP2 SHORT HTML, "<html></html>", 1, true },
                { HTTP1 LONG HTML, "", 1, true },
                { HTTP1 LONG HTML, "<html>", 5000, true },
                { HTTP1 LONG HTML, "<html>", 4999, false },
                { HTTP1 LONG, "", 10000, true },
                { HTTP2 LONG, "x", 10000, false },
                { HTTP1 CHUNKED HTML, "", 10000, true },
                { HTTP2 HTML, "<html>", 5000, true },
                { HTTP2 HTML, "<html>", 4999, false },
                { HTTP2 HTML, "<html></html>\n", 10000, false },
                { HTTP1 CHUNKED "Content-Type: text/event-stream\n", "", 10000, false },
                { HTTP2, "", 10000, false },
                { HTTP1 CHUNKED HTML, "", 4000, true }, /* the head came late */
                { HTTP1 CHUNKED HTML, "<HTML></HTML>", 10000, false },
                { HTTP1 HTML, "", 10000, true },
                { HTTP1 HTML, "<html>", 10000, false },
                { HTTP1, "", 10000, false },
                { HTTP1 HTML "Content-Length: 0\n", "", 10000, false },
        };

        for (const Case *c = cases; c < cases + G_N_ELEMENTS(cases); c++) {
                _cleanup_(http_body_done) HttpBody body = {};

                g_test_message("case %td", c - cases);
                begin(&body, c->head, /* expects_text= */ false);
                for (const char *p = c->body; *p; p++)
                        http_body_feed(&body, p, 1);
                g_assert_cmpint(http_body_fails_at_timeout(
                                                &body, c->silence_msec * USEC_PER_MSEC, 10 * USEC_PER_SEC),
                                ==, c->fails);
        }
}

static void test_long_page(void) {
        g_autofree char *start = g_strnfill(BODY_ANNOUNCED_MAX_BYTES, 'x');
        _cleanup_(http_body_done) HttpBody body = {};

        begin(&body, HTTP1 HTML "Content-Length: 9000000\n", /* expects_text= */ false);
        http_body_feed(&body, start, strlen(start));
        g_assert_true(http_body_is_awaited(&body));
        http_body_feed(&body, "x", 1);
        g_assert_false(http_body_is_awaited(&body));
        g_assert_false(http_body_fails_at_timeout(&body, USEC_PER_HOUR, USEC_PER_HOUR));
}

static void test_stream_of_html(void) {
        _cleanup_(http_body_done) HttpBody with_text = {}, without_text = {};

        begin(&with_text, HTTP2 HTML, /* expects_text= */ true);
        g_assert_false(http_body_fails_at_timeout(&with_text, USEC_PER_HOUR, USEC_PER_HOUR));

        begin(&without_text, HTTP2 HTML, /* expects_text= */ false);
        g_assert_false(http_body_fails_at_timeout(&without_text, STREAM_USEC - 1, STREAM_USEC));
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, nullptr);
        g_test_add_func("/probes/http-body/timeout", test_timeout);
        g_test_add_func("/probes/http-body/long-page", test_long_page);
        g_test_add_func("/probes/http-body/stream-of-html", test_stream_of_html);
        return g_test_run();
}
