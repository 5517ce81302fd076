/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The leader's queue of changes. One proposal is in progress at a time; changes that arrive meanwhile form
 * the next one. Answers, including refusals, are sent only after the underlying value is committed. Planning
 * requires the lease, because a replaced leader could refuse a change wrongly. */

#include <string.h>

#include "consensus/guard.h"

/* A whole configuration is planned in steps if it is large, or replaces a large one. So is each edit of
 * many checks. Each tick takes one step, because the leader must ping in between. */
#define LARGE_BYTES ((size_t) 256 * 1024)
#define LARGE_RECORDS 2000
#define STEP_PAUSE_USEC USEC_PER_MSEC
#define GUARDED_MAX 8 /* each dials all nodes */

static void drop_planning(Queued *queued) {
        queued->planning = planning_free(queued->planning);
        queued->base = value_unref(queued->base);
        queued->is_planned = false;
}

void queued_free(void *data) {
        Queued *queued = data;

        if (!queued)
                return;
        drop_planning(queued);
        (void) guard_free(queued->guard);
        (void) change_free(queued->change);
        (void) change_answer_free(queued->answer);
        g_free(queued->reply_to);
        g_free(queued);
}

static void reply(Consensus *c, const char *to, const char *id, const ChangeAnswer *answer, Stamp at) {
        ForwardAnswer message = {
                .id = (char *) id,
                .answer = (ChangeAnswer *) answer,
                .value_term = at.term,
                .value_seq = at.seq,
        };

        if (!to) {
                if (answer)
                        forwarding_answer_locally(c, id, answer, at);
                else
                        forwarding_retry(c, id);
                return;
        }
        consensus_send(c, to, CONSENSUS_METHOD_ANSWER, &forward_answer_type, &message,
                        /* urgent= */ false,
                        /* immediate= */ true);
}

static GList *find_in(const GQueue *queue, const char *id) {
        for (GList *l = queue->head; l; l = l->next)
                if (g_strcmp0(((Queued *) l->data)->change->id, id) == 0)
                        return l;
        return NULL;
}

static Queued *find_queued(Consensus *c, const char *id) {
        const GList *waiting = find_in(&c->queue, id) ?: find_in(&c->guarded, id);

        for (unsigned i = 0; i < c->proposed->len; i++) {
                Queued *queued = g_ptr_array_index(c->proposed, i);

                if (g_strcmp0(queued->change->id, id) == 0)
                        return queued;
        }
        return waiting ? waiting->data : NULL;
}

/* The leader remembers its refusals, so that it does not apply a late copy of a refused change. Later
 * leaders reject such a copy, because it names an older term. */
static void remember_refusal(Consensus *c, const ChangeAnswer *answer, Stamp at) {
        ForwardAnswer *refusal;

        if (answer->outcome == CHANGE_DONE)
                return;
        refusal = forward_answer_new();
        refusal->id = g_strdup(answer->id);
        refusal->answer = change_answer_copy(answer);
        refusal->value_term = at.term;
        refusal->value_seq = at.seq;
        g_queue_push_tail(&c->refused, refusal);
        if (g_queue_get_length(&c->refused) > CHANGES_QUEUED_MAX)
                (void) forward_answer_free(g_queue_pop_head(&c->refused));
}

static const ForwardAnswer *find_refusal(const Consensus *c, const char *id) {
        for (GList *l = c->refused.tail; l; l = l->prev)
                if (strcmp(((ForwardAnswer *) l->data)->id, id) == 0)
                        return l->data;
        return NULL;
}

void batch_forget_refusals(Consensus *c) {
        ForwardAnswer *refusal;

        while ((refusal = g_queue_pop_head(&c->refused)))
                (void) forward_answer_free(refusal);
}

/* One peer must not fill the queue and block other peers, or the leader's own changes. */
static bool has_room(const Consensus *c, const char *reply_to) {
        unsigned n = 0;

        for (const GList *l = c->queue.head; reply_to && l; l = l->next)
                n += g_strcmp0(((const Queued *) l->data)->reply_to, reply_to) == 0;
        return n < CHANGES_OF_PEER_MAX && g_queue_get_length((GQueue *) &c->queue) < CHANGES_QUEUED_MAX;
}

