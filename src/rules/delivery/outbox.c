/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "delivery/outbox.h"

#include <assert.h>

#include "base/limits.h"
#include "delivery/lane.h"
#include "delivery/outbox-state.h"
#include "model/reason.h"

/* The delay before a refused change is retried, since the cause may persist. */
#define COMMIT_AGAIN_USEC (500 * USEC_PER_MSEC)
/* How often a former master offers outcomes that the next one refuses: for a minute. A refusal can pass, as
 * when the change was relayed, or planned on an old value. But a master that has not followed this node
 * refuses for ever, and makes its own attempt. */
#define REFUSALS_MAX (USEC_PER_MINUTE / COMMIT_AGAIN_USEC)
/* One election after another must not delay a message forever. */
#define ELECTIONS_DELAY_USEC USEC_PER_MINUTE
/* Every commit is a write on every node. So in a stream of messages, outcomes are collected for a while. */
#define STREAM_MIN_OWED 64
#define STREAM_COMMIT_USEC (100 * USEC_PER_MSEC)
/* No attempt begins while this many are not committed. If the master dies, the next one repeats them. */
#define OUTCOMES_WAITING_MAX 512

/* Names an Item. It borrows the strings from the item's record. */
typedef struct ItemKey {
        const char *notice_id;
        const char *address;
} ItemKey;

static char *lane_key(const char *alert_id, const char *address) {
        return g_strconcat(alert_id, "\n", address, NULL);
}

static Lane *lane_get(Outbox *outbox, const char *alert_id, const char *address) {
        g_autofree char *key = lane_key(alert_id, address);
        Lane *lane = g_hash_table_lookup(outbox->lanes, key);

        if (!lane) {
                lane = lane_new(alert_id);
                (void) g_hash_table_insert(outbox->lanes, TAKE_PTR(key), lane);
        }
        return lane;
}

/* The message has arrived, or may have. */
static void lane_pause(const Outbox *outbox, const Item *item, usec_t now_usec) {
        Lane *lane = item->lane;
        /* It still waits for the pause after another message. */
        bool may_repeat = lane->next_sent <= now_usec || g_strcmp0(lane->last_id, item->notice->id) == 0;

        lane->next_sent = now_usec + outbox->gather;
        g_free(lane->last_id);
        lane->last_id = may_repeat ? g_strdup(item->notice->id) : NULL;
}

static int compare_keys(gconstpointer p, gconstpointer q, gpointer userdata) {
        const ItemKey *a = p, *b = q;

        return g_strcmp0(a->notice_id, b->notice_id) ?: g_strcmp0(a->address, b->address);
}

static Item *find_item(const Outbox *outbox, const char *notice_id, const char *address) {
        return g_tree_lookup(outbox->items, &(ItemKey){ notice_id, address });
}

static void finished_destroy(gpointer data) {
        FinishedAttempt *finished = data;

        g_free(finished->notice_id);
        g_free(finished->recipient);
        g_free((char *) finished->outcome.answer);
        (void) reason_free((Reason *) finished->outcome.reason);
        g_free((char *) finished->outcome.node_id);
        g_strfreev((char **) finished->outcome.able);
        g_free(finished);
}

OutboxEffect *outbox_effect_free(OutboxEffect *effect) {
        if (!effect)
                return NULL;

        g_free(effect->notice_id);
        g_free(effect->recipient);
        g_free(effect);
        return NULL;
}

Outbox *outbox_new(usec_t gather_usec) {
        Outbox *outbox = g_new0(Outbox, 1);

        outbox->value = value_new_empty();
        outbox->items = g_tree_new_full(compare_keys, NULL, g_free, item_free_item);
        outbox->gather = gather_usec;
        outbox->lanes = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, lane_free_item);
        outbox->running = g_ptr_array_new();
        outbox->effects = g_ptr_array_new_with_free_func(outbox_effect_free_item);
        outbox->held = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
        outbox->deadline = USEC_INFINITY;
        outbox->finished = g_ptr_array_new_with_free_func(finished_destroy);
        return outbox;
}

Outbox *outbox_free(Outbox *outbox) {
        if (!outbox)
                return NULL;

        g_ptr_array_unref(outbox->running);
        g_tree_destroy(outbox->items);
        (void) value_unref(outbox->value);
        g_ptr_array_unref(outbox->effects);
        g_hash_table_unref(outbox->held);
        g_hash_table_unref(outbox->lanes);
        g_ptr_array_unref(outbox->finished);
        g_free(outbox);
        return NULL;
}

