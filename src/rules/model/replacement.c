/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/replacement.h"

#include "base/limits.h"
#include "model/peer.h"

static const Field replacement_fields[] = {
        FIELD(Replacement, name, FIELD_STRING, .max = NODE_NAME_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(Replacement, node_id, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Replacement, removed_at, FIELD_USEC),
        FIELD(Replacement, check, FIELD_OBJECT, .object = &check_type),
        FIELD(Replacement, dependents, FIELD_STRV, .max = CHECKS_MAX + PEERS_MAX),
        FIELD(Replacement, direct, FIELD_STRV, .max = CHECKS_MAX + PEERS_MAX),
        FIELD(Replacement, windows, FIELD_STRV, .max = WINDOWS_MAX),
        FIELD(Replacement, unused, FIELD_LIST, .object = &maintenance_type, .max = WINDOWS_MAX),
        FIELD(Replacement, pages, FIELD_LIST, .object = &page_type, .max = PAGES_MAX),
        FIELD(Replacement, incident, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Replacement, open_until, FIELD_USEC),
};
const ObjectType replacement_type = OBJECT_TYPE(Replacement, "replacement", replacement_fields);
