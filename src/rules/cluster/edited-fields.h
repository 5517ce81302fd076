/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What an edit has replaced, for the user who made it. config/diff.h finds the fields.
 *
 * The texts hide more than a comparison of two configurations does. A user may edit a URL or a header just
 * to remove a secret from it, and the answer must not print that secret into a log. */

#include "cluster/value.h"

typedef struct EditedField {
        char *field;
        char *label;     /* as in a form */
        char *from, *to; /* one line each; they are equal if the difference is hidden */
        char **lost;     /* the recipients or conditions that are gone; NULL for other fields */
} EditedField;
DECLARE_OBJECT(EditedField, edited_field);

/* Of EditedField; the array frees its elements. kind is the name of the object's type, such as "check", or
 * "document" for the settings of the cluster. The array is empty unless both values have the object. */
GPtrArray *edited_fields_find(const Value *before, const Value *after, const char *kind, const char *id);
