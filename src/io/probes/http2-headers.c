/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/http2-headers.h"

#include <assert.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"

/* RFC 9110 section 5.6.2 */
#define TOKEN_CHARACTERS G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "!#$%&'*+-.^_`|~"

void http2_headers_clear(Http2Headers *headers) {
        g_free(headers->name);
        *headers = (Http2Headers){};
}

/* A server writes ": " after the name. So in "X-Frame-Options:: DENY", the first colon is part of it. */
static char *name_of(const char *line) {
        const size_t word = strcspn(line, " ");
        const bool word_ends_with_colon = word > 0 && line[word - 1] == ':';

        return g_strndup(line, word_ends_with_colon ? word - 1 : strcspn(line, ":\r\n"));
}

/* RFC 9113 section 8.2.1. Chromium also refuses the control characters that the RFC only advises against. */
static HeaderFault fault_of_characters(const Http2Headers *headers, const char *line) {
        const bool ends_with_crlf = g_str_has_suffix(line, "\r\n");

        if (headers->uses_crlf && !ends_with_crlf)
                return HEADER_LINE_BREAK;
        for (const char *p = line; *p && *p != '\n' && !g_str_equal(p, "\r\n"); p++)
                if (g_ascii_iscntrl(*p) && *p != '\t')
                        return HEADER_CONTROL_CHARACTER;
        return HEADER_SOUND;
}

static HeaderFault fault_of_header(const Http2Headers *headers, const HttpHead *head, const char *line) {
        const char *name = headers->name;
        const bool is_framed = http_head_value(head, "content-length") ||
                               http_head_value(head, "transfer-encoding");

        if (!*name || name[strspn(name, TOKEN_CHARACTERS)])
                return HEADER_BAD_NAME;
        if (is_framed && g_ascii_strcasecmp(name, "transfer-encoding") == 0)
                return HEADER_OWN_TRANSFER_ENCODING;
        return fault_of_characters(headers, line);
}

void http2_headers_line(Http2Headers *headers, const HttpHead *head, const char *line, size_t n) {
        g_autofree char *text = g_strndup(line, n);
        const bool is_end = strspn(text, "\r\n") == n;

        if (headers->fault != HEADER_SOUND || head->is_complete || is_end)
                return;

        if (g_ascii_strncasecmp(text, "HTTP/", strlen("HTTP/")) == 0)
                headers->uses_crlf = g_str_has_suffix(text, "\r\n");
        else if (*text == ' ' || *text == '\t') /* it continues the previous header */
                headers->fault = HEADER_LINE_BREAK;
        else {
                g_free(headers->name);
                headers->name = name_of(text);
                headers->fault = fault_of_header(headers, head, text);
        }
}

void http2_headers_note_stray_line(Http2Headers *headers) {
        if (headers->fault == HEADER_SOUND)
                headers->fault = HEADER_LINE_BREAK;
}

char *http2_headers_text(const Http2Headers *headers, bool may_quote) {
        static const char *const faults[] = {
                [HEADER_BAD_NAME] = "has an invalid name",
                [HEADER_LINE_BREAK] = "has a line break",
                [HEADER_CONTROL_CHARACTER] = "has a control character",
                [HEADER_OWN_TRANSFER_ENCODING] = "is only for HTTP/1.1",
        };
        g_autofree char *name =
                        may_quote && headers->name ? text_clean(headers->name, QUOTE_MAX_BYTES) : NULL;
        g_autofree char *header = name ? g_strdup_printf("the header \"%s\"", name) : g_strdup("a header");

        assert(headers->fault != HEADER_SOUND);

        return g_strdup_printf(
                        "browsers refuse the response over HTTP/2: %s %s", header, faults[headers->fault]);
}
