/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a change means for the objects that refer to nodes. References follow a renamed node. They outlive a
 * removed node, so that a replacement of the same name takes over. */

#include <string.h>

#include "cluster/plan.h"

/* The new name, if the reference was the name of a node and no longer is. Otherwise NULL. */
static const char *renamed_to(const Plan *plan, const Value *after, const char *reference) {
        const Peer *peer = value_peer(after, value_node_id(plan->value, reference));

        return peer && !value_peer(after, value_node_id(after, reference)) ? peer_name(peer) : NULL;
}

static void follow_renames(Plan *plan, const Value *after, const DocumentList *list, const Field *field) {
        size_t n;
        Record *const *records = value_slice(after, record_kind_of(list->type), &n);

        for (size_t i = 0; i < n; i++) {
                char *const *references = *FIELD_AT(char **const, field, records[i]->object);
                void *copy = NULL;

                for (size_t k = 0; references && references[k]; k++) {
                        const char *name = renamed_to(plan, after, references[k]);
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

void plan_follow_nodes(Plan *plan) {
        _cleanup_(value_unrefp) Value *after = NULL;

        if (!changes(plan, RECORD_PEER))
                return;
        after = value_apply(plan->value, plan->delta);
        for (const DocumentList *list = document_lists; list < document_lists + DOCUMENT_N_LISTS; list++)
                for (size_t i = 0; i < list->type->n_fields; i++)
                        if (list->type->fields[i].flags & FIELD_NODES)
                                follow_renames(plan, after, list, &list->type->fields[i]);
}
