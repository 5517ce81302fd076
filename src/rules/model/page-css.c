/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Only a warning depends on this. So it skips comments and strings, but is no parser of CSS. */

#include "model/page-css.h"

#include <stdbool.h>
#include <string.h>

#include <glib.h>

static bool begins_with(const char *text, const char *word) {
        return g_ascii_strncasecmp(text, word, strlen(word)) == 0;
}

/* Returns the last byte of the comment, string or @namespace rule at p. Otherwise p. */
static const char *skip(const char *p) {
        const char *end = p;

        if (begins_with(p, "/*")) {
                end = strstr(p + 2, "*/");
                return end ? end + 1 : p + strlen(p) - 1;
        }
        if (begins_with(p, "@namespace"))
                return p + strcspn(p, ";") - 1;
        if (*p != '"' && *p != '\'')
                return p;
        while (end[1]) {
                end++;
                if (*end == *p)
                        break;
                if (*end == '\\' && end[1])
                        end++;
        }
        return end;
}

/* p: after the "(" */
static bool is_outside(const char *p) {
        p += strspn(p, " \t\r\n\"'");
        return *p != '#' && *p != ')' && !begins_with(p, "data:") && !begins_with(p, "url(");
}

static const char *find_blocked(const char *css) {
        bool is_font = false;

        for (const char *p = css; *p; p = skip(p) + 1) {
                if (begins_with(p, "@import"))
                        return "@import";
                if (begins_with(p, "@font-face") || *p == '}')
                        is_font = *p == '@';
                if (!begins_with(p, "url(") && !begins_with(p, "image-set("))
                        continue;
                if (is_font)
                        return "font file";
                if (is_outside(strchr(p, '(') + 1))
                        return "image file";
        }
        return NULL;
}

char *page_css_warning(const char *page_name, const char *css) {
        const char *blocked = find_blocked(css ?: "");

        if (!blocked)
                return NULL;
        return g_strdup_printf("the security policy of page %s blocks each %s in its style sheet", page_name,
                        blocked);
}
