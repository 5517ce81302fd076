/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/json-entries.h"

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

char **json_entries_join(const Check *check) {
        char **entries = g_strdupv(check->json);

        for (char **entry = check->json_comparisons; entry && *entry; entry++)
                list_add(&entries, *entry);
        return entries;
}
