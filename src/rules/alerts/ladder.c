/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/ladder.h"

#include "alerts/incidents.h"
#include "alerts/stand-ins.h"
#include "base/text.h"
#include "delivery/notices.h"

/* About the check's latest outage. */
static RuleResult forecast(Holds *holds, const Check *check, const Alert *alert) {
        const Incident *incident = value_incident(holds->value, check->id);

        if (!incident || check->disabled)
                return (RuleResult){ .reason = HOLD_NONE };
        return rules_forecast(holds, incident, check, alert, incident_find_alert(incident, alert->id));
}

static bool is_bad_news(const RuleResult *result) {
        return result->message == RULE_FIRST_MESSAGE || result->message == RULE_UPDATE;
}

/* As in the subject of the message. */
static const char *event_title(NoticeEvent event) {
        return event == NOTICE_REMINDER ? "STILL DOWN" : notice_event_to_string(event);
}

/* What the alert was sent about the check's latest outage, and what it gets next. The step borrows its
 * texts. */
static LadderStep find_step(Holds *holds, const Check *check, const Alert *alert) {
        const Incident *incident = value_incident(holds->value, check->id);
        const IncidentAlert *sent = incident ? incident_find_alert(incident, alert->id) : NULL;
        const RuleResult next = forecast(holds, check, alert);
        LadderStep step = {
                .alert = alert->name,
                .after = down_delay(check, alert),
                .hours = alert->hours,
                .hours_for = alert->hours_for_usec,
                .turn = alert->turn,
        };

        if (sent && sent->knows)
                step.sent_at = sent->down_at;
        if (next.message == RULE_NO_MESSAGE)
                return step;
        step.next = (char *) event_title(next.event);
        step.next_at = next.at;
        if (hold_kind_is_in(next.reason, HOLD_IN_LADDER))
                step.held = (char *) hold_kind_to_string(next.reason);
        return step;
}

static bool begins_incident(const Notice *notice, const Check *check) {
        FOREACH (const NoticeItem, item, notice->items)
                if ((item->event == NOTICE_DOWN || item->event == NOTICE_UNSTABLE) &&
                                g_strcmp0(notice_item_check_id(item), check->id) == 0)
                        return true;
        return false;
}

static bool has_arrived(const Notice *notice) {
        FOREACH (const Recipient, recipient, notice->recipients)
                if (recipient->state == DELIVERY_DELIVERED)
                        return true;
        return false;
}

bool ladder_has_down(const IncidentAlert *sent) {
        return sent->knows && !sent->repeat;
}

const Notice *ladder_undelivered(
                const Value *value, const Check *check, const Alert *alert, usec_t sent_at) {
        size_t n;
        Record *const *records = notices_of_alert(value, alert->id, &n);

        for (size_t i = 0; i < n; i++) {
                const Notice *notice = records[i]->object;

                if (notice->created == sent_at && begins_incident(notice, check) && !has_arrived(notice))
                        return notice;
        }
        return NULL;
}

static bool has_ladder(Holds *holds, const Check *check, const GPtrArray *alerts) {
        FOREACH (const Alert, alert, alerts)
                if (down_may_wait(check, alert) || forecast(holds, check, alert).message == RULE_UPDATE)
                        return true;
        return false;
}

static int compare_steps(gconstpointer p, gconstpointer q) {
        const LadderStep *a = *(LadderStep *const *) p, *b = *(LadderStep *const *) q;

        return (a->after > b->after) - (a->after < b->after);
}

GPtrArray *ladder_new(Holds *holds, const Check *check) {
        g_autoptr(GPtrArray) alerts =
                        alerts_or_stand_ins(holds->value, check, holds_alerts_of(holds, check));
        GPtrArray *steps;

        if (!has_ladder(holds, check, alerts))
                return NULL;
        steps = object_list_new(&ladder_step_type);
        FOREACH (const Alert, alert, alerts) {
                LadderStep step = find_step(holds, check, alert);
                const Notice *undelivered = ladder_undelivered(holds->value, check, alert, step.sent_at);

                if (undelivered)
                        step.undelivered = (char *) (notice_is_owed(undelivered) ? "pending" : "failed");
                g_ptr_array_add(steps, ladder_step_copy(&step));
        }
        g_ptr_array_sort(steps, compare_steps); /* stable */
        return steps;
}

/* A check without alerts still causes the applet's desktop notifications. These wait for the check's own
 * delay, as an alert would. */
