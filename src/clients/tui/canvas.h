/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A rectangle of cells in memory, which tui/screen.h shows or a test compares. Rows and columns count from
 * 0. Drawing is clipped. The canvas escapes all text, so callers need not. */

#include <stdbool.h>

#include <glib.h>

#include "base/cleanup.h"
#include "display/styled-text.h"

/* The meaning of a text; the screen chooses its appearance. STYLE_SELECTED can be added to any style. */
typedef enum Style {
        STYLE_PLAIN,
        STYLE_GOOD,
        STYLE_BAD,
        STYLE_DIM,
        STYLE_NOTICE, /* a message, or the sort column */
        STYLE_ALARM,  /* the data is outdated */
        STYLE_HEADER, /* over columns */
        STYLE_BAR,    /* the line at the top, tabs */
        STYLE_KEY,    /* a key that may be pressed */
        STYLE_FRAME,  /* lines around a box */
        STYLE_FIELD,  /* editable text */
        _STYLE_MAX,
        STYLE_SELECTED = 1 << 8 /* the row or field of the cursor */
} Style;

#define CANVAS_COMBINING_MAX 3 /* marks kept on one character */

typedef struct Cell {
        gunichar characters[1 + CANVAS_COMBINING_MAX]; /* the character and its marks, padded with 0 */
        unsigned char width;                           /* 1 or 2; 0: right half of a wide character */
        unsigned short style;                          /* Style, including STYLE_SELECTED */
} Cell;

typedef struct Canvas Canvas;

/* ---- lifecycle ---- */

Canvas *canvas_new_memory(unsigned width, unsigned height);
/* A part of another canvas. The view shares its cells and must not outlive it. */
Canvas *canvas_new_view(Canvas *canvas, int y, int x, unsigned width, unsigned height);
Canvas *canvas_free(Canvas *canvas);
DEFINE_CLEANUP(Canvas, canvas_free);

/* ---- questions ---- */

unsigned canvas_width(const Canvas *canvas);
unsigned canvas_height(const Canvas *canvas);
const Cell *canvas_cell(const Canvas *canvas, unsigned y, unsigned x);
/* Returns false if the cursor is hidden. */
bool canvas_where_cursor(const Canvas *canvas, unsigned *ret_y, unsigned *ret_x);
/* Width of the escaped text, in columns. */
unsigned canvas_text_width(const char *utf8);

/* ---- drawing ---- */

void canvas_clear(Canvas *canvas);
/* Draws text at y,x, padded to width or shortened with "…". Returns the width without padding. NULL is
 * "". */
unsigned canvas_text(Canvas *canvas, int y, int x, unsigned width, Style style, const char *utf8);
unsigned canvas_printf(Canvas *canvas, int y, int x, unsigned width, Style style, const char *format, ...)
                G_GNUC_PRINTF(6, 7);
/* Draws the spans in their colors, in at most width columns and without padding. */
void canvas_line(Canvas *canvas, int y, int x, unsigned width, const Line *line);
/* fills with blanks */
void canvas_fill(Canvas *canvas, int y, int x, unsigned width, unsigned height, Style style);
/* a frame along the edge, blanks inside, and a title in its upper line (NULL: none) */
void canvas_box(Canvas *canvas, const char *title);
/* A negative y hides the cursor, as canvas_clear() does. */
void canvas_cursor(Canvas *canvas, int y, int x);
