/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/condition.h"
#include "probes/expectations.h"
#include "wire/json-path.h"

#define OK "ok: "
#define TOO_LARGE "abstained: body is larger than 1 MiB*"

static bool is_late(void *steps) {
        return ++*(unsigned *) steps > 10000;
}

static void assert_result(
                ObservationResult result, char *detail_consumed, const char *entry, const char *pattern) {
        g_autofree char *detail = detail_consumed;
        g_autofree char *said =
                        g_strdup_printf("%s: %s", observation_result_to_string(result), detail ?: "");

        if (!g_pattern_match_simple(pattern, said))
                g_error("%s: \"%s\" is not \"%s\"", entry, said, pattern);
}

static void assert_body(const Check *check, const char *text, bool is_cut, const char *pattern) {
        g_autoptr(GString) body = g_string_new(text);
        char *detail = NULL;
        const ObservationResult result = expectations_judge_body(check, &(BodyForms){ body }, is_cut,
                        &(SearchLimit){ is_late, &(unsigned){ 0 } }, &detail);

        g_assert_true(expectations_need_body(check));
        assert_result(result, detail, check->conditions ? *check->conditions : *check->json_comparisons,
                        pattern);
}

static void test_every_element(void) {
        static const char body[] =
                        "{\"\": 1, \"none\": [], \"rows\": [[1, 2], [3, 9]], \"checks\": [{\"up\": true, "
                        "\"name\": \"db\"}, {\"up\": true, \"name\": \"queue\", \"error\": \"full\"}]}";
        static const char *const cases[][2] = {
                { "checks[*].up=true", OK },
                { "checks[*].error !exists", "failed: JSON checks[1].error exists" },
                { "checks[*].error exists", "failed: JSON has no checks[0].error" },
                { "len(checks[*].name) < 3", "failed: JSON len(checks[1].name) is 5, expected < 3" },
                { "rows[*][*] < 10", OK },
                { "rows[*][*] < 9", "failed: JSON rows[1][1] is 9, expected < 9" },
                { "rows[*][0] < 9", OK },
                { "none[*].error !exists", OK },
                { "typo[*].error !exists", "failed: JSON has no array for typo[*].error" },
                { "[*] == 1", "failed: JSON has no array for *" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++)
                assert_body(&(Check){ .json_comparisons = (char *[]){ (char *) cases[i][0], NULL } }, body,
                                /* is_cut= */ false, cases[i][1]);
}

static void test_json(void) {
        static const char body[] =
                        "{\"load\": 3, \"free\": \"0.5\", \"state\": \"good\", \"id\": 9007199254740993,"
                        "\"up\": true, \"none\": null, \"a<b\": 1, \"city\": \"K\\u00f6ln\","
                        "\"items\": [{\"n\": 1}, [2, 3], \"]\"], \"empty\": {}}";
        static const char *const cases[][2] = {
                { "load<=3", OK },
                { "load < 3", "failed: JSON load is 3, expected < 3" },
                { "load>=3.0", OK },
                { "load > 3", "failed: *" },
                { "load > -1e1", OK },
                { "load < 10", OK },
                { "load==3", OK },
                { "load = 3.0", OK },
                { "load != 3", "failed: JSON load is 3, expected != 3" },
                { "load == \"3\"", "failed: *" },
                { "free < 1", OK },
                { "state < 1", "failed: JSON state is \"good\", expected < 1" },
                { "none < 1", "failed: *" },
                { "id > 9007199254740992", OK },
                { "state!=bad", OK },
                { "state != good", "failed: *" },
                { "$.state == 'good'", OK },
                { "state == \"good\"", OK },
                { "up == true", OK },
                { "none != null", "failed: *" },
                { "a\\<b >= 1", OK },
                { "other != bad", "failed: JSON has no other" },
                { "items.length > 0", "failed: JSON has no items.length; * use len(PATH)" },
                { "other exists", "failed: JSON has no other" },
                { "other !exists", OK },
                { "none exists", OK },
                { "none !exists", "failed: JSON none exists" },
                { "state contains oo", OK },
                { "state !contains oo", "failed: JSON state contains \"oo\"" },
                { "state matches ^(good|fair)$", OK },
                { "len(items) == 3", OK },
                { "len(items)>3", "failed: JSON len(items) is 3, expected >3" },
                { "len(items[1])=2", OK },
                { "len(empty) != 0", "failed: *" },
                { "len(city) == 4", OK },
                { "len(.) == 10", OK },
                { "len(load) >= 0", "failed: JSON len(load) is undefined*" },
        };
        Check check = { .json_comparisons = (char *[]){ NULL, NULL } };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *problem = json_comparison_problem(cases[i][0]);

                g_assert_cmpstr(problem, ==, NULL);
                check.json_comparisons[0] = (char *) cases[i][0];
                assert_body(&check, body, /* is_cut= */ false, cases[i][1]);
        }
        check.json_comparisons[0] = (char *) "load !exists";
        assert_body(&check, "<html>", /* is_cut= */ false, "failed: body is not valid JSON: *");
        assert_body(&check, "{\"a\": [1,", /* is_cut= */ true, TOO_LARGE);
        check.json_comparisons[0] = (char *) "load < 3";
        check.bearer = (char *) "secret";
        assert_body(&check, body, /* is_cut= */ false, "failed: JSON load is not as expected: < 3");
}

