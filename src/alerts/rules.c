/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/rules.h"

#include "alerts/incidents.h"
#include "alerts/time-text.h"
#include "base/text.h"

#define LATE_USEC (30 * USEC_PER_SEC) /* longer than gathering and a failover take */

static const struct {
        NoticeEvent begins, ends;
        const char *closed; /* replaces "was down" */
} events[] = {
        [INCIDENT_OUTAGE] = { NOTICE_DOWN, NOTICE_RECOVERED },
        [INCIDENT_CERTIFICATE] = { NOTICE_EXPIRING, NOTICE_RENEWED,
                        "the expiring certificate is no longer watched" },
        [INCIDENT_ALERT] = { NOTICE_ALERT_FAILING, NOTICE_ALERT_WORKING,
                        "the failing alert was changed; no delivery has shown that it works" },
        [INCIDENT_UNPROBED] = { NOTICE_CANNOT_PROBE, NOTICE_PROBED_AGAIN,
                        "no longer watched, could not be probed" },
};

static RuleResult send_if(bool is_due, NoticeEvent event) {
        return (RuleResult){ .action = is_due ? RULE_SEND : RULE_NOTHING, .event = event };
}

/* The first planned time after the latest DOWN or REMINDER. USEC_INFINITY: there is none. */
static usec_t next_reminder(const Alert *alert, const IncidentAlert *sent) {
        usec_t passed = usec_sub(sent->last_at, sent->down_at), step = 0;

        for (char **p = alert->remind; p && *p; p++)
                if (usec_from_duration(*p, &step) >= 0 && step > passed)
                        return usec_add(sent->down_at, step);
        return step > 0 ? usec_add(sent->down_at, (passed / step + 1) * step) : USEC_INFINITY;
}

static bool is_reminder_due(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent) {
        return incident->ack_until == 0 &&
               (sent->ack_ended || !holds_before(holds, next_reminder(alert, sent))) &&
               !holds_period(holds, check, holds->timing->grace);
}

static usec_t last_warning(Holds *holds, const Check *check) {
        return certificate_warning(holds, value_object(holds->value, RECORD_CERTIFICATE, check->id));
}

/* 0: a DOWN that leaves now has not waited since the check went down. */
static usec_t waited_until(Holds *holds, const Incident *incident, const Alert *alert, const Wait *wait) {
        const usec_t down = incident->transition->when;
        const usec_t until = MAX(wait->due, holds_hours_start(holds, alert, holds->now));

        if (until > down)
                return until;
        return wait->delay > 0 && incident->ack_by ? down : 0; /* an acknowledgement has ended */
}

static RuleResult apply_open(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent) {
        bool knows = sent && sent->knows && !sent->repeat;
        RuleResult result = { .action = RULE_SEND, .event = events[incident->kind].begins };

        if (incident->kind == INCIDENT_ALERT)
                return send_if(!knows && g_strcmp0(alert->id, incident->transition->check->id) != 0,
                                result.event);
        /* In stored format 0, a check that is disabled keeps its outage. */
        if (!check || check->disabled || !alert_applies(alert, check) ||
                        (knows && incident->kind == INCIDENT_UNPROBED))
                return (RuleResult){};
        if (knows && incident->kind == INCIDENT_OUTAGE)
                return send_if(is_reminder_due(holds, incident, check, alert, sent), NOTICE_REMINDER);
        /* The master that sent the warning may have had a slower clock than the one that found it due. */
        if (knows && MAX(sent->down_at, incident->since) >= last_warning(holds, check))
                return (RuleResult){};

        result.hold = holds_find(holds, check, alert, incident->since);
        if (result.hold.maintenance || result.hold.behind || result.hold.is_probing)
                result.action = RULE_HOLD;
        result.wait = wait_find(holds, incident, check, alert, sent);
        if (result.wait.is_acknowledged || holds_before(holds, result.wait.due))
                result.action = RULE_HOLD;
        result.waited_until = waited_until(holds, incident, alert, &result.wait);
        return result;
}

