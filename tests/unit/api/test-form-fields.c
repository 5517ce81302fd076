/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "api/form-fields.h"
#include "config/preset.h"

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

static void test_only_usable_fields(void) {
        g_autoptr(GPtrArray) node = list("check", "node"), slack = list("alert", "slack");

        g_assert_nonnull(find(node, "tags"));
        g_assert_null(find(node, "target"));
        g_assert_nonnull(find(slack, "url"));
        g_assert_null(find(slack, "smtp_host"));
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
        g_test_add_func("/api/form-fields/only-usable", test_only_usable_fields);
        g_test_add_func("/api/form-fields/unknown", test_unknown);
        return g_test_run();
}
