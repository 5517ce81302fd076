/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/outbox.h"

#include <assert.h>

#include "alerts/alerts.h"
#include "base/limits.h"

/* The delay before a refused change is retried, since the cause may persist. */
#define COMMIT_AGAIN_USEC (500 * USEC_PER_MSEC)
/* One election after another must not delay a message forever. */
#define ELECTIONS_DELAY_USEC USEC_PER_MINUTE

typedef enum ItemPhase {
        ITEM_WAITING,
        ITEM_RUNNING, /* an attempt is in flight */
        ITEM_SETTLING /* it ended; its outcome is not committed yet */
} ItemPhase;

/* One recipient of one alert. Its instants are CLOCK_BOOTTIME. */
typedef struct Lane {
        unsigned n_items;
        bool gathers;
        bool is_busy;       /* an attempt has begun, and its outcome is not committed yet */
        usec_t next_made;   /* no notification is made before */
        usec_t next_sent;   /* and none is sent before, */
        char *last_id;      /* except for this one again */
        GHashTable *checks; /* for find_blocked() */
} Lane;

/* One pending recipient of one notification. */
typedef struct Item {
        Record *record;
        const Notice *notice;       /* of the record */
        const Recipient *recipient; /* of the notification */
        usec_t due;                 /* CLOCK_BOOTTIME */
        usec_t alone;               /* other mails wait for this one until then; 0: no refused password */
        Lane *lane;
        bool is_blocked; /* an earlier notification about one of its checks is pending */
        ItemPhase phase;
        uint64_t attempt; /* the running or last attempt */
} Item;

/* The outcome of an attempt, until it is committed. */
typedef struct Finished {
        char *notice_id;
        char *recipient;
        AttemptOutcome outcome; /* points to the strings below */
        char *answer;
        char *node_id;
        char **able;
} Finished;

struct Outbox {
        usec_t gather;
        usec_t quiet_until; /* like Lane.next_sent, for all lanes */
        GHashTable *lanes;  /* lane_key() -> Lane */
        bool is_master;
        GPtrArray *items;   /* of Item, by notification ID: grouped by alert, oldest first */
        GPtrArray *running; /* of Item, borrowed: few */
        GPtrArray *refused; /* of Item, borrowed: mails that others may wait for */
        GPtrArray *effects; /* of OutboxEffect */
        GHashTable *held;   /* id of an alert -> usec_t *, CLOCK_BOOTTIME until which nothing is sent */
        usec_t deadline;

        GPtrArray *finished;   /* of Finished, in order */
        unsigned n_committing; /* how many of the first ones are being committed */
        usec_t commit_again;   /* after a refusal */
};

static void lane_destroy(gpointer data) {
        Lane *lane = data;

        g_hash_table_unref(lane->checks);
        g_free(lane->last_id);
        g_free(lane);
}

static char *lane_key(const char *alert_id, const char *address) {
        return g_strconcat(alert_id, "\n", address, NULL);
}

