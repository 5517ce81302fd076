/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Durability. A step changes `memory`. If that differs from `disk` afterwards, the difference is written,
 * and the step's messages wait for the write. Only one write runs at a time, because a second delta would be
 * invalid if the first failed.
 *
 * If a write fails, `memory` is restored from `disk` and the waiting messages are dropped. The node does not
 * vote, acknowledge or lead until a write succeeds. That write contains the whole value, because the state
 * of the disk is unknown. A restart may find the failed write on disk. This is harmless, since no node
 * relied on it. */

#include <assert.h>
#include <string.h>

#include "consensus/state.h"

#define STUCK_USEC (10 * USEC_PER_SEC) /* a write that takes longer is reported as a failure */
#define UNMARKED_MAX 4                 /* routine commits; fewer than HISTORY_SIZE */
#define HANGS_USEC (30 * USEC_PER_SEC)

void stamped_set(Stamped *stamped, Stamp at, Value *value) {
        Value *old = stamped->value;

        stamped->at = at;
        stamped->value = value_ref(value);
        (void) value_unref(old);
}

void hard_done(Hard *hard) {
        g_clear_pointer(&hard->vote, g_free);
        hard->accepted.value = value_unref(hard->accepted.value);
}

void hard_copy(Hard *to, const Hard *from) {
        if (g_strcmp0(to->vote, from->vote) != 0) {
                g_free(to->vote);
                to->vote = g_strdup(from->vote);
        }
        to->term = from->term;
        stamped_set(&to->accepted, from->accepted.at, from->accepted.value);
}

bool hard_equal(const Hard *a, const Hard *b) {
        return a->term == b->term && strcmp(a->vote, b->vote) == 0 &&
               stamp_equal(a->accepted.at, b->accepted.at);
}

bool consensus_disk_failed(const Consensus *c) {
        return c->disk_failed || (c->flight_write.number > 0 && c->now - c->flight_since > STUCK_USEC);
}

bool storage_hangs(const Consensus *c) {
        return c->flight_write.number > 0 && c->now - c->flight_since > HANGS_USEC;
}

bool storage_has_term(const Consensus *c) {
        return c->memory.term == c->disk.term;
}

static bool marker_is_missing(const Consensus *c) {
        return stamp_equal(c->shown.at, c->disk.accepted.at) && !stamp_equal(c->disk_committed, c->shown.at);
}

/* Such commits come every minute. Their mark waits for a later write, so each is written only once. */
static bool is_routine(const Consensus *c) {
        const RecordKinds others =
                        RECORD_KINDS_ALL &
                        ~(RECORD_BIT(RECORD_HISTORY) | RECORD_BIT(RECORD_ENTRY) | RECORD_BIT(RECORD_BEAT));
        const Value *marked = replication_recall(c, c->disk_committed);
        RecordDigest before, after;

        if (!marked || c->disk_committed.term != c->shown.at.term)
                return false;
        before = value_hash_of(marked, others);
        after = value_hash_of(c->shown.value, others);
        return memcmp(&before, &after, sizeof(before)) == 0;
}

/* The commit mark is written with the next write, or alone after a delay, so that no commit waits for it. A
 * node that restarts without the mark learns of the commit from the leader. */
static bool marker_is_due(Consensus *c) {
        if (!marker_is_missing(c) || c->disk_failed) {
                c->marker_at = 0;
                return false;
        }
        if (c->marker_at == 0)
                c->marker_at = is_routine(c) ? USEC_INFINITY
                                             : c->now + value_election_timeout(c, c->disk.accepted.value) /
                                                                               10;
        return c->now >= c->marker_at;
}

/* The mark copies the changed records, which nearly doubles a write. */
static bool marker_can_wait(const Consensus *c) {
        return c->shown.at.seq < c->disk_committed.seq + UNMARKED_MAX && is_routine(c);
}

