/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster/value.h"
#include "history/cluster-past.h"
#include "page/parts.h"

#define NOTES_MAX 1000 /* of the newest notes, and again of older ones in unresolved threads */

/* Applies edits and withdrawals to the note events of the history (of DatedEvent). Returns the remaining
 * NoteInfo, oldest first, in an array that frees them. A note without an impact gets that of its part,
 * or else of its thread. */
GPtrArray *notes_current(const GArray *events);

/* The notes about one event, as a page shows them. */
typedef struct NoteThread {
        GPtrArray *notes; /* of NoteInfo, oldest first; borrowed, and at least one */
        usec_t resolved;  /* when a note resolved it; 0: it is open */
        Parts *parts;
} NoteThread;

/* shown: the IDs of the page's checks, or NULL for all checks. The array frees its elements. */
GPtrArray *notes_threads(const GPtrArray *notes, GHashTable *shown);
/* A NoteInfo for each thread that is open on a page: its last note, with the start, the title and all checks
 * of the thread. The array frees them. notes may be NULL, and loses lists of checks. */
GPtrArray *notes_open(GPtrArray *notes, const Value *value);
