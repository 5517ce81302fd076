/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Plans the beginning and the end of acknowledgements. */

#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "cluster/plan.h"
#include "wire/codec.h"

static bool applies_to(const Acknowledgement *request, const Incident *incident) {
        if (!incident)
                return false;
        if (request->until == 0)
                return incident->ack_until > 0;
        return incident->phase == INCIDENT_OPEN || incident_is_known(incident);
}

static void acknowledge(Incident *incident, const Acknowledgement *request) {
        g_free(incident->ack_by);
        g_free(incident->ack_reason);
        incident->ack_by = text_clean(request->by ?: "", NAME_MAX_BYTES);
        incident->ack_reason = text_clean(request->reason ?: "", DETAIL_MAX_BYTES);
        incident->ack_until = request->until;
        FOREACH (IncidentAlert, sent, incident->alerts)
                sent->ack_begun = sent->knows;
}

/* Adds the checks that the request names to the set. */
static bool find_named(Plan *plan, const Acknowledgement *request, GHashTable *named) {
        const char *expected = request->until > 0 ? "down" : "acknowledged";

        for (char **p = request->checks; p && *p; p++) {
                const Check *check = value_check(plan->value, *p);

                if (!check)
                        return plan_refuse(plan, CHANGE_NOT_FOUND, "There is no check \"%s\".", *p);
                if (!applies_to(request, value_incident(plan->value, check->id)))
                        return plan_refuse(plan, CHANGE_REFUSED,
                                        "The check \"%s\" is not %s. Nothing was changed.", check->name,
                                        expected);
                (void) g_hash_table_add(named, (void *) check);
        }
        return true;
}

bool plan_acknowledge(Plan *plan) {
        _cleanup_(acknowledgement_freep) Acknowledgement *request = NULL;
        g_autoptr(GHashTable) named = g_hash_table_new(NULL, NULL);
        const char *body = plan->change->body ?: "";
        g_autofree char *error = NULL;
        size_t n;
        Record *const *checks = value_slice(plan->value, RECORD_CHECK, &n);

        if (codec_decode(&acknowledgement_type, body, strlen(body), (void **) &request, &error) < 0)
                return plan_refuse(plan, CHANGE_INVALID, "%s", error);
        if (!find_named(plan, request, named))
                return false;

        for (size_t i = 0; i < n; i++) {
                const Check *check = checks[i]->object;
                Incident *incident;

                if (!request->all && !g_hash_table_contains(named, check) &&
                                !strv_overlap(request->tags, check->tags))
                        continue;
                if (!applies_to(request, value_incident(plan->value, check->id)))
                        continue;
                incident = incident_copy(value_incident(plan->value, check->id));
                if (request->until > 0)
                        acknowledge(incident, request);
                else
                        incident_end_acknowledgement(incident);
                plan_affects(plan, check->name);
                delta_put_object(plan->delta, RECORD_INCIDENT, incident);
        }
        return true;
}
