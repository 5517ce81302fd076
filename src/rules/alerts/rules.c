/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/rules.h"

#include <assert.h>

#include "alerts/alerts.h"
#include "alerts/further.h"
#include "alerts/incidents.h"
#include "alerts/instability.h"
#include "alerts/shared.h"
#include "alerts/silence.h"
#include "base/text.h"

#define LATE_USEC (30 * USEC_PER_SEC) /* longer than gathering and a failover take */

static const struct {
        NoticeEvent begins, ends;
} events[] = {
        [INCIDENT_OUTAGE] = { NOTICE_DOWN, NOTICE_RECOVERED },
        [INCIDENT_CERTIFICATE] = { NOTICE_EXPIRING, NOTICE_RENEWED },
        [INCIDENT_ALERT] = { NOTICE_ALERT_FAILING, NOTICE_ALERT_WORKING },
        [INCIDENT_UNPROBED] = { NOTICE_CANNOT_PROBE, NOTICE_PROBED_AGAIN },
        [INCIDENT_UNSTABLE] = { NOTICE_UNSTABLE, NOTICE_STABLE },
};

NoticeEvent rules_first_event(IncidentKind kind) {
        return events[kind].begins;
}

/* What is due about one incident for one alert? */
typedef struct Question {
        const Incident *incident;
        const Check *check; /* may be NULL */
        const Alert *alert;
        const IncidentAlert *sent; /* may be NULL */
} Question;

static HoldKind find_reason(const Holds *holds, const RuleResult *details) {
        if (details->hold.maintenance)
                return HOLD_MAINTENANCE;
        if (details->hold.behind)
                return HOLD_BEHIND;
        if (details->wait.is_acknowledged)
                return HOLD_ACKNOWLEDGED;
        if (details->wait.due == USEC_INFINITY)
                return HOLD_NOT_OBSERVED;
        if (holds->now < details->wait.due)
                return HOLD_WAITING;
        return details->hold.is_probing ? HOLD_PROBING : HOLD_NONE;
}

/* When the hold and the wait are both over. USEC_INFINITY: that is not known. */
static usec_t find_release(const RuleResult *details) {
        return details->wait.is_acknowledged ? USEC_INFINITY : MAX(details->wait.due, details->hold.until);
}

static usec_t find_hours_start(Holds *holds, const Incident *incident, const Alert *alert, usec_t instant) {
        return incident->phase == INCIDENT_OPEN ? holds_hours_start(holds, alert, instant)
                                                : holds_end_hours_start(holds, alert, instant);
}

/* A failing alert reaches all levels at any time, because it may hide outages. The dead mailbox of a
 * customer hides none from the provider, so it waits for the hours of the first level. */
static bool is_urgent_failure(const Holds *holds, const Incident *incident) {
        const Alert *failing = incident->kind == INCIDENT_ALERT
                                               ? value_object(holds->value, RECORD_ALERT,
                                                                 incident->transition->check->id)
                                               : NULL;

        return incident->kind == INCIDENT_ALERT && !(failing && failing->customer);
}

static usec_t find_time(Holds *holds, const Question *q, const RuleResult *details) {
        usec_t at = MAX(find_release(details), q->incident->transition->when);

        if (at != USEC_INFINITY && !is_urgent_failure(holds, q->incident))
                at = MAX(at, find_hours_start(holds, q->incident, q->alert, at));
        return at == USEC_INFINITY ? 0 : at;
}

static void conclude(Holds *holds, const Question *q, RuleOutcome outcome, RuleResult *result) {
        assert(outcome.name);

        result->outcome = outcome;
        result->action = outcome.action;
        switch (outcome.message) {
        case RULE_NO_MESSAGE:
                return;
        case RULE_FIRST_MESSAGE:
                result->event = events[q->incident->kind].begins;
                break;
        case RULE_REMINDER:
        case RULE_UPDATE:
                result->event = NOTICE_REMINDER;
                break;
        case RULE_LAST_MESSAGE:
                result->event = events[q->incident->kind].ends;
                break;
        case RULE_UNWATCHED:
                result->event = NOTICE_CLOSED;
                break;
        }
        result->message = outcome.message;
        result->reason = find_reason(holds, result);
        result->at = find_time(holds, q, result);
}

/* ---- an incident is open ---- */

