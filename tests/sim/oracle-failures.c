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

        if (down->is_refused && alert && alert->revision == down->revision &&
                        !alert_failure(value, alert, &(AlertFailure){}))
                sim_fail(sim, "a DOWN of an open incident was refused, and %s counts as working", alert->id);
}
