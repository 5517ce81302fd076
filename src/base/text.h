/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <stdbool.h>
#include <stddef.h>

static inline bool text_is_set(const char *text) {
        return text && *text;
}

/* Makes untrusted text safe for mail, terminals and logs: valid UTF-8 of at most `max` bytes, without
 * control characters and bidirectional overrides. The caller frees the result. */
char *text_clean(const char *text, size_t max);
