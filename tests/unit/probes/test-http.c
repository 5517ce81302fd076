/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <errno.h>
#include <glib/gstdio.h>

#include "../net/certs.h"
#include "../net/evil.h"
#include "../net/helper.h"
#include "base/limits.h"
#include "fixture.h"
#include "model/credential.h"
#include "net/authorities.h"
#include "net/route.h"
#include "probes/html-text.h"
#include "probes/http-excerpt.h"
#include "probes/stream-search.h"
#include "senders/token-protocol.h"

#ifndef SERVER
#error "the build names the server"
#endif

#define BEYOND_WINDOW                                                                                       \
        "body does not contain the expected text in its first 1 MiB, the most that quptime reads"
#define CUT_SHORT "incomplete response: the server closed the connection before the end of the body"
#define NOT_HTTP "the reply is not HTTP; check the port and the scheme of the URL"
#define WITHHELD "the check's secrets do not follow a redirect to another server"
#define OK_HEAD "HTTP/1.1 200 OK\r\n"

static Helper server;
static char *folder;
static char *ca_file;
static NetworkOptions options;

/* http://four.test:PORT/path for the server's socket of that name */
static char *url(const char *scheme, const char *host, const char *name, const char *path) {
        return g_strdup_printf("%s://%s:%u/%s", scheme, host, helper_port(&server, name), path);
}

static void expect_url(Fixture *f, const char *target, ObservationResult result, const char *detail) {
        Check check = make_check(CHECK_HTTP, target);

        expect(f, &check, result, detail);
}

static void expect_path(Fixture *f, const char *path, ObservationResult result, const char *detail) {
        g_autofree char *target = url("http", "127.0.0.1", "http", path);

        expect_url(f, target, result, detail);
}

static bool keeps_pace(Fixture *f, const char *path, const char *proxy) {
        g_autofree char *target = url("http", "127.0.0.1", "http", path);
        Check check = make_check(CHECK_HTTP, target);
        _cleanup_(observation_freep) Observation *observation = NULL;

        check.proxy = (char *) proxy;
        observation = observe(f, &check);
        g_assert_cmpint(observation->result, ==, OBSERVATION_ABSTAINED);
        return observation->keeps_pace;
}

static void test_pace(void) {
        Fixture f;

        fixture_open(&f, &options);
        g_assert_true(keeps_pace(&f, "redirect/11", /* proxy= */ NULL));
        g_assert_false(keeps_pace(&f, "ok", "http://none.test:1"));
        f.stalled_usec = USEC_INFINITY;
        g_assert_false(keeps_pace(&f, "close", /* proxy= */ NULL));
        fixture_close(&f);
}

static void test_pace_of_failures(void) {
        static const struct {
                const char *path, *bearer;
                bool keeps_pace;
        } cases[] = {
                { "status/503", NULL, false },
                { "raw/HTTP/1.1%20503%20%0ARetry-After:60%0A%0A", NULL, true },
                { "status/429", NULL, true },
                { "status/401", "secret", true },
                { "status/403", "secret", true },
                { "status/403", NULL, false },
        };
        Fixture f;

        fixture_open(&f, &options);
        for (size_t i = 0; i < 2 * G_N_ELEMENTS(cases); i++) {
                g_autofree char *target = url("http", "127.0.0.1", "http", cases[i / 2].path);
                Check check = make_check(CHECK_HTTP, target);
                _cleanup_(observation_freep) Observation *observation = NULL;

                check.bearer = (char *) cases[i / 2].bearer;
                check.all_addresses = i % 2 == 1;
                observation = observe(&f, &check);
                g_assert_cmpint(observation->result, ==, OBSERVATION_FAILED);
                g_assert_cmpint(observation->keeps_pace, ==, cases[i / 2].keeps_pace);
        }
        fixture_close(&f);
}

static void test_ok(void) {
        static const struct {
                const char *host;
                const char *socket;
        } places[] = {
                { "127.0.0.1", "http" },
                { "four.test", "http" },
                { "localhost", "http" },
                { "[::1]", "http6" },
                { "six.test", "http6" },
                { "both.test", "http6" },
        };
        Fixture f;

        fixture_open(&f, &options);
        for (size_t i = 0; i < G_N_ELEMENTS(places); i++) {
                g_autofree char *target = url("http", places[i].host, places[i].socket, "ok");
                Check check = make_check(CHECK_HTTP, target);
                _cleanup_(observation_freep) Observation *o = observe(&f, &check);

                g_assert_cmpstr(o->detail, ==, "");
                g_assert_cmpint(o->result, ==, OBSERVATION_OK);
                g_assert_cmpstr(o->address, ==, g_str_equal(places[i].socket, "http") ? "127.0.0.1" : "::1");
                g_assert_cmpuint(o->first_byte, >, 0);
                g_assert_cmpuint(o->tls, ==, 0);
                g_assert_cmpuint(o->total, >=, o->resolve + o->connect + o->first_byte);
        }
        fixture_close(&f);
}

static void test_status(void) {
        Fixture f;
        g_autofree char *target = url("http", "127.0.0.1", "http", "status/404/");
        Check check = make_check(CHECK_HTTP, target);

        fixture_open(&f, &options);
        expect_path(&f, "status/503/Service_Unavailable", OBSERVATION_FAILED,
                        "status 503 Service Unavailable");
        expect_path(&f, "status/503/", OBSERVATION_FAILED, "status 503 Service Unavailable");
        expect_path(&f, "status/500/ESCevil", OBSERVATION_FAILED, "status 500 \\x1b[31mevil");
        expect_path(&f, "status/204/No_Content", OBSERVATION_OK, "");
        expect_path(&f, "status/299/Last", OBSERVATION_OK, "");
        expect_path(&f, "status/300/Multiple_Choices", OBSERVATION_FAILED, "status 300 Multiple Choices");
        expect_path(&f, "early", OBSERVATION_OK, "");
        expect_path(&f, "agent", OBSERVATION_OK, "");
        check.expect_status = (char *) "404";
        expect(&f, &check, OBSERVATION_OK, "");
        fixture_close(&f);
}

static void test_redirects(void) {
        g_autofree char *to_other =
                        g_strdup_printf("to/http://four.test:%u/ok", helper_port(&server, "http"));
        g_autofree char *to_tls =
                        g_strdup_printf("to/https://four.test:%u/ok", helper_port(&server, "good"));
        g_autofree char *by_other =
                        g_strdup_printf("redirected to http://four.test:%u, where any page passes",
                                        helper_port(&server, "http"));
        g_autofree char *by_tls =
                        g_strdup_printf("redirected to https://four.test:%u, where any page passes",
                                        helper_port(&server, "good"));
        g_autofree char *to_own_tls =
                        g_strdup_printf("to/https://127.0.0.1:%u/ok", helper_port(&server, "good"));
        g_autofree char *bare = url("http", "localhost", "http", "ok"),
                        *to_bare = g_strconcat("to/", bare, NULL);
        g_autofree char *www = url("http", "www.localhost", "http", to_bare);
        g_autofree char *by_bare =
                        g_strdup_printf("redirected to http://localhost:%u", helper_port(&server, "http"));
        g_autofree char *itself = url("http", "127.0.0.1", "http", "redirect/1");
        Check check = make_check(CHECK_HTTP, itself);
        Fixture f;

        fixture_open(&f, &options);
        expect_path(&f, "redirect/3", OBSERVATION_OK, "");
        expect_path(&f, "redirect/10", OBSERVATION_OK, "");
        expect_path(&f, "redirect/11", OBSERVATION_ABSTAINED,
                        "too many redirects: quptime follows at most 10");
        expect_path(&f, "loop/", OBSERVATION_FAILED, "too many redirects: they form a loop");
        expect_path(&f, to_other, OBSERVATION_OK, by_other);
        expect_path(&f, to_tls, OBSERVATION_OK, by_tls);
        expect_url(&f, www, OBSERVATION_OK, by_bare);
        expect_path(&f, to_own_tls, OBSERVATION_OK, "");
        expect_path(&f, "to/ftp://127.0.0.1/x", OBSERVATION_FAILED, "redirect to a non-HTTP URL");
        expect_path(&f, "to/http://nowhere.test/", OBSERVATION_FAILED,
                        "resolve: no such host (after a redirect to http://nowhere.test)");
        expect_path(&f, "status/301/", OBSERVATION_FAILED, "status 301 Moved Permanently");

        check.expect_status = (char *) "302"; /* the redirect itself is what is expected */
        expect(&f, &check, OBSERVATION_OK, "");
        fixture_close(&f);
}

static void test_body(void) {
        static const struct {
                const char *path;
                ObservationResult result;
                const char *detail;
        } cases[] = {
                { "chunked", OBSERVATION_OK, "" },
                { "ok", OBSERVATION_FAILED, "body does not contain the expected text" },
                { "at/0", OBSERVATION_OK, "" },
                { "at/1048570", OBSERVATION_OK, "" },                   /* ends with the window */
                { "at/1048571", OBSERVATION_ABSTAINED, BEYOND_WINDOW }, /* one byte past it */
                { "endless/needle", OBSERVATION_OK, "" },
                { "endless", OBSERVATION_ABSTAINED, BEYOND_WINDOW },
                { "cut", OBSERVATION_FAILED, CUT_SHORT },
                { "status/503/Gone_Fishing", OBSERVATION_FAILED, "status 503 Gone Fishing" },
        };
        Fixture f;

        fixture_open(&f, &options);
        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *target = url("http", "127.0.0.1", "http", cases[i].path);
                Check check = make_check(CHECK_HTTP, target);

                check.body_match = (char *) "NEEDLE";
                expect(&f, &check, cases[i].result, cases[i].detail);
        }
        /* without a text to look for only a short, announced body is read */
        expect_path(&f, "endless", OBSERVATION_OK, "");
        expect_path(&f, "cut", OBSERVATION_FAILED, CUT_SHORT);
        expect_path(&f, "slow", OBSERVATION_OK, "");
        fixture_close(&f);
}

