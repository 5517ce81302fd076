/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "consensus/consensus.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "consensus/guard.h"
#include "wire/codec.h"

/* peers */

static void peering_free(void *data) {
        Peering *peering = data;

        sightings_done(&peering->sightings);
        replication_forget_offer(peering);
        g_free(peering->node_id);
        g_free(peering);
}

bool consensus_is_voter(const Consensus *c) {
        return value_voter_rank(c->memory.accepted.value, c->node_id) >= 0;
}

void consensus_each_peer(Consensus *c, void (*fn)(Consensus *c, const Peer *peer)) {
        _cleanup_(value_unrefp) Value *value = value_ref(c->memory.accepted.value); /* fn may replace it */
        size_t n;
        Record *const *peers = value_slice(value, RECORD_PEER, &n);

        for (size_t i = 0; i < n; i++)
                if (strcmp(peers[i]->id, c->node_id) != 0)
                        fn(c, peers[i]->object);
}

/* helpers for steps */

usec_t consensus_random(Consensus *c, usec_t below) {
        /* splitmix64: works with any seed, and is reproducible */
        uint64_t z = c->random += UINT64_C(0x9e3779b97f4a7c15);

        z = (z ^ z >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
        z = (z ^ z >> 27) * UINT64_C(0x94d049bb133111eb);
        return (z ^ z >> 31) % below;
}

void consensus_send_text(Consensus *c, const char *node, const char *method, char *params, bool urgent,
                bool immediate) {
        ConsensusEffect *effect = consensus_effect_new(CONSENSUS_SEND);

        effect->send.node = g_strdup(node);
        effect->send.method = method;
        effect->send.params = params;
        effect->send.urgent = urgent;
        consensus_emit(c, effect, immediate);
}

void consensus_send(Consensus *c, const char *node, const char *method, const ObjectType *type,
                const void *message, bool urgent, bool immediate) {
        consensus_send_text(c, node, method, codec_encode_text(type, message), urgent, immediate);
}

/* lifecycle */

Consensus *consensus_new(const ConsensusSetup *setup, usec_t now) {
        const Durable *durable = setup->durable;
        Consensus *c = g_new0(Consensus, 1);
        Stamp accepted = { durable->accepted_term, durable->accepted_seq };
        Stamp committed = { durable->committed_term, durable->committed_seq };

        assert(setup->node_id);
        assert(durable->accepted);
        assert(durable->committed);

        c->node_id = g_strdup(setup->node_id);
        c->timing = setup->timing ? *setup->timing : CLUSTER_TIMING_DEFAULT;
        c->random = setup->seed;
        c->follow = setup->follow;
        c->catch_up = setup->catch_up;
        c->hooks = setup->history;
        c->userdata = setup->userdata;
        c->incarnation = setup->incarnation;
        c->started = c->now = now;
        c->peerings = g_ptr_array_new_with_free_func(peering_free);
        liveness_init(&c->liveness, &c->timing);

        c->disk.term = durable->term;
        c->disk.vote = g_strdup(durable->vote ?: "");
        stamped_set(&c->disk.accepted, accepted, durable->accepted);
        hard_copy(&c->memory, &c->disk);
        hard_copy(&c->flight, &c->disk);
        c->disk_committed = committed;
        stamped_set(&c->shown, committed, durable->committed);
        c->known_committed = committed;
        g_queue_init(&c->step_effects);
        g_queue_init(&c->held_effects);

        c->leader = g_strdup("");
        c->view_leader = g_strdup("");
        c->view_via = g_strdup("");
        c->view_term = durable->term;
        g_queue_init(&c->queue);
        g_queue_init(&c->guarded);
        g_queue_init(&c->relays);
        g_queue_init(&c->refused);
        c->proposed = g_ptr_array_new_with_free_func(queued_free);
        c->requests = g_ptr_array_new_with_free_func(request_free);
        replication_remember(c, &c->shown);
        replication_remember(c, &c->memory.accepted);

        c->fetch_next = now + 2 * c->timing.fetch_again; /* the leader is about to send an offer */
        election_arm(c);
        if (value_n_voters(c->memory.accepted.value) == 1 && consensus_is_voter(c))
                c->timer = now; /* a sole voter need not wait */
        return c;
}

Consensus *consensus_free(Consensus *c) {
        if (!c)
                return NULL;

        storage_release(c);
        hard_done(&c->memory);
        hard_done(&c->disk);
        hard_done(&c->flight);
        for (size_t i = 0; i < HISTORY_SIZE; i++)
                (void) value_unref(c->history[i].value);
        (void) value_unref(c->shown.value);
        (void) decoding_free(c->decoding);
        (void) ping_free(c->unanswered);
        batch_forget_refusals(c);
        g_queue_clear_full(&c->queue, queued_free);
        g_queue_clear_full(&c->guarded, queued_free);
        g_queue_clear_full(&c->relays, relay_free);
        g_ptr_array_unref(c->proposed);
        g_ptr_array_unref(c->requests);
        g_ptr_array_unref(c->peerings);
        liveness_done(&c->liveness);
        g_free(c->leader);
        g_free(c->view_leader);
        g_free(c->view_via);
        g_free(c->fetch_from);
        g_free(c->node_id);
        g_free(c);
        return NULL;
}

Value *consensus_first_value(const char *cluster_id, const Peer *self, usec_t now_realtime) {
        _cleanup_(value_unrefp) Value *empty = value_new_empty();
        _cleanup_(delta_freep) Delta *delta = delta_new();
        ClusterMeta *meta = cluster_meta_new();
        Peer *peer = peer_copy(self);

        peer->joining = false;
        peer->order = 1;
        peer->revision = 1;
        meta->cluster_id = g_strdup(cluster_id);
        meta->version = 1;
        meta->updated_at = now_realtime;
        meta->updated_by = g_strdup(self->node_id);
        meta->next_order = 2;
        meta->next_change = 1;
        delta_put_object(delta, RECORD_META, meta);
        delta_put_object(delta, RECORD_PEER, peer);
        delta_put_object(delta, RECORD_LEVEL, cluster_level_copy(&(ClusterLevel){ LEVEL_OWN }));
        return value_apply(empty, delta);
}

/* steps */

static void begin(Consensus *c, usec_t now, ConsensusEffects *effects) {
        assert(c);
        assert(effects);

        view_note_pause(c, now);
        c->now = MAX(c->now, now);
        c->effects = effects;
        view_report_lapse(c);
}

/* The order matters: each part may use the results of earlier ones. For example, a commit allows the next
 * proposal. */
static void end(Consensus *c) {
        view_identities_step(c);
        election_timeout(c);
        lease_step(c);
        replication_commit_step(c);
        view_step(c);
        forwarding_step(c);
        batch_step(c);
        membership_step(c);
        batch_step(c);
        forwarding_step(c);
        replication_step(c);
        if (c->role == ROLE_LEADER && !c->commit_announced)
                lease_ping_all(c);
        view_step(c);
        storage_step(c);
        c->effects = NULL;
}

void consensus_tick(Consensus *c, usec_t now, ConsensusEffects *effects) {
        begin(c, now, effects);
        batch_tick(c);
        replication_tick(c);
        end(c);
}

void consensus_persisted(Consensus *c, usec_t now, uint64_t number, int error, ConsensusEffects *effects) {
        begin(c, now, effects);
        storage_persisted(c, number, error);
        end(c);
}

void consensus_connected(Consensus *c, usec_t now, const char *node, ConsensusEffects *effects) {
        Peering *peering;

        begin(c, now, effects);
        peering = peering_find(c, node);
        if (peering) {
                peering->offered = (Stamp){};
                peering->refused = (RefusedDials){};
        }
        lease_connected(c, node);
        forwarding_connected(c, node);
        end(c);
}

void consensus_dialled(Consensus *c, usec_t now, const DialEffect *dial, const char *problem,
                ConsensusEffects *effects) {
        const DialAnswer answer = { .id = dial->id, .problem = (char *) problem };

        begin(c, now, effects);
        if (c->role == ROLE_LEADER)
                batch_note_dial(c, dial->id, dial->node, /* is_back= */ false, problem);
        else if (g_str_equal(dial->node, c->leader))
                consensus_send(c, dial->node, CONSENSUS_METHOD_DIALLED, &dial_answer_type, &answer,
                                /* urgent= */ true,
                                /* immediate= */ true);
        end(c);
}

void consensus_propose(Consensus *c, usec_t now, ConsensusEffects *effects) {
        begin(c, now, effects);
        c->must_propose = true;
        end(c);
        c->must_propose = false;
}

#define HANDLER(fn, Type)                                                                                   \
        static void handle_##fn(Consensus *c, const char *from, void *message) {                            \
                fn(c, from, (const Type *) message);                                                        \
        }
