/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "page/writer.h"

#include <assert.h>
#include <stdbool.h>
#include <string.h>

#include "base/text.h"

#define REPLACEMENT_CHARACTER 0xfffd

/* Returns what stands for the character, or NULL if it stands for itself. */
typedef const char *escape_t(gunichar c);

static const char *escape_markup(gunichar c) {
        switch (c) {
        case '&':
                return "&amp;";
        case '<':
                return "&lt;";
        case '>':
                return "&gt;";
        case '"':
                return "&quot;";
        default:
                return NULL;
        }
}

/* With "<" escaped, no browser can mistake the file for HTML. */
static const char *escape_json(gunichar c) {
        switch (c) {
        case '"':
                return "\\\"";
        case '\\':
                return "\\\\";
        case '\n':
                return "\\n";
        case '\t':
                return "\\t";
        case '<':
                return "\\u003c";
        default:
                return NULL;
        }
}

static const char *escape_style(gunichar c) {
        return c == '<' ? "\\3c " : NULL;
}

static bool is_allowed(gunichar c) {
        const bool sets_direction = (c >= 0x202a && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);

        return c == '\n' || c == '\t' || !(g_unichar_iscntrl(c) || is_noncharacter(c) || sets_direction);
}

static void append_escaped(GString *bytes, const char *text, escape_t *escape) {
        g_autofree char *valid = g_utf8_make_valid(text ?: "", -1);

        for (const char *p = valid; *p; p = g_utf8_next_char(p)) {
                const gunichar c = g_utf8_get_char(p);
                const char *escaped = escape(c);

                if (escaped)
                        g_string_append(bytes, escaped);
                else if (c != '\r')
                        g_string_append_unichar(bytes, is_allowed(c) ? c : REPLACEMENT_CHARACTER);
        }
}

static void append_text(Writer *writer, const char *text) {
        if (writer->syntax == SYNTAX_MARKUP)
                append_escaped(writer->bytes, text, escape_markup);
        else if (!text)
                g_string_append(writer->bytes, "null");
        else {
                g_string_append_c(writer->bytes, '"');
                append_escaped(writer->bytes, text, escape_json);
                g_string_append_c(writer->bytes, '"');
        }
}

Writer writer_begin(Syntax syntax) {
        return (Writer){ .syntax = syntax, .bytes = g_string_new(NULL) };
}

GBytes *writer_end(Writer *writer) {
        return g_string_free_to_bytes(g_steal_pointer(&writer->bytes));
}

void emit(Writer *writer, const char *format, ...) {
        const char *sign;
        va_list args;

        va_start(args, format);
        for (; (sign = strchr(format, '%')); format = sign + 2) {
                assert(sign[1] == 's' || sign[1] == 'u');
                g_string_append_len(writer->bytes, format, sign - format);
                if (sign[1] == 's')
                        append_text(writer, va_arg(args, const char *));
                else
                        g_string_append_printf(writer->bytes, "%u", va_arg(args, unsigned));
        }
        va_end(args);
        g_string_append(writer->bytes, format);
}

void emit_written(Writer *writer, const Writer *part) {
        assert(writer->syntax == part->syntax);
        g_string_append_len(writer->bytes, part->bytes->str, (gssize) part->bytes->len);
}

void emit_constant(Writer *writer, const char *constant) {
        g_string_append(writer->bytes, constant);
}

void emit_style(Writer *writer, const char *css) {
        append_escaped(writer->bytes, css, escape_style);
}
