/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/waits.h"

#include <assert.h>

#include "alerts/account.h"
#include "alerts/missed-beats.h"
#include "cluster/customers.h"
#include "cluster/silent.h"
#include "model/beat.h"

/* A server looks once a minute, so a single bad look keeps it down for a little over a minute. That must not
 * outlast a delay of 1 minute, but two bad looks must. */
#define FINDING_ALLOWANCE_USEC (30 * USEC_PER_SEC)

/* alert may be NULL. */
static bool is_customer(const Alert *alert) {
        return alert && alert->customer;
}

bool alert_is_first_level(Holds *holds, const Check *check, const Alert *alert) {
        const GPtrArray *others = down_delay(check, alert) > 0 ? holds_alerts_of(holds, check) : NULL;

        FOREACH (const Alert, other, others)
                if (holds_is_earlier_level(holds, check, other, alert))
                        return false;
        return true;
}

/* Whether an alert of the provider has a DOWN of the incident that has neither failed nor ended. */
static bool is_told(const Value *value, const Incident *incident) {
        FOREACH (const IncidentAlert, sent, incident->alerts) {
                const Notice *down = value_object(value, RECORD_NOTICE, sent->notice_id);
                const Alert *alert = value_object(value, RECORD_ALERT, sent->alert_id);

                if (!alert || alert->disabled || alert->customer)
                        continue;
                if (sent->knows && !sent->repeat && (!down || notice_may_be_known(down)))
                        return true;
        }
        return false;
}

bool job_has_reported_failure(const Value *value, const Check *check) {
        const Beat *beat = value_object(value, RECORD_BEAT, check->id);
        const CheckStatus *status = beat ? value_object(value, RECORD_STATUS, check->id) : NULL;

        if (!status || beat_is_from_server(beat))
                return false;
        return beat->failed || beat->replaced_at > status->down_end;
}

/* The delay of the first level only serves to skip short outages, so it does not apply in two cases. An
 * alert that was sent RECOVERED in this incident must learn at once that this is no longer true. And a job
 * that has reported its failure waits only for the delay of the check itself. A customer's delay has another
 * purpose: it gives the provider time to repair the job. */
static usec_t first_delay(
                const Value *value, const Check *check, const Alert *alert, const IncidentAlert *sent) {
        if (sent && sent->again)
                return 0;
        if (job_has_reported_failure(value, check) && !is_customer(alert))
                return check->after_usec;
        return down_delay(check, alert);
}

/* The time down from which the delay counts. The restarts of the ladder do not concern a customer. But if
 * the incident began with a server's silence, its delay too begins only at the deadline. */
static usec_t delay_from(
                const Value *value, const Incident *incident, const Check *check, const Alert *alert) {
        const Account *account = incident_account(incident);

        if (is_customer(alert) && (incident->reopened || !server_is_silent(value, check->id)))
                return 0;
        return account ? account->ladder_from : 0;
}

usec_t wait_for_finding(usec_t delay) {
        return delay > 0 ? usec_add(delay, FINDING_ALLOWANCE_USEC) : 0;
}

usec_t wait_start_of_finding(const Incident *incident, usec_t since, usec_t lasted_before, usec_t told_at) {
        const usec_t uncovered = incident_uncovered_since(incident);
        const usec_t start = since - MIN(lasted_before, usec_sub(since, told_at));

        return told_at < uncovered ? MIN(start, uncovered) : start;
}

/* When the time down reaches that sum, without the alert's pauses. sent may be NULL. */
static usec_t find_due(const Holds *holds, const Incident *incident, const IncidentAlert *sent,
                bool is_first, usec_t down) {
        const usec_t needed = usec_add(down, sent ? sent->time_held : 0);

        if (sent && sent->held_from > 0)
                return USEC_INFINITY;
        if (is_first)
                return account_reaches_despite_gaps(holds, incident, needed);
        return account_reaches(holds, incident, needed);
}

