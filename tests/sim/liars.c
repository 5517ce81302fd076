/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Members that lie. Each message is well-formed and refers to the current state. */

#include <string.h>

#include "consensus/messages.h"
#include "sim.h"
#include "verdict/messages.h"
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

static void lie_about_delivery(Sim *sim) {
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

static void ask_for_round(
                Sim *sim, const SimNode *from, const SimNode *to, uint64_t round, uint64_t revisions_ahead) {
        size_t n;
        Record *const *checks = value_slice(core_value(to->core), RECORD_CHECK, &n);
        const Check *check = n > 0 ? checks[0]->object : NULL;

        if (check)
                net_inject(sim, from, to, METHOD_ROUND, &round_params_type,
                                &(RoundParams){ .check_id = check->id,
                                                .revision = check->revision + revisions_ahead,
                                                .round = round });
}

/* A round is still queued when the node learns that it was removed. */
void liars_before_removal(Sim *sim, SimNode *to) {
        const SimNode *leader = sim_find(sim, consensus_leader(node_consensus(to)));

        if (leader && leader != to)
                ask_for_round(sim, leader, to, BAD_ROUND + 1, /* revisions_ahead= */ 0);
}

/* Only a handover of the term that the node promised silence for ends that silence. */
static void claim_handover(Sim *sim, const SimNode *from, SimNode *to) {
        if (sim_clock(sim, to) >= to->seen.silent_until)
                return;
        to->seen.false_vote_term = to->disk.term + 500;
        net_inject(sim, from, to, CONSENSUS_METHOD_VOTE, &vote_request_type,
                        &(VoteRequest){ .term = to->seen.false_vote_term,
                                        .trial = true,
                                        .handover = to->seen.false_vote_term - 1 });
}

/* A follower asks for a pending message. The leader asks for one that is settled, and for one with an alert
 * that the node does not have yet. */
static void ask_out_of_step(Sim *sim, const SimNode *from, const SimNode *to, bool leads) {
        size_t n;
        Record *const *notices = value_slice(core_value(to->core), RECORD_NOTICE, &n);
        const Notice *notice = n > 0 ? notices[sim_random(sim, n)]->object : NULL;
        const Recipient *recipient;
        DeliverParams params;

        if (!notice || !notice->recipients || notice->recipients->len == 0)
                return;
        recipient = g_ptr_array_index(notice->recipients, 0);
        params = (DeliverParams){
                .term = leads ? consensus_term(node_consensus(to)) : 1,
                .notice = notice->id,
                .recipient = recipient->address,
                .attempt = 1000,
                .within = USEC_PER_MINUTE,
                .alert = notice->alert_id,
        };
        if (leads == (recipient->state != DELIVERY_OWED))
                net_inject(sim, from, to, METHOD_DELIVER, &deliver_params_type, &params);
        params.notice = (char *) BAD_NAME;
        params.is_test = true;
        params.check = (char *) notice_item_check_id(notice_first(notice));
        params.revision = UINT32_MAX;
        net_inject(sim, from, to, METHOD_DELIVER, &deliver_params_type, &params);
}

/* It announces a shutdown that never comes, and claims what only the master may say. */
static void lie_about_itself(Sim *sim, SimNode *from, const SimNode *to) {
        HeartbeatResult result = { (char *) BAD_NAME };

        from->has_feigned_reboot = true;
        net_inject(sim, from, to, METHOD_SHUTDOWN, &shutdown_params_type, &(ShutdownParams){ true });
        net_inject(sim, from, to, METHOD_HEARTBEAT_STATE, &heartbeat_result_type, &result);
        if (g_strcmp0(core_heartbeat_problem(to->core), BAD_NAME) == 0)
                sim_fail(sim, "n%d believes a follower about heartbeat_url", to->index);
}

void liars_speak(Sim *sim) {
        SimNode *from = operators_someone(sim), *to = operators_someone(sim);

        lie_about_delivery(sim);
        if (to && sim_chance(sim, 50))
                from = faults_leader(sim) ?: from;
        if (from == to)
                return;
        sim_say(sim, from, "asks n%d for things that it must not do", to->index);
        if (strcmp(consensus_leader(node_consensus(to)), from->id) == 0) {
                ask_for_round(sim, from, to, BAD_ROUND, /* revisions_ahead= */ 1);
                ask_out_of_step(sim, from, to, /* leads= */ true);
        } else {
                ask_for_round(sim, from, to, BAD_ROUND, /* revisions_ahead= */ 0);
                claim_handover(sim, from, to);
                lie_about_itself(sim, from, to);
                ask_out_of_step(sim, from, to, /* leads= */ false);
        }
        node_carry_out(sim, to);
}
