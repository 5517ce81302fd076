/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Leader election. A node without a leader first asks for pre-votes, which raise no term. If it would win,
 * it starts an election in a new term. Voters with smaller node IDs start sooner, unless they have lost the
 * lead.
 *
 * A node grants one vote per term, and writes it to disk before answering. The candidate's value must not be
 * older than its own. A node that answered a ping grants no vote for that ping's E; the lease depends on
 * this. */

#include <string.h>

#include "consensus/state.h"

void election_arm(Consensus *c) {
        usec_t election = value_election_timeout(c, c->memory.accepted.value);
        usec_t rank = trouble_rank(c);

        c->timer = c->now + election + MIN(rank, 6) * election / 4 + consensus_random(c, election / 8 + 1);
        if (c->timer < c->silent_until)
                c->timer = c->silent_until;
}

static void set_leader(Consensus *c, const char *leader) {
        if (strcmp(c->leader, leader) == 0)
                return;
        g_free(c->leader);
        c->leader = g_strdup(leader);
        c->leader_since = c->now;
}

void election_forget_leader(Consensus *c) {
        set_leader(c, "");
}

void election_step_down(Consensus *c) {
        bool led = c->role == ROLE_LEADER;

        c->role = ROLE_FOLLOWER;
        c->handover = 0;
        c->leaving_until = 0;
        if (!led)
                return;
        set_leader(c, "");
        FOREACH (Peering, peering, c->peerings)
                replication_forget_offer(peering);
        batch_abandon(c);
        election_arm(c);
}

void election_adopt_term(Consensus *c, uint64_t term) {
        if (term <= c->memory.term)
                return;
        c->memory.term = term;
        g_free(c->memory.vote);
        c->memory.vote = g_strdup("");
        if (c->role != ROLE_FOLLOWER)
                election_arm(c);
        election_step_down(c);
        set_leader(c, "");
        g_clear_pointer(&c->unanswered, ping_free);
}

void election_follow(Consensus *c, const char *leader) {
        election_step_down(c);
        set_leader(c, leader);
        peering_get(c, leader)->led = c->memory.term;
        if (c->reign.term != c->memory.term) /* it is about to send an offer */
                c->fetch_next = MAX(c->fetch_next, c->now + c->timing.fetch_again);
        trouble_note_leader(c, leader);
        election_arm(c);

        /* The leader has lasted, so any handover to it succeeded. */
        if (c->now - c->leader_since > 3 * value_election_timeout(c, c->memory.accepted.value))
                peering_get(c, leader)->handover_failures = 0;
}

static bool has_majority_of_votes(const Consensus *c) {
        const Value *value = c->memory.accepted.value;
        size_t n = 0;

        for (size_t i = 0; i < value_n_voters(value); i++) {
                const Peering *peering = peering_find(c, value_voter(value, i));

                n += strcmp(value_voter(value, i), c->node_id) == 0 || (peering && peering->granted);
        }
        return n * 2 > value_n_voters(value);
}

static void become_leader(Consensus *c) {
        _cleanup_(value_unrefp) Value *value = value_ref(c->memory.accepted.value);

        c->role = ROLE_LEADER;
        batch_forget_refusals(c);
        c->handover = 0;
        c->leaving_until = 0;
        set_leader(c, c->node_id);
        trouble_note_leader(c, c->node_id);
        c->lead_term = c->memory.term;
        c->lead_since = c->granted_at = c->now;
        c->short_at = (Stamp){};
        c->short_election = USEC_INFINITY;
        c->ping_next = c->now;
        for (unsigned i = 0; i < c->peerings->len; i++) {
                Peering *peering = g_ptr_array_index(c->peerings, i);

                peering->known = peering->wants_whole = false;
                if (peering->uncounted != PEER_PROBLEM_TWO_HOSTS)
                        peering->uncounted = PEER_PROBLEM_NONE;
                peering->durable = peering->held = peering->offered = (Stamp){};
                peering->echo = peering->asked_at = peering->round_trip = peering->commit_time = 0;
        }
        replication_contact(c, c->memory.accepted.at, c->now);
        /* First commit the accepted value in the new term. This also commits everything acknowledged in
         * earlier terms, so no change of voters builds on a value that may still be lost. */
        replication_propose(c, value);
}

static void ask_for_vote(Consensus *c, const Peer *peer) {
        VoteRequest request = {
                .term = c->memory.term + (c->role == ROLE_PRE_CANDIDATE),
                .trial = c->role == ROLE_PRE_CANDIDATE,
                .accepted_term = c->memory.accepted.at.term,
                .accepted_seq = c->memory.accepted.at.seq,
                .handover = c->handover,
        };

        if (!peer->joining)
                consensus_send(c, peer->node_id, CONSENSUS_METHOD_VOTE, &vote_request_type, &request,
                                /* urgent= */ true,
                                /* immediate= */ false);
}

