/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

static inline bool text_is_set(const char *text) {
        return text && *text;
}

/* Makes untrusted text safe for mail, terminals and logs: valid UTF-8 of at most `max` bytes, without
 * control characters and bidirectional overrides. The caller frees the result. */
char *text_clean(const char *text, size_t max);

/* Replaces \r, \n, \t, \\ and \xNN by their bytes, which may be NUL. NULL: another escape. The caller
 * frees. */
char *text_unescape(const char *text, size_t *ret_size);

/* Splits at spaces and tabs, without empty words. The caller frees with g_strfreev(). */
char **text_words(const char *text);

/* For a command that the reader may paste: in quotes, if a shell needs them. The caller frees it. */
char *text_shell_word(const char *text);

/* The following functions need valid UTF-8. */

/* a control character (C0, DEL, C1) that is not in `allowed` */
bool text_has_control(const char *text, const char *allowed);
bool text_has_blank_end(const char *text); /* white space at either end, of any script */

/* Unicode's 66 noncharacters: U+FDD0 to U+FDEF, and the last two code points of each plane. They are valid
 * UTF-8, but sd-bus rejects any message that contains one. So JSON and YAML input rejects them, and text
 * from servers has them escaped. */
static inline bool is_noncharacter(uint32_t c) {
        return (c >= 0xfdd0 && c <= 0xfdef) || (c & 0xfffe) == 0xfffe;
}

/* the first in valid UTF-8, or NULL */
const char *noncharacter_find(const char *text, size_t size);

/* In decimal. A report has millions of numbers, and printf() would take most of its time. */
void text_append_number(GString *text, uint64_t number);
