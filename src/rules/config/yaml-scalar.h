/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reads and writes YAML scalars. Any parser of YAML 1.1 or 1.2 reads a written string back unchanged. Input
 * must be valid UTF-8. */

#include <stdbool.h>

#include <glib.h>

typedef enum ScalarType {
        SCALAR_NULL,
        SCALAR_BOOL,
        SCALAR_INT,   /* decimal, within int64 */
        SCALAR_FLOAT, /* finite */
        SCALAR_STRING
} ScalarType;

/* questions about a plain scalar */
ScalarType scalar_type(const char *text); /* YAML 1.2 core schema, as far as JSON has the type */
bool scalar_is_null(const char *text);
int scalar_to_bool(const char *text, bool *ret); /* true, yes, on, false, no, off; -EINVAL */

/* Appends the text on one line, quoted if necessary. */
void scalar_append(GString *s, const char *text);
/* The same within braces, where more characters have a meaning. */
void scalar_append_in_braces(GString *s, const char *text);
/* Appends a mapping value and a newline. indent is the key's. Multi-line text becomes a literal block if
 * that is lossless. */
void scalar_append_value(GString *s, const char *text, unsigned indent);
