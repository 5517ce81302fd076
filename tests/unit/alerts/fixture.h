/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Alerts, transitions and outcomes on a small value. */

#include "alerts/alerts.h"
#include "alerts/incidents.h"
#include "alerts/notifier.h"
#include "delivery/notices.h"

#include "../fixture.h"
#include "model/setting.h"

#define SEC USEC_PER_SEC
#define CHECK "check-0000"
#define TERM 4                  /* in which notices are made */
#define WALL (1778598092 * SEC) /* 2026-05-12T15:01:32Z */

static inline Alert *fixture_discord(const char *id, bool is_default) {
        Alert *alert = alert_new();

        alert->id = g_strdup(id);
        alert->name = g_strdup_printf("%s-name", id);
        alert->type_name = g_strdup("discord");
        alert_set(alert, "url", "https://discord.example/api/webhooks/1/secret");
        alert->is_default = is_default;
        return alert;
}

/* to: comma-separated */
static inline Alert *fixture_smtp(const char *id, const char *to, bool is_default) {
        Alert *alert = alert_new();

        alert->id = g_strdup(id);
        alert->name = g_strdup_printf("%s-name", id);
        alert->type_name = g_strdup("smtp");
        alert->smtp_host = g_strdup("mail.example");
        alert->smtp_to = g_strsplit(to, ",", -1);
        alert->is_default = is_default;
        return alert;
}

static inline Transition *fixture_transition(
                const Value *value, const char *check_id, CheckState to, usec_t when) {
        const CheckStatus *status = value_object(value, RECORD_STATUS, check_id);
        Transition *transition = transition_new();

        transition->check = check_copy(value_object(value, RECORD_CHECK, check_id));
        transition->from = status ? status->state : CHECK_UNKNOWN;
        transition->to = to;
        transition->total = 3;
        transition->ok = to == CHECK_UP ? 3 : 1;
        transition->not_ok = to == CHECK_UP ? 0 : 2;
        transition->detail = g_strdup(to == CHECK_UP ? "" : "connection refused");
        transition->node_id = g_strdup("node-0");
        transition->term = TERM;
        transition->when = when;
        return transition;
}

/* With these times, each transition is notified at once. */
static const RuleTiming fixture_timing = { .alert_failing = USEC_INFINITY,
        .rejected = USEC_PER_DAY,
        .untried_max = BACKLOG_UNTRIED_MAX };

/* All voters find the checks up that have just come up, which confirms a RECOVERED that has waited. */
static inline void fixture_confirm_up(Verdict *verdict, const Value *value, usec_t now) {
        size_t n;
        Record *const *records = value_slice(value, RECORD_INCIDENT, &n);

        for (size_t i = 0; i < n; i++) {
                const Incident *incident = records[i]->object;
                const Check *check = value_object(value, RECORD_CHECK, incident->transition->check->id);

                if (!check || incident->phase != INCIDENT_UP || !incident_is_known(incident))
                        continue;
                verdict_configure(verdict, value, now);
                for (size_t k = 0; k < value_n_voters(value); k++)
                        verdict_observe(verdict, value_voter(value, k),
                                        observation_copy(&(Observation){ .check_id = check->id,
                                                        .revision = check->revision }),
                                        now);
        }
}

/* Commits all that is due, as a new master would. */
static inline void fixture_notify_with(Value **value, const RuleTiming *timing, uint64_t term, usec_t when) {
        _cleanup_(verdict_freep) Verdict *no_rounds = verdict_new("node-0", &verdict_timing_default);
        _cleanup_(outbox_freep) Outbox *idle = outbox_new(/* gather_usec= */ 0);

        fixture_confirm_up(no_rounds, *value, SEC);
        for (bool any = true; any;) {
                _cleanup_(notifier_freep) Notifier *notifier =
                                notifier_new("node-0", timing, no_rounds, idle);
                Delta *delta = notifier_plan(notifier, *value, term, SEC, when);

                any = !delta_is_empty(delta);
                fixture_apply(value, delta);
        }
}

static inline void fixture_notify(Value **value, usec_t when) {
        fixture_notify_with(value, &fixture_timing, TERM, when);
}

