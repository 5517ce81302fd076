/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/replace.h"

#include <errno.h>

#include "base/text.h"
#include "config/diff.h"
#include "config/node-entries.h"
#include "model/node-check.h"

bool replace_is_setting(const Field *field) {
        return field->type != FIELD_LIST && document_field_counts(&document_type, field);
}

const char *replace_owner_of(const DocumentList *list, const void *object) {
        const Field *field = object_field(list->type, "owner");
        const char *owner = field ? *FIELD_AT(char *const, field, object) : NULL;

        return text_is_set(owner) ? owner : NULL;
}

/* The objects are borrowed. */
static GHashTable *index_by_name(const DocumentList *list, const Document *document) {
        GHashTable *by_name = g_hash_table_new(g_str_hash, g_str_equal);

        FOREACH (void, object, document_list_get(list, document))
                g_hash_table_insert(by_name, (char *) document_list_label(list, object), object);
        return by_name;
}

/* ---- for one owner ---- */

#define ONLY_OWNED_TEXT "the files of an owner can have only checks and windows"

/* Returns NULL if the owner may have the object. The caller frees the result. */
static Diagnostic *claim_refusal(const DocumentList *list, const void *object, const void *namesake,
                const Document *current, const char *owner) {
        const char *name = document_list_label(list, object), *stated = replace_owner_of(list, object);
        const char *holder = namesake ? replace_owner_of(list, namesake) : NULL;

        if (list->type == &check_type &&
                        (((const Check *) object)->type == CHECK_NODE ||
                                        (!namesake && node_check_peer(current->peers, name))))
                return diagnostic_new(0, 0, "name", g_strdup("the check of a node cannot have an owner"));
        if (stated && !g_str_equal(stated, owner))
                return diagnostic_new(0, 0, "owner",
                                g_strdup_printf("these files are applied for the owner \"%s\"; remove this "
                                                "field",
                                                owner));
        if (namesake && !holder)
                return diagnostic_new(0, 0, "name",
                                g_strdup_printf("\"%s\" already exists, and has no owner; choose another "
                                                "name",
                                                name));
        if (namesake && !g_str_equal(holder, owner))
                return diagnostic_new(0, 0, "name",
                                g_strdup_printf("\"%s\" belongs to the owner \"%s\"; choose another name",
                                                name, holder));
        return NULL;
}

static int claim_list(const DocumentList *list, Document *wanted, const Document *current, const char *owner,
                Diagnostic **reterr) {
        g_autoptr(GHashTable) by_name = index_by_name(list, current);
        const GPtrArray *objects = document_list_get(list, wanted);
        const Field *field = object_field(list->type, "owner");

        for (unsigned i = 0; i < list_length(objects); i++) {
                void *object = objects->pdata[i];
                const void *namesake = g_hash_table_lookup(by_name, document_list_label(list, object));
                Diagnostic *refusal = field ? claim_refusal(list, object, namesake, current, owner)
                                            : diagnostic_new(0, 0, "name", g_strdup(ONLY_OWNED_TEXT));

                if (refusal) {
                        diagnostic_prefix(refusal, list->name, i);
                        *reterr = refusal;
                        return -EINVAL;
                }
                object_clear_field(field, object);
                *FIELD_AT(char *, field, object) = g_strdup(owner);
        }
        return 0;
}

int replace_claim(Document *wanted, const Document *current, const char *owner, Diagnostic **reterr) {
        int r = 0;

        for (size_t i = 0; i < document_type.n_fields; i++) {
                const Field *field = &document_type.fields[i];

                if (replace_is_setting(field) && !object_field_is_empty(field, wanted)) {
                        *reterr = diagnostic_new(0, 0, field->name, g_strdup(ONLY_OWNED_TEXT));
                        return -EINVAL;
                }
        }
        for (size_t i = DOCUMENT_CHECKS; r >= 0 && i < DOCUMENT_N_LISTS; i++)
                r = claim_list(&document_lists[i], wanted, current, owner, reterr);
        return r;
}

/* ---- what the document lists ---- */

