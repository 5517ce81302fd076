/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The text of a file, whichever editor or shell has saved it. */

#include <stdbool.h>
#include <stddef.h>

/* The size of a file that may hold a value of this many bytes: as UTF-16, with some blank lines. */
#define FILE_TEXT_MAX_BYTES(value_bytes) (2 * (value_bytes) + 256)

bool file_text_is_utf16(const char *bytes, size_t size); /* by its byte order mark */

/* Removes a byte order mark, and converts UTF-16. Returns -EBADMSG if the result is not UTF-8 or has a zero
 * byte. The caller frees the result. */
int file_text_decode(const char *bytes, size_t size, char **ret);

/* For a password, token or header: removes the blank lines around the value and its last line end, and
 * turns CR LF into LF. Spaces beside the value stay. */
void file_text_trim(char *text);
/* For a body or template, whose lines matter: removes one line end. */
void file_text_chomp(char *text);
