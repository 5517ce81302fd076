/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/yaml-keys.h"

#include "model/alert.h"
#include "model/check.h"
#include "model/maintenance.h"

/* Any other name, such as "url", may be a secret setting of a preset. */
static bool is_public_field(const char *name) {
        const ObjectType *const types[] = { &check_type, &alert_type, &maintenance_type };
        bool is_known = false;

        for (size_t i = 0; i < G_N_ELEMENTS(types); i++) {
                const Field *field = object_field(types[i], name);

                if (field && field->flags & FIELD_SECRET)
                        return false;
                is_known = is_known || field;
        }
        return is_known;
}

static bool may_continue(const Tree *key, const Tree *previous_key, const Tree *value) {
        if (!key->plain || value->kind != TREE_SCALAR || !value->plain || value->line != key->line)
                return false;

        const unsigned comma_column = value->column + (unsigned) g_utf8_strlen(value->text, -1);

        return key->column == comma_column + 1 || !is_public_field(previous_key->text);
}

bool yaml_key_may_be_secret(const Tree *mapping, const Tree *key) {
        if (key && key->may_be_secret)
                return true;
        for (size_t i = 1; key && i < tree_n_pairs(mapping); i++)
                if (tree_key(mapping, i) == key)
                        return may_continue(key, tree_key(mapping, i - 1), tree_value(mapping, i - 1));
        return false;
}
