/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Regular expressions (pcre2pattern(3)) on the characters of UTF-8; other bytes count as in base/western.h.
 * As in grep, ^ and $ match at each line. \w, \d, \s and \b know only ASCII. */

#include <stdbool.h>
#include <stddef.h>

int pattern_validate(const char *pattern, char **reterr_text); /* -EINVAL */
/* Whether it has an escape from \x80 to \xff. Such a pattern matches bytes instead of characters.
 * With \x{…} in it, it matches either. */
bool pattern_names_bytes(const char *pattern);

/* Returns 1 for a match, 0 for none, -EINVAL for an invalid pattern. is_late is called before each step, and
 * a step reads the text at most once. -ETIME: is_late returned true, or the search needs more than
 * REGEX_HEAP_MAX_BYTES. */
int pattern_search(const char *pattern, const char *text, size_t size, bool (*is_late)(void *userdata),
                void *userdata);
/* The same for a text whose original bytes are gone: an escape such as \xf6 also matches the character. */
int pattern_search_decoded(const char *pattern, const char *text, size_t size,
                bool (*is_late)(void *userdata), void *userdata);
/* The same for the beginning of a text: 1 only if the pattern matches whatever follows. */
int pattern_search_beginning(const char *pattern, const char *text, size_t size,
                bool (*is_late)(void *userdata), void *userdata);