static void push_effect(Outbox *outbox, OutboxEffectKind kind, const Item *item) {
        OutboxEffect *effect = g_new0(OutboxEffect, 1);

        effect->kind = kind;
        effect->notice_id = g_strdup(item->notice->id);
        effect->recipient = g_strdup(item->recipient->address);
        effect->attempt = item->attempt;
        g_ptr_array_add(outbox->effects, effect);
}

/* Removes a start that the caller has not taken yet. */
static bool withdraw_start(Outbox *outbox, const Item *item) {
        for (guint i = 0; i < outbox->effects->len; i++) {
                const OutboxEffect *effect = g_ptr_array_index(outbox->effects, i);

                if (effect->kind != OUTBOX_START || strcmp(effect->notice_id, item->notice->id) != 0 ||
                                strcmp(effect->recipient, item->recipient->address) != 0)
                        continue;
                g_ptr_array_remove_index(outbox->effects, i);
                return true;
        }
        return false;
}

static void stop(Outbox *outbox, Item *item, usec_t now_usec) {
        if (item->phase != ITEM_RUNNING)
                return;
        if (!withdraw_start(outbox, item)) {
                push_effect(outbox, OUTBOX_CANCEL, item);
                lane_pause(outbox, item, now_usec);
        }
        g_ptr_array_remove(outbox->running, item);
        item_set_phase(item, ITEM_WAITING);
}

/* starting attempts */

/* Warnings leave a slot free, because a receiver may hang on each of them. Customers leave half. */
static bool has_slot(const Outbox *outbox, const Item *item) {
        const guint n_reserved = item->is_warning ? 1 : 0;
        guint n = 0, n_of_customers = 0;

        FOREACH (const Item, other, outbox->running) {
                n += g_strcmp0(other->notice->alert_id, item->notice->alert_id) == 0;
                n_of_customers += other->lane->is_of_customer;
        }
        if (item->lane->is_of_customer && n_of_customers >= DELIVERIES_AT_ONCE / 2)
                return false;
        return n + n_reserved < DELIVERIES_PER_ALERT &&
               outbox->running->len + n_reserved < DELIVERIES_AT_ONCE;
}

static usec_t held_until(const Outbox *outbox, const char *alert_id) {
        const usec_t *until = g_hash_table_lookup(outbox->held, alert_id);

        return until ? *until : 0;
}

static gboolean is_over(gpointer key, gpointer until, gpointer now_usec) {
        return *(const usec_t *) until <= *(const usec_t *) now_usec;
}

/* The next item to start, or NULL. *ret_deadline: when the next waiting item is due. */
static Item *find_next(const Outbox *outbox, usec_t now_usec, usec_t *ret_deadline) {
        GHashTableIter iter;
        Item *found = NULL;
        Lane *lane;

        *ret_deadline = USEC_INFINITY;
        g_hash_table_iter_init(&iter, outbox->lanes);
        while (g_hash_table_iter_next(&iter, NULL, (void **) &lane)) {
                usec_t held = held_until(outbox, lane->alert_id);
                Item *item = lane_choose(lane, outbox->value,
                                MAX(held, lane->gathers ? outbox->quiet_until : 0), now_usec, ret_deadline);

                if (item && (!found || item_goes_before(item, found)) && has_slot(outbox, item))
                        found = item;
        }
        return found;
}

static void start_what_may(Outbox *outbox, usec_t now_usec) {
        outbox->deadline = USEC_INFINITY;
        (void) g_hash_table_foreach_remove(outbox->held, is_over, &now_usec);
        if (outbox->finished->len >= OUTCOMES_WAITING_MAX)
                return;
        while (outbox->is_master && outbox->running->len < DELIVERIES_AT_ONCE) {
                Item *item = find_next(outbox, now_usec, &outbox->deadline);

                if (!item)
                        return;
                item_begin_attempt(item, now_usec);
                g_ptr_array_add(outbox->running, item);
                push_effect(outbox, OUTBOX_START, item);
        }
}

/* a committed value */

/* retry_at may come from another node's wall clock, and either clock may be wrong. So never wait longer than
 * the planned pause. */
static usec_t due_of(const Recipient *recipient, usec_t now_usec, usec_t realtime_usec) {
        usec_t planned = MIN(usec_sub(recipient->retry_at, recipient->at), RETRY_AFTER_MAX_USEC);

        return now_usec + MIN(usec_sub(recipient->retry_at, realtime_usec), planned);
}

static usec_t alone_of(const Recipient *recipient, usec_t now_usec, usec_t realtime_usec) {
        usec_t left = usec_sub(usec_add(recipient->at, LOGIN_REFUSED_USEC), realtime_usec);

        if (!recipient_needs_edit(recipient) || strcmp(recipient->address, RECIPIENT_WEBHOOK) == 0)
                return 0;
        return now_usec + MIN(left, LOGIN_REFUSED_USEC);
}