/* The first planned time after the latest DOWN or REMINDER. USEC_INFINITY: there is none. */
static usec_t next_reminder(const Alert *alert, const IncidentAlert *sent) {
        usec_t passed = usec_sub(sent->last_at, sent->down_at), step = 0;

        for (char **p = alert->remind; p && *p; p++)
                if (usec_from_duration(*p, &step) >= 0 && step > passed)
                        return usec_add(sent->down_at, step);
        return step > 0 ? usec_add(sent->down_at, (passed / step + 1) * step) : USEC_INFINITY;
}

static RuleOutcome decide_reminder(Holds *holds, const Question *q, RuleResult *details) {
        const bool tells_end_of_ack = q->sent->ack_ended && !q->alert->customer;
        const usec_t due = tells_end_of_ack ? 0 : next_reminder(q->alert, q->sent);
        const Period *period;

        if (q->incident->ack_until > 0 || due == USEC_INFINITY)
                return OUTCOME_ALREADY_TOLD;
        details->wait.due = due;
        period = holds_period(holds, q->check, holds->timing->grace);
        if (period)
                details->hold = (Hold){ .maintenance = period,
                        .until = usec_add(period->end, holds->timing->grace) };
        return find_reason(holds, details) == HOLD_NONE ? OUTCOME_REMINDER_DUE : OUTCOME_REMINDER_PLANNED;
}

static usec_t last_warning(Holds *holds, const Check *check) {
        return certificate_warning(holds, value_object(holds->value, RECORD_CERTIFICATE, check->id));
}

/* Whether EXPIRING is left to an earlier level. The early warnings are no reason to escalate, but the last
 * one is: a later level gets it after its delay, unless the certificate is renewed by then.
 *
 * A warning can wait for the morning. So an earlier level counts even while it is off duty, if its hours
 * begin before the last warning. Otherwise the night shift would get each warning at the end of the day. */
static bool leaves_warning_to_earlier_level(
                Holds *holds, const Incident *incident, const Check *check, const Alert *alert) {
        const Certificate *certificate = value_object(holds->value, RECORD_CERTIFICATE, check->id);
        const GPtrArray *others = holds_alerts_of(holds, check);
        const usec_t last = certificate ? MAX(certificate_last_warning(certificate), incident->since) : 0;

        FOREACH (const Alert, other, others)
                if (precedence_takes_expiring(holds->precedence, check, other, alert) &&
                                holds_hours_start(holds, other, holds->now) <= last)
                        return holds_wait_until(holds, usec_add(last, down_delay(check, alert)));
        return false;
}

/* 0: a DOWN that leaves now has not waited since the check went down. */
static usec_t waited_until(Holds *holds, const Incident *incident, const Alert *alert, const Wait *wait) {
        const usec_t down = incident->transition->when;
        const usec_t until = MAX(wait->due, holds_hours_start(holds, alert, holds->now));

        if (until > down)
                return until;
        return wait->delay > 0 && incident->ack_by ? down : 0; /* an acknowledgement may have held it */
}

static RuleOutcome decide_first(Holds *holds, const Question *q, RuleResult *details) {
        const Incident *incident = q->incident;

        details->hold = incident->kind == INCIDENT_UNPROBED
                                        ? holds_find_unprobed(holds, q->check, q->alert, incident->since)
                                        : holds_find(holds, q->check, q->alert, incident->since);
        details->wait = wait_find(holds, incident, q->check, q->alert, q->sent);
        details->waited_until = waited_until(holds, incident, q->alert, &details->wait);
        return find_reason(holds, details) == HOLD_NONE ? OUTCOME_NEWS : OUTCOME_NEWS_HELD;
}

RuleResult rules_plan_first(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent) {
        const Question question = { incident, check, alert, sent };
        RuleResult result = {};

        conclude(holds, &question, decide_first(holds, &question, &result), &result);
        return result;
}

static bool is_told(const Question *q) {
        return q->sent && q->sent->knows && !q->sent->repeat;
}

static bool needs_no_first_message(const Question *q) {
        return is_told(q) && !shared_must_move(q->incident, q->sent);
}

/* While the move to a new incident is held back, the old one still gets its reminders. */
static bool moves_now(Holds *holds, const Question *q) {
        return shared_must_move(q->incident, q->sent) &&
               decide_first(holds, q, &(RuleResult){}).action == RULE_SEND;
}

