/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a program has written, as a terminal would show it. Unlike base/file-text.h, this never fails. */

#include <stddef.h>

/* Replaces NUL and each byte that is not UTF-8 with U+FFFD. Drops byte order marks, and escape sequences
 * such as colours. The result may still have control characters. The caller frees it. */
char *output_text_decode(const char *bytes, size_t size);
