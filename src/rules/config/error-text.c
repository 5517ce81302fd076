/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/error-text.h"

#include <string.h>

#include "base/url-login.h"
#include "model/invitation.h"

static void append_quoted(GString *s, const char *quoted) {
        const char *token = token_find_secret(quoted);
        const UrlParts url = url_split(quoted, LOGIN_STRICT);
        const char *secret = token                        ? token
                             : !url.has_scheme            ? ""
                             : strchr(url.authority, '@') ? url.authority
                                                          : url.path;

        if (!*secret || g_str_equal(secret, "/"))
                g_string_append(s, quoted);
        else
                g_string_append_printf(
                                s, "%.*s%s***", (int) (secret - quoted), quoted, *secret == '/' ? "/" : "");
}

char *error_text_masked(const char *text) {
        g_auto(GStrv) parts = g_strsplit(text, "\"", -1);
        GString *s = g_string_new(NULL);

        for (size_t i = 0; parts[i]; i++) {
                if (i > 0)
                        g_string_append_c(s, '"');
                if (i % 2 == 1)
                        append_quoted(s, parts[i]);
                else
                        g_string_append(s, parts[i]);
        }
        return g_string_free(s, /* free_segment= */ FALSE);
}
