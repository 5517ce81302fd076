/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Replaces the character references of HTML by what a reader sees. So a no-break space becomes a space, and
 * a soft hyphen vanishes. */

#include <glib.h>
#include <stdbool.h>

#define HTML_NAME_MAX_BYTES 32

typedef struct HtmlEntity {
        char name[HTML_NAME_MAX_BYTES + 1]; /* without "&"; old ones are also listed without ";" */
        char text[7];
} HtmlEntity;

extern const HtmlEntity html_entities[]; /* from html-entities.py */
extern const size_t html_n_entities;

/* Appends to `text`, and returns how many bytes it has used. Unless is_last, it leaves a reference that may
 * continue. */
size_t html_decode(const char *source, size_t n, bool is_last, GString *text);
/* How many bytes at the beginning certainly need no decoding. */
size_t html_plain_length(const char *source, size_t n);
/* A text from a browser, as html_decode() would give it. The caller frees. */
char *html_plain_spaces(const char *text);
