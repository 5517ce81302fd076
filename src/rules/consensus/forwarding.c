/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Changes requested on this node. They are sent to the leader, through another node if necessary, and
 * repeated until their deadline. Remembered change IDs prevent applying one twice. The answer waits until
 * this node shows the value that contains the change. */

#include <assert.h>
#include <string.h>

#include "consensus/refusal.h"
#include "consensus/state.h"

void request_free(void *data) {
        Request *request = data;

        if (!request)
                return;
        (void) change_free(request->change);
        (void) forward_answer_free(request->answer);
        g_free(request->sent_to);
        g_free(request);
}

void relay_free(void *data) {
        Relay *relay = data;

        if (!relay)
                return;
        g_free(relay->id);
        g_free(relay->from);
        g_free(relay);
}

static Request *find_request(const Consensus *c, const char *id) {
        for (unsigned i = 0; i < c->requests->len; i++) {
                Request *request = g_ptr_array_index(c->requests, i);

                if (g_strcmp0(request->change->id, id) == 0)
                        return request;
        }
        return NULL;
}

static void emit_answer(Consensus *c, ChangeAnswer *answer_consumed) {
        ConsensusEffect *effect = consensus_effect_new(CONSENSUS_ANSWER);

        effect->answer = answer_consumed;
        consensus_emit(c, effect, /* immediate= */ true);
}

static ChangeAnswer *make_answer(
                const Consensus *c, const char *id, ChangeOutcome outcome, const char *text) {
        const ClusterMeta *meta = value_meta(c->shown.value);
        ChangeAnswer *answer = change_answer_new();

        answer->id = g_strdup(id);
        answer->outcome = outcome;
        answer->text = g_strdup(text);
        answer->version = meta ? meta->version : 0;
        return answer;
}

void consensus_submit(
                Consensus *c, usec_t now, const Change *change, usec_t deadline, ConsensusEffects *effects) {
        Request *request;

        assert(change && change->id && *change->id);

        c->effects = effects;
        c->now = MAX(c->now, now);
        if (find_request(c, change->id)) {
                emit_answer(c, make_answer(c, change->id, CHANGE_REFUSED,
                                               "This change is already in progress."));
                return;
        }
        if (c->requests->len >= CHANGES_QUEUED_MAX) {
                emit_answer(c, make_answer(c, change->id, CHANGE_REFUSED,
                                               "Too many changes are waiting on this node. Try again "
                                               "later."));
                return;
        }
        request = g_new0(Request, 1);
        request->change = change_copy(change);
        g_free(request->change->origin);
        request->change->origin = g_strdup(c->node_id);
        request->deadline = deadline;
        g_ptr_array_add(c->requests, request);
        consensus_tick(c, now, effects);
}

void forwarding_answer_locally(Consensus *c, const char *id, const ChangeAnswer *answer, Stamp at) {
        Request *request = find_request(c, id);

        if (!request)
                return;
        (void) forward_answer_free(request->answer);
        request->answer = forward_answer_new();
        request->answer->answer = change_answer_copy(answer);
        request->answer->value_term = at.term;
        request->answer->value_seq = at.seq;
}

void forwarding_proposed(Consensus *c, const char *id) {
        Request *request = find_request(c, id);

        if (request)
                request->maybe_done = true;
}

/* The change was not accepted. Retry soon, or at once if the leader changes. */
void forwarding_retry(Consensus *c, const char *id) {
        Request *request = find_request(c, id);

        if (!request)
                return;
        request->is_under_way = false;
        request->again_at = c->now + value_election_timeout(c, c->memory.accepted.value) / 4;
}

static ChangeAnswer *give_up(const Consensus *c, const Request *request) {
        g_autofree char *text = request->maybe_done
                                                ? refusal_without_confirmation(consensus_census(c, c->now))
                                                : refusal_without_quorum(consensus_census(c, c->now),
                                                                  REFUSAL_NO_CHANGE);

        return make_answer(c, request->change->id,
                        request->maybe_done ? CHANGE_UNKNOWN_OUTCOME : CHANGE_NO_QUORUM, text);
}

/* Returns the final answer, or NULL. A remembered answer is valid regardless of the leader that proposed
 * it. */
static ChangeAnswer *settled(const Consensus *c, const Request *request) {
        const ChangeAnswer *remembered = value_object(c->shown.value, RECORD_CHANGE, request->change->id);

        if (remembered)
                return change_answer_copy(remembered);
        if (request->answer) {
                Stamp at = { request->answer->value_term, request->answer->value_seq };

                if (stamp_compare(c->shown.at, at) >= 0)
                        return change_answer_copy(request->answer->answer);
        }
        if (c->now < request->deadline)
                return NULL;
        return give_up(c, request);
}

