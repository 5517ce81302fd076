/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The two requests to a node's history file. core/history.h says how to answer them. */

#include "cluster/record.h"

#define HISTORY_READ_BYTES (256 * 1024)
#define HISTORY_READ_MAX 1024 /* entries */

/* Store the entries in one durable transaction. A number that the file has with the same Record.body is
 * skipped. If it has another body, first delete that number and all greater ones, and call
 * core_history_opened() after the answer. Keep the smaller ones: this happens after `--recover`, when the
 * file may be the last copy. */
typedef struct HistoryStore {
        GPtrArray *entries; /* of Record (RECORD_ENTRY), in any order; may be empty; the array unrefs them */
        uint64_t first;     /* smaller numbers have expired and can be deleted at leisure; 0: none has */
} HistoryStore;

/* Read the entries of the range that the file has, newest first. Stop after HISTORY_READ_MAX entries, or
 * after the entry that reaches HISTORY_READ_BYTES. It is a plain value: keep a copy for the answer. */
typedef struct HistoryRead {
        uint64_t number; /* of the request */
        HistoryRange range;
} HistoryRead;
