/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The leader and the problems that a node shows. Every second, each node sends all peers its leader and its
 * committed stamp. A node may know the leader only through a peer, because a link is cut or its own disk
 * fails. It then shows the master "via" that peer and fetches the committed value there. It adopts no term
 * this way. */

#include <string.h>

#include "base/limits.h"
#include "consensus/refusal.h"
#include "consensus/state.h"

#define REPORT_AGAIN_USEC (10 * USEC_PER_MINUTE) /* that two hosts use one identity */

static bool view_hears_majority(const Consensus *c) {
        const Value *value = c->memory.accepted.value;
        usec_t recent = c->timing.heartbeat * 5 / 2;
        size_t n = 0;

        for (size_t i = 0; i < value_n_voters(value); i++)
                n += strcmp(value_voter(value, i), c->node_id) == 0 ||
                     liveness_heard_within(&c->liveness, c->now, value_voter(value, i), recent);
        return n * 2 > value_n_voters(value);
}

bool view_is_stalled(const Consensus *c) {
        /* A follower that has just started may have a copy of any age. */
        if (c->liveness.own.at == 0)
                return c->role == ROLE_FOLLOWER && *c->leader;
        return usec_sub(c->now, consensus_currency(c, c->now).at) >= HISTORY_BLIND_MIN_USEC;
}

/* A node that was paused first reads what has waited in its sockets. It may be slow meanwhile, so a single
 * gap between two steps counts for only a part of that time. */
void view_note_pause(Consensus *c, usec_t now) {
        const usec_t gap = usec_sub(now, c->now), part = c->timing.heartbeat / 4;

        c->backlog_left =
                        gap > 2 * c->timing.heartbeat ? 3 * part : usec_sub(c->backlog_left, MIN(gap, part));
        if (c->backlog_left > 0)
                c->backlog_at = MAX(c->now, now);
}

const char *view_seen_twice(const Consensus *c, usec_t now, const char *node_id) {
        const Peering *peering = peering_find(c, node_id);

        return peering ? sightings_two_hosts(&peering->sightings, now, c->timing.dead_after) : NULL;
}

static void add_uncounted(GPtrArray *list, const char *node_id, PeerProblem problem, const char *hosts) {
        Uncounted *uncounted = uncounted_new();

        uncounted->node_id = g_strdup(node_id);
        uncounted->problem = g_strdup(peer_problem_to_string(problem));
        uncounted->hosts = g_strdup(hosts);
        g_ptr_array_add(list, uncounted);
}

/* The problems for a heartbeat: this node's failing disk, and identities that it saw on two hosts. The
 * leader adds all other problems. A clone of this node is left out, because the peers see both hosts
 * themselves. */
static GPtrArray *list_uncounted(const Consensus *c) {
        GPtrArray *list = g_ptr_array_new_with_free_func(uncounted_free_item);

        if (consensus_disk_failed(c))
                add_uncounted(list, c->node_id, PEER_PROBLEM_DISK, NULL);
        for (unsigned i = 0; i < c->peerings->len && list->len < PEERS_MAX; i++) {
                const Peering *peering = g_ptr_array_index(c->peerings, i);

                const char *hosts = view_seen_twice(c, c->now, peering->node_id);

                if (strcmp(peering->node_id, c->node_id) != 0 && peering->uncounted &&
                                (c->role == ROLE_LEADER || hosts) &&
                                value_peer(c->memory.accepted.value, peering->node_id))
                        add_uncounted(list, peering->node_id, peering->uncounted, hosts);
        }
        return list;
}

static const Uncounted *uncounted_said(const Consensus *c, usec_t now, const char *by, const char *node_id) {
        const Heartbeat *said = liveness_last_said(&c->liveness, now, by);

        for (unsigned i = 0; said && said->uncounted && i < said->uncounted->len; i++) {
                const Uncounted *uncounted = g_ptr_array_index(said->uncounted, i);

                if (strcmp(uncounted->node_id, node_id) == 0)
                        return uncounted;
        }
        return NULL;
}

/* Problems that only a newer version knows are ignored. */
static PeerProblem problem_said(const Consensus *c, usec_t now, const char *by, const char *node_id) {
        const Uncounted *uncounted = uncounted_said(c, now, by, node_id);

        return uncounted ? MAX(peer_problem_from_string(uncounted->problem), PEER_PROBLEM_NONE)
                         : PEER_PROBLEM_NONE;
}

