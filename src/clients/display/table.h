/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A table, aligned by display width. Cells are escaped, so their content cannot break the layout. */

#include <stdio.h>

#include "base/cleanup.h"
#include "display/styled-text.h"
#include "display/text.h"

typedef struct Table Table;

/* headers: n_columns of them, borrowed for ever (literals) */
Table *table_new(const char *const *headers, size_t n_columns);
Table *table_free(Table *table);
DEFINE_CLEANUP(Table, table_free);

/* The next cell, row after row; text copied. */
void table_add(Table *table, const char *text);
void table_add_start(Table *table, const char *text, int n_bytes);
void table_add_color(Table *table, const char *text, Color color);

/* Call it after the last row. The table must have a column with this header. */
void table_remove_column(Table *table, const char *header);

typedef struct TableStyle {
        bool no_header;
        bool color;
        bool as_cells;  /* each cell is one span, also if it is empty, and nothing is aligned */
        unsigned width; /* of the terminal: the last column is cut to fit; 0: nothing is cut */
        unsigned fit;   /* the width for table_add_fitted(); 0: unlimited */
} TableStyle;
/* appends its lines, the header first */
void table_add_to(const Table *table, const TableStyle *style, GPtrArray *lines);
/* Cuts nothing: if the table is wider than style->fit, its widest cells continue on further lines. */
void table_add_fitted(const Table *table, const TableStyle *style, GPtrArray *lines);
/* Cuts the last column if style->width allows that and it is enough. Otherwise fits the table. */
void table_print(const Table *table, const TableStyle *style, FILE *file);
