/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The part of an import that fills holes. The export may be this cluster's own, or one that was imported
 * before. In both, the numbers differ from this history's by a constant. Snapshots with the same date show
 * which one.
 *
 * The cluster has committed these numbers already, so the entries are stored at once, and the other nodes
 * fetch them. An entry that the file has is never replaced. */

#include "api/history.h"
#include "archive/database.h"

typedef struct Refill Refill;

Refill *refill_new(const History *history, const HistoryExport *header, const char *cluster_id);
Refill *refill_free(Refill *refill);
bool refill_is_own(const Refill *refill);   /* the header names this cluster */
bool refill_is_known(const Refill *refill); /* the lines so far are a part of this history */

/* Takes the lines that are not earlier than the history, newest first. */
int refill_stage(Refill *refill, HistoryDb *db, const HistoryEntry *entry, const char *line);
/* After the last line. *ret: the numbers of the history that the export covers; {0, 0}: none. */
int refill_plan(Refill *refill, HistoryDb *db, HistoryRange *ret);
/* An import reserves only the numbers that it needs, so the further entries of a later export may not fit.
 * Returns the date of the first entry that was left out for that reason, or 0. */
uint64_t refill_omitted_since(const Refill *refill);
/* Stores some of the missing entries. Returns 1 if there may be more. */
int refill_continue(Refill *refill, HistoryDb *db);
int refill_drop(HistoryDb *db); /* the staged lines */

/* For both parts of an import. The caller frees the results. */
char *imported_entry_text(uint64_t number, uint64_t at, GPtrArray *events);
char *imported_gap_text(uint64_t number, uint64_t at, uint64_t since, uint64_t until);
/* An entry that is left out may say that earlier time was blind. Returns from when, or UINT64_MAX. */
uint64_t imported_blind_since(const HistoryEntry *entry);
const HistoryEvent *imported_snapshot(const HistoryEntry *entry); /* its first event, or NULL */
