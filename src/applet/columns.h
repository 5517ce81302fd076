/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The columns of the table: their texts and sort orders. */

#include <gtk/gtk.h>

/* Appends all columns and sorts by state, down first. */
void columns_append(GtkColumnView *view);

void columns_resort(GtkColumnView *view);

/* the cells of a row, separated by tabs; caller frees */
char *columns_describe(gpointer row);
