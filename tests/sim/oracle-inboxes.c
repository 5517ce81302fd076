/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What each recipient reads, judged only by the messages that its service has accepted. */

#include <string.h>

#include "delivery/notices.h"
#include "oracle.h"

typedef struct Inbox {
        char *alert_id, *address;
        usec_t last_at;      /* true time; 0: nothing has arrived */
        GHashTable *latest;  /* ID of a check -> Made, its last notification; also by warning_key() */
        GHashTable *open;    /* ID of an incident -> the NoticeItem that began it, until its end arrives */
        GHashTable *ended;   /* ID of an incident -> Made, its last end */
        GHashTable *doubted; /* IDs of the incidents whose beginning counts as failed, even if it arrived */
} Inbox;

void inbox_free(void *data) {
        Inbox *inbox = data;

        g_free(inbox->alert_id);
        g_free(inbox->address);
        g_hash_table_unref(inbox->latest);
        g_hash_table_unref(inbox->open);
        g_hash_table_unref(inbox->ended);
        g_hash_table_unref(inbox->doubted);
        g_free(inbox);
}

static Inbox *inbox_of(Sim *sim, const char *alert_id, const char *address) {
        Inbox *new;

        FOREACH (Inbox, inbox, sim->oracle->inboxes)
                if (strcmp(inbox->alert_id, alert_id) == 0 && strcmp(inbox->address, address) == 0)
                        return inbox;
        new = g_new0(Inbox, 1);
        new->alert_id = g_strdup(alert_id);
        new->address = g_strdup(address);
        new->latest = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        new->open = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, notice_item_free_item);
        new->ended = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        new->doubted = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        g_ptr_array_add(sim->oracle->inboxes, new);
        return new;
}

static bool is_beginning(NoticeEvent event) {
        return event == NOTICE_DOWN || event == NOTICE_EXPIRING || event == NOTICE_ALERT_FAILING ||
               event == NOTICE_CANNOT_PROBE || event == NOTICE_UNSTABLE;
}

bool inboxes_is_end(NoticeEvent event) {
        return event == NOTICE_RECOVERED || event == NOTICE_CLOSED || event == NOTICE_RENEWED ||
               event == NOTICE_ALERT_WORKING || event == NOTICE_PROBED_AGAIN || event == NOTICE_STABLE ||
               event == NOTICE_MOVED;
}

/* Names the warnings of one kind about one check. NULL: the item is no warning. */
static char *warning_key(const char *alert_id, const NoticeItem *item) {
        const IncidentKind kind = incident_kind_of_item(item);

        if (kind != INCIDENT_CERTIFICATE && kind != INCIDENT_UNSTABLE)
                return NULL;
        return g_strdup_printf("%s %s %d", alert_id, notice_item_check_id(item), kind);
}

/* A warning may come after later messages about its check, but not after later warnings of its kind. So may
 * a DOWN that was rejected, but not after its end. */
static void follow_order(
                Sim *sim, Inbox *inbox, const SimAttempt *attempt, Made *made, const NoticeItem *item) {
        const char *check_id = notice_item_check_id(item);
        g_autofree char *warning = warning_key(inbox->alert_id, item);
        const Made *of_check = g_hash_table_lookup(inbox->latest, check_id);
        const Made *latest = warning ? g_hash_table_lookup(inbox->latest, warning) : of_check;

        if (made->is_retried)
                latest = g_hash_table_lookup(inbox->ended, item->incident);
        if (inboxes_is_end(item->event) && item->event != NOTICE_MOVED)
                g_hash_table_replace(inbox->ended, g_strdup(item->incident), made);
        if (latest && latest->position > made->position)
                sim_fail(sim, "%s comes after a later one", attempt->name);
        if (!warning != !notice_is_warning(attempt->notice))
                sim_fail(sim, "%s mixes a warning with other events", attempt->name);
        if (!of_check || of_check->position < made->position)
                g_hash_table_replace(inbox->latest, g_strdup(check_id), made);
        if (warning)
                g_hash_table_replace(inbox->latest, TAKE_PTR(warning), made);
}

