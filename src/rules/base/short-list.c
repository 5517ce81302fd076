/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/short-list.h"

#include <assert.h>

static void append(GString *text, const GPtrArray *names, unsigned n_shown, const char *before_last) {
        for (unsigned i = 0; i < n_shown; i++) {
                if (i > 0)
                        g_string_append(text, i + 1 == names->len ? before_last : ", ");
                g_string_append(text, names->pdata[i]);
        }
        short_list_end(text, names->len - n_shown);
}

void short_list_append(GString *text, const GPtrArray *names, unsigned max) {
        append(text, names, MIN(names->len, max), ", ");
}

void short_list_append_prose(GString *text, const GPtrArray *names, unsigned max) {
        assert(max > 1);
        append(text, names, names->len > max ? max - 1 : names->len, " and ");
}

void short_list_end(GString *text, unsigned n_omitted) {
        if (n_omitted > 0)
                g_string_append_printf(text, " and %u more", n_omitted);
}