static const char *hosts_said(const Consensus *c, usec_t now, const char *by, const char *node_id) {
        const Uncounted *uncounted = uncounted_said(c, now, by, node_id);

        return uncounted ? uncounted->hosts : NULL;
}

/* Uses this node's sightings and the leader's report. About this node, any peer's report counts, because a
 * cloned node may have no contact with the leader. */
const char *view_two_hosts(const Consensus *c, usec_t now, const char *node_id) {
        const char *hosts = view_seen_twice(c, now, node_id) ?: hosts_said(c, now, c->view_leader, node_id);

        for (unsigned i = 0; !hosts && strcmp(node_id, c->node_id) == 0 && i < c->liveness.peers->len; i++)
                hosts = hosts_said(c, now,
                                ((const LivePeer *) g_ptr_array_index(c->liveness.peers, i))->node_id,
                                node_id);
        return hosts;
}

/* A node is trusted about itself, and the leader about all nodes. */
PeerProblem view_problem(const Consensus *c, usec_t now, const char *node_id) {
        const Peering *peering = c->role == ROLE_LEADER ? peering_find(c, node_id) : NULL;
        PeerProblem problem;

        if (strcmp(node_id, c->node_id) == 0 && consensus_disk_failed(c))
                return PEER_PROBLEM_DISK;
        if (view_two_hosts(c, now, node_id))
                return PEER_PROBLEM_TWO_HOSTS;
        if (peering && peering->uncounted)
                return peering->uncounted;
        problem = problem_said(c, now, node_id, node_id);
        problem = problem ?: problem_said(c, now, c->view_leader, node_id);
        return !problem && trouble_is_behind(c, node_id) ? PEER_PROBLEM_BEHIND : problem;
}

void consensus_rejected(Consensus *c, usec_t now, const char *node, Rejection rejection) {
        const Peer *peer = value_peer(c->memory.accepted.value, node);
        Peering *peering;

        if (!peer || peer->joining) /* it learns the members only during its join */
                return;
        peering = peering_get(c, node);
        peering->rejection = rejection;
        refused_dials_add(&peering->refused, now);
}

Rejection view_rejection(const Consensus *c, usec_t now, const char *node_id) {
        const Peering *peering = peering_find(c, node_id);

        if (!peering || !refused_dials_persist(&peering->refused, now, c->timing.dead_after) ||
                        liveness_is_live(&c->liveness, now, node_id) || !consensus_is_member(c, node_id))
                return REJECTION_NONE;
        return peering->rejection;
}

static void send_heartbeat(Consensus *c, const Peer *peer) {
        g_autoptr(GPtrArray) uncounted = list_uncounted(c);
        HistoryStanding standing;
        Heartbeat heartbeat = {
                .incarnation = c->incarnation,
                .sent = c->now,
                .term = c->disk.term,
                .leader = storage_has_term(c) ? c->leader : (char *) "", /* of that term */
                .committed_term = c->shown.at.term,
                .committed_seq = c->shown.at.seq,
                .hears_majority = view_hears_majority(c) && !c->resigns,
                .lapsed = *c->leader && !*consensus_master(c, c->now),
                .stalled = view_is_stalled(c),
                .uncounted = uncounted,
                .history = c->hooks ? &standing : NULL,
                .received = consensus_join_progress(c, c->node_id),
        };

        if (c->hooks)
                c->hooks->tell(c->userdata, c->now, &standing);
        consensus_send(c, peer->node_id, CONSENSUS_METHOD_HEARTBEAT, &heartbeat_type, &heartbeat,
                        /* urgent= */ true,
                        /* immediate= */ true);
}

static void sight(Consensus *c, usec_t now, const char *node_id, uint64_t incarnation, const char *host) {
        sightings_add(&peering_get(c, node_id)->sightings, now, c->timing.dead_after, incarnation, host);
}

void consensus_sighted(Consensus *c, usec_t now, const char *node, uint64_t incarnation, const char *host) {
        if (!consensus_is_member(c, node))
                return;
        if (strcmp(node, c->node_id) == 0)
                sight(c, now, node, c->incarnation, "this host");
        sight(c, now, node, incarnation, host);
}