/* Translates a deadline into the clock of the receiver, by its last heartbeat. The result is never later
 * than the deadline, although that heartbeat took a while, and the other clock may be 10 % slower. For
 * example, a heartbeat says 500 s, and the deadline is 10 s after its arrival. That gives 509 s. If the
 * result is too early, the receiver asks for another copy. */
static void set_deadline(const Consensus *c, Forward *message, const char *to, usec_t deadline) {
        const LivePeer *peer = liveness_find(&c->liveness, to);
        const Heartbeat *said = peer ? peer->said : nullptr;
        const usec_t span = said ? usec_sub(deadline, peer->said_at) : 0;

        message->incarnation = said ? said->incarnation : 0;
        message->deadline = CLAMP(usec_add(said ? said->sent : 0, span - span / 10), 1, (usec_t) INT64_MAX);
}

static void forward(Consensus *c, Request *request, const char *to) {
        Forward message = { .change = request->change, .term = c->view_term };

        set_deadline(c, &message, to, request->deadline);
        g_free(request->sent_to);
        request->sent_to = g_strdup(to);
        request->sent_term = c->view_term;
        request->again_at = c->now + 2 * value_election_timeout(c, c->memory.accepted.value);
        request->is_under_way = true;
        request->maybe_done = true;
        consensus_send(c, to, CONSENSUS_METHOD_CHANGE, &forward_type, &message,
                        /* urgent= */ false,
                        /* immediate= */ true);
}

/* A copy is valid only in the term that it names. For example, a node sends a change through a peer that
 * still names the dead leader of term 4. If that peer then wins term 5, it needs a new copy. */
static bool was_sent_to(const Consensus *c, const Request *request, const char *node) {
        return g_strcmp0(request->sent_to, node) == 0 && request->sent_term == c->view_term;
}

static void pursue(Consensus *c, Request *request) {
        const char *to;

        if (request->answer)
                return; /* answered; waiting for the value */
        if (c->role == ROLE_LEADER) {
                if (g_strcmp0(request->sent_to, c->node_id) == 0 && c->now < request->again_at)
                        return;
                g_free(request->sent_to);
                request->sent_to = g_strdup(c->node_id);
                request->again_at = c->now + value_election_timeout(c, c->memory.accepted.value) / 4;
                batch_enqueue(c, request->change, /* reply_to= */ nullptr, request->deadline);
                return;
        }

        to = *c->view_via ? c->view_via : c->view_leader;
        if (!*to || strcmp(to, c->node_id) == 0)
                return;
        if (!was_sent_to(c, request, to) || c->now >= request->again_at)
                forward(c, request, to);
}

void forwarding_step(Consensus *c) {
        for (unsigned i = 0; i < c->requests->len;) {
                Request *request = g_ptr_array_index(c->requests, i);
                ChangeAnswer *answer = settled(c, request);

                if (answer) {
                        batch_withdraw(c, request->change->id);
                        emit_answer(c, answer);
                        g_ptr_array_remove_index(c->requests, i);
                        continue;
                }
                pursue(c, request);
                i++;
        }
}

/* Messages on the old connection may be lost. */
void forwarding_connected(Consensus *c, const char *node) {
        for (unsigned i = 0; i < c->requests->len; i++) {
                Request *request = g_ptr_array_index(c->requests, i);

                if (g_strcmp0(request->sent_to, node) == 0)
                        g_clear_pointer(&request->sent_to, g_free);
        }
}

/* The long message may be a change itself, or delay its answer. A refused change waits for neither. */
void forwarding_postpone(Consensus *c, const char *node, usec_t now) {
        const usec_t again = now + 2 * value_election_timeout(c, c->memory.accepted.value);

        FOREACH (Request, request, c->requests)
                if (request->is_under_way && was_sent_to(c, request, node))
                        request->again_at = again;
}

static bool waits_for_leader(const Consensus *c, const Request *request) {
        return !request->answer && (c->role == ROLE_LEADER || *c->view_leader);
}

usec_t forwarding_deadline(const Consensus *c) {
        usec_t deadline = USEC_INFINITY;

        for (unsigned i = 0; i < c->requests->len; i++) {
                const Request *request = g_ptr_array_index(c->requests, i);

                deadline = MIN(deadline, request->deadline);
                if (waits_for_leader(c, request) && request->again_at > 0)
                        deadline = MIN(deadline, request->again_at);
        }
        return deadline;
}

/* other nodes' changes */

