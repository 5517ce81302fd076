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
        char *key;             /* an unknown key within the field: only for its position, never shown */
        char *text;            /* the problem and how to fix it */
        char *fact;            /* the text without commands and options; NULL: it has none */
        struct Remedy *remedy; /* model/remedy.h, or NULL */
} Diagnostic;

/* Marks the words of a text that only help in a shell. A form shows the text without them:
 *
 *   "contains a colon; set the password in password" SHELL_ONLY(" (--password)")
 *
 * Only diagnostic_new() and plan_refuse() read the marks. */
#define SHELL_ONLY(words) SHELL_ONLY_BEGIN words SHELL_ONLY_END
#define SHELL_ONLY_BEGIN "\016"
#define SHELL_ONLY_END "\017"

Diagnostic *diagnostic_free(Diagnostic *diagnostic);
DEFINE_CLEANUP(Diagnostic, diagnostic_free);

static inline const char *diagnostic_fact(const Diagnostic *diagnostic) {
        return diagnostic->fact ? diagnostic->fact : diagnostic->text;
}
/* Replaces the text and the fact. marked may contain SHELL_ONLY(). */
void diagnostic_set_text(Diagnostic *diagnostic, const char *marked);

/* The text for a key that is no field of the type, with the field that may be meant. Without such a field,
 * the advice is added; it may be NULL. The key is not quoted. The caller frees the result. */
char *diagnostic_unknown_text(const ObjectType *type, const char *key, const char *advice);
