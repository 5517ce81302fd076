/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/text.h"

#include <assert.h>
#include <stdbool.h>
#include <stdint.h>
#include <string.h>

#include <glib.h>

#include "base/cleanup.h"

/* control characters, noncharacters, Unicode line separators and bidirectional overrides */
static bool is_unwanted(gunichar c) {
        return g_unichar_iscntrl(c) || (c >= 0x2028 && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069) ||
               is_noncharacter(c);
}

char *text_clean(const char *text, size_t max) {
        g_autofree char *valid = g_utf8_make_valid(text ? text : "", -1);
        const char *end = valid + strlen(valid);

        if ((size_t) (end - valid) > max) {
                end = valid + max;
                while (end > valid && ((uint8_t) *end & 0xc0) == 0x80)
                        end--;
        }
        valid[end - valid] = '\0';

        for (char *p = valid; *p; p = g_utf8_next_char(p))
                if (!g_ascii_isprint(*p) && is_unwanted(g_utf8_get_char(p)))
                        memset(p, ' ', (size_t) (g_utf8_next_char(p) - p));
        return TAKE_PTR(valid);
}

char **text_words(const char *text) {
        char **words = g_strsplit_set(text, " \t", -1);
        size_t n = 0;

        for (char **word = words; *word; word++)
                if (**word)
                        words[n++] = *word;
                else
                        g_free(*word);
        words[n] = NULL;
        return words;
}

bool text_has_control(const char *text, const char *allowed) {
        assert(text);
        assert(allowed);

        for (const char *p = text; *p; p = g_utf8_next_char(p))
                if (g_unichar_iscntrl(g_utf8_get_char(p)) && !strchr(allowed, *p))
                        return true;
        return false;
}

bool text_has_blank_end(const char *text) {
        size_t length = strlen(text);

        return length > 0 &&
               (g_unichar_isspace(g_utf8_get_char(text)) ||
                               g_unichar_isspace(g_utf8_get_char(g_utf8_prev_char(text + length))));
}

/* p: three bytes of which the first is 0xEF, so U+F000 to U+FFFF */
static bool of_last_page(const unsigned char *p) {
        return is_noncharacter(0xf000u | (p[1] & 0x3fu) << 6 | (p[2] & 0x3fu));
}

/* p: four bytes, so U+10000 and up; matches U+xFFFE and U+xFFFF */
static bool of_plane_end(const unsigned char *p) {
        return (p[1] & 0x0f) == 0x0f && p[2] == 0xbf && p[3] >= 0xbe;
}

const char *noncharacter_find(const char *text, size_t size) {
        const unsigned char *p = (const unsigned char *) text;

        assert(text || size == 0);

        for (size_t i = 0; i < size; i++)
                if (p[i] >= 0xef && (p[i] == 0xef ? of_last_page(p + i) : of_plane_end(p + i)))
                        return text + i;
        return NULL;
}

char *text_unescape(const char *text, size_t *ret_size) {
        static const char letters[] = "rnt\\", meanings[] = "\r\n\t\\";
        g_autofree char *bytes = g_malloc0(strlen(text) + 1);
        size_t n = 0;

        for (const char *p = text; *p; p++)
                if (*p != '\\')
                        bytes[n++] = *p;
                else if (p[1] && strchr(letters, p[1]))
                        bytes[n++] = meanings[strchr(letters, *++p) - letters];
                else if (p[1] == 'x' && g_ascii_isxdigit(p[2]) && g_ascii_isxdigit(p[3])) {
                        bytes[n++] = (char) (g_ascii_xdigit_value(p[2]) << 4 | g_ascii_xdigit_value(p[3]));
                        p += 3;
                } else
                        return NULL;
        *ret_size = n;
        return g_steal_pointer(&bytes);
}

void text_append_number(GString *text, uint64_t number) {
        char digits[sizeof "18446744073709551615"], *first = digits + sizeof digits;

        do {
                *--first = (char) ('0' + number % 10);
                number /= 10;
        } while (number > 0);
        g_string_append_len(text, first, digits + sizeof digits - first);
}

char *text_shell_word(const char *text) {
        const bool is_plain = *text && !text[strspn(text, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "._-/")];

        return is_plain ? g_strdup(text) : g_shell_quote(text);
}
