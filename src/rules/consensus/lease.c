/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The lease, which makes a leader master. Every ping carries its send time and E. A node that answers
 * promises not to vote for E. While a majority has answered pings sent less than 3/4 E ago, no other leader
 * can exist. This holds even if clock rates differ by 10 %: the promise starts later and lasts a third
 * longer.
 *
 * Pings and pongs acknowledge only durable data, so they do not wait for writes. A slow disk delays changes,
 * but not the lease.
 *
 * E is part of the value and may change. The lease uses the smallest of:
 *   - the E in the answered ping
 *   - the leader's current E
 *   - the E on the follower's disk, for which the follower withholds votes after a restart
 *   - any earlier E of this term that a late offer could still write to the follower's disk */

#include <string.h>

#include "consensus/state.h"

static void ping_peer(Consensus *c, const Peer *peer) {
        const Peering *peering = peering_get(c, peer->node_id);
        Ping ping = {
                .term = c->memory.term,
                .sent = c->now,
                .election_timeout = value_election_timeout(c, c->memory.accepted.value),
                .committed_term = c->known_committed.term,
                .committed_seq = c->known_committed.seq,
                .told_term = peering->durable.term,
                .told_seq = peering->durable.seq,
                .stalled = view_is_stalled(c),
                .lapsed = !consensus_acts(c, c->now),
        };

        consensus_send(c, peer->node_id, CONSENSUS_METHOD_PING, &ping_type, &ping,
                        /* urgent= */ true,
                        /* immediate= */ true);
}

/* Pings are most of an idle cluster's traffic. On good lines, a long lease needs only those that travel
 * with the heartbeats. If the answers use up most of the lease, only frequent pings keep it from lapsing. */
static usec_t ping_interval(const Consensus *c) {
        const usec_t election = value_election_timeout(c, c->memory.accepted.value);
        const usec_t lateness = consensus_lateness(c);

        if (lateness == 0 && election >= 3 * c->timing.heartbeat)
                return MAX(election / 10, c->timing.heartbeat);
        if (lateness > election / 2)
                return MIN(election / 10, MAX(election / 30, c->timing.heartbeat / 10));
        return election / 10;
}

void lease_ping_all(Consensus *c) {
        c->ping_next = c->now + ping_interval(c);
        if (!storage_has_term(c)) /* a sole voter elects itself before its term is on the disk */
                return;
        c->commit_announced = true;
        consensus_each_peer(c, ping_peer);
}

/* A peer that returns may have lost what it acknowledged. Only its answer to a ping shows that, and an offer
 * would cover it up. */
void lease_connected(Consensus *c, const char *node_id) {
        const Peer *peer = value_peer(c->memory.accepted.value, node_id);
        Peering *peering = peering_find(c, node_id);

        if (c->role != ROLE_LEADER || !storage_has_term(c) || !peer || !peering || peering->durable.seq == 0)
                return;
        peering->asked_at = c->now;
        ping_peer(c, peer);
}

/* the follower's side */

static usec_t clamp_election(const Consensus *c, usec_t election) {
        return CLAMP(election, c->timing.election_min, c->timing.election_max);
}

/* The pong is sent once its term is durable. The promise not to vote began when the ping arrived. */
void lease_pong(Consensus *c, const char *to, const Ping *ping, bool wants_whole) {
        Pong pong = {
                .term = c->memory.term,
                .durable_term = c->disk.accepted.at.term,
                .durable_seq = c->disk.accepted.at.seq,
                .held_term = c->memory.accepted.at.term,
                .held_seq = c->memory.accepted.at.seq,
                .wants_whole = wants_whole,
        };

        if (ping) {
                pong.sent = ping->sent;
                pong.election_timeout = MIN(clamp_election(c, ping->election_timeout),
                                value_election_timeout(c, c->disk.accepted.value));
                pong.told_term = ping->told_term;
                pong.told_seq = ping->told_seq;
        }
        consensus_send(c, to, CONSENSUS_METHOD_PONG, &pong_type, &pong,
                        /* urgent= */ true,
                        /* immediate= */ storage_has_term(c));
}

