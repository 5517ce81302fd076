/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Converts a body to UTF-8 while it arrives. As in browsers, the character set comes from a byte order mark,
 * then from Content-Type, then from a declaration in HTML or XML. Without a known one, the bytes stay. */

#include <glib.h>
#include <stdbool.h>

typedef struct HttpCharset HttpCharset;

HttpCharset *http_charset_new(const char *content_type); /* may be NULL */
HttpCharset *http_charset_free(HttpCharset *charset);
/* Before the first piece. Bytes that would stay are repaired as in base/western.h. */
void http_charset_repair(HttpCharset *charset);

/* Appends to `text` what can be converted so far. is_last: nothing follows the piece, which may be empty. */
void http_charset_convert(HttpCharset *charset, const char *piece, size_t n, bool is_last, GString *text);
/* The text is wrong, because this host lacks the converter that it needs. */
bool http_charset_has_failed(const HttpCharset *charset);
