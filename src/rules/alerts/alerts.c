/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/alerts.h"

#include <assert.h>
#include <string.h>

#include "alerts/incidents.h"
#include "alerts/replaced.h"
#include "alerts/stand-ins.h"
#include "base/limits.h"
#include "base/text.h"
#include "cluster/customers.h"
#include "cluster/draft.h"
#include "cluster/voters.h"
#include "delivery/notices.h"
#include "wording/customer-view.h"
#include "wording/sample.h"
#include "wording/texts.h"

/* configuration changes */

bool alert_was_edited(const Value *before, const Alert *alert) {
        const Alert *old = value_object(before, RECORD_ALERT, alert->id);
        Alert moved;

        if (!old)
                return true;
        moved = *old;
        moved.order = alert->order;
        return old != alert && !alert_equal(&moved, alert);
}

static void send_again(const Value *value, const Notice *notice, Draft *draft) {
        FOREACH (const NoticeItem, item, notice->items) {
                const Record *record = value_find(value, RECORD_INCIDENT, item->incident);
                const IncidentAlert *sent =
                                record ? incident_find_alert(record->object, notice->alert_id) : NULL;

                if (notice_event_begins(item->event) && sent && sent->knows &&
                                sent->down_at == notice->created)
                        incident_find_alert(draft_edit(draft, record), notice->alert_id)->repeat = true;
        }
}

/* The alert was edited, which may have fixed it. */
static void carry_over(
                const Value *value, const Alert *alert, const Notice *old, Draft *draft, Delta *delta) {
        _cleanup_(notice_freep) Notice *notice = notice_copy(old);
        bool is_changed = false, arrives = false;

        for (guint i = notice_n_recipients(notice); i-- > 0;) {
                Recipient *recipient = g_ptr_array_index(notice->recipients, i);

                if (recipient->state == DELIVERY_OWED && !alert_has_recipient(alert, recipient->address)) {
                        notice_remove_recipient(notice, i);
                        is_changed = true;
                        continue;
                }
                is_changed = recipient_begin_again(recipient) || is_changed;
                arrives = arrives || recipient->state == DELIVERY_OWED ||
                          recipient->state == DELIVERY_DELIVERED;
        }
        if (!arrives)
                send_again(value, notice, draft);
        if (is_changed)
                notices_settle(value, delta, TAKE_PTR(notice));
}

static void sweep_failed_tests(const Value *value, Delta *delta) {
        size_t n;
        Record *const *records = value_slice(value, RECORD_FAILED_TEST, &n);

        for (size_t i = 0; i < n; i++)
                if (!value_find(value, RECORD_ALERT, records[i]->id))
                        delta_delete(delta, RECORD_FAILED_TEST, records[i]->id);
}

/* Without its alert, an entry would pass for the provider's, and its RECOVERED would restart the delays. */
static void forget_removed_customers(const Value *before, const Value *after, Draft *draft) {
        size_t n;
        Record *const *records = value_slice(after, RECORD_INCIDENT, &n);

        if (!value_differs(before, after, RECORD_BIT(RECORD_ALERT)))
                return;
        for (size_t i = 0; i < n; i++) {
                const GPtrArray *entries = ((const Incident *) records[i]->object)->alerts;

                for (unsigned k = list_length(entries); k-- > 0;) {
                        const IncidentAlert *sent = entries->pdata[k];

                        if (entry_is_of_customer(before, sent) &&
                                        !value_find(after, RECORD_ALERT, sent->alert_id))
                                (void) incident_alert_free(g_ptr_array_remove_index(
                                                ((Incident *) draft_edit(draft, records[i]))->alerts, k));
                }
        }
}