/* After a write: answers the waiting ping, if any, and reports the accepted value. */
void lease_answer_waiting(Consensus *c) {
        if (c->role != ROLE_FOLLOWER || !*c->leader || !storage_has_term(c))
                return;
        lease_pong(c, c->leader, c->unanswered, false);
        g_clear_pointer(&c->unanswered, ping_free);
}

void lease_pinged(Consensus *c, const char *from, const Ping *ping) {
        Stamp committed = { ping->committed_term, ping->committed_seq };
        usec_t until = c->now + clamp_election(c, ping->election_timeout);

        if (c->disk_failed || c->removed)
                return;
        if (ping->term < c->memory.term) {
                lease_pong(c, from, NULL, false); /* the higher term makes the sender step down */
                return;
        }
        election_adopt_term(c, ping->term);
        if (c->role == ROLE_LEADER || (*c->leader && strcmp(c->leader, from) != 0))
                return; /* this term already has another leader */

        c->silent_until = MAX(c->silent_until, until);
        c->silent_term = ping->term;
        c->leader_stalled = ping->stalled;
        c->leader_lapsed = ping->lapsed;
        election_follow(c, from);
        /* A commit in a future term is impossible. Accepting it would hide all real commits. */
        if (committed.term <= ping->term && stamp_compare(committed, c->known_committed) > 0)
                c->known_committed = committed;
        replication_contact(c, c->known_committed, c->now);

        if (storage_has_term(c)) {
                lease_pong(c, from, ping, false);
        } else {
                (void) ping_free(c->unanswered);
                c->unanswered = ping_copy(ping);
        }
        view_refute(c, committed);
}

/* the leader's side */

static void mark_rolled_back(Consensus *c, Peering *peering) {
        ConsensusEffect *effect;

        if (peering->uncounted)
                return;
        peering->uncounted = PEER_PROBLEM_ROLLED_BACK;
        effect = consensus_effect_new(CONSENSUS_LOST_STATE);
        effect->lost_state.node = g_strdup(peering->node_id);
        consensus_emit(c, effect, /* immediate= */ true);
}

static void take_echo(Consensus *c, Peering *peering, const Pong *pong) {
        Stamp told = { pong->told_term, pong->told_seq },
              durable = { pong->durable_term, pong->durable_seq };

        /* The peer acknowledged `told` before the ping was sent. An older value now means lost data. */
        if (stamp_compare(durable, told) < 0 && stamp_compare(told, peering->durable) <= 0)
                mark_rolled_back(c, peering);
        if (pong->sent < c->lead_since || pong->sent > c->now || pong->sent <= peering->echo)
                return;
        peering->echo = pong->sent;
        peering->echo_election = clamp_election(c, pong->election_timeout);
        peering->echo_durable = durable;
}

/* The slowest answers arrive after the leader has stepped down. */
static void time_answer(Consensus *c, const char *from, const Pong *pong) {
        Peering *peering = peering_find(c, from);

        if (peering && pong->term == c->lead_term && pong->sent >= c->lead_since && pong->sent > 0)
                trouble_note_answer(c, peering, usec_sub(c->now, pong->sent));
}

void lease_ponged(Consensus *c, const char *from, const Pong *pong) {
        Stamp durable = { pong->durable_term, pong->durable_seq },
              held = { pong->held_term, pong->held_seq };
        Peering *peering;

        if (c->disk_failed)
                return;
        time_answer(c, from, pong);
        if (pong->term > c->memory.term) {
                election_adopt_term(c, pong->term);
                return;
        }
        if (c->role != ROLE_LEADER || pong->term != c->memory.term ||
                        !value_peer(c->memory.accepted.value, from) ||
                        stamp_compare(durable, c->memory.accepted.at) > 0)
                return;

        peering = peering_get(c, from);
        if (pong->sent > 0)
                take_echo(c, peering, pong);
        if (stamp_equal(durable, c->memory.accepted.at) && !stamp_equal(durable, peering->durable)) {
                peering->commit_time = c->now - c->proposed_at;
                peering->timed_seq = durable.seq;
        }
        if (stamp_compare(durable, peering->durable) > 0)
                peering->durable = durable;
        peering->known = true;
        peering->held = held;
        if (pong->wants_whole && !stamp_equal(held, c->memory.accepted.at))
                peering->wants_whole = true;
}

