/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/file-text.h"

#include <errno.h>
#include <glib.h>
#include <stdint.h>
#include <string.h>

#define UTF8_MARK "\xEF\xBB\xBF"
#define BLANKS " \t\r\n"

bool file_text_is_utf16(const char *bytes, size_t size) {
        return size > 2 && (memcmp(bytes, "\xFF\xFE", 2) == 0 || memcmp(bytes, "\xFE\xFF", 2) == 0);
}

static int decode_utf16(const uint8_t *bytes, size_t size, char **ret) {
        const size_t n = size / 2 - 1, high = bytes[0] == 0xFE ? 0 : 1;
        g_autofree gunichar2 *units = g_new0(gunichar2, n + 1);
        bool is_text = size % 2 == 0;
        char *text = NULL;

        for (size_t i = 0; i < n; i++) {
                const uint8_t *unit = bytes + 2 * (i + 1);

                units[i] = (gunichar2) (unit[high] << 8 | unit[1 - high]);
                if (units[i] == 0)
                        is_text = false;
        }
        if (is_text)
                text = g_utf16_to_utf8(units, (glong) n, NULL, NULL, NULL);
        explicit_bzero(units, n * sizeof(*units)); /* it may be a secret */
        if (!text)
                return -EBADMSG;
        *ret = text;
        return 0;
}

int file_text_decode(const char *bytes, size_t size, char **ret) {
        if (file_text_is_utf16(bytes, size))
                return decode_utf16((const uint8_t *) bytes, size, ret);

        while (size >= strlen(UTF8_MARK) && memcmp(bytes, UTF8_MARK, strlen(UTF8_MARK)) == 0) {
                bytes += strlen(UTF8_MARK);
                size -= strlen(UTF8_MARK);
        }
        /* MySQL ends the certificates that it generates with a NUL. */
        if (size >= 2 && bytes[size - 2] == '\n' && bytes[size - 1] == '\0')
                size--;
        if (!g_utf8_validate_len(bytes, size, NULL))
                return -EBADMSG;
        *ret = g_strndup(bytes, size);
        return 0;
}

void file_text_trim(char *text) {
        const size_t size = strlen(text);
        const char *begin = text + strspn(text, BLANKS), *end = text + size;
        char *to = text;

        if (!*begin) {
                *text = '\0';
                return;
        }
        while (begin > text && !strchr("\r\n", begin[-1]))
                begin--;
        while (strchr(BLANKS, end[-1]))
                end--;
        end += strcspn(end, "\r\n");

        for (const char *p = begin; p < end; p++)
                if (p[0] != '\r' || p[1] != '\n')
                        *to++ = *p;
        explicit_bzero(to, size - (size_t) (to - text));
}

void file_text_chomp(char *text) {
        size_t n = strlen(text);

        if (n > 0 && text[n - 1] == '\n')
                text[--n] = '\0';
        if (n > 0 && text[n - 1] == '\r')
                text[n - 1] = '\0';
}
