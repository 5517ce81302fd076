/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "api/suggestion.h"

#include <glib.h>
#include <string.h>

#include "base/url-login.h"

const char *suggestion_kind(const char *target) {
        if (g_regex_match_simple("^\\w+://", target, G_REGEX_RAW, 0))
                return "http";
        if (g_regex_match_simple("^(\\w[^:/@\\s]*|\\[.*\\]):\\d+$", target, G_REGEX_RAW, 0))
                return "tcp";
        return NULL;
}

char *suggestion_host_and_path(const char *target) {
        const char *start = url_split(target, LOGIN_LIKELY).host;
        const size_t n = strcspn(start, "?#");

        return g_strndup(start, n > 0 && start[n - 1] == '/' ? n - 1 : n);
}

/* Status pages show names. So a name ends before a segment of the path that may be a token: one of 16
 * characters, or of 8 with a digit or a capital. quptime-import has the same rule. */
char *suggestion_name(const char *target) {
        const size_t n = suggestion_kind(target) ? strlen(target) : strcspn(target, " \t");
        g_autofree char *without_arguments = g_strndup(target, n);
        g_autofree char *whole = suggestion_host_and_path(without_arguments);
        g_auto(GStrv) parts =
                        g_regex_split_simple("/([^/]{16}|(?=[^/]{8})[^/]*[0-9A-Z])", whole, G_REGEX_RAW, 0);

        return g_strdup(parts[0] ?: "");
}
