/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/incidents.h"

#include <string.h>

#include "alerts/account.h"
#include "alerts/alerts.h"
#include "alerts/instability.h"
#include "alerts/missed-beats.h"
#include "alerts/replaced.h"
#include "alerts/rules.h"
#include "alerts/silence.h"
#include "alerts/stand-ins.h"
#include "base/limits.h"
#include "base/text.h"
#include "cluster/customers.h"
#include "cluster/each-host.h"
#include "cluster/voters.h"
#include "model/answer-reason.h"
#include "model/beat.h"
#include "model/reason.h"
#include "model/stored-reasons.h"
#include "model/to-phrase.h"

Check *check_for_message(const Check *check) {
        static const char *const shown[] = { "id", "name", "type", "interval", "timeout", "expect_status",
                "body_match", "alert_ids", "suppress_alert_ids" };
        g_autofree char *target = check_target_masked(check);
        Check *copy = check_new();

        for (size_t i = 0; i < G_N_ELEMENTS(shown); i++)
                object_copy_field(object_field(&check_type, shown[i]), copy, check);
        copy->target = text_clean(target, TARGET_MAX_BYTES);
        return copy;
}

Transition *transition_from_status(const Value *value, const Check *check, const CheckStatus *status) {
        Transition *transition = transition_copy(&(Transition){
                        .to = status->state,
                        .number = status->transitions,
                        .total = check_voters(value, check).n,
                        .ok = status->ok,
                        .not_ok = status->not_ok,
                        .detail = status->detail,
                        .reasons = status->reasons,
                        .reason_kind = status->reason_kind,
                        .node_id = status->decided_by,
                        .term = status->decided_term,
                        .when = status->since,
        });

        transition->check = check_for_message(check);
        return transition;
}

static char *voter_names(const Value *value, const Check *check) {
        g_autoptr(GPtrArray) peers = value_in_order(value, RECORD_PEER);
        g_autoptr(GString) names = g_string_new(NULL);
        const Reachers *reach = check_reach(value, check);
        const uint64_t failed = reach ? failed_hosts(value, reach) : 0;
        const Voters voters = failed != 0 ? voters_of_mask(failed) : check_voters(value, check);

        FOREACH (const Peer, peer, peers)
                if (voters_include(voters, value_voter_rank(value, peer->node_id)))
                        g_string_append_printf(names, "%s%s", names->len > 0 ? ", " : "", peer_name(peer));
        return text_clean(names->str, NAME_MAX_BYTES);
}

void check_name_nodes(const Value *value, const Check *check, NoticeItem *item) {
        if (!check)
                return;
        if (check->type == CHECK_UNIT || check->type == CHECK_EXEC)
                item->host = voter_names(value, check);
        else if ((item->event == NOTICE_DOWN || item->event == NOTICE_CANNOT_PROBE) &&
                        check_voters(value, check).n == 1)
                item->voter = voter_names(value, check);
}

static void set_text(char **member, const char *text) {
        g_free(*member);
        *member = g_strdup(text);
}

/* The end of an outage replaces the transition that a queued DOWN needs. */
static PastDown *keep_down(Incident *incident) {
        const Transition *down = incident->transition;
        g_autoptr(GPtrArray) reasons = NULL;
        bool is_needed = false;
        PastDown *past;

        FOREACH (IncidentAlert, sent, incident->alerts) {
                sent->queued = sent->queued && (!sent->knows || sent->repeat); /* stored, but sent */
                is_needed = is_needed || sent->queued;
        }
        if (!is_needed)
                return NULL;
        past = past_down_copy(&(PastDown){
                        .number = down->number, .when = transition_began(down), .not_ok = down->not_ok });
        reasons = transition_reasons(down);
        stored_reasons_set(stored_reasons_of(&past_down_type, past), reasons,
                        down->reason_kind ? LEVEL_2_1 : LEVEL_MIN);
        return past;
}

static void set_phase(
                Incident *incident, IncidentPhase phase, const Transition *transition, const Check *check) {
        Transition next = *transition;
        _cleanup_(transition_freep) Transition *old = incident->transition;

        if (incident->kind == INCIDENT_OUTAGE && phase != INCIDENT_OPEN)
                account_close(incident, transition);
        next.check = NULL;
        (void) past_down_free(incident->past_down);
        incident->past_down = phase == INCIDENT_OPEN ? NULL : keep_down(incident);
        incident->phase = phase;
        incident->resumed = 0;
        incident->transition = transition_copy(&next);
        incident->transition->check = check_for_message(check ?: old->check);
}

