/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the window, the panel and the notifications show: a row for each check, and a summary. No widgets, no
 * bus and no clock. */

#include <stdbool.h>

#include <gio/gio.h>

#include "applet/row.h"
#include "applet/summary.h"

typedef struct Board {
        GListStore *rows;  /* of Row, in no order */
        GHashTable *by_id; /* ID -> Row, both borrowed */
        GPtrArray *down;   /* of Row, borrowed: those that are down, by place */
        GPtrArray *due;    /* of Problem: those that are due, except outages, which the rows have */
        uint64_t n_due[_PROBLEM_KIND_MAX]; /* also counts those beyond the limit of the list */
        GPtrArray *cards;                  /* of Card; may be NULL */
        Summary summary;
        unsigned n_unread;   /* checks of a large cluster that have no row */
        bool is_current;     /* false: the rows are the last known ones */
        usec_t now_realtime; /* the cluster's time at the last update */
        RowChange change;    /* of all rows in the last update */
        unsigned pass;
} Board;

Board *board_new(void);
Board *board_free(Board *board);
DEFINE_CLEANUP(Board, board_free);

Row *board_find(const Board *board, const char *id);

/* A check keeps its Row. If view->checks is NULL, the rows stay. */
void board_update(Board *board, const DaemonView *view);
