/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Evaluates an HTTP response from the header lines and body pieces that libcurl delivers. The pieces
 * are decompressed already, and are converted to UTF-8 here. */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/check.h"
#include "net/http-head.h"
#include "probes/http-body.h"

typedef struct HttpResponse HttpResponse;

/* Both are borrowed. *kept_bytes counts the bodies of all responses, for BODIES_KEPT_MAX_BYTES. */
HttpResponse *http_response_new(const Check *check, size_t *kept_bytes);
HttpResponse *http_response_free(HttpResponse *response);
DEFINE_CLEANUP(HttpResponse, http_response_free);

/* Before the first header. A status 403 may then mean that the server wanted post-handshake authentication
 * (RFC 8446 section 4.6.2), which libcurl cannot do with GnuTLS. Only the error page says so. */
void http_response_over_tls13(HttpResponse *response);

/* These return false if the rest of the response is not needed. */
bool http_response_header(HttpResponse *response, const char *line, size_t n); /* with its line end */
bool http_response_body(HttpResponse *response, const char *piece, size_t n);

typedef enum ResponseVerdict {
        RESPONSE_OK,
        RESPONSE_FAILED,     /* *ret_detail: why */
        RESPONSE_UNABLE,     /* *ret_detail: which limit of this node prevents a verdict */
        RESPONSE_REDIRECTED, /* *ret_detail: to where, as the server wrote it */
        RESPONSE_BROKEN      /* incomplete; libcurl has the reason */
} ResponseVerdict;

/* libcurl has withheld a second Location header that contradicts the first. */
void http_response_note_second_location(HttpResponse *response);

/* After the last piece. whole: the transfer completed. The caller frees *ret_detail, which may be NULL. */
ResponseVerdict http_response_judge(HttpResponse *response, bool whole, char **ret_detail);
unsigned http_response_status(const HttpResponse *response);
const HttpHead *http_response_head(const HttpResponse *response);
const HttpBody *http_response_arrival(const HttpResponse *response); /* how far its body has come */

bool http_response_is_settled(const HttpResponse *response);   /* it is as expected, whatever follows */
bool http_response_lacks_memory(const HttpResponse *response); /* other probes have taken it */
/* Its body can be read safely, and no further request follows it. */
bool http_response_is_quotable(const HttpResponse *response);
bool http_response_ends_with_connection(const HttpResponse *response); /* RFC 9112 section 6.3 */
/* Its Content-Encoding names a compression that browsers know. They ignore other names, such as "UTF-8". */
bool http_response_is_compressed(const HttpResponse *response);
/* Why libcurl could not decompress the body. NULL: it has no coding. The caller frees. */
char *http_response_coding_problem(const HttpResponse *response);

/* A response for a reader other than the check, which owns the strings. */
typedef struct HttpReply {
        bool was_reached;   /* a server has accepted a connection */
        unsigned status;    /* 0: no complete head came, and the strings are NULL */
        char *retry_after;  /* that header, or NULL */
        char *content_type; /* likewise */
        GString *body;      /* NULL: the check does not need it */
} HttpReply;

void http_response_copy(const HttpResponse *response, HttpReply *reply);
