/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Plans the records that only some kinds of checks have. */

#include "cluster/plan.h"

static bool is_same_server(const Check *a, const Check *b) {
        return g_strcmp0(a->target, b->target) == 0 &&
               g_strcmp0(a->server_name ?: "", b->server_name ?: "") == 0;
}

/* after: NULL if the check is removed */
static void follow_check(Plan *plan, const char *id, const Check *after) {
        const Check *before = value_object(plan->value, RECORD_CHECK, id);
        bool is_watched = after && !after->disabled;

        if (value_find(plan->value, RECORD_CERTIFICATE, id) &&
                        !(is_watched && before && is_same_server(before, after)))
                delta_delete(plan->delta, RECORD_CERTIFICATE, id);
}

void plan_follow_checks(Plan *plan) {
        for (unsigned i = 0, n = plan->delta->ops->len; i < n; i++) {
                const DeltaOp *op = g_ptr_array_index(plan->delta->ops, i);

                if (op->kind == RECORD_CHECK)
                        follow_check(plan, op->id, op->record ? op->record->object : NULL);
        }
}
