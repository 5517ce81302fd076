/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A scrollable table with filter and sort order. The cursor follows its row. Invisible rows are read only
 * when the rows, the filter or the order change, so tens of thousands of rows are fast. */

#include "base/usec.h"
#include "tui/canvas.h"
#include "tui/key.h"

#define LIST_FILTER_MAX_BYTES 256
#define LIST_LAST_TURN 4

typedef struct ListColumn {
        const char *title; /* of a chart: the unit of its characters, which follows their number */
        unsigned least;    /* minimum width */
        unsigned yields;   /* the turn in which it shrinks, up to LIST_LAST_TURN; 0: never */
        unsigned most;     /* maximum width; 0: none */
        bool optional;     /* shown only if there is room to spare, or if the rows are sorted by it */
        bool is_chart;     /* drawn by the ListChart, and never sorted by; its width divides `most` */
} ListColumn;

typedef struct ListModel {
        const ListColumn *columns; /* the last column may shrink to nothing */
        size_t n_columns;
        const char *(*id)(const void *row);
        /* caller frees */
        char *(*cell)(const void *row, size_t column, usec_t now_realtime, Style *ret_style);
        int (*compare)(const void *a, const void *b, size_t column); /* as qsort(3) */
        /* Stores at most max borrowed texts for the filter to search. Returns their number. */
        size_t (*texts)(const void *row, const char **ret, size_t max);
        bool (*is_hidden)(const void *row);           /* may be NULL */
        int (*urgency)(const void *a, const void *b); /* the order of an unsorted list; may be NULL */
} ListModel;

/* Appends the chart of a row to the line. */
typedef void (*ListChart)(void *userdata, const void *row, unsigned width, Line *line);

typedef struct List List;

/* ---- lifecycle ---- */

List *list_new(const ListModel *model); /* model: borrowed */
List *list_free(List *list);
DEFINE_CLEANUP(List, list_free);

/* ---- steps ---- */

/* Takes a reference to rows. Call this again after rows change in place. */
void list_set_rows(List *list, GPtrArray *rows, usec_t now_realtime);
/* Without this, a chart column is blank. userdata: borrowed */
void list_set_chart(List *list, ListChart chart, void *userdata);
/* Shows the rows that match every term, ignoring case. A term matches part of a text or a prefix of the ID.
 * "" and NULL match all rows. */
void list_set_filter(List *list, const char *filter);
void list_sort_next(List *list);    /* next column; unsorted after the last */
void list_sort_reverse(List *list); /* no effect if unsorted */
/* Returns false if the key is not a cursor key. */
bool list_key(List *list, const Key *key);
/* Also sets the page size from the height of the canvas. */
void list_draw(List *list, Canvas *canvas, usec_t now_realtime);

/* ---- questions ---- */

const void *list_selected(const List *list); /* the row, NULL: none */
const char *list_filter(const List *list);   /* "": none */
size_t list_n_rows(const List *list);
size_t list_n_shown(const List *list); /* that pass the filter */
/* The rows that list_draw() drew last. The caller frees the array, which borrows them. */
GPtrArray *list_visible(const List *list);
/* The first and last visible row, counted from 1. Returns false if there is none. */
bool list_where(const List *list, size_t *ret_first, size_t *ret_last);
