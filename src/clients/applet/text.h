/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Makes untrusted texts, such as names and server responses, safe for a window or a notification. */

#include <stddef.h>

#define SHOWN_MAX_CHARS 300 /* of one text; the rest becomes "…" */

/* Returns one line of at most SHOWN_MAX_CHARS characters. Line breaks and tabs become spaces. Control and
 * format characters, except emoji joiners, become U+FFFD. NULL becomes "". Caller frees. */
char *shown_text(const char *text);

/* Like shown_text(), but also replaces <, > and &, because notification servers may interpret markup. */
char *shown_notification(const char *text);