static void test_timeouts(void) {
        BlackHole hole;
        g_autofree char *mute = url("http", "127.0.0.1", "http", "mute");
        g_autofree char *slow = url("http", "127.0.0.1", "http", "slow");
        g_autofree char *nowhere = NULL;
        Check check = make_check(CHECK_HTTP, mute);
        Fixture f;

        black_hole_open(&hole);
        nowhere = g_strdup_printf("http://127.0.0.1:%u/", hole.port);
        fixture_open(&f, &options);
        check.timeout = 250 * USEC_PER_MSEC;
        expect_kind(&f, &check, OBSERVATION_FAILED, REASON_TIMEOUT, "timeout after 250ms");
        check.target = nowhere;
        expect_kind(&f, &check, OBSERVATION_FAILED, REASON_TIMEOUT, "timeout after 250ms");
        check.target = (char *) "http://mute.test/";
        f.dns.silent = true;
        expect_kind(&f, &check, OBSERVATION_ABSTAINED, REASON_RESOLVER_SILENT,
                        "no answer from any resolver");
        check.target = slow;
        check.body_match = (char *) "never";
        expect(&f, &check, OBSERVATION_FAILED,
                        "timeout after 250ms: the body has not ended, and is not as expected so far");
        fixture_close(&f);
        black_hole_close(&hole);
}

static void test_broken(void) {
        int closed = make_listener(AF_INET, SOCK_STREAM, -1);
        g_autofree char *refused = g_strdup_printf("http://127.0.0.1:%u/", port_of(closed));
        Fixture f;

        fixture_open(&f, &options);
        expect_url(&f, refused, OBSERVATION_FAILED, "connection refused");
        expect_path(&f, "close", OBSERVATION_FAILED, "connection closed without a response");
        expect_path(&f, "noise", OBSERVATION_FAILED, NOT_HTTP);
        expect_path(&f, "headers", OBSERVATION_FAILED, "headers are too large; the limit is 300 KiB");
        expect_path(&f, "line", OBSERVATION_ABSTAINED,
                        "a line of the request or the response is too long; the limit is 100 KiB");
        expect_url(&f, "ftp://127.0.0.1/", OBSERVATION_ABSTAINED, "target is not an HTTP URL");
        expect_url(&f, "", OBSERVATION_ABSTAINED, "target is not an HTTP URL");
        fixture_close(&f);
        (void) close_fd(closed);
}

/* The server sends these bytes. verb: "raw" then closes the connection, "open" keeps it. */
static Observation *observe_bytes(Fixture *f, Check check, const char *verb, const char *bytes) {
        g_autofree char *escaped = g_uri_escape_string(bytes, NULL, /* allow_utf8= */ FALSE);
        g_autofree char *path = g_strconcat(verb, "/", escaped, NULL);
        g_autofree char *target = url("http", "127.0.0.1", "http", path);

        check.target = target;
        return observe(f, &check);
}

static void expect_like(Fixture *f, const Check *check, ObservationResult result, const char *pattern) {
        _cleanup_(observation_freep) Observation *o = observe(f, check);

        if (o->result != result || !g_pattern_match_simple(pattern, o->detail))
                g_error("%s: %s: %s", check->target, observation_result_to_string(o->result), o->detail);
}

static void expect_bytes(Fixture *f, const Check *check, const char *verb, const char *bytes,
                ObservationResult result, const char *pattern) {
        _cleanup_(observation_freep) Observation *o = observe_bytes(f, *check, verb, bytes);

        if (o->result != result || !g_pattern_match_simple(pattern, o->detail))
                g_error("%s: %s: %s", bytes, observation_result_to_string(o->result), o->detail);
}

static void test_challenges(void) {
        Check check = make_check(CHECK_HTTP, "");
        Fixture f;

        fixture_open(&f, &options);
        check.expect_status = (char *) "200-299";
        expect_bytes(&f, &check, "raw", "HTTP/1.1 503 \r\nCF-Mitigated: challenge\r\n\r\n",
                        OBSERVATION_ABSTAINED, "Cloudflare * bots; allow *");
        expect_bytes(&f, &check, "raw", "HTTP/1.1 202 \r\nx-amzn-waf-action: challenge\r\n\r\n",
                        OBSERVATION_ABSTAINED, "AWS WAF *");
        expect_bytes(&f, &check, "raw", "HTTP/1.1 503 \r\nServer: cloudflare\r\n\r\n", OBSERVATION_FAILED,
                        "status 503 *");
        fixture_close(&f);
}

static void test_unreadable_header(void) {
        Check check = make_check(CHECK_HTTP, "");
        Fixture f;

        fixture_open(&f, &options);
        expect_bytes(&f, &check, "raw", OK_HEAD "Pragma no-cache\r\n\r\n", OBSERVATION_ABSTAINED,
                        "status 200, but *");
        expect_bytes(&f, &check, "raw", "HTTP/1.1 502 \r\nPragma no-cache\r\n\r\n", OBSERVATION_FAILED,
                        "status 502 *");
        fixture_close(&f);
}

static void test_without_login(void) {
        static const struct {
                unsigned status;
                ObservationResult result;
                const char *type, *text;
        } pages[] = {
                { 200, OBSERVATION_ABSTAINED, "text/html" },
                { 200, OBSERVATION_FAILED, "text/html", "Cart" },
                { 404, OBSERVATION_FAILED, "text/html" },
                { 401, OBSERVATION_ABSTAINED, "text/html", "Cart" },
                { 200, OBSERVATION_OK, "text/html", "Hello" },
                { 200, OBSERVATION_OK, "image/png" },
                { 403, OBSERVATION_ABSTAINED, "text/xml" },
                { 404, OBSERVATION_FAILED, "text/xml" },
                { 502, OBSERVATION_FAILED, "text/html" },
        };
        Fixture f;

        fixture_open(&f, &options);
        for (size_t i = 0; i < G_N_ELEMENTS(pages); i++) {
                g_autofree char *path = g_strdup_printf("to/http://four.test:%u/raw/HTTP/"
                                                        "1.1%%20%u%%20%%0AContent-Type:%s%%0A%%0AHello",
                                helper_port(&server, "http"), pages[i].status, pages[i].type);
                g_autofree char *target = url("http", "127.0.0.1", "http", path);
                Check check = make_check(CHECK_HTTP, target);

                check.bearer = (char *) "secret";
                check.body_match = (char *) pages[i].text;
                expect_like(&f, &check, pages[i].result, "*");
        }
        fixture_close(&f);
}

static void test_stall(void) {
        static const struct {
                const char *scheme, *socket, *path;
                ObservationResult result;
                const char *detail;
        } cases[] = {
                { "http", "http", "status/503", OBSERVATION_FAILED, "status 503*" },
                { "http", "http", "status/404", OBSERVATION_FAILED, "status 404*" },
                { "http", "http", "loop/", OBSERVATION_FAILED, "too many redirects*" },
                { "https", "old", "ok", OBSERVATION_ABSTAINED,
                                "this node stalled: TLS: connection closed*" },
                { "https", "expired", "ok", OBSERVATION_FAILED, "TLS: certificate has expired" },
                { "http", "http", "status/408", OBSERVATION_ABSTAINED, "this node stalled: status 408*" },
                { "http", "http", "close", OBSERVATION_ABSTAINED, "this node stalled: connection closed*" },
                { "http", "http", "cut", OBSERVATION_ABSTAINED, "this node stalled: incomplete response*" },
        };
        Fixture f;

        fixture_open(&f, &options);
        f.stalled_usec = USEC_INFINITY;
        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *target = url(cases[i].scheme, "127.0.0.1", cases[i].socket, cases[i].path);
                Check check = make_check(CHECK_HTTP, target);

                expect_like(&f, &check, cases[i].result, cases[i].detail);
                check.all_addresses = true;
                expect_like(&f, &check, cases[i].result, "*");
        }
        fixture_close(&f);
}

static void test_entities(void) {
        static const char source[] = "M&uuml;ller&nbsp;&amp; S&#xF6;h&shy;ne&#146;s &none; &#0; &&lt";
        static const char shown[] = "Müller & Söhne’s &none; &#0; &<";
        g_autofree char *page = g_strconcat(OK_HEAD "Content-Type: text/html\r\n\r\n", source, NULL);
        Check check = make_check(CHECK_HTTP, "");
        Fixture f;

        for (size_t cut = 0; cut < sizeof source; cut++) {
                g_autoptr(GString) text = g_string_new(NULL);
                const char *rest = source + html_decode(source, cut, /* is_last= */ false, text);

                (void) html_decode(rest, strlen(rest), /* is_last= */ true, text);
                g_assert_cmpstr(text->str, ==, shown);
        }
        fixture_open(&f, &options);
        check.body_match = (char *) shown;
        check.body_regex = (char *) "ler & S";
        check.conditions =
                        (char *[]){ (char *) "body contains Müller", (char *) "body contains &amp;", NULL };
        expect_bytes(&f, &check, "raw", page, OBSERVATION_OK, "");
        check.conditions = (char *[]){ (char *) "body !contains Müller", NULL };
        expect_bytes(&f, &check, "raw", page, OBSERVATION_FAILED, "*Müller*");
        fixture_close(&f);
}

