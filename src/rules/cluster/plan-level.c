/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Until the cluster's level has risen, no record may get a field that the last release does not know. */

#include "cluster/plan.h"

char *change_level_refusal(const Value *value, const ObjectType *type, const void *object) {
        const uint64_t level = value_level(value);
        const Field *field = level < LEVEL_OWN ? object_find_newer(type, object, level) : NULL;

        if (!field)
                return NULL;
        return g_strdup_printf("%s: this needs all nodes to be upgraded from " LEVEL_MIN_VERSION
                               ". Nothing was changed.",
                        field->name);
}

bool plan_keeps_level(Plan *plan) {
        FOREACH (const DeltaOp, op, plan->delta->ops) {
                const void *object = op->record ? op->record->object : NULL;
                g_autofree char *text =
                                change_level_refusal(plan->value, record_object_type(op->kind), object);

                if (text) {
                        plan->needs_level = true;
                        return plan_refuse_with_hint(plan, CHANGE_REFUSED, CHANGE_LEVEL_HINT, "%s", text);
                }
        }
        return true;
}
