/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "delivery/lane.h"

#include <string.h>

#include "base/limits.h"
#include "base/list.h"
#include "delivery/notices.h"
#include "delivery/retry.h"
#include "model/incident.h"

static void free_queue(void *queue) {
        g_ptr_array_unref(queue);
}

Lane *lane_new(const char *alert_id) {
        Lane *lane = g_new0(Lane, 1);

        lane->alert_id = g_strdup(alert_id);
        lane->queues = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, free_queue);
        lane->later = g_sequence_new(NULL);
        lane->ready = g_sequence_new(NULL);
        lane->refused = g_ptr_array_new();
        lane->aside = g_hash_table_new(NULL, NULL);
        lane->paused = g_hash_table_new(NULL, NULL);
        return lane;
}

Lane *lane_free(Lane *lane) {
        if (!lane)
                return NULL;

        g_hash_table_unref(lane->queues);
        g_sequence_free(lane->later);
        g_sequence_free(lane->ready);
        g_ptr_array_unref(lane->refused);
        g_hash_table_unref(lane->aside);
        g_hash_table_unref(lane->paused);
        g_free(lane->last_id);
        g_free(lane->alert_id);
        g_free(lane);
        return NULL;
}

/* ---- the order of attempts ---- */

/* Customers come last, and before them the warnings. Otherwise fewest attempts first, so that retries to
 * dead servers do not use all slots. Then oldest first. */
bool item_goes_before(const Item *a, const Item *b) {
        if (a->lane->is_of_customer != b->lane->is_of_customer)
                return b->lane->is_of_customer;
        if (a->is_warning != b->is_warning)
                return b->is_warning;
        if (a->recipient->attempts != b->recipient->attempts)
                return a->recipient->attempts < b->recipient->attempts;
        if (a->notice->created != b->notice->created)
                return a->notice->created < b->notice->created;
        if (a->notice != b->notice)
                return strcmp(a->notice->id, b->notice->id) < 0;
        FOREACH (const Recipient, recipient, a->notice->recipients)
                if (recipient == a->recipient || recipient == b->recipient)
                        return recipient != b->recipient;
        return false;
}

static int compare_ready(gconstpointer a, gconstpointer b, gpointer userdata) {
        return item_goes_before(a, b) ? -1 : 1;
}

static int compare_due(gconstpointer a, gconstpointer b, gpointer userdata) {
        return ((const Item *) a)->due < ((const Item *) b)->due ? -1 : 1;
}

static void requeue(Item *item) {
        g_clear_pointer(&item->place, g_sequence_remove);
        if (item->phase == ITEM_WAITING && item->n_blockers == 0)
                item->place = g_sequence_insert_sorted(item->lane->later, item, compare_due, NULL);
}

/* ---- the order of the notifications about one check ---- */

/* A RECOVERED must not overtake its DOWN, but a notification that keeps failing must not hold up the
 * messages about other checks. So each check has a queue, and an item may leave once it is first in all its
 * queues.
 *
 * For example, A is a DOWN of db, B a DOWN of web, and C the RECOVERED of both. A and B do not wait for each
 * other. C has two blockers, and leaves when neither A nor B is pending.
 *
 * Each kind of warning about a check has a further queue, so an UNSTABLE that keeps failing holds up only
 * its STABLE.
 *
 * A shared incident has a queue too. Otherwise the retry of a reminder about one check could arrive after
 * the end that another check has caused, and would open the incident again, for good. */

static char *queue_name(const Item *item, const NoticeItem *about) {
        if (!item->is_warning)
                return g_strdup(notice_item_check_id(about));
        return g_strdup_printf("%s\n%d", notice_item_check_id(about), incident_kind_of_item(about));
}

static GPtrArray *queue_names(const Item *item) {
        GPtrArray *names = g_ptr_array_new_full(item->notice->items->len + 1, g_free);
        const char *key = NULL;

        FOREACH (const NoticeItem, about, item->notice->items) {
                g_ptr_array_add(names, queue_name(item, about));
                key = about->shared;
        }
        if (key)
                g_ptr_array_add(names, g_strconcat("\n", key, NULL));
        return names;
}

static void block(Item *item) {
        item->n_blockers++;
        requeue(item);
}

static void unblock(Item *item) {
        item->n_blockers--;
        requeue(item);
}

