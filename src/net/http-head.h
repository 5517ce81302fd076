/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Parses the status and one header of an HTTP response, from the lines that libcurl delivers. */

#include <stdbool.h>
#include <stddef.h>

#include "base/cleanup.h"

typedef struct HttpHead {
        const char *wanted; /* the name of that header; a literal, set by the owner */
        unsigned status;    /* 0: invalid */
        char *reason;       /* NULL or "": HTTP/2 has none */
        char *value;        /* of the wanted header; NULL: the server did not send it */
        size_t n_bytes;
        bool is_complete;
        bool is_too_large;
} HttpHead;

void http_head_clear(HttpHead *head);

/* One line with its end. false: the head is larger than ANSWER_HEAD_MAX_BYTES. Trailers are ignored. */
bool http_head_line(HttpHead *head, const char *line, size_t n);
/* "status 503 Service Unavailable"; caller frees */
char *http_head_status_text(const HttpHead *head);
