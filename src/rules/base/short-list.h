/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Lists of names in a sentence. */

#include <glib.h>

/* With max 3: "a, b, c", or "a, b, c and 1 more". */
void short_list_append(GString *text, const GPtrArray *names, unsigned max);
/* With max 3: "a, b and c", or "a, b and 2 more". */
void short_list_append_prose(GString *text, const GPtrArray *names, unsigned max);
/* Ends a list that the caller has written. Appends nothing for 0. */
void short_list_end(GString *text, unsigned n_omitted);
