/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Which alert gets the warnings, and what a change says if it takes them from one. */

#include <string.h>

#include "alerts/precedence.h"
#include "alerts/taken-warnings.h"
#include "base/list.h"
#include "config/preset.h"
#include "config/yaml.h"

#define OPS(fields) "alerts:\n- {id: a1, name: ops, type: command, default: true, " fields "}\n"
#define CHAT(fields) "- {id: a2, name: chat, type: command, " fields "}\n"
#define WEB(fields) "checks: [{id: c1, name: web, type: http, " fields "}]\n"
#define LOSES(what) "alert ops no longer gets " what " for the checks that it shares with alert chat"
#define LOSES_BOTH LOSES("UNSTABLE or the early EXPIRING warnings")

static Document *parse(const char *text) {
        void *document = NULL;

        g_assert_cmpint(yaml_parse(&document_type, text, strlen(text), &document, NULL), ==, 0);
        return document;
}

static void assert_says(const char *before_text, const char *after_text, const char *expected) {
        _cleanup_(document_freep) Document *before = parse(before_text), *after = parse(after_text);
        g_autoptr(GPtrArray) found = g_ptr_array_new();
        g_autoptr(GString) all = g_string_new(NULL);

        taken_warnings_report(before, after, found);
        taken_warnings_report(after, after, found); /* adds none */
        FOREACH (Diagnostic, diagnostic, found) {
                g_string_append(all, diagnostic_fact(diagnostic));
                (void) diagnostic_free(diagnostic);
        }
        g_assert_cmpstr(all->str, ==, expected);
}

static void test_a_minute(void) {
        static const struct {
                const char *preset;
                unsigned after_sec;
                bool loses;
        } cases[] = {
                { "slack", 60, false },
                { "webhook", 60, false },
                { "slack", 61, true },
                { "pagerduty", 60, true },
                { "twilio", 30, true },
                { "pagerduty", 0, false },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                const Alert chat = {}, alert = { .type_name = (char *) cases[i].preset,
                        .preset = (char *) preset_built_in(cases[i].preset),
                        .after_usec = cases[i].after_sec * USEC_PER_SEC };
                _cleanup_(precedence_freep) Precedence *precedence = precedence_new();

                g_assert_cmpint(precedence_takes_expiring(precedence, &(Check){}, &chat, &alert), ==,
                                cases[i].loses);
                g_assert_cmpint(precedence_takes_unstable(precedence, &chat, &alert), ==, cases[i].loses);
        }
}

static void test_change(void) {
        assert_says(OPS("after: 1m"), OPS("after: 1m") CHAT("default: true"), "");
        assert_says(OPS("after: 5m"), OPS("after: 5m") CHAT("default: true"), LOSES_BOTH);
        assert_says(OPS("after: 5m"), OPS("after: 5m") CHAT("default: true, after: 9m"), "");
        assert_says(OPS("after: 5m") CHAT("default: true, after: 5m"),
                        OPS("after: 5m") CHAT("default: true"), LOSES_BOTH);
        assert_says(OPS("after: 5m") CHAT("default: true, disabled: true"),
                        OPS("after: 5m") CHAT("default: true"), LOSES_BOTH);
        assert_says(OPS("after: 5m") CHAT("default: true, after: 2m"),
                        OPS("after: 5m") CHAT("default: true"), "");
        assert_says(OPS("after: 5m") CHAT("default: false") WEB("tags: [b]"),
                        OPS("after: 5m") CHAT("default: false") WEB("alert_ids: [chat]"), LOSES_BOTH);
        assert_says(OPS("after: 5m") WEB("tags: [b]"), OPS("after: 5m") CHAT("tags: [a]") WEB("tags: [b]"),
                        "");
        assert_says(OPS("after: 5m") WEB("after: 5m"),
                        OPS("after: 5m") CHAT("default: true") WEB("after: 5m"),
                        LOSES_BOTH); /* for future checks */
        assert_says(OPS("after: 5m") WEB("alert_ids: [chat], after: 5m"),
                        OPS("after: 5m") CHAT("default: false") WEB("alert_ids: [chat], after: 5m"),
                        LOSES("UNSTABLE"));
}

static void test_tags(void) {
        char *tags[] = { (char *) "acme", NULL };
        const Alert customer = { .tags = tags }, later = { .tags = tags, .after_usec = USEC_PER_HOUR };
        const Alert provider = { .is_default = true, .after_usec = USEC_PER_HOUR };
        _cleanup_(precedence_freep) Precedence *precedence = precedence_new();

        g_assert_false(precedence_takes_expiring(precedence, &(Check){}, &customer, &provider));
        g_assert_false(precedence_takes_unstable(precedence, &customer, &provider));
        g_assert_true(precedence_takes_expiring(precedence, &(Check){}, &customer, &later));
        g_assert_true(precedence_takes_unstable(precedence, &customer, &later));
        assert_says(OPS("after: 5m") WEB("tags: [a]"), OPS("after: 5m") CHAT("tags: [a]") WEB("tags: [a]"),
                        "");
}

static void test_new_check_and_longer_delay(void) {
        assert_says(OPS("after: 5m"), OPS("after: 5m") CHAT("default: false") WEB("alert_ids: [chat]"),
                        LOSES_BOTH);
        assert_says(OPS("after: 5m") CHAT("default: false"),
                        OPS("after: 5m") CHAT("default: false") WEB("alert_ids: [chat]"), "");
        assert_says(OPS("after: 1m") CHAT("default: true"), OPS("after: 5m") CHAT("default: true"),
                        LOSES_BOTH);
        assert_says(OPS("after: 5m") CHAT("default: true"), OPS("after: 9m") CHAT("default: true"), "");
}

static void test_customer(void) {
        assert_says(OPS("after: 5m") WEB("tags: [a]"),
                        OPS("after: 5m") CHAT("customer: true") WEB("alert_ids: [chat]"), "");
        assert_says(OPS("after: 5m") CHAT("customer: true") WEB("alert_ids: [chat]"),
                        OPS("after: 5m") CHAT("customer: false") WEB("alert_ids: [chat]"), LOSES_BOTH);
        assert_says(OPS("after: 9m") CHAT("customer: true, after: 5m") WEB("alert_ids: [chat]"),
                        OPS("after: 0s") CHAT("customer: true, after: 5m") WEB("alert_ids: [chat]"), "");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/alerts/precedence/a-minute", test_a_minute);
        g_test_add_func("/alerts/precedence/change", test_change);
        g_test_add_func("/alerts/precedence/tags", test_tags);
        g_test_add_func("/alerts/precedence/new-check-and-longer-delay", test_new_check_and_longer_delay);
        g_test_add_func("/alerts/precedence/customer", test_customer);
        return g_test_run();
}
