/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "template/rune.h"

#include <assert.h>

bool rune_is_valid(gunichar rune) {
        return rune <= RUNE_MAX && (rune < 0xD800 || rune > 0xDFFF);
}

/* The Unicode Standard, table 3-7: which second byte may follow which first. */
size_t rune_decode(const char *s, size_t n, gunichar *ret) {
        const unsigned char *p = (const unsigned char *) s;
        unsigned char least = 0x80, most = 0xBF;
        gunichar rune;
        size_t width;

        assert(ret);

        if (n == 0)
                return 0;
        *ret = p[0];
        if (p[0] < 0x80)
                return 1;

        *ret = RUNE_ERROR;
        if (p[0] >= 0xC2 && p[0] <= 0xDF)
                width = 2;
        else if (p[0] >= 0xE0 && p[0] <= 0xEF)
                width = 3;
        else if (p[0] >= 0xF0 && p[0] <= 0xF4)
                width = 4;
        else
                return 1;
        if (n < width)
                return 1;

        if (p[0] == 0xE0)
                least = 0xA0;
        else if (p[0] == 0xED)
                most = 0x9F;
        else if (p[0] == 0xF0)
                least = 0x90;
        else if (p[0] == 0xF4)
                most = 0x8F;
        if (p[1] < least || p[1] > most)
                return 1;

        rune = p[0] & (0x7Fu >> width);
        for (size_t i = 1; i < width; i++) {
                if (i > 1 && (p[i] & 0xC0) != 0x80)
                        return 1;
                rune = rune << 6 | (p[i] & 0x3F);
        }
        *ret = rune;
        return width;
}

size_t rune_count(const char *s, size_t n) {
        size_t count = 0;
        gunichar rune;

        for (size_t i = 0; i < n; count++)
                i += (signed char) s[i] >= 0 ? 1 : rune_decode(s + i, n - i, &rune);
        return count;
}

size_t rune_encode(gunichar rune, char *buffer) {
        return (size_t) g_unichar_to_utf8(rune_is_valid(rune) ? rune : RUNE_ERROR, buffer);
}

bool rune_is_printable(gunichar rune) {
        if (rune < 0x7F)
                return rune >= ' ';
        switch (g_unichar_type(rune)) {
        case G_UNICODE_CONTROL:
        case G_UNICODE_FORMAT:
        case G_UNICODE_UNASSIGNED:
        case G_UNICODE_PRIVATE_USE:
        case G_UNICODE_SURROGATE:
        case G_UNICODE_SPACE_SEPARATOR:
        case G_UNICODE_LINE_SEPARATOR:
        case G_UNICODE_PARAGRAPH_SEPARATOR:
                return false;
        default:
                return rune <= RUNE_MAX;
        }
}

bool rune_is_word(gunichar rune) {
        if (rune < 0x80)
                return g_ascii_isalnum((char) rune) || rune == '_';
        switch (g_unichar_type(rune)) {
        case G_UNICODE_LOWERCASE_LETTER:
        case G_UNICODE_UPPERCASE_LETTER:
        case G_UNICODE_TITLECASE_LETTER:
        case G_UNICODE_MODIFIER_LETTER:
        case G_UNICODE_OTHER_LETTER:
        case G_UNICODE_DECIMAL_NUMBER:
                return true;
        default:
                return false;
        }
}

bool rune_is_space(gunichar rune) {
        return (rune >= '\t' && rune <= '\r') || rune == ' ' || rune == 0x85 || rune == 0xA0 ||
               rune == 0x1680 || (rune >= 0x2000 && rune <= 0x200A) || rune == 0x2028 || rune == 0x2029 ||
               rune == 0x202F || rune == 0x205F || rune == 0x3000;
}