Wait wait_find(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent) {
        Wait wait = {};
        usec_t from, length;
        bool is_first;

        if (incident->kind != INCIDENT_OUTAGE || (sent && sent->knows))
                return wait;
        is_first = alert_is_first_level(holds, check, alert);
        wait.delay = is_first ? first_delay(holds->value, check, alert, sent) : down_delay(check, alert);
        /* An acknowledgement stops the later levels. It stops the first one only if some alert has the DOWN,
         * so that no outage goes without any message. It never hides an outage from a customer. */
        wait.is_acknowledged = !is_customer(alert) &&
                               holds_wait_by_all_clocks(holds, incident_acknowledged_until(incident)) &&
                               (!is_first || is_told(holds->value, incident));
        if (wait.delay == 0)
                return wait;

        from = delay_from(holds->value, incident, check, alert);
        length = wait.delay;
        if (value_is_server(holds->value, check->id) && !server_is_silent(holds->value, check->id))
                length = wait_for_finding(wait.delay);
        wait.due = find_due(holds, incident, sent, is_first, usec_add(from, length));
        return wait;
}

/* No acknowledgement stops the first level, because its user may have seen only the findings. */
Wait wait_find_silence(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent, const Silence *silence) {
        const bool is_first = alert_is_first_level(holds, check, alert);
        Wait wait = {
                .delay = down_delay(check, alert),
                .is_acknowledged = !is_first && holds_wait_by_all_clocks(holds, incident->ack_until),
        };

        if (wait.delay > 0)
                wait.due = find_due(holds, incident, sent, is_first, usec_add(silence->down, wait.delay));
        return wait;
}

bool wait_delays_cannot_probe(
                Holds *holds, const Incident *incident, const Check *check, const Alert *alert) {
        /* The rest counts from the opening of the incident, and not from the loss of the verdict. So the
         * incidents that were opened together become due together, and share one message. */
        const usec_t rest = usec_sub(down_delay(check, alert), holds->timing->cannot_probe);

        if (alert->customer)
                return holds_wait_out(holds, incident->transition->when, rest);
        if (alert_is_first_level(holds, check, alert))
                return false;
        /* One unknown run of a job is no reason to escalate. */
        return holds_wait_out(holds, incident->transition->when, rest) ||
               missed_beat_is_unknown(holds, check);
}

void wait_pause(const Holds *holds, IncidentAlert *sent, const Incident *incident) {
        /* 0 would mean that there is no pause. */
        sent->held_from = MAX(account_balance(holds, incident).down, 1);
}

void wait_resume(const Holds *holds, IncidentAlert *sent, const Incident *incident) {
        sent->time_held = usec_add(
                        sent->time_held, usec_sub(account_balance(holds, incident).down, sent->held_from));
        sent->held_from = 0;
}

static bool was_recovery_told(const Value *value, const Incident *incident) {
        FOREACH (const IncidentAlert, sent, incident->alerts)
                if (sent->again && !sent->knows && sent->last_at >= incident->transition->when &&
                                !entry_is_of_customer(value, sent))
                        return true;
        return false;
}

static void restart_ladder(const Value *value, Incident *incident, usec_t from) {
        if (incident->account)
                incident->account->ladder_from = from;
        FOREACH (IncidentAlert, sent, incident->alerts)
                if (!entry_is_of_customer(value, sent))
                        sent->time_held = sent->held_from = 0;
}

void wait_restart(const Value *value, Incident *incident) {
        const Account *account = incident->account;

        assert(account && account->kind == TIME_DOWN);

        if (was_recovery_told(value, incident))
                restart_ladder(value, incident, account->down);
}

void wait_restart_for_finding(const Holds *holds, Incident *incident, usec_t lasted_before) {
        /* The acknowledgement has not stopped the first DOWN, which must not be postponed. */
        if (!incident->account || !is_told(holds->value, incident))
                return;
        restart_ladder(holds->value, incident,
                        usec_sub(account_balance(holds, incident).down, lasted_before));
}

void wait_restart_for_silence(const Value *value, Incident *incident, bool all) {
        assert(incident->silence);

        if (all)
                restart_ladder(value, incident, incident->silence->down);
        FOREACH (IncidentAlert, sent, incident->alerts)
                if (sent->knows)
                        sent->time_held = sent->held_from = 0;
}
