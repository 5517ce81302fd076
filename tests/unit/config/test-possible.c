/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/json-entries.h"
#include "config/validate.h"
#include "config/yaml.h"
#include "wire/codec.h"

#define HTTP "type: http, target: 'https://h', "
#define ICMP "type: icmp, target: h, "
#define DOMAIN "type: domain, target: a.test, "
#define LABEL_16 "abcdefghijklmnop"

static Check *check_from(const char *fields) {
        g_autofree char *text = g_strdup_printf("{name: n, %s}", fields);
        void *check = NULL;

        g_test_message("%s", text);
        g_assert_cmpint(yaml_parse(&check_type, text, strlen(text), &check, NULL), ==, 0);
        return check;
}

/* refusal: a pattern for "FIELD: TEXT", or "" */
static void assert_change(const char *fields, const Check *base, const char *refusal) {
        _cleanup_(check_freep) Check *check = check_from(fields);
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        g_autofree char *said = NULL;

        json_entries_sort(check, base);
        if (check_validate(check, &diagnostic) < 0 || check_validate_possible(check, base, &diagnostic) < 0)
                said = g_strdup_printf("%s: %s", diagnostic->field, diagnostic->text);
        if (!g_pattern_match_simple(refusal, said ?: ""))
                g_error("%s: \"%s\" is not \"%s\"", fields, said ?: "", refusal);
}

