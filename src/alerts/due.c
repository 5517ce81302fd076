/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/due.h"

#include "alerts/waits.h"

typedef struct Due {
        usec_t at; /* USEC_INFINITY: it is held back */
        bool is_behind;
} Due;

static void add_alert(
                Holds *holds, const Incident *incident, const Check *check, const Alert *alert, Due *due) {
        const IncidentAlert *sent = alert->id ? incident_find_alert(incident, alert->id) : NULL;
        const Hold hold = sent && sent->knows ? (Hold){} : holds_find(holds, check, alert, incident->since);

        due->is_behind |= hold.behind != NULL;
        if (!hold.maintenance && !hold.behind)
                due->at = MIN(due->at, wait_find(holds, incident, check, alert, sent).due);
}

static bool is_acknowledged(Holds *holds, const Incident *incident) {
        return incident->ack_until != incident->old_ack && holds_wait_until(holds, incident->ack_until);
}

OutageInfo *due_describe(Holds *holds, const Check *check) {
        const Incident *incident = value_incident(holds->value, check->id);
        Due due = { .at = USEC_INFINITY };
        const GPtrArray *alerts;
        OutageInfo *outage;

        if (!incident || incident->phase != INCIDENT_OPEN || check->disabled)
                return NULL;

        alerts = holds_alerts_of(holds, check);
        FOREACH (const Alert, alert, alerts)
                add_alert(holds, incident, check, alert, &due);
        if (alerts->len == 0)
                add_alert(holds, incident, check, &(Alert){ .is_default = true }, &due);

        outage = outage_info_new();
        outage->id = g_strdup_printf("%" G_GUINT64_FORMAT ".%" G_GUINT64_FORMAT,
                        incident->since / USEC_PER_SEC, incident->restart);
        outage->is_behind = due.is_behind && due.at == USEC_INFINITY;
        if (due.at != USEC_INFINITY && !is_acknowledged(holds, incident) &&
                        !holds_period(holds, check, /* longer= */ 0))
                outage->due_at = MAX(due.at, transition_began(incident->transition));
        return outage;
}
