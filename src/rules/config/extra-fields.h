/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Fields that this version does not know: the JSON object of FIELD_EXTRA, as text, or NULL. */

#include <stdbool.h>

char **extra_names(const char *extra);  /* the caller frees with g_strfreev() */
char **extra_values(const char *extra); /* likewise, as JSON; "" for {"kept": true} */
/* by meaning: the order of members, blanks and escapes do not count */
bool extra_equal(const char *a, const char *b);

/* Replaces every value by `{"kept": true}`, because any of them may be a secret. The caller frees. */
char *extra_mask(const char *extra);
/* Replaces these placeholders in *extra by the values from base. -ENOKEY: base lacks the field. */
int extra_resolve(char **extra, const char *base);