static void test_framing(void) {
        Check check = make_check(CHECK_HTTP, "");
        Fixture f;

        fixture_open(&f, &options);
        expect_bytes(&f, &check, "raw", OK_HEAD "Content-Length: 65536\r\n\r\n", OBSERVATION_FAILED,
                        CUT_SHORT);
        expect_bytes(&f, &check, "raw", OK_HEAD "Content-Length: 65537\r\n\r\n", OBSERVATION_FAILED,
                        CUT_SHORT);
        expect_bytes(&f, &check, "raw", OK_HEAD "Content-Length: 65537\r\n\r\nx", OBSERVATION_OK, "");
        expect_bytes(&f, &check, "raw", OK_HEAD "Content-Length: x\r\n\r\n", OBSERVATION_ABSTAINED,
                        "status 200, but * (*Content-Length*)*");
        expect_bytes(&f, &check, "raw", "HTTP/1.1 300\r\nLocation:\r\n /ok\r\nLocation: /ok\r\n\r\n",
                        OBSERVATION_OK, "");
        expect_bytes(&f, &check, "raw", "HTTP/1.1 300\r\nLocation: /ok\r\nLocation: /no\r\n\r\n",
                        OBSERVATION_FAILED, "invalid response (multiple Location headers)");
        expect_bytes(&f, &check, "raw", "HTTP/1.1 103\r\nLocation: /ok\r\n\r\nHTTP/1.1 302\r\n\r\n",
                        OBSERVATION_FAILED, "status 302 Found");
        expect_bytes(&f, &check, "open", "HTTP/1.1 101\r\n\r\n", OBSERVATION_FAILED,
                        "status 101 Switching Protocols");
        expect_bytes(&f, &check, "raw", OK_HEAD, OBSERVATION_FAILED, "incomplete response: * headers");
        expect_bytes(&f, &check, "raw", OK_HEAD "Content-Encoding: gzip\r\nContent-Length: 5\r\n\r\nhello",
                        OBSERVATION_FAILED, "cannot decompress the body*");
        expect_path(&f, "cut-chunk/65536", OBSERVATION_FAILED, CUT_SHORT);
        expect_path(&f, "cut-chunk/65537", OBSERVATION_OK, "");
        check.method = (char *) "HEAD";
        expect_bytes(&f, &check, "raw", OK_HEAD "Content-Length: 9\r\n\r\n", OBSERVATION_OK, "");
        check.method = NULL;
        check.expect_status = (char *) "101";
        expect_bytes(&f, &check, "open", "HTTP/1.1 101\r\nUpgrade: websocket\r\n\r\n", OBSERVATION_OK, "");
        check.expect_status = NULL;
        check.body_match = (char *) "ok";
        expect_bytes(&f, &check, "raw", OK_HEAD "Content-Length: 9\r\n\r\nok", OBSERVATION_FAILED,
                        CUT_SHORT);
        expect_bytes(&f, &check, "raw", OK_HEAD "Transfer-Encoding: chunked\r\n\r\nzz\r\n",
                        OBSERVATION_FAILED, "incomplete response: *chunk*");
        fixture_close(&f);
}

/* The time for it does not count. */
static void test_late_body(void) {
        g_autofree char *target = url("http", "127.0.0.1", "http", "late");
        _cleanup_(observation_freep) Observation *o = NULL;
        Check check = make_check(CHECK_HTTP, target);
        const usec_t began = now_boottime();
        Fixture f;

        fixture_open(&f, &options);
        o = observe(&f, &check);
        g_assert_cmpint(o->result, ==, OBSERVATION_OK);
        g_assert_cmpuint(o->total, <, now_boottime() - began - 100 * USEC_PER_MSEC);
        fixture_close(&f);
}

static void test_missing_body(void) {
        static const char *const empty = OK_HEAD "Content-Length: 9\r\n\r\n";
        static const char *const begun = OK_HEAD "Content-Length: 9\r\n\r\nsome";
        static const char *const nothing = "timeout after 500ms: the body has not arrived";
        static const char *const a_part = "timeout after 500ms: only a part of the body has arrived";
        g_autofree char *escaped = g_uri_escape_string(empty, NULL, /* allow_utf8= */ FALSE);
        g_autofree char *redirect = g_strdup_printf("HTTP/1.1 302\r\nLocation: /open/%s\r\n\r\n", escaped);
        Check check = make_check(CHECK_HTTP, "");
        Fixture f;

        fixture_open(&f, &options);
        check.timeout = 500 * USEC_PER_MSEC;
        expect_bytes(&f, &check, "open", empty, OBSERVATION_FAILED, nothing);
        expect_bytes(&f, &check, "open", begun, OBSERVATION_FAILED, a_part);
        expect_bytes(&f, &check, "raw", redirect, OBSERVATION_FAILED, nothing);
        expect_bytes(&f, &check, "open",
                        OK_HEAD "Content-Encoding: gzip\r\nContent-Length: 99\r\n\r\n\x1f\x8b",
                        OBSERVATION_FAILED, nothing);
        check.body_match = (char *) "some";
        expect_bytes(&f, &check, "open", begun, OBSERVATION_FAILED, a_part);
        check.body_match = NULL;
        check.invert = true;
        expect_bytes(&f, &check, "open", empty, OBSERVATION_FAILED,
                        "status as expected, but the check expects a failure"); /* the page is open */
        check.invert = false;

        check.timeout = check.interval = USEC_PER_HOUR; /* these probes must not wait for it */
        expect_bytes(&f, &check, "open", OK_HEAD "Content-Length: 9000000000\r\n\r\nx", OBSERVATION_OK, "");
        check.method = (char *) "HEAD";
        expect_bytes(&f, &check, "open", OK_HEAD "Content-Length: 9000000000\r\n\r\n", OBSERVATION_OK, "");
        check.method = NULL;
        check.expect_status = (char *) "304";
        expect_bytes(&f, &check, "open", "HTTP/1.1 304\r\nContent-Length: 70000\r\n\r\n", OBSERVATION_OK,
                        "");
        fixture_close(&f);
}

static void test_streams(void) {
        static const char *const stream = OK_HEAD "Content-Type: text/event-stream\r\n\r\ndata: 42\n\n";
        Check check = make_check(CHECK_HTTP, "");
        Fixture f;

        fixture_open(&f, &options);
        check.timeout = check.interval = USEC_PER_HOUR; /* the probes must not wait for it */
        expect_bytes(&f, &check, "open", OK_HEAD "Transfer-Encoding: chunked\r\n\r\n2\r\nok\r\n",
                        OBSERVATION_OK, "");
        check.body_regex = (char *) "^data: [0-9]+$";
        expect_bytes(&f, &check, "open", stream, OBSERVATION_OK, "");
        check.body_regex = NULL;
        check.conditions = (char *[]){ (char *) "body contains data", (char *) "body contains 42", NULL };
        expect_bytes(&f, &check, "open", stream, OBSERVATION_OK, "");
        check.conditions = NULL;
        check.body_regex = (char *) "(?s)\\A(?!.*error)"; /* only the end can tell */
        check.timeout = 250 * USEC_PER_MSEC;
        expect_bytes(&f, &check, "open", stream, OBSERVATION_FAILED, "timeout after 250ms*");
        fixture_close(&f);
}

static void test_compression(void) {
        static const struct {
                const char *path;
                ObservationResult result;
                const char *detail;
        } cases[] = {
                { "zipped/gzip", OBSERVATION_OK, "" },
                { "zipped/deflate", OBSERVATION_OK, "" },
                { "zipped/identity", OBSERVATION_OK, "" },
                { "zipped/UTF-8", OBSERVATION_OK, "" },
                { "raw/HTTP/1.1%20200%20OK%0d%0aContent-Encoding:%20UTF-8%0d%0a%0d%0aoops",
                                OBSERVATION_FAILED, "body does not contain the expected text" },
                { "raw/HTTP/1.1%20200%20OK%0d%0aContent-Encoding:%20gzip%0d%0a%0d%0ahello",
                                OBSERVATION_FAILED,
                                "cannot decompress the body, whose Content-Encoding is \"gzip\"" },
                { "members", OBSERVATION_ABSTAINED,
                                "cannot decompress the body, whose Content-Encoding is \"gzip\"" },
                { "zipped/gzip,gzip", OBSERVATION_ABSTAINED,
                                "the body is compressed more than once, and quptime decompresses only "
                                "once" },
                { "hollow", OBSERVATION_ABSTAINED,
                                "the compressed body is larger than 4 MiB, which is the limit of quptime" },
        };
        Fixture f;

        fixture_open(&f, &options);
        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *target = url("http", "127.0.0.1", "http", cases[i].path);
                Check check = make_check(CHECK_HTTP, target);

                expect(&f, &check, OBSERVATION_OK, "");
                check.body_match = (char *) "hello";
                expect(&f, &check, cases[i].result, cases[i].detail);
        }
        fixture_close(&f);
}

static void test_time_of_repeat(void) {
        g_autofree char *at_once = url("http", "127.0.0.1", "http", "odd/at-once");
        g_autofree char *never = url("http", "127.0.0.1", "http", "odd/never");
        _cleanup_(observation_freep) Observation *o = NULL;
        Check check = make_check(CHECK_HTTP, at_once);
        usec_t began;
        Fixture f;

        fixture_open(&f, &options);
        check.body_match = (char *) "hello";
        began = now_boottime();
        o = observe(&f, &check);
        g_assert_cmpint(o->result, ==, OBSERVATION_OK);
        g_assert_cmpuint(o->total + 300 * USEC_PER_MSEC, <, now_boottime() - began);
        g_assert_cmpuint(o->total, >=, o->resolve + o->connect + o->first_byte);

        check.target = never;
        check.timeout = 3 * USEC_PER_SEC;
        expect(&f, &check, OBSERVATION_ABSTAINED,
                        "an unknown Content-Encoding needs a second request, for which the timeout is too "
                        "short");
        fixture_close(&f);
}

static void expect_cookies(Fixture *f, const char *path, const char *secret_headers, const char *cookies) {
        g_autofree char *target = url("http", "127.0.0.1", "http", path);
        const char *answerer = strstr(path, ".shop.test") ? "redirected to http://four.www.shop.test:*" : "";
        Check check = make_check(CHECK_HTTP, target);

        check.secret_headers = (char *) secret_headers;
        check.body_match = (char *) cookies;
        expect_like(f, &check, OBSERVATION_OK,
                        secret_headers && strstr(path, "://") ? WITHHELD "*" : answerer);
}

static void test_cookies(void) {
        static const struct {
                const char *cookie, *sent;
        } scopes[] = { { "a=1;Domain=shop.test", "<a=1>" }, { "a=1", "<>" },
                { "a=1;Domain=www.shop.test", "<>" } };
        g_autofree char *own = url("http", "127.0.0.1", "http", ""),
                        *other = url("https", "127.0.0.1", "good", "");
        g_autofree char *away = g_strconcat("set/a=1/", other, "set/b=2//cookies", NULL);
        g_autofree char *back = g_strconcat("set/a=1/", other, "to/", own, "cookies", NULL);
        g_autofree char *sibling = url("http", "four.www.shop.test", "http", "cookies");
        Fixture f;

        fixture_open(&f, &options);
        expect_cookies(&f, "set/a=1//set/a=2//cookies", NULL, "<a=2>");
        expect_cookies(&f, "cookies", NULL, "<>");
        expect_cookies(&f, "set/a=1//cookies", "Cookie: key=x", "<a=1; key=x>");
        expect_cookies(&f, away, "Cookie: key=x", "<b=2>");
        expect_cookies(&f, back, NULL, "<a=1>");
        expect_cookies(&f, back, "X-Key: x", "<>");
        for (size_t i = 0; i < G_N_ELEMENTS(scopes); i++) {
                g_autofree char *set = g_strconcat("set/", scopes[i].cookie, "/", sibling, NULL);
                g_autofree char *login = url("http", "four.login.shop.test", "http", set);
                g_autofree char *via = g_strconcat("to/", login, NULL);
                Check check = make_check(CHECK_HTTP, login);

                expect_cookies(&f, via, NULL, scopes[i].sent);
                expect_cookies(&f, via, "Cookie: key=x", scopes[i].sent);
                check.bearer = (char *) "secret"; /* for which the cookie is given */
                check.body_match = (char *) "<>";
                expect_like(&f, &check, OBSERVATION_OK, WITHHELD "*");
        }
        fixture_close(&f);
}

