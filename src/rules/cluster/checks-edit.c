/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/checks-edit.h"

#include "base/limits.h"

#define FIELDS_MAX_BYTES 1024 /* they are decoded again for each check */
#define REMOVED_TAGS_MAX 1024

static const Field checks_edit_fields[] = {
        FIELD(ChecksEdit, checks, FIELD_STRV, .max = CHECKS_MAX + PEERS_MAX),
        FIELD(ChecksEdit, fields, FIELD_JSON, .max = FIELDS_MAX_BYTES),
        FIELD(ChecksEdit, add_tag, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(ChecksEdit, remove_tags, FIELD_STRV, .max = REMOVED_TAGS_MAX),
};
const ObjectType checks_edit_type = OBJECT_TYPE(ChecksEdit, "request", checks_edit_fields);
