/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "delivery/failed-tests.h"

#include "delivery/notices.h"

/* The latest outcome counts, so the change replaces whatever failed test it finds. */
static Change *change_anyway(const Value *value, const Delta *delta) {
        Change *change = change_from_delta(value, delta);

        FOREACH (ChangeOp, op, change->ops) {
                if (!g_str_equal(op->kind, record_kind_to_string(RECORD_FAILED_TEST)))
                        continue;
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

Change *failed_test_pass(const Value *value, const char *alert_id) {
        _cleanup_(delta_freep) Delta *delta = delta_new();
        size_t n;
        Record *const *records = notices_of_alert(value, alert_id, &n);

        if (value_find(value, RECORD_FAILED_TEST, alert_id))
                delta_delete(delta, RECORD_FAILED_TEST, alert_id);
        for (size_t i = 0; i < n; i++) {
                _cleanup_(notice_freep) Notice *notice = NULL;
                bool has_changed = false;

                if (!notice_has_failed(records[i]->object))
                        continue;
                notice = notice_copy(records[i]->object);
                FOREACH (Recipient, recipient, notice->recipients)
                        if (recipient->state != DELIVERY_OWED)
                                has_changed |= recipient_begin_again(recipient);
                if (has_changed)
                        delta_put_object(delta, RECORD_NOTICE, TAKE_PTR(notice));
        }
        return delta_is_empty(delta) ? NULL : change_anyway(value, delta);
}
