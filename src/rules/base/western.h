/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Repairs text that should be UTF-8. Browsers read an undeclared page as Windows-1252, so each byte that is
 * not part of a UTF-8 character becomes the character that it has there. NUL stays. */

#include <glib.h>
#include <stdbool.h>
#include <stddef.h>

/* Returns how many bytes it has read. Unless is_last, it leaves the beginning of a character at the end. */
size_t western_repair(const char *bytes, size_t size, bool is_last, GString *text);
