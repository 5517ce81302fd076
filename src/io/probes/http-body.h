/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* How much of a body must arrive, even if the check expects nothing more of it. No I/O.
 *
 * A server can send its status and then hang, and a visitor then sees an empty page. But a stream never
 * ends, and a download may take longer than any timeout. So the head decides what the probe waits for:
 *
 *   Content-Length   Content-Type   the probe reads     at the timeout, it fails if
 *   up to 64 KiB     any            all                 a part is missing
 *   more             HTML           64 KiB              the page has stalled
 *   more             another        the first piece     nothing has come
 *   none, in chunks  HTML           64 KiB              the page has stalled
 *   none, in chunks  another        64 KiB, for 1 s     never
 *   none             HTML           the first piece     nothing has come
 *   none             another        nothing             never
 *
 * A page has stalled if it is still empty, or if it lacks "</html>" and nothing has come for half of the
 * timeout. So with a timeout of 10 s, a page that sends its beginning and then waits for a dead database
 * fails. A log that grows by a line every 3 s passes. */

#include "base/usec.h"
#include "net/http-head.h"
#include "probes/stream-search.h"

#define STREAM_USEC USEC_PER_SEC

typedef enum BodyKind {
        BODY_UNREAD,
        BODY_SHORT,
        BODY_LONG_PAGE,
        BODY_DOWNLOAD,
        BODY_CHUNKED_PAGE,
        BODY_STREAM,
} BodyKind;

/* Embedded. It begins with zeros. */
typedef struct HttpBody {
        BodyKind kind;
        size_t n_bytes; /* after decompression */
        StreamSearch *page_end;
        bool has_page_end;
} HttpBody;

/* head: a complete one. expects_text: a chunked page then counts as a stream, which that text settles. */
void http_body_begin(HttpBody *body, const HttpHead *head, bool expects_text);
void http_body_done(HttpBody *body);
void http_body_feed(HttpBody *body, const char *piece, size_t n);

/* The probe must read on, and fails if the body is cut off now. */
[[nodiscard]] bool http_body_is_awaited(const HttpBody *body);
/* silence_usec: since the head or the last piece */
[[nodiscard]] bool http_body_fails_at_timeout(
                const HttpBody *body, usec_t silence_usec, usec_t timeout_usec);