static void look_for_two_hosts(Consensus *c, const Peer *peer) {
        Peering *peering = peering_get(c, peer->node_id);
        const char *hosts;
        ConsensusEffect *effect;

        if (view_seen_twice(c, c->now, peer->node_id))
                peering->uncounted = PEER_PROBLEM_TWO_HOSTS;
        else if (peering->uncounted == PEER_PROBLEM_TWO_HOSTS)
                peering->uncounted = PEER_PROBLEM_NONE;

        hosts = view_two_hosts(c, c->now, peer->node_id);
        if (hosts && (peering->hosts_reported_at == 0 ||
                                     c->now - peering->hosts_reported_at >= REPORT_AGAIN_USEC)) {
                peering->hosts_reported_at = c->now;
                effect = consensus_effect_new(CONSENSUS_TWO_HOSTS);
                effect->two_hosts.node = g_strdup(peer->node_id);
                effect->two_hosts.hosts = g_strdup(hosts);
                consensus_emit(c, effect, /* immediate= */ true);
        }
}

static void note_problem(Consensus *c, const Peer *peer) {
        Peering *peering = peering_get(c, peer->node_id);

        peering->problem_since =
                        view_problem(c, c->now, peer->node_id) ? peering->problem_since ?: c->now : 0;
}

static void look_at(Consensus *c, const Peer *peer) {
        look_for_two_hosts(c, peer);
        note_problem(c, peer);
}

/* Runs once per heartbeat, before the election step. */
void view_identities_step(Consensus *c) {
        const Peer *self = value_peer(c->memory.accepted.value, c->node_id);

        if (c->now < c->heartbeat_next)
                return;
        consensus_each_peer(c, trouble_follow_progress);
        consensus_each_peer(c, look_at);
        if (self)
                look_at(c, self);
}

void view_heartbeat(Consensus *c, const char *from, Heartbeat *heartbeat_consumed) {
        const LivePeer *life = liveness_find(&c->liveness, from);
        const bool has_kept_running =
                        life && life->said && life->said->incarnation == heartbeat_consumed->incarnation;

        if (has_kept_running && c->now > life->said_at + c->timing.dead_after &&
                        consensus_is_member(c, from))
                trouble_note_stall(c, peering_get(c, from), c->now - life->said_at);
        if (consensus_is_member(c, from))
                sight(c, c->now, from, heartbeat_consumed->incarnation, NULL);
        liveness_said(&c->liveness, c->now, from, heartbeat_consumed);
        c->clock.compare_at = 0;
        /* So the follower wakes up once, and sends its heartbeat in one packet with the pong. */
        if (strcmp(from, c->leader) == 0 && c->now >= c->prompted_at + c->timing.heartbeat / 2)
                c->heartbeat_next = c->prompted_at = c->now;
}

/* Finds the peer in direct contact with the leader of the highest term. *ret is its heartbeat, borrowed. */
static const char *find_witness(const Consensus *c, const Heartbeat **ret) {
        const char *witness = NULL;
        const Heartbeat *best = NULL;
        usec_t recent = c->timing.heartbeat * 5 / 2;

        for (unsigned i = 0; i < c->liveness.peers->len; i++) {
                const LivePeer *peer = g_ptr_array_index(c->liveness.peers, i);

                if (!peer->said || c->now - peer->said_at > recent || !consensus_is_member(c, peer->node_id))
                        continue;
                if (!peer->said->leader || !*peer->said->leader ||
                                strcmp(peer->said->leader, c->node_id) == 0)
                        continue;
                if (peer->said->term < c->disk.term || (best && peer->said->term <= best->term))
                        continue;
                best = peer->said;
                witness = peer->node_id;
        }
        *ret = best;
        return witness;
}

static void set_view(Consensus *c, uint64_t term, const char *leader, const char *via) {
        ConsensusEffect *effect;

        if (term == c->view_term && strcmp(leader, c->view_leader) == 0 && strcmp(via, c->view_via) == 0)
                return;
        g_free(c->view_leader);
        g_free(c->view_via);
        c->view_term = term;
        c->view_leader = g_strdup(leader);
        c->view_via = g_strdup(via);

        effect = consensus_effect_new(CONSENSUS_LEADER);
        effect->leader.term = term;
        effect->leader.node = g_strdup(leader);
        effect->leader.via = g_strdup(via);
        consensus_emit(c, effect, /* immediate= */ true);
}

