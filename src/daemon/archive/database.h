/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* history.db: the file, its tables and its statements. Only the history's thread uses an open HistoryDb.
 *
 * In this folder, -EBADMSG always means that the file is damaged. archive/repair.h then replaces it. */

#include <sqlite3.h>
#include <stdatomic.h>
#include <sys/types.h>

#include "archive/unsaved-times.h"
#include "archive/withdrawals.h"
#include "model/history.h"

/* The file leaves as much of the disk to the cluster state as it takes itself, within these bounds. */
#define HISTORY_FREE_LEAST_BYTES ((int64_t) 64 * 1024 * 1024)
#define HISTORY_FREE_MOST_BYTES ((int64_t) 256 * 1024 * 1024)
#define HISTORY_PAGE_BYTES 4096

typedef struct HistoryDb {
        char *path;
        char *cluster_id;
        sqlite3 *sql; /* NULL: closed */
        ino_t inode;  /* of the open file */
        unsigned n_openings;
        GHashTable *statements; /* by the address of their text */
        GArray *held;           /* the numbers of all entries: history/numbers.h */
        uint64_t unverified;    /* entry_table_verify() has yet to read the entries up to this number */
        int n_saved_changes;    /* SQLite's count of changes when the log was last emptied */
        bool renewed;           /* `held` has changed in a way that the core cannot know */
        atomic_bool stops;      /* set by the loop: abort the check of the file */
        UnsavedTimes *unsaved;  /* the loop adds to them */
        Withdrawals *withdrawals;
        /* during a query */
        const GPtrArray *unstored; /* of Record, ascending: committed entries that found no room */
        uint64_t offered; /* another node has all entries from this number on; UINT64_MAX: none has */
} HistoryDb;

HistoryDb *history_db_new(const char *path, const char *cluster_id); /* touches no file */
HistoryDb *history_db_free(HistoryDb *db);
DEFINE_CLEANUP(HistoryDb, history_db_free);

/* Opens or creates the file, and checks its pages. -ESTALE: it belongs to another cluster. -ENOTSUP: a newer
 * version wrote it. */
int history_db_open(HistoryDb *db);
void history_db_close(HistoryDb *db);
/* -ENOSPC: too little of the disk is free. Ask before each write that adds data. */
int history_db_check_space(const HistoryDb *db);

/* ---- statements ----
 *
 * `sql` is a string literal. `types` has a letter for each parameter: "i" for an int64_t or uint64_t, "s"
 * for a text, "b" for a GByteArray. They are borrowed until the rows are released. */

typedef sqlite3_stmt HistoryRows;
static inline void history_rows_releasep(HistoryRows **rows) {
        if (*rows)
                (void) sqlite3_reset(*rows);
}

int history_db_select(HistoryDb *db, HistoryRows **ret, const char *sql, const char *types, ...);
int history_rows_next(HistoryRows *rows);                     /* 1: a row; 0: the end */
const char *history_rows_text(HistoryRows *rows, int column); /* never NULL */
/* Runs a statement to its end. Returns 1 and the first column if it has a row. If ret is NULL, success is
 * always 0, because statements such as "PRAGMA incremental_vacuum" have rows at times. */
int history_db_run(HistoryDb *db, int64_t *ret, const char *sql, const char *types, ...);

int history_db_begin(HistoryDb *db);
/* Commits, or rolls back if r is negative. Returns r, or the error of the commit. */
int history_db_end(HistoryDb *db, int r);