HANDLER(lease_pinged, Ping)
HANDLER(lease_ponged, Pong)
HANDLER(election_requested, VoteRequest)
HANDLER(election_answered, VoteAnswer)
HANDLER(election_handed_over, Handover)
HANDLER(forwarding_received, Forward)
HANDLER(forwarding_answered, ForwardAnswer)
HANDLER(view_fetched, Fetch)
HANDLER(view_value, Offer)
HANDLER(membership_receive_removed, Removed)
HANDLER(guard_dial_requested, DialRequest)

static void handle_dialled(Consensus *c, const char *from, void *message) {
        const DialAnswer *answer = message;

        batch_note_dial(c, answer->id, from, /* is_back= */ true, answer->problem);
}

static void handle_offer(Consensus *c, const char *from, void *message) {
        replication_received(c, from, message);
}

static void handle_heartbeat(Consensus *c, const char *from, void *message) {
        view_heartbeat(c, from, heartbeat_copy(message));
}

static const struct {
        const char *method;
        const ObjectType *type;
        void (*handle)(Consensus *c, const char *from, void *message);
        bool binds; /* this node may adopt the message's terms and seqs */
} handlers[] = {
        { CONSENSUS_METHOD_PING, &ping_type, handle_lease_pinged, .binds = true },
        { CONSENSUS_METHOD_PONG, &pong_type, handle_lease_ponged, .binds = true },
        { CONSENSUS_METHOD_VOTE, &vote_request_type, handle_election_requested, .binds = true },
        { CONSENSUS_METHOD_VOTED, &vote_answer_type, handle_election_answered, .binds = true },
        { CONSENSUS_METHOD_OFFER, &offer_type, handle_offer, .binds = true },
        { CONSENSUS_METHOD_HANDOVER, &handover_type, handle_election_handed_over },
        { CONSENSUS_METHOD_CHANGE, &forward_type, handle_forwarding_received },
        { CONSENSUS_METHOD_ANSWER, &forward_answer_type, handle_forwarding_answered },
        { CONSENSUS_METHOD_HEARTBEAT, &heartbeat_type, handle_heartbeat },
        { CONSENSUS_METHOD_FETCH, &fetch_type, handle_view_fetched },
        { CONSENSUS_METHOD_VALUE, &offer_type, handle_view_value, .binds = true },
        { CONSENSUS_METHOD_REMOVED, &removed_type, handle_membership_receive_removed },
        { CONSENSUS_METHOD_DIAL, &dial_request_type, handle_guard_dial_requested },
        { CONSENSUS_METHOD_DIALLED, &dial_answer_type, handle_dialled },
};

