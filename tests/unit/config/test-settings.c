/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/merge.h"
#include "config/settings.h"
#include "config/yaml.h"

static Document *parse(const char *fields) {
        g_autofree char *text = g_strdup_printf("alerts: [{id: a, name: ops, %s}]", fields);
        void *document;

        g_assert_cmpint(yaml_parse(&document_type, text, strlen(text), 0, &document, NULL), ==, 0);
        return document;
}

static Document *bound(const char *fields) {
        Document *document = parse(fields);

        g_assert_cmpint(document_bind(document, NULL, NULL, NULL), ==, 0);
        return document;
}

static void test_errors(void) {
        static const struct {
                const char *fields, *error;
        } cases[] = {
                { "type: slak", "type: unknown" },
                { "type: slack", "url: missing (" },
                { "type: slack, url: hunter2", "url: the URL does not begin" },
                { "topik: x, type: ntfy", "alerts[0]: no such field; did you mean \"topic\"?" },
                { "type: ntfy, topic: hunter2/", "topic: does not match" },
                { "type: ntfy, topic: x, token: \"hunter2\\r\\nA: b\"",
                                "token: contains a control character" },
                { "type: ntfy, topic: x, server: {credential: c}", "server: not a secret" },
                { "type: ntfy, topic: x, server: 'https://u:hunter2@h'", "server: this URL is not secret" },
                { "type: seven, key: k, to: [1, 1]", "to: entries must be unique" },
                { "type: seven, key: k, to: [1, x]", "to: does not match" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(document_freep) Document *document = parse(cases[i].fields);
                _cleanup_(diagnostic_freep) Diagnostic *fault = NULL;
                g_autofree char *text = NULL;

                g_assert_cmpint(document_bind(document, NULL, NULL, &fault), <, 0);
                text = diagnostic_to_string(fault, NULL);
                g_test_message("%s", text);
                g_assert_nonnull(strstr(text, cases[i].error));
                g_assert_null(strstr(text, "hunter2"));
        }
}

#define NTFY "type: ntfy, topic: old"
#define KEPT "type: ntfy, topic: {kept: true}"

/* expected: the differences, or the error */
static void assert_merge(const char *ours, const char *theirs, const char *expected) {
        _cleanup_(document_freep) Document *base = bound(NTFY), *edited = bound(ours),
                                           *current = bound(theirs), *merged = NULL;
        g_autofree char *text = NULL;

        if (document_merge(base, edited, current, NULL, NULL, &merged, &text) >= 0) {
                g_autoptr(GPtrArray) differences = document_diff(current, merged);

                text = document_diff_text(differences);
        }
        g_assert_cmpstr(text, ==, expected);
}

static void test_merge(void) {
        assert_merge(KEPT ", priority: 5", NTFY ", token: t",
                        "~ alert \"ops\": priority: (none) -> \"5\"\n");
        assert_merge("type: ntfy, topic: new", NTFY, "~ alert \"ops\": topic: *** -> ***\n");
        assert_merge(KEPT ", priority: 5", NTFY ", priority: 1",
                        "alert \"ops\": priority was changed here and in the cluster, to different values");
}

static void test_redirect(void) {
        assert_merge(KEPT ", server: 'https://h'", NTFY,
                        "alerts[0].topic: the server has changed; enter this secret again");
        assert_merge(NTFY ", server: 'https://h'", NTFY ", token: t",
                        "alert \"ops\": token: the server has changed; enter this secret again");
        assert_merge(NTFY ", server: 'https://h'", NTFY,
                        "~ alert \"ops\": server: (none) -> \"https://h\"\n");
}

static void test_fields_of_newer_versions(void) {
        _cleanup_(document_freep) Document *before = bound(NTFY), *after = NULL;
        g_autofree char *text = NULL;

        ((Alert *) before->alerts->pdata[0])->extra = g_strdup("{\"future\":[1]}");
        text = yaml_emit(&document_type, before, NULL, 0);
        g_assert_cmpint(yaml_parse(&document_type, text, strlen(text), YAML_KEEP_UNKNOWN, (void **) &after,
                                        NULL),
                        ==, 0);
        g_assert_cmpint(document_bind(after, before, NULL, NULL), ==, 0);
        g_assert_true(document_equal(before, after));
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/config/settings/errors", test_errors);
        g_test_add_func("/config/settings/merge", test_merge);
        g_test_add_func("/config/settings/redirect", test_redirect);
        g_test_add_func("/config/settings/newer-versions", test_fields_of_newer_versions);
        return g_test_run();
}