/* It is held back as a DOWN is. No reminder is sent meanwhile, because that would tell the silence early. */
static RuleOutcome decide_silence(
                Holds *holds, const Question *q, const Silence *silence, RuleResult *details) {
        details->hold = holds_find(holds, q->check, q->alert, silence->since);
        details->wait = wait_find_silence(holds, q->incident, q->check, q->alert, q->sent, silence);
        return find_reason(holds, details) == HOLD_NONE ? OUTCOME_SILENCE : OUTCOME_SILENCE_HELD;
}

/* A reminder names the latest findings too, so the earlier of the two messages is the next one. */
static RuleOutcome decide_still_down(Holds *holds, const Question *q, RuleResult *details) {
        RuleResult of_reminder = *details;
        const RuleOutcome reminder = decide_reminder(holds, q, &of_reminder);
        const RuleOutcome update = further_decide(holds, q->incident, q->check, q->alert, q->sent, details);

        if (update.action == RULE_SEND || reminder.message == RULE_NO_MESSAGE)
                return update;
        if (update.message != RULE_NO_MESSAGE && find_release(details) < find_release(&of_reminder))
                return update;
        *details = of_reminder;
        return reminder;
}

static RuleOutcome decide_outage(Holds *holds, const Question *q, RuleResult *details) {
        Silence silence;

        if (!is_told(q) || moves_now(holds, q))
                return decide_first(holds, q, details);
        if (silence_find(holds, q->incident, q->check, &silence) &&
                        silence_is_untold(holds->value, q->incident, &silence, q->sent))
                return decide_silence(holds, q, &silence, details);
        return decide_still_down(holds, q, details);
}

static RuleOutcome decide_certificate(Holds *holds, const Question *q, RuleResult *details) {
        const bool needs_correction = q->sent && q->sent->knows && q->sent->repeat;

        if (!needs_correction && leaves_warning_to_earlier_level(holds, q->incident, q->check, q->alert))
                return OUTCOME_LEFT_TO_EARLIER_LEVEL;
        /* The master that sent the warning may have had a slower clock than the one that found it due. */
        if (needs_no_first_message(q) &&
                        MAX(q->sent->down_at, q->incident->since) >= last_warning(holds, q->check))
                return OUTCOME_ALREADY_TOLD;
        return decide_first(holds, q, details);
}

static RuleOutcome decide_unprobed(Holds *holds, const Question *q, RuleResult *details) {
        if (needs_no_first_message(q))
                return OUTCOME_ALREADY_TOLD;
        if (wait_delays_cannot_probe(holds, q->incident, q->check, q->alert))
                return OUTCOME_LEFT_TO_EARLIER_LEVEL;
        return decide_first(holds, q, details);
}

static RuleOutcome decide_unstable(Holds *holds, const Question *q, RuleResult *details) {
        const CheckStatus *status = value_object(holds->value, RECORD_STATUS, q->check->id);

        assert(holds->master);

        if (needs_no_first_message(q))
                return OUTCOME_ALREADY_TOLD;
        if (!instability_is_for(holds, q->check, q->alert))
                return OUTCOME_LEFT_TO_EARLIER_LEVEL;
        if (instability_yields_to_outage(holds->value, q->check, q->alert))
                return OUTCOME_YIELDS_TO_OUTAGE;
        if (!status || !instability_has_lasted(holds, q->check, q->alert, status))
                return OUTCOME_NO_RECENT_FAILURE;

        details->hold.behind = instability_known_cause(holds, q->check, q->alert, q->sent, status);
        if (details->hold.behind) {
                details->hold.until = USEC_INFINITY;
                return OUTCOME_NEWS_HELD;
        }
        return decide_first(holds, q, details);
}

static bool has_working_earlier_level(const Holds *holds, const Alert *alert) {
        FOREACH (const Alert, other, holds->alerts)
                if (other->is_default && !other->disabled && other->after_usec < alert->after_usec &&
                                !alert_failure(holds->value, other, &(AlertFailure){}))
                        return true;
        return false;
}

static RuleOutcome decide_failing_alert(const Holds *holds, const Question *q) {
        if (is_told(q))
                return OUTCOME_ALREADY_TOLD;
        if (g_strcmp0(q->alert->id, q->incident->transition->check->id) == 0)
                return OUTCOME_ALERT_ITSELF_FAILS;
        if (!is_urgent_failure(holds, q->incident) && has_working_earlier_level(holds, q->alert))
                return OUTCOME_LEFT_TO_EARLIER_LEVEL;
        return OUTCOME_NEWS;
}