static void expect_by_socks(Fixture *f, const char *login, const char *target, ObservationResult result,
                const char *reason) {
        const unsigned port = helper_port(&server, "socks");
        g_autofree char *proxy = g_strdup_printf("socks5://%s127.0.0.1:%u", login, port);
        g_autofree char *detail = g_strdup_printf("proxy 127.0.0.1:%u: %s", port, reason);
        Check check = make_check(CHECK_HTTP, target);

        check.proxy = proxy;
        expect(f, &check, result, *reason ? detail : "");
}

static void test_socks(void) {
        _cleanup_(closep) int closed = make_listener(AF_INET, SOCK_STREAM, -1);
        g_autofree char *refused = g_strdup_printf("http://nowhere.test:%u/", port_of(closed));
        g_autofree char *unanswered = g_strdup_printf("http://ssh.test:%u/", port_of(closed));
        g_autofree char *plain = url("http", "nowhere.test", "http", "redirect/1");
        g_autofree char *tls = url("https", "four.test", "good", "ok");
        Fixture f;

        fixture_open(&f, &options);
        expect_by_socks(&f, "u:p@", plain, OBSERVATION_OK, "");
        expect_by_socks(&f, "u:p@", tls, OBSERVATION_OK, "");
        expect_by_socks(&f, "u:p@", refused, OBSERVATION_FAILED, "the server refused the connection");
        expect_by_socks(&f, "u:p@", unanswered, OBSERVATION_FAILED,
                        "cannot reach the server, and closed the connection");
        expect_by_socks(&f, "u:x@", plain, OBSERVATION_ABSTAINED,
                        "the user or password is wrong or missing");
        expect_by_socks(&f, "", plain, OBSERVATION_ABSTAINED, "the user or password is wrong or missing");
        fixture_close(&f);
}

/* The proxy is dead, so a probe abstains if it uses it. */
static void test_proxy_of_cluster(void) {
        _cleanup_(closep) int closed = make_listener(AF_INET, SOCK_STREAM, -1);
        g_autofree char *proxy = g_strdup_printf("127.0.0.1:%u", port_of(closed));
        g_autofree char *dead = g_strdup_printf("proxy %s: connection refused", proxy);
        g_autofree char *plain = url("http", "four.test", "http", "ok"),
                        *tls = url("https", "four.test", "good", "ok");
        g_autofree char *named = url("http", "LocalHost", "http", "ok"),
                        *six = url("http", "[::1]", "http6", "ok");
        Check check = make_check(CHECK_HTTP, plain);
        Fixture f;

        fixture_open(&f, &options);
        probe_context_set_proxy(f.context, proxy);
        expect_path(&f, "ok", OBSERVATION_OK, "");
        expect_url(&f, named, OBSERVATION_OK, "");
        expect_url(&f, six, OBSERVATION_OK, "");
        expect(&f, &check, OBSERVATION_ABSTAINED, dead);
        check.bearer = (char *) "secret";
        expect(&f, &check, OBSERVATION_OK, "");
        check.target = tls;
        expect(&f, &check, OBSERVATION_ABSTAINED, dead);
        check.insecure = true;
        expect(&f, &check, OBSERVATION_OK, "");
        check = make_check(CHECK_HTTP, plain);
        check.proxy = (char *) "none";
        expect(&f, &check, OBSERVATION_OK, "");
        check = make_check(CHECK_HTTP, plain);
        check.ip = 4;
        expect(&f, &check, OBSERVATION_OK, "");
        check = make_check(CHECK_HTTP, plain);
        check.resolvers = (char *[]){ f.dns.servers, NULL };
        expect(&f, &check, OBSERVATION_OK, "");
        fixture_close(&f);
}

static char *oauth_url(const char *path) {
        return url("https", "four.test", "good", path);
}

static void expect_with_oauth(Fixture *f, Check check, const char *token_path, const char *path,
                ObservationResult result, const char *detail) {
        g_autofree char *target = url("http", "127.0.0.1", "http", path), *issuer = oauth_url(token_path);

        check.target = target;
        check.oauth_url = check.oauth_url ?: issuer;
        check.oauth_client = (char *) "app";
        check.oauth_secret = check.oauth_secret ?: (char *) "client-secret";
        expect(f, &check, result, detail);
}

#define NO_LOGIN(status) "cannot log in: status " #status " from four.test"
#define SHARED(status) \
        "another login may have ended this session: status " status \
        "; name one node in --nodes if the account has only one session"

static void turn_for(Fixture *f, usec_t usec) {
        usec_t limit = now_boottime() + usec;

        while (now_boottime() < limit)
                g_assert_cmpint(sd_event_run(f->event, 10 * USEC_PER_MSEC), >=, 0);
}

static void test_oauth(void) {
        g_autofree char *passed = g_strdup_printf(
                        WITHHELD " (after a redirect to http://four.test:%u)", helper_port(&server, "http"));
        g_autofree char *away =
                        g_strdup_printf("to/http://four.test:%u/noauth", helper_port(&server, "http"));
        g_autofree char *locked =
                        g_strdup_printf("to/http://four.test:%u/bearer/t3", helper_port(&server, "http"));
        g_autofree char *withheld = g_strdup_printf("status 401 Unauthorized; " WITHHELD
                                                    "; renew the secret, or enter the final URL (after a "
                                                    "redirect to http://four.test:%u)",
                        helper_port(&server, "http"));
        Check check = make_check(CHECK_HTTP, NULL);
        Fixture f;

        fixture_open(&f, &options);
        expect_path(&f, "no-tokens", OBSERVATION_OK, "");
        expect_with_oauth(&f, check, "token/3600/0", "bearer/t1", OBSERVATION_OK, "");
        expect_with_oauth(&f, check, "token/3600/0", "to//bearer/t2", OBSERVATION_OK, "");
        expect_with_oauth(&f, check, "token/3600/0", "to//bearer/t2", OBSERVATION_OK, "");
        expect_with_oauth(
                        &f, check, "token/3600/0", "status/404", OBSERVATION_FAILED, "status 404 Not Found");
        expect_path(&f, "n-tokens/3", OBSERVATION_OK, "");

        /* A login has just cured a refusal, so the client may be shared, and each refusal gets a login. */
        expect_with_oauth(&f, check, "token/3600/0", "bearer/t3", OBSERVATION_OK, "");
        expect_with_oauth(&f, check, "token/3600/0", "status/403", OBSERVATION_ABSTAINED,
                        SHARED("403 Forbidden"));
        expect_with_oauth(&f, check, "token/3600/0", "bearer/none", OBSERVATION_ABSTAINED,
                        SHARED("401 Unauthorized"));
        expect_path(&f, "n-tokens/5", OBSERVATION_OK, "");

        /* A redirect to a new place is worth one token. A 401 from there is not, nor is an expected one. */
        expect_with_oauth(&f, check, "token/3600/0", away, OBSERVATION_OK, passed);
        expect_with_oauth(&f, check, "token/3600/0", locked, OBSERVATION_ABSTAINED, withheld);
        check.expect_status = (char *) "401";
        expect_with_oauth(&f, check, "token/3600/0", "bearer/none", OBSERVATION_OK, "");
        expect_path(&f, "n-tokens/6", OBSERVATION_OK, "");

        /* the kept token is not for a check with another secret */
        check = make_check(CHECK_HTTP, NULL);
        check.oauth_secret = (char *) "another";
        check.all_addresses = true;
        expect_with_oauth(&f, check, "token/3600/0", "bearer/t7", OBSERVATION_OK, "");

        /* nor for one with other parameters */
        check.oauth_params = (char *[]){ (char *) "audience=a", NULL };
        expect_with_oauth(&f, check, "token/3600/0", "bearer/t8", OBSERVATION_OK, "");
        expect_path(&f, "n-tokens/8", OBSERVATION_OK, "");
        fixture_close(&f);
}

static void test_refused_token(void) {
        g_autofree char *target = url("http", "127.0.0.1", "http", "bearer/none");
        g_autofree char *issuer = url("http", "127.0.0.1", "http", "token/2/0");
        _cleanup_(observation_freep) Observation *first = NULL;
        Check check = make_check(CHECK_HTTP, target);
        Fixture f;

        check.oauth_url = issuer;
        check.oauth_client = check.oauth_secret = (char *) "app";
        check.all_addresses = true;
        fixture_open(&f, &options);
        first = observe(&f, &check);
        g_assert_cmpint(first->result, ==, OBSERVATION_ABSTAINED);
        g_assert_cmpstr(first->detail, ==,
                        "127.0.0.1: status 401 for a new OAuth token, which may not be valid yet");
        g_assert_cmpuint(first->look_again_usec, >, 0);
        turn_for(&f, usec_sub(first->look_again_usec, now_boottime()));
        expect(&f, &check, OBSERVATION_FAILED, "127.0.0.1: status 401 Unauthorized");
        fixture_close(&f);
}

