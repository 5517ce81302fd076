/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The error about a change, in the parts that a form needs. A D-Bus error is only a name and a text, so
 * clients fetch the parts with ExplainError(). */

#include "model/diagnostic.h"

typedef struct ErrorParts {
        char *field;           /* of the object, without an index: "smtp_to"; empty: no single field */
        char *fact;            /* names no command and no option */
        struct Remedy *remedy; /* or NULL */
} ErrorParts;
DECLARE_OBJECT(ErrorParts, error_parts);

ErrorParts *error_parts_of(const Diagnostic *diagnostic);
