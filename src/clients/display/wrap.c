/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "display/wrap.h"

#include <string.h>

#define INDENTATION 2    /* of continuation lines that do not hang */
#define HANGING_LEAST 30 /* a narrower column of text is hard to read */

/* How many bytes of an escaped text go on one line of that width; *ret_skip: blanks after them. */
static size_t fit(const char *text, unsigned width, size_t *ret_skip) {
        const char *blank = NULL, *after_slash = NULL, *p = text;

        for (unsigned used = 0; *p; p = g_utf8_next_char(p)) {
                g_autofree char *character = g_strndup(p, (gsize) (g_utf8_next_char(p) - p));
                const unsigned w = text_width(character);

                if (used + w > width && p > text)
                        break;
                if (*p == ' ' && p > text && p[-1] != ' ')
                        blank = p;
                if (*p == '/' && used >= width / 2)
                        after_slash = p + 1;
                used += w;
        }
        if (!*p) {
                *ret_skip = 0;
                return (size_t) (p - text);
        }
        if (*p == ' ')
                blank = p;
        if (!blank)
                blank = after_slash ?: p;
        *ret_skip = 0;
        while (blank[*ret_skip] == ' ')
                (*ret_skip)++;
        return (size_t) (blank - text);
}

char **wrap_text(const char *text, unsigned width) {
        g_auto(GStrv) lines = g_strsplit(text ?: "", "\n", -1);
        g_autoptr(GPtrArray) wrapped = g_ptr_array_new_with_free_func(g_free);

        for (char **line = lines; *line; line++) {
                g_autofree char *escaped = text_escape(*line);
                const char *p = escaped;

                do {
                        size_t skip, n = fit(p, MAX(width, 1), &skip);

                        g_ptr_array_add(wrapped, g_strndup(p, n));
                        p += n + skip;
                } while (*p);
        }
        if (wrapped->len == 0)
                g_ptr_array_add(wrapped, g_strdup(""));
        g_ptr_array_add(wrapped, NULL);
        return (char **) g_ptr_array_free(g_steal_pointer(&wrapped), /* free_segment= */ FALSE);
}

/* ---- messages ---- */

/* An argument of a command may contain a double quote, as in "quctl check edit a --json='b!=""' --ip=4". */
static const char *closing_quote(const char *opening) {
        bool is_in_argument = false;

        for (const char *p = opening + 1; g_str_has_prefix(opening, "\"quctl ") && *p; p++)
                if (*p == '\'')
                        is_in_argument = !is_in_argument;
                else if (!is_in_argument && *p == '"')
                        return p;
                else if (!is_in_argument && *p == '\\' && p[1])
                        p++;
        return strchr(opening + 1, '"');
}

/* The length in bytes of the word, or of the quotation, with which the text begins. */
static size_t unbroken_length(const char *text) {
        const char *closing = *text == '"' ? closing_quote(text) : NULL, *rest = closing ?: text;

        return (size_t) (rest - text) + strcspn(rest, " ");
}

static void append_broken(GString *message, const char *line, unsigned width) {
        unsigned used = 0;

        while (*line) {
                const size_t blanks = strspn(line, " ");
                g_autofree char *word = g_strndup(line, blanks + unbroken_length(line + blanks));

                used += text_width(word);
                if (blanks > 0 && used > width) {
                        g_string_append_printf(message, "\n%*s%s", INDENTATION, "", word + blanks);
                        used = INDENTATION + text_width(word + blanks);
                } else
                        g_string_append(message, word);
                line += strlen(word);
        }
}

char *wrap_message(const char *text, unsigned width) {
        g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
        GString *message = g_string_new(NULL);

        for (char **line = lines; *line; line++) {
                if (line > lines)
                        g_string_append_c(message, '\n');
                if (width == 0 || **line == ' ')
                        g_string_append(message, *line);
                else
                        append_broken(message, *line, width);
        }
        return g_string_free(message, /* free_segment= */ FALSE);
}

/* ---- styled lines ---- */

static Line *last_line(const GPtrArray *lines) {
        return g_ptr_array_index(lines, lines->len - 1);
}

static void add_break(GPtrArray *lines, unsigned indentation) {
        const GArray *spans = last_line(lines)->spans;

        (void) g_strchomp(g_array_index(spans, Span, spans->len - 1).text);
        line_printf(lines_add(lines), COLOR_NONE, "%*s", (int) indentation, "");
}

static void add_span(GPtrArray *lines, const Span *span, unsigned indentation, unsigned width) {
        for (const char *p = span->text; *p;) {
                const unsigned used = line_width(last_line(lines));
                size_t blanks = strspn(p, " "), n;
                g_autofree char *word = g_strndup(p, blanks + strcspn(p + blanks, " "));

                if (used > indentation && used + text_width(word) > width) {
                        add_break(lines, indentation);
                        p += blanks;
                        continue;
                }
                n = fit(p, width - used, &blanks);
                line_take(last_line(lines), span->color, g_strndup(p, n));
                p += n;
        }
}

static unsigned leading_width(const Line *line) {
        unsigned width = 0;

        for (unsigned i = 0; i < line->n_leading; i++)
                width += text_width(g_array_index(line->spans, Span, i).text);
        return width;
}

static void add_line(GPtrArray *lines, const Line *line, unsigned width) {
        const unsigned leading = leading_width(line);
        const bool hangs = leading > 0 && leading + HANGING_LEAST <= width;
        const bool starts_below = !hangs && line_width(line) > width;
        const unsigned indentation = hangs ? leading : MIN(INDENTATION, width / 2);

        (void) lines_add(lines);
        for (unsigned i = 0; i < line->spans->len; i++) {
                if (starts_below && i == line->n_leading && line_width(last_line(lines)) > indentation)
                        add_break(lines, indentation);
                add_span(lines, &g_array_index(line->spans, Span, i), indentation, width);
        }
}

GPtrArray *wrap_lines(const GPtrArray *lines, unsigned width) {
        GPtrArray *wrapped = lines_new();

        for (unsigned i = 0; i < lines->len; i++)
                add_line(wrapped, g_ptr_array_index(lines, i), width > 0 ? width : G_MAXUINT);
        return wrapped;
}
