/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/replaced.h"

#include "alerts/account.h"
#include "model/replacement.h"

static const Incident *open_incident_of(const Value *value, const Replacement *replacement) {
        const Incident *incident = value_object(value, RECORD_INCIDENT, replacement->incident);

        return incident && incident->phase == INCIDENT_OPEN ? incident : NULL;
}

static const Peer *find_successor(const Value *value, const Replacement *replacement) {
        const Peer *peer = value_peer(value, value_node_id(value, replacement->name));

        return peer && !peer->joining ? peer : NULL;
}

static void end(const Value *value, const Incident *open, const Peer *successor, const Transition *by,
                Delta *delta) {
        Incident *incident = incident_copy(open);
        Check check = *open->transition->check;
        Transition transition = *by;

        if (successor)
                check.target = successor->advertise;
        transition.check = &check;
        transition.from = CHECK_DOWN;
        transition.to = successor ? CHECK_UP : CHECK_UNKNOWN;
        transition.number = open->transition->number + 1;
        transition.total = open->transition->total;
        transition.skipped = history_skipped(value_history(value));
        account_close(incident, &transition);
        /* The history has lost the check with its node, and calls the outage a lower bound. */
        incident->account->onset = ONSET_PROBE;
        (void) transition_free(incident->transition);
        incident->transition = transition_copy(&transition);
        incident->phase = successor ? INCIDENT_RECOVERED : INCIDENT_CLOSED;
        delta_put_object(delta, RECORD_INCIDENT, incident);
}

void replaced_on_change(const Value *before, const Value *after, const Transition *by, Delta *delta) {
        size_t n;
        Record *const *records = value_slice(after, RECORD_REPLACEMENT, &n);

        for (size_t i = 0; i < n; i++) {
                const Incident *open = open_incident_of(before, records[i]->object);

                if (open && records[i] != value_find(before, RECORD_REPLACEMENT, records[i]->id))
                        delta_put_object(delta, RECORD_INCIDENT, incident_copy(open));
        }
        records = value_slice(before, RECORD_REPLACEMENT, &n);
        for (size_t i = 0; i < n; i++) {
                const Incident *open = open_incident_of(before, records[i]->object);

                if (open && records[i] != value_find(after, RECORD_REPLACEMENT, records[i]->id))
                        end(before, open, find_successor(after, records[i]->object), by, delta);
        }
}

void replaced_update(Holds *holds, const Transition *by, Delta *delta) {
        size_t n;
        Record *const *records = value_slice(holds->value, RECORD_REPLACEMENT, &n);

        for (size_t i = 0; i < n; i++) {
                const Replacement *replacement = records[i]->object;
                const Incident *open = open_incident_of(holds->value, replacement);
                /* A user may have given its name to a node that had joined under another one. */
                const Peer *successor = open ? find_successor(holds->value, replacement) : NULL;

                if (open && (successor || !holds_wait_until(holds, replacement->open_until)))
                        end(holds->value, open, successor, by, delta);
        }
}
