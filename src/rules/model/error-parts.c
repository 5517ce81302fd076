/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/error-parts.h"

#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "model/remedy.h"

static const Field error_parts_fields[] = {
        FIELD(ErrorParts, field, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(ErrorParts, fact, FIELD_STRING, .max = CHANGE_TEXT_MAX_BYTES),
        FIELD(ErrorParts, remedy, FIELD_OBJECT, .object = &remedy_type),
};
const ObjectType error_parts_type = OBJECT_TYPE(ErrorParts, "error", error_parts_fields);

/* The texts may quote a user, and another node must be able to decode them. */
ErrorParts *error_parts_of(const Diagnostic *diagnostic) {
        const char *path =
                        text_is_set(diagnostic->field) ? diagnostic->field : diagnostic_harmless_key(diagnostic) ?: "";
        g_autofree char *field = g_strndup(path, strcspn(path, "[."));
        ErrorParts *parts = error_parts_new();

        parts->field = text_clean(field, NAME_MAX_BYTES);
        parts->fact = text_clean(diagnostic_fact(diagnostic), CHANGE_TEXT_MAX_BYTES);
        parts->remedy = remedy_copy(diagnostic->remedy);
        return parts;
}
