/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Replication and commit. The leader sends each peer a delta against that peer's value. If it no longer has
 * that value, it sends the whole new one. Each peer has one offer at a time. A value is committed once it
 * has the leader's term and is on the disks of a majority of its own voters. A node shows it once it is also
 * on the local disk. */

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "consensus/state.h"
#include "wire/codec.h"

/* A long offer also takes time to decode. A new connection causes a new offer anyway. */
#define WHOLE_AGAIN_USEC (5 * USEC_PER_SEC)
/* A follower decodes this many records of an offer in one step. It answers pings in the pauses. */
#define PORTION_RECORDS 2000U
#define PORTION_EVERY_USEC (10 * USEC_PER_MSEC)

/* values that deltas can start from */

void replication_remember(Consensus *c, const Stamped *stamped) {
        if (stamped->at.seq == 0 || replication_recall(c, stamped->at))
                return;
        stamped_set(&c->history[c->history_next], stamped->at, stamped->value);
        c->history_next = (c->history_next + 1) % HISTORY_SIZE;
}

const Value *replication_recall(const Consensus *c, Stamp at) {
        for (size_t i = 0; i < HISTORY_SIZE; i++)
                if (c->history[i].value && stamp_equal(c->history[i].at, at))
                        return c->history[i].value;
        return NULL;
}

Offer *offer_from_values(const Value *base, Stamp base_at, const Stamped *to) {
        _cleanup_(value_unrefp) Value *empty = value_new_empty();
        _cleanup_(delta_freep) Delta *delta = delta_between(base ?: empty, to->value);
        Offer *offer = offer_new();
        char hash[RECORD_DIGEST_TEXT_SIZE];

        offer->value_term = to->at.term;
        offer->value_seq = to->at.seq;
        if (base) {
                offer->base_term = base_at.term;
                offer->base_seq = base_at.seq;
        }
        offer->records = delta_to_wire(delta);
        offer->hash = g_strdup(record_digest_to_string(value_hash(to->value), hash));
        return offer;
}

/* -EBADMSG: the hash differs, or the result has no meta record or no voter */
static int apply_offer(const Offer *offer, const Delta *delta, const Value *base, Value **ret) {
        _cleanup_(value_unrefp) Value *value = value_apply(base, delta);
        char hash[RECORD_DIGEST_TEXT_SIZE];

        if (g_strcmp0(offer->hash, record_digest_to_string(value_hash(value), hash)) != 0 ||
                        !value_meta(value) || value_n_voters(value) == 0)
                return -EBADMSG;
        *ret = TAKE_PTR(value);
        return 0;
}

int offer_to_value(const Offer *offer, const Value *base, const Value *known, Value **ret) {
        _cleanup_(delta_freep) Delta *delta = NULL;
        const int r = delta_from_wire(offer->records, known, &delta, NULL);

        return r < 0 ? r : apply_offer(offer, delta, base, ret);
}

/* the leader's side */

void replication_propose(Consensus *c, Value *value) {
        Stamp at = { c->memory.term, c->memory.accepted.at.seq + 1 };
        usec_t election = value_election_timeout(c, c->memory.accepted.value);

        if (value_election_timeout(c, value) > election) {
                c->short_at = c->memory.accepted.at;
                c->short_election = MIN(c->short_election, election);
        }
        replication_remember(c, &c->memory.accepted);
        c->proposed_on = c->memory.accepted.at;
        c->proposed_at = c->now;
        c->wants_trial = false;
        stamped_set(&c->memory.accepted, at, value);
        replication_remember(c, &c->memory.accepted);
}

/* Most peers have the same base, so the offer is encoded once per step. */
static const char *offer_text(Consensus *c, const Value *base, Stamp base_at) {
        _cleanup_(offer_freep) Offer *offer = NULL;

        if (!base)
                base_at = (Stamp){};
        if (c->offer_text && stamp_equal(c->offer_base, base_at))
                return c->offer_text;

        offer = offer_from_values(base, base_at, &c->memory.accepted);
        offer->term = c->memory.term;
        g_free(c->offer_text);
        c->offer_text = codec_encode_text(&offer_type, offer);
        c->offer_base = base_at;
        return c->offer_text;
}

void replication_forget_offer(Peering *peering) {
        peering->offer_from = (Stamped){ .value = value_unref(peering->offer_from.value) };
        peering->offer_to = (Stamped){ .value = value_unref(peering->offer_to.value) };
}

