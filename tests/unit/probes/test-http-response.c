/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <errno.h>
#include <time.h>

#include "base/limits.h"
#include "net/http-url.h"
#include "probes/http-charset.h"
#include "probes/http-digest.h"
#include "probes/http-response.h"
#include "wire/scan.h"

static size_t kept_bytes;

static void assert_body(const Check *check, const char *body, ResponseVerdict verdict, const char *pattern) {
        const size_t before = kept_bytes;
        HttpResponse *response = http_response_new(check, &kept_bytes);
        g_autofree char *detail = NULL;
        clock_t began = clock();
        bool whole;

        g_assert_true(http_response_header(response, "HTTP/1.1 200\n", strlen("HTTP/1.1 200\n")));
        g_assert_true(http_response_header(response, "\r\n", 2));
        whole = http_response_body(response, body, strlen(body));
        g_assert_cmpint(http_response_judge(response, whole, &detail), ==, verdict);
        if (strlen(body) > 1000)
                g_test_message("%s: %ld ms", check->body_regex ?: "JSON", (long) (clock() - began) / 1000);
        if (!g_pattern_match_simple(pattern, detail ?: ""))
                g_error("\"%s\" is not \"%s\"", detail, pattern);
        (void) http_response_free(response);
        g_assert_cmpuint(kept_bytes, ==, before);
}

static void assert_json(const char *expectation, const char *body, const char *detail) {
        assert_body(&(Check){ .json = (char *[]){ (char *) expectation, NULL } }, body,
                        *detail ? RESPONSE_FAILED : RESPONSE_OK, detail);
}

static void assert_regex(const char *regex, const char *body, ResponseVerdict verdict) {
        assert_body(&(Check){ .body_regex = (char *) regex }, body, verdict, "*");
}

static void test_json(void) {
        assert_json("$.a\\.b[1].c=é=", "{\"a.b\":[0,{\"\\u0063\":\"\\u00e9=\"}]}", "");
        assert_json(".[10]=null", "[0,1,2,3,4,5,6,7,8,9,null]", "");
        assert_json(".=ok", "\xef\xbb\xbf\"ok\"\n", "");
        assert_json("a=", "{\"a\":\"\"}", "");
        assert_json("a=1", "{\"a\":1,\"b\":\"\xf6\"}", "");
        assert_json("a=[]", "{\"a\": [] }", "");
        assert_json("a=1", "{\"a\":1.0}", "");
        assert_json("a=1", "{\"a\":\"1\"}", "");
        assert_json("a=\"1\"", "{\"a\":1}", "JSON a is 1, expected \"1\"");
        assert_json("a=9007199254740993", "{\"a\":9007199254740992}", "JSON a is *");
        assert_json("a=ok", "{\"a\":0.0}", "JSON a is *");
        assert_json("a=ok", "{\"b\":{\"a\":\"ok\"}}", "JSON has no a");
        assert_json("a.b=ok", "{\"a\":\"ok\"}", "JSON has no a.b");
        assert_json("a=ok", "{\"a\":\"ok\"", "body is not valid JSON: *");
        assert_json("a=ok", "", "body is not valid JSON: *");

        /* valid, although the nodes reject it from each other */
        assert_json("a=18446744073709551616", "{\"a\":18446744073709551616}", "");
        assert_json("a=1", "{\"\\u0000\":\"\\ud83d\",\"b\":\"\\uffff\uffff\",\"a\":1}", "");
        assert_json("a=\ufffd\ufffdA\ufffd😀", "{\"a\":\"\\u0000\\ud83d\\u0041\\ude00\\ud83d\\ude00\"}", "");
        assert_json("a=ok", "{\"a\":\"ok\\u0000\"}", "JSON a is *");
}