/* The first wrong answer is worth a new token. It also counts if the token server has failed too. */
static void test_wrong_answer_to_a_token(void) {
        static const char *const issuers[] = { "token/3600/0", "last-token/3600" };
        const Check check = make_check(CHECK_HTTP, NULL);

        for (size_t i = 0; i < G_N_ELEMENTS(issuers); i++) {
                Fixture f;

                fixture_open(&f, &options);
                expect_path(&f, "no-tokens", OBSERVATION_OK, "");
                expect_with_oauth(&f, check, issuers[i], "ok", OBSERVATION_OK, "");
                for (unsigned j = 0; j < 2; j++) {
                        expect_with_oauth(&f, check, issuers[i], "status/404", OBSERVATION_FAILED,
                                        "status 404 Not Found");
                        expect_with_oauth(&f, check, issuers[i], "ok", OBSERVATION_OK, "");
                }
                expect_path(&f, "n-tokens/2", OBSERVATION_OK, "");
                fixture_close(&f);
        }
}

static void test_pause_of_token_server(void) {
        g_autofree char *issuer = oauth_url("last-token/3600");
        Check check = make_check(CHECK_HTTP, NULL);
        Fixture f;

        check.oauth_url = issuer;
        fixture_open(&f, &options);
        expect_path(&f, "no-tokens", OBSERVATION_OK, "");
        expect_with_oauth(&f, check, "last-token/3600", "ok", OBSERVATION_OK, "");
        f.is_check_down = true;
        for (unsigned i = 0; i < 3; i++)
                expect_with_oauth(&f, check, "last-token/3600", "status/401", OBSERVATION_FAILED,
                                NO_LOGIN(503));
        expect_path(&f, "n-tokens/2", OBSERVATION_OK, "");

        probe_context_outdate(f.context, &check);
        expect_with_oauth(&f, check, "last-token/3600", "status/401", OBSERVATION_FAILED, NO_LOGIN(503));
        check.revision++;
        expect_with_oauth(&f, check, "last-token/3600", "status/401", OBSERVATION_FAILED, NO_LOGIN(503));
        expect_path(&f, "n-tokens/4", OBSERVATION_OK, "");
        fixture_close(&f);
}

static void test_token_form(void) {
        const TokenClient client = { .id = "app",
                .secret = "s",
                .params = (char *[]){ (char *) "resource=https://a/?b=c&d", (char *) "resource=e",
                                (char *) "f&g=h", NULL } };
        _cleanup_(http_request_freep) HttpRequest *request =
                        token_http_request_new(&client, /* uses_basic= */ true);

        g_assert_cmpstr(request->body, ==,
                        "grant_type=client_credentials&resource=https%3A%2F%2Fa%2F%3Fb%3Dc%26d&resource=e&f%"
                        "26g=h");
}

static void test_missing_credential(void) {
        g_autofree char *target = url("http", "127.0.0.1", "http", "ok"), *mark = credential_mark("none");
        _cleanup_(observation_freep) Observation *observation = NULL;
        Check check = make_check(CHECK_HTTP, target);
        Fixture f;

        check.bearer = mark;
        fixture_open(&f, &options);
        observation = observe(&f, &check);
        g_assert_cmpstr(observation->detail, ==, "the credential \"none\" is missing on this node");
        g_assert_cmpint(observation->reason->kind, ==, REASON_NO_CREDENTIAL);
        g_assert_cmpstr(observation->reason->subject, ==, "none");
        fixture_close(&f);
}

static void test_oauth_failures(void) {
        g_autofree char *foreign = url("https", "four.test", "foreign", "token/3600/0");
        Check check = make_check(CHECK_HTTP, NULL);
        Fixture f;

        fixture_open(&f, &options);
        expect_with_oauth(&f, check, "status/503", "ok", OBSERVATION_FAILED, NO_LOGIN(503));
        expect_with_oauth(&f, check, "to//token/3600/0", "ok", OBSERVATION_ABSTAINED,
                        "no OAuth token: status 307: check --oauth-url");
        expect_with_oauth(&f, check, "raw/HTTP/1.1%20400%20%0A%0A%7B%22error%22:%22client-secret%22%7D",
                        "ok", OBSERVATION_ABSTAINED, "no OAuth token: status 400: ***");

        check.invert = check.insecure = true; /* both are only about the target */
        check.oauth_url = foreign;
        expect_with_oauth(&f, check, "", "ok", OBSERVATION_ABSTAINED,
                        "cannot log in: TLS: certificate issuer is not trusted: \"stranger\"; the server "
                        "may omit an intermediate certificate (four.test)");

        check = make_check(CHECK_HTTP, NULL);
        probe_context_set_proxy(f.context, "http://127.0.0.1:1"); /* which the target does not use */
        expect_with_oauth(&f, check, "token/3600/0", "ok", OBSERVATION_ABSTAINED,
                        "no OAuth token: proxy 127.0.0.1:1: connection refused");
        check.proxy = (char *) "none";
        expect_with_oauth(&f, check, "token/3600/0", "ok", OBSERVATION_OK, "");
        fixture_close(&f);
}

static void test_oauth_basic(void) {
        Check check = make_check(CHECK_HTTP, NULL);
        Fixture f;

        fixture_open(&f, &options);
        expect_path(&f, "no-tokens", OBSERVATION_OK, "");
        check.oauth_secret = (char *) "wrong+secret";
        for (unsigned i = 0; i < 3; i++) /* only the first probe asks */
                expect_with_oauth(&f, check, "basic-token", "ok", OBSERVATION_ABSTAINED,
                                "no OAuth token: status 401: invalid_client: none; with the secret in basic "
                                "authentication: status 401: invalid_client: Basic ***");
        check.oauth_secret = (char *) "a+b:c d";
        expect_with_oauth(&f, check, "basic-token", "bearer/t4", OBSERVATION_OK, "");
        /* the next token takes one request */
        expect_with_oauth(&f, check, "basic-token", "bearer/t5", OBSERVATION_OK, "");
        fixture_close(&f);
}

static void test_token_outlasts_its_server(void) {
        const Check check = make_check(CHECK_HTTP, NULL);
        Fixture f;

        fixture_open(&f, &options);
        expect_path(&f, "no-tokens", OBSERVATION_OK, "");
        expect_with_oauth(&f, check, "last-token/8", "bearer/t1", OBSERVATION_OK, "");
        expect_with_oauth(&f, check, "last-token/8", "bearer/none", OBSERVATION_FAILED, NO_LOGIN(503));
        expect_with_oauth(&f, check, "last-token/8", "bearer/t1", OBSERVATION_OK, "");

        turn_for(&f, 4 * USEC_PER_SEC);
        expect_with_oauth(&f, check, "last-token/8", "status/503", OBSERVATION_FAILED,
                        "status 503 Service Unavailable");
        turn_for(&f, 4 * USEC_PER_SEC);
        expect_path(&f, "n-tokens/2", OBSERVATION_OK, "");
        expect_with_oauth(&f, check, "last-token/8", "bearer/t1", OBSERVATION_FAILED, NO_LOGIN(503));
        fixture_close(&f);
}

static void test_target_fails_with_its_token_server(void) {
        Check check = make_check(CHECK_HTTP, NULL);
        Fixture f;

        fixture_open(&f, &options);
        check.timeout = USEC_PER_SEC;
        expect_with_oauth(
                        &f, check, "status/429", "ok", OBSERVATION_ABSTAINED, "no OAuth token: status 429");
        expect_with_oauth(&f, check, "status/429", "status/503", OBSERVATION_FAILED,
                        "status 503 Service Unavailable");
        expect_with_oauth(&f, check, "status/429", "mute", OBSERVATION_FAILED, "timeout after 1s");

        /* any other answer may be one to a stranger, and a redirect may lead to the token server */
        expect_with_oauth(
                        &f, check, "status/429", "ok", OBSERVATION_ABSTAINED, "no OAuth token: status 429");
        expect_with_oauth(&f, check, "status/429", "status/404", OBSERVATION_ABSTAINED,
                        "no OAuth token: status 429");
        expect_with_oauth(&f, check, "status/429", "to//status/503", OBSERVATION_ABSTAINED,
                        "no OAuth token: status 429");

        /* a wrong secret is no outage, so the target is left alone */
        for (unsigned i = 0; i < 2; i++)
                expect_with_oauth(&f, check, "to//token/3600/0", "status/503", OBSERVATION_ABSTAINED,
                                "no OAuth token: status 307: check --oauth-url");
        fixture_close(&f);
}

/* Each failed request is one vote of each check, so a single one cannot fail a round as well. */
static void test_one_failure_of_token_server(void) {
        Check check = make_check(CHECK_HTTP, NULL), other = check;
        Fixture f;

        other.id = (char *) "other";
        fixture_open(&f, &options);
        expect_path(&f, "no-tokens", OBSERVATION_OK, "");
        expect_with_oauth(&f, check, "second-token/500", "ok", OBSERVATION_FAILED, NO_LOGIN(500));
        expect_with_oauth(&f, other, "second-token/500", "ok", OBSERVATION_FAILED, NO_LOGIN(500));
        expect_path(&f, "n-tokens/1", OBSERVATION_OK, "");
        expect_with_oauth(&f, other, "second-token/500", "ok", OBSERVATION_OK, "");
        expect_with_oauth(&f, check, "second-token/500", "ok", OBSERVATION_OK, "");
        expect_path(&f, "n-tokens/2", OBSERVATION_OK, "");
        fixture_close(&f);
}

static void test_slow_token_server(void) {
        Check check = make_check(CHECK_HTTP, NULL);
        Fixture f;

        fixture_open(&f, &options);
        check.slower_than = 900 * USEC_PER_MSEC;
        expect_with_oauth(&f, check, "token/3600/1", "ok", OBSERVATION_OK, "");

        check.slower_than = 0;
        check.timeout = 2 * USEC_PER_SEC;
        expect_with_oauth(&f, check, "token/3600/0.3", "mute", OBSERVATION_ABSTAINED,
                        "timeout after 2s, but getting the OAuth token took part of that time");
        check.timeout = 300 * USEC_PER_MSEC;
        expect_with_oauth(&f, check, "token/3600/0.3", "mute", OBSERVATION_FAILED, "timeout after 300ms");
        expect_with_oauth(&f, check, "mute", "ok", OBSERVATION_FAILED,
                        "cannot log in: timeout after 300ms (four.test)");
        /* the same request counts only once */
        expect_with_oauth(&f, check, "mute", "ok", OBSERVATION_ABSTAINED,
                        "no OAuth token: the token server does not answer");
        fixture_close(&f);
}