static void take_times(Item *item, usec_t now_usec, usec_t realtime_usec) {
        const Recipient *recipient = item->recipient;

        item_set_times(item, due_of(recipient, now_usec, realtime_usec),
                        alone_of(recipient, now_usec, realtime_usec));
        /* The next node tries at once, within the same pause. */
        if (recipient->retry_at == 0 && recipient->pause_end > 0)
                return;
        /* The service has asked for the pause only if it ends at retry_at. A stored recipient may have a
         * later retry_at. */
        item_set_pause(item, now_usec,
                        recipient->pause_end > 0 && recipient->pause_end == recipient->retry_at ? item->due
                                                                                                : 0);
}

/* Keeps the phase, because another master may have changed the record. A running attempt continues, and a
 * finished one still waits for outbox_settled(). */
static void take_recipient(Outbox *outbox, Record *record, const Recipient *recipient, usec_t now_usec,
                usec_t realtime_usec) {
        const Notice *notice = record->object;
        const ItemKey key = { notice->id, recipient->address };
        ItemKey *old_key;
        Item *item;
        bool is_new = true;

        if (g_tree_lookup_extended(outbox->items, &key, (void **) &old_key, (void **) &item)) {
                is_new = recipient->attempts != item->recipient->attempts ||
                         recipient->retry_at != item->recipient->retry_at ||
                         recipient->met != item->recipient->met;
                *old_key = key;
                item_set_record(item, record, recipient);
        } else {
                item = item_new(lane_get(outbox, notice->alert_id, recipient->address), record, recipient);
                item->lane->next_made = now_usec + outbox->gather;
                g_tree_insert(outbox->items, g_memdup2(&key, sizeof key), item);
                item_hurry_blocker(item);
        }
        if (is_new)
                take_times(item, now_usec, realtime_usec);
        if (is_new && recipient->in_doubt)
                lane_pause(outbox, item, now_usec);
}

static void take_notices(Outbox *outbox, const Value *value, usec_t now_usec, usec_t realtime_usec) {
        RecordWalk walk;

        record_walk_init(&walk, outbox->value, value, RECORD_NOTICE);
        while (record_walk_next(&walk)) {
                if (!walk.new)
                        continue;
                FOREACH (const Recipient, recipient, ((const Notice *) walk.new->object)->recipients)
                        if (recipient->state == DELIVERY_OWED)
                                take_recipient(outbox, walk.new, recipient, now_usec, realtime_usec);
        }
}

/* Drops the items that take_notices() has left with a replaced record. */
static void drop_replaced(Outbox *outbox, const Value *value, usec_t now_usec) {
        RecordWalk walk;

        record_walk_init(&walk, outbox->value, value, RECORD_NOTICE);
        while (record_walk_next(&walk)) {
                if (!walk.old)
                        continue;
                FOREACH (const Recipient, recipient, ((const Notice *) walk.old->object)->recipients) {
                        const ItemKey key = { walk.old->id, recipient->address };
                        Item *item = g_tree_lookup(outbox->items, &key);

                        if (!item || item->record != walk.old)
                                continue;
                        stop(outbox, item, now_usec);
                        lane_pause(outbox, item, now_usec);
                        (void) g_tree_remove(outbox->items, &key);
                }
        }
}

static void follow_value(gpointer key, gpointer data, gpointer userdata) {
        const Outbox *outbox = userdata;
        Lane *lane = data;
        const Alert *alert = value_object(outbox->value, RECORD_ALERT, lane->alert_id);

        lane->gathers = outbox->gather > 0 && alert && !alert_is_per_incident(alert);
        lane->is_of_customer = alert && alert->customer;
        lane_release(lane, outbox->value);
}

static gboolean is_unused(gpointer key, gpointer data, gpointer now_usec) {
        const Lane *lane = data;

        return lane->n_items == 0 && lane->next_sent <= *(const usec_t *) now_usec;
}

void outbox_set_value(Outbox *outbox, const Value *value, usec_t now_usec, usec_t realtime_usec) {
        assert(outbox);
        assert(value);

        take_notices(outbox, value, now_usec, realtime_usec);
        drop_replaced(outbox, value, now_usec);
        (void) value_ref((Value *) value);
        (void) value_unref(outbox->value);
        outbox->value = (Value *) value;
        g_hash_table_foreach(outbox->lanes, follow_value, outbox);
        (void) g_hash_table_foreach_remove(outbox->lanes, is_unused, &now_usec);
        start_what_may(outbox, now_usec);
}

