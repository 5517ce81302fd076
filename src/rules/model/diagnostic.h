/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* An error or warning with its position. A diagnostic never contains a secret. config/diagnostic.h creates
 * and prints diagnostics. */

#include "base/cleanup.h"
#include "model/field.h"

typedef struct Diagnostic {
        unsigned line;         /* from 1; 0: not from a text */
        unsigned column;       /* from 1, in characters */
        char *field;           /* "checks[2].interval" or "interval"; NULL: the text as a whole */
        char *key;             /* an unknown key within the field: it may be a secret, so never show it */
        char *text;            /* the problem and how to fix it, for a shell or a file */
        char *fact;            /* the same for a form: no command, option or key; NULL: the text fits */
        struct Remedy *remedy; /* model/remedy.h, or NULL */
} Diagnostic;

Diagnostic *diagnostic_free(Diagnostic *diagnostic);
DEFINE_CLEANUP(Diagnostic, diagnostic_free);

static inline const char *diagnostic_fact(const Diagnostic *diagnostic) {
        return diagnostic->fact ? diagnostic->fact : diagnostic->text;
}

/* The text for a key that is no field of the type, with the field that may be meant. Without such a field,
 * the advice is added; it may be NULL. The key is quoted only if it consists of words, such as "retries",
 * because any other may be a secret. The caller frees the result. */
char *diagnostic_unknown_text(const ObjectType *type, const char *key, const char *advice);
/* The key, if such a text quotes it. Otherwise NULL. */
const char *diagnostic_harmless_key(const Diagnostic *diagnostic);
/* Such a text without its key, if the key's place shows that it may be a secret. The caller frees. */
char *diagnostic_without_key(const char *text, const char *key);