/* The result must fit the ID of a record. And the ID of an alert may be its name: alerts/anonymous.h. */
static char *make_id(const char *subject_id, IncidentKind kind, uint64_t number) {
        g_autofree char *hash = NULL;

        if (strlen(subject_id) > NAME_MAX_BYTES / 2 || kind == INCIDENT_ALERT)
                subject_id = hash = g_compute_checksum_for_string(G_CHECKSUM_SHA256, subject_id, -1);
        return g_strdup_printf("%s%s-%" G_GUINT64_FORMAT, subject_id, incident_kind_to_phrase(kind), number);
}

static Incident *open_incident(const Value *value, IncidentKind kind, const Check *check,
                const Transition *transition, uint64_t number) {
        Incident *incident = incident_new();

        /* An earlier incident with that number may still wait for its last message. */
        do {
                g_free(incident->id);
                incident->id = make_id(check->id, kind, number++);
        } while (value_find(value, RECORD_INCIDENT, incident->id));
        incident->kind = kind;
        incident->since = transition_began(transition);
        if (kind == INCIDENT_OUTAGE)
                account_open(incident, value, transition);
        set_phase(incident, INCIDENT_OPEN, transition, check);
        return incident;
}

/* ---- outages ---- */

static void set_state(CheckStatus *status, const Transition *transition) {
        if (status->state == CHECK_DOWN)
                status->down_end = transition->when;
        status->state = transition->to;
        status->since = transition_began(transition);
        status->transitions = transition->number;
        status->was_known = true;
        status->ok = transition->ok;
        status->not_ok = transition->not_ok;
        status->decided_term = transition->term;
        set_text(&status->detail, transition->detail);
        object_copy_field(object_field(&check_status_type, "reasons"), status,
                        &(CheckStatus){ .reasons = transition->reasons });
        set_text(&status->reason_kind, transition->reason_kind);
        set_text(&status->decided_by, transition->node_id);
}

static void count_outage(Incident *incident, const Transition *down) {
        if (!incident_is_counted(incident))
                return;
        incident->outages = MAX(incident->outages, 1) + 1;
        incident->time_up = usec_add(
                        incident->time_up, usec_sub(transition_began(down), incident->transition->when));
        incident->counted = down->number;
}

/* An alert with hours does not count. Otherwise it would join all outages of a night, for all alerts. Nor
 * does a disabled one, or a customer's. */
static bool awaits_recovered(const Value *value, const Incident *incident) {
        FOREACH (const IncidentAlert, sent, incident->alerts) {
                const Alert *alert = value_object(value, RECORD_ALERT, sent->alert_id);

                if ((sent->knows || incident_needs_late_down(incident, sent)) &&
                                !(alert && (alert_may_miss_end(alert) || alert->disabled)))
                        return true;
        }
        return false;
}

static bool was_sent_recovered(const Value *value, const Incident *incident) {
        FOREACH (const IncidentAlert, sent, incident->alerts)
                if (sent->again && !entry_is_of_customer(value, sent))
                        return true;
        return false;
}

/* Work rarely fits its window to the second. A script ends the window while the service is still starting,
 * and a service comes up some time after its dependency. That counts as down, but it is still the planned
 * work, unless it has lasted as long as DOWN is held after a window, or an alert was told of it. Time
 * outside a window that was not observed was not planned either. */
static bool was_planned(const Value *value, const Incident *incident, const RuleTiming *timing) {
        const Account *account = incident_account(incident);
        const usec_t unobserved = incident->unwatched ? incident->unwatched->total : 0;

        if (!account || account->planned == 0)
                return false;
        return usec_add(usec_sub(account->down, account->unconfirmed), unobserved) <
               (was_sent_recovered(value, incident) ? USEC_PER_SEC : timing->grace);
}

/* A new incident would send the waiting RECOVERED of the old one, for a check that is down. Planned work is
 * no sign of flapping, so the next outage is a first one, with its own start and cause. */
static bool continues(const Value *value, const Incident *incident, const RuleTiming *timing,
                const Transition *down) {
        if (awaits_recovered(value, incident))
                return true;
        return !was_planned(value, incident, timing) &&
               usec_sub(transition_began(down), incident_up_since(incident)) < timing->calm;
}

/* A user who has seen the recovery no longer looks after the check, so a ladder must be free to climb. */
static bool hides_next_outage(const Value *value, const Incident *incident, const Check *check) {
        g_autoptr(GPtrArray) all = NULL, alerts = NULL;

        if (incident->ack_until == 0 || awaits_recovered(value, incident))
                return false;
        all = value_in_order(value, RECORD_ALERT);
        alerts = alerts_or_stand_ins(value, check, all);
        FOREACH (const Alert, alert, alerts)
                if (!alert->customer && down_may_wait(check, alert))
                        return true;
        return false;
}

