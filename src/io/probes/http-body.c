/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/http-body.h"

#include <string.h>

#include "base/limits.h"

static BodyKind kind_of(const HttpHead *head, bool expects_text) {
        const char *announced = http_head_value(head, "content-length");
        const bool is_chunked =
                        http_head_value(head, "transfer-encoding") || (head->has_frames && !announced);
        const bool is_page = strcasestr(http_head_value(head, "content-type") ?: "", "html");
        guint64 length;

        if (is_chunked)
                return is_page && !expects_text ? BODY_CHUNKED_PAGE : BODY_STREAM;
        if (!announced)
                return is_page ? BODY_DOWNLOAD : BODY_UNREAD;
        if (!g_ascii_string_to_unsigned(announced, 10, 1, G_MAXUINT64, &length, nullptr))
                return BODY_UNREAD;
        if (length <= BODY_ANNOUNCED_MAX_BYTES)
                return BODY_SHORT;
        return is_page ? BODY_LONG_PAGE : BODY_DOWNLOAD;
}

void http_body_begin(HttpBody *body, const HttpHead *head, bool expects_text) {
        body->kind = kind_of(head, expects_text);
        if (body->kind == BODY_LONG_PAGE || body->kind == BODY_CHUNKED_PAGE)
                body->page_end = stream_search_new("</html>");
}

void http_body_done(HttpBody *body) {
        body->page_end = stream_search_free(body->page_end);
}

void http_body_feed(HttpBody *body, const char *piece, size_t n) {
        const bool seeks_end = body->page_end && http_body_is_awaited(body);

        for (size_t i = 0; seeks_end && i < n && !body->has_page_end; i++)
                body->has_page_end =
                                stream_search_feed(body->page_end, &(char){ g_ascii_tolower(piece[i]) }, 1);
        body->n_bytes += n;
}

bool http_body_is_awaited(const HttpBody *body) {
        switch (body->kind) {
        case BODY_UNREAD:
                return false;
        case BODY_SHORT:
                return true;
        case BODY_DOWNLOAD:
                return body->n_bytes == 0;
        default:
                return body->n_bytes <= BODY_ANNOUNCED_MAX_BYTES;
        }
}

bool http_body_fails_at_timeout(const HttpBody *body, usec_t silence_usec, usec_t timeout_usec) {
        const bool has_stalled = !body->has_page_end && silence_usec >= timeout_usec / 2;

        if (!http_body_is_awaited(body))
                return false;
        switch (body->kind) {
        case BODY_LONG_PAGE:
                return has_stalled || body->n_bytes == 0;
        case BODY_CHUNKED_PAGE: /* it may be a stream, whose usual pause exceeds half of a short timeout */
                return (has_stalled || body->n_bytes == 0) && silence_usec >= STREAM_USEC;
        case BODY_STREAM:
                return false;
        default:
                return true;
        }
}
