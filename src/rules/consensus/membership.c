/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Promotion, handover and removal. A joining peer becomes a voter once it is live and has the current value
 * on disk, and is withdrawn if that takes too long. The leader hands over if a smaller node ID has been live
 * for a while and has not just lost the lead, or before its own removal. It steps down before it sends the
 * handover, and never leads again in that term. */

#include <string.h>

#include "consensus/state.h"
#include "model/invitation.h"

static bool is_current(const Consensus *c, const char *node_id) {
        const Peering *peering = peering_find(c, node_id);

        return peering && !peering->uncounted && stamp_equal(peering->durable, c->memory.accepted.at) &&
               lease_is_fresh(c, node_id, value_election_timeout(c, c->memory.accepted.value) / 2);
}

/* A change that removes this node is pending. It is repeated until it is applied or expires. */
static bool is_leaving(const Consensus *c) {
        return c->now < c->leaving_until;
}

bool membership_leave(Consensus *c) {
        const Value *value = c->memory.accepted.value;

        for (size_t i = 0; i < value_n_voters(value); i++)
                if (strcmp(value_voter(value, i), c->node_id) != 0 && is_current(c, value_voter(value, i))) {
                        c->leaving_until = c->now + 5 * value_election_timeout(c, value);
                        return true;
                }
        return false;
}

static void propose(Consensus *c, ChangeKind kind, const Peer *peer, const char *cause) {
        g_autofree char *id = g_strdup_printf("%s %s %" G_GUINT64_FORMAT "/%" G_GUINT64_FORMAT,
                        change_kind_to_string(kind), peer->node_id, c->memory.accepted.at.term,
                        c->memory.accepted.at.seq);
        const Change change = {
                .id = id,
                .kind = kind,
                .target = peer->node_id,
                .cause = (char *) cause,
                .origin = c->node_id,
                /* not earlier than the peer's admission */
                .asked_at = value_meta(c->memory.accepted.value)->updated_at,
        };

        batch_enqueue(c, &change, /* reply_to= */ nullptr, USEC_INFINITY);
}

/* The node that began the join undoes it after timing.join, unless that node has crashed. */
static bool is_abandoned(Consensus *c, const Peer *peer) {
        const uint64_t received = consensus_join_progress(c, peer->node_id);
        Peering *peering = peering_get(c, peer->node_id);

        if (peering->join_since == 0 || peering->join_revision != peer->revision) {
                peering->join_revision = peer->revision;
                peering->join_since = peering->join_moved_at = c->now;
        }
        if (received != peering->join_received && c->now - peering->join_since < JOIN_MAX_USEC) {
                peering->join_received = received;
                peering->join_moved_at = c->now;
        }
        return c->now - peering->join_moved_at > 2 * c->timing.join &&
               c->now - c->lead_since > c->timing.dead_after;
}

static void finish_join(Consensus *c, const Peer *peer) {
        if (!peer->joining)
                return;
        if (is_current(c, peer->node_id))
                propose(c, CHANGE_PROMOTE, peer, "joined");
        else if (is_abandoned(c, peer))
                propose(c, CHANGE_WITHDRAW, peer, "abandoned join");
}

static bool may_lead(const Consensus *c, const char *node_id) {
        const Peering *peering = peering_find(c, node_id);
        const Heartbeat *said = liveness_last_said(&c->liveness, c->now, node_id);

        if (!is_current(c, node_id) || !said || !said->hears_majority || c->now < peering->handover_next)
                return false;
        if (is_leaving(c) || c->resigns)
                return true;
        return c->now >= peering->waits_until &&
               liveness_unbroken(&c->liveness, c->now, node_id) >= c->timing.settle;
}

static const char *choose_successor(const Consensus *c) {
        const Value *value = c->memory.accepted.value;

        for (size_t i = 0; i < value_n_voters(value); i++) {
                const char *voter = value_voter(value, i);

                if (strcmp(voter, c->node_id) == 0) {
                        if (!is_leaving(c) && !c->resigns)
                                return NULL;
                } else if (may_lead(c, voter)) {
                        return voter;
                }
        }
        return NULL;
}

