/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Finds a header for which a browser refuses a response of HTTP/2.
 *
 * libcurl rejects more headers than browsers do, and does not pass the rejected one on. So the probe repeats
 * the request with HTTP/1.1, and this file reads the raw lines of that response. For example, nginx sends
 * these settings unchanged in both protocols, and libcurl rejects each of them in HTTP/2:
 *
 *   add_header Upgrade h2;              "Upgrade: h2\r\n"       browsers open the page
 *   add_header X-Frame-Options: DENY;   "X-Frame-Options:: …"   they refuse it
 *   add_header X-Policy "a;\n b";       "X-Policy: a;\n"        they refuse it
 *
 * tests/cockpit/test_http2_headers.py compares these rules with Chromium and Firefox. */

#include <stdbool.h>
#include <stddef.h>

#include "net/http-head.h"

typedef enum HeaderFault {
        HEADER_SOUND,
        HEADER_BAD_NAME,
        HEADER_LINE_BREAK,
        HEADER_CONTROL_CHARACTER,
        HEADER_OWN_TRANSFER_ENCODING, /* beside the framing that the server adds to HTTP/1.1 */
} HeaderFault;

/* All zero at first. */
typedef struct Http2Headers {
        HeaderFault fault; /* the first one */
        char *name;        /* of the header with that fault, or else of the last one; may be NULL */
        bool uses_crlf;    /* the status line ends so */
} Http2Headers;

void http2_headers_clear(Http2Headers *headers);

/* One line with its end. head: of the lines before it. */
void http2_headers_line(Http2Headers *headers, const HttpHead *head, const char *line, size_t n);
/* libcurl has withheld a line without a colon, which is the rest of the previous header. */
void http2_headers_note_stray_line(Http2Headers *headers);
/* Describes the fault, which must exist. The caller frees. */
char *http2_headers_text(const Http2Headers *headers, bool may_quote);
