/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a change means for the checks of nodes, and for the objects that refer to nodes. References follow a
 * renamed node. They outlive a removed node, so that a replacement of the same name takes over. */

#include <string.h>

#include "base/text.h"
#include "cluster/plan.h"
#include "model/node-check.h"

typedef struct Renaming {
        const Value *after;
        const char *replaced_id; /* NULL: the nodes that the plan renames */
        const char *name;        /* of the node that takes over */
} Renaming;

/* The new name, if the reference meant a node and no longer does. Otherwise NULL. */
static const char *renamed_to(const Plan *plan, const Renaming *renaming, const char *reference) {
        const Value *after = renaming->after;
        const Peer *peer = value_peer(after, value_node_id(plan->value, reference));

        if (renaming->replaced_id)
                return strcmp(reference, renaming->replaced_id) == 0 ? renaming->name : NULL;
        return peer && !value_peer(after, value_node_id(after, reference)) ? peer_name(peer) : NULL;
}

static void follow_renames(
                Plan *plan, const Renaming *renaming, const DocumentList *list, const Field *field) {
        size_t n;
        Record *const *records = value_slice(renaming->after, record_kind_of(list->type), &n);

        for (size_t i = 0; i < n; i++) {
                char *const *references = *FIELD_AT(char **const, field, records[i]->object);
                void *copy = NULL;

                for (size_t k = 0; references && references[k]; k++) {
                        const char *name = renamed_to(plan, renaming, references[k]);
                        char **changed;

                        if (!name)
                                continue;
                        copy = copy ?: object_copy(list->type, records[i]->object);
                        changed = *FIELD_AT(char **, field, copy);
                        g_free(changed[k]);
                        changed[k] = g_strdup(name);
                }
                if (!copy)
                        continue;
                *document_list_revision(list, copy) = plan->meta->version;
                delta_put_object(plan->delta, records[i]->kind, copy);
        }
}

static bool changes(const Plan *plan, RecordKind kind) {
        for (unsigned i = 0; i < plan->delta->ops->len; i++)
                if (((const DeltaOp *) g_ptr_array_index(plan->delta->ops, i))->kind == kind)
                        return true;
        return false;
}

static void follow_references(Plan *plan, Renaming renaming) {
        _cleanup_(value_unrefp) Value *after = value_apply(plan->value, plan->delta);

        renaming.after = after;
        for (const DocumentList *list = document_lists; list < document_lists + DOCUMENT_N_LISTS; list++)
                for (size_t i = 0; i < list->type->n_fields; i++)
                        if (list->type->fields[i].flags & FIELD_NODES)
                                follow_renames(plan, &renaming, list, &list->type->fields[i]);
}

void plan_follow_replaced(Plan *plan, const char *node_id, const char *name) {
        if (node_id)
                follow_references(plan, (Renaming){ .replaced_id = node_id, .name = name });
}

/* ---- the checks of nodes ---- */

bool plan_respects_node_check(Plan *plan, const Check *base, const Check *check) {
        const Field *field;

        if ((base ?: check)->type != CHECK_NODE)
                return true;
        if (!base)
                return plan_refuse_with_hint(plan, CHANGE_INVALID,
                                " To list them, run \"quctl check list --all\".",
                                "Checks of type node are built in.");
        if (!check) {
                g_autofree char *hint = g_strdup_printf(
                                " To turn it off, run \"quctl check disable %s\".", base->name ?: "");

                return plan_refuse_with_hint(
                                plan, CHANGE_REFUSED, hint, "The check of a node cannot be removed.");
        }
        field = node_check_fixed_difference(base, check);
        return !field || plan_refuse_field(plan, field->name, NODE_CHECK_FIXED_TEXT);
}

