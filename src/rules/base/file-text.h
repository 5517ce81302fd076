/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The text of a file in UTF-8, without what editors and shells add around it. */

#include <stddef.h>

/* The size of a file that may hold a value of this many bytes: with CR LF and some blank lines. */
#define FILE_TEXT_MAX_BYTES(value_bytes) (2 * (value_bytes) + 256)

/* Removes a byte order mark. Returns -EBADMSG if the bytes are not UTF-8 or have a zero byte. The caller
 * frees the result. */
int file_text_decode(const char *bytes, size_t size, char **ret);

/* For a password, token or header: removes the blank lines around the value and its last line end, and
 * turns CR LF into LF. Spaces beside the value stay. */
void file_text_trim(char *text);
/* For a body or template, whose lines matter: removes one line end. */
void file_text_chomp(char *text);
