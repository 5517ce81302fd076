/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The data of the window: a row for each check, and a summary of the cluster. No widgets and no bus. */

#include <stdbool.h>

#include <gio/gio.h>

#include "applet/row.h"

/* Each text is one line, safe to display, and never NULL. */
typedef struct Summary {
        char *cluster; /* master, quorum and term */
        char *peers;
        char *hint;
        char *alerts; /* those that are failing */
} Summary;

typedef struct BoardObserver {
        /* the order or the counts of the rows may have changed */
        void (*reordered)(void *userdata);
        void (*summarized)(void *userdata);
        /* a state changed while there was no connection, or a check is still down after its maintenance */
        void (*missed)(void *userdata, const Row *row, RowState from);
} BoardObserver;

typedef struct Board Board;

Board *board_new(const BoardObserver *observer, void *userdata);
Board *board_free(Board *board);

/* questions */
GListModel *board_rows(Board *board); /* of Row, in no order; borrowed */
Row *board_find(const Board *board, const char *id);
unsigned board_count(Board *board, RowState state);
const Summary *board_summary(const Board *board);

/* checks: all checks, of CheckInfo. A check keeps its Row, so it stays selected. Checks beyond CHECKS_MAX
 * are ignored. after_gap: call missed() for each changed state. */
void board_set_checks(Board *board, const GPtrArray *checks, bool after_gap);
/* Call this for each transition. Returns true if maintenance holds its notification back. */
bool board_holds_back(Board *board, const char *id, RowState to);
/* peers: of PeerInfo; alerts: of AlertInfo */
void board_set_cluster(Board *board, const NodeInfo *node, const GPtrArray *peers, const GPtrArray *alerts);