static void test_json_limits(void) {
        g_autofree char *deep = g_strnfill(BODY_MATCH_WINDOW_BYTES, '[');
        g_autoptr(GString) wide = g_string_new("[10");

        assert_body(&(Check){ .json = (char *[]){ (char *) "a=1", NULL } }, deep, RESPONSE_UNABLE,
                        "JSON body is deeper than 256 levels*");
        assert_body(&(Check){ .json_comparisons = (char *[]){ (char *) "a>1", NULL } }, deep,
                        RESPONSE_UNABLE, "JSON body is deeper than 256 levels*");
        memset(deep + SCAN_FOREIGN_DEPTH_MAX, ']', SCAN_FOREIGN_DEPTH_MAX);
        deep[(size_t) 2 * SCAN_FOREIGN_DEPTH_MAX] = 0;
        assert_json("a=1", deep, "JSON has no a");
        while (wide->len < BODY_MATCH_WINDOW_BYTES - 1)
                g_string_append(wide, ",0");
        assert_json("[0]=10", g_string_append_c(wide, ']')->str, "");
        assert_body(&(Check){ .json = (char *[]){ (char *) "[0]=10", NULL } },
                        g_string_append_c(wide, ' ')->str, RESPONSE_UNABLE,
                        "JSON body is larger than 1 MiB*");
}

static void test_regex(void) {
        g_autofree char *letters = g_strnfill(BODY_MATCH_WINDOW_BYTES, 'a');

        assert_regex("(?i)^OK$", "\xff\r\nok\r\nmore", RESPONSE_OK);
        assert_regex("^ok$", "not ok", RESPONSE_FAILED);
        letters[BODY_MATCH_WINDOW_BYTES - 1] = '!';
        assert_regex("[!?]$", letters, RESPONSE_OK);
        assert_regex("(a+)+$", letters, RESPONSE_UNABLE);   /* exponential */
        assert_regex("a*+[bc]", letters, RESPONSE_UNABLE);  /* quadratic, without backtracking */
        assert_regex("^(a|b)*$", letters, RESPONSE_UNABLE); /* memory */
}

static void test_memory_of_all(void) {
        kept_bytes = BODIES_KEPT_MAX_BYTES - 2;
        assert_regex("ok", "ok", RESPONSE_OK);
        assert_regex("ok", "ok!", RESPONSE_UNABLE);
        assert_regex("\\xff", "ok", RESPONSE_UNABLE); /* the body is kept twice */
        kept_bytes = 0;
}

#define BYTES(text) text, sizeof(text) - 1

