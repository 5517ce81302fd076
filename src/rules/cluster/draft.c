/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/draft.h"

struct Draft {
        GHashTable *copies; /* Record -> its changed object */
        GPtrArray *records; /* the keys in the order of the first change, so that deltas are reproducible */
};

Draft *draft_new(void) {
        Draft *draft = g_new(Draft, 1);

        draft->copies = g_hash_table_new(NULL, NULL);
        draft->records = g_ptr_array_new();
        return draft;
}

Draft *draft_free(Draft *draft) {
        if (!draft)
                return NULL;

        FOREACH (const Record, record, draft->records)
                draft_discard(draft, record);
        g_hash_table_unref(draft->copies);
        g_ptr_array_unref(draft->records);
        g_free(draft);
        return NULL;
}

const void *draft_get(const Draft *draft, const Record *record) {
        return g_hash_table_lookup(draft->copies, record) ?: record->object;
}

void *draft_edit(Draft *draft, const Record *record) {
        void *copy = g_hash_table_lookup(draft->copies, record);

        if (!copy) {
                copy = object_copy(record_object_type(record->kind), record->object);
                (void) g_hash_table_insert(draft->copies, (void *) record, copy);
                g_ptr_array_add(draft->records, (void *) record);
        }
        return copy;
}

void draft_discard(Draft *draft, const Record *record) {
        void *copy;

        if (g_hash_table_steal_extended(draft->copies, record, NULL, &copy))
                (void) object_free(record_object_type(record->kind), copy);
}

size_t draft_length(const Draft *draft) {
        return g_hash_table_size(draft->copies);
}

void draft_finish(Draft *draft, Delta *delta) {
        void *copy;

        FOREACH (const Record, record, draft->records)
                if (g_hash_table_steal_extended(draft->copies, record, NULL, &copy))
                        delta_put_object(delta, record->kind, copy);
        g_ptr_array_set_size(draft->records, 0);
}
