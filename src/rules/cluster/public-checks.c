/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/public-checks.h"

#include "cluster/dependencies.h"
#include "cluster/page-checks.h"

static const Field fields[] = {
        FIELD(PublicCheck, id, FIELD_STRING),
        FIELD(PublicCheck, name, FIELD_STRING),
        FIELD(PublicCheck, services, FIELD_STRV),
        FIELD(PublicCheck, impact, FIELD_STRING),
        FIELD(PublicCheck, pages, FIELD_STRV),
};
const ObjectType public_check_type = OBJECT_TYPE(PublicCheck, "check", fields);

static void services_free(void *services) {
        g_ptr_array_unref(services);
}

static void add_service(GHashTable *table, const Check *check, const Check *service) {
        GPtrArray *services = g_hash_table_lookup(table, check->id);

        if (!services) {
                services = g_ptr_array_new();
                (void) g_hash_table_insert(table, check->id, services);
        }
        if (!g_ptr_array_find(services, service, /* index_= */ NULL))
                g_ptr_array_add(services, (void *) service);
}

GHashTable *public_services(const Value *value) {
        GHashTable *table = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, services_free);
        g_autoptr(GPtrArray) pages = value_in_order(value, RECORD_PAGE);
        _cleanup_(selectors_freep) Selectors *by_tag = pages->len > 1 ? checks_by_tag(value) : NULL;

        FOREACH (const Page, page, pages) {
                g_autoptr(GArray) shown = page_checks_indexed(value, by_tag, page, /* ret_omitted= */ NULL);

                for (unsigned i = 0; i < shown->len; i++) {
                        const Check *service = g_array_index(shown, PageCheck, i).check;
                        const Check *second = page_degrader_of(value, page, service);

                        add_service(table, service, service);
                        if (second)
                                add_service(table, second, service);
                }
        }
        return table;
}

GPtrArray *public_second_checks(const Value *value, char *const *ids) {
        g_autoptr(GPtrArray) pages = value_in_order(value, RECORD_PAGE);
        GPtrArray *found = g_ptr_array_new();

        FOREACH (const Page, page, pages)
                FOREACH (const PageDegrader, pair, page->degraded_by) {
                        const Check *service = dependencies_find(value, pair->check ?: "");
                        Check *second = dependencies_find(value, pair->by ?: "");

                        if (service && second && strv_has(ids, service->id))
                                g_ptr_array_add(found, second);
                }
        return found;
}
