/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/missing.h"

#include "base/list.h"
#include "model/api-token.h"
#include "model/document-list.h"

static bool rename_one(char **id, GHashTable *new_ids) {
        const char *new_id = *id ? g_hash_table_lookup(new_ids, *id) : NULL;

        if (!new_id)
                return false;
        g_free(*id);
        *id = g_strdup(new_id);
        return true;
}

/* The type of the objects that the field refers to, or NULL. */
static const ObjectType *referred_by(const Field *field) {
        static const char *const to_checks[] = { "check", "checks", "depends_on", "via", NULL };
        static const char *const to_alerts[] = { "alert_ids", "suppress_alert_ids", NULL };

        if (g_strv_contains(to_checks, field->name))
                return &check_type;
        return g_strv_contains(to_alerts, field->name) ? &alert_type : NULL;
}

static bool rename_in_field(const Field *field, void *object, const ObjectType *only, GHashTable *new_ids) {
        const ObjectType *referred = referred_by(field);
        bool found = false;

        if (!referred || (only && referred != only))
                return false;
        if (field->type == FIELD_STRING)
                return rename_one(FIELD_AT(char *, field, object), new_ids);
        for (char **id = *FIELD_AT(char **, field, object); id && *id; id++)
                found |= rename_one(id, new_ids);
        return found;
}

/* only: NULL for the references to both checks and alerts. */
/* NOLINTNEXTLINE(misc-no-recursion): only as deep as the tables of fields */
static bool rename_in(const ObjectType *type, void *object, const ObjectType *only, GHashTable *new_ids) {
        bool found = false;

        if (!object || g_hash_table_size(new_ids) == 0)
                return false;
        for (const Field *field = type->fields; field < type->fields + type->n_fields; field++) {
                const GPtrArray *items =
                                field->type == FIELD_LIST ? *FIELD_AT(GPtrArray *, field, object) : NULL;

                FOREACH (void, item, items)
                        found |= rename_in(field->object, item, only, new_ids);
                if (field->type == FIELD_OBJECT)
                        found |= rename_in(field->object, *FIELD_AT(void *, field, object), only, new_ids);
                if (field->type == FIELD_STRING || field->type == FIELD_STRV)
                        found |= rename_in_field(field, object, only, new_ids);
        }
        return found;
}

bool references_rename(const ObjectType *type, void *object, GHashTable *new_ids) {
        return rename_in(type, object, /* only= */ NULL, new_ids);
}

/* An entry that returns may refer to another one by a name that has changed since. */
static void follow_renames(const DocumentList *list, Document *backup, const Document *current) {
        g_autoptr(GHashTable) by_id = document_list_index(list, current);
        g_autoptr(GHashTable) new_names = g_hash_table_new(g_str_hash, g_str_equal);
        const GPtrArray *objects = document_list_get(list, backup);

        FOREACH (const void, saved, objects) {
                const void *present = g_hash_table_lookup(by_id, document_list_id(list, saved));

                if (present)
                        (void) g_hash_table_insert(new_names, (char *) document_list_label(list, saved),
                                        (char *) document_list_label(list, present));
        }
        (void) rename_in(&document_type, backup, list->type, new_names);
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
        follow_renames(&document_lists[DOCUMENT_CHECKS], backup, current);
        follow_renames(&document_lists[DOCUMENT_ALERTS], backup, current);
        for (size_t i = DOCUMENT_CHECKS; i < DOCUMENT_N_LISTS; i++)
                drop_present(&document_lists[i], backup, current, new_ids);
        (void) references_rename(&document_type, backup, new_ids);
}

/* ---- what pipelines own ---- */

static bool has_token(const GPtrArray *tokens, const char *owner) {
        FOREACH (const TokenInfo, info, tokens)
                if (api_token_owns(&info->token, owner))
                        return true;
        return false;
}

/* The caller frees the array and its elements. */
static GPtrArray *take_owned(const DocumentList *list, Document *missing, const GPtrArray *tokens) {
        const Field *owner = object_field(list->type, "owner");
        GPtrArray *objects = document_list_get(list, missing), *owned = g_ptr_array_new();

        for (unsigned i = list_length(objects); i-- > 0;)
                if (has_token(tokens, *FIELD_AT(char *, owner, objects->pdata[i])))
                        g_ptr_array_insert(owned, 0, g_ptr_array_steal_index(objects, i));
        return owned;
}

static bool is_named_in(Document *document, const Check *check) {
        g_autoptr(GHashTable) unchanged = g_hash_table_new(g_str_hash, g_str_equal);

        (void) g_hash_table_add(unchanged, check->id ?: check->name);
        (void) g_hash_table_add(unchanged, check->name);
        return rename_in(&document_type, document, &check_type, unchanged);
}

GPtrArray *document_drop_owned(Document *missing, const GPtrArray *tokens) {
        g_autoptr(GPtrArray) checks = take_owned(&document_lists[DOCUMENT_CHECKS], missing, tokens);
        g_autoptr(GPtrArray) windows = take_owned(&document_lists[DOCUMENT_WINDOWS], missing, tokens);
        GPtrArray *names = g_ptr_array_new_with_free_func(g_free);

        /* A check that stays may name a further one, so the search begins again. */
        for (unsigned i = 0; i < checks->len;)
                if (is_named_in(missing, checks->pdata[i])) {
                        g_ptr_array_add(missing->checks, g_ptr_array_steal_index(checks, i));
                        i = 0;
                } else
                        i++;
        FOREACH (Check, check, checks) {
                g_ptr_array_add(names, g_strdup(check->name));
                (void) check_free(check);
        }
        FOREACH (Maintenance, window, windows) {
                g_ptr_array_add(names, g_strdup(window->name));
                (void) maintenance_free(window);
        }
        return names;
}
