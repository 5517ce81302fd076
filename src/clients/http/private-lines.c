/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Turns the lines of display/ into HTML, so that the private view has the words of quctl and the
 * dashboard. */

#include <string.h>

#include "http/private-html.h"

#define LONG_CELL_BYTES 24 /* a longer cell may break within a word */

static const Span *span_at(const Line *line, unsigned i) {
        return &g_array_index(line->spans, Span, i);
}

static const char *class_of(Color color) {
        switch (color) {
        case COLOR_GOOD:
                return "up";
        case COLOR_BAD:
                return "down";
        case COLOR_DIM:
                return "blind";
        case COLOR_NOTICE:
                return "warning";
        default:
                return NULL;
        }
}

static void put_span(Writer *out, const Span *span) {
        const char *class = class_of(span->color);

        if (class)
                emit(out, "<span class=\"%s\">", class);
        private_text(out, span->text);
        if (class)
                emit(out, "</span>");
}

static void put_spans(Writer *out, const Line *line, unsigned from) {
        for (unsigned i = from; i < line->spans->len; i++)
                put_span(out, span_at(line, i));
}

static void put_row(Writer *out, const Line *row, const Line *headings) {
        emit(out, "<tr>");
        for (unsigned i = 0; i < row->spans->len; i++) {
                const Span *cell = span_at(row, i);
                const bool is_empty = !*cell->text || g_str_equal(cell->text, "-");

                emit(out, "<td data-heading=\"%s\"", span_at(headings, i)->text);
                if (is_empty || strlen(cell->text) > LONG_CELL_BYTES)
                        emit(out, " class=\"%s\"", is_empty ? "none" : "long");
                emit(out, "><bdi>");
                put_span(out, cell);
                emit(out, "</bdi></td>");
        }
        emit(out, "</tr>\n");
}

static const Line *line_with_role(const GPtrArray *lines, unsigned i, LineRole role) {
        const Line *line = i < lines->len ? lines->pdata[i] : NULL;

        return line && line->role == role ? line : NULL;
}

/* These three return the index of the next line. */

static unsigned put_table(Writer *out, const GPtrArray *lines, unsigned i) {
        const Line *headings = lines->pdata[i++], *row;

        emit(out, "<div><table><thead><tr>");
        for (unsigned column = 0; column < headings->spans->len; column++)
                emit(out, "<th>%s</th>", span_at(headings, column)->text);
        emit(out, "</tr></thead><tbody>\n");
        for (; (row = line_with_role(lines, i, LINE_CELLS)); i++)
                put_row(out, row, headings);
        emit(out, "</tbody></table></div>\n");
        return i;
}

static unsigned put_facts(Writer *out, const GPtrArray *lines, unsigned i) {
        const Line *line;

        emit(out, "<dl class=\"facts\">");
        for (; (line = line_with_role(lines, i, LINE_LABELLED)); i++) {
                if (*span_at(line, 0)->text != ' ') /* otherwise it continues the line before */
                        emit(out, "<dt>%s</dt>", span_at(line, 0)->text);
                emit(out, "<dd>");
                put_spans(out, line, /* from= */ 1);
                emit(out, "</dd>\n");
        }
        emit(out, "</dl>\n");
        return i;
}

static unsigned put_block(Writer *out, const GPtrArray *lines, unsigned i) {
        const Line *line = lines->pdata[i];

        if (line->role == LINE_HEADINGS)
                return put_table(out, lines, i);
        if (line->role == LINE_LABELLED)
                return put_facts(out, lines, i);

        if (line->role == LINE_TITLE) {
                char *title = g_ascii_strdown(span_at(line, 0)->text, -1);

                *title = g_ascii_toupper(*title);
                emit(out, "</div>\n");
                private_heading(out, title, /* count= */ 0);
                emit(out, "<div class=\"card rows\">");
                g_free(title);
        } else if (line->spans->len > 0) {
                emit(out, "<p>");
                put_spans(out, line, /* from= */ 0);
                emit(out, "</p>\n");
        }
        return i + 1;
}

void private_lines(Writer *out, const GPtrArray *lines) {
        emit(out, "<div class=\"card rows\">");
        for (unsigned i = 0; i < lines->len;)
                i = put_block(out, lines, i);
        emit(out, "</div>\n");
}