static void test_cache_of_proxy(void) {
        g_autofree char *proxy = g_strdup_printf("127.0.0.1:%u", helper_port(&server, "http"));
        g_autofree char *target = url("http", "four.test", "http", "cache");
        Check check = make_check(CHECK_HTTP, target);
        Fixture f;

        fixture_open(&f, &options);
        check.body_match = (char *) "<>";
        expect(&f, &check, OBSERVATION_OK, "");
        check.proxy = proxy;
        check.body_match = (char *) "<no-cache>";
        expect(&f, &check, OBSERVATION_OK, "");
        check.headers = (char *[]){ (char *) "cache-control: max-age=5", NULL };
        check.body_match = (char *) "no-cache>";
        expect(&f, &check, OBSERVATION_OK, "");
        fixture_close(&f);
}

/* The proxy forwards requests, and refuses tunnels. */
static void test_headers_and_proxy(void) {
        g_autofree char *proxy = g_strdup_printf("127.0.0.1:%u", helper_port(&server, "http"));
        g_autofree char *refusal = g_strdup_printf("proxy %s: status 403 No Tunnel", proxy);
        Check check = make_check(CHECK_HTTP, "http://four.test:1/cache");
        Fixture f;

        fixture_open(&f, &options);
        check.proxy = proxy;
        check.headers = (char *[]){ (char *) "Host: Four.test:1", NULL };
        expect(&f, &check, OBSERVATION_OK, "");
        check.headers = (char *[]){ (char *) "host: shop.test", NULL };
        expect(&f, &check, OBSERVATION_ABSTAINED, refusal);
        check.headers = (char *[]){ (char *) "Upgrade: websocket", NULL };
        expect(&f, &check, OBSERVATION_ABSTAINED, refusal);
        check.headers = NULL;
        check.secret_headers = (char *) "X-Key: 1\nUpgrade: websocket";
        expect(&f, &check, OBSERVATION_ABSTAINED, refusal);
        fixture_close(&f);
}

/* The check accepts every status of the target. */
static void test_pages_of_proxy(void) {
        g_autofree char *proxy = g_strdup_printf("127.0.0.1:%u", helper_port(&server, "http"));
        Check check = make_check(CHECK_HTTP, "");
        Fixture f;

        fixture_open(&f, &options);
        check.proxy = proxy;
        check.expect_status = (char *) "200-599";
        expect_bytes(&f, &check, "raw", "HTTP/1.1 503\r\n\r\n", OBSERVATION_OK, "");
        expect_bytes(&f, &check, "raw", "HTTP/1.1 502\r\nProxy-Status: a; error=connection_refused\r\n\r\n",
                        OBSERVATION_FAILED, "proxy *: status 502 *");
        expect_bytes(&f, &check, "raw", "HTTP/1.1 302\r\nX-Squid-Error: 403\r\nLocation: /ok\r\n\r\n",
                        OBSERVATION_ABSTAINED, "proxy *: status 302 *");
        expect_bytes(&f, &check, "raw", "", OBSERVATION_ABSTAINED,
                        "proxy *: the proxy or the target closed *");
        fixture_close(&f);
}

static void test_own_name_and_proxy(void) {
        g_autofree char *hosts = g_build_filename(folder, "hosts", NULL);

        g_assert_true(g_file_set_contents(hosts, "127.0.1.1 alpha\n192.0.2.2 bravo\n", -1, NULL));
        g_assert_true(proxy_changes_meaning("http://alpha:8080/", hosts));
        g_assert_false(proxy_changes_meaning("http://bravo:8080/", hosts));
        g_assert_cmpint(g_unlink(hosts), ==, 0);
}

static void test_last_response(void) {
        g_autofree char *plain = url("http", "127.0.0.1", "http", "ok");
        g_autofree char *path = g_strconcat("to/", plain, NULL);
        g_autofree char *redirects = url("https", "127.0.0.1", "good", path);
        g_autofree char *secure = url("https", "127.0.0.1", "good", "ok");
        Fixture f;

        fixture_open(&f, &options);
        for (int is_secure = 0; is_secure <= 1; is_secure++) {
                const Check check = make_check(CHECK_HTTP, is_secure ? secure : redirects);
                _cleanup_(observation_freep) Observation *o = observe(&f, &check);

                g_assert_cmpuint(o->http_status, ==, 200);
                g_assert_cmpuint(o->http_version, ==, 11);
                g_assert_cmpint(o->http_over_tls, ==, is_secure);
        }
        fixture_close(&f);
}

static void test_user(void) {
        g_autofree char *bare = g_strdup_printf(
                        "http://us%%20er:p@ss@127.0.0.1:%u/auth", helper_port(&server, "http"));
        g_autofree char *target = g_strdup_printf(
                        "http://us%%20er:p%%40ss@127.0.0.1:%u/auth", helper_port(&server, "http"));
        g_autofree char *wrong =
                        g_strdup_printf("http://u:secret@127.0.0.1:%u/auth", helper_port(&server, "http"));
        g_autofree char *moved = g_strdup_printf(
                        "http://us%%20er:p%%40ss@127.0.0.1:%u/to//auth", helper_port(&server, "http"));
        g_autofree char *leak = g_strdup_printf("http://u:secret@127.0.0.1:%u/to/http://four.test:%u/noauth",
                        helper_port(&server, "http"), helper_port(&server, "http"));
        g_autofree char *away = g_strdup_printf("http://u:secret@127.0.0.1:%u/to/http://four.test:%u/auth",
                        helper_port(&server, "http"), helper_port(&server, "http"));
        g_autofree char *withheld = g_strdup_printf(
                        "status 401 Unauthorized; the check's secrets do not follow a redirect to another "
                        "server; renew the secret, or enter the final URL (after a redirect to "
                        "http://four.test:%u)",
                        helper_port(&server, "http"));
        const Check leaking = make_check(CHECK_HTTP, leak);
        Fixture f;

        fixture_open(&f, &options);
        expect_url(&f, target, OBSERVATION_OK, "");
        expect_url(&f, bare, OBSERVATION_OK, "");
        expect_url(&f, wrong, OBSERVATION_FAILED, "status 401 Unauthorized");
        expect_url(&f, moved, OBSERVATION_OK, "");
        expect_like(&f, &leaking, OBSERVATION_OK, WITHHELD " (after *");
        expect_url(&f, away, OBSERVATION_ABSTAINED, withheld);
        fixture_close(&f);
}

/* The new place answers 200 without the login, as a login page does. */
static void test_moved_with_secret(void) {
        static const char *const advice =
                        WITHHELD "; enter the final URL (after a redirect to http://four.test:*)";
        g_autofree char *target = url("http", "127.0.0.1", "http", "moved/health");
        g_autofree char *with_query = g_strconcat(target, "?full", NULL);
        Check check = make_check(CHECK_HTTP, target);
        Fixture f;

        fixture_open(&f, &options);
        expect_like(&f, &check, OBSERVATION_OK, "redirected to http://four.test:*, where any page passes");
        check.bearer = (char *) "secret";
        expect_like(&f, &check, OBSERVATION_ABSTAINED, advice);
        check.headers = (char *[]){ (char *) "X-Append: /", NULL };
        expect_like(&f, &check, OBSERVATION_ABSTAINED, advice);
        check.headers = (char *[]){ (char *) "X-Append: ?signature=1", NULL };
        expect_like(&f, &check, OBSERVATION_ABSTAINED, "this may be a login page; *");
        check.body_regex = (char *) "Cart"; /* the redirect is permanent */
        expect_like(&f, &check, OBSERVATION_ABSTAINED, "*, or enter the final URL *");
        check.body_regex = (char *) "^$";
        expect_like(&f, &check, OBSERVATION_OK, WITHHELD " (after a redirect to http://four.test:*)");
        check.headers = NULL;
        check.target = with_query;
        expect_like(&f, &check, OBSERVATION_ABSTAINED, advice);
        fixture_close(&f);
}

static void test_repeated_secret(void) {
        g_autofree char *proxy = g_strdup_printf("127.0.0.1:%u", helper_port(&server, "http"));
        Check check = make_check(CHECK_HTTP, "");
        Fixture f;

        fixture_open(&f, &options);
        check.bearer = (char *) "hush";
        check.body_match = (char *) "hello";
        expect_bytes(&f, &check, "raw", "HTTP/1.1 401 hush\r\n\r\n", OBSERVATION_FAILED,
                        "status 401 Unauthorized");
        expect_bytes(&f, &check, "raw", OK_HEAD "Content-Encoding: gzip\r\n\r\nhello", OBSERVATION_FAILED,
                        "cannot decompress the body");
        check.proxy = proxy;
        expect_bytes(&f, &check, "raw", "HTTP/1.1 403 hush\r\nX-Squid-Error: 1\r\n\r\n",
                        OBSERVATION_ABSTAINED, "proxy *: status 403 Forbidden");
        expect_bytes(&f, &check, "raw", "HTTP/1.1 599 hush\r\nX-Squid-Error: 1\r\n\r\n", OBSERVATION_FAILED,
                        "proxy *: status 599");
        fixture_close(&f);
}

static void test_earliest_certificate(void) {
        static const char *const ways[][2] = { { "good", "expired" }, { "expired", "good" } };
        Fixture f;

        fixture_open(&f, &options);
        for (size_t i = 0; i < G_N_ELEMENTS(ways); i++) {
                g_autofree char *site = url("https", "127.0.0.1", ways[i][1], "ok");
                g_autofree char *path = g_strconcat("to/", site, NULL);
                g_autofree char *target = url("https", "127.0.0.1", ways[i][0], path);
                _cleanup_(observation_freep) Observation *o = NULL;
                Check check = make_check(CHECK_HTTP, target);

                check.insecure = true;
                o = observe(&f, &check);
                g_assert_cmpint(o->result, ==, OBSERVATION_OK);
                g_assert_cmpuint(o->certificate_end, >, 0);
                g_assert_cmpuint(o->certificate_end, <, (usec_t) g_get_real_time());
        }
        fixture_close(&f);
}