void outbox_missed_values(Outbox *outbox, usec_t now_usec) {
        outbox->quiet_until = now_usec + outbox->gather;
}

void outbox_new_term(Outbox *outbox, usec_t now_usec) {
        for (GTreeNode *node = g_tree_node_first(outbox->items); node; node = g_tree_node_next(node)) {
                const Item *item = g_tree_node_value(node);

                if (item->n_blockers == 0 && now_usec < item->due + ELECTIONS_DELAY_USEC)
                        lane_pause(outbox, item, now_usec);
        }
}

void outbox_set_master(Outbox *outbox, bool is_master, usec_t now_usec) {
        assert(outbox);

        if (outbox->is_master == is_master)
                return;

        outbox->is_master = is_master;
        while (outbox->running->len > 0)
                stop(outbox, outbox->running->pdata[0], now_usec);
        start_what_may(outbox, now_usec);
}

void outbox_finished(Outbox *outbox, const char *notice_id, const char *recipient, usec_t now_usec) {
        Item *item = find_item(outbox, notice_id, recipient);

        if (item) {
                (void) g_ptr_array_remove(outbox->running, item);
                item_set_phase(item, ITEM_SETTLING);
        }
        start_what_may(outbox, now_usec);
}

void outbox_delivered_late(Outbox *outbox, const char *notice_id, const char *recipient, usec_t now_usec) {
        Item *item = find_item(outbox, notice_id, recipient);

        if (item)
                stop(outbox, item, now_usec);
        outbox_finished(outbox, notice_id, recipient, now_usec);
}

void outbox_settled(Outbox *outbox, const char *notice_id, const char *recipient, usec_t now_usec) {
        Item *item = find_item(outbox, notice_id, recipient);

        if (!item || item->phase != ITEM_SETTLING)
                return;
        item_set_phase(item, ITEM_WAITING);
        start_what_may(outbox, now_usec);
}

void outbox_hold(Outbox *outbox, const char *notice_id, usec_t until_usec) {
        assert(outbox);

        for (guint i = 0; i < outbox->running->len; i++) {
                const Item *item = g_ptr_array_index(outbox->running, i);

                if (g_strcmp0(item->notice->id, notice_id) != 0)
                        continue;
                until_usec = MAX(until_usec, held_until(outbox, item->notice->alert_id));
                g_hash_table_replace(outbox->held, g_strdup(item->notice->alert_id),
                                g_memdup2(&until_usec, sizeof until_usec));
                return;
        }
}

void outbox_wake(Outbox *outbox, const char *alert_id, usec_t now_usec) {
        bool is_new = false;

        assert(outbox);
        assert(alert_id);

        for (GTreeNode *node = g_tree_node_first(outbox->items); node; node = g_tree_node_next(node)) {
                Item *item = g_tree_node_value(node);

                if (g_strcmp0(item->notice->alert_id, alert_id) != 0 ||
                                (item->due <= now_usec && item->alone == 0))
                        continue;
                item_set_times(item, MIN(item->due, now_usec), /* alone= */ 0);
                is_new = true;
        }
        if (is_new)
                start_what_may(outbox, now_usec);
}

void outbox_reached(Outbox *outbox, const char *alert_id, const char *recipient) {
        g_autofree char *key = lane_key(alert_id, recipient);
        Lane *lane = g_hash_table_lookup(outbox->lanes, key);

        if (!lane || g_hash_table_size(lane->paused) == 0)
                return;
        lane_hurry(lane);
        outbox->deadline = 0;
}

void outbox_tick(Outbox *outbox, usec_t now_usec) {
        assert(outbox);

        if (now_usec >= outbox->deadline) /* all other events start attempts themselves */
                start_what_may(outbox, now_usec);
}

GPtrArray *outbox_take_effects(Outbox *outbox, unsigned max) {
        GPtrArray *effects = g_ptr_array_new_with_free_func(outbox_effect_free_item);

        assert(outbox);

        while (effects->len < max && outbox->effects->len > 0)
                g_ptr_array_add(effects, g_ptr_array_steal_index(outbox->effects, 0));
        return effects;
}

/* ---- outcomes ---- */