void batch_enqueue(Consensus *c, const Change *change, const char *reply_to, usec_t deadline) {
        Queued *queued = find_queued(c, change->id);
        const ForwardAnswer *refusal = find_refusal(c, change->id);

        if (refusal) {
                reply(c, reply_to, change->id, refusal->answer,
                                (Stamp){ refusal->value_term, refusal->value_seq });
                return;
        }

        if (queued) { /* a retry: answer the latest sender */
                g_free(queued->reply_to);
                queued->reply_to = g_strdup(reply_to);
                queued->deadline = MAX(queued->deadline, deadline);
                return;
        }
        if (!has_room(c, reply_to)) {
                reply(c, reply_to, change->id, NULL, (Stamp){});
                return;
        }
        queued = g_new0(Queued, 1);
        queued->change = change_copy(change);
        queued->reply_to = g_strdup(reply_to);
        queued->deadline = deadline;
        g_queue_push_tail(&c->queue, queued);
}

static void withdraw_from(GQueue *queue, const char *id) {
        GList *l = find_in(queue, id);

        if (!l || ((Queued *) l->data)->reply_to)
                return;
        queued_free(l->data);
        g_queue_delete_link(queue, l);
}

void batch_withdraw(Consensus *c, const char *id) {
        withdraw_from(&c->queue, id);
        withdraw_from(&c->guarded, id);
}

static char *next_id(void *userdata) {
        IdSource *source = userdata;
        g_autoptr(GChecksum) sum = g_checksum_new(G_CHECKSUM_SHA256);
        g_autofree char *text = g_strdup_printf("%u %s", source->n++, source->change_id);
        char *id;

        g_checksum_update(sum, (const guchar *) text, -1);
        id = g_strdup(g_checksum_get_string(sum));
        /* in the form of RFC 9562's version 8: 8-4-4-4-12 digits */
        memmove(id + 9, id + 8, 4);
        id[8] = id[13] = id[18] = id[23] = '-';
        id[14] = '8';
        id[19] = 'a';
        id[36] = '\0';
        return id;
}

static bool same_voters(const Value *a, const Value *b) {
        if (value_n_voters(a) != value_n_voters(b))
                return false;
        for (size_t i = 0; i < value_n_voters(a); i++)
                if (strcmp(value_voter(a, i), value_voter(b, i)) != 0)
                        return false;
        return true;
}

typedef enum Planned {
        PLANNED,         /* answered in this batch */
        PLANNED_LATER,   /* must wait for this batch's commit */
        PLANNED_GUARDED, /* must wait for its guard */
        PLANNED_AGAIN    /* must be asked again: for example, it would remove this node */
} Planned;

static Value *apply_with_what_follows(
                Consensus *c, const Value *value, const Change *change, const Delta *delta) {
        _cleanup_(value_unrefp) Value *next = value_apply(value, delta);
        _cleanup_(delta_freep) Delta *more = NULL;

        if (change->kind == CHANGE_RECORDS)
                more = change_find_doubts(value, delta, c->memory.term);
        else if (c->follow)
                more = c->follow(value, next, c->node_id, c->memory.term, change->asked_at);
        return more && !delta_is_empty(more) ? value_apply(next, more) : TAKE_PTR(next);
}

/* The asking node may not have known the cluster's time, because it has just started. */
static void correct_date(const Consensus *c, Change *change) {
        usec_t now = clock_of_cluster(&c->clock, c->now);

        if (c->clock.state != CLOCK_UNHEARD && usec_distance(now, change->asked_at) > CLOCK_AGREE_USEC)
                change_redate(change, now);
}

/* Continues an earlier planning if it is based on this value. */
static Planning *planning_of(const Consensus *c, Queued *queued, Value *value) {
        if (queued->base != value) {
                drop_planning(queued);
                correct_date(c, queued->change);
                queued->base = value_ref(value);
                queued->ids = (IdSource){ queued->change->id };
                queued->planning = planning_new(value, queued->change, queued->change->asked_at, c->node_id,
                                next_id, &queued->ids);
        }
        return queued->planning;
}

static bool needs_steps(const Queued *queued, const Value *value) {
        const Change *change = queued->change;

        if (queued->base == value)
                return !queued->is_planned;
        if (change->kind == CHANGE_EDIT_CHECKS)
                return true;
        if (change->kind != CHANGE_DOCUMENT && change->kind != CHANGE_DOCUMENT_WITH_PAGES)
                return false;
        return value_n_records(value) >= LARGE_RECORDS ||
               strnlen(change->body ?: "", LARGE_BYTES) == LARGE_BYTES;
}

