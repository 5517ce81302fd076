/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <time.h>

#include "base/limits.h"
#include "probes/http-response.h"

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
                g_test_message("%s: %ld ms", check->body_regex ?: *check->json,
                                (long) (clock() - began) / 1000);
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
}

static void test_json_limits(void) {
        g_autofree char *deep = g_strnfill(BODY_MATCH_WINDOW_BYTES, '[');
        g_autoptr(GString) wide = g_string_new("[10");

        assert_json("a=1", deep, "body is not valid JSON: *");
        while (wide->len < BODY_MATCH_WINDOW_BYTES - 1)
                g_string_append(wide, ",0");
        assert_json("[0]=10", g_string_append_c(wide, ']')->str, "");
        assert_json("[0]=10", g_string_append_c(wide, ' ')->str, "JSON body is larger than 1 MiB");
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
        kept_bytes = 0;
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/probes/http-response/json", test_json);
        g_test_add_func("/probes/http-response/json-limits", test_json_limits);
        g_test_add_func("/probes/http-response/regex", test_regex);
        g_test_add_func("/probes/http-response/memory-of-all", test_memory_of_all);
        return g_test_run();
}