void outbox_record(Outbox *outbox, const char *notice_id, const char *recipient,
                const AttemptOutcome *outcome) {
        FinishedAttempt *finished = g_new0(FinishedAttempt, 1);
        const Item *item;

        assert(outbox);
        assert(notice_id);
        assert(recipient);
        assert(outcome);

        finished->notice_id = g_strdup(notice_id);
        finished->recipient = g_strdup(recipient);
        finished->outcome = *outcome;
        finished->outcome.answer = g_strdup(outcome->answer);
        finished->outcome.reason = reason_copy(outcome->reason);
        finished->outcome.node_id = g_strdup(outcome->node_id);
        finished->outcome.able = g_strdupv((char **) outcome->able);
        g_ptr_array_add(outbox->finished, finished);

        item = find_item(outbox, notice_id, recipient);
        finished->outcome.is_early = item && item->is_early;
        if (item && outcome->result == ATTEMPT_DELIVERED && !outcome->skipped)
                outbox_reached(outbox, item->notice->alert_id, recipient);
}

/* Whether an outcome after the first n says that this message has arrived after all. */
static bool is_delivered_later(const Outbox *outbox, unsigned n, const FinishedAttempt *finished) {
        for (unsigned i = n; i < outbox->finished->len; i++) {
                const FinishedAttempt *later = g_ptr_array_index(outbox->finished, i);

                if (later->outcome.result == ATTEMPT_DELIVERED &&
                                strcmp(later->notice_id, finished->notice_id) == 0 &&
                                strcmp(later->recipient, finished->recipient) == 0)
                        return true;
        }
        return false;
}

/* The first n outcomes are committed, change nothing, or will never be accepted. */
static void drop_finished(Outbox *outbox, unsigned n, usec_t now_usec) {
        for (unsigned i = 0; i < n; i++) {
                const FinishedAttempt *finished = g_ptr_array_index(outbox->finished, i);

                /* The outbox does not wait for a cancelled attempt, but may be waiting for a later one. */
                if (finished->outcome.result != ATTEMPT_BROKEN_OFF &&
                                !is_delivered_later(outbox, n, finished))
                        outbox_settled(outbox, finished->notice_id, finished->recipient, now_usec);
        }
        g_ptr_array_remove_range(outbox->finished, 0, n);
        outbox->n_refusals = 0;
        start_what_may(outbox, now_usec);
}

static usec_t commit_deadline(const Outbox *outbox) {
        if (outbox->n_committing > 0 || outbox->finished->len == 0)
                return USEC_INFINITY;
        return outbox->commit_at;
}

Change *outbox_plan(Outbox *outbox, const Value *committed, uint64_t term, usec_t now_usec,
                usec_t realtime_usec) {
        _cleanup_(delta_freep) Delta *delta = NULL;
        size_t n;

        assert(outbox);
        assert(committed);

        if (now_usec < commit_deadline(outbox))
                return NULL;

        FOREACH (FinishedAttempt, finished, outbox->finished)
                finished->outcome.term = term;
        delta = alerts_on_outcomes(committed, (FinishedAttempt *const *) outbox->finished->pdata,
                        outbox->finished->len, realtime_usec, &n);
        if (delta_is_empty(delta)) {
                drop_finished(outbox, (unsigned) n, now_usec);
                return NULL;
        }
        outbox->n_committing = (unsigned) n;
        if (n == outbox->finished->len && outbox_n_owed(outbox) >= STREAM_MIN_OWED)
                outbox->commit_at = usec_add(now_usec, STREAM_COMMIT_USEC);
        return change_from_delta(committed, delta);
}

void outbox_answered(Outbox *outbox, ChangeOutcome outcome, usec_t now_usec) {
        assert(outbox);

        if (outcome == CHANGE_REFUSED && !outbox->is_master)
                outbox->n_refusals++;
        if (outcome == CHANGE_DONE || outbox->n_refusals >= REFUSALS_MAX)
                drop_finished(outbox, outbox->n_committing, now_usec);
        else
                outbox->commit_at = usec_add(now_usec, COMMIT_AGAIN_USEC);
        outbox->n_committing = 0;
}

/* ---- questions ---- */

/* The earliest recipient counts, so that one with a backlog does not delay the others. */
usec_t outbox_free_at(const Outbox *outbox, const Alert *alert) {
        g_auto(GStrv) addresses = alert_recipients(alert);
        usec_t earliest = addresses && *addresses ? USEC_INFINITY : 0;

        for (char **p = addresses; p && *p; p++) {
                g_autofree char *key = lane_key(alert->id, *p);
                const Lane *lane = g_hash_table_lookup(outbox->lanes, key);
                usec_t at = lane ? MAX(lane->next_made, lane->n_items == 0 ? lane->next_sent : 0) : 0;

                earliest = MIN(earliest, at);
        }
        return earliest;
}

usec_t outbox_next_deadline(const Outbox *outbox) {
        assert(outbox);
        return MIN(outbox->deadline, commit_deadline(outbox));
}

size_t outbox_n_owed(const Outbox *outbox) {
        assert(outbox);
        return (size_t) g_tree_nnodes(outbox->items);
}