/* The change that the queue waits for, or NULL. */
static Queued *find_stepping(const Consensus *c) {
        Queued *first = c->queue.head ? c->queue.head->data : NULL;

        return first && consensus_can_propose(c, c->now) && needs_steps(first, c->memory.accepted.value)
                               ? first
                               : NULL;
}

void batch_tick(Consensus *c) {
        Queued *queued = find_stepping(c);
        Planning *planning = queued ? planning_of(c, queued, c->memory.accepted.value) : NULL;

        if (planning && planning_is_done(planning))
                queued->is_planned = true; /* this tick applies the result */
        else if (planning)
                planning_step(planning);
}

usec_t batch_deadline(const Consensus *c) {
        usec_t deadline = find_stepping(c) ? c->now + STEP_PAUSE_USEC : USEC_INFINITY;

        for (const GList *l = c->guarded.head; l; l = l->next)
                deadline = MIN(deadline, ((const Queued *) l->data)->guard->deadline);
        return deadline;
}

void batch_note_dial(Consensus *c, uint64_t id, const char *node_id, bool is_back, const char *problem) {
        for (const GList *l = c->guarded.head; l; l = l->next) {
                Guard *guard = ((Queued *) l->data)->guard;

                if (guard->id == id)
                        guard_note_dial(guard, node_id, is_back, problem);
        }
}

/* A change whose guard has a verdict is planned again, because the value may have changed meanwhile. */
static void follow_guards(Consensus *c) {
        for (GList *l = c->guarded.tail, *previous; l; l = previous) {
                Queued *queued = l->data;

                previous = l->prev;
                if (guard_judge(c, queued->guard) == GUARD_WAITS) {
                        guard_gather(c, queued->guard);
                        continue;
                }
                g_queue_delete_link(&c->guarded, l);
                g_queue_push_head(&c->queue, queued);
        }
}

/* The leader's own removal is left to its successor, which knows its own connections. */
static GuardVerdict judge(Consensus *c, Queued *queued, Value *value, Value *next) {
        const bool leaves = value_voter_rank(next, c->node_id) < 0;

        if (leaves)
                return GUARD_ACCEPTS;
        queued->guard = guard_new(c, value, next, queued->guard);
        return queued->guard ? guard_judge(c, queued->guard) : GUARD_ACCEPTS;
}

/* The asking node takes the answer from the value, so the warning must be there too. */
static void warn(const Consensus *c, const Guard *guard, ChangeAnswer *answer, Value **value) {
        _cleanup_(delta_freep) Delta *delta = delta_new();
        Value *next;

        answer->text = guard_warning(c, guard);
        if (!answer->text)
                return;
        delta_put_object(delta, RECORD_CHANGE, change_answer_copy(answer));
        next = value_apply(*value, delta);
        (void) value_unref(*value);
        *value = next;
}

/* Replaces *value if the change modifies it. */
static Planned plan(Consensus *c, Queued *queued, Value **value) {
        _cleanup_(change_answer_freep) ChangeAnswer *answer = NULL;
        _cleanup_(delta_freep) Delta *delta = NULL;
        _cleanup_(value_unrefp) Value *next = NULL;

        /* Its user may have been told to repeat it, and may since have made a change that it would undo. */
        if (c->now >= queued->deadline)
                return PLANNED_AGAIN;
        if (needs_steps(queued, *value))
                return PLANNED_LATER;
        planning_finish(planning_of(c, queued, *value), &delta, &answer);
        drop_planning(queued);
        if (delta && !delta_is_empty(delta)) {
                next = apply_with_what_follows(c, *value, queued->change, delta);
                switch (judge(c, queued, *value, next)) {
                case GUARD_ACCEPTS:
                        break;
                case GUARD_WAITS:
                        return c->guarded.length < GUARDED_MAX ? PLANNED_GUARDED : PLANNED_AGAIN;
                case GUARD_REFUSES:
                        guard_refuse(c, queued->guard, answer);
                        answer->version = value_meta(*value)->version;
                        queued->answer = TAKE_PTR(answer);
                        return PLANNED;
                }
                if (value_voter_rank(next, c->node_id) < 0 && membership_leave(c))
                        return PLANNED_AGAIN;
                if (value_voter_rank(next, c->node_id) < 0) {
                        answer->outcome = CHANGE_REFUSED;
                        answer->version = value_meta(*value)->version;
                        answer->text = g_strdup("The master cannot be removed now: no other node is live "
                                                "and up to date. Check the nodes with \"quctl status\".");
                        queued->answer = TAKE_PTR(answer);
                        return PLANNED;
                }
                /* Majorities of consecutive values must overlap, so only one voter may change per commit. */
                if (!same_voters(*value, next) && !same_voters(c->memory.accepted.value, *value))
                        return PLANNED_LATER;
                if (queued->guard)
                        warn(c, queued->guard, answer, &next);
                (void) value_unref(*value);
                *value = TAKE_PTR(next);
        }
        queued->answer = TAKE_PTR(answer);
        return PLANNED;
}

