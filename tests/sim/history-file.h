/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A node's history file in memory, for the simulator and the tests of the core. It is a GTree from the ID of
 * an entry to its Record. */

#include "core/history.h"
#include "history-replay.h"

GTree *history_file_new(void);
const Record *history_file_find(GTree *file, uint64_t number);

void history_file_open(GTree *file, Core *core, Instant now);
/* Returns false if the file had another entry under one of the numbers. Then open it again. */
bool history_file_store(GTree *file, const HistoryStore *store);
/* Answers with at most `max` entries. */
void history_file_read(GTree *file, const HistoryRead *read, unsigned max, Core *core, Instant now);

/* What the file says about the check. The caller frees the result. */
CheckPast *history_file_past(GTree *file, const History *history, const char *check_id);
/* Of Segment: its timeline. */
GArray *history_file_segments(
                GTree *file, const History *history, const char *check_id, uint64_t from, uint64_t to);