static void read_item(
                Sim *sim, Inbox *inbox, const SimAttempt *attempt, Made *made, const NoticeItem *item) {
        const NoticeItem *known = g_hash_table_lookup(inbox->open, item->incident);

        follow_order(sim, inbox, attempt, made, item);
        /* Chat messages are cut after 20 lines. */
        if (!attempt->has_template && attempt->notice->items->len <= 20 &&
                        !finding(FOUND_NAME, strstr(attempt->bytes, item->transition->check->name)))
                sim_fail(sim, "%s does not name every check", attempt->name);
        if (item->shared && !g_str_equal(item->shared, item->incident)) /* oracle-pagers.c follows these */
                return;
        if (inboxes_is_end(item->event))
                g_hash_table_remove(inbox->open, item->incident);
        if (!is_beginning(item->event))
                return;
        /* No run is long enough for a second warning about one certificate. */
        if (!g_hash_table_remove(inbox->doubted, item->incident) && known &&
                        (item->event != NOTICE_EXPIRING || item->until == known->until))
                sim_fail(sim, "%s repeats what an earlier message said", attempt->name);
        g_hash_table_replace(inbox->open, g_strdup(item->incident), notice_item_copy(item));
}

void inboxes_accept(Sim *sim, const SimAttempt *attempt) {
        Made *made = g_hash_table_lookup(sim->oracle->made, attempt->notice_id);
        const Notice *notice = value_object(sim->oracle->newest, RECORD_NOTICE, attempt->notice_id);
        const bool is_timed_by_master = !attempt->is_orphan && !attempt->is_given_up;
        Inbox *inbox;

        /* Tests follow no rule. And an attempt cannot be recalled if its recipient is removed meanwhile. */
        if (!notice || !notice_recipient(notice, attempt->recipient))
                return;
        made->is_answered = true;
        inbox = inbox_of(sim, notice->alert_id, attempt->recipient);
        if (attempt->is_per_incident && notice->items->len > 1 && !notice_first(notice)->shared)
                sim_fail(sim, "%s is gathered for a service that keeps incidents", attempt->name);
        /* The master's clock may be 5 % fast. */
        if (!attempt->is_per_incident && is_timed_by_master && inbox->last_at > 0 &&
                        sim->now < inbox->last_at + sim->rules.gather * 95 / 100)
                sim_fail(sim, "%s comes %.3f s after another message", attempt->name,
                                (double) (sim->now - inbox->last_at) / 1e6);
        if (is_timed_by_master)
                inbox->last_at = sim->now;
        FOREACH (const NoticeItem, item, attempt->notice->items)
                read_item(sim, inbox, attempt, made, item);
}

void inboxes_fail(Sim *sim, const Notice *notice, const char *address) {
        Inbox *inbox = inbox_of(sim, notice->alert_id, address);

        if (notice_first(notice)->shared)
                return pagers_fail(sim, notice);
        FOREACH (const NoticeItem, item, notice->items)
                if (inboxes_is_end(item->event))
                        g_hash_table_remove(inbox->open, item->incident);
                else if (is_beginning(item->event))
                        g_hash_table_add(inbox->doubted, g_strdup(item->incident));
}

void inboxes_follow(Sim *sim, const Value *before, const Value *after) {
        FOREACH (Inbox, inbox, sim->oracle->inboxes)
                if (oracle_may_have_left(before, after, inbox->alert_id, inbox->address))
                        g_hash_table_remove_all(inbox->open);
}