bool incident_acknowledges_relapse(Holds *holds, const Incident *incident, const Check *check) {
        const Transition relapse = { .when = holds->now };

        if (incident->phase != INCIDENT_UP || !holds_wait_until(holds, incident->ack_until))
                return false;
        holds_wake_at(holds, usec_add(incident_up_since(incident), holds->timing->calm));
        return continues(holds->value, incident, holds->timing, &relapse) &&
               !hides_next_outage(holds->value, incident, check);
}

/* Whether an incident that reopens is a new outage for people, because they were told of its end. If no
 * alert had its DOWN, a desktop may have shown it. The check must then have been up for as long as a
 * RECOVERED would have waited. */
static bool is_new_outage(const Value *value, const Incident *incident, const RuleTiming *timing,
                const Transition *down) {
        const usec_t up_for = usec_sub(transition_began(down), incident_up_since(incident));

        if (awaits_recovered(value, incident))
                return false;
        if (was_sent_recovered(value, incident))
                return true;
        return !incident->reopened && (incident->ack_until == 0 || up_for >= timing->grace);
}

/* patience: from date_silence() */
static void went_down(const Value *value, const RuleTiming *timing, const Check *check,
                const Transition *transition, usec_t patience, CheckStatus *status, Delta *delta) {
        const Incident *last = value_incident(value, check->id);
        Incident *incident = last && last->phase == INCIDENT_UP ? incident_copy(last) : NULL;

        if (incident && continues(value, incident, timing, transition)) {
                if (hides_next_outage(value, incident, check))
                        incident_end_acknowledgement(incident);
                if (is_new_outage(value, incident, timing, transition)) {
                        incident->restart = transition->number;
                        incident->old_ack = incident->ack_until;
                }
                account_open(incident, value, transition);
                wait_restart(value, incident);
                count_outage(incident, transition);
                set_phase(incident, INCIDENT_OPEN, transition, check);
                incident->reopened = true;
                FOREACH (IncidentAlert, sent, incident->alerts) {
                        sent->maintenance = false;
                        set_text(&sent->behind, NULL);
                }
        } else {
                if (incident) {
                        incident->phase = INCIDENT_RECOVERED;
                        delta_put_object(delta, RECORD_INCIDENT, incident);
                }
                /* Services close an incident by its ID. A count would begin again after a restore or a
                 * recovery, and the time does not. */
                incident = open_incident(
                                value, INCIDENT_OUTAGE, check, transition, transition->when / USEC_PER_MSEC);
                set_text(&status->incident, incident->id);
        }
        incident->account->ladder_from = usec_add(incident->account->ladder_from, patience);
        delta_put_object(delta, RECORD_INCIDENT, incident);
}

static char **alerts_for_up(const Value *value, const Check *check) {
        g_autoptr(GStrvBuilder) ids = g_strv_builder_new();
        size_t n;
        Record *const *alerts = value_slice(value, RECORD_ALERT, &n);

        for (size_t i = 0; i < n; i++) {
                const Alert *alert = alerts[i]->object;

                if (alert_applies(alert, check) && !alert_is_per_incident(alert) && alert->after_usec == 0 &&
                                !alert->customer)
                        g_strv_builder_add(ids, alert->id);
        }
        return g_strv_builder_end(ids);
}

static void came_up(const Value *value, const Check *check, const Transition *transition,
                CheckStatus *status, Delta *delta) {
        const Incident *last = value_incident(value, check->id);

        if (last && last->phase == INCIDENT_OPEN) {
                Incident *incident = incident_copy(last);

                set_phase(incident, INCIDENT_UP, transition, check);
                silence_close(incident, transition->when);
                delta_put_object(delta, RECORD_INCIDENT, incident);
        } else if (!status->was_known) {
                g_strfreev(status->up_alerts);
                status->up_alerts = alerts_for_up(value, check);
                status->first_up = *status->up_alerts ? transition->when : 0;
        }
}

/* An outage does not begin before the previous state. If it is found just after a gap, the moment between
 * the two was not seen up. */
static void limit_lead(Transition *down, const CheckStatus *old) {
        const usec_t gap_end = down->skipped.to;

        if (down->lead == 0)
                return;
        if (gap_end <= down->when && transition_began(down) < usec_add(gap_end, HISTORY_BLIND_MIN_USEC)) {
                down->cut_lead = down->skipped.was_step ? usec_sub(gap_end, transition_began(down)) : 0;
                down->lead = down->when - gap_end;
        }
        if (old && old->since <= down->when)
                down->lead = MIN(down->lead, down->when - old->since);
}