static void report_lease(Consensus *c) {
        bool acts = consensus_acts(c, c->now);
        ConsensusEffect *effect;

        if (acts)
                c->acted_at = c->now;
        if (acts == c->view_acts)
                return;
        c->view_acts = acts;
        effect = consensus_effect_new(CONSENSUS_LEASE);
        effect->lease.is_master = acts;
        effect->lease.term = c->memory.term;
        consensus_emit(c, effect, /* immediate= */ true);
}

/* The other parts read the lease afresh, so one of them may have seen it end between two steps. That part
 * then waits to be told that the lease is back. For example, the lease ends at 10.0 s while the process is
 * paused. The window timer looks at 10.1 s, and stops. A waiting pong renews the lease at 10.2 s. If only
 * the end of that step were compared, nothing would seem to have changed. */
void view_report_lapse(Consensus *c) {
        if (!consensus_acts(c, c->now))
                report_lease(c);
}

static void fetch(Consensus *c, const char *from, const Heartbeat *said) {
        Stamp theirs = { said->committed_term, said->committed_seq };
        Fetch message = { .value_term = c->shown.at.term, .value_seq = c->shown.at.seq };

        if (c->shown.at.seq == 0) /* a joining node needs the leader's offer */
                return;
        if (c->now < c->fetch_next || stamp_compare(theirs, c->shown.at) <= 0)
                return;
        c->fetch_next = c->now + c->timing.fetch_again;
        g_free(c->fetch_from);
        c->fetch_from = g_strdup(from);
        consensus_send(c, from, CONSENSUS_METHOD_FETCH, &fetch_type, &message,
                        /* urgent= */ false,
                        /* immediate= */ true);
}

/* As in the history, an ordinary failover is too short to count. */
static bool is_current(const Currency *currency, usec_t now) {
        return currency->at > 0 && usec_sub(now, currency->at) < HISTORY_BLIND_MIN_USEC;
}

/* A follower is out of date if its source is. The source is the master, or a peer that reaches it. */
static bool source_is_stalled(const Consensus *c) {
        const Heartbeat *said = liveness_last_said(
                        &c->liveness, c->now, *c->view_via ? c->view_via : c->view_leader);

        return (said && said->stalled) || (*c->leader && c->leader_stalled);
}

/* A new leader knows what is committed only once it has a commit of its own. While commits follow each other
 * closely, a follower is always one behind. It is then as current as the last one that it has reached.
 * An accepted value is awaited too, because a master keeps its lease while the disks hang. */
static void note_currency(Consensus *c) {
        Currency *currency = &c->liveness.own;
        const Stamp told = { currency->told_term, currency->told_seq },
                    awaited = { currency->awaited_term, currency->awaited_seq };
        const bool leads = strcmp(c->view_leader, c->node_id) == 0;
        const Stamp accepted = c->memory.accepted.at;
        const Stamp newest = leads || stamp_compare(accepted, told) > 0 ? accepted : told;
        const bool has_all = stamp_compare(c->shown.at, newest) >= 0;
        /* A master without its lease can commit nothing, so its messages confirm no copy. */
        const bool is_news = leads || (c->told_at > c->backlog_at && !c->view_lapsed);
        /* A follower keeps a silent leader for several election timeouts. */
        const usec_t heard_at = leads ? c->now : c->told_at;

        currency->has_master = leads ? c->view_acts : *c->view_leader && told.term >= c->view_term;
        if (currency->has_master && is_news && (has_all || stamp_compare(c->shown.at, awaited) >= 0)) {
                currency->at = has_all || leads ? heard_at : currency->awaited_at;
                currency->awaited_term = newest.term;
                currency->awaited_seq = newest.seq;
                currency->awaited_at = heard_at;
        }
        if (!leads && source_is_stalled(c))
                currency->at = MIN(currency->at, usec_sub(c->now, HISTORY_BLIND_MIN_USEC));
        currency->since = is_current(currency, c->now) ? currency->since ?: c->now : 0;
}

