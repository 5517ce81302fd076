/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/ladder.h"

#include "alerts/rules.h"
#include "alerts/waits.h"
#include "base/text.h"
#include "delivery/notices.h"

static void plan_down(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                LadderStep *step) {
        const RuleResult down = rules_plan_first(
                        holds, incident, check, alert, incident_find_alert(incident, alert->id));

        step->next = (char *) notice_event_to_string(down.event);
        if (hold_kind_is_in(down.reason, HOLD_IN_LADDER))
                step->held = (char *) hold_kind_to_string(down.reason);
        step->next_at = down.at;
}

/* What the alert was sent about the check's latest outage, and what it gets next. The step borrows its
 * texts. */
static LadderStep find_step(Holds *holds, const Check *check, const Alert *alert) {
        const Incident *incident = value_incident(holds->value, check->id);
        const IncidentAlert *sent = incident ? incident_find_alert(incident, alert->id) : NULL;
        LadderStep step = {
                .alert = alert->name,
                .after = down_delay(check, alert),
                .hours = alert->hours,
                .hours_for = alert->hours_for_usec,
        };

        if (sent && sent->knows)
                step.sent_at = sent->down_at;
        if (!incident || check->disabled)
                return step;
        if (incident->phase == INCIDENT_OPEN && step.sent_at == 0)
                plan_down(holds, incident, check, alert, &step);
        else if (incident->phase == INCIDENT_UP && step.sent_at > 0) {
                step.next = (char *) notice_event_to_string(NOTICE_RECOVERED);
                step.next_at = rules_on_duty_from(holds, alert,
                                MAX(rules_recovery_time(holds, incident, check, alert, sent),
                                                incident->transition->when));
        }
        return step;
}

static bool has_down(const Notice *notice, const Check *check) {
        FOREACH (const NoticeItem, item, notice->items)
                if (item->event == NOTICE_DOWN && g_strcmp0(notice_item_check_id(item), check->id) == 0)
                        return true;
        return false;
}

static bool has_arrived(const Notice *notice) {
        FOREACH (const Recipient, recipient, notice->recipients)
                if (recipient->state == DELIVERY_DELIVERED)
                        return true;
        return false;
}

const char *ladder_undelivered(const Value *value, const Check *check, const Alert *alert, usec_t sent_at) {
        size_t n;
        Record *const *records = notices_of_alert(value, alert->id, &n);

        for (size_t i = 0; i < n; i++) {
                const Notice *notice = records[i]->object;

                if (notice->created == sent_at && has_down(notice, check) && !has_arrived(notice))
                        return notice_is_owed(notice) ? "pending" : "failed";
        }
        return NULL;
}

static bool has_ladder(const Holds *holds, const Check *check) {
        FOREACH (const Alert, alert, holds->alerts)
                if (down_may_wait(check, alert) && alert_applies(alert, check))
                        return true;
        return false;
}

static int compare_steps(gconstpointer p, gconstpointer q) {
        const LadderStep *a = *(LadderStep *const *) p, *b = *(LadderStep *const *) q;

        return (a->after > b->after) - (a->after < b->after);
}

GPtrArray *ladder_new(Holds *holds, const Check *check) {
        g_autoptr(GPtrArray) alerts = NULL;
        GPtrArray *steps;

        if (!has_ladder(holds, check))
                return NULL;
        alerts = effective_alerts(check, holds->alerts);
        steps = object_list_new(&ladder_step_type);
        FOREACH (const Alert, alert, alerts) {
                LadderStep step = find_step(holds, check, alert);

                step.undelivered = (char *) ladder_undelivered(holds->value, check, alert, step.sent_at);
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

/* Whether the delay is over, and the DOWN is later only because the alert is off duty. The applet then
 * notifies at once: a delay applies to a desktop too, but the hours of an alert do not. step: of a DOWN that
 * is not held. */
static bool waits_only_for_hours(Holds *holds, const Incident *incident, const Check *check,
                const Alert *alert, const LadderStep *step) {
        const Wait wait = wait_find(holds, incident, check, alert, incident_find_alert(incident, alert->id));

        return step->next_at != MAX(wait.due, incident->transition->when) &&
               !holds_wait_until(holds, wait.due);
}

/* A DOWN is shown until it is sent, also after its time. So a delay alone needs no timer for each check. */
bool ladder_next(Holds *holds, const Check *check, HoldInfo *ret) {
        const Incident *incident = value_incident(holds->value, check->id);
        HoldInfo next = { .kind = HOLD_WAITING };
        bool has_alert = false;

        if (!incident || incident->phase != INCIDENT_OPEN || check->disabled)
                return false;
        FOREACH (const Alert, alert, holds->alerts) {
                LadderStep step;

                if (!alert_applies(alert, check))
                        continue;
                has_alert = true;
                step = down_may_wait(check, alert) ? find_step(holds, check, alert) : (LadderStep){};
                if (!step.next || (step.next_at > 0 && step.next_at <= incident->transition->when)) {
                        next.kind = HOLD_ESCALATING; /* this alert has its DOWN, or gets it at once */
                        continue;
                }
                if (step.held)
                        continue;
                next.only_hours |= waits_only_for_hours(holds, incident, check, alert, &step);
                if (!next.name || (step.next_at ?: USEC_INFINITY) < (next.until ?: USEC_INFINITY)) {
                        next.name = step.alert;
                        next.until = step.next_at;
                }
        }
        if (!has_alert)
                return waits_without_alert(holds, incident, check, ret);
        *ret = next;
        return next.name;
}
