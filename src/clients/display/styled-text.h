/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Colored lines of text, shared by verbs and the dashboard. */

#include <stdio.h>

#include "base/cleanup.h"
#include "display/text.h"

typedef struct Span {
        char *text; /* escaped: safe on a terminal */
        Color color;
} Span;

/* For a medium that arranges the lines itself. A terminal ignores it. */
typedef enum LineRole {
        LINE_TEXT,
        LINE_TITLE,    /* of a section */
        LINE_LABELLED, /* its first span names the rest */
        LINE_HEADINGS, /* of a table; see TableStyle.as_cells */
        LINE_CELLS
} LineRole;

typedef struct Line {
        LineRole role;
        GArray *spans;      /* of Span, from left to right */
        unsigned n_leading; /* the spans before line_hang() */
} Line;

Line *line_new(void);
Line *line_free(Line *line);
DEFINE_CLEANUP(Line, line_free);

/* Appends an escaped copy. Accepts NULL. */
void line_add(Line *line, Color color, const char *text);
void line_printf(Line *line, Color color, const char *format, ...) G_GNUC_PRINTF(3, 4);
/* escaped: consumed */
void line_take(Line *line, Color color, char *escaped);
/* What is appended next is running text: wrap_lines() continues it in this column. */
void line_hang(Line *line);
/* columns of a terminal */
unsigned line_width(const Line *line);

GPtrArray *lines_new(void); /* of Line; frees its elements */
Line *lines_add(GPtrArray *lines);
/* Appends a line that begins with a label; its text follows. */
Line *lines_add_labelled(GPtrArray *lines, const char *label);
void lines_print(const GPtrArray *lines, bool color, FILE *file);
