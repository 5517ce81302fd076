/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Makes text from servers safe for logs, tables and notifications: valid UTF-8 of at most DETAIL_MAX_BYTES,
 * without control characters and bidirectional marks. */

#include <stddef.h>

/* Escapes unsafe characters as \xNN or \uNNNN. text may be NULL or contain NUL. The caller frees. */
char *detail_clean(const char *text, size_t n);
char *detail_clean_printf(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* A library's message as part of a line: "Base64 decoding error." gives "base64 decoding error". */
char *detail_from_sentence(const char *sentence);
/* strerror() in lower case: "connection refused" */
char *detail_from_errno(int error);
