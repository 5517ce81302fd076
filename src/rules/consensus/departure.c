/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "consensus/departure.h"

#include <string.h>

#include "consensus/state.h"

static bool has_rejection(const Consensus *c, usec_t now, Rejection rejection) {
        FOREACH (const Peering, peering, c->peerings)
                if (view_rejection(c, now, peering->node_id) == rejection)
                        return true;
        return false;
}

/* Whether this node and the voters that it has heard without a break for `span` are a majority. */
static bool has_heard_majority(const Consensus *c, usec_t now, usec_t span) {
        const Value *value = c->shown.value;
        size_t n = 0;

        for (size_t i = 0; i < value_n_voters(value); i++) {
                const char *voter = value_voter(value, i);

                n += strcmp(voter, c->node_id) == 0 ||
                     (liveness_is_live(&c->liveness, now, voter) &&
                                     liveness_unbroken(&c->liveness, now, voter) >= span);
        }
        return n * 2 > value_n_voters(value);
}

/* A node that only knows the master through a peer proves nothing: the master may talk to another host. */
static bool has_had_master(const Consensus *c, usec_t now, usec_t span) {
        if (strcmp(c->view_leader, c->node_id) == 0)
                return consensus_acts(c, now) && has_heard_majority(c, now, span);
        return !*c->view_via && liveness_is_live(&c->liveness, now, c->view_leader) &&
               liveness_unbroken(&c->liveness, now, c->view_leader) >= span;
}

/* A master keeps one connection for each key, and reports a second host once both have been seen for twice
 * dead_after (sightings.h). That host may need a redial to be seen, and the report needs a heartbeat. So a
 * master that has talked to this process for 3 * 4 s + 2 s, and has reported nothing, has confirmed it. */
static usec_t confirmation_span(const Consensus *c) {
        return 3 * c->timing.dead_after + 2 * c->timing.heartbeat;
}

Departure departure_decide(const Consensus *c, usec_t now, usec_t asked_at, bool is_original) {
        const Value *value = c->shown.value;
        const PeerProblem problem = view_problem(c, now, c->node_id);
        const usec_t waited = usec_sub(now, asked_at);
        const usec_t patience = 4 * c->timing.dead_after + 3 * consensus_election_timeout(c);

        if (c->removed || has_rejection(c, now, REJECTION_REMOVED))
                return DEPARTURE_REMOVED;
        if (!value_peer(value, c->node_id)) /* its join has not got that far */
                return DEPARTURE_CUT_OFF;
        if (value_n_voters(value) == 1 && value_voter_rank(value, c->node_id) == 0)
                return DEPARTURE_ALONE;
        if (problem == PEER_PROBLEM_TWO_HOSTS || has_rejection(c, now, REJECTION_DUPLICATE))
                return DEPARTURE_COPY;
        if (problem == PEER_PROBLEM_ROLLED_BACK)
                return DEPARTURE_DAMAGED;

        if (has_had_master(c, now, is_original ? 0 : confirmation_span(c)))
                return DEPARTURE_LEAVE;
        if (has_had_master(c, now, /* span= */ 0))
                return waited < patience ? DEPARTURE_WAIT : DEPARTURE_UNSTEADY;
        /* A majority will soon have elected a master. Otherwise only a restart of a peer is worth a wait. */
        if (waited < (has_heard_majority(c, now, /* span= */ 0) ? patience : 2 * c->timing.dead_after))
                return DEPARTURE_WAIT;
        return DEPARTURE_CUT_OFF;
}