/* Released versions accepted these, so they load, and other fields can be edited. */
static void test_never_up(void) {
        static const char *const cases[][2] = {
                { HTTP "expect_status: '100,102-199'", "expect_status: the final status *" },
                { HTTP "expect_status: 204, body_match: a", "expect_status: * has no body*" },
                { HTTP "expect_status: '101,304', json: [a=1]", "expect_status: * has no body*" },
                { HTTP "expect_status: 205, body_regex: a", "expect_status: * has no body*" },
                { HTTP "json: [a.0=1, '$.a[0]=2']", "json: 'a.0 =1' and *" },
                { HTTP "json: ['a<=b']", "json: entry 'a<=b': * need a number*" },
                { HTTP "json: ['a=>1']", "json: * unknown operator*" },
                { HTTP "json: ['a===1']", "json: * unknown operator*" },
                { HTTP "json: ['a == 1 && b == 2']", "json: * an entry of its own*" },
                { HTTP "json: ['a != x or b != y']", "json: * its own*" },
                { HTTP "json: ['len(a)=many']", "json: * whole number*" },
                { HTTP "json: [a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a=1]",
                                "json: * deeper *" },
                { "type: http, target: 'http://[::1]/', ip: 4", "ip: the target is an IPv6 address*" },
                { "type: tls, target: '192.0.2.1:443', ip: 6", "ip: the target is an IPv4 address*" },
                { "type: icmp, target: 192.0.2.1, ip: 6", "ip: *" },
                { "type: icmp, target: '1:2:3'", "target: not an IPv6 address*" },
                { "type: http, target: 'http://u:100%0a@a.test/'",
                                "target: the login * control character*" },
                { "type: http, target: 'http://a.test\u00a0/'", "target: * international name*" },
                { "type: http, target: 'http://a.test\uff0fb/'", "target: * international name*" },
                { "type: icmp, target: '\u00e4\ue000.test'", "target: * international name*" },
                { "type: icmp, target: '\u00e4" LABEL_16 LABEL_16 LABEL_16 "0123456789.test'",
                                "target: no host *" },
                { "type: icmp, target: a..test", "target: no host has this name*" },
                { "type: tcp, target: '" LABEL_16 LABEL_16 LABEL_16 LABEL_16 ".test:1'",
                                "target: no host *" },
                { "type: tcp, target: '224.0.0.1:1'", "target: a multicast *" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(check_freep) Check *stored = check_from(cases[i][0]);
                g_autofree char *edited = g_strconcat(cases[i][0], ", timeout: 3s", NULL);

                assert_change(cases[i][0], /* base= */ NULL, cases[i][1]);
                g_assert_cmpint(check_validate(stored, NULL), ==, 0);
                assert_change(edited, stored, "");
        }
}

static void test_second_problem(void) {
        _cleanup_(check_freep) Check *stored = check_from("type: http, target: 'http://[::1]/', ip: 4");

        assert_change("type: http, target: 'http://[::1]/', ip: 4, expect_status: 100", stored,
                        "expect_status: *");
}

static void test_refused(void) {
        static const char *const cases[][2] = {
                { "type: domain, target: a.test, expires: '2030-02-30'", "expires: not a date*" },
                { HTTP "expect_status: 999", "expect_status: *" },
                { HTTP "method: HEAD, conditions: [body !contains a]", "method: *" },
                { HTTP "method: HEAD, json: ['a > 1']", "method: *" },
                { HTTP "expect_status: 204, conditions: ['len(body) > 0']", "expect_status: *" },
                { HTTP "json: ['a > b']", "json: * need a number*" },
                { HTTP "json: ['length(a) >= 1']", "json: * the only function is len()*" },
                { HTTP "json: ['len(a) < 0']", "json: * never less than 0*" },
                { HTTP "json: ['a > 5', 'a <= 5']", "json: * never both true*" },
                { HTTP "json: [a=1, 'a > 1']", "json: * never both true*" },
                { HTTP "json: [a=b, 'a != b']", "json: * never both true*" },
                { HTTP "json: ['a !exists', 'len(a) > 0']", "json: * never both true*" },
                { HTTP "body_match: no error, conditions: [body !contains error]",
                                "conditions: * never both true*" },
                { HTTP "conditions: [header.A == 1, header.a == 2]", "conditions: * never both true*" },
                { HTTP "conditions: [Welcome]", "conditions: * for example 'body !contains Error' or *" },
                { HTTP "conditions: ['status == 200']", "conditions: * unknown subject*" },
                { HTTP "conditions: ['loss < 5%']", "conditions: * unknown subject*" },
                { HTTP "conditions: ['body contains']", "conditions: * is missing" },
                { HTTP "conditions: ['body matches (']", "conditions: * not a regular expression*" },
                { HTTP "conditions: ['body !exists']", "conditions: * always exists*" },
                { HTTP "conditions: ['expiry < 7d']", "conditions: * 'expiry > 7d'" },
                { HTTP "conditions: ['expiry > 7d'], ignore_expiry: true", "ignore_expiry: *" },
                { HTTP "invert: true, slower_than: 1s", "slower_than: *" },
                { ICMP "conditions: ['loss < 0%']", "conditions: * 'loss <= 20%'" },
                { ICMP "conditions: ['loss <= 101']", "conditions: * 'loss <= 20%'" },
                { ICMP "conditions: ['rtt < 100']", "conditions: * 'rtt < 100ms'" },
                { ICMP "conditions: ['rtt < 10s']", "conditions: rtt is not shorter *" },
                { "type: udp, target: 'h:53'", "send: missing*" },
                { "type: udp, target: '[ff02::1]:53', send: a", "target: a multicast *" },
                { "type: domain, target: 'https://a.test/'", "target: not a domain*" },
                { "type: domain, target: test", "target: not a domain*" },
                { "type: domain, target: 192.0.2.1", "target: not a domain*" },
                { DOMAIN "rdap_server: rdap.test", "rdap_server: the URL does not begin *" },
                { DOMAIN "rdap_server: 'https://h/domain/a.test'", "rdap_server: use the base URL*" },
                { DOMAIN "invert: true", "invert: not a field *" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++)
                assert_change(cases[i][0], /* base= */ NULL, cases[i][1]);
}

static void test_accepted(void) {
        static const char *const cases[] = {
                HTTP "expect_status: 101",
                HTTP "expect_status: '200,204', body_match: a",
                HTTP "expect_status: 204, body_regex: 'a?', conditions: [body !contains a]",
                HTTP "method: HEAD, conditions: [header.A exists, header.B !exists, 'expiry >= 48h']",
                HTTP "json: [a=1, 'a == 1.0', 'a >= 1', 'a <= 1', 'a != 2', 'b == 2', 'c=<p>', 'len(d) > "
                     "0', d exists]",
                HTTP "body_match: error, conditions: [body !contains fatal error, body contains a, body "
                     "contains b]",
                "type: http, target: 'http://[fe80::1%25eth0]/', ip: 6",
                "type: icmp, target: 'ff02::1%eth0', conditions: ['loss == 0', 'loss<20 %', 'rtt <= 0.5s']",
                "type: tls, target: 'a.test.:443', ip: 6, invert: true",
                "type: domain, target: Bücher.test., conditions: ['expiry > 30d'], rdap_server: http://h/v1",
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++)
                assert_change(cases[i], /* base= */ NULL, "");
}

static void test_sorting(void) {
        _cleanup_(check_freep) Check *stored = check_from(HTTP "json: ['old<=5']");
        _cleanup_(check_freep) Check *check =
                        check_from(HTTP "json: ['old<=5', 'new<=5', 'a=b>c', 'a b=c d', 'c\\<=1', 'd = e', "
                                        "'f==g', 'len(h)=1', 'i=', 'j[*]=1', 'k=[*]']");
        g_autofree char *plain = NULL, *comparisons = NULL;

        json_entries_sort(check, stored);
        json_entries_sort(check, stored);
        plain = g_strjoinv("|", check->json);
        comparisons = g_strjoinv("|", check->json_comparisons);
        g_assert_cmpstr(plain, ==, "old<=5|a=b>c|a b=c d|c\\<=1|i=|k=[*]");
        g_assert_cmpstr(comparisons, ==, "new<=5|d = e|f==g|len(h)=1|j[*]=1");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/possible/never-up", test_never_up);
        g_test_add_func("/possible/second-problem", test_second_problem);
        g_test_add_func("/possible/refused", test_refused);
        g_test_add_func("/possible/accepted", test_accepted);
        g_test_add_func("/possible/sorting", test_sorting);
        return g_test_run();
}
