/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Draws the dashboard on a canvas. It knows neither the terminal nor the bus.
 *
 *   ┌─ node … master … quorum … ─┐   header
 *   │ [1] Nodes  [2] Checks …    │   tabs, and the filter
 *   ├─ summary ──────────────────┤
 *   │ rows                       │
 *   │ the worst problems         │
 *   └─ the last event ──── 1-9/9 ┘
 *   keys, a message, or the filter being typed */

#include "model/info.h"
#include "problems/overview.h"
#include "tui/columns.h"
#include "tui/dialogs.h"
#include "tui/list.h"

typedef struct Layout {
        Tab tab;
        List *lists[_TAB_MAX];
        usec_t now_realtime;

        const NodeInfo *node;        /* borrowed; NULL: not known yet */
        const char *problem;         /* borrowed; NULL: none */
        const char *history_problem; /* why the checks have no bars; borrowed; NULL: none */
        usec_t read_at;              /* when the data was read; 0: never */
        size_t totals[_TAB_MAX];
        size_t n_pending;
        Overview *overview; /* empty before layout_count() */

        char *event; /* the last one */
        bool event_is_good;
        char *status; /* result of the user's last action; NULL: none */
        bool status_is_good;
        GString *typing; /* the filter while it is edited, else NULL */
} Layout;

void layout_init(Layout *layout);
void layout_done(Layout *layout);

void layout_count(Layout *layout, const GPtrArray *peers, const GPtrArray *checks, const GPtrArray *alerts);
void layout_set_event(Layout *layout, bool is_good, const char *text, usec_t when);
void layout_begin_filter(Layout *layout);
bool layout_filter_key(Layout *layout, const Key *key); /* false: no filter is being typed */
void layout_draw(Layout *layout, Canvas *canvas, Dialogs *dialogs);
