/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Voters, addresses and E decide whether there is a master, and only a master can take a change back. So
 * before the leader removes a voter, changes an address or shortens E, it proves that a majority of the
 * resulting voters works under the new settings:
 *
 *   - Each has stored a trial value, which changes nothing. Being live proves too little: a node that died
 *     a second ago is still live, and a full disk shows only at the next write.
 *   - Its round trip fits the new E.
 *   - It can dial the leader, or the leader can dial it. An open connection proves nothing, because it
 *     lasts only until the next restart. Both sides try, because a host behind NAT may not reach its own
 *     address.
 *
 * The guard compares two values, so it does not matter how the change was asked for. Other changes are
 * committed while it waits. A promotion needs no guard: the new voter has just stored the current value, and
 * the majority grows by at most one. */

#include "consensus/guard.h"

#include <assert.h>
#include <string.h>

#include "base/majority.h"
#include "base/text.h"

#define DIAL_USEC (3 * USEC_PER_SEC) /* a lookup and a handshake, without their round trips */
#define DIAL_ROUND_TRIPS 3
#define ROUND_TRIP_MAX_USEC USEC_PER_SEC /* so that the answer comes before a client gives up */

static bool is_self(const Consensus *c, const Route *route) {
        return g_str_equal(route->peer->node_id, c->node_id);
}

static bool is_moved(const Value *before, const Peer *peer) {
        const Peer *old = value_peer(before, peer->node_id);

        return old && !g_str_equal(old->advertise ?: "", peer->advertise ?: "");
}

/* A leader that has just started has not had the time to hear every node. */
static bool is_dead(const Consensus *c, const char *node_id) {
        return !g_str_equal(node_id, c->node_id) && !liveness_is_live(&c->liveness, c->now, node_id) &&
               c->now - c->started > c->timing.dead_after;
}

/* ---- lifecycle ---- */

/* The removal of a voter that does not count leaves all that do, and no larger majority. */
static const Peer *find_lost_voter(const Consensus *c, const Value *before, const Value *after) {
        for (size_t i = 0; i < value_n_voters(before); i++) {
                const char *voter = value_voter(before, i);

                if (value_voter_rank(after, voter) < 0 && !is_dead(c, voter) &&
                                !view_problem(c, c->now, voter))
                        return value_peer(before, voter);
        }
        return NULL;
}

static bool has_move(const Value *before, const Value *after) {
        size_t n;
        Record *const *peers = value_slice(after, RECORD_PEER, &n);

        for (size_t i = 0; i < n; i++)
                if (is_moved(before, peers[i]->object))
                        return true;
        return false;
}

static bool has_same_settings(const Consensus *c, const Value *a, const Value *b) {
        size_t n, n_other;
        Record *const *peers = value_slice(a, RECORD_PEER, &n);

        (void) value_slice(b, RECORD_PEER, &n_other);
        for (size_t i = 0; i < n; i++) {
                const Peer *peer = peers[i]->object, *other = value_peer(b, peer->node_id);

                if (!other || other->joining != peer->joining || is_moved(b, peer))
                        return false;
        }
        return n == n_other && value_election_timeout(c, a) == value_election_timeout(c, b);
}

static void add_routes(const Consensus *c, Guard *guard) {
        Record *const *peers = value_slice(guard->after, RECORD_PEER, &guard->n_routes);
        const Peer *self = value_peer(guard->after, c->node_id);
        /* A leader that leaves knows nothing about the routes between the others. */
        const bool dials = self && (guard->removed || guard->moves);

        guard->routes = g_new0(Route, guard->n_routes);
        for (size_t i = 0; i < guard->n_routes; i++) {
                Route *route = &guard->routes[i];

                route->peer = peers[i]->object;
                if (!dials) {
                        route->out.state = route->back.state = DIAL_WORKS;
                        continue;
                }
                if (peer_is_outbound_only(route->peer))
                        route->out.state = DIAL_FAILS;
                if (peer_is_outbound_only(self) || is_self(c, route) || is_dead(c, route->peer->node_id))
                        route->back.state = DIAL_FAILS;
        }
}

