/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Parses the status and the headers of an HTTP response, from the lines that libcurl delivers. */

#include <glib.h>
#include <stdbool.h>
#include <stddef.h>

#include "base/cleanup.h"

typedef struct HttpHead {
        const char *wanted;     /* the name of a header; a literal, set by the owner; may be NULL */
        unsigned status;        /* 0: invalid */
        unsigned version;       /* in tenths: 11 is HTTP/1.1 */
        char *reason;           /* NULL or "": HTTP/2 has none */
        char *value;            /* of the wanted header; NULL: the server did not send it */
        GString *fields;        /* the name and the value of each header, each with a NUL; may be NULL */
        const char *challenger; /* a literal, set by the owner if the body is a challenge for bots */
        size_t n_bytes;
        bool has_frames; /* HTTP/2, which marks the end of a body itself */
        bool is_complete;
        bool is_too_large;
} HttpHead;

void http_head_clear(HttpHead *head);

/* One line with its end. false: the head is larger than ANSWER_HEAD_MAX_BYTES. Trailers are ignored. */
bool http_head_line(HttpHead *head, const char *line, size_t n);
/* The value of the first header of that name, in any case. Borrowed until the next line; NULL: none. */
const char *http_head_value(const HttpHead *head, const char *name);
/* The values of all of them, joined by ", " (RFC 9110 section 5.3). The caller frees; NULL: none. */
char *http_head_values(const HttpHead *head, const char *name);
/* Whether two headers of that name have different values, and neither is empty. */
bool http_head_contradicts(const HttpHead *head, const char *name);
/* If the response is a challenge for bots, the name of the service that has marked it so; or NULL. */
const char *http_head_challenger(const HttpHead *head);
/* What happened, and the remedy. The caller frees. */
char *http_head_challenge_text(const HttpHead *head);
/* "status 503 Service Unavailable"; caller frees */
char *http_head_status_text(const HttpHead *head);