static void enter_queue(Item *item, const char *name) {
        GPtrArray *queue = g_hash_table_lookup(item->lane->queues, name);
        unsigned place;

        if (!queue) {
                queue = g_ptr_array_sized_new(1);
                (void) g_hash_table_insert(item->lane->queues, g_strdup(name), queue);
        }
        for (place = queue->len; place > 0; place--) {
                const Item *other = queue->pdata[place - 1];

                if (other == item) /* a notification can have several events of a check */
                        return;
                if (strcmp(other->notice->id, item->notice->id) < 0)
                        break;
        }
        if (queue->len > 0)
                block(place > 0 ? item : queue->pdata[0]);
        g_ptr_array_insert(queue, (int) place, item);
}

static void leave_queue(Item *item, const char *name) {
        GPtrArray *queue = g_hash_table_lookup(item->lane->queues, name);
        unsigned place;

        if (!queue || !g_ptr_array_find(queue, item, &place))
                return;
        (void) g_ptr_array_remove_index(queue, place);
        if (queue->len > 0)
                unblock(place > 0 ? item : queue->pdata[0]);
        else
                (void) g_hash_table_remove(item->lane->queues, name);
}

/* ---- warnings that wait for an outage ---- */

/* "It is up, but some requests fail" must not arrive between DOWN and RECOVERED. So a warning lets all other
 * pending messages about its checks pass, and then waits for the end of an outage that has overtaken it. */
static bool waits_for_outage(const Item *item, const Value *value) {
        if (!item->is_warning)
                return false;
        FOREACH (const NoticeItem, about, item->notice->items)
                if (g_hash_table_contains(item->lane->queues, notice_item_check_id(about)))
                        return true;
        return notice_is_overtaken(value, item->notice);
}

static void set_aside(Item *item) {
        (void) g_hash_table_add(item->lane->aside, item);
        block(item);
}

static gboolean release(gpointer item, gpointer data, gpointer value) {
        if (waits_for_outage(item, value))
                return FALSE;
        unblock(item);
        return TRUE;
}

void lane_release(Lane *lane, const Value *value) {
        (void) g_hash_table_foreach_remove(lane->aside, release, (Value *) value);
}

/* ---- items ---- */

static void attach(Item *item, Record *record, const Recipient *recipient) {
        g_autoptr(GPtrArray) names = NULL;

        item->record = record_ref(record);
        item->notice = record->object;
        item->recipient = recipient;
        item->is_warning = notice_is_warning(item->notice);
        names = queue_names(item);
        FOREACH (const char, name, names)
                enter_queue(item, name);
        requeue(item);
}

static void detach(Item *item) {
        g_autoptr(GPtrArray) names = queue_names(item);

        FOREACH (const char, name, names)
                leave_queue(item, name);
        g_clear_pointer(&item->place, g_sequence_remove);
        (void) record_unref(item->record);
}

Item *item_new(Lane *lane, Record *record, const Recipient *recipient) {
        Item *item = g_new0(Item, 1);

        item->lane = lane;
        lane->n_items++;
        attach(item, record, recipient);
        return item;
}

Item *item_free(Item *item) {
        if (!item)
                return NULL;

        item_set_phase(item, ITEM_WAITING);
        item_set_times(item, item->due, /* alone= */ 0);
        (void) g_hash_table_remove(item->lane->paused, item);
        (void) g_hash_table_remove(item->lane->aside, item);
        detach(item);
        item->lane->n_items--;
        g_free(item);
        return NULL;
}

void item_set_record(Item *item, Record *record, const Recipient *recipient) {
        detach(item);
        attach(item, record, recipient);
}

void item_set_times(Item *item, usec_t due, usec_t alone) {
        if (item->alone == 0 && alone > 0)
                g_ptr_array_add(item->lane->refused, item);
        else if (item->alone > 0 && alone == 0)
                (void) g_ptr_array_remove(item->lane->refused, item);
        item->due = due;
        item->alone = alone;
        requeue(item);
}

void item_set_phase(Item *item, ItemPhase phase) {
        item->lane->n_busy -= item->phase != ITEM_WAITING;
        item->lane->n_busy += phase != ITEM_WAITING;
        item->phase = phase;
        requeue(item);
}

void item_begin_attempt(Item *item, usec_t now_usec) {
        item_set_phase(item, ITEM_RUNNING);
        item->attempt = item->recipient->attempts + 1;
        item->is_early = now_usec < item->pause_end;
        /* If the password was refused, this mail alone tries it again. */
        if (item->lane->refused->len > 0)
                item_set_times(item, item->due, usec_add(now_usec, LOGIN_REFUSED_USEC));
}

/* ---- ending pauses ---- */

