/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/yaml-mistakes.h"

#include <glib.h>
#include <stdbool.h>
#include <string.h>

#include "base/secret.h"

/* A plain scalar cannot begin with one of these. */
#define INDICATORS "[]{}*&!|>%@`,'\""

/* Counted from 0, without its line end. The caller frees it. */
static char *line_at(const char *text, size_t size, size_t number) {
        const char *p = text, *end = text + size, *line_end;

        for (; number > 0; number--) {
                p = memchr(p, '\n', (size_t) (end - p));
                if (!p)
                        return g_strdup("");
                p++;
        }
        line_end = memchr(p, '\n', (size_t) (end - p)) ?: end;
        return g_strchomp(g_strndup(p, (size_t) (line_end - p)));
}

static bool begins_with_one_of(const char *text, const char *characters) {
        return *text && strchr(characters, *text);
}

/* What follows the dashes of lists and the key. */
static const char *value_in(const char *line) {
        const char *value = line + strspn(line, " "), *colon;

        while (g_str_has_prefix(value, "- "))
                value += 1 + strspn(value + 1, " ");
        colon = strstr(value, ": ");
        if (colon && !begins_with_one_of(value, INDICATORS))
                value = colon + 1 + strspn(colon + 1, " ");
        return value;
}

static const char *advice_for(const char *value) {
        if (*value == '"')
                return "close the quotes, and write \\ and \" between them as \\\\ and \\\"";
        if (*value == '\'')
                return "close the quotes, and write ' between them as ''";
        if (begins_with_one_of(value, INDICATORS "?-") || strstr(value, ": ") ||
                        g_str_has_suffix(value, ":"))
                return "if the value is text, put it in quotes";
        return NULL;
}

/* For a quote or bracket that is not closed, the error is in a later line. The context is where it opens. */
static const char *advice_for_context(const yaml_parser_t *parser, const char *text, size_t size) {
        _cleanup_(secret_freep) char *line = line_at(text, size, parser->context_mark.line);
        const char *at = line;

        for (size_t i = 0; i < parser->context_mark.column && *at; i++)
                at = g_utf8_next_char(at);
        return parser->context && begins_with_one_of(at, "[{'\"") ? advice_for(at) : NULL;
}

/* Text that is copied from a web page has them. They matter where YAML needs a space. */
static bool has_false_space(const char *line) {
        return g_str_has_prefix(line + strspn(line, " -"), "\u00A0") || strstr(line, ":\u00A0");
}

char *yaml_explain_error(
                const yaml_parser_t *parser, const yaml_mark_t *mark, const char *text, size_t size) {
        _cleanup_(secret_freep) char *line = line_at(text, size, mark->line),
                                     *above = line_at(text, size, mark->line > 0 ? mark->line - 1 : 0);
        const char *problem = parser->problem ?: "unreadable", *value = value_in(line), *advice;
        const char *after_spaces = line + strspn(line, " ");

        if (*after_spaces == '\t')
                return g_strdup("the line is indented with a tab; use spaces");
        if (g_str_has_prefix(line, "```"))
                return g_strdup("the line is a Markdown fence; remove it");
        if (has_false_space(line))
                return g_strdup("the line has a non-breaking space; use ordinary spaces");
        if (mark->line > 0 && has_false_space(above))
                return g_strdup("the line above has a non-breaking space; use ordinary spaces");
        /* libyaml has no codes for its errors */
        if (strstr(problem, "<document start>") && g_strstr_len(text, (gssize) size, "\n..."))
                return g_strdup("text after the closing line \"...\"; move the text above that line");

        advice = advice_for_context(parser, text, size);
        if (!advice && mark->column >= (size_t) g_utf8_pointer_to_offset(line, value))
                advice = advice_for(value);
        return g_strdup_printf("%s%s%s%s%s", problem, parser->context ? " " : "", parser->context ?: "",
                        advice ? "; " : "", advice ?: "");
}