/* The outage of a silent server begins when its report was due. Returns the time that this adds. It counts
 * for no delay, or the deadline would wake several levels together. */
static usec_t date_silence(
                const Value *value, const Check *check, Transition *down, const CheckStatus *old) {
        Transition dated = *down;
        usec_t added;

        dated.lead = usec_add(down->lead, silence_lead(value, check, down));
        limit_lead(&dated, old);
        added = usec_sub(dated.lead, down->lead);
        down->lead += added;
        return added;
}

static bool add_transition(
                const Value *value, const RuleTiming *timing, Transition *transition, Delta *delta) {
        const Check *check = value_object(value, RECORD_CHECK, transition->check->id);
        const CheckStatus *old = value_object(value, RECORD_STATUS, transition->check->id);
        CheckStatus *status;

        if (!check || check_probes_differently(check, transition->check) ||
                        transition->from == transition->to ||
                        transition->from != (old ? old->state : CHECK_UNKNOWN))
                return false;

        status = check_status_copy(old) ?: check_status_new();
        set_text(&status->check_id, check->id);
        transition->number = status->transitions + 1;
        limit_lead(transition, old);
        if (transition->to == CHECK_DOWN) {
                const usec_t patience = date_silence(value, check, transition, old);

                went_down(value, timing, check, transition, patience, status, delta);
        } else
                came_up(value, check, transition, status, delta);
        set_state(status, transition);
        delta_put_object(delta, RECORD_STATUS, status);
        return true;
}

Delta *incidents_on_transitions(const Value *value, Transition *const *transitions, size_t n,
                const void *rule_timing, size_t *ret_n) {
        _cleanup_(delta_freep) Delta *delta = delta_new();
        g_autoptr(GHashTable) taken = g_hash_table_new(g_str_hash, g_str_equal);
        size_t i;

        for (i = 0; i < n && delta->ops->len < TRANSITION_OPS_MAX; i++) {
                Transition *transition = transitions[i];

                transition->number = 0;
                if (!g_hash_table_contains(taken, transition->check->id) &&
                                add_transition(value, rule_timing, transition, delta))
                        (void) g_hash_table_add(taken, transition->check->id);
        }
        if (ret_n)
                *ret_n = i;
        return delta_is_empty(delta) ? NULL : TAKE_PTR(delta);
}

/* No node will vote again, so a RECOVERED that needs votes becomes UNWATCHED. The outage keeps its end. */
static void end_recovery(Holds *holds, Incident *incident, const Check *check) {
        if (!rules_recovery_needs_votes(holds, incident, check)) {
                incident->phase = INCIDENT_RECOVERED;
                return;
        }
        incident->phase = INCIDENT_CLOSED;
        incident->transition->to = CHECK_UNKNOWN;
}

static void stop_watching(
                Holds *before, const CheckStatus *old, bool is_removed, const Transition *by, Delta *delta) {
        const Check *check = value_object(before->value, RECORD_CHECK, old->check_id);
        Incident *incident = incident_copy(value_incident(before->value, old->check_id));
        Transition transition = *by;

        transition.skipped = before->skipped;
        transition.from = old->state;
        transition.number = old->transitions + 1;
        if (!is_removed) {
                CheckStatus *status = check_status_copy(old);

                set_state(status, &transition);
                instability_clear(status);
                delta_put_object(delta, RECORD_STATUS, status);
        }
        if (!incident)
                return;

        transition.total = incident->transition->total;
        /* Readers take more failures than passes for an outage, but one host of many is an outage too. */
        transition.ok = old->state == CHECK_DOWN && old->ok >= old->not_ok ? 0 : old->ok;
        transition.not_ok = old->not_ok;
        transition.detail = old->detail;
        transition.reasons = old->reasons;
        transition.reason_kind = old->reason_kind;
        if (incident->phase == INCIDENT_OPEN)
                set_phase(incident, INCIDENT_CLOSED, &transition, check);
        else if (incident->phase == INCIDENT_UP)
                end_recovery(before, incident, check);
        delta_put_object(delta, RECORD_INCIDENT, incident);
}