void item_set_pause(Item *item, usec_t start, usec_t end) {
        item->pause_start = start;
        item->pause_end = end;
        if (end > 0)
                (void) g_hash_table_add(item->lane->paused, item);
}

/* Returns whether the pause has become shorter. */
static bool shorten_pause(Item *item, usec_t length) {
        if (item->pause_end == 0 || item->pause_start + length >= item->due)
                return false;
        item_set_times(item, item->pause_start + length, item->alone);
        return true;
}

/* The oldest item in one of its queues. NULL: the item is not blocked. */
static Item *find_blocker(const Item *item) {
        g_autoptr(GPtrArray) names = queue_names(item);

        FOREACH (const char, name, names) {
                const GPtrArray *queue = g_hash_table_lookup(item->lane->queues, name);

                if (queue->pdata[0] != item)
                        return queue->pdata[0];
        }
        return NULL;
}

/* One attempt shows whether the service works again, and its delivery ends the other pauses. */
void item_hurry_blocker(Item *item) {
        Item *first = NULL;

        while ((item = find_blocker(item)))
                first = item;
        if (first)
                (void) shorten_pause(first, RETRY_SOONEST_USEC);
}

/* A delivery shows that the service works, so the other items need not wait out their pauses. But a service
 * may reject one message and accept all others, and each delivery would then cause another attempt. So the
 * shortened pauses follow the plan too, from its start: 5 s the first time, then 15 s, and seven times at
 * most. The items do not affect each other, so their order does not matter. */
static gboolean hurry(gpointer key, gpointer data, gpointer userdata) {
        Item *item = key;

        if (!retry_is_late(item->n_hurried + 1) &&
                        shorten_pause(item, retry_delay(item->n_hurried + 1, /* retry_after_usec= */ 0,
                                                            /* seed= */ 0)))
                item->n_hurried++;
        return TRUE;
}

void lane_hurry(Lane *lane) {
        (void) g_hash_table_foreach_remove(lane->paused, hurry, /* user_data= */ NULL);
}

/* ---- choosing ---- */

/* A mail server blocks clients that repeat a wrong password. If it refused the login for one mail, other
 * mails to the same address wait for that mail. If several were refused, the first in order is tried. */
static usec_t others_until(const Item *item, usec_t now_usec) {
        usec_t until = 0;

        FOREACH (const Item, other, item->lane->refused)
                if (other != item &&
                                (item->alone <= now_usec || strcmp(other->notice->id, item->notice->id) < 0))
                        until = MAX(until, other->alone);
        return until;
}

static usec_t may_start_at(const Item *item, usec_t earliest, usec_t now_usec) {
        usec_t others = others_until(item, now_usec), due = MAX(MAX(item->due, earliest), others);

        if (item->lane->gathers && g_strcmp0(item->lane->last_id, item->notice->id) != 0)
                due = MAX(due, item->lane->next_sent);
        return due;
}

static void move_due(Lane *lane, usec_t now_usec) {
        while (!g_sequence_is_empty(lane->later)) {
                Item *item = g_sequence_get(g_sequence_get_begin_iter(lane->later));

                if (item->due > now_usec)
                        return;
                g_sequence_remove(item->place);
                item->place = g_sequence_insert_sorted(lane->ready, item, compare_ready, NULL);
        }
}

Item *lane_choose(Lane *lane, const Value *value, usec_t earliest, usec_t now_usec, usec_t *deadline) {
        bool has_other_due = false;
        GSequenceIter *i;

        if (lane->gathers && lane->n_busy > 0)
                return NULL;

        move_due(lane, now_usec);
        for (i = g_sequence_get_begin_iter(lane->later); !g_sequence_iter_is_end(i);
                        i = g_sequence_iter_next(i)) {
                const Item *item = g_sequence_get(i);
                usec_t due = may_start_at(item, earliest, now_usec);

                if (MAX(item->due, earliest) >= *deadline)
                        break;
                *deadline = MIN(*deadline, due);
        }
        for (i = g_sequence_get_begin_iter(lane->ready);
                        !g_sequence_iter_is_end(i) && earliest < *deadline;) {
                Item *item = g_sequence_get(i);
                usec_t due = may_start_at(item, earliest, now_usec);

                /* The retry of a warning would renew the pause that the other item waits for. */
                if (item->is_warning && has_other_due)
                        break;
                i = g_sequence_iter_next(i);
                if (waits_for_outage(item, value)) {
                        set_aside(item);
                        continue;
                }
                if (due <= now_usec)
                        return item;
                *deadline = MIN(*deadline, due);
                has_other_due = has_other_due || !item->is_warning;
        }
        return NULL;
}
