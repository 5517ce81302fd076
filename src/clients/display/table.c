/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "display/table.h"
#include "display/wrap.h"

#include <assert.h>

#define GAP 2                /* blanks between columns */
#define WHOLE_WORD_MOST 24   /* a longer word is broken before other columns get narrow */
#define LAST_COLUMN_LEAST 10 /* below this width, let the terminal wrap instead */

typedef struct Cell {
        char *text; /* escaped */
        unsigned width;
        Color color;
} Cell;

struct Table {
        const char **headers;
        size_t n_columns;
        unsigned *widths;
        GArray *cells;
};

static void cell_clear(void *p) {
        Cell *cell = p;

        g_free(cell->text);
}

Table *table_new(const char *const *headers, size_t n_columns) {
        Table *table = g_new0(Table, 1);

        assert(headers);
        assert(n_columns > 0);

        table->headers = g_memdup2(headers, n_columns * sizeof *headers);
        table->n_columns = n_columns;
        table->widths = g_new0(unsigned, n_columns);
        table->cells = g_array_new(/* zero_terminated= */ FALSE, /* clear= */ FALSE, sizeof(Cell));
        g_array_set_clear_func(table->cells, cell_clear);
        return table;
}

Table *table_free(Table *table) {
        if (!table)
                return NULL;

        g_array_unref(table->cells);
        g_free(table->widths);
        g_free(table->headers);
        g_free(table);
        return NULL;
}

void table_add_color(Table *table, const char *text, Color color) {
        Cell cell = { .text = text_escape(text), .color = color };
        size_t column;

        assert(table);

        column = table->cells->len % table->n_columns;
        cell.width = text_width(cell.text);
        table->widths[column] = MAX(table->widths[column], cell.width);
        g_array_append_val(table->cells, cell);
}

void table_add(Table *table, const char *text) {
        table_add_color(table, text, COLOR_NONE);
}

void table_add_start(Table *table, const char *text, int n_bytes) {
        g_autofree char *start = g_strdup_printf("%.*s", n_bytes, text ?: "");

        table_add(table, start);
}

void table_remove_column(Table *table, const char *header) {
        size_t column = 0, n_kept = 0;

        while (!g_str_equal(table->headers[column], header))
                column++;
        for (size_t i = 0; i < table->cells->len; i++) {
                Cell cell = g_array_index(table->cells, Cell, i);

                g_array_index(table->cells, Cell, i).text = NULL;
                if (i % table->n_columns == column)
                        cell_clear(&cell);
                else
                        g_array_index(table->cells, Cell, n_kept++) = cell;
        }
        g_array_set_size(table->cells, (unsigned) n_kept);
        for (table->n_columns--; column < table->n_columns; column++) {
                table->headers[column] = table->headers[column + 1];
                table->widths[column] = table->widths[column + 1];
        }
}

/* The width available for the last column. UINT_MAX: unlimited. */
static unsigned last_column_limit(const unsigned *widths, size_t n_columns, unsigned terminal_width) {
        unsigned used = 0;

        if (terminal_width == 0)
                return G_MAXUINT;
        for (size_t i = 0; i + 1 < n_columns; i++)
                used += widths[i] + GAP;
        if (terminal_width < used + LAST_COLUMN_LEAST)
                return G_MAXUINT;
        return terminal_width - used;
}

static void add_row(
                const Table *table, const Cell *cells, const unsigned *widths, unsigned limit, Line *line) {
        unsigned pending = 0; /* blanks that are only written when something follows */

        for (size_t i = 0; i < table->n_columns; i++) {
                const Cell *cell = &cells[i];

                if (cell->width > 0) {
                        bool cut = i + 1 == table->n_columns && cell->width > limit;

                        line_printf(line, COLOR_NONE, "%*s", (int) pending, "");
                        if (i + 1 == table->n_columns)
                                line_hang(line);
                        line_take(line, cell->color,
                                        cut ? text_cut(cell->text, limit) : g_strdup(cell->text));
                        pending = 0;
                }
                pending += widths[i] - cell->width + GAP;
        }
}

static void add_cells(const Table *table, const Cell *cells, LineRole role, Line *line) {
        line->role = role;
        for (size_t i = 0; i < table->n_columns; i++)
                g_array_append_vals(line->spans, &(Span){ g_strdup(cells[i].text), cells[i].color }, 1);
}

static unsigned column_width(const Table *table, const TableStyle *style, size_t i) {
        return MAX(table->widths[i], style->no_header ? 0 : text_width(table->headers[i]));
}