/* An entry that a released version stored is a key and a value, whatever it looks like. */
static void test_stored_json(void) {
        static const char body[] = "{\"load<\": 5, \"load\": 9, \"a\": \"=b\", \"c \": \" d\"}";

        g_assert_null(json_mismatch(
                        (char *[]){ (char *) "load<=5", (char *) "a==b", (char *) "c = d", NULL }, body,
                        strlen(body), /* may_quote= */ true));
}

static void test_body(void) {
        /* a condition, its result, and its result if the body goes on */
        static const char *const cases[][3] = {
                { "body contains all", OK, OK },
                { "body contains \"l is \"", OK, OK },
                { "body contains a=b", "failed: body does not contain \"a=b\"", TOO_LARGE },
                { "body !contains Error", OK, TOO_LARGE },
                { "body !contains well", "failed: body contains \"well\"", "failed: *" },
                { "body matches (?i)^ALL", OK, OK },
                { "body !matches is.w", "failed: body matches is.w", "failed: *" },
                { "body == all is well", OK, NULL },
                { "body == OK", "failed: body is \"all is well\", expected == OK", "failed: *" },
                { "body != \"\"", OK, OK },
                { "len(body) > 5", OK, OK },
                { "len(body) < 100", OK, TOO_LARGE },
                { "len(body) <= 5", "failed: len(body) is 12, expected <= 5", "failed: *" },
        };
        g_autofree char *letters = g_strnfill(40, 'a'), *hard = g_strconcat(letters, "!", NULL);
        Check check = { .conditions = (char *[]){ NULL, NULL, NULL } };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                check.conditions[0] = (char *) cases[i][0];
                assert_body(&check, "all is well\n", /* is_cut= */ false, cases[i][1]);
                if (cases[i][2])
                        assert_body(&check, "all is well\n", /* is_cut= */ true, cases[i][2]);
        }
        check.conditions[0] = (char *) "body !matches (a+)+$";
        assert_body(&check, hard, /* is_cut= */ false, "abstained: regular expression needs too much *");
        check.conditions[1] = (char *) "body contains b";
        assert_body(&check, hard, /* is_cut= */ false, "failed: body does not contain \"b\"");
}

static void test_headers(void) {
        static const char *const lines[] = { "HTTP/1.1 103 Early Hints\r\n", "Link: </a>\r\n", "\r\n",
                "HTTP/2 200\r\n", "content-type:  text/html \r\n", "Vary: a\r\n", "Age: 17\r\n",
                "Vary: b,\r\n", " c\r\n", "X-Empty:\r\n", "Set-Cookie: id=secret\r\n", "\r\n" };
        static const char *const cases[][2] = {
                { "header.Content-Type == text/html", OK },
                { "header.Content-Type contains json",
                                "failed: header.Content-Type does not contain \"json\"" },
                { "header.Content exists", "failed: response has no header Content" },
                { "header.Link !exists", OK },
                { "header.Link != a", "failed: response has no header Link" },
                { "header.x-empty exists", OK },
                { "header.Age !exists", "failed: header.Age exists" },
                { "header.Age < 100", OK },
                { "header.Age < 9", "failed: header.Age is \"17\", expected < 9" },
                { "header.Vary == a, b, c", OK },
                { "header.Set-Cookie == a", "failed: header.Set-Cookie is not as expected: == a" },
        };
        _cleanup_(http_head_clear) HttpHead head = {};

        for (size_t i = 0; i < G_N_ELEMENTS(lines); i++)
                g_assert_true(http_head_line(&head, lines[i], strlen(lines[i])));
        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                const Check check = { .conditions = (char *[]){ (char *) cases[i][0], NULL } };
                char *detail = NULL;
                const ObservationResult result =
                                expectations_judge_headers(&check, &head, /* limit= */ NULL, &detail);

                g_assert_true(check_has_condition(&check, SUBJECT_HEADER));
                g_assert_false(expectations_need_body(&check));
                assert_result(result, detail, cases[i][0], cases[i][1]);
        }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/probes/expectations/json", test_json);
        g_test_add_func("/probes/expectations/stored-json", test_stored_json);
        g_test_add_func("/probes/expectations/body", test_body);
        g_test_add_func("/probes/expectations/headers", test_headers);
        g_test_add_func("/probes/expectations/every-element", test_every_element);
        return g_test_run();
}
