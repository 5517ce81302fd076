/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "page/links.h"

#include <stdbool.h>
#include <string.h>

#include <glib.h>

#include "model/page.h"

void emit_link(Writer *out, const char *url, const char *text) {
        g_autofree char *escaped = NULL;

        if (page_link_scheme(url) == 0)
                return;
        escaped = g_uri_escape_string(url,
                        G_URI_RESERVED_CHARS_GENERIC_DELIMITERS G_URI_RESERVED_CHARS_SUBCOMPONENT_DELIMITERS
                        "%",
                        /* allow_utf8= */ TRUE);
        emit(out, "<a dir=\"auto\" href=\"%s\">%s</a>", escaped, text);
}

/* Beyond ASCII, only letters and digits: so quotation marks and the full stops of all scripts end an
 * address. */
static bool may_be_in_address(gunichar c) {
        if (c < 0x80)
                return g_ascii_isgraph((char) c) && !strchr("<>\"`\\", (int) c);
        return g_unichar_isalnum(c) || g_unichar_ismark(c);
}

/* The address ends before a bracket that it has not opened, and without the punctuation of its sentence. */
static const char *address_end(const char *p) {
        const char *end = p;
        unsigned depth = 0;

        while (may_be_in_address(g_utf8_get_char(p))) {
                const char c = *p;

                if (strchr("([{", c))
                        depth++;
                else if (strchr(")]}", c) && depth-- == 0)
                        break;
                p = g_utf8_next_char(p);
                if (!strchr(".,;:!?'*([{", c))
                        end = p;
        }
        return end;
}

/* The length of the address at the start of the text, or 0. */
static size_t address_length(const char *text) {
        const size_t scheme = page_link_scheme(text);
        const char *rest = text + scheme;
        size_t length;

        if (scheme == 0 || !(g_unichar_isalnum(g_utf8_get_char(rest)) || *rest == '['))
                return 0;
        length = (size_t) (address_end(rest) - rest);
        if (length == 0 || (rest[-1] == ':' && !memchr(rest, '@', length)))
                return 0;
        return scheme + length;
}

void emit_with_links(Writer *out, const char *text) {
        g_autofree char *valid = g_utf8_make_valid(text ?: "", -1);
        const char *rest = valid, *p = valid;

        while (*p) {
                const size_t length = p > valid && g_ascii_isalnum(p[-1]) ? 0 : address_length(p);
                g_autofree char *before = NULL, *address = NULL;

                if (length == 0) {
                        p++;
                        continue;
                }
                before = g_strndup(rest, (size_t) (p - rest));
                address = g_strndup(p, length);
                emit(out, "%s", before);
                emit_link(out, address, address);
                p += length;
                rest = p;
        }
        emit(out, "%s", rest);
}