/* NULL: the peer needs the whole value. */
static const Value *find_base(const Consensus *c, const Peering *peering, Stamp at) {
        if (stamp_equal(at, peering->offer_from.at))
                return peering->wants_whole ? NULL : peering->offer_from.value;
        return stamp_equal(at, peering->offer_to.at) ? peering->offer_to.value : replication_recall(c, at);
}

static void send_offer(Consensus *c, Peering *peering) {
        const Stamped *accepted = &c->memory.accepted;
        /* A peer that has not answered yet most likely has the base of the proposal. */
        const Stamp base_at = peering->known ? peering->held : c->proposed_on;
        Value *base = (Value *) find_base(c, peering, base_at);

        if (base)
                stamped_set(&peering->offer_from, base_at, base);
        else
                replication_forget_offer(peering);
        stamped_set(&peering->offer_to, accepted->at, accepted->value);
        peering->offered = accepted->at;
        peering->offered_at = c->now;
        peering->offered_whole = !base;
        peering->wants_whole = peering->offered_slowly = false;
        consensus_send_text(c, peering->node_id, CONSENSUS_METHOD_OFFER,
                        g_strdup(offer_text(c, base, base_at)),
                        /* urgent= */ false,
                        /* immediate= */ true);
}

static bool awaits_answer(const Peering *peering) {
        return stamp_compare(peering->held, peering->offered) < 0 &&
               !(peering->wants_whole && !peering->offered_whole);
}

static void offer_to_peer(Consensus *c, const Peer *peer) {
        Peering *peering = peering_get(c, peer->node_id);
        Stamp at = c->memory.accepted.at;
        usec_t election = value_election_timeout(c, c->memory.accepted.value);
        bool is_long = peering->offered_whole || peering->offered_slowly;
        usec_t again = is_long ? MAX(WHOLE_AGAIN_USEC, 2 * election) : election / 2;

        if (stamp_equal(peering->durable, at) || stamp_equal(peering->held, at) || peering->uncounted)
                return;
        if (peering->echo < peering->asked_at) /* see lease_connected() */
                return;
        if (!awaits_answer(peering))
                return send_offer(c, peering);
        /* Only the answer to a later ping shows that the offer is not merely late. */
        if (peering->echo >= peering->offered_at + again)
                send_offer(c, peering);
        else if (!lease_is_fresh(c, peer->node_id, again + c->timing.dead_after) &&
                        c->now > peering->offered_at + again + c->timing.dead_after)
                replication_forget_offer(peering);
}

void replication_step(Consensus *c) {
        /* on our own disk first */
        if (c->role == ROLE_LEADER && hard_equal(&c->memory, &c->disk))
                consensus_each_peer(c, offer_to_peer);
        g_clear_pointer(&c->offer_text, g_free);
}

/* the follower's side */

Decoding *decoding_free(Decoding *decoding) {
        if (!decoding)
                return NULL;

        (void) delta_free(decoding->delta);
        (void) offer_free(decoding->offer);
        g_free(decoding->from);
        g_free(decoding);
        return NULL;
}

/* To the protocol, such an offer merely arrives later. The sender's next large offer is lost meanwhile. If
 * it replaced the first, a slow node might never finish. */
static void begin_decoding(Consensus *c, const char *from, Offer *offer) {
        GPtrArray *records;

        if (c->decoding && g_str_equal(c->decoding->from, from))
                return;
        records = TAKE_PTR(offer->records);
        (void) decoding_free(c->decoding);
        c->decoding = g_new(Decoding, 1);
        *c->decoding = (Decoding){ g_strdup(from), offer_copy(offer), delta_new(),
                c->now + PORTION_EVERY_USEC };
        c->decoding->offer->records = records;
}

/* decoded: the records of the offer, or NULL */
static void take_offer(Consensus *c, const char *from, Offer *offer, const Delta *decoded) {
        Stamp at = { offer->value_term, offer->value_seq }, base_at = { offer->base_term, offer->base_seq };
        _cleanup_(value_unrefp) Value *empty = value_new_empty(), *value = NULL;

        if (c->disk_failed || c->removed || offer->value_term != offer->term || offer->value_seq == 0)
                return;
        if (offer->term < c->memory.term) {
                lease_pong(c, from, NULL, false);
                return;
        }
        election_adopt_term(c, offer->term);
        if (c->role == ROLE_LEADER || (*c->leader && strcmp(c->leader, from) != 0))
                return;
        election_follow(c, from);

        if (stamp_compare(at, c->memory.accepted.at) > 0) {
                const Value *base;

                /* The leader may have made this offer before it had the answer to the last one. */
                replication_remember(c, &c->memory.accepted);
                base = base_at.seq == 0 ? empty : replication_recall(c, base_at);
                if (base && !decoded && list_length(offer->records) > PORTION_RECORDS)
                        return begin_decoding(c, from, offer);
                if (!base || (decoded ? apply_offer(offer, decoded, base, &value)
                                      : offer_to_value(offer, base, c->memory.accepted.value, &value)) < 0) {
                        lease_pong(c, from, NULL, /* wants_whole= */ true);
                        return;
                }
                stamped_set(&c->memory.accepted, at, value);
        }
        lease_pong(c, from, NULL, false);
}

