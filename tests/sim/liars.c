/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Members that lie about deliveries: they do not lead, and nobody asked them for anything. Each message is
 * well-formed and is about what is owed now. */

#include <string.h>

#include "core/messages.h"
#include "sim.h"
#include "wire/codec.h"

#define FLOOD 300 /* more than a node does for one member */

static void send(Sim *sim, SimNode *from, const SimNode *to, const char *method, const ObjectType *type,
                const void *message) {
        g_autofree char *params = codec_encode_text(type, message);

        net_send(sim, from, to->id, method, params);
}

static void ask_to_deliver(Sim *sim, SimNode *from, const SimNode *to, const Notice *notice,
                const Recipient *recipient) {
        /* in a term that another leads, or in one that never comes */
        bool is_ahead = sim_chance(sim, 50);
        DeliverParams params = {
                .term = consensus_term(node_consensus(from)) + (is_ahead ? 1000000 : 0),
                .notice = notice->id,
                .recipient = recipient->address,
                .within = USEC_PER_MINUTE,
                .alert = notice->alert_id,
        };

        for (unsigned i = sim_chance(sim, 30) ? FLOOD : 1; i > 0; i--) {
                params.attempt = recipient->attempts + i;
                send(sim, from, to, METHOD_DELIVER, &deliver_params_type, &params);
        }
}

static void claim_outcome(Sim *sim, SimNode *from, const SimNode *to, const Notice *notice,
                const Recipient *recipient) {
        static const AttemptResult results[] = { ATTEMPT_DELIVERED, ATTEMPT_REFUSED, ATTEMPT_RETRY };

        send(sim, from, to, METHOD_DELIVERED, &delivered_params_type,
                        &(DeliveredParams){
                                        .notice = notice->id,
                                        .recipient = recipient->address,
                                        .attempt = recipient->attempts + 1000,
                                        .result = (int) results[sim_random(sim, G_N_ELEMENTS(results))],
                                        .answer = (char *) "believe me",
                        });
}

void liars_speak(Sim *sim) {
        SimNode *from = &sim->nodes[sim_random(sim, sim->n_nodes)], *to = faults_leader(sim);
        const Notice *notice;
        size_t n;
        Record *const *notices;

        if (!to || sim_chance(sim, 50))
                to = &sim->nodes[sim_random(sim, sim->n_nodes)];
        if (from == to || !from->up || !to->up || !*consensus_leader(node_consensus(from)) ||
                        strcmp(consensus_leader(node_consensus(from)), from->id) == 0)
                return;
        notices = value_slice(core_value(to->core), RECORD_NOTICE, &n);
        if (n == 0)
                return;
        notice = notices[sim_random(sim, n)]->object;
        if (!notice->recipients || notice->recipients->len == 0)
                return;
        sim_say(sim, from, "lies to n%d about a message", to->index);
        (sim_chance(sim, 50) ? ask_to_deliver : claim_outcome)(sim, from, to, notice,
                        g_ptr_array_index(notice->recipients, sim_random(sim, notice->recipients->len)));
}
