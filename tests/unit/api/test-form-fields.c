/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include <string.h>

#include "api/form-fields.h"
#include "config/preset.h"
#include "model/check.h"
#include "model/form-words.h"

static GPtrArray *list(const char *object, const char *kind) {
        g_autoptr(GPtrArray) presets = g_ptr_array_new_with_free_func(preset_free_item);

        presets_complete(presets);
        return form_fields_list(object, kind, presets);
}

static const FormField *find(const GPtrArray *rows, const char *name) {
        FOREACH (const FormField, row, rows)
                if (g_str_equal(row->name, name))
                        return row;
        return NULL;
}

static void test_short_forms(const void *object) {
        g_autoptr(GPtrArray) choice = list(object, "");
        const FormField *type = choice->pdata[0];

        g_assert_cmpuint(g_strv_length(type->choices), >=, 10);
        g_assert_cmpuint(g_strv_length(type->choices), ==, g_strv_length(type->titles));
        for (char **kind = type->choices; *kind; kind++) {
                g_autoptr(GPtrArray) rows = list(object, *kind);
                unsigned n_everyday = 0;

                g_assert_nonnull(find(rows, "name"));
                FOREACH (const FormField, row, rows) {
                        g_assert_true(row->everyday || !row->required);
                        n_everyday += row->everyday;
                }
                g_assert_cmpuint(n_everyday, <=, 10);
        }
}

/* A field without a row in form-words.c would be missing from every form. */
static void assert_complete(const ObjectType *type, const char *kind) {
        g_autoptr(GPtrArray) rows = form_fields_of(type, kind);

        for (const Field *field = type->fields; field < type->fields + type->n_fields; field++)
                if (form_has_field(type, kind, field) && !find(rows, field->name))
                        g_error("form-words.c has no row for %s", field->name);
}

static void test_every_field_has_words(void) {
        g_autoptr(GPtrArray) choice = list("check", "");

        for (char **kind = ((const FormField *) choice->pdata[0])->choices; *kind; kind++)
                assert_complete(&check_type, *kind);
        assert_complete(&alert_type, "smtp");
        assert_complete(&alert_type, "command");
}

static void assert_readable(const GPtrArray *rows) {
        g_autoptr(GHashTable) labels = g_hash_table_new(g_str_hash, g_str_equal);
        g_autoptr(GHashTable) sections = g_hash_table_new(g_str_hash, g_str_equal);
        const char *section = NULL;

        FOREACH (const FormField, row, rows) {
                g_assert_cmpint(g_utf8_strlen(row->label, -1), <=, FORM_LABEL_MAX_CHARS);
                g_assert_true(g_hash_table_add(labels, row->label));
                if (strstr(row->help, "quctl") || strstr(row->help, "--"))
                        g_error("The help of %s is for a shell: %s", row->name, row->help);
                if (g_strcmp0(row->section, section) == 0)
                        continue;
                /* The short form comes first, and no section comes twice. */
                g_assert_nonnull(row->section);
                g_assert_true(g_hash_table_add(sections, row->section));
                section = row->section;
        }
}

static void test_words(const void *object) {
        g_autoptr(GPtrArray) choice = list(object, "");
        const FormField *type = choice->pdata[0];

        for (char **title = type->titles; *title; title++)
                g_assert_null(strstr(*title, "quctl"));
        for (char **kind = type->choices; *kind; kind++) {
                g_autoptr(GPtrArray) rows = list(object, *kind);

                assert_readable(rows);
        }
}

static void test_words_follow_the_kind(void) {
        g_autoptr(GPtrArray) http = list("check", "http"), unit = list("check", "unit");

        g_assert_cmpstr(find(http, "target")->label, ==, "URL");
        g_assert_cmpstr(find(unit, "target")->label, ==, "Unit");
        g_assert_cmpstr(find(http, "nodes")->section, ==, FORM_SECTION_NETWORK);
        g_assert_true(find(unit, "nodes")->required && find(unit, "nodes")->everyday);
        g_assert_true(find(http, "target")->changes_probe);
        g_assert_false(find(http, "tags")->changes_probe);
}

static void test_only_usable_fields(void) {
        g_autoptr(GPtrArray) node = list("check", "node"), slack = list("alert", "slack");

        g_assert_nonnull(find(node, "tags"));
        g_assert_null(find(node, "target"));
        g_assert_nonnull(find(slack, "url"));
        g_assert_null(find(slack, "smtp_host"));
}

static void assert_destination(const char *kind, const char *expected) {
        g_autoptr(GPtrArray) rows = list("alert", kind);
        g_autoptr(GString) names = g_string_new(NULL);

        FOREACH (const FormField, row, rows)
                if (row->changes_destination)
                        g_string_append_printf(names, "%s ", row->name);
        g_assert_cmpstr(g_strchomp(names->str), ==, expected);
}

static void test_destination(void) {
        assert_destination("smtp",
                        "smtp_to smtp_from smtp_host smtp_port smtp_starttls smtp_user smtp_password "
                        "oauth_url oauth_client oauth_scope oauth_secret smtp_implicit_tls proxy ca");
        assert_destination("command", "command");
        assert_destination("twilio", "account token from to proxy ca");
}

static void test_alarming_kinds(void) {
        static const struct {
                const char *kind;
                bool asks, takes_reports;
        } cases[] = { { "smtp", false, true }, { "slack", false, true }, { "webhook", false, true },
                { "command", true, true }, { "pagerduty", true, false }, { "twilio", true, false } };
        g_autoptr(GPtrArray) choice = list("alert", "");
        const FormField *type = choice->pdata[0];

        g_assert_cmpuint(g_strv_length(type->cautions), ==, g_strv_length(type->choices));
        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autoptr(GPtrArray) rows = list("alert", cases[i].kind);
                size_t place = 0;

                while (!g_str_equal(type->choices[place], cases[i].kind))
                        place++;
                g_assert_cmpint(*type->cautions[place] != '\0', ==, cases[i].asks);
                g_assert_cmpint(find(rows, "report") != NULL, ==, cases[i].takes_reports);
        }
}

static void test_unknown(void) {
        g_assert_null(list("page", ""));
        g_assert_null(list("check", "smtp"));
        g_assert_null(list("alert", "TYPE"));
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_data_func("/api/form-fields/checks", "check", test_short_forms);
        g_test_add_data_func("/api/form-fields/alerts", "alert", test_short_forms);
        g_test_add_data_func("/api/form-fields/words-of-checks", "check", test_words);
        g_test_add_data_func("/api/form-fields/words-of-alerts", "alert", test_words);
        g_test_add_func("/api/form-fields/every-field-has-words", test_every_field_has_words);
        g_test_add_func("/api/form-fields/words-follow-the-kind", test_words_follow_the_kind);
        g_test_add_func("/api/form-fields/only-usable", test_only_usable_fields);
        g_test_add_func("/api/form-fields/destination", test_destination);
        g_test_add_func("/api/form-fields/alarming-kinds", test_alarming_kinds);
        g_test_add_func("/api/form-fields/unknown", test_unknown);
        return g_test_run();
}