/* text: NULL if the change may be retried */
static void refuse(Consensus *c, const char *to, const char *id, const char *text) {
        ChangeAnswer refusal = { .id = (char *) id, .outcome = CHANGE_REFUSED, .text = (char *) text };
        ForwardAnswer message = {
                .id = (char *) id,
                .answer = text ? &refusal : NULL,
                .value_term = text ? c->memory.term : 0,
        };

        consensus_send(c, to, CONSENSUS_METHOD_ANSWER, &forward_answer_type, &message,
                        /* urgent= */ false,
                        /* immediate= */ true);
}

/* By this node's clock. A deadline for an earlier process of this node counts as passed. */
static usec_t deadline_of(const Consensus *c, const Forward *forward) {
        if (forward->deadline == 0) /* LEVEL_MIN */
                return USEC_INFINITY;
        return forward->incarnation == c->incarnation ? forward->deadline : 0;
}

static void relay(Consensus *c, const char *from, const Forward *forward) {
        Forward message = { .change = forward->change, .term = forward->term, .relayed = true };
        Relay *relay = g_new(Relay, 1);

        set_deadline(c, &message, c->leader, deadline_of(c, forward));
        *relay = (Relay){ g_strdup(forward->change->id), g_strdup(from) };
        g_queue_push_tail(&c->relays, relay);
        if (g_queue_get_length(&c->relays) > RELAYS_MAX)
                relay_free(g_queue_pop_head(&c->relays));
        consensus_send(c, c->leader, CONSENSUS_METHOD_CHANGE, &forward_type, &message,
                        /* urgent= */ false,
                        /* immediate= */ true);
}

/* Refuses changes that only the leader may request. Delivery outcomes must not come through another node,
 * which could lie about their origin. The sender retries once it has direct contact. */
static const char *objection(const Consensus *c, const char *from, const Forward *forward) {
        const Peering *peering = peering_find(c, from);

        if (forward->change->kind == CHANGE_PROMOTE)
                return "Only the master can make a joining node a voter.";
        if (forward->change->kind == CHANGE_RECORDS &&
                        (forward->relayed || !change_reports_outcomes(c->memory.accepted.value,
                                                             forward->change, peering ? peering->led : 0)))
                return "Only the master can change check states and notifications. Other nodes can only "
                       "report their own delivery attempts.";
        return NULL;
}

/* The connection proves the sender. The origin of a forwarded change is only the sender's claim. */
static void set_origin(const Consensus *c, const char *from, const Forward *forward) {
        g_autofree char *claimed = g_steal_pointer(&forward->change->origin);
        bool is_member = claimed && consensus_is_member(c, claimed);

        if (!forward->relayed || c->role != ROLE_LEADER)
                forward->change->origin = g_strdup(from);
        else
                forward->change->origin =
                                g_strdup_printf("%s via %s", is_member ? claimed : "unknown", from);
}

void forwarding_received(Consensus *c, const char *from, const Forward *forward) {
        Change *change = forward->change;
        const char *text;

        if (!*change->id || !consensus_is_member(c, from))
                return;
        set_origin(c, from, forward);

        if (forward->term != c->memory.term || c->now >= deadline_of(c, forward))
                refuse(c, from, change->id, NULL);
        else if (c->role == ROLE_LEADER && (text = objection(c, from, forward)))
                refuse(c, from, change->id, text);
        else if (c->role == ROLE_LEADER)
                batch_enqueue(c, change, from, deadline_of(c, forward));
        else if (!forward->relayed && *c->leader)
                relay(c, from, forward);
        else
                refuse(c, from, change->id, NULL);
}

static char *take_relay(Consensus *c, const char *id) {
        for (GList *l = c->relays.head; l; l = l->next) {
                Relay *relay = l->data;

                if (strcmp(relay->id, id) == 0) {
                        char *from = g_strdup(relay->from);

                        g_queue_delete_link(&c->relays, l);
                        relay_free(relay);
                        return from;
                }
        }
        return NULL;
}

void forwarding_answered(Consensus *c, const char *from, const ForwardAnswer *answer) {
        Request *request = find_request(c, answer->id);
        g_autofree char *relayed_for = NULL;
        Stamp at = { answer->value_term, answer->value_seq };

        if (!request) {
                relayed_for = take_relay(c, answer->id);
                if (relayed_for)
                        consensus_send(c, relayed_for, CONSENSUS_METHOD_ANSWER, &forward_answer_type, answer,
                                        /* urgent= */ false,
                                        /* immediate= */ true);
                return;
        }
        if (g_strcmp0(request->sent_to, from) != 0)
                return;
        /* Ignore an earlier leader's refusal: the leader asked since may still apply the change. */
        if (answer->answer && answer->answer->outcome != CHANGE_DONE && at.term != request->sent_term)
                return;
        if (answer->answer && strcmp(answer->answer->id, answer->id) == 0)
                forwarding_answer_locally(c, answer->id, answer->answer, at);
        else
                forwarding_retry(c, answer->id);
}