static void test_tls(void) {
        static const struct {
                const char *host;
                const char *socket;
                ObservationResult result;
                const char *detail;
        } cases[] = {
                { "127.0.0.1", "good", OBSERVATION_OK, "" },
                { "four.test", "good", OBSERVATION_OK, "" },
                { "localhost", "good", OBSERVATION_FAILED,
                                "TLS: certificate is not valid for localhost; it is for four.test" },
                { "127.0.0.1", "expired", OBSERVATION_FAILED, "TLS: certificate has expired" },
                { "127.0.0.1", "foreign", OBSERVATION_FAILED,
                                "TLS: certificate issuer is not trusted: \"stranger\"; the server may omit "
                                "an intermediate certificate" },
                { "127.0.0.1", "cbc", OBSERVATION_OK, "" },
                { "127.0.0.1", "other", OBSERVATION_FAILED,
                                "TLS: certificate is not valid for 127.0.0.1; it is for elsewhere.test" },
        };
        Fixture f;

        fixture_open(&f, &options);
        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *target = url("https", cases[i].host, cases[i].socket, "ok");
                Check check = make_check(CHECK_HTTP, target);
                _cleanup_(observation_freep) Observation *o = observe(&f, &check);

                g_assert_cmpstr(o->detail, ==, cases[i].detail);
                g_assert_cmpint(o->result, ==, cases[i].result);
                g_assert_cmpuint(o->tls, >, 0);
        }
        fixture_close(&f);
}

/* A server that speaks nothing newer than TLS 1.1 ends in a sentence about TLS. */
static void test_tls_refused(void) {
        static const char *const sockets[] = { "old" };
        Fixture f;

        fixture_open(&f, &options);
        for (size_t i = 0; i < G_N_ELEMENTS(sockets); i++) {
                g_autofree char *target = url("https", "127.0.0.1", sockets[i], "ok");
                Check check = make_check(CHECK_HTTP, target);
                _cleanup_(observation_freep) Observation *o = observe(&f, &check);

                g_test_message("%s", o->detail);
                g_assert_cmpint(o->result, ==, OBSERVATION_FAILED);
                g_assert_true(g_str_has_prefix(o->detail, "TLS: "));
        }
        fixture_close(&f);
}

/* The loop must go on, whatever key or certificate a target shows. */
static void test_costly_tls(void) {
        Fixture f;

        fixture_open(&f, &options);
        for (size_t i = 0; i < G_N_ELEMENTS(evil_servers); i++) {
                g_autofree char *target = NULL;
                Check check;
                Evil evil;

                evil_start(&evil, evil_servers + i, /* is_mail= */ false);
                target = g_strdup_printf("https://127.0.0.1:%u/", evil.port);
                check = make_check(CHECK_HTTP, target);
                {
                        _cleanup_(observation_freep) Observation *o = observe(&f, &check);

                        g_test_message("%s", o->detail);
                        g_assert_cmpint(o->result, ==,
                                        evil.asks_again ? OBSERVATION_FAILED : OBSERVATION_ABSTAINED);
                        g_assert_true(g_str_has_prefix(o->detail, "TLS: "));
                }
                evil_stop(&evil);
        }
        fixture_close(&f);
}

/* Libcurl would wait for it in a loop of its own. */
static void test_another_handshake(void) {
        g_autofree char *pem = g_build_filename(folder, "good.pem", NULL), *target = NULL;
        const Evil kind = { .name = "another handshake",
                .priority = "NORMAL:-VERS-ALL:+VERS-TLS1.2",
                .pem = pem,
                .asks_again = true };
        Fixture f;
        Evil evil;

        fixture_open(&f, &options);
        evil_start(&evil, &kind, /* is_mail= */ false);
        target = g_strdup_printf("https://127.0.0.1:%u/", evil.port);
        expect_url(&f, target, OBSERVATION_ABSTAINED,
                        "TLS: the server asks for renegotiation, which quptime does not support");
        evil_stop(&evil);
        fixture_close(&f);
}

/* Nothing to measure certificates with is this node's want; a bundle that comes later is seen. */
static void test_no_bundle(void) {
        g_autofree char *path = g_build_filename(folder, "later.pem", NULL), *bundle = NULL;
        g_autofree char *target = url("https", "127.0.0.1", "good", "ok");
        g_autofree char *detail = g_strdup_printf("no trusted certificates on this node (%s)", path);
        Fixture f;

        fixture_open(&f, &(NetworkOptions){ .ca_file = path });
        expect_url(&f, target, OBSERVATION_ABSTAINED, detail);
        g_assert_true(g_file_get_contents(ca_file, &bundle, NULL, NULL));
        g_assert_true(g_file_set_contents(path, bundle, -1, NULL));
        expect_url(&f, target, OBSERVATION_OK, "");
        fixture_close(&f);
        (void) g_unlink(path);
}

/* Each probe makes a full handshake, or the server would answer 409, and notices a changed CA file. */
static void test_probed_again(void) {
        g_autofree char *path = g_build_filename(folder, "changing.pem", NULL), *bundle = NULL;
        g_autofree char *target = url("https", "127.0.0.1", "good", "new-session");
        _cleanup_(observation_freep) Observation *observation = NULL;
        const Check check = make_check(CHECK_HTTP, target);
        Authority other = authority_new("Other Root");
        Fixture f;

        g_assert_true(g_file_get_contents(ca_file, &bundle, NULL, NULL));
        g_assert_true(g_file_set_contents(path, bundle, -1, NULL));
        fixture_open(&f, &(NetworkOptions){ .ca_file = path });
        for (unsigned i = 0; i < 3; i++)
                expect(&f, &check, OBSERVATION_OK, "");

        authority_save(&other, path);
        observation = observe(&f, &check);
        g_assert_cmpint(observation->result, ==, OBSERVATION_FAILED);
        g_assert_nonnull(strstr(observation->detail, "issuer is not trusted"));
        fixture_close(&f);
        authority_done(&other);
        (void) g_unlink(path);
}

/* Two hundred targets that take the connection and then stay silent hold up nobody. */
static void test_silent_targets(void) {
        _cleanup_(closep) int silent = make_listener(AF_INET, SOCK_STREAM, 256);
        g_autofree char *target = g_strdup_printf("https://127.0.0.1:%u/", port_of(silent));
        g_autofree char *healthy = url("https", "127.0.0.1", "good", "ok");
        Check check = make_check(CHECK_HTTP, target), good = make_check(CHECK_HTTP, healthy);
        Watched watched[200];
        Fixture f;

        fixture_open(&f, &options);
        check.timeout = 30 * USEC_PER_SEC;
        for (size_t i = 0; i < G_N_ELEMENTS(watched); i++)
                watched_start(&f, &check, watched + i);
        run_for(f.event, 100 * USEC_PER_MSEC);
        for (unsigned i = 0; i < 5; i++) {
                _cleanup_(observation_freep) Observation *o = observe(&f, &good);

                g_assert_cmpint(o->result, ==, OBSERVATION_OK);
                g_assert_cmpuint(o->total, <, 5 * USEC_PER_SEC);
        }
        for (size_t i = 0; i < G_N_ELEMENTS(watched); i++) {
                g_assert_false(watched[i].done);
                watched[i].probe = probe_cancel(watched[i].probe);
        }
        fixture_close(&f);
}

static void test_cancel(void) {
        g_autofree char *plain = url("http", "four.test", "http", "redirect/2");
        g_autofree char *tls = url("https", "four.test", "good", "ok");
        Fixture f;

        fixture_open(&f, &options);
        for (unsigned turns = 0; turns < 24; turns++) { /* at each moment of its life */
                Check check = make_check(CHECK_HTTP, turns % 2 ? plain : tls);
                Watched watched;

                watched_start(&f, &check, &watched);
                for (unsigned i = 0; i < turns && !watched.done; i++)
                        (void) sd_event_run(f.event, 1000);
                if (!watched.done) {
                        watched.probe = probe_cancel(watched.probe);
                        run_for(f.event, 2000);
                        g_assert_false(watched.done);
                }
                watched_clear(&watched);
        }
        for (unsigned turns = 0; turns < 12; turns++) { /* and with all of it going down */
                Check check = make_check(CHECK_HTTP, turns % 2 ? plain : tls);
                Watched watched;

                fixture_close(&f);
                fixture_open(&f, &options);
                watched_start(&f, &check, &watched);
                for (unsigned i = 0; i < turns && !watched.done; i++)
                        (void) sd_event_run(f.event, 1000);
                if (watched.done)
                        watched_clear(&watched);
        }
        fixture_close(&f);
}

static void test_many(void) {
        g_autofree char *target = url("https", "four.test", "good", "ok");
        Check check = make_check(CHECK_HTTP, target);
        Watched watched[50];
        Fixture f;

        fixture_open(&f, &options);
        for (size_t i = 0; i < G_N_ELEMENTS(watched); i++)
                watched_start(&f, &check, watched + i);
        for (size_t i = 0; i < G_N_ELEMENTS(watched); i++) {
                run_until(f.event, &watched[i].done);
                g_assert_cmpint(watched[i].observation->result, ==, OBSERVATION_OK);
                watched_clear(watched + i);
        }
        fixture_close(&f);
}

/* Every text, cut in every way, against the plain search. */
static void test_match(void) {
        static const char *const needles[] = { "a", "aa", "aab", "abab", "abcab", "NEEDLE" };
        static const char *const hays[] = { "", "a", "aaab", "ababab", "abcabcab", "NENEEDLE", "xNEEDLx",
                "bbbb" };

        for (size_t i = 0; i < G_N_ELEMENTS(needles); i++)
                for (size_t j = 0; j < G_N_ELEMENTS(hays); j++)
                        for (size_t cut = 0; cut <= strlen(hays[j]); cut++) {
                                _cleanup_(stream_search_freep) StreamSearch *match =
                                                stream_search_new(needles[i]);
                                bool found;

                                (void) stream_search_feed(match, hays[j], cut);
                                found = stream_search_feed(match, hays[j] + cut, strlen(hays[j]) - cut);
                                g_assert_true(found == (strstr(hays[j], needles[i]) != NULL));
                        }
}

static char *in_folder(const char *name) {
        return g_build_filename(folder, name, NULL);
}

