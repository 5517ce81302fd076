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

/* Chats take ":100:" in "2001:db8:100::1" for an emoji. No other number but 1234 names one, so times and
 * ports stay as they are. */
static bool begins_emoji(const char *p) {
        const size_t n = *p == ':' ? strspn(p + 1, "_+-" G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS) : 0;

        if (n == 0 || p[n + 1] != ':')
                return false;
        return strspn(p + 1, G_CSET_DIGITS) < n || strncmp(p, ":100:", n + 2) == 0 ||
               strncmp(p, ":1234:", n + 2) == 0;
}

static bool has_emoji(Word word) {
        for (const char *p = word.start; p < word.end; p++)
                if (begins_emoji(p))
                        return true;
        return false;
}

static bool is_emphasis(Word word, const char *p) {
        return (*p == '*' || *p == '_') && is_inline_sign(word, p);
}

/* A card has only emphasis, links and lists, and a list loses nothing of its text. */
static void append_for_card(GString *quoted, Word word) {
        for (const char *p = word.start; p < word.end; p++) {
                const bool would_escape = *p == '\\' && p[1] && strchr("[])", p[1]);

                if (is_emphasis(word, p) || would_escape || (*p == '[' && is_block_sign(word, p)))
                        g_string_append_c(quoted, '\\');
                g_string_append_c(quoted, *p);
        }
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

/* A list loses nothing of its text, and would look worse with a dash in code. */
static void append_as_code(GString *quoted, Word word) {
        bool has_sign = has_emoji(word);

        for (const char *p = word.start; p < word.end; p++)
                has_sign = has_sign || is_inline_sign(word, p) || is_block_sign(word, p);
        g_string_append(quoted, has_sign ? "`" : "");
        for (const char *p = word.start; p < word.end; p++)
                if (*p == '`')
                        g_string_append(quoted, LIKE_A_BACKTICK);
                else
                        g_string_append_c(quoted, *p);
        g_string_append(quoted, has_sign ? "`" : "");
}

/* Mattermost would show a backslash before the colon of an emoji. */
static void append_word(GString *quoted, Word word, Markdown markdown) {
        if (markdown == MARKDOWN_CARD)
                append_for_card(quoted, word);
        else if (markdown == MARKDOWN_CODE || has_emoji(word))
                append_as_code(quoted, word);
        else
                append_with_backslashes(quoted, word);
}

/* Chats turn a URL into a link before they look for other signs than code. A card does not. */
static void append_url(GString *quoted, Word url, Markdown markdown) {
        for (const char *p = url.start; p < url.end; p++)
                if (*p == '`' || (markdown == MARKDOWN_CARD && is_emphasis(url, p)))
                        g_string_append_printf(quoted, "%%%02X", (unsigned) *p);
                else
                        g_string_append_c(quoted, *p);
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

                append_word(quoted, word, markdown);
                append_url(quoted, (Word){ .start = word.end, .end = end }, markdown);
                p = end + strspn(end, " \n");
                g_string_append_len(quoted, end, p - end);
                begins_line = memchr(end, '\n', (size_t) (p - end)) || end == text;
        }
        return g_string_free(quoted, /* free_segment= */ FALSE);
}

/* The pair whose text begins at p, or NULL. */
static const char *const *find_pair(const char *const *pairs, const char *p) {
        for (; pairs && *pairs; pairs += 2)
                if (**pairs == *p && strncmp(p, *pairs, strlen(*pairs)) == 0)
                        return pairs;
        return NULL;
}

/* Of the URL in a word: what follows its host. Returns `end` if there is none. */
static const char *find_path(const char *start, const char *end) {
        const char *url = find_url(start, end), *host = url < end ? strchr(url, '/') + 2 : end;

        return host + strcspn(host, "/?# \n");
}

/* An invisible character within a path would lead to another page. So "/@ann" becomes "/%40ann". */
char *markdown_escape(const char *text, const Escapes *escapes) {
        GString *escaped = g_string_new(NULL);
        const char *end = text, *path = text; /* of the word that p is in */

        for (const char *p = text; *p;) {
                const char *const *pair = find_pair(escapes->always, p);
                const char *const *defusing = pair ? NULL : find_pair(escapes->defuse, p);

                if (p >= end) {
                        end = p + strcspn(p, " \n");
                        path = find_path(p, end);
                }
                pair = pair ?: defusing;
                if (defusing && p >= path && p < end)
                        g_string_append_uri_escaped(escaped, pair[0], NULL, /* allow_utf8= */ FALSE);
                else
                        g_string_append_len(escaped, pair ? pair[1] : p, pair ? -1 : 1);
                p += pair ? strlen(pair[0]) : 1;
        }
        return g_string_free(escaped, /* free_segment= */ FALSE);
}
