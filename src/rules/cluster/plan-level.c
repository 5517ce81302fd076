/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Until the cluster's level has risen, no record may get a field that the last release does not know. */

#include "cluster/plan.h"

static const Field *find_too_new(const Value *value, const ObjectType *type, const void *object) {
        const uint64_t level = value_level(value);

        return level < LEVEL_OWN ? object_find_newer(type, object, level) : NULL;
}

static char *refusal_of(const Field *field) {
        return g_strdup_printf("The setting \"%s\" needs all nodes to be upgraded from " LEVEL_MIN_VERSION
                               ". Nothing was changed.",
                        field->name);
}

char *change_level_refusal(const Value *value, const ObjectType *type, const void *object) {
        const Field *field = find_too_new(value, type, object);

        return field ? refusal_of(field) : NULL;
}

static bool refuse_too_new(Plan *plan, const Field *field) {
        g_autofree char *text = refusal_of(field);

        plan->needs_level = true;
        (void) plan_refuse_with_hint(plan, CHANGE_REFUSED, " " CHANGE_LEVEL_HINT, "%s", text);
        return plan_blame(plan, field->name, /* remedy_consumed= */ NULL);
}

bool plan_keeps_level(Plan *plan) {
        FOREACH (const DeltaOp, op, plan->delta->ops) {
                const void *object = op->record ? op->record->object : NULL;
                const Field *field = find_too_new(plan->value, record_object_type(op->kind), object);

                if (field)
                        return refuse_too_new(plan, field);
        }
        return true;
}
