/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Plans a change of the whole configuration by comparing it with the value, object by object. Users do not
 * write the internal fields (order, revision, joining), so these are copied from the value. */

#include <string.h>

#include "base/limits.h"
#include "cluster/plan.h"
#include "config/secrets.h"
#include "config/validate.h"
#include "model/level.h"
#include "wire/codec.h"

static void copy_internal(const ObjectType *type, void *to, const void *from) {
        for (size_t i = 0; i < type->n_fields; i++)
                if (type->fields[i].flags & FIELD_INTERNAL)
                        object_copy_field(&type->fields[i], to, from);
}

/* Fills in the ID and the internal fields of every object. */
static bool complete_list(Plan *plan, const DocumentList *list, const GPtrArray *objects) {
        for (unsigned i = 0; objects && i < objects->len; i++) {
                void *object = g_ptr_array_index(objects, i);
                const Field *field;
                const void *old;

                if (!*document_list_id(list, object)) {
                        old = plan_find(plan, list, document_list_label(list, object));
                        document_list_set_id(list, object,
                                        old ? g_strdup(document_list_id(list, old))
                                            : plan->next_id(plan->userdata));
                }
                old = value_object(plan->value, record_kind_of(list->type), document_list_id(list, object));
                if (!old && list->type == &peer_type)
                        return plan_refuse(plan, CHANGE_INVALID,
                                        "Node %s is not a member of the cluster. Add it with \"quctl node "
                                        "add\".",
                                        document_list_id(list, object));
                if (!plan_take_own(plan, list->type, object, old, /* reloads_preset= */ false))
                        return false;
                if (secret_resolve(list->type, object, old, &field) < 0)
                        return plan_refuse(plan, CHANGE_INVALID, "%s[%u].%s: %s", list->name, i, field->name,
                                        secret_nothing_kept(field));
                if (old && !plan_keeps_fixed(plan, list, object, old))
                        return false;
                if (old) {
                        copy_internal(list->type, object, old);
                } else {
                        *document_list_order(list, object) = plan->meta->next_order++;
                        *document_list_revision(list, object) = 0;
                }
                if (!plan_bind(plan, list->type, object, old, /* reloads_preset= */ false))
                        return false;
        }
        return true;
}

/* Renumbers a list only if it was reordered, so that other edits touch few records. */
static void number_list(Plan *plan, const DocumentList *list, const GPtrArray *objects) {
        uint64_t last = 0;
        bool in_order = true;

        for (unsigned i = 0; objects && i < objects->len; i++) {
                uint64_t order = *document_list_order(list, g_ptr_array_index(objects, i));

                in_order = in_order && (i == 0 || order >= last);
                last = order;
        }
        for (unsigned i = 0; objects && i < objects->len && !in_order; i++)
                *document_list_order(list, g_ptr_array_index(objects, i)) = plan->meta->next_order++;
}

/* Takes the new and the changed objects out of the list. */
static void put_list(Plan *plan, const DocumentList *list, GPtrArray *objects) {
        for (unsigned i = 0; objects && i < objects->len; i++) {
                void *object = g_ptr_array_index(objects, i);
                const void *old = value_object(
                                plan->value, record_kind_of(list->type), document_list_id(list, object));

                if (old && object_equal(list->type, old, object))
                        continue;
                if (!old || plan_differs(list->type, old, object))
                        *document_list_revision(list, object) = plan->meta->version;
                delta_put_object(plan->delta, record_kind_of(list->type), TAKE_PTR(objects->pdata[i]));
        }
}

/* A check from a backup has a past, like one that was disabled. If it is found down, its outage may be older
 * than the restore: see alerts/account.c. */
static void date_restored_checks(Plan *plan, const GPtrArray *checks) {
        FOREACH (const Check, check, checks) {
                const CheckStatus unknown = { .check_id = check->id, .since = plan->change->asked_at };

                if (!value_find(plan->value, RECORD_CHECK, check->id))
                        delta_put_object(plan->delta, RECORD_STATUS, check_status_copy(&unknown));
        }
}

