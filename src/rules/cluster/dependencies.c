/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/dependencies.h"

Check *dependencies_find(const Value *value, const char *id_or_name) {
        size_t n;
        Record *const *named = value_named(value, RECORD_CHECK, id_or_name, &n);

        return n > 0 && *id_or_name ? named[n - 1]->object
                                    : (Check *) value_object(value, RECORD_CHECK, id_or_name);
}

GPtrArray *dependencies_of(const Value *value, const Check *check) {
        GPtrArray *found = g_ptr_array_new();
        unsigned n_steps = 0;

        for (unsigned i = 0; i <= found->len; i++) {
                const Check *from = i == 0 ? check : g_ptr_array_index(found, i - 1);

                for (char **p = from->depends_on; p && *p && n_steps++ < DEPENDENCIES_MAX; p++) {
                        Check *other = dependencies_find(value, *p);

                        if (other && other != check && !g_ptr_array_find(found, other, NULL))
                                g_ptr_array_add(found, other);
                }
        }
        return found;
}
