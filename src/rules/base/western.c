/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/western.h"

#include <string.h>

#define CHARACTER_MAX_BYTES 4

static gunichar character_of(unsigned char byte) {
        /* from 0x80 on; the others are those of Latin-1 */
        static const gunichar2 own[] = { 0x20ac, 0x81, 0x201a, 0x192, 0x201e, 0x2026, 0x2020, 0x2021, 0x2c6,
                0x2030, 0x160, 0x2039, 0x152, 0x8d, 0x17d, 0x8f, 0x90, 0x2018, 0x2019, 0x201c, 0x201d,
                0x2022, 0x2013, 0x2014, 0x2dc, 0x2122, 0x161, 0x203a, 0x153, 0x9d, 0x17e, 0x178 };

        return byte >= 0x80 && byte < 0xa0 ? own[byte - 0x80] : byte;
}

static bool is_unfinished(const char *bytes, size_t size) {
        return size < CHARACTER_MAX_BYTES && !memchr(bytes, 0, size) &&
               g_utf8_get_char_validated(bytes, (gssize) size) == (gunichar) -2;
}

size_t western_repair(const char *bytes, size_t size, bool is_last, GString *text) {
        const char *p = bytes, *end = bytes + size, *stop;

        while (p < end) {
                (void) g_utf8_validate_len(p, (size_t) (end - p), &stop);
                while (stop < end && *stop == '\0') /* GLib stops at each, and a binary file has many */
                        stop++;
                if (stop > p) {
                        g_string_append_len(text, p, stop - p);
                        p = stop;
                } else if (!is_last && is_unfinished(p, (size_t) (end - p)))
                        break;
                else
                        g_string_append_unichar(text, character_of((unsigned char) *p++));
        }
        return (size_t) (p - bytes);
}