static void test_charsets(void) {
        static const struct {
                const char *type;
                const char *bytes;
                size_t size;
                const char *text;
        } cases[] = {
                { "text/plain; Charset=\"ISO-8859-1\"", BYTES("\xfc\x80 \xdf\x93"), "ü€ ß“" },
                { "text/html; charset=iso-8859-1", BYTES("Grüße"), "Grüße" },
                { "text/html; charset=gb2312", BYTES("\xbb\xb6\xd3\xad\xff"), "欢迎\xef\xbf\xbd" },
                { "text/html; charset=Shift_JIS", BYTES("\x93\xfa\\"), "日\\" },
                { "text/html; charset=iso-2022-jp", BYTES("\x1b$BF|\x1b(B"), "日" },
                { "application/json; charset=utf-16", BYTES("o\0k\0"), "ok" },
                { "text/plain; charset=koi8-r", BYTES("\xfe\xff\0o\0k"), "ok" },
                { "text/html", BYTES("\xe0<!-- <meta charset=gbk> --><META charset='windows-1251'>"),
                                "а<!-- <meta charset=gbk> --><META charset='windows-1251'>" },
                { NULL, BYTES("<meta content=\"text/html; charset=euc-kr\">\xc7\xd1"),
                                "<meta content=\"text/html; charset=euc-kr\">한" },
                { "text/xml", BYTES("<?xml encoding=\"latin2\"?>\xb3"), "<?xml encoding=\"latin2\"?>ł" },
                { "text/html; charset=utf-8", BYTES("<meta charset=gbk>é"), "<meta charset=gbk>é" },
                { "text/plain", BYTES("<meta charset=gbk>\xff"), "<meta charset=gbk>\xff" },
                { "text/plain; charset=x-cp1250", BYTES("\x9e"), "ž" },
                { "text/plain; charset=x-mac-cyrillic", BYTES("\x8f"), "П" },
                { "text/plain; charset=latin-1", BYTES("\xfc"), "ü" },
                { "text/plain; charset=utf-32", BYTES("\xff\xfe\0\0k\0\0\0"), "k" },
                { "text/plain; charset=nonsense", BYTES("é\xff"), "é\xff" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++)
                for (size_t portion = 1; portion <= cases[i].size; portion++) {
                        HttpCharset *charset = http_charset_new(cases[i].type);
                        g_autoptr(GString) text = g_string_new(NULL);

                        for (size_t at = 0; at < cases[i].size; at += portion)
                                http_charset_convert(charset, cases[i].bytes + at,
                                                MIN(portion, cases[i].size - at), false, text);
                        http_charset_convert(charset, "", 0, /* is_last= */ true, text);
                        g_assert_cmpstr(text->str, ==, cases[i].text);
                        (void) http_charset_free(charset);
                }
}

static void test_regex_of_bytes(void) {
        assert_regex("Grüße",
                        "<meta charset=latin1>Gr\xfc\xdf"
                        "e",
                        RESPONSE_OK);
        assert_regex("Gr\\xfc.e",
                        "<meta charset=latin1>Gr\xfc\xdf"
                        "e",
                        RESPONSE_OK);
}

static void test_regex_of_characters(void) {
        static const struct {
                const char *regex, *body;
                ResponseVerdict verdict;
        } cases[] = {
                { "St[öo]rung", "Störung", RESPONSE_OK },
                { "St.rung", "Störung", RESPONSE_OK },
                { "Stä?ör", "Störung", RESPONSE_OK },
                { "(?i)ошибка", "ОШИБКА", RESPONSE_OK },
                { "^\\pL+$", "ОШИБКА", RESPONSE_OK },
                { "[äü]", "Störung", RESPONSE_FAILED },
                { "St[^ö]rung", "<meta charset=latin1>St\xf6rung", RESPONSE_FAILED },
                { "(?i)^a.*STÖRUNG", "a\xff St\xf6rung", RESPONSE_OK },
                { "\\\\x80|\\x0ab|St.rung", "Störung", RESPONSE_OK },
                /* as the importer writes them */
                { "(?i)(?:о|О)(?:ш|Ш)", "ОШИБКА", RESPONSE_OK },
                { "^.[\\x80-\\xbf]*+»$", "ö»", RESPONSE_OK },
                { "ö\\w", "öö", RESPONSE_FAILED },
                { "St\\x{F6}rung", "Störung", RESPONSE_OK },
                { "St\\x{E4}rung", "Störung", RESPONSE_FAILED },
                /* on bytes */
                { "St\\xF6rung", "Störung", RESPONSE_FAILED },
                { "^\\xc3.$", "ö", RESPONSE_OK },
                { "^\\x{c3}.$", "ö", RESPONSE_OK },
                { "^\\303.$", "ö", RESPONSE_OK },
                { "^\\C\\C$", "ö", RESPONSE_OK },
                { "^\\x89PNG", "\x89PNG", RESPONSE_OK },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_test_message("%s", cases[i].regex);
                assert_regex(cases[i].regex, cases[i].body, cases[i].verdict);
        }
}

static void assert_condition(const char *condition, const char *body, ResponseVerdict verdict) {
        assert_body(&(Check){ .type = CHECK_HTTP, .conditions = (char *[]){ (char *) condition, NULL } },
                        body, verdict, "*");
}

static void test_conditions_of_bytes(void) {
        static const char *const cases[][2] = {
                { "St\\xF6rung", "<meta charset=latin1>St\xf6rung" },
                { "St\\xC3\\xB6rung", "<meta charset=latin1>St\xf6rung" },
                { "\\xCE\\xF8", "<meta charset=windows-1251>\xce\xf8" },
                { "\\xBB\\xB6", "<meta charset=gbk>\xbb\xb6\xff" },
                { "^\\xEF\\xBB\\xBF", "\xef\xbb\xbfok" },
        };
        static const char json[] = "{\"a\":\"St\xf6rung\"}";

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *present = g_strconcat("body matches ", cases[i][0], NULL);
                g_autofree char *absent = g_strconcat("body !matches ", cases[i][0], NULL);

                assert_regex(cases[i][0], cases[i][1], RESPONSE_OK);
                assert_condition(present, cases[i][1], RESPONSE_OK);
                assert_condition(absent, cases[i][1], RESPONSE_FAILED);
                assert_condition(present, "<meta charset=latin1>\xe4", RESPONSE_FAILED);
                assert_condition(absent, "<meta charset=latin1>\xe4", RESPONSE_OK);
        }
        assert_body(&(Check){ .body_regex = (char *) "\\xF6", .body_match = (char *) "ö" }, json,
                        RESPONSE_OK, "");
        assert_body(&(Check){ .json_comparisons = (char *[]){ (char *) "a !matches St\\xF6rung", NULL } },
                        json, RESPONSE_FAILED, "JSON a matches *");
}