Guard *guard_new(const Consensus *c, Value *before, Value *after, Guard *earlier) {
        Guard guard = { .deadline = USEC_INFINITY };

        assert(before);
        assert(after);

        if (earlier && has_same_settings(c, earlier->before, before) &&
                        has_same_settings(c, earlier->after, after))
                return earlier;
        (void) guard_free(earlier);

        if (value_differs(before, after, RECORD_BIT(RECORD_PEER))) {
                guard.removed = find_lost_voter(c, before, after);
                guard.moves = has_move(before, after);
        }
        guard.shortens = value_election_timeout(c, after) < value_election_timeout(c, before);
        if (!guard.removed && !guard.moves && !guard.shortens)
                return NULL;

        guard.before = value_ref(before);
        guard.after = value_ref(after);
        guard.since = c->now;
        guard.seq = c->memory.accepted.at.seq;
        add_routes(c, &guard);
        return g_memdup2(&guard, sizeof guard);
}

Guard *guard_free(Guard *guard) {
        if (!guard)
                return NULL;

        for (size_t i = 0; i < guard->n_routes; i++) {
                g_free(guard->routes[i].out.problem);
                g_free(guard->routes[i].back.problem);
        }
        g_free(guard->routes);
        (void) value_unref(guard->before);
        (void) value_unref(guard->after);
        g_free(guard);
        return NULL;
}

/* ---- gathering evidence ---- */

static void emit_dial(Consensus *c, const char *node_id, const DialRequest *request) {
        ConsensusEffect *effect = consensus_effect_new(CONSENSUS_DIAL);

        effect->dial = (DialEffect){
                .node = g_strdup(node_id),
                .address = g_strdup(request->address),
                .within = MIN(request->within, UNTRUSTED_DEADLINE_USEC),
                .id = request->id,
        };
        consensus_emit(c, effect, /* immediate= */ true);
}

static usec_t slowest_round_trip(const Consensus *c) {
        usec_t slowest = 0;

        FOREACH (const Peering, peering, c->peerings)
                if (!is_dead(c, peering->node_id))
                        slowest = MAX(slowest, peering->round_trip);
        return MIN(slowest, ROUND_TRIP_MAX_USEC);
}

static void start(Consensus *c, Guard *guard) {
        const usec_t round_trip = slowest_round_trip(c);
        DialRequest request = { .within = DIAL_USEC + DIAL_ROUND_TRIPS * round_trip };

        guard->id = request.id = 1 + consensus_random(c, INT32_MAX);
        guard->deadline = c->now + request.within + round_trip + USEC_PER_SEC;
        for (const Route *route = guard->routes; route < guard->routes + guard->n_routes; route++) {
                if (route->out.state == DIAL_PENDING) {
                        request.address = route->peer->advertise;
                        emit_dial(c, route->peer->node_id, &request);
                }
                if (route->back.state == DIAL_PENDING) {
                        request.address = value_peer(guard->after, c->node_id)->advertise;
                        consensus_send(c, route->peer->node_id, CONSENSUS_METHOD_DIAL, &dial_request_type,
                                        &request,
                                        /* urgent= */ true,
                                        /* immediate= */ true);
                }
        }
}

/* The trial is repeated, because one slow write is no evidence. */
void guard_gather(Consensus *c, Guard *guard) {
        if (guard->id == 0)
                start(c, guard);
        if (c->now < guard->trial_at)
                return;
        guard->trial_at = c->now + USEC_PER_SEC;
        c->wants_trial = true;
}

void guard_note_dial(Guard *guard, const char *node_id, bool is_back, const char *problem) {
        for (Route *route = guard->routes; route < guard->routes + guard->n_routes; route++) {
                DialResult *result = is_back ? &route->back : &route->out;

                if (!g_str_equal(route->peer->node_id, node_id) || result->state != DIAL_PENDING)
                        continue;
                result->state = text_is_set(problem) ? DIAL_FAILS : DIAL_WORKS;
                result->problem = text_is_set(problem) ? text_clean(problem, DIAL_PROBLEM_MAX_BYTES) : NULL;
        }
}

/* The follower's side. Its leader could as well make it dial by committing the address. */
void guard_dial_requested(Consensus *c, const char *from, const DialRequest *request) {
        if (g_str_equal(from, c->leader))
                emit_dial(c, from, request);
}

/* ---- judging ---- */

/* The lease lasts 3/4 E from the sending of a ping, and the next ping follows after E/10. So a round trip of
 * E/2 leaves little room: 300 ms is too short for a round trip of 160 ms. */
bool guard_is_far(const Consensus *c, const Guard *guard, const char *node_id) {
        const Peering *peering = peering_find(c, node_id);

        return peering && !is_dead(c, node_id) &&
               peering->round_trip > value_election_timeout(c, guard->after) / 2;
}