static bool waits_without_alert(Holds *holds, const Incident *incident, const Check *check, HoldInfo *ret) {
        const Wait wait = wait_find(holds, incident, check, /* alert= */ NULL, /* sent= */ NULL);

        *ret = (HoldInfo){ .kind = HOLD_WAITING, .until = wait.due == USEC_INFINITY ? 0 : wait.due };
        return holds_wait_until(holds, wait.due);
}

/* Whether the delay is over, and the message is later only because the alert is off duty. The applet then
 * notifies at once: a delay applies to a desktop too, but the hours of an alert do not. news: not held. */
static bool waits_only_for_hours(Holds *holds, const Incident *incident, const RuleResult *news) {
        return news->at != MAX(news->wait.due, incident->transition->when) &&
               !holds_wait_until(holds, news->wait.due);
}

/* HoldInfo.reason, or NULL. Clients show this text as it is. */
static char *explain_wait(const RuleResult *next) {
        return next->message == RULE_UPDATE ? (char *) "further failure" : NULL;
}

bool ladder_next(Holds *holds, const Check *check, HoldInfo *ret) {
        const Incident *incident = value_incident(holds->value, check->id);
        const GPtrArray *alerts;

        *ret = (HoldInfo){ .kind = HOLD_WAITING };
        if (!incident || incident->phase != INCIDENT_OPEN || check->disabled)
                return false;
        alerts = holds_alerts_of(holds, check);
        if (alerts->len == 0)
                return waits_without_alert(holds, incident, check, ret);
        FOREACH (const Alert, alert, alerts) {
                const RuleResult next = forecast(holds, check, alert);
                const bool is_immediate = next.at > 0 && next.at <= incident->transition->when;

                if (next.message != RULE_FIRST_MESSAGE || is_immediate)
                        ret->kind = HOLD_ESCALATING; /* this alert has its DOWN, or gets it at once */
                if (!is_bad_news(&next) || is_immediate || hold_kind_is_in(next.reason, HOLD_IN_LADDER))
                        continue;
                ret->only_hours |= waits_only_for_hours(holds, incident, &next);
                if (!ret->name || (next.at ?: USEC_INFINITY) < (ret->until ?: USEC_INFINITY)) {
                        ret->name = alert->name;
                        ret->until = next.at;
                        ret->reason = explain_wait(&next);
                }
        }
        return ret->name;
}

usec_t ladder_recovery(Holds *holds, const Check *check) {
        const Incident *incident = value_incident(holds->value, check->id);
        usec_t latest = 0;

        if (!incident || incident->phase != INCIDENT_UP)
                return 0;
        FOREACH (const IncidentAlert, sent, incident->alerts) {
                const Alert *alert = value_object(holds->value, RECORD_ALERT, sent->alert_id);

                if (sent->knows && alert && !alert->disabled && !alert->customer &&
                                !holds_end_awaits_hours(holds, alert))
                        latest = MAX(latest, rules_recovery_time(holds, incident, check, alert, sent));
        }
        return latest;
}

HoldDescription holds_describe(Holds *holds, const Check *check) {
        const Incident *incident = value_incident(holds->value, check->id);
        HoldDescription shown = { .hold.maintenance = holds_period(holds, check, /* longer= */ 0) };
        const GPtrArray *alerts;

        if (!incident || incident->phase != INCIDENT_OPEN) {
                /* Its target is not in maintenance, so the history and pages call this time not observed. */
                if (!shown.hold.maintenance && value_find(holds->value, RECORD_BLIND, check->id))
                        shown.hold.behind = holds_node_at_work(holds, check);
                if (incident && incident_acknowledges_relapse(holds, incident, check))
                        shown.acknowledged = incident;
                return shown;
        }
        if (holds_wait_until(holds, incident_acknowledged_until(incident)))
                shown.acknowledged = incident;
        alerts = holds_alerts_of(holds, check);
        shown.no_alert = alerts->len == 0;
        FOREACH (const Alert, alert, alerts) {
                const RuleResult next = forecast(holds, check, alert);

                /* Rules for Prometheus take such a hold for an outage that needs no alarm, and would resolve
                 * theirs. So only the ladder shows what holds a further failure back. */
                if (next.message != RULE_FIRST_MESSAGE)
                        continue;
                shown.hold.maintenance = next.hold.maintenance ?: shown.hold.maintenance;
                shown.hold.behind = shown.hold.behind ?: next.hold.behind;
        }
        if (shown.no_alert) /* a desktop may be the only recipient */
                shown.hold.maintenance =
                                holds_find(holds, check, &(Alert){ .disabled = true }, incident->since)
                                                .maintenance;
        return shown;
}