static void test_undeclared_charset(void) {
        static const char mixed[] = "\x80\0ü\xf6\x9f€\xc3", repaired[] = "€\0üöŸ€Ã";

        assert_body(&(Check){ .body_match = (char *) "Störung" }, "St\xf6rung", RESPONSE_OK, "");
        assert_condition("body !contains Störung", "St\xf6rung", RESPONSE_FAILED);
        assert_condition("body !contains \"St\\u00f6rung\"", "St\xf6rung", RESPONSE_FAILED);
        assert_condition("body !contains Störung", "\xa9 Störung", RESPONSE_FAILED);
        assert_condition("body !matches St\\xf6rung", "St\xf6rung", RESPONSE_FAILED);
        assert_condition("len(body) == 7", "St\xf6rung", RESPONSE_OK);

        for (size_t cut = 0; cut < sizeof(mixed); cut++) {
                HttpCharset *charset = http_charset_new("text/plain");
                g_autoptr(GString) text = g_string_new(NULL);

                http_charset_repair(charset);
                http_charset_convert(charset, mixed, cut, /* is_last= */ false, text);
                http_charset_convert(
                                charset, mixed + cut, sizeof(mixed) - 1 - cut, /* is_last= */ true, text);
                g_assert_cmpmem(text->str, (int) text->len, repaired, (int) sizeof(repaired) - 1);
                (void) http_charset_free(charset);
        }
}

static void test_locations(void) {
        static const char *const cases[][2] = {
                { "é f?ü \"x\"#top", "https://a.test/dir/%C3%A9%20f?%C3%BC%20%22x%22" },
                { "HTTP://B.test:81/a b/../c d", "http://b.test:81/c%20d" },
                { "//straße.test/\xfc", "https://xn--strae-oqa.test/%FC" },
                { "\\\\b.test\\x?\\", "https://b.test/x?\\" },
                { "https:////b.test", "https://b.test/" },
                { "https:x", "https://a.test/dir/x" },
                { "/100%/%41\tb", "https://a.test/100%/%41b" },
                { "?r=http://b.test/", "https://a.test/dir/p%C3%A4ge?r=http://b.test/" },
                { "#top", "https://a.test/dir/p%C3%A4ge?q=%C3%A4" },
        };
        _cleanup_(http_url_freep) HttpUrl *from = NULL;

        g_assert_cmpint(http_url_new("https://a.test/dir/päge?q=ä", &from), ==, 0);
        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(http_url_freep) HttpUrl *url = NULL;
                g_autofree char *origin = NULL, *resource = NULL, *whole = NULL;

                g_assert_cmpint(http_url_follow(from, cases[i][0], &url, &(const char *){ NULL }), ==, 0);
                origin = http_url_origin(url);
                resource = http_url_resource(url);
                whole = g_strconcat(origin, resource, NULL);
                if (g_ascii_strcasecmp(whole, cases[i][1]) != 0) /* libcurl may change the case of escapes */
                        g_error("%s is not %s", whole, cases[i][1]);
        }
}