Delta *alerts_on_change(const Value *before, const Value *after, const char *node_id, uint64_t term,
                usec_t realtime_usec) {
        const Transition by = { .node_id = (char *) node_id, .term = term, .when = realtime_usec };
        _cleanup_(draft_freep) Draft *draft = draft_new();
        Delta *delta = delta_new();
        size_t n;
        Record *const *records = value_slice(after, RECORD_NOTICE, &n);

        for (size_t i = 0; i < n; i++) {
                const Notice *notice = records[i]->object;
                const Alert *alert = value_object(after, RECORD_ALERT, notice->alert_id);

                if (!alert)
                        delta_delete(delta, RECORD_NOTICE, notice->id);
                else if (alert_was_edited(before, alert))
                        carry_over(after, alert, notice, draft, delta);
        }
        forget_removed_customers(before, after, draft);
        draft_finish(draft, delta);
        sweep_failed_tests(after, delta);
        incidents_on_change(before, after, &by, delta); /* last, so that the end of an incident wins */
        replaced_on_change(before, after, &by, delta);
        incidents_on_alert_edits(before, after, &by, delta);
        notices_sweep_templates(after, delta);
        return delta;
}

/* questions */

/* Removed recipients and disabled alerts do not count. */
static bool has_failed(
                const Value *value, const Alert *alert, const Notice *notice, const Recipient *recipient) {
        if (recipient->state == DELIVERY_DELIVERED)
                return false;
        if (recipient->met == 0 &&
                        (recipient->state == DELIVERY_OWED || !notice_begins_open_incident(value, notice)))
                return false;
        return alert_has_recipient(alert, recipient->address);
}

static void keep_earliest(usec_t *since, usec_t instant) {
        if (*since == 0 || instant < *since)
                *since = instant;
}

static bool share_a_queue(const Notice *a, const Notice *b) {
        FOREACH (const NoticeItem, one, a->items)
                FOREACH (const NoticeItem, other, b->items)
                        if (incident_kind_of_item(one) == incident_kind_of_item(other) &&
                                        g_str_equal(notice_item_check_id(one), notice_item_check_id(other)))
                                return true;
        return false;
}

/* The warnings of one kind about a check keep their order: delivery/lane.c. */
static bool follows_pending_warning(const Value *value, const Notice *warning) {
        size_t n;
        Record *const *records = notices_of_alert(value, warning->alert_id, &n);

        for (size_t i = 0; i < n && strcmp(records[i]->id, warning->id) < 0; i++) {
                const Notice *earlier = records[i]->object;

                if (notice_is_owed(earlier) && notice_is_warning(earlier) && share_a_queue(earlier, warning))
                        return true;
        }
        return false;
}

/* A warning that an outage has overtaken does not wait for the service. Neither do the warnings that are
 * queued behind it, so their age says nothing about the service. That of all other warnings does. */
static void add_pending(AlertFailure *failure, const Value *value, const Notice *notice) {
        if (notice_is_overtaken(value, notice))
                failure->has_overtaken = true;
        else if (!failure->has_overtaken || !notice_is_warning(notice) ||
                        !follows_pending_warning(value, notice))
                failure->pending_since = notice->created;
}

/* Each pass of the notifier calls this for all pending notifications. So their items are read only if the
 * result depends on them. */
void alert_failure_add(AlertFailure *failure, const Value *value, const Alert *alert, const Notice *notice) {
        bool is_oldest;

        assert(failure);
        assert(alert);
        assert(notice);

        is_oldest = failure->pending_since == 0 || notice->created < failure->pending_since;
        if (is_oldest && !notice_is_only_about_alerts(notice) && notice_is_owed(notice))
                add_pending(failure, value, notice);
        for (guint i = 0; i < notice_n_recipients(notice); i++) {
                const Recipient *recipient = g_ptr_array_index(notice->recipients, i);

                if (recipient->state == DELIVERY_OWED && recipient->attempts > 0 &&
                                !notice_is_overtaken(value, notice))
                        failure->is_retrying = true;
                if (!has_failed(value, alert, notice, recipient))
                        continue;
                keep_earliest(&failure->since, notice->created);
                if (!notice_is_only_about_alerts(notice) && !notice_is_overtaken(value, notice))
                        keep_earliest(&failure->checks_since, notice->created);
                if (recipient->state == DELIVERY_OWED && recipient->retry_at > 0)
                        keep_earliest(&failure->retry_at, recipient->retry_at);
                if (recipient->at >= failure->at) {
                        failure->at = recipient->at;
                        failure->answer = recipient->answer;
                        failure->reason = recipient->reason;
                        failure->needs_edit = recipient_needs_edit(recipient);
                }
        }
}

