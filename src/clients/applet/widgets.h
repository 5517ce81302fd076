/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the list and the details have in common. */

#include <adwaita.h>

#include "applet/board.h"

#define BUILT(builder, name) ((void *) gtk_builder_get_object(builder, name))

void label_show(GtkLabel *label, const char *text); /* an empty label is hidden */
void icon_show(GtkImage *icon, RowState state, bool is_marked);

/* The widgets that show one check. */
typedef struct CheckWidgets {
        GtkImage *icon;
        GtkLabel *name;
        GtkLabel *detail;
        GtkLabel *state;        /* with the holds */
        GtkWidget *acknowledge; /* a button, which may also end an acknowledgement */
} CheckWidgets;

void check_widgets_show(const CheckWidgets *widgets, const Row *row, const Board *board);
/* Appends their texts as one line, with tabs between them. */
void check_widgets_describe(const CheckWidgets *widgets, GString *text);
