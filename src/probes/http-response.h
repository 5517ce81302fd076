/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Evaluates an HTTP response from the header lines and body pieces that libcurl delivers. */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/cleanup.h"

typedef struct HttpResponse HttpResponse;

/* body_match: copied; "": none. expect_status: the one that makes the check ok. */
HttpResponse *http_response_new(uint64_t expect_status, const char *body_match);
HttpResponse *http_response_free(HttpResponse *response);
DEFINE_CLEANUP(HttpResponse, http_response_free);

/* These return false if the rest of the response is not needed. */
bool http_response_header(HttpResponse *response, const char *line, size_t n); /* with its line end */
bool http_response_body(HttpResponse *response, const char *piece, size_t n);

typedef enum ResponseVerdict {
        RESPONSE_OK,
        RESPONSE_FAILED,     /* *ret_detail: why */
        RESPONSE_REDIRECTED, /* *ret_detail: to where, as the server wrote it */
        RESPONSE_BROKEN      /* incomplete; libcurl has the reason */
} ResponseVerdict;

/* whole: the transfer completed. The caller frees *ret_detail, which may be NULL. */
ResponseVerdict http_response_judge(const HttpResponse *response, bool whole, char **ret_detail);
