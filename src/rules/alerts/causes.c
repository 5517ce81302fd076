/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/causes.h"

#include "alerts/missed-beats.h"
#include "cluster/each-host.h"
#include "cluster/paths.h"
#include "verdict/ballot.h"

#define LOOK_AGAIN_USEC USEC_PER_MINUTE /* a voter that votes again causes no pass by itself */

/* Whether the node's DOWN is the alert's news, or is no news because the work is planned. */
static bool is_accounted_for(Holds *holds, const Alert *alert, const char *node_id) {
        const Check *node = value_object(holds->value, RECORD_CHECK, node_id);

        return node &&
               (holds_notifies(holds, alert, node) || holds_period(holds, node, holds->timing->grace));
}

/* A node that has just returned needs a moment for its first probes, so its outage still explains. */
static bool knows_outage(Holds *holds, const Alert *alert, const char *node_id, bool is_silent) {
        const Incident *incident = value_incident(holds->value, node_id);
        const IncidentAlert *sent = incident ? incident_find_alert(incident, alert->id) : NULL;
        const Notice *down = sent ? value_object(holds->value, RECORD_NOTICE, sent->notice_id) : NULL;
        const bool knows = (sent && sent->knows) || is_accounted_for(holds, alert, node_id);

        if (!incident || (down && !notice_may_be_known(down)))
                return false;
        /* The first votes of a node arrive before the others have confirmed its return. */
        if (incident->phase == INCIDENT_OPEN)
                return knows && (is_silent || verdict_is_contradicted(holds->master->verdict, node_id));
        return incident->phase == INCIDENT_UP && (knows || (sent && sent->again)) &&
               holds->now < usec_add(incident->transition->when, holds->timing->grace);
}

bool alert_knows_dead_path(Holds *holds, const Alert *alert, const Check *check) {
        const Check *path = check_path(holds->value, check);

        if (!path)
                return false;
        /* After the line has returned, a job has no verdict until its next run. */
        if (!knows_outage(holds, alert, path->id, /* is_silent= */ true) &&
                        !missed_beat_is_harmless(holds, check))
                return false;
        holds_wake_at(holds, usec_add(holds->now, MIN(LOOK_AGAIN_USEC, holds->timing->grace)));
        return true;
}

bool alert_knows_cause(Holds *holds, const Alert *alert, const Check *check) {
        Voters voters = check_voters(holds->value, check);
        const size_t n_needed =
                        check_is_of_each_host(holds->value, check) ? voters.n : majority_of(voters.n);
        size_t n_known = 0;

        for (size_t i = 0; i < value_n_voters(holds->value); i++) {
                const char *node_id = value_voter(holds->value, i);

                if (!voters_include(voters, (int) i))
                        continue;
                n_known += knows_outage(holds, alert, node_id,
                                verdict_lacks_vote(holds->master->verdict, check->id, node_id,
                                                holds->master->boottime));
        }
        if (n_known == 0 || voters.n - n_known >= n_needed)
                return false;
        holds_wake_at(holds, usec_add(holds->now, MIN(LOOK_AGAIN_USEC, holds->timing->grace)));
        return true;
}