static bool concerns_customers(IncidentKind kind) {
        return kind == INCIDENT_OUTAGE || kind == INCIDENT_UNPROBED;
}

static RuleOutcome decide_open(Holds *holds, const Question *q, RuleResult *details) {
        if (q->alert->disabled)
                return OUTCOME_ALERT_DISABLED;
        if (q->alert->customer && !concerns_customers(q->incident->kind))
                return OUTCOME_NOT_FOR_CUSTOMERS;
        if (q->incident->kind != INCIDENT_ALERT) {
                /* In stored format 0, a check that is disabled keeps its outage. */
                if (!q->check || q->check->disabled)
                        return OUTCOME_CHECK_NOT_WATCHED;
                if (!holds_notifies(holds, q->alert, q->check))
                        return OUTCOME_ALERT_DOES_NOT_APPLY;
        }

        switch (q->incident->kind) {
        case INCIDENT_OUTAGE:
                return decide_outage(holds, q, details);
        case INCIDENT_CERTIFICATE:
                return decide_certificate(holds, q, details);
        case INCIDENT_UNPROBED:
                return decide_unprobed(holds, q, details);
        case INCIDENT_UNSTABLE:
                return decide_unstable(holds, q, details);
        case INCIDENT_ALERT:
                return decide_failing_alert(holds, q);
        }
        return (RuleOutcome){}; /* not reached; conclude() asserts that */
}

/* ---- an incident has ended ---- */

/* An alert with a delay or hours may have missed the earlier outages of the incident. alert may be NULL. */
static bool has_seen_one_outage(const Check *check, const Alert *alert, const IncidentAlert *sent) {
        return check && alert && !sent->again && down_may_wait(check, alert);
}

/* How long the check must have been up before RECOVERED is sent. alert and sent: NULL for the longest time
 * of any alert. */