/* A reference to the name would silently mean the other check. */
bool plan_yields_name(const Plan *plan, const Check *check, const char *name) {
        g_autoptr(GPtrArray) checks = NULL, windows = NULL, pages = NULL;

        if (check->type != CHECK_NODE || !node_name_is_valid(name) || strcmp(name, check->id) == 0)
                return false;
        checks = value_in_order(plan->value, RECORD_CHECK);
        windows = value_in_order(plan->value, RECORD_WINDOW);
        FOREACH (const Check, other, checks)
                if (strv_has(other->depends_on, name))
                        return false;
        FOREACH (const Maintenance, window, windows)
                if (strv_has(window->checks, name))
                        return false;
        pages = value_in_order(plan->value, RECORD_PAGE);
        FOREACH (const Page, page, pages)
                if (page_names_check(page, name))
                        return false;
        return true;
}

/* A node is live when it becomes a voter, so its check begins as up, and without a notification. */
static void put_check(Plan *plan, const Check *old, Check *check_consumed) {
        _cleanup_(check_freep) Check *check = check_consumed;
        const CheckStatus status = { .check_id = check->id,
                .state = CHECK_UP,
                .since = MIN(plan->change->asked_at, RFC3339_LAST_USEC),
                .was_known = true };

        if (old && !plan_differs(&check_type, old, check))
                return;
        if (!old && !check->disabled)
                delta_put_object(plan->delta, RECORD_STATUS, check_status_copy(&status));
        check->revision = plan->meta->version;
        delta_put_object(plan->delta, RECORD_CHECK, TAKE_PTR(check));
}

void plan_node_entries(Plan *plan, Document *document) {
        FOREACH (const Peer, peer, document->peers) {
                const Check *old = value_object(plan->value, RECORD_CHECK, peer->node_id);
                Check *entry = document_check(document, peer->node_id);

                if (!(entry || old) || (entry ?: old)->type != CHECK_NODE)
                        continue;
                put_check(plan, old, node_check_new(peer, document->checks, entry));
                if (entry && g_ptr_array_remove(document->checks, entry))
                        (void) check_free(entry);
        }
}

static void add_known_as(GPtrArray *checks, const Value *value, const char *id_or_name) {
        const Record *by_id = value_find(value, RECORD_CHECK, id_or_name);
        size_t n;
        Record *const *named = value_named(value, RECORD_CHECK, id_or_name, &n);

        if (by_id)
                g_ptr_array_add(checks, by_id->object);
        for (size_t i = 0; i < n; i++)
                g_ptr_array_add(checks, named[i]->object);
}

/* Only the checks that have one of its possible names matter. */
static Check *check_of_peer(const Value *value, const Peer *peer, const Check *old) {
        g_autofree char *prefixed = g_strconcat(NODE_CHECK_PREFIX, peer->name, NULL);
        g_autoptr(GPtrArray) rivals = g_ptr_array_new();

        add_known_as(rivals, value, peer_name(peer));
        add_known_as(rivals, value, prefixed);
        return node_check_new(peer, rivals, old);
}

/* A node that is alone gets no check, because no other node could report it. */
static void follow_checks(Plan *plan) {
        _cleanup_(value_unrefp) Value *after = value_apply(plan->value, plan->delta);
        size_t n;
        Record *const *records = value_index(after, RECORD_CHECK, VALUE_NODE_CHECKS, &n);

        for (size_t i = 0; i < n; i++) {
                const Check *check = records[i]->object;

                if (value_peer(after, check->id))
                        continue;
                delta_delete(plan->delta, RECORD_CHECK, check->id);
                delta_delete(plan->delta, RECORD_STATUS, check->id);
        }
        for (size_t i = 0; i < value_n_voters(after); i++) {
                const Peer *peer = value_peer(after, value_voter(after, i));
                const Check *old = value_object(after, RECORD_CHECK, peer->node_id);

                if (old ? old->type == CHECK_NODE : text_is_set(peer->name) && value_n_voters(after) > 1)
                        put_check(plan, old, check_of_peer(after, peer, old));
        }
}

void plan_follow_nodes(Plan *plan) {
        unsigned n_ops = plan->delta->ops->len;

        if (changes(plan, RECORD_PEER))
                follow_references(plan, (Renaming){});
        if (changes(plan, RECORD_PEER) || changes(plan, RECORD_CHECK))
                follow_checks(plan);
        if (plan->delta->ops->len > n_ops)
                plan_update_references(plan);
        if (changes(plan, RECORD_PEER))
                plan_replacements(plan);
}
