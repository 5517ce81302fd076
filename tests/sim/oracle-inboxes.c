/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What each recipient reads, judged only by the messages that its service has accepted. */

#include <string.h>

#include "oracle.h"

typedef struct Inbox {
        char *alert_id, *address;
        GHashTable *latest; /* ID of a check -> the position of its last notification, as in Oracle.made */
        GHashTable *open;   /* ID of an incident -> ID of its check: DOWN has arrived, and its end has not */
} Inbox;

static void inbox_destroy(gpointer data) {
        Inbox *inbox = data;

        g_free(inbox->alert_id);
        g_free(inbox->address);
        g_hash_table_unref(inbox->latest);
        g_hash_table_unref(inbox->open);
        g_free(inbox);
}

void inboxes_init(Oracle *oracle) {
        oracle->inboxes = g_ptr_array_new_with_free_func(inbox_destroy);
        oracle->made = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
}

void inboxes_done(Oracle *oracle) {
        g_ptr_array_unref(oracle->inboxes);
        g_hash_table_unref(oracle->made);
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
        new->open = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
        g_ptr_array_add(sim->oracle->inboxes, new);
        return new;
}

static bool is_end(NoticeEvent event) {
        return event == NOTICE_RECOVERED || event == NOTICE_CLOSED;
}

void inboxes_accept(Sim *sim, const SimAttempt *attempt) {
        void *position = g_hash_table_lookup(sim->oracle->made, attempt->notice_id);
        Inbox *inbox;

        if (!position) /* a test */
                return;
        inbox = inbox_of(sim, attempt->notice->alert_id, attempt->recipient);
        FOREACH (const NoticeItem, item, attempt->notice->items) {
                const char *check_id = notice_item_check_id(item);

                if (GPOINTER_TO_UINT(g_hash_table_lookup(inbox->latest, check_id)) >
                                GPOINTER_TO_UINT(position))
                        sim_fail(sim, "%s comes after a later one", attempt->name);
                g_hash_table_replace(inbox->latest, g_strdup(check_id), position);
                if (item->event == NOTICE_DOWN)
                        g_hash_table_replace(inbox->open, g_strdup(item->incident), g_strdup(check_id));
                else if (is_end(item->event))
                        g_hash_table_remove(inbox->open, item->incident);
        }
}

void inboxes_refuse(Sim *sim, const SimAttempt *attempt) {
        FOREACH (const NoticeItem, item, attempt->notice->items)
                if (is_end(item->event))
                        g_hash_table_remove(
                                        inbox_of(sim, attempt->notice->alert_id, attempt->recipient)->open,
                                        item->incident);
}

void inboxes_follow(Sim *sim, const Value *after) {
        GHashTable *made = sim->oracle->made;
        size_t n;
        Record *const *notices = value_slice(after, RECORD_NOTICE, &n);

        for (size_t i = 0; i < n; i++)
                if (!g_hash_table_contains(made, notices[i]->id))
                        g_hash_table_insert(made, g_strdup(notices[i]->id),
                                        GUINT_TO_POINTER(g_hash_table_size(made) + 1));
        FOREACH (Inbox, inbox, sim->oracle->inboxes) {
                const Alert *alert = value_object(after, RECORD_ALERT, inbox->alert_id);

                if (!alert || !alert_has_recipient(alert, inbox->address))
                        g_hash_table_remove_all(inbox->open);
        }
}

char *inboxes_why_not_complete(Sim *sim) {
        FOREACH (const Inbox, inbox, sim->oracle->inboxes) {
                GHashTableIter iter;
                char *incident, *check_id;

                g_hash_table_iter_init(&iter, inbox->open);
                while (g_hash_table_iter_next(&iter, (void **) &incident, (void **) &check_id)) {
                        const CheckStatus *status =
                                        value_object(sim->oracle->newest, RECORD_STATUS, check_id);

                        if (!status || status->state != CHECK_DOWN ||
                                        strcmp(status->incident, incident) != 0)
                                return g_strdup_printf("%s of %s has DOWN of %s, and no end", inbox->address,
                                                inbox->alert_id, incident);
                }
        }
        return NULL;
}