static void hand_over(Consensus *c, const char *successor) {
        g_autofree char *to = g_strdup(successor);
        Handover message = { .term = c->memory.term };
        Peering *peering = peering_get(c, to);
        usec_t election = value_election_timeout(c, c->memory.accepted.value);

        peering->handover_next = c->now + (election << MIN(peering->handover_failures, 4u));
        peering->handover_failures++;
        election_step_down(c); /* must precede the message */
        consensus_send(c, to, CONSENSUS_METHOD_HANDOVER, &handover_type, &message,
                        /* urgent= */ true,
                        /* immediate= */ true);
}

void consensus_delay_handover(Consensus *c, usec_t until) {
        c->handover_at = MAX(c->handover_at, until);
}

void consensus_resign(Consensus *c, bool resigns) {
        c->resigns = resigns;
}

void membership_step(Consensus *c) {
        const char *successor;

        if (!replication_is_ready(c) || !g_queue_is_empty(&c->queue) || !consensus_acts(c, c->now))
                return;

        consensus_each_peer(c, finish_join);
        if (!g_queue_is_empty(&c->queue))
                return;

        /* A new leader first handles changes sent to the old leader, such as the old leader's removal. */
        if (!is_leaving(c) &&
                        c->now - c->lead_since < 2 * value_election_timeout(c, c->memory.accepted.value))
                return;
        if (!is_leaving(c) && c->now < c->handover_at)
                return;
        successor = choose_successor(c);
        if (successor)
                hand_over(c, successor);
}

/* removal */

static void send_removed(Consensus *c, const char *node, uint64_t version) {
        Removed message = { .version = version };

        consensus_send(c, node, CONSENSUS_METHOD_REMOVED, &removed_type, &message,
                        /* urgent= */ true,
                        /* immediate= */ true);
}

/* After a commit, notifies the removed nodes. */
void membership_shown(Consensus *c, const Value *previous) {
        size_t n;
        Record *const *peers = value_slice(previous, RECORD_PEER, &n);

        for (size_t i = 0; i < n && c->role == ROLE_LEADER; i++) {
                const Barred *barred = value_peer(c->shown.value, peers[i]->id)
                                                       ? NULL
                                                       : value_barred_node(c->shown.value, peers[i]->id);

                if (barred)
                        send_removed(c, barred->node_id, barred->version);
        }
        liveness_prune(&c->liveness, c->shown.value, c->memory.accepted.value);
}

/* A majority of the remaining voters committed the removal, so as many must report it. */
static bool is_removal_confirmed(const Consensus *c) {
        const Value *value = c->memory.accepted.value;
        size_t n_others = 0, n = 0;

        for (size_t i = 0; i < value_n_voters(value); i++) {
                const Peering *peering = peering_find(c, value_voter(value, i));

                if (strcmp(value_voter(value, i), c->node_id) == 0)
                        continue;
                n_others++;
                n += peering && peering->says_removed;
        }
        return n * 2 > n_others;
}

void membership_receive_removed(Consensus *c, const char *from, const Removed *removed) {
        Peering *peering;
        ConsensusEffect *effect;

        if (c->removed || removed->version == 0 || !consensus_is_member(c, from))
                return;
        consensus_rejected(c, c->now, from, REJECTION_REMOVED);
        peering = peering_get(c, from);
        if (peering->says_removed)
                return;
        peering->says_removed = true;

        c->removed = is_removal_confirmed(c);
        if (c->removed)
                election_step_down(c);
        effect = consensus_effect_new(CONSENSUS_REMOVED);
        effect->removal.node = g_strdup(from);
        effect->removal.version = removed->version;
        effect->removal.confirmed = c->removed;
        consensus_emit(c, effect, /* immediate= */ true);
}

/* A peer that still sends heartbeats to this node does not mean it. */
bool consensus_is_rejected(const Consensus *c, usec_t now) {
        FOREACH (const Peering, peering, c->peerings)
                if (peering->says_removed && !liveness_last_said(&c->liveness, now, peering->node_id))
                        return true;
        return false;
}

bool membership_answer_barred(Consensus *c, const char *from) {
        const Barred *barred = value_barred_node(c->shown.value, from);

        if (!barred || value_peer(c->shown.value, from))
                return false;
        send_removed(c, from, barred->version);
        return true;
}
