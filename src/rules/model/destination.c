/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/destination.h"

#include <assert.h>

#include "model/setting.h"

/* A field that only some kinds have belongs to their way of sending. The exception is the name of a mail's
 * sender, which is only a text. */
bool alert_field_is_destination(const Field *field) {
        bool is_of_preset;

        assert(field);

        is_of_preset = field->offset >= sizeof(Alert);
        return is_of_preset || (field->kinds && field->offset != offsetof(Alert, smtp_from_name));
}

bool alert_same_destination(const Alert *a, const Alert *b) {
        assert(a);
        assert(b);

        for (const Field *field = alert_type.fields; field < alert_type.fields + alert_type.n_fields;
                        field++)
                if (alert_field_is_destination(field) && !object_field_equal(field, a, b))
                        return false;
        return g_strcmp0(a->type_name, b->type_name) == 0 && alert_same_settings(a, b);
}
