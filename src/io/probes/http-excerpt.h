/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The start of an error page as one line, for quote_body. Of HTML it is the title, or else the visible
 * text. No I/O. */

#include <stdbool.h>
#include <stddef.h>

#include "base/cleanup.h"

typedef struct HttpExcerpt HttpExcerpt;

/* content_type may be NULL. Returns NULL if a body of that type is no text. */
HttpExcerpt *http_excerpt_new(const char *content_type);
HttpExcerpt *http_excerpt_free(HttpExcerpt *excerpt);
DEFINE_CLEANUP(HttpExcerpt, http_excerpt_free);

/* A decompressed piece of the body. What follows EXCERPT_PAGE_MAX_BYTES is dropped. */
void http_excerpt_feed(HttpExcerpt *excerpt, const char *piece, size_t n);
bool http_excerpt_is_full(const HttpExcerpt *excerpt);

/* Clean like a detail, and at most EXCERPT_MAX_BYTES. NULL: the body is empty or binary. The caller
 * frees. */
char *http_excerpt_text(const HttpExcerpt *excerpt);