static usec_t recovery_delay(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent) {
        const bool is_acknowledged = incident->ack_until > 0 && !(alert && alert->customer);

        if (incident->phase != INCIDENT_UP)
                return 0;
        if (incident->reopened && !has_seen_one_outage(check, alert, sent))
                return holds->timing->calm;
        if (is_acknowledged || (check && holds_period(holds, check, /* longer= */ 0)))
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
        usec_t on_duty = alert ? holds_end_hours_start(holds, alert, holds->now) : 0;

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

static RuleOutcome decide_late_down(Holds *holds, const Check *check, const Alert *alert) {
        if (alert->disabled || (check && !holds_notifies(holds, alert, check)))
                return OUTCOME_LATE_DOWN_UNWANTED;
        return OUTCOME_LATE_DOWN;
}

/* A RECOVERED that has waited must not be the last word about a check that is not up. */
static bool is_recovery_outdated(
                Holds *holds, const Incident *incident, const Check *check, const Alert *alert) {
        const usec_t up = incident->transition->when;
        const usec_t on_duty = holds_end_hours_start(holds, alert, holds->now);
        const CheckState state = present_state(holds->value, check);

        if (!is_past_outage(incident) || (on_duty <= up && holds->now < usec_add(up, LATE_USEC)))
                return false;
        if (state == CHECK_DOWN)
                return !holds_notifies(holds, alert, check) ||
                       holds_hours_start(holds, alert, holds->now) == USEC_INFINITY; /* no DOWN follows */
        return state == CHECK_UNKNOWN;
}

/* The check may watch another customer's target by now, so its recovery is not that of this customer's. */
static bool has_left_customer(const Question *q) {
        return q->alert->customer && q->sent->opening && q->check && !alert_applies(q->alert, q->check);
}

/* For an enabled alert that awaits the end. */
static RuleOutcome decide_last(Holds *holds, const Question *q, RuleResult *details) {
        const Incident *incident = q->incident;
        const usec_t delay = recovery_delay(holds, incident, q->check, q->alert, q->sent);

        details->wait.due = holds_wait_end(holds, incident_up_since(incident), delay);
        if (holds->now < details->wait.due)
                return OUTCOME_END_AWAITS_CALM;
        if (incident->kind == INCIDENT_UNSTABLE && q->check &&
                        instability_yields_to_outage(holds->value, q->check, q->alert))
                return OUTCOME_YIELDS_TO_OUTAGE;
        if (is_recovery_outdated(holds, incident, q->check, q->alert))
                return OUTCOME_RECOVERY_OUTDATED;
        if (incident->phase == INCIDENT_CLOSED || has_left_customer(q))
                return OUTCOME_CLOSED;
        details->held_until = held_until(holds, incident, q->check, q->alert, q->sent);
        return OUTCOME_ENDED;
}

/* An alert that is disabled only for a moment, as for an edit, must not lose the end of its DOWN. */
static bool keeps_end(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent) {
        const usec_t on_duty = holds_end_hours_start(holds, alert, holds->now);
        const usec_t up = incident_up_since(incident);
        const usec_t wait = recovery_delay(holds, incident, check, alert, sent);

        if (on_duty > up && on_duty != USEC_INFINITY &&
                        holds_wait_until(holds, usec_add(on_duty, holds->timing->grace)))
                return true;
        /* The check is down again, and its RECOVERED would be false by now. */
        if (is_past_outage(incident) && present_state(holds->value, check) == CHECK_DOWN)
                return false;
        return holds_wait_out(holds, up, wait + holds->timing->grace);
}

static RuleOutcome decide_ended(Holds *holds, const Question *q, RuleResult *details) {
        const Notice *down;

        if (q->sent && incident_needs_late_down(q->incident, q->sent))
                return decide_late_down(holds, q->check, q->alert);
        if (!q->sent || !q->sent->knows)
                return OUTCOME_NO_END_NEEDED;
        if (q->incident->is_inherited)
                return OUTCOME_END_AWAITS_STATE;
        if (q->alert->disabled && keeps_end(holds, q->incident, q->check, q->alert, q->sent))
                return OUTCOME_END_AWAITS_ENABLING;
        if (q->alert->disabled)
                return OUTCOME_STAYED_DISABLED;

        down = value_object(holds->value, RECORD_NOTICE, q->sent->notice_id);
        /* The reminder of another check may have opened a shared incident. */
        if (down && !notice_may_be_known(down) && !q->sent->shared)
                return OUTCOME_NEVER_RECEIVED;
        return decide_last(holds, q, details);
}

/* ---- any incident ---- */

/* The end of an incident does not wait for hours that never begin again. */
static bool waits_for_hours(Holds *holds, const Incident *incident, const Alert *alert) {
        if (is_urgent_failure(holds, incident) || !holds_is_off_duty(holds, alert))
                return false;
        return incident->phase == INCIDENT_OPEN ||
               (holds_end_awaits_hours(holds, alert) &&
                               holds_end_hours_start(holds, alert, holds->now) != USEC_INFINITY);
}

RuleResult rules_forecast(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent) {
        const Question question = { incident, check, alert, sent };
        RuleResult result = { .reason = HOLD_NONE };

        if (incident->phase == INCIDENT_OPEN)
                conclude(holds, &question, decide_open(holds, &question, &result), &result);
        else
                conclude(holds, &question, decide_ended(holds, &question, &result), &result);
        if (result.action == RULE_SEND && waits_for_hours(holds, incident, alert))
                conclude(holds, &question, OUTCOME_OUTSIDE_HOURS, &result);
        return result;
}

RuleResult rules_apply(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent) {
        const RuleResult result = rules_forecast(holds, incident, check, alert, sent);

        holds_wake_at(holds, result.wait.due);
        return result;
}

bool rules_acknowledges(
                Holds *holds, const Incident *incident, const Alert *alert, const IncidentAlert *sent) {
        if (!sent || !sent->ack_begun || alert->disabled || alert->customer)
                return false;
        if (!text_is_set(alert->hours))
                return true;
        return sent->knows && incident->phase == INCIDENT_OPEN &&
               incident_acknowledged_until(incident) > 0 && !holds_is_off_duty(holds, alert);
}

bool rules_is_over(Holds *holds, const Incident *incident) {
        if (incident->phase == INCIDENT_OPEN || incident_is_known(incident) ||
                        incident_needs_late_down(incident, /* sent= */ NULL) ||
                        spacing_needs(holds, incident) || shared_awaits_moved(holds->value, incident))
                return false;
        return incident->phase != INCIDENT_UP ||
               !holds_wait_out(holds, incident_up_since(incident), holds->timing->calm);
}
