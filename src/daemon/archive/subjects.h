/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Selects the checks of a query. The history also knows removed checks, by their last name and tags. */

#include "api/history.h"
#include "archive/database.h"

#define UNKNOWN_SUBJECT_FORMAT                                                                              \
        "The history on this node has no check \"%s\". To list its checks, run \"quctl report\"."

typedef struct Subject {
        char *check_id;
        char *name;
        int64_t key;   /* in the index of events */
        bool is_named; /* by the filter, not only by a tag */
} Subject;

/* *ret: of Subject, which it frees, sorted by ID. If several checks have had a name, it means the newest.
 * -ENOENT: *reterr_unknown, borrowed from the filter, names no check. */
int subjects_select(
                HistoryDb *db, const HistoryFilter *filter, GPtrArray **ret, const char **reterr_unknown);
/* The same, but at most `max` of them, from the ID `first` on. */
int subjects_select_from(HistoryDb *db, const HistoryFilter *filter, const char *first, unsigned max,
                GPtrArray **ret, const char **reterr_unknown);