void replication_received(Consensus *c, const char *from, Offer *offer) {
        take_offer(c, from, offer, /* decoded= */ NULL);
}

/* Returns true if it made progress. A malformed record ends the delta, so the hash then differs. */
static bool decode_portion(Decoding *decoding, const Value *known) {
        const GPtrArray *records = decoding->offer->records;
        const unsigned first = decoding->delta->ops->len, end = MIN(records->len, first + PORTION_RECORDS);

        for (unsigned i = first; i < end; i++)
                if (delta_add_wire(decoding->delta, records->pdata[i], known, /* reterr_text= */ NULL) < 0)
                        return false;
        return first < end;
}

void replication_tick(Consensus *c) {
        Decoding *decoding = c->decoding;

        if (!decoding || c->now < decoding->next_at)
                return;
        decoding->next_at = c->now + PORTION_EVERY_USEC;
        if (decode_portion(decoding, c->memory.accepted.value))
                return;
        take_offer(c, decoding->from, decoding->offer, decoding->delta);
        c->decoding = decoding_free(decoding);
}

/* commit */

static bool is_on_majority(const Consensus *c) {
        const Value *value = c->memory.accepted.value;
        Stamp at = c->memory.accepted.at;
        size_t n = 0;

        for (size_t i = 0; i < value_n_voters(value); i++) {
                const Peering *peering = peering_find(c, value_voter(value, i));

                if (strcmp(value_voter(value, i), c->node_id) == 0)
                        n += stamp_equal(c->disk.accepted.at, at);
                else
                        n += peering && !peering->uncounted && stamp_equal(peering->durable, at);
        }
        return n * 2 > value_n_voters(value);
}

bool replication_is_ready(const Consensus *c) {
        return c->role == ROLE_LEADER && !c->disk_failed && c->shown.at.term == c->memory.term &&
               stamp_equal(c->shown.at, c->memory.accepted.at);
}

/* Marks commits made while this node was away, so that it does not report old events as new. */
void replication_contact(Consensus *c, Stamp committed, usec_t heard_at) {
        if (c->contact_at == 0 || c->now - c->contact_at > c->timing.dead_after)
                c->missed_to = committed;
        c->contact_at = c->now;
        c->told_at = heard_at;
        c->liveness.own.told_term = committed.term;
        c->liveness.own.told_seq = committed.seq;
}

void replication_show(Consensus *c, const Stamped *stamped) {
        _cleanup_(value_unrefp) Value *previous = value_ref(c->shown.value);
        ConsensusEffect *effect = consensus_effect_new(CONSENSUS_COMMITTED);

        effect->commit.missed = stamp_compare(c->shown.at, c->missed_to) < 0;
        stamped_set(&c->shown, stamped->at, stamped->value);
        c->shown_is_fetched = false;
        replication_remember(c, &c->shown);
        effect->commit.after = value_ref(stamped->value);
        effect->commit.before = value_ref(previous);
        effect->commit.term = stamped->at.term;
        effect->commit.seq = stamped->at.seq;
        consensus_emit(c, effect, /* immediate= */ true);
        membership_shown(c, previous);
}

void replication_commit_step(Consensus *c) {
        if (c->role == ROLE_LEADER && c->disk.accepted.at.term == c->memory.term &&
                        stamp_compare(c->memory.accepted.at, c->known_committed) > 0 && is_on_majority(c)) {
                c->known_committed = c->memory.accepted.at;
                c->commit_announced = false;
        }
        if (!stamp_equal(c->known_committed, c->disk.accepted.at) ||
                        stamp_compare(c->known_committed, c->shown.at) <= 0)
                return;
        replication_show(c, &c->disk.accepted);
        if (c->role == ROLE_LEADER)
                batch_committed(c);
}
