/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The configuration as people write it: it has the meaning of its plain form, or the error shows the way. */

#include <string.h>

#include "base/list.h"
#include "config/hand-edit.h"
#include "config/portable.h"
#include "config/validate.h"
#include "config/yaml-anchors.h"
#include "config/yaml.h"

#define HTTP "checks:\n- name: a\n  type: http\n  target: http://a/\n  "
#define TLS "checks:\n- name: a\n  type: tls\n  "
#define BEAT "checks:\n- name: a\n  type: beat\n  "
#define MAIL "alerts:\n- name: a\n  type: smtp\n  smtp_host: h\n  smtp_from: a@b.test\n  "
#define WINDOW "maintenance:\n- name: a\n  all: true\n  "
#define SLACK "alerts:\n- name: a\n  type: slack\n  url: https://h/\n  "

static char *next_id(void *userdata) {
        return g_strdup_printf("id-%u", ++*(unsigned *) userdata);
}

static HandEdit *judge(const char *text, GPtrArray *warnings) {
        const HandEditInput input = { .text = text,
                .size = strlen(text),
                .asked = true,
                .replace = true,
                .warnings = warnings,
                .current = &(Document){},
                .next_id = next_id,
                .userdata = &(unsigned){ 0 } };

        return hand_edit_judge(&input);
}

/* The resulting configuration, or the error. */
static char *apply(const char *text, bool *ret_accepted) {
        _cleanup_(hand_edit_freep) HandEdit *edit = judge(text, /* warnings= */ NULL);

        *ret_accepted = edit->merged;
        return edit->merged ? yaml_emit(&document_type, edit->merged, NULL, 0) : g_strdup(edit->reason);
}

static void assert_same(const char *typed, const char *plain) {
        bool accepted;
        g_autofree char *got = apply(typed, &accepted), *expected = apply(plain, &accepted);

        if (!accepted)
                g_test_fail_printf("%s: %s", plain, expected);
        g_assert_cmpstr(got, ==, expected);
}

static void assert_error(const char *text, const char *part) {
        bool accepted;
        g_autofree char *error = apply(text, &accepted);

        if (accepted || !strstr(error, part) || strstr(error, "hunter"))
                g_test_fail_printf("%.200s: expected \"%s\", got %s", text, part, error);
}

static void test_other_forms(void) {
        static const char *const cases[][2] = {
                { HTTP "interval: 5min", HTTP "interval: 5m" },
                { HTTP "follow: false", HTTP "follow: 'off'" },
                { HTTP "follow: No", HTTP "follow: 'off'" },
                { HTTP "follow: true", HTTP },
                { HTTP "expect_status: [200, 300-399]", HTTP "expect_status: 200,300-399" },
                { HTTP "tags: web, prod", HTTP "tags: [web, prod]" },
                { HTTP "json: a=1,2", HTTP "json: ['a=1,2']" },
                { HTTP "headers:\n  - Accept: a, b\n  - 'X: 1'", HTTP "headers: ['Accept: a, b', 'X: 1']" },
                { HTTP "headers: {Accept: a, X: 1}", HTTP "headers: ['Accept: a', 'X: 1']" },
                { HTTP "secret_headers: \"A: 1\\r\\nB: 2\\r\\n\"", HTTP "secret_headers: \"A: 1\\nB: 2\"" },
                { HTTP "secret_headers: \" \\nA: 1\\n  \\n\"", HTTP "secret_headers: 'A: 1'" },
                { HTTP "body_match: a # comment\n  interval: 5s #comment",
                                HTTP "body_match: a\n  interval: 5s" },
                { "checks: [{name: a, type: HTTP, target: 'http://a/'}]", HTTP },
                { TLS "target: a.test\n  starttls: no", TLS "target: a.test:443" },
                { TLS "target: '[::1]'\n  starttls: IMAP", TLS "target: '[::1]:143'\n  starttls: imap" },
                { BEAT "schedule: 0\t3\t* * * UTC", BEAT "schedule: 0 3 * * * UTC" },
                { MAIL "smtp_to: c@b.test, Ops <d@b.test>", MAIL "smtp_to: [c@b.test, d@b.test]" },
                { MAIL "smtp_to: ['\"Doe, J.\" <c@b.test>']", MAIL "smtp_to: [c@b.test]" },
                { WINDOW "start: 2040-03-01 10:00:00Z", WINDOW "start: 2040-03-01T10:00:00Z" },
                { WINDOW "start: 2040-03-01T11:00:00+0100", WINDOW "start: 2040-03-01T10:00:00Z" },
                { WINDOW "start: 2040-03-01 10:00 UTC", WINDOW "start: 2040-03-01T10:00:00Z" },
                { SLACK "remind: [30min, 2h, 1 day]", SLACK "remind: [30m0s, 2h, 24h0m0s]" },
                { "\xEF\xBB\xBF\r\n\r\nchecks:\r\n\r\n- name: a\r\n  type: http\r\n  target: "
                  "http://a/\r\n\r\n",
                                HTTP },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++)
                assert_same(cases[i][0], cases[i][1]);
}

