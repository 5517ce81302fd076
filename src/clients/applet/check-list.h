/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The list of checks in the window, those that are down first. Only rows near the visible part have
 * widgets. */

#include "applet/widgets.h"

typedef struct CheckList CheckList;

CheckList *check_list_new(GtkListView *view, const Board *board); /* both borrowed */
CheckList *check_list_free(CheckList *list);

void check_list_update(CheckList *list); /* after the board */
void check_list_search(CheckList *list, const char *text);
unsigned check_list_length(const CheckList *list);
void check_list_describe(const CheckList *list, GString *text); /* the rows that have widgets, in order */
