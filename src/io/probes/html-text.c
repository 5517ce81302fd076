/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/html-text.h"

#include <stdlib.h>
#include <string.h>

#define NO_BREAK_SPACE "\xc2\xa0"
#define SOFT_HYPHEN "\xc2\xad"

static int compare_name(const void *name, const void *entity) {
        return strcmp(name, ((const HtmlEntity *) entity)->name);
}

static void append_seen(GString *text, const char *character) {
        if (!g_str_equal(character, SOFT_HYPHEN))
                g_string_append(text, g_str_equal(character, NO_BREAK_SPACE) ? " " : character);
}

static bool append_named(GString *text, const char *name) {
        const HtmlEntity *entity =
                        bsearch(name, html_entities, html_n_entities, sizeof *entity, compare_name);

        if (entity)
                append_seen(text, entity->text);
        return entity;
}

/* number: after "&#" */
static bool append_numbered(GString *text, const char *number) {
        const bool is_hex = g_ascii_tolower(*number) == 'x';
        char *end, bytes[8] = "";
        const guint64 c = g_ascii_strtoull(number + is_hex, &end, is_hex ? 16 : 10);

        if ((*end && *end != ';') || c == 0 || c > G_MAXUINT32 || !g_unichar_validate((gunichar) c))
                return false;
        if (c >= 0x80 && c < 0xa0) {
                (void) g_snprintf(bytes, sizeof bytes, "#%u", (unsigned) c);
                return append_named(text, bytes);
        }
        (void) g_unichar_to_utf8((gunichar) c, bytes);
        append_seen(text, bytes);
        return true;
}

/* source: at "&". Returns 0 if more bytes are needed. */
static size_t append_reference(const char *source, size_t n, bool is_last, GString *text) {
        char name[HTML_NAME_MAX_BYTES + 1] = "";
        size_t length = 1;

        while (length < MIN(n, HTML_NAME_MAX_BYTES) &&
                        (g_ascii_isalnum(source[length]) || source[length] == '#'))
                length++;
        if (length == n && !is_last)
                return 0;
        length += length < n && source[length] == ';';
        memcpy(name, source + 1, length - 1);
        if (length <= 2 || !(*name == '#' ? append_numbered(text, name + 1) : append_named(text, name)))
                g_string_append_len(text, source, (gssize) length);
        return length;
}

/* The two characters that append_seen() changes, if the source has them as they are. Returns 0 if more
 * bytes are needed. */
static size_t append_literal(const char *source, size_t n, bool is_last, GString *text) {
        if (n < 2 && !is_last)
                return 0;
        if (n < 2 || (source[1] != NO_BREAK_SPACE[1] && source[1] != SOFT_HYPHEN[1])) {
                g_string_append_c(text, *source);
                return 1;
        }
        append_seen(text, (const char[]){ source[0], source[1], 0 });
        return 2;
}

size_t html_plain_length(const char *source, size_t n) {
        size_t length = 0;

        while (length < n && source[length] != '&' && source[length] != NO_BREAK_SPACE[0])
                length++;
        return length;
}

size_t html_decode(const char *source, size_t n, bool is_last, GString *text) {
        size_t done = 0, step = 1;

        while (done < n && step > 0) {
                const char *p = source + done;

                step = html_plain_length(p, n - done);
                if (step > 0)
                        g_string_append_len(text, p, (gssize) step);
                else if (*p == '&')
                        step = append_reference(p, n - done, is_last, text);
                else
                        step = append_literal(p, n - done, is_last, text);
                done += step;
        }
        return done;
}

char *html_plain_spaces(const char *text) {
        GString *plain = g_string_new(text);

        (void) g_string_replace(plain, NO_BREAK_SPACE, " ", /* limit= */ 0);
        return g_string_free(plain, /* free_segment= */ FALSE);
}