/* An election must fit into E. Like a commit, it takes a round trip and two writes. */
static bool is_slow(const Consensus *c, const Guard *guard, const Peering *peering) {
        if (guard->shortens && peering->commit_time > value_election_timeout(c, guard->after))
                return true;
        return (guard->shortens || guard->removed) && guard_is_far(c, guard, peering->node_id);
}

/* The other nodes know best whether the leader's address works. Without their answers, its own dial
 * counts. */
const DialResult *guard_failed_move(const Consensus *c, const Guard *guard, const Route *route) {
        const DialResult *failed = route->out.problem ? &route->out : NULL;
        bool has_witness = false;

        if (!is_moved(guard->before, route->peer))
                return NULL;
        for (size_t i = 0; is_self(c, route) && i < guard->n_routes; i++) {
                if (guard->routes[i].back.problem)
                        return &guard->routes[i].back;
                has_witness |= guard->routes[i].back.state == DIAL_WORKS;
        }
        return has_witness ? NULL : failed;
}

/* If several addresses are wrong already, the user must be able to correct one after the other. */
static bool may_break_routes(const Consensus *c, const Guard *guard) {
        for (const Route *route = guard->routes; route < guard->routes + guard->n_routes; route++)
                if (guard_failed_move(c, guard, route) ||
                                (is_moved(guard->before, route->peer) && peer_is_outbound_only(route->peer)))
                        return true;
        return guard->removed;
}

/* An answer that comes after the next proposal is not timed, so it cannot prove that a shorter E fits. */
static bool has_passed_trial(const Consensus *c, const Guard *guard, const Peering *peering) {
        return peering && peering->echo >= guard->since && peering->durable.term == c->memory.term &&
               (guard->shortens ? peering->timed_seq : peering->durable.seq) > guard->seq;
}

Standing guard_standing(const Consensus *c, const Guard *guard, const Route *route) {
        const char *node_id = route->peer->node_id;
        const Peering *peering = peering_find(c, node_id);

        if (is_self(c, route))
                return STANDING_COUNTS;
        if (is_dead(c, node_id))
                return STANDING_DEAD;
        if (view_problem(c, c->now, node_id))
                return STANDING_UNCOUNTED;
        if (route->out.state == DIAL_FAILS && route->back.state == DIAL_FAILS && may_break_routes(c, guard))
                return STANDING_UNREACHABLE;
        if (!has_passed_trial(c, guard, peering))
                return STANDING_UNPROVEN;
        return is_slow(c, guard, peering) ? STANDING_SLOW : STANDING_COUNTS;
}

/* Whether a dial can still show that the route is broken. */
static bool is_open(const Route *route) {
        return route->out.state != DIAL_WORKS && route->back.state != DIAL_WORKS &&
               (route->out.state == DIAL_PENDING || route->back.state == DIAL_PENDING);
}

/* Each new address is dialled to the end, so that a wrong one gets its warning. */
static bool awaits_move(const Consensus *c, const Guard *guard) {
        const Peer *self = value_peer(guard->after, c->node_id);
        const bool self_moves = self && is_moved(guard->before, self);

        for (const Route *route = guard->routes; route < guard->routes + guard->n_routes; route++)
                if ((route->out.state == DIAL_PENDING && is_moved(guard->before, route->peer)) ||
                                (route->back.state == DIAL_PENDING && self_moves))
                        return true;
        return false;
}

/* A dial without an answer is no evidence, because either message may be lost. A missing trial value is
 * evidence: the change itself would not be stored either. */
GuardVerdict guard_judge(const Consensus *c, const Guard *guard) {
        const bool has_time = c->now < guard->deadline;
        const size_t needed = majority_of(value_n_voters(guard->after));
        size_t n_proven = 0, n_possible = 0;

        for (const Route *route = guard->routes; route < guard->routes + guard->n_routes; route++) {
                const Standing standing = guard_standing(c, guard, route);

                if (route->peer->joining)
                        continue;
                n_proven += standing == STANDING_COUNTS &&
                            (is_self(c, route) || !is_open(route) || !has_time);
                n_possible += standing == STANDING_COUNTS || standing == STANDING_UNPROVEN ||
                              standing == STANDING_SLOW;
        }
        if (n_proven >= needed)
                return has_time && awaits_move(c, guard) ? GUARD_WAITS : GUARD_ACCEPTS;
        return has_time && n_possible >= needed ? GUARD_WAITS : GUARD_REFUSES;
}
