/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/instability.h"

#include <assert.h>

#include "alerts/waits.h"
#include "cluster/voters.h"

#define FAILING_CALM_FACTOR 6

Instability instability_next(const Holds *holds, const Check *check, const CheckStatus *status) {
        const Instability mark = status->instability;
        const bool may_begin = holds->may_mark && status->state != CHECK_UNKNOWN;

        if (!check_can_be_unstable(check) || (mark == INSTABILITY_NONE && !may_begin))
                return INSTABILITY_NONE;

        switch (verdict_steadiness(holds->verdict, check->id, holds->boottime)) {
        case STEADINESS_UNSTABLE:
                return INSTABILITY_FAILING;
        case STEADINESS_UPLINK:
                return INSTABILITY_UPLINK;
        case STEADINESS_CALM:
                return mark == INSTABILITY_FAILING ? INSTABILITY_SETTLING : mark;
        case STEADINESS_STEADY:
                return INSTABILITY_NONE;
        case STEADINESS_UNKNOWN:
                break;
        }
        return mark;
}

void instability_clear(CheckStatus *status) {
        status->instability = INSTABILITY_NONE;
        status->unstable_since = 0;
        g_clear_pointer(&status->unstable_incident, g_free);
}

const Record *instability_find(const Value *value, const char *check_id) {
        const CheckStatus *status = value_object(value, RECORD_STATUS, check_id);

        if (!status || !status->unstable_incident)
                return NULL;
        return value_find(value, RECORD_INCIDENT, status->unstable_incident);
}

bool instability_is_known(const Value *value, const char *check_id, const Alert *alert) {
        const Record *record = instability_find(value, check_id);
        const IncidentAlert *sent;

        if (!record)
                return false;
        if (!alert)
                return incident_is_known(record->object);
        sent = incident_find_alert(record->object, alert->id);
        return sent && sent->knows;
}

/* If a target fails 30 % of its requests, two rounds fail by chance about four times an hour. With the usual
 * 10 minutes, most of these outages would get a DOWN and a RECOVERED. So RECOVERED waits for an hour while
 * the probes keep failing. It must not wait for the end of the mark, or its open DOWN could hide real
 * outages for weeks. */
usec_t instability_calm(const Holds *holds, const Check *check) {
        const CheckStatus *status = value_object(holds->value, RECORD_STATUS, check->id);

        assert(status);
        return holds->timing->calm * (status->instability == INSTABILITY_FAILING ? FAILING_CALM_FACTOR : 1);
}

/* An outage also counts after its RECOVERED, while it can reopen. Otherwise a flapping check would get
 * UNSTABLE between its first RECOVERED and its second DOWN. */
static bool is_in_outage(const Value *value, const Check *check, const Alert *alert) {
        const Incident *outage = value_incident(value, check->id);
        const IncidentAlert *sent = outage ? incident_find_alert(outage, alert->id) : NULL;

        if (outage && outage->phase == INCIDENT_OPEN)
                return true;
        return sent && (sent->knows || sent->again) && outage->phase == INCIDENT_UP;
}

/* As for DOWN, the hold has a limit, or a gateway that keeps its mark would hide its dependents for good. A
 * dependency that is settling explains only the drops that it has explained before. */
static const Check *find_known_dependency(
                Holds *holds, const Check *check, const Alert *alert, const IncidentAlert *sent) {
        const CheckStatus *own = value_object(holds->value, RECORD_STATUS, check->id);
        g_autoptr(GPtrArray) dependencies = dependencies_of(holds->value, check);

        if (!own)
                return NULL;
        FOREACH (const Check, other, dependencies) {
                const CheckStatus *status = value_object(holds->value, RECORD_STATUS, other->id);

                if (!instability_is_known(holds->value, other->id, alert))
                        continue;
                if (status->instability != INSTABILITY_SETTLING || (sent && sent->behind))
                        return holds_within(holds, own->unstable_since, holds->timing->behind) ? other
                                                                                               : NULL;
        }
        return NULL;
}

/* A check of the same lone voter, whose UNSTABLE has named that node's connection. */
static const Check *find_known_uplink(const Value *value, const Check *check, const Alert *alert) {
        const Voters voters = check_voters(value, check);
        size_t n;
        Record *const *records = value_slice(value, RECORD_STATUS, &n);

        for (size_t i = 0; i < n; i++) {
                const CheckStatus *status = records[i]->object;
                const Check *other;

                if (status->instability != INSTABILITY_UPLINK ||
                                !instability_is_known(value, status->check_id, alert))
                        continue;
                other = value_object(value, RECORD_CHECK, status->check_id);
                if (other && other != check && check_voters(value, other).mask == voters.mask)
                        return other;
        }
        return NULL;
}

UnstableNews instability_news(Holds *holds, const Check *check, const Alert *alert,
                const IncidentAlert *sent, const Check **ret_cause) {
        Steadiness steadiness;

        assert(holds->verdict);

        *ret_cause = NULL;
        if (!alert_is_first_level(holds, check, alert))
                return UNSTABLE_FOR_FIRST_LEVEL;
        steadiness = verdict_steadiness(holds->verdict, check->id, holds->boottime);
        if (!steadiness_is_bad(steadiness))
                return UNSTABLE_NOT_SEEN;
        if (is_in_outage(holds->value, check, alert))
                return UNSTABLE_IN_OUTAGE;
        /* A check with a long interval still has its drops when the one that was reported is stable. */
        if (steadiness == STEADINESS_UPLINK && sent && sent->behind)
                return UNSTABLE_HAS_CAUSE;
        if (holds_is_off_duty(holds, alert)) /* the search for a cause can wait */
                return UNSTABLE_IS_NEWS;

        *ret_cause = steadiness == STEADINESS_UPLINK ? find_known_uplink(holds->value, check, alert)
                                                     : find_known_dependency(holds, check, alert, sent);
        return *ret_cause ? UNSTABLE_HAS_CAUSE : UNSTABLE_IS_NEWS;
}