static unsigned *column_widths(const Table *table, const TableStyle *style) {
        unsigned *widths = g_new(unsigned, table->n_columns);

        for (size_t i = 0; i < table->n_columns; i++)
                widths[i] = column_width(table, style, i);
        return widths;
}

void table_add_to(const Table *table, const TableStyle *style, GPtrArray *lines) {
        g_autofree unsigned *widths = NULL;
        unsigned limit;

        assert(table);
        assert(style);
        assert(table->cells->len % table->n_columns == 0);

        widths = column_widths(table, style);
        limit = last_column_limit(widths, table->n_columns, style->width);

        if (!style->no_header) {
                g_autofree Cell *header = g_new0(Cell, table->n_columns);

                for (size_t i = 0; i < table->n_columns; i++)
                        header[i] = (Cell){ (char *) table->headers[i], text_width(table->headers[i]),
                                COLOR_HEADER };
                if (style->as_cells)
                        add_cells(table, header, LINE_HEADINGS, lines_add(lines));
                else
                        add_row(table, header, widths, limit, lines_add(lines));
        }
        for (size_t i = 0; i < table->cells->len; i += table->n_columns) {
                const Cell *cells = &g_array_index(table->cells, Cell, i);

                if (style->as_cells)
                        add_cells(table, cells, LINE_CELLS, lines_add(lines));
                else
                        add_row(table, cells, widths, limit, lines_add(lines));
        }
}

/* ---- fitting ---- */

static unsigned longest_word(const Table *table, size_t column) {
        unsigned longest = 0;

        for (size_t i = column; i < table->cells->len; i += table->n_columns) {
                g_auto(GStrv) words = g_strsplit(g_array_index(table->cells, Cell, i).text, " ", -1);

                for (char **word = words; *word; word++)
                        longest = MAX(longest, text_width(*word));
        }
        return longest;
}

/* Narrows the widest column until the table fits. Headers stay whole, and so do words up to word_most. */
static void narrow(const Table *table, unsigned fit, unsigned word_most, unsigned *widths) {
        g_autofree unsigned *least = g_new(unsigned, table->n_columns);
        unsigned total = 0;

        for (size_t i = 0; i < table->n_columns; i++) {
                const unsigned header = text_width(table->headers[i]), word = longest_word(table, i);

                least[i] = MAX(header, MIN(word, word_most));
                total += widths[i] + (i > 0 ? GAP : 0);
        }
        for (; total > fit; total--) {
                unsigned *widest = NULL;

                for (size_t i = 0; i < table->n_columns; i++)
                        if (widths[i] > least[i] && (!widest || widths[i] > *widest))
                                widest = &widths[i];
                if (!widest)
                        return;
                (*widest)--;
        }
}

static void add_wrapped_row(Table *table, const Cell *cells, const unsigned *widths) {
        g_autofree char ***parts = g_new(char **, table->n_columns);
        unsigned height = 0;

        for (size_t i = 0; i < table->n_columns; i++) {
                parts[i] = wrap_text(cells[i].text, widths[i]);
                height = MAX(height, g_strv_length(parts[i]));
        }
        for (unsigned y = 0; y < height; y++)
                for (size_t i = 0; i < table->n_columns; i++)
                        table_add_color(table, y < g_strv_length(parts[i]) ? parts[i][y] : "",
                                        cells[i].color);
        for (size_t i = 0; i < table->n_columns; i++)
                g_strfreev(parts[i]);
}

void table_add_fitted(const Table *table, const TableStyle *style, GPtrArray *lines) {
        _cleanup_(table_freep) Table *wrapped = table_new(table->headers, table->n_columns);
        g_autofree unsigned *widths = column_widths(table, style);

        if (style->fit == 0)
                return table_add_to(table, style, lines);

        narrow(table, style->fit, WHOLE_WORD_MOST, widths);
        narrow(table, style->fit, /* word_most= */ 1, widths);
        for (size_t i = 0; i < table->cells->len; i += table->n_columns)
                add_wrapped_row(wrapped, &g_array_index(table->cells, Cell, i), widths);
        table_add_to(wrapped, &(TableStyle){ .no_header = style->no_header }, lines);
}

void table_print(const Table *table, const TableStyle *style, FILE *file) {
        g_autoptr(GPtrArray) lines = lines_new();
        g_autofree unsigned *widths = column_widths(table, style);

        if (last_column_limit(widths, table->n_columns, style->width) < G_MAXUINT)
                table_add_to(table, style, lines);
        else
                table_add_fitted(table, style, lines);
        lines_print(lines, style->color, file);
}
