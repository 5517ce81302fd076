/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <stdbool.h>
#include <stddef.h>

static inline bool text_is_set(const char *text) {
        return text && *text;
}

/* What may stand in a mail, a terminal or a log, from a text of unknown origin: valid UTF-8 of at most `max`
 * bytes, without control characters and marks that turn the text around. The caller frees it. */
char *text_clean(const char *text, size_t max);