bool inboxes_is_still_true(const Sim *sim, const Alert *recipient, const NoticeItem *item) {
        const Value *value = sim->oracle->newest;
        const char *id = notice_item_check_id(item);
        const CheckStatus *status = value_object(value, RECORD_STATUS, id);
        const Certificate *certificate = value_object(value, RECORD_CERTIFICATE, id);
        const Alert *alert = value_object(value, RECORD_ALERT, id);
        const Incident *incident = value_object(value, RECORD_INCIDENT, item->incident);
        bool is_latest;

        if (item->event == NOTICE_EXPIRING)
                return certificate && certificate->expires <= item->until;
        if (item->event == NOTICE_CANNOT_PROBE)
                return oracle_n_voters(value, value_object(value, RECORD_CHECK, id)) == 0;
        if (item->event == NOTICE_UNSTABLE)
                return g_strcmp0(mark_of(value, id), item->incident) == 0 ||
                       episodes_yield_to_outage(value, id, recipient);
        if (item->event == NOTICE_ALERT_FAILING)
                return alert && alert_failure(value, alert, &(AlertFailure){});
        if (!status)
                return false;
        is_latest = g_strcmp0(status->incident, item->incident) == 0;
        /* Without a voter, nothing can confirm a RECOVERED that has waited. */
        if (incident && status->state == CHECK_UP &&
                        oracle_n_voters(value, value_object(value, RECORD_CHECK, id)) == 0)
                return recipient->hours_for_usec > 0 ||
                       oracle_may_end_late(&sim->rules, value_object(value, RECORD_CHECK, id), recipient) ||
                       (is_latest && (incident->reopened || incident->resumed > 0 ||
                                                     incident->ack_until > 0));
        return is_latest && status->state == CHECK_DOWN;
}

static bool has_later_down(const Value *value, const Notice *notice, const NoticeItem *item) {
        const Incident *outage = value_incident(value, notice_item_check_id(item));
        const IncidentAlert *sent = outage ? incident_find_alert(outage, notice->alert_id) : NULL;

        return sent && sent->knows && sent->down_at > notice->created;
}

/* A warning may stay pending if a DOWN has overtaken it for all its checks, or if it follows such a warning.
 * Adds their keys to `waiting`, and returns the number of the other pending notifications. */
static size_t count_pending(const Value *value, GHashTable *waiting) {
        size_t n, n_pending = 0;
        Record *const *records = value_slice(value, RECORD_NOTICE, &n);

        for (size_t i = 0; i < n; i++) {
                const Notice *notice = records[i]->object;
                bool is_overtaken = true, follows = false;

                if (!notice_is_owed(notice))
                        continue;
                FOREACH (const NoticeItem, item, notice->items) {
                        g_autofree char *key = warning_key(notice->alert_id, item);

                        is_overtaken = is_overtaken && key && has_later_down(value, notice, item);
                        follows = follows || (key && g_hash_table_contains(waiting, key));
                }
                if (!is_overtaken && !follows) {
                        n_pending++;
                        continue;
                }
                FOREACH (const NoticeItem, item, notice->items)
                        g_hash_table_add(waiting, warning_key(notice->alert_id, item));
        }
        return n_pending;
}

size_t inboxes_count_pending(const Value *value) {
        g_autoptr(GHashTable) waiting = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);

        return count_pending(value, waiting);
}

static bool end_waits(GHashTable *waiting, const Inbox *inbox, const NoticeItem *item) {
        g_autofree char *key = warning_key(inbox->alert_id, item);

        return key && g_hash_table_contains(waiting, key);
}

char *inboxes_why_not_complete(Sim *sim) {
        g_autoptr(GHashTable) waiting = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);

        (void) count_pending(sim->oracle->newest, waiting);
        FOREACH (const Inbox, inbox, sim->oracle->inboxes) {
                GHashTableIter iter;
                NoticeItem *item;

                g_hash_table_iter_init(&iter, inbox->open);
                while (g_hash_table_iter_next(&iter, NULL, (void **) &item))
                        if (!end_waits(waiting, inbox, item) &&
                                        !inboxes_is_still_true(sim,
                                                        value_object(sim->oracle->newest, RECORD_ALERT,
                                                                        inbox->alert_id),
                                                        item))
                                return g_strdup_printf("%s of %s has %s of %s, and no end", inbox->address,
                                                inbox->alert_id, notice_event_to_string(item->event),
                                                item->incident);
        }
        return NULL;
}
