/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/text.h"

#include <stdbool.h>
#include <stdint.h>
#include <string.h>

#include <glib.h>

#include "base/cleanup.h"

/* control characters, Unicode line separators and bidirectional overrides */
static bool is_unwanted(gunichar c) {
        return g_unichar_iscntrl(c) || (c >= 0x2028 && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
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
                if (is_unwanted(g_utf8_get_char(p)))
                        memset(p, ' ', (size_t) (g_utf8_next_char(p) - p));
        return TAKE_PTR(valid);
}
