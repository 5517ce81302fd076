/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Users write PATH=VALUE and comparisons such as "load <= 5" into one list, Check.json. A stored entry there
 * has "load <" as its key. So comparisons are stored in Check.json_comparisons. An entry that Check.json
 * already has keeps its meaning. */

#include "model/document.h"

/* Moves the valid comparisons that base does not have in its json. base may be NULL. */
void json_entries_sort(Check *check, const Check *base);
void json_entries_sort_all(Document *document, const Document *base);
/* If an entry of Check.json looks like a comparison, returns another spelling of it, which an edit moves:
 * "load <= 5" becomes "load<=5", and the reverse. Otherwise NULL. The caller frees. */
char *json_entry_respell(const char *entry);
/* The line for a shell that enters all such entries of the check in their other spelling. The caller
 * frees. */
char *json_entries_respell_command(const Check *check);
/* Both lists, as users wrote them. NULL: both are empty. The caller frees. */
char **json_entries_join(const Check *check);