/* Such an alert may have missed the earlier outages of the incident. alert may be NULL. */
static bool has_seen_one_outage(const Check *check, const Alert *alert, const IncidentAlert *sent) {
        return check && alert && !sent->again && (wait_delay(check, alert) > 0 || text_is_set(alert->hours));
}

/* How long the check must have been up before RECOVERED is sent. alert and sent: NULL for the longest time
 * of any alert. */
static usec_t recovery_delay(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent) {
        if (incident->phase != INCIDENT_UP)
                return 0;
        if (incident->reopened && !has_seen_one_outage(check, alert, sent))
                return holds->timing->calm;
        if (incident->ack_until > 0 || (check && holds_period(holds, check, /* longer= */ 0)))
                return holds->timing->grace;
        return 0;
}

usec_t rules_recovery_time(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent) {
        usec_t delay = recovery_delay(holds, incident, check, alert, sent);

        if (incident->phase != INCIDENT_UP || (delay == 0 && incident->resumed == 0))
                return 0;
        return usec_add(incident_up_since(incident), delay);
}

usec_t rules_held_recovery(Holds *holds, const Check *check) {
        const Incident *incident = value_incident(holds->value, check->id);
        usec_t latest = 0;

        if (!incident || incident->phase != INCIDENT_UP)
                return 0;
        FOREACH (const IncidentAlert, sent, incident->alerts) {
                const Alert *alert = value_object(holds->value, RECORD_ALERT, sent->alert_id);

                if (sent->knows && alert && !holds_is_off_duty(holds, alert))
                        latest = MAX(latest, rules_recovery_time(holds, incident, check, alert, sent));
        }
        return latest;
}

/* The check came up, and has since gone down again or is no longer watched. The outage of a node can also
 * end without votes, when the node is replaced. */
static bool is_past_outage(const Incident *incident) {
        const Transition *up = incident->transition;

        return incident->kind == INCIDENT_OUTAGE && incident->phase == INCIDENT_RECOVERED &&
               (up->check->type != CHECK_NODE || up->ok > 0);
}

static CheckState present_state(const Value *value, const Check *check) {
        const CheckStatus *status =
                        check && !check->disabled ? value_object(value, RECORD_STATUS, check->id) : NULL;

        return status ? status->state : CHECK_UNKNOWN;
}

/* A RECOVERED that is late was held back by something that has ended since, such as a window. */
static usec_t held_until(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent) {
        usec_t late = usec_add(incident_up_since(incident), LATE_USEC);
        usec_t until = rules_recovery_time(holds, incident, check, alert, sent);
        usec_t on_duty = alert ? holds_hours_start(holds, alert, holds->now) : 0;

        if (on_duty <= incident->transition->when || on_duty == USEC_INFINITY)
                on_duty = 0;
        if (is_past_outage(incident) && present_state(holds->value, check) == CHECK_UP)
                return on_duty;
        if (incident->phase != INCIDENT_UP)
                return 0;
        until = MAX(until, on_duty);
        return until == 0 && holds->now >= late ? late : until;
}

bool rules_recovery_needs_votes(Holds *holds, const Incident *incident, const Check *check) {
        return held_until(holds, incident, check, /* alert= */ NULL, /* sent= */ NULL) > 0;
}

static RuleResult apply_late(const Check *check, const Alert *alert) {
        if (alert->disabled || (check && !alert_applies(alert, check)))
                return (RuleResult){ .action = RULE_FORGET };
        return (RuleResult){ .action = RULE_SEND, .event = NOTICE_DOWN };
}

/* While RECOVERED waited for the alert's hours, the check's next incident may have begun. Then RECOVERED is
 * true only together with the new DOWN. */