static void make_certificates(void) {
        static const char *const names[] = { "four.test", NULL }, *const others[] = { "elsewhere.test",
                NULL };
        Authority ca = authority_new("test authority"), stranger = authority_new("stranger");
        g_autofree char *good = in_folder("good.pem"), *expired = in_folder("expired.pem"),
                        *foreign = in_folder("foreign.pem"), *other = in_folder("other.pem");

        ca_file = in_folder("ca.pem");
        authority_save(&ca, ca_file);
        authority_issue(&ca, good, names, TRUE, time(NULL) + 3600);
        authority_issue(&ca, expired, names, TRUE, time(NULL) - 3600);
        authority_issue(&stranger, foreign, names, TRUE, time(NULL) + 3600);
        authority_issue(&ca, other, others, FALSE, time(NULL) + 3600);
        authority_done(&ca);
        authority_done(&stranger);
        options.ca_file = ca_file;
}

static void remove_certificates(void) {
        static const char *const files[] = { "ca.pem", "good.pem", "expired.pem", "foreign.pem",
                "other.pem" };

        for (size_t i = 0; i < G_N_ELEMENTS(files); i++) {
                g_autofree char *path = in_folder(files[i]);
                (void) g_unlink(path);
        }
        (void) g_rmdir(folder);
        g_free(folder);
        g_free(ca_file);
}

/* ---- quote_body ---- */

static void test_excerpt_text(void) {
        static const char *const cases[][3] = {
                { "application/problem+json", "{\n  \"db\": \"down\"\r\n}\n", "{ \"db\": \"down\" }" },
                { "text/html", "<title>WordPress &rsaquo; Error</title>", "WordPress › Error" },
                { "Text/HTML", "<!-- <title>x</title> --><TITLE a=b>A &amp; &#66;&#x43;\n&x;</TITLE>y",
                                "A & BC &x;" },
                { "text/html",
                                "<title> </title><style>a{}</style><svg><title>x</title></svg><h1>1 < "
                                "2</h1><a",
                                "1 < 2" },
                { "text/html", "<meta charset=latin1><title>St\xf6rung</title>", "Störung" },
                { "text/plain; charset=iso-8859-1", "St\xf6rung", "Störung" },
                { "text/plain", "St\xf6rung \x1b[31m \xe2\x80\xae <b>",
                                "St\\xf6rung \\x1b[31m \\u202e <b>" },
                { NULL, " <html><title>Oops</title>", "Oops" },
                { NULL, "\x89PNG\r\n\x1a\n", NULL },
                { "text/html", "<script>only()", NULL },
                { "text/plain", " \n", NULL },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(http_excerpt_freep) HttpExcerpt *excerpt = http_excerpt_new(cases[i][0]);
                g_autofree char *text = NULL;

                http_excerpt_feed(excerpt, cases[i][1], strlen(cases[i][1]));
                text = http_excerpt_text(excerpt);
                g_assert_cmpstr(text, ==, cases[i][2]);
        }
        g_assert_null(http_excerpt_new("application/octet-stream"));
        g_assert_null(http_excerpt_new("image/svg+xml"));
}

/* The vote and its reason are those without the option. Returns the excerpt. */
static char *excerpt_of(Fixture *f, Check check, const char *path) {
        g_autofree char *target = url("http", "127.0.0.1", "http", path);
        _cleanup_(observation_freep) Observation *plain = NULL, *quoting = NULL;

        check.target = target;
        plain = observe(f, &check);
        check.quote_body = true;
        quoting = observe(f, &check);
        g_assert_null(plain->excerpt);
        g_assert_cmpint(quoting->result, ==, plain->result);
        g_assert_cmpstr(quoting->detail, ==, plain->detail);
        return TAKE_PTR(quoting->excerpt);
}

static void expect_excerpt(Fixture *f, Check check, const char *path, const char *wanted) {
        g_autofree char *excerpt = excerpt_of(f, check, path);

        /* On a busy machine, the body may come too late. */
        for (unsigned i = 0; wanted && !excerpt && i < 100; i++)
                excerpt = excerpt_of(f, check, path);
        g_assert_cmpstr(excerpt, ==, wanted);
}

#define BUSY "HTTP/1.1%20503%20Busy%0d%0a"
#define OOPS "%0d%0aoops"

static void test_quote_body(void) {
        g_autofree char *start = g_strnfill(EXCERPT_MAX_BYTES - strlen("…"), 'x'),
                        *cut = g_strconcat(start, "…", NULL);
        const Check check = make_check(CHECK_HTTP, NULL);
        Check matching = check, secret = check, inverted = check;
        Fixture f;

        matching.body_match = (char *) "healthy";
        secret.bearer = (char *) "secret";
        inverted.invert = true;
        fixture_open(&f, &options);
        expect_excerpt(&f, check, "raw/" BUSY OOPS, "oops");
        expect_excerpt(&f, check, "open/" BUSY "Content-Length:%2099%0d%0a" OOPS, "oops");
        expect_excerpt(&f, check, "raw/" BUSY "Content-Length:%2099%0d%0a" OOPS, "oops");
        expect_excerpt(&f, check, "error/gzip", "no database");
        expect_excerpt(&f, check, "error/slow", cut);
        expect_excerpt(&f, check, "error/endless", cut);
        expect_excerpt(&f, check, "to//error/gzip", "no database");
        expect_excerpt(&f, matching, "ok", "hello world");

        expect_excerpt(&f, check, "ok", NULL);
        expect_excerpt(&f, check, "error/hollow", NULL);
        expect_excerpt(&f, check, "raw/" BUSY "%0d%0aa%00b", NULL);
        expect_excerpt(&f, check, "raw/" BUSY "Content-Encoding:%20gzip%0d%0a" OOPS, NULL);
        expect_excerpt(&f, check, "raw/" BUSY "Content-Encoding:%20gzip,gzip%0d%0a" OOPS, NULL);
        expect_excerpt(&f, secret, "raw/" BUSY OOPS, NULL);
        expect_excerpt(&f, inverted, "raw/" BUSY OOPS, NULL);
        fixture_close(&f);
}

int main(int argc, char **argv) {
        int r;

        g_test_init(&argc, &argv, NULL);
        folder = g_dir_make_tmp("http-XXXXXX", NULL);
        make_certificates();
        helper_start(&server, (const char *const[]){ "/usr/bin/python3", SERVER, folder, NULL });

        g_test_add_func("/probes/http/ok", test_ok);
        g_test_add_func("/probes/http/pace", test_pace);
        g_test_add_func("/probes/http/status", test_status);
        g_test_add_func("/probes/http/redirects", test_redirects);
        g_test_add_func("/probes/http/body", test_body);
        g_test_add_func("/probes/http/timeouts", test_timeouts);
        g_test_add_func("/probes/http/broken", test_broken);
        g_test_add_func("/probes/http/framing", test_framing);
        g_test_add_func("/probes/http/late-body", test_late_body);
        g_test_add_func("/probes/http/missing-body", test_missing_body);
        g_test_add_func("/probes/http/streams", test_streams);
        g_test_add_func("/probes/http/compression", test_compression);
        g_test_add_func("/probes/http/time-of-repeat", test_time_of_repeat);
        g_test_add_func("/probes/http/cookies", test_cookies);
        g_test_add_func("/probes/http/socks", test_socks);
        g_test_add_func("/probes/http/earliest-certificate", test_earliest_certificate);
        g_test_add_func("/probes/http/cache-of-proxy", test_cache_of_proxy);
        g_test_add_func("/probes/http/headers-and-proxy", test_headers_and_proxy);
        g_test_add_func("/probes/http/pages-of-proxy", test_pages_of_proxy);
        g_test_add_func("/probes/http/own-name-and-proxy", test_own_name_and_proxy);
        g_test_add_func("/probes/http/last-response", test_last_response);
        g_test_add_func("/probes/http/proxy-of-cluster", test_proxy_of_cluster);
        g_test_add_func("/probes/http/user", test_user);
        g_test_add_func("/probes/http/oauth", test_oauth);
        g_test_add_func("/probes/http/refused-token", test_refused_token);
        g_test_add_func("/probes/http/wrong-answer-to-a-token", test_wrong_answer_to_a_token);
        g_test_add_func("/probes/http/pause-of-token-server", test_pause_of_token_server);
        g_test_add_func("/probes/http/token-form", test_token_form);
        g_test_add_func("/probes/http/oauth-failures", test_oauth_failures);
        g_test_add_func("/probes/http/oauth-basic", test_oauth_basic);
        g_test_add_func("/probes/http/token-outlasts-its-server", test_token_outlasts_its_server);
        g_test_add_func("/probes/http/target-fails-with-its-token-server",
                        test_target_fails_with_its_token_server);
        g_test_add_func("/probes/http/one-failure-of-token-server", test_one_failure_of_token_server);
        g_test_add_func("/probes/http/slow-token-server", test_slow_token_server);
        g_test_add_func("/probes/http/moved-with-secret", test_moved_with_secret);
        g_test_add_func("/probes/http/repeated-secret", test_repeated_secret);
        g_test_add_func("/probes/http/tls", test_tls);
        g_test_add_func("/probes/http/tls-refused", test_tls_refused);
        g_test_add_func("/probes/http/costly-tls", test_costly_tls);
        g_test_add_func("/probes/http/another-handshake", test_another_handshake);
        g_test_add_func("/probes/http/no-bundle", test_no_bundle);
        g_test_add_func("/probes/http/probed-again", test_probed_again);
        g_test_add_func("/probes/http/silent-targets", test_silent_targets);
        g_test_add_func("/probes/http/excerpt-text", test_excerpt_text);
        g_test_add_func("/probes/http/challenges", test_challenges);
        g_test_add_func("/probes/http/unreadable-header", test_unreadable_header);
        g_test_add_func("/probes/http/pace-of-failures", test_pace_of_failures);
        g_test_add_func("/probes/http/stall", test_stall);
        g_test_add_func("/probes/http/without-login", test_without_login);
        g_test_add_func("/probes/http/entities", test_entities);
        g_test_add_func("/probes/http/quote-body", test_quote_body);
        g_test_add_func("/probes/http/cancel", test_cancel);
        g_test_add_func("/probes/http/many", test_many);
        g_test_add_func("/probes/http/match", test_match);
        g_test_add_func("/probes/http/missing-credential", test_missing_credential);
        r = g_test_run();

        helper_stop(&server);
        remove_certificates();
        return r;
}