static GHashTable *ids_of(const DocumentList *list, const GPtrArray *objects) {
        GHashTable *ids = g_hash_table_new(g_str_hash, g_str_equal);

        for (unsigned i = 0; objects && i < objects->len; i++)
                g_hash_table_add(ids, (void *) document_list_id(list, g_ptr_array_index(objects, i)));
        return ids;
}

/* The records that the list leaves out; elements are borrowed. */
static GPtrArray *missing_in(const Value *value, const DocumentList *list, const GPtrArray *objects) {
        g_autoptr(GHashTable) ids = ids_of(list, objects);
        GPtrArray *missing = g_ptr_array_new();
        size_t n;
        Record *const *records = value_slice(value, record_kind_of(list->type), &n);

        for (size_t i = 0; i < n; i++)
                if (!g_hash_table_contains(ids, records[i]->id))
                        g_ptr_array_add(missing, records[i]);
        return missing;
}

static void remove_missing(Plan *plan, const DocumentList *list, const GPtrArray *objects) {
        g_autoptr(GPtrArray) missing = missing_in(plan->value, list, objects);

        for (unsigned i = 0; i < missing->len; i++) {
                const Record *record = g_ptr_array_index(missing, i);

                if (record->kind == RECORD_CHECK && ((const Check *) record->object)->type == CHECK_NODE)
                        continue;
                delta_delete(plan->delta, record->kind, record->id);
                if (record->kind == RECORD_CHECK) {
                        delta_delete(plan->delta, RECORD_STATUS, record->id);
                } else if (record->kind == RECORD_ALERT) {
                        plan_drop_notices(plan, record->id);
                }
                plan_affects(plan, document_list_label(list, record->object));
        }
}

static bool remove_missing_peer(Plan *plan, const GPtrArray *objects) {
        g_autoptr(GPtrArray) missing = missing_in(plan->value, &document_lists[DOCUMENT_PEERS], objects);

        if (missing->len == 0)
                return true;
        if (missing->len > 1)
                return plan_refuse(plan, CHANGE_REFUSED,
                                "The configuration leaves out %u nodes. Remove one node at a time.",
                                missing->len);
        return plan_remove_peer(plan, ((const Record *) g_ptr_array_index(missing, 0))->object);
}

static void plan_pages(Plan *plan, GPtrArray *pages) {
        const DocumentList *list = &document_lists[DOCUMENT_PAGES];

        if (plan->change->kind == CHANGE_DOCUMENT_WITH_PAGES) {
                remove_missing(plan, list, pages);
                number_list(plan, list, pages);
                put_list(plan, list, pages);
        }
}

static bool validate_lists(Plan *plan) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        Document *document = plan->document;

        if (!complete_list(plan, &document_lists[DOCUMENT_PEERS], document->peers) ||
                        !complete_list(plan, &document_lists[DOCUMENT_ALERTS], document->alerts) ||
                        !complete_list(plan, &document_lists[DOCUMENT_CHECKS], document->checks) ||
                        !complete_list(plan, &document_lists[DOCUMENT_WINDOWS], document->maintenance) ||
                        !complete_list(plan, &document_lists[DOCUMENT_PAGES], document->pages))
                return false;
        if (document_validate(document, &diagnostic) < 0) {
                g_autofree char *text = diagnostic_to_string(diagnostic, NULL);

                return plan_refuse(plan, CHANGE_INVALID, "%s", text);
        }
        return true;
}