static bool awaits_next_down(
                Holds *holds, const Incident *incident, const Check *check, const Alert *alert) {
        const Incident *next = check ? value_incident(holds->value, check->id) : NULL;

        if (!text_is_set(alert->hours) || incident->kind != INCIDENT_OUTAGE ||
                        incident->phase != INCIDENT_RECOVERED || !next || next->phase != INCIDENT_OPEN)
                return false;
        return holds_hours_start(holds, alert, holds->now) != USEC_INFINITY &&
               apply_open(holds, next, check, alert, incident_find_alert(next, alert->id)).action ==
                               RULE_HOLD;
}

/* A RECOVERED that has waited must not be the last word about a check that is not up. */
static bool is_recovery_outdated(
                Holds *holds, const Incident *incident, const Check *check, const Alert *alert) {
        const usec_t up = incident->transition->when;
        const usec_t on_duty = holds_hours_start(holds, alert, holds->now);
        const CheckState state = present_state(holds->value, check);

        if (!is_past_outage(incident) || (on_duty <= up && holds->now < usec_add(up, LATE_USEC)))
                return false;
        if (state == CHECK_DOWN)
                return !alert_applies(alert, check) || on_duty == USEC_INFINITY; /* no DOWN follows */
        return state == CHECK_UNKNOWN;
}

static RuleResult apply_end(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent) {
        const usec_t delay = recovery_delay(holds, incident, check, alert, sent);

        if (holds_within(holds, incident_up_since(incident), delay) ||
                        awaits_next_down(holds, incident, check, alert))
                return (RuleResult){};
        if (is_recovery_outdated(holds, incident, check, alert))
                return (RuleResult){ .action = RULE_SEND, .event = NOTICE_CLOSED };
        return (RuleResult){
                .action = RULE_SEND,
                .event = incident->phase == INCIDENT_CLOSED ? NOTICE_CLOSED : events[incident->kind].ends,
                .held_until = held_until(holds, incident, check, alert, sent),
        };
}

static RuleResult apply_on_duty(Holds *holds, const Incident *incident, const Check *check,
                const Alert *alert, const IncidentAlert *sent) {
        const Notice *down;

        if (incident->phase == INCIDENT_OPEN)
                return alert->disabled ? (RuleResult){} : apply_open(holds, incident, check, alert, sent);
        if (sent && incident_needs_late_down(incident, sent))
                return apply_late(check, alert);
        if (!sent || !sent->knows)
                return (RuleResult){};

        down = value_object(holds->value, RECORD_NOTICE, sent->notice_id);
        if (alert->disabled || (down && !notice_may_be_known(down)))
                return (RuleResult){ .action = RULE_FORGET };
        return apply_end(holds, incident, check, alert, sent);
}

/* The end of an incident does not wait for hours that never begin again. */
static bool waits_for_hours(Holds *holds, const Incident *incident, const Alert *alert) {
        if (incident->kind == INCIDENT_ALERT || !holds_is_off_duty(holds, alert))
                return false;
        return incident->phase == INCIDENT_OPEN ||
               holds_hours_start(holds, alert, holds->now) != USEC_INFINITY;
}

RuleResult rules_apply(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent) {
        RuleResult result = apply_on_duty(holds, incident, check, alert, sent);

        if (result.action == RULE_SEND && waits_for_hours(holds, incident, alert))
                result.action = RULE_HOLD;
        return result;
}

bool rules_acknowledges(
                Holds *holds, const Incident *incident, const Alert *alert, const IncidentAlert *sent) {
        if (!sent || !sent->ack_begun || alert->disabled)
                return false;
        if (!text_is_set(alert->hours))
                return true;
        return sent->knows && incident->phase == INCIDENT_OPEN && incident->ack_until > 0 &&
               !holds_is_off_duty(holds, alert);
}

static const char *why_closed(const Value *value, const Incident *incident) {
        const Alert *alert = value_object(value, RECORD_ALERT, incident->transition->check->id);

        if (incident->kind == INCIDENT_ALERT && (!alert || alert->disabled))
                return alert ? "the failing alert was disabled" : "the failing alert was removed";
        if (incident->kind == INCIDENT_CERTIFICATE && incident->transition->check->type == CHECK_DOMAIN)
                return "the expiring registration is no longer watched";
        return events[incident->kind].closed;
}

