/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The words of the one notification for all due problems of a kind. */

#include "applet/board.h"

typedef struct Grouped {
        GPtrArray *problems; /* of Problem, borrowed from the board; the rest is unset if it is empty */
        char *title;
        char *body;
        bool is_critical;
        const char *check_id; /* NULL: it is not about one check */
} Grouped;

void grouped_init(Grouped *grouped, const Board *board, ProblemKind kind);
void grouped_done(Grouped *grouped);

const char *grouped_id(ProblemKind kind); /* of the notification */
/* Appends a name to a list of at most ten. n: how many names came before it. */
void grouped_append_name(GString *names, unsigned n, const char *name);
