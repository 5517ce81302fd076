/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Word wrapping. */

#include "display/styled-text.h"

/* Returns at least one escaped line (display/text.h), each at most width columns wide. Breaks at spaces if
 * possible, and keeps existing line breaks. Caller frees with g_strfreev(). */
char **wrap_text(const char *text, unsigned width);
/* Returns new lines, each at most width columns wide; 0: unlimited. A line continues in the column of its
 * line_hang(). If that column is too narrow, its text starts on the next line. Caller frees. */
GPtrArray *wrap_lines(const GPtrArray *lines, unsigned width);
/* Breaks the lines of an escaped message between words; width 0: unlimited. What people copy stays whole,
 * even if it is too wide: a word, a quoted command, an indented line. Caller frees. */
char *wrap_message(const char *text, unsigned width);