/* The answer needs only the ID, and a change during a mass outage takes megabytes. */
static void drop_content(Queued *queued) {
        Change *bare = change_copy(&(Change){ .id = queued->change->id });

        (void) change_free(queued->change);
        queued->change = bare;
}

static void plan_queue(Consensus *c, Value **value) {
        while (c->proposed->len < CHANGES_BATCHED_MAX) {
                Queued *queued = g_queue_pop_head(&c->queue);

                if (!queued)
                        return;
                switch (plan(c, queued, value)) {
                case PLANNED:
                        if (!queued->reply_to)
                                forwarding_proposed(c, queued->change->id);
                        drop_content(queued);
                        g_ptr_array_add(c->proposed, queued);
                        break;
                case PLANNED_LATER:
                        g_queue_push_head(&c->queue, queued);
                        return;
                case PLANNED_GUARDED:
                        guard_gather(c, queued->guard);
                        g_queue_push_tail(&c->guarded, queued);
                        break;
                case PLANNED_AGAIN:
                        reply(c, queued->reply_to, queued->change->id, NULL, (Stamp){});
                        queued_free(queued);
                        break;
                }
        }
}

static void answer_proposed(Consensus *c) {
        g_autoptr(GPtrArray) proposed = g_steal_pointer(&c->proposed);

        c->proposed = g_ptr_array_new_with_free_func(queued_free);
        for (unsigned i = 0; i < proposed->len; i++) {
                const Queued *queued = g_ptr_array_index(proposed, i);

                remember_refusal(c, queued->answer, c->shown.at);
                reply(c, queued->reply_to, queued->change->id, queued->answer, c->shown.at);
        }
}

static void add_history(Consensus *c, Value **value) {
        _cleanup_(delta_freep) Delta *more =
                        c->hooks->complete(c->userdata, c->now, c->memory.accepted.value, *value);
        Value *next;

        if (delta_is_empty(more))
                return;
        next = value_apply(*value, more);
        (void) value_unref(*value);
        *value = next;
}

bool consensus_can_propose(const Consensus *c, usec_t now) {
        return replication_is_ready(c) && consensus_acts(c, now);
}

static Value *catch_up(const Consensus *c) {
        if (!c->catch_up)
                return NULL;
        return c->catch_up(c->userdata, c->memory.accepted.value, c->memory.term,
                        clock_of_cluster(&c->clock, c->now));
}

void batch_step(Consensus *c) {
        _cleanup_(value_unrefp) Value *value = NULL;

        follow_guards(c);
        if (!consensus_can_propose(c, c->now))
                return;

        value = catch_up(c);
        if (!value) {
                if (g_queue_is_empty(&c->queue) && !c->must_propose && !c->wants_trial)
                        return;
                value = value_ref(c->memory.accepted.value);
                plan_queue(c, &value);
        }
        if (c->hooks && (value != c->memory.accepted.value || c->must_propose))
                add_history(c, &value);
        c->must_propose = false;
        if (value == c->memory.accepted.value && !c->wants_trial)
                answer_proposed(c); /* nothing to propose, and the base is committed */
        else
                replication_propose(c, value);
}

void batch_committed(Consensus *c) {
        if (stamp_equal(c->shown.at, c->memory.accepted.at))
                answer_proposed(c);
}

/* Called on stepping down. Another leader may still commit the proposal; a retry reveals that. */
void batch_abandon(Consensus *c) {
        g_autoptr(GPtrArray) proposed = g_steal_pointer(&c->proposed);
        Queued *queued;

        c->proposed = g_ptr_array_new_with_free_func(queued_free);
        for (unsigned i = 0; i < proposed->len; i++) {
                queued = g_ptr_array_index(proposed, i);
                reply(c, queued->reply_to, queued->change->id, NULL, (Stamp){});
        }
        while ((queued = g_queue_pop_head(&c->guarded) ?: g_queue_pop_head(&c->queue))) {
                reply(c, queued->reply_to, queued->change->id, NULL, (Stamp){});
                queued_free(queued);
        }
}
