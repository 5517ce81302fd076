/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "history/retention.h"

#include <string.h>

#include "base/limits.h"
#include "history/entries.h"

/* Beyond these, entries are deleted at the age of PATIENCE_SEC. Beyond OVERFLOW times as much, they are
 * deleted at once, because a clock that stands would never let them age. */
#define KEPT_MAX 1000
#define KEPT_MAX_BYTES ((size_t) 4 * 1024 * 1024)
#define PATIENCE_SEC 600
#define OVERFLOW 4

typedef struct Files {
        const HistoryStanding *of[PEERS_MAX];
        size_t n;
} Files;

static void list_files(const RecorderNow *now, const Value *value, Files *ret) {
        ret->n = 0;
        for (size_t i = 0; i < MIN(value_n_voters(value), PEERS_MAX); i++) {
                const char *voter = value_voter(value, i);
                const Heartbeat *said = consensus_heartbeat(now->consensus, now->boottime, voter, NULL);

                if (strcmp(voter, now->node_id) == 0)
                        ret->of[ret->n++] = now->own;
                else if (said && said->history)
                        ret->of[ret->n++] = said->history;
        }
}

static size_t count_holders(const Files *files, uint64_t first, uint64_t last) {
        size_t n = 0;

        for (size_t i = 0; i < files->n; i++)
                n += files->of[i]->first <= first && last <= files->of[i]->last;
        return n;
}

void retention_trim(const RecorderNow *now, const Value *value, uint64_t at, Delta *delta) {
        size_t n, size = 0;
        Record *const *records = value_slice(value, RECORD_ENTRY, &n);
        Files files;

        list_files(now, value, &files);
        for (size_t i = 0; i < n; i++)
                size += records[i]->body_size;

        for (size_t i = 0; i < n; i++) {
                const HistoryEntry *entry = records[i]->object;
                size_t factor = entry->at + PATIENCE_SEC <= at ? 1 : OVERFLOW;
                bool is_stored = count_holders(&files, entry->number, entry->number) * 2 >
                                 value_n_voters(value);

                if (!is_stored && n - i <= factor * KEPT_MAX && size <= factor * KEPT_MAX_BYTES)
                        return;
                delta_delete(delta, RECORD_ENTRY, entry->id);
                size -= records[i]->body_size;
        }
}

bool retention_is_lost(const RecorderNow *now, const Value *value) {
        uint64_t snapshot = value_history(value)->snapshot, oldest = entries_oldest(value);
        bool can_store = false;
        Files files;

        list_files(now, value, &files);
        for (size_t i = 0; i < files.n; i++)
                can_store = can_store || files.of[i]->stores;
        return can_store && snapshot < oldest && count_holders(&files, snapshot, oldest - 1) == 0;
}