/* Until its first beat is due, a check gets no votes. So no round would end its outage. */
static bool awaits_first_beat(const Value *before, const Value *after, const Check *check, usec_t now) {
        const Check *old = value_object(before, RECORD_CHECK, check->id);
        const Beat *beat = value_object(after, RECORD_BEAT, check->id);
        _cleanup_(calendar_freep) Calendar *calendar = NULL;

        if (!beat || beat->number > 0 || !old || !check_probes_differently(old, check))
                return false;
        calendar = beat_calendar_new(check);
        return now <= usec_add(beat_expected(check, calendar, beat->at), beat_allowance(check, beat));
}

/* The mark says nothing about a new target. The next pass closes its incident. */
static void unmark_new_target(const Value *before, const Check *check, Delta *delta) {
        const Check *old = value_object(before, RECORD_CHECK, check->id);
        const CheckStatus *marked = value_object(before, RECORD_STATUS, check->id);
        CheckStatus *status;

        if (!old || !marked || marked->instability == INSTABILITY_NONE ||
                        g_strcmp0(old->target, check->target) == 0)
                return;
        status = check_status_copy(marked);
        instability_clear(status);
        delta_put_object(delta, RECORD_STATUS, status);
}

void incidents_on_change(const Value *before, const Value *after, const Transition *by, Delta *delta) {
        _cleanup_(delta_freep) Delta *changed = delta_between(before, after);
        _cleanup_(holds_freep) Holds *holds = NULL;

        FOREACH (const DeltaOp, op, changed->ops) {
                const Check *check = op->record ? op->record->object : NULL;
                const CheckStatus *status;

                if (op->kind == RECORD_CHECK && check && !check->disabled)
                        unmark_new_target(before, check, delta);
                if (op->kind != RECORD_CHECK ||
                                (check && !check->disabled &&
                                                !awaits_first_beat(before, after, check, by->when)))
                        continue;
                status = value_object(before, RECORD_STATUS, op->id);
                /* Only whether a RECOVERED waits matters, not for how long. */
                holds = holds ?: holds_new(before, &rule_timing_default, /* master= */ NULL, by->when);
                if (status && status->state != CHECK_UNKNOWN)
                        stop_watching(holds, status, !op->record, by, delta);
                if (!op->record && value_find(after, RECORD_STATUS, op->id))
                        delta_delete(delta, RECORD_STATUS, op->id);
        }
}

void incidents_on_gap(Holds *holds, usec_t end, Delta *delta) {
        size_t n;
        Record *const *records = value_slice(holds->value, RECORD_INCIDENT, &n);

        for (size_t i = 0; end > 0 && i < n && delta->ops->len < TRANSITION_OPS_MAX; i++) {
                const Incident *old = records[i]->object;
                const bool is_resumed = old->phase == INCIDENT_UP &&
                                        incident_is_known_to_provider(holds->value, old) &&
                                        incident_up_since(old) < end && holds_has_happened(holds, end);
                Incident *incident;

                if (!is_resumed)
                        continue;
                incident = incident_copy(old);
                incident->resumed = end;
                delta_put_object(delta, RECORD_INCIDENT, incident);
        }
}

/* ---- other incidents ---- */

/* Puts a copy of the incident in another phase. */
static void put_as(const Incident *old, IncidentPhase phase, usec_t expires, const Transition *by,
                Delta *delta) {
        Incident *incident = incident_copy(old);

        set_phase(incident, phase, by, /* check= */ NULL);
        incident->expires = expires;
        FOREACH (IncidentAlert, sent, incident->alerts)
                sent->repeat = phase == INCIDENT_OPEN; /* the certificate has another end */
        delta_put_object(delta, RECORD_INCIDENT, incident);
}

#define FIRST_WARNING_DAYS 14

/* ACME clients renew when a third of the lifetime is left. So the warnings begin in the last fifth. */
static usec_t warning_due(const Certificate *certificate, usec_t days_left) {
        const usec_t day =
                        MIN(USEC_PER_DAY, (certificate->lifetime ?: USEC_INFINITY) / 5 / FIRST_WARNING_DAYS);

        return usec_sub(certificate->expires, days_left * day);
}

usec_t certificate_first_warning(const Certificate *certificate) {
        return warning_due(certificate, FIRST_WARNING_DAYS);
}

usec_t certificate_last_warning(const Certificate *certificate) {
        return warning_due(certificate, 1);
}

usec_t certificate_warning(Holds *holds, const Certificate *certificate) {
        static const usec_t days[] = { 1, 3, 7, FIRST_WARNING_DAYS };

        for (size_t i = 0; certificate && i < G_N_ELEMENTS(days); i++) {
                const usec_t due = warning_due(certificate, days[i]);

                if (!holds_wait_until(holds, due))
                        return due;
        }
        return 0;
}