/* The transition with its notifications. NULL: it is outdated. */
static inline Delta *fixture_decide(const Value *value, Transition *transition) {
        _cleanup_(delta_freep) Delta *delta =
                        incidents_on_transitions(value, &transition, 1, &fixture_timing, NULL);
        _cleanup_(value_unrefp) Value *next = delta ? value_apply(value, delta) : NULL;

        if (!next)
                return NULL;
        fixture_notify_with(&next, &fixture_timing, transition->term, transition->when);
        return delta_between(value, next);
}

static inline const char *fixture_check_id(const Notice *notice) {
        return notice_item_check_id(notice_first(notice));
}

typedef struct AlertSummary {
        size_t n_owed, n_failed;
        const Notice *oldest_owed, *last_failed;
} AlertSummary;

/* alert_id, check_id: NULL for all */
static inline AlertSummary fixture_summary(const Value *value, const char *alert_id, const char *check_id) {
        AlertSummary summary = {};
        size_t n;
        Record *const *records = alert_id ? notices_of_alert(value, alert_id, &n)
                                          : value_slice(value, RECORD_NOTICE, &n);

        for (size_t i = 0; i < n; i++) {
                const Notice *notice = records[i]->object;

                if (check_id && !g_str_equal(fixture_check_id(notice), check_id))
                        continue;
                if (notice_is_owed(notice) && summary.n_owed++ == 0)
                        summary.oldest_owed = notice;
                if (notice_has_failed(notice)) {
                        summary.n_failed++;
                        summary.last_failed = notice;
                }
        }
        return summary;
}

static inline void fixture_flip_at(Value **value, const char *check_id, CheckState to, usec_t when) {
        _cleanup_(transition_freep) Transition *transition = fixture_transition(*value, check_id, to, when);
        Delta *delta = fixture_decide(*value, transition);

        g_assert_nonnull(delta);
        fixture_apply(value, delta);
}

static inline void fixture_flip(Value **value, CheckState to, usec_t when) {
        fixture_flip_at(value, CHECK, to, when);
}

static inline const Notice *fixture_notice(const Value *value, size_t i) {
        size_t n;
        Record *const *records = value_slice(value, RECORD_NOTICE, &n);

        g_assert_cmpuint(i, <, n);
        return records[i]->object;
}

static inline size_t fixture_n(const Value *value, RecordKind kind) {
        size_t n;

        (void) value_slice(value, kind, &n);
        return n;
}

/* the notice of this alert and event with the highest sequence; NULL: none */
static inline const Notice *fixture_find(const Value *value, const char *alert_id, NoticeEvent event) {
        const Notice *found = NULL;
        size_t n;
        Record *const *records = value_slice(value, RECORD_NOTICE, &n);

        for (size_t i = 0; i < n; i++) {
                const Notice *notice = records[i]->object;

                if (g_strcmp0(notice->alert_id, alert_id) == 0 && notice_first(notice)->event == event &&
                                (!found || notice->sequence > found->sequence))
                        found = notice;
        }
        return found;
}

/* The effect of one attempt, and the recipient's new state. NULL: it changes nothing. */
static inline Delta *fixture_on_outcome(const Value *value, const char *notice_id, const char *recipient,
                const AttemptOutcome *outcome, usec_t when, DeliveryState *ret_state) {
        FinishedAttempt attempt = { (char *) notice_id, (char *) recipient, *outcome };
        size_t n;
        Delta *delta = alerts_on_outcomes(value, (FinishedAttempt *[]){ &attempt }, 1, when, &n);

        g_assert_cmpuint(n, ==, 1);
        FOREACH (const DeltaOp, op, delta->ops)
                if (op->kind == RECORD_NOTICE && strcmp(op->id, notice_id) == 0)
                        *ret_state = op->record ? notice_recipient(op->record->object, recipient)->state
                                                : DELIVERY_DELIVERED;
        return delta_is_empty(delta) ? delta_free(delta) : delta;
}

static inline DeliveryState fixture_outcome(Value **value, const Notice *notice, const char *recipient,
                AttemptResult result, usec_t when) {
        AttemptOutcome outcome = { .result = result, .term = notice->term, .answer = "relay says" };
        DeliveryState state = DELIVERY_OWED;
        Delta *delta = fixture_on_outcome(*value, notice->id, recipient, &outcome, when, &state);

        g_assert_nonnull(delta);
        fixture_apply(value, delta);
        return state;
}
