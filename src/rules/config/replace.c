/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/replace.h"

#include "config/diff.h"
#include "config/node-entries.h"
#include "model/node-check.h"

bool replace_is_setting(const Field *field) {
        return field->type != FIELD_LIST && document_field_counts(&document_type, field);
}

static void match_names(const DocumentList *list, const Document *wanted, const Document *current,
                object_id_t next_id, void *userdata) {
        const GPtrArray *before = document_list_get(list, current),
                        *objects = document_list_get(list, wanted);
        g_autoptr(GHashTable) by_name = g_hash_table_new(g_str_hash, g_str_equal);

        FOREACH (void, object, before)
                g_hash_table_insert(by_name, (char *) document_list_label(list, object), object);
        FOREACH (void, object, objects) {
                const char *name = document_list_label(list, object);
                const void *old = g_hash_table_lookup(by_name, name);

                (void) g_hash_table_remove(
                                by_name, name); /* a duplicate is an error of the name, not of the ID */
                if (list->type == &check_type && ((const Check *) object)->type == CHECK_NODE)
                        document_list_set_id(list, object, NULL);
                else if (old && g_strcmp0(object_kind(list->type, old), object_kind(list->type, object)) ==
                                                0)
                        document_list_set_id(list, object, g_strdup(document_list_id(list, old)));
                else
                        document_list_set_id(list, object, next_id(userdata));
        }
}

/* Users start one-off windows by hand, and a deployment must not page them. */
static void keep_windows(Document *wanted, const Document *current) {
        g_autoptr(GHashTable) listed = document_list_index(&document_lists[DOCUMENT_WINDOWS], wanted);

        FOREACH (const Maintenance, old, current->maintenance) {
                _cleanup_(maintenance_freep) Maintenance *window = NULL;

                if (old->start == 0 || g_hash_table_contains(listed, old->id))
                        continue;
                window = maintenance_copy(old);
                for (char **check = old->checks; check && *check; check++)
                        if (!document_check(wanted, *check) && !node_check_peer(wanted->peers, *check))
                                strv_remove(window->checks, *check);
                if (!window->all && !(window->checks && *window->checks) && !(window->tags && *window->tags))
                        continue;
                wanted->maintenance = wanted->maintenance ?: object_list_new(&maintenance_type);
                g_ptr_array_add(wanted->maintenance, TAKE_PTR(window));
        }
}

/* The daemon and a restore write these fields, so that badges and feed entries keep their addresses. */
static void keep_published(Document *wanted, const Document *current) {
        FOREACH (Page, page, wanted->pages)
                FOREACH (const Page, old, current->pages) {
                        if (g_strcmp0(page->id, old->id) != 0)
                                continue;
                        if (!page->badges)
                                object_copy_field(object_field(&page_type, "badges"), page, old);
                        if (!page->origin)
                                object_copy_field(object_field(&page_type, "origin"), page, old);
                }
}

void replace_complete(Document *wanted, const Document *current, object_id_t next_id, void *userdata) {
        for (size_t i = 0; i < document_type.n_fields; i++) {
                const Field *field = &document_type.fields[i];

                if (field->object == &peer_type ||
                                (replace_is_setting(field) && object_field_is_empty(field, wanted)))
                        object_copy_field(field, wanted, current);
        }
        for (size_t i = DOCUMENT_CHECKS; i < DOCUMENT_N_LISTS; i++)
                match_names(&document_lists[i], wanted, current, next_id, userdata);
        node_entries_identify(wanted);
        keep_windows(wanted, current);
        keep_published(wanted, current);
}

void replace_normalize(Document *wanted) {
        for (unsigned i = list_length(wanted->checks); i > 0; i--) {
                _cleanup_(check_freep) Check *check = NULL;
                Check *entry = wanted->checks->pdata[i - 1];

                if (entry->type != CHECK_NODE)
                        continue;
                check = node_check_new(document_peer(wanted, entry->id), wanted->checks, entry);
                (void) check_free(entry);
                wanted->checks->pdata[i - 1] = node_check_entry(check);
                if (!wanted->checks->pdata[i - 1])
                        (void) g_ptr_array_remove_index(wanted->checks, i - 1);
        }
}