/* Takes the incidents that it handles out of `open`. */
static void update_certificates(Holds *holds, GHashTable *open, const Transition *by, Delta *delta) {
        size_t n;
        Record *const *records = value_slice(holds->value, RECORD_CERTIFICATE, &n);

        for (size_t i = 0; i < n; i++) {
                usec_t expires = ((const Certificate *) records[i]->object)->expires;
                const Incident *old = g_hash_table_lookup(open, records[i]->id);
                const Check *check;

                if (!old && certificate_warning(holds, records[i]->object) == 0)
                        continue;
                check = value_object(holds->value, RECORD_CHECK, records[i]->id);
                if (!check || check->disabled)
                        continue;
                (void) g_hash_table_remove(open, check->id);
                if (delta->ops->len >= TRANSITION_OPS_MAX)
                        continue;
                if (!old) {
                        Incident *incident = open_incident(holds->value, INCIDENT_CERTIFICATE, check, by,
                                        expires / USEC_PER_SEC);

                        incident->expires = expires;
                        delta_put_object(delta, RECORD_INCIDENT, incident);
                } else if (expires != old->expires) {
                        const bool is_renewed = expires > old->expires &&
                                                certificate_warning(holds, records[i]->object) == 0;

                        put_as(old, is_renewed ? INCIDENT_RECOVERED : INCIDENT_OPEN, expires, by, delta);
                }
        }
}

/* A dead uplink of the only node is not the alert's fault. ALERT FAILING could not leave either, and would
 * arrive seconds before ALERT WORKING. So the alert gets another attempt once the uplink is back. */
static bool is_fault_of_uplink(const Holds *holds, const AlertFailure *failure) {
        const bool was_offline = holds->master->offline.from <= failure->at &&
                                 failure->at < holds->master->offline.to;

        return failure->is_retrying && (holds->master->lacks_uplink || was_offline);
}

/* The detail is the whole answer. */
static void explain_failure(const Holds *holds, const Alert *alert, const AlertFailure *failure,
                Transition *transition) {
        g_autoptr(GPtrArray) reasons = reasons_new();
        Reason *reason = answer_reason(alert, failure->answer, failure->reason);

        set_text(&reason->text, failure->answer);
        g_ptr_array_add(reasons, reason);
        transition_set_reasons(transition, text_is_set(failure->answer) ? reasons : NULL,
                        value_level(holds->value));
}

/* Notifications about alerts open no incident, or two alerts could report each other without end. And an
 * incident lasts until the alert has caught up, or each late notification could open another. */
static void update_alerts(Holds *holds, GHashTable *open, const Transition *by, Delta *delta) {
        usec_t patience = holds->timing->alert_failing;

        FOREACH (const Alert, alert, holds->alerts) {
                const Incident *old = g_hash_table_lookup(open, alert->id);
                AlertFailure failure;
                bool fails;

                if (alert->disabled)
                        continue;
                (void) g_hash_table_remove(open, alert->id);
                fails = alert_failure(holds->value, alert, &failure);
                if (old) {
                        bool is_late = failure.pending_since > 0 &&
                                       failure.pending_since + patience <= holds->now;

                        if (!fails && !failure.is_retrying && !is_late)
                                put_as(old, INCIDENT_RECOVERED, /* expires= */ 0, by, delta);
                } else if (failure.checks_since > 0 && !is_fault_of_uplink(holds, &failure) &&
                                !holds_wait_until(holds, usec_add(failure.checks_since, patience))) {
                        const Check subject = { .id = alert->id, .name = alert->name };
                        Incident *incident = open_incident(holds->value, INCIDENT_ALERT, &subject, by,
                                        failure.checks_since / USEC_PER_SEC);

                        incident->since = failure.checks_since;
                        explain_failure(holds, alert, &failure, incident->transition);
                        delta_put_object(delta, RECORD_INCIDENT, incident);
                }
        }
}

static usec_t unprobed_due(const Holds *holds, const Unprobed *unprobed) {
        const Check *check = unprobed->check;
        const bool is_down = unprobed->is_down; /* its ladder stands still */
        const usec_t wait = MAX(holds->timing->cannot_probe, is_down ? 0 : 2 * check_interval(check));

        return usec_add(usec_sub(holds->now, unprobed->duration), wait + unprobed->to_decide);
}

