/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/due.h"

#include "alerts/rules.h"
#include "alerts/worse.h"

typedef struct Due {
        usec_t at; /* USEC_INFINITY: it is held back */
        bool is_behind;
} Due;

/* next: what the rules say for one alert. */
static void add_alert(RuleResult next, Due *due) {
        if (next.message != RULE_FIRST_MESSAGE) /* it has its DOWN */
                due->at = 0;
        else if (next.hold.behind)
                due->is_behind = true;
        else if (!next.hold.maintenance)
                due->at = MIN(due->at, next.wait.due);
}

static bool is_acknowledged(Holds *holds, const Incident *incident) {
        return incident->ack_until != incident->old_ack &&
               holds_wait_until(holds, incident_acknowledged_until(incident));
}

OutageInfo *due_describe(Holds *holds, const Check *check) {
        const Incident *incident = value_incident(holds->value, check->id);
        Due due = { .at = USEC_INFINITY };
        const GPtrArray *alerts;
        OutageInfo *outage;
        usec_t returns;

        if (!incident || incident->phase != INCIDENT_OPEN || check->disabled)
                return NULL;

        alerts = holds_alerts_of(holds, check);
        FOREACH (const Alert, alert, alerts)
                add_alert(rules_forecast(holds, incident, check, alert,
                                          incident_find_alert(incident, alert->id)),
                                &due);
        if (alerts->len == 0)
                add_alert(rules_plan_first(holds, incident, check, &(Alert){ .is_default = true },
                                          /* sent= */ NULL),
                                &due);

        outage = outage_info_new();
        outage->id = g_strdup_printf("%" G_GUINT64_FORMAT ".%" G_GUINT64_FORMAT,
                        incident->since / USEC_PER_SEC, incident->restart);
        outage->is_behind = due.is_behind && due.at == USEC_INFINITY;
        returns = worse_returns_to_desktops(holds, incident, check);
        due.at = MAX(due.at, returns);
        if (due.at != USEC_INFINITY && !is_acknowledged(holds, incident) &&
                        !holds_period(holds, check, /* longer= */ 0))
                outage->due_at = MAX(due.at, transition_began(incident->transition));
        return outage;
}