static void test_missing_quotes(void) {
        static const char *const values[] = { "[2001:db8::1]:22", "2001:db8::", "{{.Check.Name}}",
                "{{.Verb}} hunter", "{\"a\": \"hunter\"}", "{hunter}", "[hunter]", "[hunter", "!hunter",
                "*hunter", "*/5 * * * *", "&hunter", "&hunter 2", "&hunter;", "@hunter", "%hunter",
                "`hunter", "|hunter", ">hunter", "- hunter", "hunter: 2", "'hunter", "'it's hunter'",
                "\"hunter\"2", "\"\\d+ hunter\"" };

        for (size_t i = 0; i < G_N_ELEMENTS(values); i++) {
                g_autofree char *secret = g_strconcat(HTTP "password: ", values[i], "\n  user: a\n", NULL);
                g_autofree char *text = g_strconcat(HTTP "body_match: ", values[i], "\n", NULL);

                assert_error(secret, "quote");
                assert_error(text, "quote");
        }
        assert_error(HTTP "json:\n  - status: hunter", "quote");
}

/* The releases accept these texts, so they still apply. */
static void test_comments(void) {
        static const struct {
                const char *typed, *plain;
                unsigned line; /* of the warning; 0: none */
        } cases[] = {
                { HTTP "user: a\n  password: hunter #2", HTTP "user: a\n  password: hunter", 6 },
                { HTTP "body_match: #hunter", HTTP, 5 },
                { SLACK "channel: #hunter", SLACK "channel:", 5 },
                { "checks:\n- name: a #2\n  type: http\n  target: http://a/", HTTP, 2 },
                { "checks:\n- name: a #shop\n  type: http\n  target: http://a/ #1\n  tags: #[x]", HTTP, 0 },
                { HTTP "body_match: &a a #1\n  data: *a", HTTP "body_match: a\n  data: a", 5 },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autoptr(GPtrArray) warnings = diagnostic_list_new();

                (void) hand_edit_free(judge(cases[i].typed, warnings));
                assert_same(cases[i].typed, cases[i].plain);
                g_assert_cmpuint(warnings->len, ==, cases[i].line > 0);
                FOREACH (const Diagnostic, warning, warnings) {
                        g_assert_cmpuint(warning->line, ==, cases[i].line);
                        g_assert_nonnull(strstr(warning->text, "quotes"));
                }
        }
}

