/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/file-text.h"

#include <errno.h>
#include <glib.h>
#include <string.h>

#define UTF8_MARK "\xEF\xBB\xBF"
#define BLANKS " \t\r\n"

int file_text_decode(const char *bytes, size_t size, char **ret) {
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
