/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/missing.h"

#include "base/list.h"
#include "model/document-list.h"

static bool rename_one(char **id, GHashTable *new_ids) {
        const char *new_id = *id ? g_hash_table_lookup(new_ids, *id) : NULL;

        if (!new_id)
                return false;
        g_free(*id);
        *id = g_strdup(new_id);
        return true;
}

static bool rename_in_field(const Field *field, void *object, GHashTable *new_ids) {
        static const char *const references[] = { "check", "checks", "alert_ids", "suppress_alert_ids",
                "depends_on", NULL };
        bool found = false;

        if (!g_strv_contains(references, field->name))
                return false;
        if (field->type == FIELD_STRING)
                return rename_one(FIELD_AT(char *, field, object), new_ids);
        for (char **id = *FIELD_AT(char **, field, object); id && *id; id++)
                found |= rename_one(id, new_ids);
        return found;
}

/* NOLINTNEXTLINE(misc-no-recursion): only as deep as the tables of fields */
bool references_rename(const ObjectType *type, void *object, GHashTable *new_ids) {
        bool found = false;

        if (!object || g_hash_table_size(new_ids) == 0)
                return false;
        for (const Field *field = type->fields; field < type->fields + type->n_fields; field++) {
                const GPtrArray *items =
                                field->type == FIELD_LIST ? *FIELD_AT(GPtrArray *, field, object) : NULL;

                FOREACH (void, item, items)
                        found |= references_rename(field->object, item, new_ids);
                if (field->type == FIELD_OBJECT)
                        found |= references_rename(field->object, *FIELD_AT(void *, field, object), new_ids);
                if (field->type == FIELD_STRING || field->type == FIELD_STRV)
                        found |= rename_in_field(field, object, new_ids);
        }
        return found;
}

static void drop_present(
                const DocumentList *list, Document *backup, const Document *current, GHashTable *new_ids) {
        g_autoptr(GHashTable) by_id = document_list_index(list, current),
                              saved = document_list_index(list, backup);
        g_autoptr(GHashTable) by_name = g_hash_table_new(g_str_hash, g_str_equal);
        const GPtrArray *present = document_list_get(list, current);
        GPtrArray *objects = document_list_get(list, backup);

        /* An entry that was only renamed is no successor, because it has a past of its own. */
        FOREACH (void, object, present)
                if (!g_hash_table_contains(saved, document_list_id(list, object)))
                        (void) g_hash_table_insert(
                                        by_name, (char *) document_list_label(list, object), object);

        for (unsigned i = list_length(objects); i-- > 0;) {
                const void *object = objects->pdata[i];
                const void *successor = g_hash_table_lookup(by_name, document_list_label(list, object));
                const bool is_node =
                                list->type == &check_type && ((const Check *) object)->type == CHECK_NODE;
                const bool is_present =
                                is_node || g_hash_table_contains(by_id, document_list_id(list, object));

                if (successor && !is_present)
                        (void) g_hash_table_insert(new_ids, g_strdup(document_list_id(list, object)),
                                        g_strdup(document_list_id(list, successor)));
                if (successor || is_present)
                        (void) object_free(list->type, g_ptr_array_steal_index(objects, i));
        }
}

void document_keep_missing(Document *backup, const Document *current, GHashTable *new_ids) {
        for (size_t i = 0; i < document_type.n_fields; i++)
                if (document_type.fields[i].help)
                        object_clear_field(&document_type.fields[i], backup);
        for (size_t i = DOCUMENT_CHECKS; i < DOCUMENT_N_LISTS; i++)
                drop_present(&document_lists[i], backup, current, new_ids);
        (void) references_rename(&document_type, backup, new_ids);
}

static void add_ids_and_names(GHashTable *set, const DocumentList *list, const Document *document) {
        const GPtrArray *objects = document_list_get(list, document);

        FOREACH (const void, object, objects) {
                (void) g_hash_table_add(set, (char *) document_list_id(list, object));
                (void) g_hash_table_add(set, (char *) document_list_label(list, object));
        }
}

GPtrArray *document_find_unlinked(const Document *backup, const Document *missing) {
        g_autoptr(GHashTable) added = g_hash_table_new(g_str_hash, g_str_equal);
        _cleanup_(document_freep) Document *copy = document_copy(backup);
        GPtrArray *unlinked = g_ptr_array_new_with_free_func(g_free);

        add_ids_and_names(added, &document_lists[DOCUMENT_CHECKS], missing);
        add_ids_and_names(added, &document_lists[DOCUMENT_ALERTS], missing);

        for (size_t i = DOCUMENT_CHECKS; i < DOCUMENT_N_LISTS; i++) {
                const DocumentList *list = &document_lists[i];
                const GPtrArray *objects = document_list_get(list, copy);
                g_autoptr(GHashTable) restored = document_list_index(list, missing);

                /* A set maps each text to itself, so this only searches. */
                FOREACH (void, object, objects)
                        if (!g_hash_table_contains(restored, document_list_id(list, object)) &&
                                        references_rename(list->type, object, added))
                                g_ptr_array_add(unlinked,
                                                g_strdup_printf("%s %s", list->type->name,
                                                                document_list_label(list, object)));
        }
        return unlinked;
}
