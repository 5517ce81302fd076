/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "delivery/failed-tests.h"

/* The latest outcome counts, so the change replaces whatever record it finds. */
static Change *change_anyway(const Value *value, const Delta *delta) {
        Change *change = change_from_delta(value, delta);

        FOREACH (ChangeOp, op, change->ops) {
                g_free(op->expect);
                op->expect = g_strdup("*");
        }
        change->cause = g_strdup("test");
        return change;
}

Change *failed_test_put(const Value *value, const FailedTest *test) {
        _cleanup_(delta_freep) Delta *delta = delta_new();

        delta_put_object(delta, RECORD_FAILED_TEST, failed_test_copy(test));
        return change_anyway(value, delta);
}

Change *failed_test_forget(const Value *value, const char *alert_id) {
        _cleanup_(delta_freep) Delta *delta = NULL;

        if (!value_find(value, RECORD_FAILED_TEST, alert_id))
                return NULL;
        delta = delta_new();
        delta_delete(delta, RECORD_FAILED_TEST, alert_id);
        return change_anyway(value, delta);
}
