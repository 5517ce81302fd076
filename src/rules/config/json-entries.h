/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Users write PATH=VALUE and comparisons such as "load <= 5" into one list, Check.json. A stored entry there
 * has "load <" as its key. So comparisons are stored in Check.json_comparisons. An entry that Check.json
 * already has keeps its meaning. */

#include "model/document.h"

/* Moves the valid comparisons that base does not have in its json. base may be NULL. */
void json_entries_sort(Check *check, const Check *base);
void json_entries_sort_all(Document *document, const Document *base);
/* Both lists, as users wrote them. NULL: both are empty. The caller frees. */
char **json_entries_join(const Check *check);