static void test_mistakes(void) {
        static const char *const cases[][2] = {
                { HTTP "enabled: false", "write \"disabled: true\"" },
                { SLACK "enabled: false", "write \"disabled: true\"" },
                { HTTP "secure: false", "write \"insecure: true\"" },
                { HTTP "alerts: [a]", "did you mean \"alert_ids\"?" },
                { MAIL "to: [c@b.test]", "did you mean \"smtp_to\"?" },
                { BEAT "cron: 0 3 * * *", "\"schedule\"" },
                { BEAT "schedule: 0 3 30 2 *", "matches no time" },
                { HTTP "user: a\n  password: |\n    hunter\n", "must be a single line" },
                { HTTP "password: {file: hunter}", "--replace" },
                { MAIL "smtp_to: ['c@b.test, D <d@b.test>']", "use the form ops@example.com" },
                { TLS "target: 2001:db8::1:443", "[2001:db8::1]:5432" },
                { TLS "target: a.test\n  starttls: true", "smtp, imap" },
                { WINDOW "start: 2040-03-01 10:00", "such as 2026-05-12T15:01:32Z" },
                { "checks:\n- name:\u00A0a\n  type: http", "non-breaking space" },
                { "```yaml\n" HTTP, "Markdown" },
                { WINDOW "schedule: 0 3 * * 0", "use \"0 3 * * 0 UTC\"" },
                { "\xFF\xFE"
                  "c",
                                "save the file as UTF-8" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++)
                assert_error(cases[i][0], cases[i][1]);
}

static void test_unusable(void) {
        static const char old[] = "alerts: [{id: a, name: a, type: command, command: 'a | b'}]";
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        _cleanup_(document_freep) Document *document = NULL;

        assert_error("checks: [{name: a, type: exec, target: 'check_a | grep OK'}]",
                        "target: no shell runs");
        assert_error("alerts: [{name: a, type: command, command: 'a >/dev/null'}]",
                        "command: no shell runs");
        assert_same("checks:\n- name: a\n  type: exec\n  target: sh -c 'a | b' \"|\" \\| a|b",
                        "checks: [{name: a, type: exec, target: 'sh -c ''a | b'' \"|\" \\| a|b'}]");
        assert_error(MAIL "smtp_to: c@b..test", "smtp_to: no domain");
        assert_error(MAIL "smtp_to: c@b.test.", "smtp_to: no domain");
        assert_error("alerts: [{name: a, type: smtp, smtp_host: 10.0.0.300, smtp_from: a@b, smtp_to: "
                     "[a@b]}]",
                        "smtp_host: no host");

        /* a stored value does not block other changes */
        g_assert_cmpint(yaml_parse(&document_type, old, strlen(old), (void **) &document, NULL), ==, 0);
        g_assert_cmpint(document_validate_usable(document, document, &diagnostic), ==, 0);
}

static void test_anchors(void) {
        assert_same("x-fast: &fast {interval: 5s, timeout: 1s}\n"
                    "x-port: &port {<<: *fast, type: tcp, timeout: 2s, tags: &tags [db]}\n"
                    "x-unused: &unused 1\n"
                    "checks:\n"
                    "- &first {name: &name a, <<: *port, target: 'a:1', interval: 9s}\n"
                    "- {<<: [*fast, *first], name: b, depends_on: [*name]}\n"
                    "- {name: c, type: icmp, target: *name, tags: *tags}\n",
                        "checks:\n"
                        "- {name: a, type: tcp, target: 'a:1', interval: 9s, timeout: 2s, tags: [db]}\n"
                        "- {name: b, type: tcp, target: 'a:1', interval: 5s, timeout: 1s, tags: [db], "
                        "depends_on: [a]}\n"
                        "- {name: c, type: icmp, target: a, tags: [db]}\n");

        assert_error("x-a: &a\n  interval: soon\n" HTTP "<<: *a", "line 2:13: checks[0].interval");
        assert_error("x-a: &a\n  intervall: 5s\n" HTTP "<<: *a", "line 2:3: checks[0]: no such field");
        assert_error("x-a: &a [1]\n" HTTP "<<: *a", "needs a mapping");
        assert_error("x-a: &a {}\n" HTTP "'<<': *a", "no such field");
        assert_error("checks: &a [*a]", "has no anchor");
        assert_error("x-a: &a {}", "may be incomplete");
}

static void test_anchor_limits(void) {
        g_autoptr(GString) wide = g_string_new("x-0: &0 []\n"), deep = g_string_new("x-0: &0 []\n");
        g_autofree char *filler = g_strnfill((size_t) 1024 * 1024, 'x');
        g_autoptr(GString) large = g_string_new(NULL);

        g_string_printf(large, "x-a: &a %s\nx-b:\n", filler);
        for (unsigned i = 1; i <= 17; i++) {
                g_string_append_printf(wide, "x-%u: &%u [", i, i);
                for (unsigned j = 0; j < 10; j++)
                        g_string_append_printf(wide, "*%u,", i - 1);
                g_string_append(wide, "]\n");
                g_string_append_printf(deep, "x-%u: &%u [*%u]\n", i, i, i - 1);
                g_string_append(large, "- *a\n");
        }
        assert_error(wide->str, "more than " G_STRINGIFY(YAML_ALIAS_NODES_MAX) " values");
        assert_error(deep->str, "line 16:12: nested deeper than 16 levels");
        assert_error(large->str, "line 19:3: the aliases stand for more text");
}

static void test_portable(void) {
        static const char shown[] = "version: 7\nupdated_by: n1\nresolvers: [192.0.2.53]\n"
                                    "peers: [{node_id: n1, name: alpha}]\n"
                                    "checks:\n"
                                    "- {id: c1, name: db, type: tcp, target: 'a:1', alert_ids: [a1], "
                                    "depends_on: [n1], tags: [a1], nodes: [n1]}\n"
                                    "- {id: n1, name: alpha, type: node, tags: [infra]}\n"
                                    "alerts: [{id: a1, name: chat, type: slack, url: {kept: true}}]\n"
                                    "maintenance:\n"
                                    "- {id: w1, name: now, all: true, start: '2040-01-01T00:00:00Z'}\n"
                                    "- {id: w2, name: weekly, checks: [c1], schedule: '0 3 * * 0 UTC'}\n";
        _cleanup_(document_freep) Document *document = NULL;
        g_autofree char *text = NULL;

        g_assert_cmpint(yaml_parse(&document_type, shown, strlen(shown), (void **) &document, NULL), ==, 0);
        text = portable_text(document);
        g_assert_cmpstr(text, ==,
                        "resolvers:\n  - 192.0.2.53\n"
                        "checks:\n"
                        "  - name: db\n    type: tcp\n    target: a:1\n    alert_ids:\n      - chat\n"
                        "    depends_on:\n      - alpha\n    tags:\n      - a1\n    nodes:\n      - alpha\n"
                        "  - name: alpha\n    type: node\n    tags:\n      - infra\n"
                        "alerts:\n  - name: chat\n    type: slack\n    url: {kept: true}\n"
                        "maintenance:\n  - name: weekly\n    checks:\n      - db\n    schedule: 0 3 * * 0 "
                        "UTC\n");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_set_nonfatal_assertions();
        g_test_add_func("/input/other-forms", test_other_forms);
        g_test_add_func("/input/missing-quotes", test_missing_quotes);
        g_test_add_func("/input/comments", test_comments);
        g_test_add_func("/input/mistakes", test_mistakes);
        g_test_add_func("/input/unusable", test_unusable);
        g_test_add_func("/input/anchors", test_anchors);
        g_test_add_func("/input/anchor-limits", test_anchor_limits);
        g_test_add_func("/input/portable", test_portable);
        return g_test_run();
}