static void stand(Consensus *c, bool trial) {
        c->role = trial ? ROLE_PRE_CANDIDATE : ROLE_CANDIDATE;
        set_leader(c, "");
        g_clear_pointer(&c->unanswered, ping_free); /* the next leader would mistake the echo for its own */
        if (!trial) {
                c->memory.term++; /* at every election, also of a cluster of one */
                g_free(c->memory.vote);
                c->memory.vote = g_strdup(c->node_id);
        }
        election_arm(c);
        for (unsigned i = 0; i < c->peerings->len; i++)
                ((Peering *) g_ptr_array_index(c->peerings, i))->granted = false;
        consensus_each_peer(c, ask_for_vote);

        if (!has_majority_of_votes(c))
                return;
        if (trial)
                stand(c, false);
        else
                become_leader(c);
}

static void election_stand(Consensus *c, uint64_t handover) {
        c->handover = handover;
        trouble_note_handover(c, handover);
        stand(c, handover == 0);
}

/* During its first E, a process may be bound by promises made before the restart. A sole voter made none. */
static bool has_just_started(const Consensus *c) {
        return value_n_voters(c->disk.accepted.value) > 1 &&
               c->now - c->started < value_election_timeout(c, c->disk.accepted.value);
}

void election_timeout(Consensus *c) {
        if (c->role == ROLE_LEADER || c->now < c->timer)
                return;

        set_leader(c, "");
        /* Do not start an election while a vote or value is not yet on disk. */
        if (consensus_is_voter(c) && !c->disk_failed && !c->removed && !has_just_started(c) &&
                        hard_equal(&c->memory, &c->disk))
                election_stand(c, 0);
        else
                election_arm(c);
}

/* Whether this node must not vote now. A handover cancels only the promise made in the same term. */
static bool is_silent(const Consensus *c, const VoteRequest *request) {
        if (c->disk_failed || c->removed || c->role == ROLE_LEADER)
                return true;
        if (c->now - c->started < value_election_timeout(c, c->disk.accepted.value))
                return true;
        return c->now < c->silent_until && (request->handover == 0 || request->handover != c->silent_term);
}

static bool may_grant(const Consensus *c, const char *from, const VoteRequest *request) {
        Stamp candidate = { request->accepted_term, request->accepted_seq };

        if (stamp_compare(candidate, c->memory.accepted.at) < 0)
                return false;
        if (request->trial)
                return request->term > c->memory.term;
        return request->term == c->memory.term && (!*c->memory.vote || strcmp(c->memory.vote, from) == 0);
}

void election_requested(Consensus *c, const char *from, const VoteRequest *request) {
        VoteAnswer answer = { .term = request->term, .trial = request->trial };

        /* No answer: the term in a refusal would only disturb the candidate. */
        if (is_silent(c, request))
                return;

        trouble_note_handover(c, request->handover);
        if (!request->trial)
                election_adopt_term(c, request->term);
        answer.granted = may_grant(c, from, request);
        answer.own_term = c->memory.term;
        if (answer.granted && !request->trial) {
                g_free(c->memory.vote);
                c->memory.vote = g_strdup(from);
                election_arm(c);
        }
        consensus_send(c, from, CONSENSUS_METHOD_VOTED, &vote_answer_type, &answer,
                        /* urgent= */ true,
                        /* immediate= */ false);
}

void election_answered(Consensus *c, const char *from, const VoteAnswer *answer) {
        if (c->disk_failed)
                return;
        if (!answer->granted) {
                election_adopt_term(c, answer->own_term);
                return;
        }
        if (answer->trial ? c->role != ROLE_PRE_CANDIDATE || answer->term != c->memory.term + 1
                          : c->role != ROLE_CANDIDATE || answer->term != c->memory.term)
                return;

        peering_get(c, from)->granted = true;
        if (!has_majority_of_votes(c))
                return;
        if (answer->trial)
                stand(c, false);
        else
                become_leader(c);
}

void election_handed_over(Consensus *c, const char *from, const Handover *handover) {
        if (c->role == ROLE_LEADER || c->disk_failed || c->removed || has_just_started(c) ||
                        !consensus_is_voter(c) || handover->term == 0 || handover->term != c->memory.term ||
                        strcmp(c->leader, from) != 0 || !hard_equal(&c->memory, &c->disk))
                return;
        election_stand(c, handover->term);
}
