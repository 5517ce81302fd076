/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The entries in history.db, and the index of their events. A row of the index points into the body of an
 * entry. So a report for one check reads its own events, and not the megabytes of a snapshot. */

#include "archive/database.h"
#include "cluster/record.h"
#include "history/cluster-past.h"

/* Lists of events that belong to no check. Checks have positive subjects. */
#define SUBJECT_OF_SCOPE(scope) (-(int64_t) (scope))

/* Fills HistoryDb.held for a file that was just opened, and verifies its newest entries. */
int entry_table_load(HistoryDb *db);
/* Verifies some further entries, and their index. Returns 1 if there are more. */
int entry_table_verify(HistoryDb *db);

/* SQLite notices damage only in the structure of its pages, so each row has this sum. */
int64_t entry_table_checksum(uint64_t number, int64_t at, const char *bytes, size_t size);

/* records: of Record (RECORD_ENTRY). See HistoryStore. They are only read, not reffed. */
int entry_table_store(HistoryDb *db, const GPtrArray *records);
/* *ret: of HistoryText, which it frees. See HistoryRead. */
int entry_table_read(HistoryDb *db, const HistoryRange *range, GPtrArray **ret);
/* Deletes some of the entries before `first`, in a small transaction. Returns 1 if there may be more. */
int entry_table_expire(HistoryDb *db, uint64_t first);

/* When recorded time begins. That is later than History.since once entries have expired. */
int entry_table_since(HistoryDb *db, const History *history, usec_t *ret);
/* *ret: of Hole, the entries of the history that the file lacks. */
int entry_table_find_holes(HistoryDb *db, const History *history, GArray **ret);
/* *ret: of DatedEvent; it frees their events. */
int entry_table_read_events(HistoryDb *db, int64_t subject, const HistoryRange *numbers, GArray **ret);
/* Likewise, all note events of the history. See archive/withdrawals.h. */
int entry_table_read_notes(HistoryDb *db, const History *history, GArray **ret);
/* Adds the IDs of the checks that have this name in one of these entries. ids: a set that frees its keys */
int entry_table_find_named(HistoryDb *db, const char *name, const HistoryRange *numbers, GHashTable *ids);
/* The subject of a check ID, which is added if necessary. */
int entry_table_add_subject(HistoryDb *db, const char *check_id, int64_t *ret);

/* Returns 1 and the date of the subject's first event in these entries, or 0 if it has none. */
int entry_table_first_date(HistoryDb *db, int64_t subject, const HistoryRange *numbers, int64_t *ret);
