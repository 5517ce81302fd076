/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* One check in the table. It is a GObject because GTK's lists require that. Its texts are safe to display
 * (applet/text.h). */

#include <stdbool.h>

#include <gio/gio.h>

#include "model/info.h"

/* in sort order */
typedef enum RowState { ROW_DOWN, ROW_UNKNOWN, ROW_UP } RowState;

const char *row_state_to_string(RowState state);
RowState row_state_from_string(const char *text); /* ROW_UNKNOWN for other texts */

#define APPLET_TYPE_ROW (row_get_type())
G_DECLARE_FINAL_TYPE(Row, row, APPLET, ROW, GObject)

struct _Row {
        GObject parent;

        char *id;   /* not sanitized, never shown */
        char *name; /* no text is NULL */
        char *type;
        char *target;
        char *detail;
        char *holds; /* holds_text() */
        RowState state;
        usec_t since_usec;       /* wall clock, 0: never */
        usec_t stale_since_usec; /* wall clock, 0: not stale */
        uint32_t ok;
        uint32_t total;

        bool in_maintenance;
        bool is_held; /* it went down during maintenance, and the user was not notified */

        unsigned pass; /* the last update of the board that contained this check */
};

Row *row_new(const char *id);

/* Emits "changed" if a value differs. Returns true if the row must be sorted and filtered again. */
bool row_update(Row *row, const CheckInfo *check);

/* Whether the row contains all search terms from row_fold(). NULL matches every row. */
bool row_matches(const Row *row, char *const *words);
char **row_fold(const char *search); /* caller frees with g_strfreev() */

/* for sorting: by name, ties by id */
int row_compare_name(const Row *a, const Row *b);
int row_compare_state(const Row *a, const Row *b); /* down first, then by name */

/* "up", "down (stale)"; caller frees */
char *row_state_text(const Row *row);
