/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/markdown.h"

#include <glib.h>
#include <stdbool.h>
#include <string.h>

#define ZERO_WIDTH_SPACE "\u200b"
#define LIKE_A_BACKTICK "\u02cb" /* in most services, code cannot contain a backtick */

/* A part of a line without spaces and URLs. */
typedef struct Word {
        const char *start, *end;
        bool begins_line;
} Word;

/* "my_db" is no emphasis, and a backslash before a letter or digit escapes nothing. */
static bool is_inline_sign(Word word, const char *p) {
        const bool follows_letter = p > word.start && g_ascii_isalnum(p[-1]);
        const bool precedes_letter = g_ascii_isalnum(p[1]);

        switch (*p) {
        case '_':
                return !follows_letter || !precedes_letter;
        case '\\':
                return !precedes_letter;
        case '<': /* a tag of HTML */
                return precedes_letter || p[1] == '/';
        default:
                return strchr("*`~|", *p);
        }
}

/* A heading, a quotation, or the definition of a link, as which "[::1]:80" would vanish. */
static bool is_block_sign(Word word, const char *p) {
        return word.begins_line && p == word.start && strchr("#>[", *p);
}

/* "-", "+", "---", "-#", or the last sign of "1." and "1)" */
static bool is_list_sign(Word word, const char *p) {
        const char *after_number = word.start + strspn(word.start, G_CSET_DIGITS);

        if (!word.begins_line || p != after_number)
                return false;
        if (p == word.start)
                return p + strspn(p, "-+#") == word.end;
        return strchr(".)", *p) && p + 1 == word.end;
}

/* "&amp;". Not all services take a backslash before it. */
static bool begins_entity(const char *p) {
        const size_t n = *p == '&' ? strspn(p + 1, "#" G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS) : 0;

        return n > 0 && p[n + 1] == ';';
}

static void append_with_backslashes(GString *quoted, Word word) {
        for (const char *p = word.start; p < word.end; p++) {
                if (is_inline_sign(word, p) || is_block_sign(word, p) || is_list_sign(word, p))
                        g_string_append_c(quoted, '\\');
                g_string_append_c(quoted, *p);
                if (begins_entity(p))
                        g_string_append(quoted, ZERO_WIDTH_SPACE);
        }
}

static void append_replacing_backticks(GString *quoted, const char *start, const char *end, const char *by) {
        for (const char *p = start; p < end; p++)
                if (*p == '`')
                        g_string_append(quoted, by);
                else
                        g_string_append_c(quoted, *p);
}

/* A list loses nothing of its text, and would look worse with a dash in code. */
static void append_as_code(GString *quoted, Word word) {
        bool has_sign = false;

        for (const char *p = word.start; p < word.end; p++)
                has_sign = has_sign || is_inline_sign(word, p) || is_block_sign(word, p);
        g_string_append(quoted, has_sign ? "`" : "");
        append_replacing_backticks(quoted, word.start, word.end, LIKE_A_BACKTICK);
        g_string_append(quoted, has_sign ? "`" : "");
}

/* Returns `end` if there is none. */
static const char *find_url(const char *start, const char *end) {
        for (const char *p = start; p < end; p++) {
                const bool has_scheme = strncmp(p, "http://", strlen("http://")) == 0 ||
                                        strncmp(p, "https://", strlen("https://")) == 0;

                if (has_scheme && (p == start || !g_ascii_isalnum(p[-1])))
                        return p;
        }
        return end;
}

char *markdown_quote(const char *text, Markdown markdown) {
        GString *quoted;
        bool begins_line = true;

        if (markdown == MARKDOWN_NONE)
                return g_strdup(text);

        quoted = g_string_new(NULL);
        for (const char *p = text; *p;) {
                const char *end = p + strcspn(p, " \n");
                const Word word = { p, find_url(p, end), begins_line };

                if (markdown == MARKDOWN_BACKSLASH)
                        append_with_backslashes(quoted, word);
                else
                        append_as_code(quoted, word);
                append_replacing_backticks(quoted, word.end, end, "%60");
                p = end + strspn(end, " \n");
                g_string_append_len(quoted, end, p - end);
                begins_line = memchr(end, '\n', (size_t) (p - end)) || end == text;
        }
        return g_string_free(quoted, /* free_segment= */ FALSE);
}
