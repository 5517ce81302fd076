/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/vantage.h"

DEFINE_STRTAB(vantage, Vantage, "shared", "private");

static const Field private_check_fields[] = {
        FIELD(PrivateCheck, id, FIELD_STRING),
        FIELD(PrivateCheck, name, FIELD_STRING),
        FIELD(PrivateCheck, revision, FIELD_UINT),
        FIELD(PrivateCheck, kind, FIELD_ENUM, .names = &vantage_table, .flags = FIELD_KEEP_EMPTY),
        FIELD(PrivateCheck, nodes, FIELD_STRV, .max = PEERS_MAX),
};
const ObjectType private_check_type = OBJECT_TYPE(PrivateCheck, "private check", private_check_fields);
