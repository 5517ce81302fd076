/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/output-text.h"

#include <glib.h>
#include <string.h>

#define ESCAPE '\033'
#define BYTE_ORDER_MARK 0xfeff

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
        g_autofree char *text = g_utf8_make_valid(bytes, (gssize) size);
        GString *shown = g_string_new(NULL);

        for (const char *p = text; *p;) {
                const gunichar c = g_utf8_get_char(p);

                p = c == ESCAPE ? skip_sequence(p + 1) : g_utf8_next_char(p);
                if (c != ESCAPE && c != BYTE_ORDER_MARK)
                        g_string_append_unichar(shown, c);
        }
        return g_string_free(shown, /* free_segment= */ FALSE);
}
