/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/vantage.h"

#include "model/remedy.h"

DEFINE_STRTAB(vantage, Vantage, "shared", "private", "down", "public");

static const Field private_check_fields[] = {
        FIELD(PrivateCheck, id, FIELD_STRING),
        FIELD(PrivateCheck, name, FIELD_STRING),
        FIELD(PrivateCheck, revision, FIELD_UINT),
        FIELD(PrivateCheck, kind, FIELD_ENUM, .names = &vantage_table, .flags = FIELD_KEEP_EMPTY),
        FIELD(PrivateCheck, nodes, FIELD_STRV, .max = PEERS_MAX),
};
const ObjectType private_check_type = OBJECT_TYPE(PrivateCheck, "private check", private_check_fields);

char *only_from_fact(const char *nodes) {
        return g_strdup_printf("it works only from %s, at a private address", nodes);
}

Remedy *only_from_remedy(const char *check_name, const char *nodes) {
        return remedy_of_edit(REMEDY_EDIT_CHECK, check_name, "nodes", nodes);
}

char *only_from_advice(const char *check_name, const char *nodes) {
        _cleanup_(remedy_freep) Remedy *remedy = only_from_remedy(check_name, nodes);
        g_autofree char *command = remedy_to_command(remedy);

        return g_strconcat(ONLY_FROM_CONDITION ", run: ", command, NULL);
}