bool alert_failure(const Value *value, const Alert *alert, AlertFailure *ret) {
        Record *const *records;
        size_t n;

        assert(value);
        assert(alert);
        assert(ret);

        *ret = (AlertFailure){};
        records = notices_of_alert(value, alert->id, &n);
        for (size_t i = 0; i < n; i++)
                alert_failure_add(ret, value, alert, records[i]->object);
        return ret->since > 0;
}

static bool is_about_a_check(const Notice *notice) {
        FOREACH (const NoticeItem, item, notice->items)
                if (item->event == NOTICE_REPORT)
                        return false;
        return !notice_is_only_about_alerts(notice);
}

/* A warning that an outage has overtaken gets no attempt until that outage ends. */
static bool is_being_retried(const Value *value, const Alert *alert, const Notice *notice) {
        FOREACH (const Recipient, recipient, notice->recipients)
                if (recipient->state == DELIVERY_OWED && has_failed(value, alert, notice, recipient))
                        return !notice_is_overtaken(value, notice);
        return false;
}

static bool is_retrying_since(const Value *value, const Alert *alert, usec_t since) {
        size_t n;
        Record *const *records = notices_of_alert(value, alert->id, &n);

        for (size_t i = 0; i < n; i++) {
                const Notice *notice = records[i]->object;

                if (notice->created <= since && is_being_retried(value, alert, notice) &&
                                is_about_a_check(notice))
                        return true;
        }
        return false;
}

bool alerts_are_all_retrying(const Value *value, usec_t since) {
        size_t n, n_enabled = 0;
        Record *const *records = value_slice(value, RECORD_ALERT, &n);

        for (size_t i = 0; i < n; i++) {
                const Alert *alert = records[i]->object;

                if (alert->disabled || alert->customer)
                        continue;
                if (!is_retrying_since(value, alert, since))
                        return false;
                n_enabled++;
        }
        return n_enabled > 0;
}

Notice *alerts_test_notice(const Value *value, const Alert *alert, const char *test_id, const char *node_id,
                uint64_t term, usec_t realtime_usec) {
        _cleanup_(transition_freep) Transition *transition = NULL;

        assert(value);
        assert(alert);
        assert(test_id);

        transition = sample_transition(CHECK_HTTP, NOTICE_DOWN, node_id, realtime_usec);
        g_free(transition->check->id);
        transition->check->id = g_strdup(test_id);
        if (!text_is_set(alert->subject_template) && !text_is_set(alert->body_template)) {
                g_free(transition->check->name);
                transition->check->name = g_strdup("sample-check");
        }
        transition->term = term;
        transition->node_name = g_strdup(value_node_name(value, node_id));
        return notice_compose(alert, transition, NOTICE_TEST);
}

Notice *alerts_check_test_notice(const Value *value, const Alert *alert, const Check *check,
                NoticeEvent event, const char *test_id, const char *node_id, uint64_t term,
                usec_t realtime_usec) {
        _cleanup_(transition_freep) Transition *transition = NULL;
        g_autofree char *detail = NULL;
        Notice *notice;
        size_t n;
        bool is_up;

        assert(value);
        assert(alert);
        assert(check);
        assert(test_id);

        n = check_voters(value, check).n;
        transition = sample_transition(check->type, event, node_id, realtime_usec);
        detail = sample_detail(check->type, event);
        is_up = transition->to == CHECK_UP;
        (void) check_free(transition->check);
        transition->check = check_for_message(check);
        transition->check->description = g_strdup(check->description);
        transition->check->tags = g_strdupv(check->tags);
        transition->total = n;
        transition->ok = is_up ? n : 0;
        transition->not_ok = is_up ? 0 : n;
        transition_drop_reasons(transition);
        g_free(transition->detail);
        transition->detail = g_strconcat(TEST_MARK, detail, NULL);
        transition->term = term;
        transition->node_name = g_strdup(value_node_name(value, node_id));
        notice = notice_compose(alert, transition, event);
        if (!notice)
                return NULL;
        check_name_nodes(value, check, notice->items->pdata[0]);
        stand_in_hide_address(alert, check, notice->items->pdata[0]);
        notice_set_link(notice, value);
        customer_view_apply(alert, notice);
        /* The ID must not collide with a real notification of the check. */
        g_free(notice->id);
        notice->id = g_strdup(test_id);
        return notice;
}
