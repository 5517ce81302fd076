/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* An error or warning with its position. A diagnostic never contains a secret. */

#include <glib.h>

#include "base/cleanup.h"

typedef struct Diagnostic {
        unsigned line;   /* from 1; 0: not from a text */
        unsigned column; /* from 1, in characters */
        char *field;     /* "checks[2].interval" or "interval"; NULL: the text as a whole */
        char *key;       /* an unknown key within the field: only for its position, never shown */
        char *text;      /* the problem and how to fix it */
} Diagnostic;

/* lifecycle; text is consumed, field copied (NULL allowed) */
Diagnostic *diagnostic_new(unsigned line, unsigned column, const char *field, char *text_consumed);
/* An unknown key may be the rest of a secret that lacks quotes, so only its position names it. nearest: a
 * similar known name; advice: if there is none. Both may be NULL. */
Diagnostic *diagnostic_new_unknown(const char *key, const char *nearest, const char *advice);
Diagnostic *diagnostic_free(Diagnostic *diagnostic);
DEFINE_CLEANUP(Diagnostic, diagnostic_free);
GPtrArray *diagnostic_list_new(void); /* frees its elements */

/* "cluster.yaml:12:5: checks[2].interval: …"; file may be NULL. Caller frees. */
char *diagnostic_to_string(const Diagnostic *diagnostic, const char *file);
/* the field becomes "prefix[index].field", or "prefix[index]" */
void diagnostic_prefix(Diagnostic *diagnostic, const char *prefix, size_t index);
