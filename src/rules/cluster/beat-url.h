/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which check a beat URL means: /beat/CHECK/TOKEN. quctl prints the URL with the ID, which no rename
 * changes. A configuration without IDs gives the check a new one, so then the generated token finds the
 * check. */

#include "cluster/value.h"

#define BEAT_GENERATED_TOKEN_CHARS 32

/* NULL: there is none. The caller must still compare the token, which may be NULL. */
const Check *beat_url_check(const Value *value, const char *id_or_name, const char *token);
