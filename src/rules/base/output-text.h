/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a program has written, as a terminal would show it. Unlike base/file-text.h, this never fails. */

#include <stddef.h>

/* Converts UTF-16, repairs other bytes as in base/western.h, and drops escape sequences such as colours.
 * Returns UTF-8, which may still have control characters. The caller frees it. */
char *output_text_decode(const char *bytes, size_t size);
