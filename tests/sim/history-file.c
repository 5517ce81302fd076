/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "history-file.h"

#include <string.h>

#include "history/numbers.h"

static int compare_ids(const void *a, const void *b, void *userdata) {
        return strcmp(a, b);
}

static HistoryEntry *entry_of(GTreeNode *node) {
        return ((const Record *) g_tree_node_value(node))->object;
}

GTree *history_file_new(void) {
        return g_tree_new_full(compare_ids, NULL, NULL, record_unref_item);
}

const Record *history_file_find(GTree *file, uint64_t number) {
        g_autofree char *id = history_entry_id(number);

        return g_tree_lookup(file, id);
}

void history_file_open(GTree *file, Core *core, Instant now) {
        g_autoptr(GArray) held = numbers_new();

        for (GTreeNode *node = g_tree_node_first(file); node; node = g_tree_node_next(node)) {
                numbers_add(held, (HistoryRange){ entry_of(node)->number, entry_of(node)->number });
        }
        core_history_opened(core, now, (const HistoryRange *) (void *) held->data, held->len);
}

bool history_file_store(GTree *file, const HistoryStore *store) {
        bool agrees = true;

        FOREACH (Record, record, store->entries) {
                const Record *known = g_tree_lookup(file, record->id);

                if (known && strcmp(known->body, record->body) == 0)
                        continue;
                agrees = agrees && !known;
                while (known && g_tree_lookup(file, record->id))
                        (void) g_tree_remove(file, g_tree_node_key(g_tree_node_last(file)));
                g_tree_insert(file, record->id, record_ref(record));
        }
        while (g_tree_nnodes(file) > 0 && entry_of(g_tree_node_first(file))->number < store->first)
                (void) g_tree_remove(file, g_tree_node_key(g_tree_node_first(file)));
        return agrees;
}

void history_file_read(GTree *file, const HistoryRead *read, unsigned max, Core *core, Instant now) {
        g_autoptr(GPtrArray) texts = g_ptr_array_new_with_free_func(history_text_free_item);

        for (uint64_t number = read->range.last; number >= read->range.first && texts->len < max; number--) {
                const Record *record = history_file_find(file, number);

                if (record)
                        g_ptr_array_add(texts, history_text_copy(&(HistoryText){ number, record->body }));
        }
        core_history_read(core, now, read, texts);
}

CheckPast *history_file_past(GTree *file, const History *history, const char *check_id) {
        g_autoptr(GPtrArray) entries = g_ptr_array_new();
        _cleanup_(replay_freep) Replay *replay = NULL;

        for (GTreeNode *node = g_tree_node_first(file); node; node = g_tree_node_next(node)) {
                g_ptr_array_add(entries, entry_of(node));
        }
        replay = replay_new(history, entries);
        return replay_check(replay, check_id);
}

GArray *history_file_segments(
                GTree *file, const History *history, const char *check_id, uint64_t from, uint64_t to) {
        _cleanup_(check_past_freep) CheckPast *past = history_file_past(file, history, check_id);

        return timeline_segments(past->timeline, (int64_t) from, (int64_t) to);
}