static void dispatch(Consensus *c, const char *from, size_t handler, void *message) {
        const bool is_sign_of_life = handlers[handler].type != &removed_type;

        if (strcmp(from, c->node_id) == 0 || membership_answer_barred(c, from))
                return;
        /* A node without a value knows no members yet, and accepts any authenticated node. */
        if (is_sign_of_life && (consensus_is_member(c, from) || c->shown.at.seq == 0))
                liveness_heard(&c->liveness, c->now, from);
        /* two hosts could vote twice, and lead twice in one term */
        if (view_seen_twice(c, c->now, from) && handlers[handler].binds &&
                        handlers[handler].handle != handle_lease_ponged) /* its pongs are not counted */
                return;
        if (plausibility_check(c, from, handlers[handler].type, message, handlers[handler].binds))
                handlers[handler].handle(c, from, message);
}

int consensus_receive(Consensus *c, usec_t now, const char *from, const char *method, const char *params,
                size_t size, ConsensusEffects *effects, char **reterr_text) {
        void *message;
        int error;

        assert(from);
        assert(method);

        for (size_t i = 0; i < G_N_ELEMENTS(handlers); i++) {
                if (strcmp(handlers[i].method, method) != 0)
                        continue;
                error = codec_decode(handlers[i].type, params, size, &message, reterr_text);
                if (error < 0)
                        return error;

                begin(c, now, effects);
                dispatch(c, from, i, message);
                end(c);
                (void) object_free(handlers[i].type, message);
                return 0;
        }
        if (reterr_text)
                *reterr_text = g_strdup_printf("no such method: %s", method);
        return -EOPNOTSUPP;
}

void consensus_read_clock(Consensus *c, usec_t now, usec_t realtime) {
        clock_update(&c->clock, &c->liveness, c->memory.accepted.value, c->node_id, now, realtime);
}

void consensus_note_message(Consensus *c, usec_t now, const char *from) {
        if (consensus_is_member(c, from))
                liveness_note_message(&c->liveness, now, from);
}