/* NULL: the check is not down. */
static const char *down_note(const Value *value, const Incident *incident) {
        const CheckStatus *status = value_object(value, RECORD_STATUS, incident->transition->check->id);

        if (!status || status->state != CHECK_DOWN)
                return NULL;
        return status->since > incident->since ? "now counts as down" : "still counts as down";
}

/* NULL: it is the server's own. */
static char *expiring_note(const Value *value, const Incident *incident) {
        const Certificate *certificate =
                        value_object(value, RECORD_CERTIFICATE, incident->transition->check->id);

        if (!certificate || !text_is_set(certificate->name))
                return NULL;
        return g_strdup_printf("CA certificate \"%s\"", certificate->name);
}

static void note_wait(GString *note, Holds *holds, const Incident *incident, const Check *check,
                const Alert *alert, const IncidentAlert *sent) {
        const Wait wait = wait_find(holds, incident, check, alert, sent);
        g_autofree char *delay = exact_span_text(wait.delay);

        if (wait.delay > 0)
                g_string_append_printf(note, ", due after %s%s", delay, incident->reopened ? " in all" : "");
        if (holds_hours_start(holds, alert, holds->now) > MAX(wait.due, incident->transition->when))
                g_string_append(note, ", held back outside the alert's hours");
        if (wait.delay > 0 && incident->ack_by && !wait.is_acknowledged)
                g_string_append(note, ", no longer acknowledged");
}

static char *make_note(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent, NoticeEvent event) {
        const Value *value = holds->value;
        g_autoptr(GString) note = g_string_new(NULL);

        if (event == NOTICE_REMINDER && sent->ack_ended)
                return g_strdup("no longer acknowledged");
        if (event == NOTICE_CLOSED)
                return g_strdup(why_closed(value, incident));
        if (notice_event_is_about_probing(event))
                return g_strdup(down_note(value, incident));
        if (event == NOTICE_EXPIRING)
                return expiring_note(value, incident);
        if (event != NOTICE_DOWN)
                return NULL;
        if (sent->again)
                g_string_append(note, ", again");
        if (check)
                note_wait(note, holds, incident, check, alert, sent);
        if (sent->maintenance)
                g_string_append(note, ", held back by maintenance");
        if (sent->behind)
                g_string_append_printf(note, ", held back behind %s", sent->behind);
        if (incident->ack_until > 0)
                g_string_append_printf(note, ", acknowledged by %s", incident->ack_by ?: "");
        return note->len > 0 ? g_strdup(note->str + sizeof ", " - 1) : NULL;
}

static void note_sent(
                const Incident *incident, IncidentAlert *sent, NoticeEvent event, const Notice *notice) {
        bool is_first = !sent->knows;

        /* After a second message, a failure of the first no longer shows that the alert knows nothing. */
        g_free(sent->notice_id);
        sent->notice_id = is_first ? g_strdup(notice->id) : NULL;
        if (event == NOTICE_ACKNOWLEDGED) {
                sent->ack_begun = false;
                return;
        }
        sent->ack_ended = sent->repeat = sent->queued = false;
        sent->time_held = sent->held_from = 0;
        sent->last_at = notice->created;
        sent->knows = incident->phase == INCIDENT_OPEN;
        sent->again = sent->again || !sent->knows;
        if (event == events[incident->kind].begins)
                sent->down_at = notice->created;
}

/* Returns NoticeItem.thread. A notification that replaces one that never arrived begins a new thread. */
static char *join_thread(IncidentAlert *sent, const Notice *notice) {
        bool begins = !sent->again && (!sent->knows || sent->repeat);
        /* An older master sets only notice_id. */
        char *first = begins ? NULL : g_strdup(sent->thread ?: sent->notice_id);

        g_free(sent->thread);
        sent->thread = g_strdup(first ?: notice->id);
        return first;
}

