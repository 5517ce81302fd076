/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/output-text.h"

#include <stdint.h>
#include <string.h>

#include "base/file-text.h"
#include "base/western.h"

#define ESCAPE '\033'
#define BYTE_ORDER_MARK 0xfeff
#define REPLACEMENT 0xfffd

/* ---- character sets ---- */

typedef enum Encoding { ENCODING_BYTES, ENCODING_UTF16LE, ENCODING_UTF16BE } Encoding;

/* The end of a log has no byte order mark, but a zero beside each character of ASCII. A shell drops these
 * zeros from an argument, and leaves the mark. */
static Encoding find_encoding(const char *bytes, size_t size) {
        if (size < 4 || !memchr(bytes, 0, size))
                return ENCODING_BYTES;
        if (file_text_is_utf16(bytes, size))
                return (uint8_t) bytes[0] == 0xff ? ENCODING_UTF16LE : ENCODING_UTF16BE;
        if (bytes[0] && !bytes[1] && bytes[2] && !bytes[3])
                return ENCODING_UTF16LE;
        return !bytes[0] && bytes[1] && !bytes[2] && bytes[3] ? ENCODING_UTF16BE : ENCODING_BYTES;
}

static gunichar unit_at(const char *bytes, Encoding encoding) {
        const size_t high = encoding == ENCODING_UTF16LE;

        return (gunichar) (uint8_t) bytes[high] << 8 | (uint8_t) bytes[1 - high];
}

static void append_utf16(const char *bytes, size_t size, Encoding encoding, GString *text) {
        for (size_t i = 0; i + 2 <= size; i += 2) {
                const gunichar next = i + 4 <= size ? unit_at(bytes + i + 2, encoding) : 0;
                gunichar c = unit_at(bytes + i, encoding);

                if ((c & 0xfc00) == 0xd800 && (next & 0xfc00) == 0xdc00) { /* a surrogate pair */
                        c = 0x10000 + ((c & 0x3ff) << 10 | (next & 0x3ff));
                        i += 2;
                }
                g_string_append_unichar(text, g_unichar_validate(c) ? c : REPLACEMENT);
        }
}

/* ---- escape sequences: ECMA-48, sections 5.3 to 5.6 ---- */

static const char *skip_range(const char *p, char first, char last) {
        while (*p >= first && *p <= last)
                p++;
        return p;
}

/* p follows the escape character. */
static const char *skip_sequence(const char *p) {
        if (*p == ']') { /* a title or a link; ESC \ ends it too, and is a sequence itself */
                p += strcspn(p, "\a\033\n");
                return p + (*p == '\a');
        }
        if (*p == '[')
                p = skip_range(p + 1, '0', '?');
        p = skip_range(p, ' ', '/');
        return p + (*p >= '0' && *p <= '~');
}

char *output_text_decode(const char *bytes, size_t size) {
        const Encoding encoding = find_encoding(bytes, size);
        const size_t mark = file_text_is_utf16(bytes, size) ? 2 : 0;
        g_autoptr(GString) text = g_string_new(NULL);
        GString *shown = g_string_new(NULL);

        if (encoding == ENCODING_BYTES)
                (void) western_repair(bytes + mark, size - mark, /* is_last= */ true, text);
        else
                append_utf16(bytes, size, encoding, text);

        for (const char *p = text->str; p < text->str + text->len;) {
                const gunichar c = g_utf8_get_char(p);

                p = c == ESCAPE ? skip_sequence(p + 1) : g_utf8_next_char(p);
                if (c != ESCAPE && c != BYTE_ORDER_MARK)
                        g_string_append_unichar(shown, c ?: REPLACEMENT);
        }
        return g_string_free(shown, /* free_segment= */ FALSE);
}
