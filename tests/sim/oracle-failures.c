/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* When an alert counts as failing, and how many messages that may cause.
 *
 * Each ALERT FAILING incident needs a cause of its own: a notification about checks, or an edit of the
 * alert. Each incident sends each alert one beginning and one end (oracle-inboxes.c). So messages about
 * alerts cannot cause each other. */

#include <string.h>

#include "alerts/alerts.h"
#include "oracle.h"

static Made *find_cause(Sim *sim, const char *alert_id, usec_t created, uint64_t revision) {
        GHashTableIter iter;
        Made *made, *found = NULL;

        g_hash_table_iter_init(&iter, sim->oracle->made);
        while (g_hash_table_iter_next(&iter, NULL, (void **) &made))
                if (made->is_about_checks && made->created == created &&
                                made->reported_revision != revision &&
                                strcmp(made->alert_id, alert_id) == 0 &&
                                (!found || made->position < found->position))
                        found = made;
        return found;
}

void failures_follow(Sim *sim, const Value *before, const Incident *opened) {
        const char *alert_id = opened->transition->check->id;
        const Alert *alert = value_object(before, RECORD_ALERT, alert_id);
        Made *cause = alert ? find_cause(sim, alert_id, opened->since, alert->revision) : NULL;

        if (alert && !cause)
                sim_fail(sim, "%s opens without a new failure about a check", opened->id);
        /* If a clock is set back, a late notification can become punctual, and then late again. */
        else if (cause && sim->skew == 0)
                cause->reported_revision = alert->revision;
}

void failures_expect(Sim *sim, const Value *value, const Made *down) {
        const Alert *alert = value_object(value, RECORD_ALERT, down->alert_id);

        if (down->is_taken && !value_find(value, RECORD_NOTICE, down->id))
                return;
        if (down->is_refused && alert && alert->revision == down->revision &&
                        !alert_failure(value, alert, &(AlertFailure){}))
                sim_fail(sim, "the DOWN %s of an open incident was refused, and %s counts as working",
                                down->id, alert->id);
}

/* An alert that works and could report the failure, if no such alert has been notified. Otherwise NULL. */
static const Alert *find_silent_witness(const Value *value, const Incident *failing) {
        const Alert *subject = value_object(value, RECORD_ALERT, failing->transition->check->id);
        const Alert *found = NULL;
        size_t n;
        Record *const *records = value_slice(value, RECORD_ALERT, &n);

        for (size_t i = 0; i < n; i++) {
                const Alert *alert = records[i]->object;
                const IncidentAlert *sent = incident_find_alert(failing, alert->id);

                if (alert->disabled || alert->customer ||
                                strcmp(alert->id, failing->transition->check->id) == 0 ||
                                alert_failure(value, alert, &(AlertFailure){}))
                        continue;
                if (sent && sent->knows)
                        return NULL;
                if (subject && subject->customer && alert->hours_for_usec > 0)
                        return NULL; /* the failure of a customer's alert may wait for these hours */
                found = alert;
        }
        return found;
}

void failures_watch(Sim *sim, usec_t passed) {
        Oracle *oracle = sim->oracle;
        size_t n;
        Record *const *records = value_slice(oracle->newest, RECORD_INCIDENT, &n);

        if (sim->rules.untried_max < BACKLOG_UNTRIED_MAX) /* a long queue postpones the message */
                return;
        for (size_t i = 0; i < n && passed > 0; i++) {
                const Incident *incident = records[i]->object;
                const Alert *witness = NULL;

                if (incident->kind == INCIDENT_ALERT && incident->phase == INCIDENT_OPEN)
                        witness = find_silent_witness(oracle->newest, incident);
                if (!witness)
                        continue;
                oracle->failure_unreported_for += passed;
                /* It may be the turn of another alert, which has pauses and may fail first. */
                if (oracle->failure_unreported_for >
                                2 * oracle_patience(sim, witness) + 3 * sim->rules.gather)
                        sim_fail(sim, "ALERT FAILING of %s is overdue for %s", incident->id, witness->id);
                return;
        }
        oracle->failure_unreported_for = 0;
}