Currency consensus_currency(const Consensus *c, usec_t now) {
        Currency currency = c->liveness.own;

        if (c->view_acts)
                currency.has_master = consensus_acts(c, now);
        else if (now >= c->told_at + HISTORY_BLIND_MIN_USEC) /* the leader that it keeps is silent */
                currency.has_master = false;
        if (c->view_acts && currency.has_master && stamp_compare(c->shown.at, c->memory.accepted.at) >= 0)
                currency.at = now;
        if (!is_current(&currency, now))
                currency.since = 0;
        return currency;
}

void view_step(Consensus *c) {
        const Heartbeat *said;
        const char *witness;

        if (c->role == ROLE_LEADER)
                c->contact_at = c->now;
        if (*c->leader && !c->disk_failed && storage_has_term(c)) {
                set_view(c, c->disk.term, c->leader, "");
                c->view_lapsed = c->leader_lapsed;
        } else if ((witness = find_witness(c, &said)) && !c->removed) {
                set_view(c, said->term, said->leader, strcmp(said->leader, witness) == 0 ? "" : witness);
                c->view_lapsed = said->lapsed;
                replication_contact(c, (Stamp){ said->committed_term, said->committed_seq },
                                liveness_find(&c->liveness, witness)->said_at);
                fetch(c, witness, said);
        } else {
                set_view(c, c->disk.term, "", "");
        }
        report_lease(c);
        note_currency(c);

        if (c->now >= c->heartbeat_next) {
                const usec_t slack = c->prompted_at == c->now ? c->timing.heartbeat / 4 : 0;

                c->heartbeat_next = c->now + c->timing.heartbeat + slack;
                if (!c->removed)
                        consensus_each_peer(c, send_heartbeat);
        }
}

void view_fetched(Consensus *c, const char *from, const Fetch *fetch) {
        Stamp theirs = { fetch->value_term, fetch->value_seq };
        _cleanup_(offer_freep) Offer *offer = NULL;
        Peering *peering;

        if (!consensus_is_member(c, from) || stamp_compare(c->shown.at, theirs) <= 0)
                return;
        peering = peering_get(c, from);
        if (c->now < peering->serve_next)
                return;
        peering->serve_next = c->now + c->timing.fetch_again / 2;

        offer = offer_from_values(replication_recall(c, theirs), theirs, &c->shown);
        consensus_send(c, from, CONSENSUS_METHOD_VALUE, &offer_type, offer,
                        /* urgent= */ false,
                        /* immediate= */ true);
}

/* If the leader still does not know a fetched value after a while, that value was forged. It would hide the
 * leader's commits, because the shown value never goes back. A new term gets past it. */
void view_refute(Consensus *c, Stamp committed) {
        if (c->shown_is_fetched && committed.term == c->memory.term &&
                        stamp_compare(committed, c->shown.at) < 0 &&
                        c->now - c->leader_since > c->timing.dead_after)
                election_adopt_term(c, MAX(c->memory.term, c->shown.at.term) + 1);
}

/* A fetched value is shown but not accepted, because it did not come from a leader's offer. */
void view_value(Consensus *c, const char *from, const Offer *offer) {
        Stamp at = { offer->value_term, offer->value_seq }, base_at = { offer->base_term, offer->base_seq };
        _cleanup_(value_unrefp) Value *empty = value_new_empty(), *value = NULL;
        Stamped stamped;

        if (g_strcmp0(c->fetch_from, from) != 0 || stamp_compare(at, c->shown.at) <= 0)
                return;
        if (base_at.seq != 0 && !stamp_equal(base_at, c->shown.at))
                return;
        if (offer_to_value(offer, base_at.seq == 0 ? empty : c->shown.value, c->shown.value, &value) < 0)
                return;

        g_clear_pointer(&c->fetch_from, g_free);
        stamped = (Stamped){ at, value };
        replication_show(c, &stamped);
        c->shown_is_fetched = true;
}

Census consensus_census(const Consensus *c, usec_t now) {
        const Value *value = consensus_committed(c);
        Census census = { .n_voters = value_n_voters(value) };

        for (size_t i = 0; i < census.n_voters; i++) {
                PeerLife life;

                consensus_peer_life(c, now, value_voter(value, i), &life);
                if (!life.live)
                        continue;
                census.n_live++;
                if (life.problem == PEER_PROBLEM_NONE)
                        census.n_counted++;
                else if (census.life.problem != PEER_PROBLEM_DISK) {
                        census.uncounted = value_peer(value, value_voter(value, i));
                        census.life = life;
                }
        }
        return census;
}
