/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Refuses a check or alert that could make the cluster state too large. A whole configuration is judged by
 * the node that submits it, because only that node knows whether it is a backup. */

#include "cluster/gap-scope.h"
#include "cluster/plan.h"
#include "config/gaps.h"
#include "config/outage-size.h"

bool plan_survives_outage(Plan *plan) {
        _cleanup_(value_unrefp) Value *next = value_apply(plan->value, plan->delta);
        g_autoptr(GPtrArray) checks = NULL, alerts = NULL, old_checks = NULL, old_alerts = NULL;
        g_autofree char *text = NULL;

        if (value_most_pairs(next) <= PAIRS_ADVISED_MAX)
                return true;

        checks = value_in_order(next, RECORD_CHECK);
        alerts = value_in_order(next, RECORD_ALERT);
        old_checks = value_in_order(plan->value, RECORD_CHECK);
        old_alerts = value_in_order(plan->value, RECORD_ALERT);
        return outage_size_validate(&(Document){ .checks = checks, .alerts = alerts },
                               &(Document){ .checks = old_checks, .alerts = old_alerts }, &text) >= 0 ||
               plan_refuse(plan, CHANGE_INVALID, "%s", text);
}