static void assert_digest(const char *algorithm, const char *response) {
        g_autofree char *challenges = g_strdup_printf(
                        "Negotiate YII=, Basic realm=\"a, Digest\", Digest nonce=x, algorithm=SHA-512-256, "
                        "digest realm=\"http-auth@example.org\", qop=\"auth-int, auth\", algorithm=%s, "
                        "nonce = \"7ypf/xlj9XXwfDPEoM4URrv/xwf94BcCAzFZH4GiTo0v\", opaque=\"a\\\"b\", "
                        "Bearer realm=x",
                        algorithm);
        const DigestRequest request = { "Mufasa", "Circle of Life", "GET", "/dir/index.html",
                .client_nonce = "f2/wE4q74E6zIJEtWaHKaf5wv/H5QzzpXusqGemxURZJ" };
        _cleanup_(http_digest_freep) HttpDigest *digest = NULL;
        g_autofree char *answer = NULL;

        g_assert_cmpint(http_digest_new(challenges, &digest), ==, 0);
        answer = http_digest_answer(digest, &request);
        g_assert_nonnull(strstr(answer, response));
        g_assert_nonnull(strstr(answer, "opaque=\"a\\\"b\""));
}

/* The example of RFC 7616 section 3.9.1. */
static void test_digest(void) {
        HttpDigest *digest;

        assert_digest("MD5", "8ca523f5e9506fed4657c9700eebdbec");
        assert_digest("SHA-256", "753927fa0e85d155564e2e272a28d1802ca10daf4496794697cf8db5856cb6c1");
        g_assert_cmpint(http_digest_new("Basic realm=\"Digest nonce=1\"", &digest), ==, -ENOENT);
        g_assert_cmpint(http_digest_new("Digest nonce=1, algorithm=SHA-512-256", &digest), ==, -ENOTSUP);
}

/* Some versions of libcurl pass these on. */
static void test_sloppy_status(void) {
        static const char *const lines[] = { "HTTP/1.1  200 OK\r\n", "http/1.1 200 OK\r\n" };

        for (size_t i = 0; i < G_N_ELEMENTS(lines); i++) {
                _cleanup_(http_head_clear) HttpHead head = {};

                g_assert_true(http_head_line(&head, lines[i], strlen(lines[i])));
                g_assert_cmpuint(head.status, ==, 200);
                g_assert_cmpuint(head.version, ==, 11);
        }
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/probes/http-response/json", test_json);
        g_test_add_func("/probes/http-response/json-limits", test_json_limits);
        g_test_add_func("/probes/http-response/regex", test_regex);
        g_test_add_func("/probes/http-response/memory-of-all", test_memory_of_all);
        g_test_add_func("/probes/http-response/charsets", test_charsets);
        g_test_add_func("/probes/http-response/regex-of-bytes", test_regex_of_bytes);
        g_test_add_func("/probes/http-response/regex-of-characters", test_regex_of_characters);
        g_test_add_func("/probes/http-response/conditions-of-bytes", test_conditions_of_bytes);
        g_test_add_func("/probes/http-response/undeclared-charset", test_undeclared_charset);
        g_test_add_func("/probes/http-response/locations", test_locations);
        g_test_add_func("/probes/http-response/digest", test_digest);
        g_test_add_func("/probes/http-response/sloppy-status", test_sloppy_status);
        return g_test_run();
}
