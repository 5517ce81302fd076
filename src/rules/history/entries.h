/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Writes the entries of one commit: turns values into events, and packs these into numbered entries. */

#include "cluster/value.h"

typedef struct Entries {
        uint64_t next; /* the number of the next entry */
        uint64_t at;
        GPtrArray *list; /* of HistoryEntry */
        size_t room;     /* in the last entry, in bytes */
} Entries;

/* lifecycle; embedded */
void entries_init(Entries *entries, uint64_t next, uint64_t at);
void entries_finish(Entries *entries, Delta *delta); /* puts them, and frees the rest */

/* steps */
void entries_add(Entries *entries, const HistoryEvent *event); /* copied */
/* The next event begins another entry. */
static inline void entries_end_entry(Entries *entries) {
        entries->room = 0;
}
void entries_add_changes(Entries *entries, const Value *before, const Value *after);
/* Returns the number of its first entry. Nothing may follow a snapshot. */
uint64_t entries_add_snapshot(Entries *entries, const Value *value, bool monthly);

/* The smallest number that the value still has an entry for; History.next if it has none. */
uint64_t entries_oldest(const Value *value);
