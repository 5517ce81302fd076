/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/dependencies.h"

void dependencies_done(Dependencies *dependencies) {
        g_clear_pointer(&dependencies->by_name, g_hash_table_unref);
}

Check *dependencies_find(Dependencies *dependencies, const char *id_or_name) {
        if (!dependencies->by_name) {
                size_t n;
                Record *const *records = value_slice(dependencies->value, RECORD_CHECK, &n);

                dependencies->by_name = g_hash_table_new(g_str_hash, g_str_equal);
                for (size_t i = 0; i < n; i++) {
                        Check *check = records[i]->object;

                        (void) g_hash_table_insert(dependencies->by_name, check->name ?: check->id, check);
                }
        }
        return g_hash_table_lookup(dependencies->by_name, id_or_name)
                               ?: (Check *) value_object(dependencies->value, RECORD_CHECK, id_or_name);
}

GPtrArray *dependencies_of(Dependencies *dependencies, const Check *check) {
        GPtrArray *found = g_ptr_array_new();
        unsigned n_steps = 0;

        for (unsigned i = 0; i <= found->len; i++) {
                const Check *from = i == 0 ? check : g_ptr_array_index(found, i - 1);

                for (char **p = from->depends_on; p && *p && n_steps++ < DEPENDENCIES_MAX; p++) {
                        Check *other = dependencies_find(dependencies, *p);

                        if (other && other != check && !g_ptr_array_find(found, other, NULL))
                                g_ptr_array_add(found, other);
                }
        }
        return found;
}
