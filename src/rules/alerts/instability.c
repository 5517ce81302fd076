/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/instability.h"

#define FAILURES_POLL_USEC (5 * USEC_PER_SEC) /* one more failed probe causes no pass by itself */

/* A voter that has restarted knows only since when it has seen no failure. That is the best date unless an
 * earlier master has committed one. If its first probe followed a time without a master, no node has seen a
 * failure since that time began. */
static usec_t find_last_failure(
                const Holds *holds, const Check *check, const FailureAges *ages, const CheckStatus *status) {
        const usec_t seen = MAX(status->unstable_until, usec_sub(holds->now, ages->end));
        const usec_t first_probe = usec_add(holds->skipped.to, check_interval(check) + check_timeout(check));
        usec_t clean_since = usec_sub(holds->now, ages->clean);

        if (seen >= status->unstable_since)
                return seen;
        if (clean_since <= first_probe)
                clean_since = MIN(clean_since, holds->skipped.from);
        return MAX(clean_since, status->unstable_since);
}

/* An open period counts only up to its last failed probe, and voters that restart forget that probe. So the
 * mark keeps its time, in steps of a minute. stored: that time so far, or 0. */
static Mark failing_mark(Holds *holds, usec_t since, usec_t stored, const FailureAges *ages) {
        const usec_t step = MAX(holds->timing->calm / 10, USEC_PER_SEC);
        const usec_t seen = usec_sub(holds->now, ages->last);

        holds_wake_at(holds, holds->now - holds->now % step + step);
        return (Mark){ INSTABILITY_FAILING, since, seen >= usec_add(stored, step) ? seen : stored };
}

Mark instability_next(Holds *holds, const Check *check, const CheckStatus *status) {
        const Mark mark = { status->instability, status->unstable_since, status->unstable_until };
        const Steadiness steadiness =
                        verdict_steadiness(holds->master->verdict, check->id, holds->master->boottime);
        const FailureAges ages =
                        verdict_failure_ages(holds->master->verdict, check->id, holds->master->boottime);

        if (!check_can_be_unstable(check))
                return (Mark){ .until = mark.until };
        if (mark.instability == INSTABILITY_NONE) {
                const bool may_begin = status->state != CHECK_UNKNOWN;
                /* Two periods neither overlap nor share their start, which is their key. */
                const usec_t since = MAX(usec_sub(holds->now, ages.first), mark.until + 1);

                if (!may_begin || steadiness != STEADINESS_UNSTABLE)
                        return mark;
                return failing_mark(holds, MIN(since, holds->now), /* stored= */ 0, &ages);
        }

        switch (steadiness) {
        case STEADINESS_UNSTABLE:
        case STEADINESS_FAILING:
                return failing_mark(holds, mark.since, mark.until, &ages);
        case STEADINESS_CALM:
                return (Mark){ INSTABILITY_SETTLING, mark.since,
                        find_last_failure(holds, check, &ages, status) };
        case STEADINESS_STEADY:
                return (Mark){ .until = find_last_failure(holds, check, &ages, status) };
        case STEADINESS_UNKNOWN:
                break;
        }
        return mark;
}

bool instability_differs(const Mark *mark, const CheckStatus *status) {
        return mark->instability != status->instability ||
               (mark->instability == INSTABILITY_FAILING && mark->until != status->unstable_until);
}

void instability_clear(CheckStatus *status) {
        status->instability = INSTABILITY_NONE;
        status->unstable_since = 0;
        g_clear_pointer(&status->unstable_incident, g_free);
}

/* ---- who is notified ---- */

/* NULL: there is no incident, or the alert awaits no end of it. */
static const IncidentAlert *find_knowing(const Incident *incident, const Alert *alert) {
        const IncidentAlert *sent = incident ? incident_find_alert(incident, alert->id) : NULL;

        return sent && sent->knows ? sent : NULL;
}

/* A service that has rejected UNSTABLE gets no STABLE. */
bool instability_is_known(const Value *value, const char *check_id, const Alert *alert) {
        const CheckStatus *status = value_object(value, RECORD_STATUS, check_id);
        const IncidentAlert *sent;
        const Notice *notice;

        if (!status || !status->unstable_incident)
                return false;
        sent = find_knowing(value_object(value, RECORD_INCIDENT, status->unstable_incident), alert);
        if (!sent)
                return false;
        notice = value_object(value, RECORD_NOTICE, sent->notice_id);
        return !notice || notice_may_be_known(notice);
}

bool instability_yields_to_outage(const Value *value, const Check *check, const Alert *alert) {
        const Incident *outage = value_incident(value, check->id);

        return (outage && outage->phase == INCIDENT_OPEN) || find_knowing(outage, alert);
}

bool instability_is_for(Holds *holds, const Check *check, const Alert *alert) {
        const GPtrArray *others = holds_alerts_of(holds, check);

        FOREACH (const Alert, other, others)
                if (precedence_takes_unstable(holds->precedence, other, alert) &&
                                !holds_is_off_duty(holds, other))
                        return false;
        return !precedence_declines_unstable(holds->precedence, alert);
}

/* A bad deployment of five minutes keeps its mark for ten more. So the delay is over only if a probe fails
 * after it, as for an outage. Likewise, the failures from before an outage are no news after it. */
bool instability_has_lasted(
                Holds *holds, const Check *check, const Alert *alert, const CheckStatus *status) {
        const usec_t from =
                        MAX(usec_add(status->unstable_since, down_delay(check, alert)), status->down_end);
        const usec_t age = verdict_failure_ages(holds->master->verdict, check->id, holds->master->boottime)
                                           .last;

        if (age == USEC_INFINITY)
                return false;
        if (usec_sub(holds->now, age) >= from || !holds_has_happened(holds, status->unstable_since))
                return true;
        holds_wake_at(holds, MAX(from, holds->now + FAILURES_POLL_USEC));
        return false;
}

/* As for DOWN, the hold has a limit, or a gateway that keeps its mark would hide its dependents for good. A
 * dependency that is settling explains only the drops that it has explained before. */
const Check *instability_known_cause(Holds *holds, const Check *check, const Alert *alert,
                const IncidentAlert *sent, const CheckStatus *own) {
        g_autoptr(GPtrArray) dependencies = dependencies_of(holds->value, check);

        FOREACH (const Check, other, dependencies) {
                const CheckStatus *status = value_object(holds->value, RECORD_STATUS, other->id);

                if (!instability_is_known(holds->value, other->id, alert))
                        continue;
                if (status->instability != INSTABILITY_SETTLING || (sent && sent->behind))
                        return holds_wait_out(holds, own->unstable_since, holds->timing->behind) ? other
                                                                                                 : NULL;
        }
        return NULL;
}

/* ---- spacing ---- */

void spacing_note(Spacing *spacing, Holds *holds, const IncidentAlert *sent) {
        const bool had_stable = sent->again && !sent->knows;

        if (holds_wait_out(holds, sent->down_at, holds->timing->calm))
                spacing->unstable_at = MAX(spacing->unstable_at, sent->down_at);
        if (had_stable && holds_wait_out(holds, sent->last_at, holds->timing->calm))
                spacing->stable_at = MAX(spacing->stable_at, sent->last_at);
}

bool spacing_needs(Holds *holds, const Incident *incident) {
        Spacing spacing = {};

        if (incident->kind != INCIDENT_UNSTABLE || incident->phase != INCIDENT_RECOVERED)
                return false;
        FOREACH (const IncidentAlert, sent, incident->alerts)
                spacing_note(&spacing, holds, sent);
        return spacing.unstable_at > 0 || spacing.stable_at > 0;
}
