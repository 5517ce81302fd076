/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/portable.h"

#include "config/node-entries.h"
#include "config/replace.h"
#include "config/yaml.h"
#include "model/document-list.h"

/* ID -> name, of what a field can refer to */
typedef struct Names {
        GHashTable *peers, *checks, *alerts;
} Names;

static void names_done(Names *names) {
        g_hash_table_unref(names->peers);
        g_hash_table_unref(names->checks);
        g_hash_table_unref(names->alerts);
}

static GHashTable *names_by_id(const DocumentList *list, const GPtrArray *objects) {
        GHashTable *names = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);

        FOREACH (const void, object, objects)
                if (*document_list_label(list, object))
                        (void) g_hash_table_insert(names, g_strdup(document_list_id(list, object)),
                                        g_strdup(document_list_label(list, object)));
        return names;
}

static Names names_of(const Document *document) {
        g_autoptr(GPtrArray) derived = g_ptr_array_new_with_free_func(check_free_item);
        g_autoptr(GPtrArray) checks = node_entries_expand(document, derived);

        return (Names){
                .peers = names_by_id(&document_lists[DOCUMENT_PEERS], document->peers),
                .checks = names_by_id(&document_lists[DOCUMENT_CHECKS], checks),
                .alerts = names_by_id(&document_lists[DOCUMENT_ALERTS], document->alerts),
        };
}

/* NULL: the field has no references */
static GHashTable *names_for(const Names *names, const Field *field) {
        if (field->type != FIELD_STRV)
                return NULL;
        if (field->flags & FIELD_NODES)
                return names->peers;
        if (field->flags & FIELD_ALERTS)
                return names->alerts;
        return g_str_equal(field->name, "checks") || g_str_equal(field->name, "depends_on") ? names->checks
                                                                                            : NULL;
}

static void use_name(GHashTable *names, char **reference) {
        const char *name = *reference ? g_hash_table_lookup(names, *reference) : NULL;

        if (name) {
                g_free(*reference);
                *reference = g_strdup(name);
        }
}

static void refer_by_name(const ObjectType *type, void *object, const Names *names) {
        if (type == &check_type)
                use_name(names->checks, &((Check *) object)->via);
        for (const Field *field = type->fields; field < type->fields + type->n_fields; field++) {
                GHashTable *table = names_for(names, field);

                for (char **p = table ? *FIELD_AT(char **, field, object) : NULL; p && *p; p++)
                        use_name(table, p);
        }
}

/* They are soon over, and --replace keeps them anyway. */
static void drop_one_off_windows(GPtrArray *windows) {
        for (unsigned i = list_length(windows); i > 0; i--)
                if (((const Maintenance *) windows->pdata[i - 1])->start > 0)
                        (void) maintenance_free(g_ptr_array_remove_index(windows, i - 1));
}

/* They come and go with their pipeline. A file that lists one would take it over, or bring it back. */
static void drop_owned(const DocumentList *list, GPtrArray *objects) {
        for (unsigned i = list_length(objects); i > 0; i--)
                if (replace_owner_of(list, objects->pdata[i - 1]))
                        (void) object_free(list->type, g_ptr_array_remove_index(objects, i - 1));
}

static char *emit_content(const Document *document) {
        g_autofree Field *fields = g_new0(Field, document_type.n_fields);
        ObjectType content = { .name = document_type.name, .size = document_type.size, .fields = fields };

        for (const Field *field = document_type.fields;
                        field < document_type.fields + document_type.n_fields; field++)
                if (field->type == FIELD_LIST ? field->object != &peer_type : replace_is_setting(field))
                        fields[content.n_fields++] = *field;
        return yaml_emit(&content, document, /* comment= */ NULL, YAML_WITH_ZONES);
}

char *portable_text(const Document *document) {
        _cleanup_(document_freep) Document *copy = document_copy(document);
        _cleanup_(names_done) Names names = names_of(document);

        object_clear_field(object_field(&document_type, "beat_key"), copy);
        drop_one_off_windows(copy->maintenance);
        FOREACH (Page, page, copy->pages)
                object_clear_field(object_field(&page_type, "badges"), page);
        for (const DocumentList *list = document_lists; list < document_lists + DOCUMENT_N_LISTS; list++) {
                GPtrArray *objects = *document_list_at(list, copy);

                drop_owned(list, objects);
                FOREACH (void, object, objects) {
                        refer_by_name(list->type, object, &names);
                        document_list_set_id(list, object, NULL);
                }
        }
        return emit_content(copy);
}
