/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Quotes and unquotes Go strings and characters (Go specification, "Rune literals" and "String literals";
 * package strconv). */

#include <stdbool.h>
#include <stddef.h>

#include <glib.h>

#include "template/arena.h"

/* ---- writing ---- */

/* Adds quotes and escapes unprintable characters. ascii_only: also escapes all non-ASCII characters. */
void quote_append(GString *to, const char *bytes, size_t n, bool ascii_only);
void quote_append_rune(GString *to, gunichar rune, bool ascii_only);
bool quote_can_be_raw(const char *bytes, size_t n); /* whether `…` can hold it unchanged */
char *quote_text(const char *bytes, size_t n);      /* caller frees with g_free() */
char *rune_name(gunichar rune);                     /* "U+00E9 'é'"; caller frees with g_free() */

/* ---- reading ---- */

/* Decodes a literal with its quotes, "…" or `…`, into the arena. -EINVAL: it is invalid. */
int unquote(Arena *arena, const char *literal, size_t n, const char **ret, size_t *ret_n);
/* Decodes one character of a literal. -EINVAL: an invalid escape, or the quote itself. *ret_is_byte: the
 * result is one byte, not a code point (\x and octal escapes, ASCII). */
int unquote_rune(const char *s, size_t n, char quote, gunichar *ret, size_t *ret_width, bool *ret_is_byte);