/* The latest instant that a majority of voters reaches. This node counts as infinitely late. */
static usec_t majority_of(
                const Consensus *c, usec_t (*instant)(const Consensus *c, const Peering *peering)) {
        const Value *value = c->memory.accepted.value;
        size_t n = value_n_voters(value);
        usec_t *latest = g_newa(usec_t, n + 1); /* descending */

        latest[0] = 0;
        for (size_t i = 0; i < n; i++) {
                const char *voter = value_voter(value, i);
                usec_t at = strcmp(voter, c->node_id) == 0 ? USEC_INFINITY
                                                           : instant(c, peering_find(c, voter));
                size_t j;

                for (j = i; j > 0 && latest[j - 1] < at; j--)
                        latest[j] = latest[j - 1];
                latest[j] = at;
        }
        return latest[n / 2];
}

static usec_t echo_at(const Consensus *c, const Peering *peering) {
        if (!peering || peering->uncounted)
                return 0;
        return MAX(peering->echo, c->lead_since);
}

static usec_t lease_end(const Consensus *c, const Peering *peering) {
        usec_t election;

        if (!peering || peering->uncounted || peering->echo == 0)
                return 0;
        election = MIN(peering->echo_election, value_election_timeout(c, c->memory.accepted.value));
        if (stamp_compare(peering->echo_durable, c->short_at) <= 0)
                election = MIN(election, c->short_election);
        return peering->echo + election * 3 / 4;
}

/* the newest send time that a majority has answered */
static usec_t lease_quorum_at(const Consensus *c) {
        return majority_of(c, echo_at);
}

bool lease_is_fresh(const Consensus *c, const char *node_id, usec_t within) {
        const Peering *peering = peering_find(c, node_id);

        return peering && peering->echo > 0 && c->now - peering->echo < within;
}

usec_t consensus_acts_until(const Consensus *c) {
        if (c->role != ROLE_LEADER || c->disk_failed || !storage_has_term(c) ||
                        c->shown.at.term != c->memory.term)
                return 0;
        return majority_of(c, lease_end);
}

bool consensus_acts(const Consensus *c, usec_t now) {
        return now < consensus_acts_until(c);
}

/* Whether the nodes that last answered are a majority without this one. */
static bool is_replaceable(const Consensus *c, usec_t quorum_at) {
        const Value *value = c->memory.accepted.value;
        size_t n = 0;

        for (size_t i = 0; i < value_n_voters(value); i++) {
                const char *voter = value_voter(value, i);

                n += strcmp(voter, c->node_id) != 0 &&
                     echo_at(c, peering_find(c, voter)) + c->timing.dead_after > quorum_at;
        }
        return n * 2 > value_n_voters(value);
}

/* A leader steps down only to make way. If no other could be elected, it sits out a stall of its line. */
usec_t lease_steps_down_at(const Consensus *c) {
        const usec_t quorum_at = lease_quorum_at(c);
        const usec_t at = usec_add(quorum_at, value_election_timeout(c, c->memory.accepted.value));

        if (c->now < at || c->acted_at < c->lead_since || is_replaceable(c, quorum_at))
                return at;
        return c->acted_at + c->timing.dead_after;
}

/* A far node can win an election, although all answers to its pings come too late for a lease. */
static bool is_too_far(const Consensus *c) {
        const Value *value = c->memory.accepted.value;

        return value_n_voters(value) > 2 &&
               c->now - c->granted_at > 2 * c->timing.dead_after + value_election_timeout(c, value);
}

void lease_step(Consensus *c) {
        if (c->role != ROLE_LEADER)
                return;
        if (c->now < majority_of(c, lease_end))
                c->granted_at = c->now;
        if (c->now >= lease_steps_down_at(c) || is_too_far(c)) {
                election_step_down(c);
                return;
        }
        /* It can commit nothing, but its pings would keep the others from electing a leader that can. */
        if (storage_hangs(c) && value_n_voters(c->memory.accepted.value) > 2) {
                election_step_down(c);
                return;
        }
        if (c->now >= MIN(c->ping_next, c->heartbeat_next) || !c->commit_announced)
                lease_ping_all(c);
        view_refute(c, c->known_committed);
}