static void start_write(Consensus *c) {
        ConsensusWrite *write = g_new0(ConsensusWrite, 1);
        ConsensusEffect *effect = consensus_effect_new(CONSENSUS_PERSIST);
        const Stamped *accepted = &c->memory.accepted;

        write->number = ++c->last_number;
        write->term = c->memory.term;
        write->vote = g_strdup(c->memory.vote);
        write->whole = c->write_whole;
        write->commit_first = !write->whole && marker_is_missing(c) && !marker_can_wait(c);
        write->has_accepted = write->whole || !stamp_equal(accepted->at, c->disk.accepted.at);
        write->accepted_term = accepted->at.term;
        write->accepted_seq = accepted->at.seq;
        if (write->has_accepted) {
                _cleanup_(value_unrefp) Value *empty = value_new_empty();

                write->delta = delta_between(write->whole ? empty : c->disk.accepted.value, accepted->value);
        }
        write->commit = accepted->at.seq > 0 && stamp_equal(c->shown.at, accepted->at);
        if (write->commit && !write->has_accepted)
                write->commit_first = false;

        hard_copy(&c->flight, &c->memory);
        c->flight_write = *write;
        c->flight_write.vote = NULL;
        c->flight_write.delta = NULL;
        c->flight_since = c->now;
        c->marker_at = 0;
        effect->write = write;
        g_queue_push_tail(&c->effects->queue, effect);
}

static void hold(Consensus *c, ConsensusEffect *effect, uint64_t number) {
        HeldEffect *held;

        if (g_queue_get_length(&c->held_effects) >=
                        HELD_MAX) { /* the disk hangs; messages may be lost anyway */
                (void) consensus_effect_free(effect);
                return;
        }
        held = g_new(HeldEffect, 1);
        *held = (HeldEffect){ number, effect };
        g_queue_push_tail(&c->held_effects, held);
}

void storage_step(Consensus *c) {
        bool dirty = !hard_equal(&c->memory, &c->disk);
        bool flying = c->flight_write.number > 0;
        uint64_t number = 0;
        ConsensusEffect *effect;

        if (!flying && (c->disk_failed ? c->now >= c->disk_retry_at : dirty || marker_is_due(c))) {
                start_write(c);
                flying = true;
        }

        if (dirty)
                number = flying && hard_equal(&c->memory, &c->flight) ? c->last_number : c->last_number + 1;
        while ((effect = g_queue_pop_head(&c->step_effects))) {
                if (dirty)
                        hold(c, effect, number);
                else
                        g_queue_push_tail(&c->effects->queue, effect);
        }
}

static void release_up_to(Consensus *c, uint64_t number) {
        HeldEffect *held;

        while ((held = g_queue_peek_head(&c->held_effects)) && held->number <= number) {
                g_queue_push_tail(&c->effects->queue, held->effect);
                g_free(g_queue_pop_head(&c->held_effects));
        }
}

void storage_release(Consensus *c) {
        HeldEffect *held;
        ConsensusEffect *effect;

        while ((held = g_queue_pop_head(&c->held_effects))) {
                (void) consensus_effect_free(held->effect);
                g_free(held);
        }
        while ((effect = g_queue_pop_head(&c->step_effects)))
                (void) consensus_effect_free(effect);
}

static void report_disk(Consensus *c, bool works) {
        ConsensusEffect *effect = consensus_effect_new(CONSENSUS_DISK);

        effect->disk.writable = works;
        consensus_emit(c, effect, /* immediate= */ true);
}

static void write_failed(Consensus *c) {
        election_step_down(c);
        storage_release(c);
        if (!storage_has_term(c)) /* the leader's term is about to be rolled back */
                election_forget_leader(c);
        hard_copy(&c->memory, &c->disk);
        g_clear_pointer(&c->unanswered, ping_free);
        c->write_whole = true;
        c->disk_retry_at = c->now +
                           (value_election_timeout(c, c->disk.accepted.value) << MIN(c->disk_failures, 4u));
        c->disk_failures++;
        if (!c->disk_failed)
                report_disk(c, false);
        c->disk_failed = true;
}

static void write_succeeded(Consensus *c) {
        Stamp before = c->disk.accepted.at;

        hard_copy(&c->disk, &c->flight);
        if (c->flight_write.commit)
                c->disk_committed = c->disk.accepted.at;
        else if (c->flight_write.commit_first)
                c->disk_committed = before;
        c->write_whole = false;
        c->disk_failures = 0;
        if (c->disk_failed)
                report_disk(c, true);
        c->disk_failed = false;
}

void storage_persisted(Consensus *c, uint64_t number, int error) {
        if (number == 0 || number != c->flight_write.number)
                return;

        if (error < 0)
                write_failed(c);
        else
                write_succeeded(c);
        c->flight_write.number = 0;
        if (error < 0)
                return;

        release_up_to(c, number);
        lease_answer_waiting(c);
}

usec_t storage_deadline(const Consensus *c) {
        if (c->flight_write.number > 0)
                return USEC_INFINITY;
        if (c->disk_failed)
                return c->disk_retry_at;
        return c->marker_at > 0 ? c->marker_at : USEC_INFINITY;
}
