/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/json-entries.h"

#include <string.h>

#include "base/text.h"
#include "model/document-list.h"
#include "wire/json-path.h"

static bool list_has(char *const *list, const char *entry) {
        return list && g_strv_contains((const char *const *) list, entry);
}

static void list_add(char ***list, const char *entry) {
        const unsigned n = *list ? g_strv_length(*list) : 0;

        *list = g_renew(char *, *list, n + 2);
        (*list)[n] = g_strdup(entry);
        (*list)[n + 1] = NULL;
}

static bool is_comparison(const char *entry) {
        _cleanup_(comparison_done) Comparison comparison = {};
        g_autofree char *problem = json_comparison_problem(entry);

        return !problem && comparison_init(&comparison, entry) &&
               (!comparison.is_plain || !json_expectation_is_valid(entry));
}

void json_entries_sort(Check *check, const Check *base) {
        g_auto(GStrv) entries = NULL;

        if (check->type != CHECK_HTTP)
                return;
        entries = TAKE_PTR(check->json);
        for (char **entry = entries; entry && *entry; entry++) {
                if ((base && list_has(base->json, *entry)) || !is_comparison(*entry))
                        list_add(&check->json, *entry);
                else if (!list_has(check->json_comparisons, *entry))
                        list_add(&check->json_comparisons, *entry);
        }
}

void json_entries_sort_all(Document *document, const Document *base) {
        g_autoptr(GHashTable) before =
                        document_list_index(&document_lists[DOCUMENT_CHECKS], base ?: &(Document){});

        FOREACH (Check, check, document->checks)
                json_entries_sort(check, g_hash_table_lookup(before, check->id ?: ""));
}

char *json_entry_respell(const char *entry) {
        _cleanup_(comparison_done) Comparison comparison = {};
        g_autofree char *sign = NULL, *compact = NULL, *spaced = NULL;
        const char *value;

        if (!is_comparison(entry) || !comparison_init(&comparison, entry))
                return NULL;
        /* The sign is empty for an operator that is a word, which then counts as a part of the value. */
        sign = g_strndup(comparison.expected,
                        comparison.op > OPERATOR_AT_LEAST ? 0 : 1 + (comparison.expected[1] == '='));
        value = comparison.expected + strlen(sign);
        value += strspn(value, " ");

        compact = g_strconcat(comparison.left, g_str_equal(sign, "=") ? "==" : sign, value, NULL);
        if (*sign && !g_str_equal(compact, entry) && is_comparison(compact))
                return TAKE_PTR(compact);
        spaced = g_strdup_printf("%s %s %s", comparison.left, sign, value);
        return g_str_equal(spaced, entry) ? g_strconcat(comparison.left, "   ", comparison.expected, NULL)
                                          : TAKE_PTR(spaced);
}

char **json_entries_join(const Check *check) {
        char **entries = g_strdupv(check->json);

        for (char **entry = check->json_comparisons; entry && *entry; entry++)
                list_add(&entries, *entry);
        return entries;
}

/* --json replaces the whole list, so the command repeats the entries that are right. */
char *json_entries_respell_command(const Check *check) {
        g_auto(GStrv) entries = json_entries_join(check);
        g_autofree char *name = text_shell_word(*check->name == '-' ? check->id : check->name);
        GString *command = g_string_new("quctl check edit ");

        g_string_append(command, name);
        for (char **entry = entries; *entry; entry++) {
                g_autofree char *respelled =
                                list_has(check->json, *entry) ? json_entry_respell(*entry) : NULL;
                g_autofree char *word = text_shell_word(respelled ?: *entry);

                g_string_append_printf(command, " --json=%s", word);
        }
        return g_string_free(command, /* free_segment= */ FALSE);
}
