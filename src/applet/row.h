/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A check as the applet knows it: one row of the table. An object, because lists of GTK hold objects; it
 * emits "changed" when something of it has changed. Its texts are ready to be shown (applet/text.h). */

#include <stdbool.h>

#include <gio/gio.h>

#include "model/info.h"

/* in the order in which they matter */
typedef enum RowState { ROW_DOWN, ROW_UNKNOWN, ROW_UP } RowState;

const char *row_state_to_string(RowState state);
RowState row_state_from_string(const char *text); /* what is not known is ROW_UNKNOWN */

#define APPLET_TYPE_ROW (row_get_type())
G_DECLARE_FINAL_TYPE(Row, row, APPLET, ROW, GObject)

struct _Row {
        GObject parent;

        char *id;   /* as the daemon names it, never shown */
        char *name; /* never NULL, nor the others */
        char *type;
        char *target;
        char *detail;
        RowState state;
        usec_t since_usec;       /* wall clock, 0: never */
        usec_t stale_since_usec; /* wall clock, 0: not stale */
        uint32_t ok;
        uint32_t total;

        unsigned pass; /* of the board: the last one that has seen it */
};

Row *row_new(const char *id);

/* Emits "changed" if a value differs. Returns true if the row must be sorted and filtered again. */
bool row_update(Row *row, const CheckInfo *check);

/* whether all words, folded by row_fold(), stand somewhere in the row; NULL or none: yes */
bool row_matches(const Row *row, char *const *words);
char **row_fold(const char *search); /* caller frees with g_strfreev() */

/* for sorting: by name, ties by id */
int row_compare_name(const Row *a, const Row *b);
int row_compare_state(const Row *a, const Row *b); /* down first; of the same state by name */

/* "up", "down (stale)"; caller frees */
char *row_state_text(const Row *row);