/* The check that is due next waits for those that follow closely, so that one message names them all. */
static usec_t unprobed_due_together(const Holds *holds, const GArray *list, GHashTable *open) {
        usec_t first = USEC_INFINITY, last = 0;

        for (unsigned i = 0; i < list->len; i++) {
                const Unprobed *unprobed = &g_array_index(list, Unprobed, i);

                if (!g_hash_table_contains(open, unprobed->check->id))
                        first = MIN(first, unprobed_due(holds, unprobed));
        }
        for (unsigned i = 0; i < list->len; i++) {
                const usec_t due = unprobed_due(holds, &g_array_index(list, Unprobed, i));

                if (due <= usec_add(first, rule_timing_spread(holds->timing)))
                        last = MAX(last, due);
        }
        return last;
}

void transition_explain_unprobed(const Holds *holds, const Check *check, Transition *transition) {
        g_autoptr(GPtrArray) reasons =
                        verdict_unprobed_reasons(holds->master->verdict, check->id, holds->master->boottime);

        transition_set_reasons(transition, reasons, value_level(holds->value));
}

/* Every check that has had no verdict for long is reported, whatever the reason. A single failed attempt is
 * not, even if the interval is long. */
static void open_unprobed(Holds *holds, GHashTable *open, const Transition *by, Delta *delta) {
        g_autoptr(GArray) list = verdict_unprobed(holds->master->verdict, holds->master->boottime);
        const usec_t together = unprobed_due_together(holds, list, open);

        for (unsigned i = 0; i < list->len && delta->ops->len < TRANSITION_OPS_MAX; i++) {
                const Unprobed *unprobed = &g_array_index(list, Unprobed, i);
                const Check *check = unprobed->check;
                usec_t since = usec_sub(holds->now, unprobed->duration);
                Incident *incident;

                if (g_hash_table_contains(open, check->id) ||
                                holds_wait_until(holds, MAX(unprobed_due(holds, unprobed), together)) ||
                                !holds_lacks_verdict(holds, check) || missed_beat_is_harmless(holds, check))
                        continue;
                incident = open_incident(holds->value, INCIDENT_UNPROBED, check, by, since / USEC_PER_SEC);
                incident->since = since;
                transition_explain_unprobed(holds, check, incident->transition);
                delta_put_object(delta, RECORD_INCIDENT, incident);
        }
}

/* In a mass outage, thousands of checks lack a verdict during their rounds. They are not worth a list. */
static bool may_open_unprobed(Holds *holds) {
        const usec_t longest = verdict_longest_unprobed(holds->master->verdict, holds->master->boottime);

        return longest > 0 && !holds_wait_until(holds, usec_add(usec_sub(holds->now, longest),
                                                                       holds->timing->cannot_probe));
}

static void update_unprobed(Holds *holds, GHashTable *open, const Transition *by, Delta *delta) {
        GHashTableIter iter;
        Incident *incident;

        if (may_open_unprobed(holds))
                open_unprobed(holds, open, by, delta);

        g_hash_table_iter_init(&iter, open);
        while (g_hash_table_iter_next(&iter, NULL, (void **) &incident)) {
                const Check *check =
                                value_object(holds->value, RECORD_CHECK, incident->transition->check->id);

                if (!check || check->disabled)
                        continue;
                g_hash_table_iter_remove(&iter);
                if (delta->ops->len < TRANSITION_OPS_MAX && holds_is_confirmed(holds, check, /* since= */ 0))
                        put_as(incident, INCIDENT_RECOVERED, /* expires= */ 0, by, delta);
        }
}

/* STABLE may still wait for a pause, hours or an outage when the next mark begins, and would then be false.
 * So that incident reopens. ended: NULL if no alert waits for STABLE. */
static void begin_mark(Holds *holds, const Check *check, const Incident *ended, const Transition *by,
                CheckStatus *status, Delta *delta) {
        Incident *incident = ended ? incident_copy(ended)
                                   : open_incident(holds->value, INCIDENT_UNSTABLE, check, by,
                                                     by->when / USEC_PER_SEC);
        g_autofree char *reason =
                        verdict_unstable_reason(holds->master->verdict, check->id, holds->master->boottime);

        set_phase(incident, INCIDENT_OPEN, by, check);
        incident->since = status->unstable_since;
        transition_set_text(incident->transition, reason, value_level(holds->value));
        set_text(&status->unstable_incident, incident->id);
        delta_put_object(delta, RECORD_INCIDENT, incident);
}

static void end_mark(const Incident *open, usec_t last_failure, const Transition *by, Delta *delta) {
        Transition end = *by;

        end.lead = usec_sub(by->when, last_failure);
        put_as(open, INCIDENT_RECOVERED, /* expires= */ 0, &end, delta);
}