void consensus_note_transfer(Consensus *c, usec_t now, const char *node, uint64_t received) {
        const usec_t again = now + 2 * c->timing.heartbeat; /* the next report comes before that */
        Peering *peering = peering_find(c, node);

        if (!peering)
                return;
        peering->offered_at = now;
        peering->offered_slowly = true;
        peering->serve_next = c->fetch_next = again;
        forwarding_postpone(c, node, now);
        /* The leader's pings wait behind these bytes. After losing it, this node would need all views
         * again. */
        if (strcmp(node, c->leader) == 0 && received != peering->received)
                c->timer = MAX(c->timer, now + c->timing.dead_after);
        peering->received = received;
        c->received = MAX(c->received, received);
}

/* questions */

uint64_t consensus_join_progress(const Consensus *c, const char *node) {
        const LivePeer *peer = liveness_find(&c->liveness, node);

        if (strcmp(node, c->node_id) == 0)
                return consensus_is_voter(c) ? 0 : c->received;
        return peer && peer->said ? peer->said->received : 0;
}

/* A single node sends no pings or heartbeats. */
static bool is_alone(const Consensus *c) {
        size_t n;

        (void) value_slice(c->memory.accepted.value, RECORD_PEER, &n);
        return n <= 1;
}

usec_t consensus_deadline(const Consensus *c) {
        usec_t deadline;

        assert(c);

        deadline = MIN(storage_deadline(c), forwarding_deadline(c));
        if (c->decoding)
                deadline = MIN(deadline, c->decoding->next_at);
        if (!is_alone(c))
                deadline = MIN(deadline, c->heartbeat_next);
        if (c->role == ROLE_LEADER) {
                deadline = MIN(deadline, batch_deadline(c));
                if (!is_alone(c))
                        deadline = MIN(deadline, c->ping_next);
                deadline = MIN(deadline, lease_steps_down_at(c));
                if (c->view_acts)
                        deadline = MIN(deadline, consensus_acts_until(c));
        } else {
                deadline = MIN(deadline, c->timer);
        }
        return deadline;
}

const ClusterClock *consensus_clock(const Consensus *c) {
        return &c->clock;
}

uint64_t consensus_term(const Consensus *c) {
        return c->view_term;
}

const char *consensus_leader(const Consensus *c) {
        return c->view_leader;
}

const char *consensus_master(const Consensus *c, usec_t now) {
        const bool leads = g_str_equal(c->view_leader, c->node_id);

        return (leads ? consensus_acts(c, now) : !c->view_lapsed) ? c->view_leader : "";
}

const char *consensus_via(const Consensus *c) {
        return c->view_via;
}

Value *consensus_committed(const Consensus *c) {
        return c->shown.value;
}

uint64_t consensus_committed_term(const Consensus *c) {
        return c->shown.at.term;
}

usec_t consensus_election_timeout(const Consensus *c) {
        return value_election_timeout(c, c->shown.value);
}

void consensus_peer_life(const Consensus *c, usec_t now, const char *node, PeerLife *ret) {
        const LivePeer *peer = liveness_find(&c->liveness, node);
        const Peering *peering = peering_find(c, node);
        bool self = strcmp(node, c->node_id) == 0;

        *ret = (PeerLife){
                .live = self || liveness_is_live(&c->liveness, now, node),
                .last_heard = self   ? now
                              : peer ? peer->last_heard
                                     : 0,
                .last_message = self   ? now
                                : peer ? peer->last_message
                                       : 0,
                .problem = view_problem(c, now, node),
                .problem_since = peering ? peering->problem_since : 0,
                .hosts = view_two_hosts(c, now, node),
                .rejection = view_rejection(c, now, node),
        };
}

const Heartbeat *consensus_heartbeat(const Consensus *c, usec_t now, const char *node, usec_t *ret_age) {
        const Heartbeat *said = liveness_last_said(&c->liveness, now, node);

        if (said && ret_age)
                *ret_age = usec_sub(now, liveness_find(&c->liveness, node)->said_at);
        return said;
}

bool consensus_has_problem(const Consensus *c) {
        for (unsigned i = 0; i < c->peerings->len; i++)
                if (((const Peering *) g_ptr_array_index(c->peerings, i))->problem_since > 0)
                        return true;
        return false;
}

const char *consensus_check_leader(const Consensus *c, usec_t now, const char *node, uint64_t term) {
        PeerLife life;

        if (term < consensus_term(c))
                return "the term is over";
        if (term > consensus_term(c) || strcmp(consensus_leader(c), node) != 0 || *consensus_via(c))
                return "this node follows another master, or none";
        consensus_peer_life(c, now, node, &life);
        if (life.last_heard + consensus_election_timeout(c) < now)
                return "this node has lost contact with the master";
        return NULL;
}

const Value *consensus_accepted(const Consensus *c) {
        return c->memory.accepted.value;
}
