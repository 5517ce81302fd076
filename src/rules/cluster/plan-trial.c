/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* An alert that was tried before it was saved keeps the result, as if it had been tested afterwards. */

#include <assert.h>

#include "base/list.h"
#include "base/text.h"
#include "cluster/plan.h"
#include "model/destination.h"
#include "model/failed-test.h"

/* NULL: the change is about something else, or changes nothing. */
static const Alert *find_saved_alert(const Plan *plan) {
        if (plan->change->kind != CHANGE_ADD && plan->change->kind != CHANGE_EDIT)
                return NULL;
        FOREACH (const DeltaOp, op, plan->delta->ops)
                if (op->kind == RECORD_ALERT && op->record &&
                                g_strcmp0(op->record->id, plan->answer->object_id) == 0)
                        return op->record->object;
        return NULL;
}

void plan_keep_trial(Plan *plan) {
        const FailedTest *trial, *stored;
        const Alert *alert, *before;
        FailedTest failure;

        assert(plan);

        trial = plan->change->trial;
        alert = trial ? find_saved_alert(plan) : NULL;
        if (!alert)
                return;

        /* The latest outcome counts. The saved alert may have failed a test while the form was open. That
         * says nothing about another destination, which the trial has reached. */
        stored = value_object(plan->value, RECORD_FAILED_TEST, alert->id);
        before = value_object(plan->value, RECORD_ALERT, alert->id);
        if (stored && stored->at > trial->at && before && alert_same_destination(alert, before))
                return;

        if (!text_is_set(trial->answer)) {
                if (stored)
                        delta_delete(plan->delta, RECORD_FAILED_TEST, alert->id);
                return;
        }
        failure = *trial;
        failure.alert_id = alert->id;
        failure.revision = alert->revision;
        delta_put_object(plan->delta, RECORD_FAILED_TEST, failed_test_copy(&failure));
}
