/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Hides the parts of a readable setting into which users often put a secret:
 *
 *   https://example.com/health?key=abc   becomes   https://example.com/health?key=***
 *   Authorization: Bearer abc            becomes   Authorization: ***
 *
 * The result is only for display. config/secrets.h has the placeholders that can be written back. */

#include "model/field.h"

/* text: the value of the object's field, or one entry of it. The caller frees the result. */
char *discreet_text(const ObjectType *type, const Field *field, const void *object, const char *text);
