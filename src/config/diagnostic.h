/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Creates and prints diagnostics (model/diagnostic.h). */

#include <glib.h>

#include "model/diagnostic.h"

/* lifecycle; text is consumed, field copied (NULL allowed) */
Diagnostic *diagnostic_new(unsigned line, unsigned column, const char *field, char *text_consumed);
/* The text is "fact; advice". field and the remedy may be NULL. */
Diagnostic *diagnostic_new_advised(
                const char *field, const char *fact, const char *advice, struct Remedy *remedy_consumed);
/* An unknown key may be the rest of a secret that lacks quotes, so only its position names it. See
 * diagnostic_unknown_text(). */
Diagnostic *diagnostic_new_unknown(const ObjectType *type, const char *key, const char *advice);
GPtrArray *diagnostic_list_new(void); /* frees its elements */

/* "cluster.yaml:12:5: checks[2].interval: …"; file may be NULL. Caller frees. */
char *diagnostic_to_string(const Diagnostic *diagnostic, const char *file);
/* the field becomes "prefix[index].field", or "prefix[index]" */
void diagnostic_prefix(Diagnostic *diagnostic, const char *prefix, size_t index);