static void describe_outages(NoticeItem *item, const Incident *incident) {
        usec_t changed = incident->transition->when;

        item->changed = changed != item->since ? changed : 0;
        item->unwatched = unwatched_copy(incident->unwatched);
        item->is_uncounted = !incident_is_counted(incident);
        if (item->is_uncounted)
                return;
        item->outages = incident->outages;
        item->time_up = incident->time_up;
        if (incident->phase != INCIDENT_OPEN) /* ACKNOWLEDGED can leave after the outage has ended */
                item->time_up = usec_add(item->time_up, usec_sub(item->transition->when, changed));
}

static NoticeItem *make_item(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                IncidentAlert *sent, NoticeEvent event, const Notice *notice) {
        NoticeItem *item = notice_item_new();

        item->event = event;
        item->wording = NOTICE_WORDING;
        item->thread = join_thread(sent, notice);
        item->incident = g_strdup(incident->id);
        item->since = incident->since;
        item->until = incident->expires;
        item->note = make_note(holds, incident, check, alert, sent, event);
        item->transition = transition_copy(incident->transition);
        if (check) { /* it may have been renamed */
                (void) check_free(item->transition->check);
                item->transition->check = check_for_message(check);
        }
        if (event == NOTICE_CLOSED)
                item->transition->to = CHECK_UNKNOWN;
        if ((item->note && event != NOTICE_PROBED_AGAIN) || event == NOTICE_REMINDER ||
                        event == NOTICE_ACKNOWLEDGED || event == NOTICE_EXPIRING)
                item->transition->when = notice->created;
        /* Durations are rounded down, but a warning that is seconds late must not say "13 days". */
        if (event == NOTICE_EXPIRING && item->until > notice->created)
                item->transition->when = usec_sub(notice->created,
                                USEC_PER_MINUTE - 1 - (item->until - notice->created - 1) % USEC_PER_MINUTE);
        if (incident->ack_until > 0 || event == NOTICE_ACKNOWLEDGED) {
                item->until = incident->ack_until;
                item->by = g_strdup(incident->ack_by);
                item->reason = g_strdup(incident->ack_reason);
        }
        if (incident->kind == INCIDENT_OUTAGE)
                describe_outages(item, incident);
        note_sent(incident, sent, event, notice);
        return item;
}

/* The DOWN that the alert would have been sent when the check went down. */
static NoticeItem *make_late_down(Holds *holds, const Incident *incident, const Check *check,
                const Alert *alert, IncidentAlert *sent, const Notice *notice) {
        const PastDown *past = incident->past_down;
        Transition down = *incident->transition;
        Incident open = *incident;
        NoticeItem *item;

        down.from = past->number > 1 ? CHECK_UP : CHECK_UNKNOWN;
        down.to = CHECK_DOWN;
        down.number = past->number;
        down.when = past->when;
        down.ok = down.abstained = 0;
        down.not_ok = past->not_ok;
        down.detail = past->detail;
        open.phase = INCIDENT_OPEN;
        open.transition = &down;
        open.ack_until = 0;
        item = make_item(holds, &open, check, alert, sent, NOTICE_DOWN, notice);
        g_free(item->note);
        item->note = g_strdup(incident->phase == INCIDENT_CLOSED
                                              ? "then no longer watched; delayed by a long queue"
                                              : "then up again; delayed by a long queue");
        item->transition->when = incident->transition->when;
        return item;
}

NoticeItem *rules_send(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                IncidentAlert *sent, NoticeEvent event, const Notice *notice) {
        if (event == NOTICE_DOWN && incident->phase != INCIDENT_OPEN)
                return make_late_down(holds, incident, check, alert, sent, notice);
        return make_item(holds, incident, check, alert, sent, event, notice);
}

bool rules_is_over(Holds *holds, const Incident *incident) {
        if (incident->phase == INCIDENT_OPEN || incident_is_known(incident) ||
                        incident_needs_late_down(incident, /* sent= */ NULL))
                return false;
        return incident->phase != INCIDENT_UP ||
               !holds_within(holds, incident_up_since(incident), holds->timing->calm);
}