static void match_names(const DocumentList *list, const Document *wanted, const Document *current,
                object_id_t next_id, void *userdata) {
        const GPtrArray *objects = document_list_get(list, wanted);
        g_autoptr(GHashTable) by_name = index_by_name(list, current);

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

static bool covers_checks_of(const Document *wanted, const Maintenance *window, const Maintenance *other) {
        for (char **name = other->checks; name && *name; name++) {
                const Check *check = document_check(wanted, *name);
                const bool is_covered = strv_has(window->checks, *name) ||
                                        (check && (strv_has(window->checks, check->id) ||
                                                                  strv_has(window->checks, check->name)));

                if (!is_covered)
                        return false;
        }
        return true;
}

static bool announces_same_work(const Document *wanted, const Maintenance *a, const Maintenance *b) {
        static const char *const fields[] = { "announce", "start", "schedule", "tags", "all", "owner" };

        for (size_t i = 0; i < G_N_ELEMENTS(fields); i++)
                if (!object_field_equal(object_field(&maintenance_type, fields[i]), a, b))
                        return false;
        return text_is_set(a->announce) && covers_checks_of(wanted, a, b) && covers_checks_of(wanted, b, a);
}

/* Files have no IDs. With a new ID, a renamed window would be cancelled in public, and announced again. */
static void match_renamed_windows(Document *wanted, const Document *current) {
        const DocumentList *list = &document_lists[DOCUMENT_WINDOWS];
        g_autoptr(GHashTable) known = document_list_index(list, current);
        g_autoptr(GPtrArray) gone = g_ptr_array_new();

        FOREACH (Maintenance, old, current->maintenance)
                g_ptr_array_add(gone, old);
        FOREACH (const Maintenance, window, wanted->maintenance)
                FOREACH (Maintenance, old, current->maintenance)
                        if (g_strcmp0(old->id, window->id) == 0)
                                (void) g_ptr_array_remove(gone, old);
        FOREACH (Maintenance, window, wanted->maintenance)
                for (unsigned i = 0; i < gone->len && !g_hash_table_contains(known, window->id); i++)
                        if (announces_same_work(wanted, gone->pdata[i], window)) {
                                const Maintenance *old = g_ptr_array_remove_index(gone, i);

                                document_list_set_id(list, window, g_strdup(old->id));
                        }
}

/* ---- what it omits ---- */

static bool is_spared(const DocumentList *list, const void *object, const char *owner) {
        if (g_strcmp0(replace_owner_of(list, object), owner) != 0)
                return true;
        /* Users start one-off windows by hand, and a deployment must not page them. */
        return !owner && list->type == &maintenance_type && ((const Maintenance *) object)->start > 0;
}

/* Appends the spared objects, and returns the index of the first. */
static unsigned keep_spared(
                const DocumentList *list, Document *wanted, const Document *current, const char *owner) {
        g_autoptr(GHashTable) listed = index_by_name(list, wanted), ids = document_list_index(list, wanted);
        GPtrArray **objects = document_list_at(list, wanted);
        const unsigned first = list_length(*objects);

        FOREACH (const void, old, document_list_get(list, current)) {
                if (!is_spared(list, old, owner) ||
                                g_hash_table_contains(listed, document_list_label(list, old)) ||
                                g_hash_table_contains(ids, document_list_id(list, old)))
                        continue;
                *objects = *objects ?: object_list_new(list->type);
                g_ptr_array_add(*objects, object_copy(list->type, old));
        }
        return first;
}

/* The IDs and names of `current` that `wanted` no longer has. They are borrowed from `current`. */
static GHashTable *find_gone(const DocumentList *list, const Document *wanted, const Document *current) {
        g_autoptr(GHashTable) ids = document_list_index(list, wanted), names = index_by_name(list, wanted);
        GHashTable *gone = g_hash_table_new(g_str_hash, g_str_equal);

        FOREACH (const void, old, document_list_get(list, current)) {
                const char *id = document_list_id(list, old), *name = document_list_label(list, old);

                if (list->type == &check_type && ((const Check *) old)->type == CHECK_NODE)
                        continue; /* it only loses its settings */
                if (!g_hash_table_contains(ids, id))
                        g_hash_table_add(gone, (char *) id);
                if (!g_hash_table_contains(names, name))
                        g_hash_table_add(gone, (char *) name);
        }
        return gone;
}

static void drop_references(char **references, GHashTable *gone) {
        char **end = references;

        for (char **p = references; p && *p; p++)
                if (g_hash_table_contains(gone, *p))
                        g_free(*p);
                else
                        *end++ = *p;
        if (end)
                *end = NULL;
}

static bool selects_nothing(const Maintenance *window) {
        return !window->all && !(window->checks && *window->checks) && !(window->tags && *window->tags);
}

/* A spared object cannot block a removal. It loses its reference, as after "quctl check remove". */
static void keep_omitted(Document *wanted, const Document *current, const char *owner) {
        const DocumentList *checks = &document_lists[DOCUMENT_CHECKS],
                           *alerts = &document_lists[DOCUMENT_ALERTS];
        const unsigned first_check = keep_spared(checks, wanted, current, owner);
        const unsigned first_window = keep_spared(&document_lists[DOCUMENT_WINDOWS], wanted, current, owner);
        g_autoptr(GHashTable) gone_checks = NULL, gone_alerts = NULL;

        (void) keep_spared(alerts, wanted, current, owner);
        (void) keep_spared(&document_lists[DOCUMENT_PAGES], wanted, current, owner);
        gone_checks = find_gone(checks, wanted, current);
        gone_alerts = find_gone(alerts, wanted, current);

        for (unsigned i = first_check; i < list_length(wanted->checks); i++) {
                Check *check = wanted->checks->pdata[i];

                drop_references(check->depends_on, gone_checks);
                if (check->via && g_hash_table_contains(gone_checks, check->via))
                        g_clear_pointer(&check->via, g_free);
                drop_references(check->alert_ids, gone_alerts);
                drop_references(check->suppress_alert_ids, gone_alerts);
        }
        for (unsigned i = list_length(wanted->maintenance); i-- > first_window;) {
                Maintenance *window = wanted->maintenance->pdata[i];

                drop_references(window->checks, gone_checks);
                if (selects_nothing(window))
                        (void) maintenance_free(g_ptr_array_remove_index(wanted->maintenance, i));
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

void replace_complete(Document *wanted, const Document *current, const char *owner, object_id_t next_id,
                void *userdata) {
        for (size_t i = 0; i < document_type.n_fields; i++) {
                const Field *field = &document_type.fields[i];

                if (field->object == &peer_type ||
                                (replace_is_setting(field) && object_field_is_empty(field, wanted)))
                        object_copy_field(field, wanted, current);
        }
        for (size_t i = DOCUMENT_CHECKS; i < DOCUMENT_N_LISTS; i++)
                match_names(&document_lists[i], wanted, current, next_id, userdata);
        match_renamed_windows(wanted, current);
        node_entries_identify(wanted);
        keep_omitted(wanted, current, owner);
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
