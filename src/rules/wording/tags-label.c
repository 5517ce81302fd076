/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/tags-label.h"

#include <string.h>

#include "base/list.h"

static int count_of(GHashTable *counts, const char *tag) {
        return GPOINTER_TO_INT(g_hash_table_lookup(counts, tag));
}

static int compare_frequencies(gconstpointer a, gconstpointer b, gpointer counts) {
        return count_of(counts, *(const char *const *) b) - count_of(counts, *(const char *const *) a);
}

char **items_join_tags(const GPtrArray *items) {
        g_autoptr(GHashTable) counts = g_hash_table_new(g_str_hash, g_str_equal);
        g_autoptr(GPtrArray) tags = g_ptr_array_new();

        FOREACH (const NoticeItem, item, items)
                for (char **p = item->transition->check->tags; p && *p; p++)
                        if (g_hash_table_insert(counts, *p, GINT_TO_POINTER(count_of(counts, *p) + 1)))
                                g_ptr_array_add(tags, *p);
        g_ptr_array_sort_with_data(tags, compare_frequencies, counts); /* stable */
        g_ptr_array_add(tags, nullptr);
        return g_strdupv((char **) tags->pdata);
}

char *tags_label_new(char *const *tags, const char *lead, size_t max_bytes) {
        GString *label = g_string_new(",");

        if (lead)
                g_string_append_printf(label, "%s,", lead);
        for (; *tags; tags++)
                if (g_strcmp0(*tags, lead) != 0 && label->len + strlen(*tags) + strlen(",") <= max_bytes)
                        g_string_append_printf(label, "%s,", *tags);
        return g_string_free(label, /* free_segment= */ FALSE);
}

char **tags_label_split(const char *label) {
        g_auto(GStrv) parts = g_strsplit(label, ",", /* max_tokens= */ -1);
        g_autoptr(GStrvBuilder) tags = g_strv_builder_new();

        for (char **part = parts; *part; part++)
                if (**part)
                        g_strv_builder_add(tags, *part);
        return g_strv_builder_end(tags);
}