/* If the mark was turned off, its incident stays in `open`, and is closed without STABLE. */
static void update_mark(Holds *holds, const Check *check, const CheckStatus *committed, GHashTable *open,
                GHashTable *ended, const Transition *by, Delta *delta) {
        const Mark mark = instability_next(holds, check, committed);
        const Incident *old = g_hash_table_lookup(open, check->id);
        const bool has_incident = old && g_strcmp0(old->id, committed->unstable_incident) == 0;
        /* A transition that is being committed writes the same record, and goes first. */
        const bool must_wait = verdict_is_proposed(holds->master->verdict, check->id) ||
                               delta->ops->len >= TRANSITION_OPS_MAX;
        CheckStatus *status;

        if (has_incident && (check_can_be_unstable(check) || must_wait))
                (void) g_hash_table_remove(open, check->id);
        if (!instability_differs(&mark, committed) || must_wait)
                return;

        status = check_status_copy(committed);
        if (mark.instability == INSTABILITY_NONE)
                instability_clear(status);
        status->instability = mark.instability;
        status->unstable_since = mark.since;
        status->unstable_until = mark.until;
        if (committed->instability == INSTABILITY_NONE)
                begin_mark(holds, check, g_hash_table_lookup(ended, check->id), by, status, delta);
        else if (mark.instability == INSTABILITY_NONE && has_incident && check_can_be_unstable(check))
                end_mark(old, mark.until, by, delta);
        delta_put_object(delta, RECORD_STATUS, status);
}

static void update_unstable(
                Holds *holds, const GPtrArray *awake, GHashTable *open, const Transition *by, Delta *delta) {
        g_autoptr(GPtrArray) checks = verdict_unsteady_checks(holds->master->verdict);
        g_autoptr(GHashTable) ended = g_hash_table_new(g_str_hash, g_str_equal);

        FOREACH (const Record, record, awake) {
                Incident *incident = record->object;

                if (incident->kind == INCIDENT_UNSTABLE && incident->phase == INCIDENT_RECOVERED &&
                                incident->transition->check->id && incident_is_known(incident))
                        (void) g_hash_table_insert(ended, incident->transition->check->id, incident);
        }
        FOREACH (const Check, check, checks) {
                const CheckStatus *status = value_object(holds->value, RECORD_STATUS, check->id);

                if (status)
                        update_mark(holds, check, status, open, ended, by, delta);
        }
}

void incidents_on_alert_edits(const Value *before, const Value *after, const Transition *by, Delta *delta) {
        _cleanup_(value_unrefp) Value *settled = NULL;
        size_t n;
        Record *const *records = value_slice(after, RECORD_INCIDENT, &n);

        for (size_t i = 0; i < n; i++) {
                const Incident *incident = records[i]->object;
                AlertFailure failure;
                const Alert *alert;

                if (incident->kind != INCIDENT_ALERT || incident->phase != INCIDENT_OPEN)
                        continue;
                alert = value_object(after, RECORD_ALERT, incident->transition->check->id);
                if (!alert || !alert_was_edited(before, alert))
                        continue;
                settled = settled ?: value_apply(after, delta);
                if (!alert_failure(settled, alert, &failure) && !failure.is_retrying)
                        put_as(incident, INCIDENT_CLOSED, /* expires= */ 0, by, delta);
        }
}

void incidents_update(Holds *holds, const GPtrArray *awake, const Transition *by, Delta *delta) {
        replaced_update(holds, by, delta);
        for (IncidentKind kind = INCIDENT_CERTIFICATE; kind <= INCIDENT_UNSTABLE; kind++) {
                g_autoptr(GHashTable) open = g_hash_table_new(g_str_hash, g_str_equal);
                GHashTableIter iter;
                Incident *incident;

                FOREACH (const Record, record, awake) {
                        incident = record->object;
                        if (incident->kind == kind && incident->phase == INCIDENT_OPEN &&
                                        incident->transition->check->id)
                                (void) g_hash_table_insert(open, incident->transition->check->id, incident);
                }
                if (kind == INCIDENT_CERTIFICATE)
                        update_certificates(holds, open, by, delta);
                else if (kind == INCIDENT_ALERT)
                        update_alerts(holds, open, by, delta);
                else if (kind == INCIDENT_UNPROBED)
                        update_unprobed(holds, open, by, delta);
                else
                        update_unstable(holds, awake, open, by, delta);
                /* The check or alert of the others was disabled or removed. */
                g_hash_table_iter_init(&iter, open);
                while (delta->ops->len < TRANSITION_OPS_MAX &&
                                g_hash_table_iter_next(&iter, NULL, (void **) &incident))
                        put_as(incident, INCIDENT_CLOSED, incident->expires, by, delta);
        }
}
