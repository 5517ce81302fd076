/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Unicode's 66 noncharacters: U+FDD0 to U+FDEF, and the last two code points of each plane. They are valid
 * UTF-8, but sd-bus rejects any message that contains one. So JSON and YAML input rejects them, and text
 * from servers has them escaped. */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

static inline bool is_noncharacter(uint32_t c) {
        return (c >= 0xfdd0 && c <= 0xfdef) || (c & 0xfffe) == 0xfffe;
}

/* the first in valid UTF-8, or NULL */
const char *noncharacter_find(const char *text, size_t size);
