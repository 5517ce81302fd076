/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What history.db covers. A single node that has lost its cluster state continues from there. */

#include "archive/database.h"
#include "model/history.h"

/* Time without events has no entry. So the file also notes up to when it lacks none. */
int extent_save(HistoryDb *db, const History *history);

char *extent_cluster_id(const char *path); /* NULL: unreadable. The caller frees it. */

typedef struct Extent {
        History *history;   /* NULL: the file has no entries */
        GPtrArray *unended; /* see unended_find(); likewise */
        char *moved_to;     /* Repair.moved_to */
} Extent;
void extent_done(Extent *extent);

/* Repairs the file if necessary. */
int extent_read(const char *path, const char *cluster_id, Extent *ret);
