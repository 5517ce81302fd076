/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What this node remembers of nodes that are alive but unwell: leads that they lost, slow answers, and
 * changes that do not reach them. No promise depends on it, so it is not stored. */

#include <string.h>

#include "consensus/state.h"

#define HEALED_USEC USEC_PER_HOUR       /* without trouble, it is forgotten */
#define WARY_USEC (2 * USEC_PER_MINUTE) /* after a late answer, more are expected */
#define STALL_USEC (10 * USEC_PER_SEC)  /* slow answers within this time count as one */
#define BEHIND_USEC (15 * USEC_PER_SEC) /* longer than it takes to notice a hanging disk */
#define LOSER_RANKS 3

static Spell spell_at(Spell spell, usec_t now) {
        return usec_sub(now, spell.last) < HEALED_USEC ? spell : (Spell){};
}

static void spell_add(Spell *spell, usec_t now) {
        *spell = spell_at(*spell, now);
        spell->first = spell->first ?: now;
        spell->last = now;
        spell->n++;
}

/* ---- lost leads ---- */

static void set_back(Consensus *c, Peering *loser, usec_t led_for) {
        const usec_t last_wait = led_for < HEALED_USEC ? loser->lead_wait : 0;

        loser->lead_wait = MAX(c->timing.settle, MIN(2 * last_wait, c->timing.settle_max));
        loser->waits_until = c->now + loser->lead_wait;
        spell_add(&c->lost_leads, c->now);
}

void trouble_note_leader(Consensus *c, const char *node_id) {
        const Reign last = c->reign;

        if (last.term == c->memory.term)
                return;
        if (last.leader && !last.was_handed_over)
                set_back(c, last.leader, c->now - last.since);
        c->reign = (Reign){ .leader = peering_get(c, node_id), .term = c->memory.term, .since = c->now };
}

void trouble_note_handover(Consensus *c, uint64_t term) {
        if (term == c->reign.term)
                c->reign.was_handed_over = true;
}

/* If there is an election, the last leader has just lost the lead, so it comes last. All nodes know that.
 * They remember different losses before it, so these only ever delay a node. Equal ranks would split the
 * vote. */
unsigned trouble_rank(const Consensus *c) {
        const Value *value = c->memory.accepted.value;
        const char *last = c->reign.leader ? c->reign.leader->node_id : "";
        const Peering *self = peering_find(c, c->node_id);
        const bool keeps_losing = self && c->now < self->waits_until && self->lead_wait > c->timing.settle;
        const int own = MAX(value_voter_rank(value, c->node_id), 0), of_last = value_voter_rank(value, last);

        if (own == of_last)
                return (unsigned) value_n_voters(value) - 1;
        return (unsigned) (own - (of_last >= 0 && of_last < own)) + (keeps_losing ? LOSER_RANKS : 0);
}

Spell consensus_lost_leads(const Consensus *c, usec_t now) {
        return spell_at(c->lost_leads, now);
}

/* ---- slow answers ---- */

void trouble_note_stall(Consensus *c, Peering *peering, usec_t lasted) {
        if (c->now >= peering->slow.last + STALL_USEC)
                spell_add(&peering->slow, c->now);
        peering->slow.worst = MAX(peering->slow.worst, lasted);
}

void trouble_note_answer(Consensus *c, Peering *peering, usec_t round_trip) {
        const usec_t election = value_election_timeout(c, c->memory.accepted.value);

        peering->round_trip = MAX(round_trip, (peering->round_trip + round_trip) / 2);
        if (round_trip > election / 6) {
                c->lateness = MAX(consensus_lateness(c), MIN(round_trip, election));
                c->late_at = c->now;
        }
        if (round_trip > election / 2)
                trouble_note_stall(c, peering, round_trip);
}

usec_t consensus_lateness(const Consensus *c) {
        return c->now - c->late_at < WARY_USEC ? c->lateness : 0;
}

Spell consensus_slow_answers(const Consensus *c, usec_t now, const char *node) {
        const Peering *peering = peering_find(c, node);

        return peering ? spell_at(peering->slow, now) : (Spell){};
}

/* ---- nodes that stay behind ---- */

static bool has_caught_up(const Peering *peering, const Heartbeat *said) {
        const Stamp committed = said ? (Stamp){ said->committed_term, said->committed_seq } : (Stamp){};

        return stamp_compare(committed, peering->awaited) >= 0 ||
               stamp_compare(peering->durable, peering->awaited) >= 0;
}

/* While commits follow each other, a healthy node is always one behind. So it must only reach the value
 * that was the newest when it last caught up. */
void trouble_follow_progress(Consensus *c, const Peer *peer) {
        Peering *peering = peering_get(c, peer->node_id);
        const LivePeer *life = liveness_find(&c->liveness, peer->node_id);
        const usec_t silence = life ? c->now - life->last_message : USEC_INFINITY;
        const bool is_away = !life || silence >= BEHIND_USEC;

        if (is_away || peer->joining || has_caught_up(peering, life->said)) {
                /* The leader's commit may be waiting for this very node. */
                peering->awaited = c->role == ROLE_LEADER ? c->disk.accepted.at : c->shown.at;
                peering->behind_for = 0;
        } else if (*c->view_leader && silence <= c->timing.dead_after)
                peering->behind_for += c->timing.heartbeat;
}

bool trouble_is_behind(const Consensus *c, const char *node_id) {
        const Peering *peering = peering_find(c, node_id);

        return peering && peering->behind_for >= MAX(BEHIND_USEC, 2 * c->timing.dead_after);
}