static Lane *lane_get(Outbox *outbox, const char *alert_id, const char *address) {
        g_autofree char *key = lane_key(alert_id, address);
        Lane *lane = g_hash_table_lookup(outbox->lanes, key);

        if (!lane) {
                lane = g_new0(Lane, 1);
                lane->checks = g_hash_table_new(g_str_hash, g_str_equal);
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

static void item_destroy(gpointer data) {
        Item *item = data;

        record_unref(item->record);
        g_free(item);
}

static void finished_destroy(gpointer data) {
        Finished *finished = data;

        g_free(finished->notice_id);
        g_free(finished->recipient);
        g_free(finished->answer);
        g_free(finished->node_id);
        g_strfreev(finished->able);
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

        outbox->items = g_ptr_array_new_with_free_func(item_destroy);
        outbox->gather = gather_usec;
        outbox->lanes = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, lane_destroy);
        outbox->running = g_ptr_array_new();
        outbox->refused = g_ptr_array_new();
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
        g_ptr_array_unref(outbox->refused);
        g_ptr_array_unref(outbox->items);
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
        item->phase = ITEM_WAITING;
}

/* starting attempts */

static bool alert_has_slot(const Outbox *outbox, const char *alert_id) {
        guint n = 0;

        for (guint i = 0; i < outbox->running->len; i++) {
                const Item *item = g_ptr_array_index(outbox->running, i);

                n += g_strcmp0(item->notice->alert_id, alert_id) == 0;
        }
        return n < DELIVERIES_PER_ALERT;
}

static usec_t held_until(const Outbox *outbox, const char *alert_id) {
        const usec_t *until = g_hash_table_lookup(outbox->held, alert_id);

        return until ? *until : 0;
}

/* A mail server blocks clients that repeat a wrong password. If it refused the login for one mail, other
 * mails to the same address wait for that mail. If several were refused, the first in order is tried. */
static usec_t others_until(const Outbox *outbox, const Item *item, usec_t now_usec) {
        usec_t until = 0;

        for (guint i = 0; i < outbox->refused->len; i++) {
                const Item *other = g_ptr_array_index(outbox->refused, i);

                if (other != item && other->lane == item->lane &&
                                (item->alone <= now_usec || strcmp(other->notice->id, item->notice->id) < 0))
                        until = MAX(until, other->alone);
        }
        return until;
}

static void find_refused_and_busy(Outbox *outbox) {
        g_ptr_array_set_size(outbox->refused, 0);
        FOREACH (Item, item, outbox->items)
                item->lane->is_busy = false;
        FOREACH (Item, item, outbox->items) {
                if (item->phase != ITEM_WAITING)
                        item->lane->is_busy = true;
                if (item->alone > 0)
                        g_ptr_array_add(outbox->refused, item);
        }
}

/* If the password was refused, this mail alone tries it again. */
static void go_alone(Outbox *outbox, Item *item, usec_t now_usec) {
        bool is_refused = item->alone > 0, tests_login = is_refused;

        for (guint i = 0; i < outbox->refused->len && !tests_login; i++)
                tests_login = ((const Item *) g_ptr_array_index(outbox->refused, i))->lane == item->lane;
        if (tests_login)
                item->alone = usec_add(now_usec, LOGIN_REFUSED_USEC);
        if (tests_login && !is_refused)
                g_ptr_array_add(outbox->refused, item);
}

static gboolean is_over(gpointer key, gpointer until, gpointer now_usec) {
        return *(const usec_t *) until <= *(const usec_t *) now_usec;
}

/* Fewest attempts first, so that retries to dead servers do not use all slots. Then oldest first. */
static bool goes_before(const Item *a, const Item *b) {
        if (!b || a->recipient->attempts != b->recipient->attempts)
                return !b || a->recipient->attempts < b->recipient->attempts;
        return a->notice->created < b->notice->created;
}

/* The next item to start, or NULL. *ret_deadline: when the next waiting item is due. */
static Item *find_next(const Outbox *outbox, usec_t now_usec, usec_t *ret_deadline) {
        usec_t deadline = USEC_INFINITY;
        Item *found = NULL;

        for (guint i = 0; i < outbox->items->len; i++) {
                Item *item = g_ptr_array_index(outbox->items, i);
                usec_t due;

                if (item->phase != ITEM_WAITING || item->is_blocked ||
                                (item->lane->gathers && item->lane->is_busy))
                        continue;
                due = MAX(item->due, held_until(outbox, item->notice->alert_id));
                due = MAX(due, others_until(outbox, item, now_usec));
                if (item->lane->gathers && g_strcmp0(item->lane->last_id, item->notice->id) != 0)
                        due = MAX(due, item->lane->next_sent);
                if (item->lane->gathers)
                        due = MAX(due, outbox->quiet_until);
                if (due > now_usec)
                        deadline = MIN(deadline, due);
                else if (goes_before(item, found) && alert_has_slot(outbox, item->notice->alert_id))
                        found = item;
        }
        *ret_deadline = deadline;
        return found;
}

static void start_what_may(Outbox *outbox, usec_t now_usec) {
        outbox->deadline = USEC_INFINITY;
        (void) g_hash_table_foreach_remove(outbox->held, is_over, &now_usec);
        find_refused_and_busy(outbox);
        while (outbox->is_master && outbox->running->len < DELIVERIES_AT_ONCE) {
                Item *item = find_next(outbox, now_usec, &outbox->deadline);

                if (!item)
                        return;
                item->phase = ITEM_RUNNING;
                item->lane->is_busy = true;
                item->attempt = item->recipient->attempts + 1;
                go_alone(outbox, item, now_usec);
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

static Item *find_recipient(GPtrArray *items, guint first, guint end, const char *address) {
        for (guint i = first; i < end; i++) {
                Item *item = g_ptr_array_index(items, i);

                if (item && g_strcmp0(item->recipient->address, address) == 0) {
                        g_ptr_array_index(items, i) = NULL; /* taken */
                        return item;
                }
        }
        return NULL;
}

/* Keeps the phase, because another master may have changed the record. A running attempt continues, and a
 * finished one still waits for outbox_settled(). */
static void item_update(const Outbox *outbox, Item *item, Record *record, const Recipient *recipient,
                usec_t now_usec, usec_t realtime_usec) {
        Record *old = item->record;
        bool is_new = !item->recipient || recipient->attempts != item->recipient->attempts ||
                      recipient->retry_at != item->recipient->retry_at ||
                      recipient->met != item->recipient->met;

        item->record = record_ref(record);
        item->notice = record->object;
        item->recipient = recipient;
        if (is_new) {
                item->due = due_of(recipient, now_usec, realtime_usec);
                item->alone = alone_of(recipient, now_usec, realtime_usec);
        }
        if (is_new && recipient->in_doubt)
                lane_pause(outbox, item, now_usec);
        record_unref(old);
}

/* Adds the items of one notification. Existing items are moved from outbox->items[first, end), leaving
 * NULL. */
static void take_notice(Outbox *outbox, GPtrArray *items, Record *record, guint first, guint end,
                usec_t now_usec, usec_t realtime_usec) {
        const Notice *notice = record->object;

        for (guint i = 0; notice->recipients && i < notice->recipients->len; i++) {
                const Recipient *recipient = g_ptr_array_index(notice->recipients, i);
                Item *item;

                if (recipient->state != DELIVERY_OWED)
                        continue;
                item = find_recipient(outbox->items, first, end, recipient->address);
                if (!item) {
                        item = g_new0(Item, 1);
                        item->lane = lane_get(outbox, notice->alert_id, recipient->address);
                        item->lane->n_items++;
                        item->lane->next_made = now_usec + outbox->gather;
                }
                if (item->record != record)
                        item_update(outbox, item, record, recipient, now_usec, realtime_usec);
                g_ptr_array_add(items, item);
        }
}

static void drop(Outbox *outbox, GPtrArray *old, usec_t now_usec) {
        for (guint i = 0; i < old->len; i++) {
                Item *item = g_ptr_array_index(old, i);

                if (!item)
                        continue;
                stop(outbox, item, now_usec);
                lane_pause(outbox, item, now_usec);
                item->lane->n_items--;
                item_destroy(item);
        }
}

static void find_blocked(Outbox *outbox, const Value *value) {
        FOREACH (Item, item, outbox->items) {
                const Alert *alert = value_object(value, RECORD_ALERT, item->notice->alert_id);
                Lane *lane = item->lane;

                lane->gathers = outbox->gather > 0 && alert && !alert_is_per_incident(alert);
                item->is_blocked = false;
                if (lane->n_items == 1)
                        continue;
                FOREACH (const NoticeItem, about, item->notice->items) {
                        const Item *first = g_hash_table_lookup(lane->checks, notice_item_check_id(about));

                        if (!first)
                                (void) g_hash_table_insert(
                                                lane->checks, (char *) notice_item_check_id(about), item);
                        else if (first != item)
                                item->is_blocked = true;
                }
        }
        FOREACH (Item, item, outbox->items)
                if (g_hash_table_size(item->lane->checks) > 0)
                        g_hash_table_remove_all(item->lane->checks);
}

static gboolean is_unused(gpointer key, gpointer data, gpointer now_usec) {
        const Lane *lane = data;

        return lane->n_items == 0 && lane->next_sent <= *(const usec_t *) now_usec;
}

void outbox_set_value(Outbox *outbox, const Value *value, usec_t now_usec, usec_t realtime_usec) {
        GPtrArray *old, *items;
        Record *const *records;
        guint first = 0;
        size_t n;

        assert(outbox);
        assert(value);

        old = outbox->items;
        items = g_ptr_array_new_with_free_func(item_destroy);
        g_ptr_array_set_free_func(old, NULL);
        records = value_slice(value, RECORD_NOTICE, &n);
        for (size_t i = 0; i < n; i++) {
                guint end;

                for (; first < old->len; first++) {
                        const Item *item = g_ptr_array_index(old, first);

                        if (item->record == records[i] || strcmp(item->notice->id, records[i]->id) >= 0)
                                break;
                }
                for (end = first; end < old->len; end++) {
                        const Item *item = g_ptr_array_index(old, end);

                        if (item->record != records[i] && strcmp(item->notice->id, records[i]->id) != 0)
                                break;
                }
                take_notice(outbox, items, records[i], first, end, now_usec, realtime_usec);
                first = end;
        }
        drop(outbox, old, now_usec);
        g_ptr_array_unref(old);
        outbox->items = items;
        find_blocked(outbox, value);
        (void) g_hash_table_foreach_remove(outbox->lanes, is_unused, &now_usec);
        start_what_may(outbox, now_usec);
}

void outbox_missed_values(Outbox *outbox, usec_t now_usec) {
        outbox->quiet_until = now_usec + outbox->gather;
}

void outbox_new_term(Outbox *outbox, usec_t now_usec) {
        FOREACH (const Item, item, outbox->items)
                if (!item->is_blocked && now_usec < item->due + ELECTIONS_DELAY_USEC)
                        lane_pause(outbox, item, now_usec);
}

void outbox_set_master(Outbox *outbox, bool is_master, usec_t now_usec) {
        assert(outbox);

        if (outbox->is_master == is_master)
                return;

        outbox->is_master = is_master;
        for (guint i = 0; i < outbox->items->len; i++)
                stop(outbox, g_ptr_array_index(outbox->items, i), now_usec);
        start_what_may(outbox, now_usec);
}

void outbox_finished(Outbox *outbox, const char *notice_id, const char *recipient, usec_t now_usec) {
        assert(outbox);

        for (guint i = 0; i < outbox->items->len; i++) {
                Item *item = g_ptr_array_index(outbox->items, i);

                if (g_strcmp0(item->notice->id, notice_id) != 0 ||
                                g_strcmp0(item->recipient->address, recipient) != 0)
                        continue;
                (void) g_ptr_array_remove(outbox->running, item);
                item->phase = ITEM_SETTLING;
                break;
        }
        start_what_may(outbox, now_usec);
}

void outbox_settled(Outbox *outbox, const char *notice_id, const char *recipient, usec_t now_usec) {
        assert(outbox);

        for (guint i = 0; i < outbox->items->len; i++) {
                Item *item = g_ptr_array_index(outbox->items, i);

                if (item->phase != ITEM_SETTLING || g_strcmp0(item->notice->id, notice_id) != 0 ||
                                g_strcmp0(item->recipient->address, recipient) != 0)
                        continue;
                item->phase = ITEM_WAITING;
                start_what_may(outbox, now_usec);
                return;
        }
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

        for (guint i = 0; i < outbox->items->len; i++) {
                Item *item = g_ptr_array_index(outbox->items, i);

                if (g_strcmp0(item->notice->alert_id, alert_id) != 0 ||
                                (item->due <= now_usec && item->alone == 0))
                        continue;
                item->due = MIN(item->due, now_usec);
                item->alone = 0;
                is_new = true;
        }
        if (is_new)
                start_what_may(outbox, now_usec);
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
        Finished *finished = g_new0(Finished, 1);

        assert(outbox);
        assert(notice_id);
        assert(recipient);
        assert(outcome);

        finished->notice_id = g_strdup(notice_id);
        finished->recipient = g_strdup(recipient);
        finished->outcome = *outcome;
        finished->outcome.answer = finished->answer = g_strdup(outcome->answer);
        finished->outcome.node_id = finished->node_id = g_strdup(outcome->node_id);
        finished->outcome.able = finished->able = g_strdupv((char **) outcome->able);
        g_ptr_array_add(outbox->finished, finished);
}

static Value *apply_all(const Outbox *outbox, const Value *committed, uint64_t term, usec_t realtime_usec) {
        Value *working = value_ref((Value *) committed);

        for (unsigned i = 0; i < outbox->finished->len; i++) {
                Finished *finished = g_ptr_array_index(outbox->finished, i);
                _cleanup_(delta_freep) Delta *delta = NULL;
                DeliveryState state;
                Value *next;

                finished->outcome.term = term;
                delta = alerts_on_outcome(working, finished->notice_id, finished->recipient,
                                &finished->outcome, realtime_usec, &state);
                if (!delta)
                        continue;
                next = value_apply(working, delta);
                (void) value_unref(working);
                working = next;
        }
        return working;
}

/* The first n outcomes are committed, or change nothing. */
static void drop_finished(Outbox *outbox, unsigned n, usec_t now_usec) {
        for (unsigned i = 0; i < n; i++) {
                const Finished *finished = g_ptr_array_index(outbox->finished, i);

                /* The outbox does not wait for a cancelled attempt, but may be waiting for a later one. */
                if (finished->outcome.result != ATTEMPT_BROKEN_OFF)
                        outbox_settled(outbox, finished->notice_id, finished->recipient, now_usec);
        }
        g_ptr_array_remove_range(outbox->finished, 0, n);
}

static usec_t commit_deadline(const Outbox *outbox) {
        if (outbox->n_committing > 0 || outbox->finished->len == 0)
                return USEC_INFINITY;
        return outbox->commit_again;
}

Change *outbox_plan(Outbox *outbox, const Value *committed, uint64_t term, usec_t now_usec,
                usec_t realtime_usec) {
        _cleanup_(value_unrefp) Value *working = NULL;
        _cleanup_(delta_freep) Delta *all = NULL;

        assert(outbox);
        assert(committed);

        if (now_usec < commit_deadline(outbox))
                return NULL;

        working = apply_all(outbox, committed, term, realtime_usec);
        all = delta_between(committed, working);
        if (delta_is_empty(all)) {
                drop_finished(outbox, outbox->finished->len, now_usec);
                return NULL;
        }
        outbox->n_committing = outbox->finished->len;
        return change_from_delta(committed, all);
}

void outbox_answered(Outbox *outbox, ChangeOutcome outcome, usec_t now_usec) {
        assert(outbox);

        if (outcome == CHANGE_DONE)
                drop_finished(outbox, outbox->n_committing, now_usec);
        else
                outbox->commit_again = usec_add(now_usec, COMMIT_AGAIN_USEC);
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
        return outbox->items->len;
}

size_t outbox_n_running(const Outbox *outbox) {
        assert(outbox);
        return outbox->running->len;
}

bool outbox_is_settled(const Outbox *outbox) {
        assert(outbox);
        return outbox->finished->len == 0;
}
