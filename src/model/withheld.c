/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/withheld.h"

#include "base/limits.h"

DEFINE_STRTAB(withhold_reason, WithholdReason, "none", "default alert works", "awaits votes", "nodes down",
                "other checks", "up unconfirmed", "down again", "down unconfirmed", "end unconfirmed",
                "renewing", "spaced");

static const Field withheld_fields[] = {
        FIELD(Withheld, alert, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Withheld, event, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Withheld, reason, FIELD_STRING, .max = NAME_MAX_BYTES),
};
const ObjectType withheld_type = OBJECT_TYPE(Withheld, "withheld", withheld_fields);
