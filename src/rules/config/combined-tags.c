/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/combined-tags.h"

#include <assert.h>

#include "model/tags.h"

static void collect_entries(GHashTable *set, char *const *entries) {
        for (; entries && *entries; entries++)
                if (tag_is_combined(*entries))
                        (void) g_hash_table_add(set, *entries);
}

static void collect_page(GHashTable *set, const Page *page) {
        collect_entries(set, page->tags);
        FOREACH (const PageGroup, group, page->groups)
                collect_entries(set, group->tags);
}

static void collect_document(GHashTable *set, const Document *document) {
        FOREACH (const Alert, alert, document->alerts)
                collect_entries(set, alert->tags);
        FOREACH (const Maintenance, window, document->maintenance)
                collect_entries(set, window->tags);
        FOREACH (const Page, page, document->pages)
                collect_page(set, page);
}

static void collect_selecting(GHashTable *set, const Selectors *entries, const Check *check) {
        for (char **tag = check->tags; tag && *tag; tag++) {
                const GPtrArray *candidates = selectors_find(entries, *tag);

                FOREACH (char, entry, candidates)
                        if (tag_selects(entry, check->tags))
                                (void) g_hash_table_add(set, entry);
        }
}

void combined_tags_collect_used(GHashTable *set, const Document *document) {
        g_autoptr(GHashTable) all = g_hash_table_new(g_str_hash, g_str_equal);
        _cleanup_(selectors_freep) Selectors *entries = selectors_new();
        GHashTableIter iter;
        void *entry;

        assert(set);
        assert(document);

        collect_document(all, document);
        if (g_hash_table_size(all) == 0)
                return;

        g_hash_table_iter_init(&iter, all);
        while (g_hash_table_iter_next(&iter, &entry, /* value= */ NULL))
                selectors_add(entries, (char *[]){ entry, NULL }, entry);
        FOREACH (const Check, check, document->checks)
                if (!check->disabled)
                        collect_selecting(set, entries, check);
}