static bool plan_lists(Plan *plan) {
        const DocumentList *peers = &document_lists[DOCUMENT_PEERS],
                           *alerts = &document_lists[DOCUMENT_ALERTS],
                           *checks = &document_lists[DOCUMENT_CHECKS],
                           *windows = &document_lists[DOCUMENT_WINDOWS];
        Document *document = plan->document;

        if (!remove_missing_peer(plan, document->peers))
                return false;
        plan_node_entries(plan, document);
        remove_missing(plan, alerts, document->alerts);
        remove_missing(plan, checks, document->checks);
        remove_missing(plan, windows, document->maintenance);
        number_list(plan, peers, document->peers);
        number_list(plan, alerts, document->alerts);
        number_list(plan, checks, document->checks);
        number_list(plan, windows, document->maintenance);
        if (plan->change->restores)
                date_restored_checks(plan, document->checks);
        put_list(plan, peers, document->peers);
        put_list(plan, alerts, document->alerts);
        put_list(plan, checks, document->checks);
        put_list(plan, windows, document->maintenance);
        plan_pages(plan, document->pages);
        return true;
}

/* complete() puts the meta record whenever anything else changed; here it may be all that changed. */
static void plan_top(Plan *plan, const Document *document) {
        plan_set_beat_key(plan, document->beat_key);
        if (!cluster_meta_set_settings(plan->meta, document))
                return;
        if (value_level(plan->value) >= LEVEL_2_1)
                plan->meta->settings_revision = plan->meta->version;
        delta_put_object(plan->delta, RECORD_META, cluster_meta_copy(plan->meta));
}

static bool read_document(Plan *plan) {
        _cleanup_(document_freep) Document *current = value_settings(plan->value);
        const char *body = plan->change->body ?: "";
        g_autofree char *error = NULL;
        void *document = NULL;
        const Field *field;

        if (codec_decode_as(&document_type, body, strlen(body), CODEC_PEOPLE | CODEC_FORMER, &document,
                            &error) < 0)
                return plan_refuse(plan, CHANGE_INVALID, "%s", error);
        plan->document = document;
        if (secret_resolve(&document_type, document, current, &field) < 0)
                return plan_refuse(plan, CHANGE_INVALID, "%s", secret_nothing_kept(field));
        return true;
}

static bool finish_document(Plan *plan) {
        plan_top(plan, plan->document);
        plan->document = document_free(plan->document);
        return true;
}

/* Each step but the last visits every check. */
bool plan_document(Plan *plan) {
        static bool (*const steps[])(
                        Plan * plan) = { read_document, validate_lists, plan_lists, finish_document };
        const Change *change = plan->change;

        if (change->base_version > 0 && change->base_version != plan->current->version)
                return plan_refuse(plan, CHANGE_CONFLICT,
                                "The cluster configuration is at version %" G_GUINT64_FORMAT
                                ", but this change is based on version %" G_GUINT64_FORMAT ".",
                                plan->current->version, change->base_version);
        plan->has_more = plan->n_steps + 1 < G_N_ELEMENTS(steps);
        return steps[plan->n_steps++](plan);
}

bool plan_settings(Plan *plan) {
        _cleanup_(document_freep) Document *current = value_settings(plan->value),
                                           *edited = document_copy(current);
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        const char *body = plan->change->body ?: "";
        g_autofree char *error = NULL;

        if (plan->change->base_revision > 0 &&
                        plan->change->base_revision != cluster_meta_revision(plan->current))
                return plan_refuse(plan, CHANGE_CONFLICT,
                                "The settings were changed in the meantime. Review them and try again.");
        if (codec_update(&document_type, body, strlen(body), edited, /* ret_named= */ NULL, &error) < 0)
                return plan_refuse(plan, CHANGE_INVALID, "%s", error);
        for (size_t i = 0; i < document_type.n_fields; i++) {
                const Field *field = &document_type.fields[i];

                if (!field->help && !object_field_equal(field, current, edited))
                        return plan_refuse(plan, CHANGE_INVALID, "%s: not a setting of the cluster",
                                        field->name);
        }
        if (document_resolve_secrets(edited, current, &diagnostic) < 0 ||
                        document_validate(edited, &diagnostic) < 0)
                return plan_refuse_diagnostic(plan, diagnostic);
        plan_top(plan, edited);
        return true;
}
