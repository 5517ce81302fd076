/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Derives the results of deliveries from the changes to a pending notification. */

#include <string.h>

#include "alerts/alerts.h"
#include "base/names.h"
#include "manager/announcements.h"
#include "manager/internal.h"
#include "manager/journal.h"

static const struct {
        Event event;
        const char *text;
} delivery_texts[] = {
        [DELIVERY_OWED] = { EVENT_DELIVERY_RETRY, "was not delivered and will be retried" },
        [DELIVERY_DELIVERED] = { EVENT_DELIVERED, "was delivered" },
        [DELIVERY_REFUSED] = { EVENT_DELIVERY_REFUSED, "failed permanently" },
        [DELIVERY_GAVE_UP] = { EVENT_DELIVERY_EXPIRED, "expired" },
};

static void log_delivery(Manager *m, const Notice *notice, const Recipient *recipient) {
        g_autofree char *attempt = g_strdup_printf("%" G_GUINT64_FORMAT, recipient->attempts);
        const Check *check = notice->transition->check;
        bool needs_edit = recipient->state == DELIVERY_OWED && recipient_needs_edit(recipient);

        journal_event(delivery_texts[recipient->state].event,
                        JOURNAL_FIELDS({ JOURNAL_CHECK, notice->check_id },
                                        { JOURNAL_CHECK_NAME, check->name },
                                        { JOURNAL_ALERT, notice->alert_id },
                                        { JOURNAL_ALERT_NAME, notice->alert_name },
                                        { JOURNAL_EVENT, notice_event_to_string(notice->event) },
                                        { JOURNAL_RECIPIENT, recipient->address },
                                        { JOURNAL_ATTEMPT, recipient->attempts > 0 ? attempt : NULL },
                                        { JOURNAL_NOTIFICATION, notice->id },
                                        { JOURNAL_DETAIL, recipient->answer }),
                        "Alert %s: %s of %s to %s %s%s%s", notice->alert_name,
                        notice_event_to_string(notice->event), check->name, recipient->address,
                        needs_edit ? "was rejected because of the alert's settings"
                                   : delivery_texts[recipient->state].text,
                        recipient->answer && *recipient->answer ? ": " : "", recipient->answer ?: "");
        if (m->history)
                delivery_history_add(m->history, notice, recipient, /* node_id= */ NULL, now_realtime());
        if (m->observer)
                m->observer->delivery(m->observer_userdata, notice, recipient);
}

static const Recipient *find_recipient(const Notice *notice, const char *address) {
        for (unsigned i = 0; notice && notice->recipients && i < notice->recipients->len; i++) {
                const Recipient *recipient = g_ptr_array_index(notice->recipients, i);

                if (strcmp(recipient->address, address) == 0)
                        return recipient;
        }
        return NULL;
}

/* The commit that completes a notification can also delete it. Otherwise a notification is deleted only if
 * it was merged into another one, or its alert or recipients were removed. */
static bool was_delivered(const Notice *notice, const Value *before, const Value *after) {
        size_t n;
        Record *const *notices = value_slice(after, RECORD_NOTICE, &n);

        if (!value_object(after, RECORD_ALERT, notice->alert_id))
                return false;
        for (size_t i = 0; i < n; i++) {
                const Notice *other = notices[i]->object;
                const Notice *was = value_object(before, RECORD_NOTICE, other->id);

                if (g_strcmp0(other->check_id, notice->check_id) == 0 &&
                                g_strcmp0(other->alert_id, notice->alert_id) == 0 &&
                                other->collapsed > (was ? was->collapsed : 0))
                        return false;
        }
        return true;
}

static void log_removed(Manager *m, const Notice *old, const Value *before, const Value *after) {
        const Alert *alert = value_object(after, RECORD_ALERT, old->alert_id);

        if (!was_delivered(old, before, after))
                return;
        for (unsigned i = 0; old->recipients && i < old->recipients->len; i++) {
                Recipient recipient = *(const Recipient *) g_ptr_array_index(old->recipients, i);
                g_autofree char *answer = NULL;
                const DeliveryReport *report;

                if (recipient.state != DELIVERY_OWED || !alert_has_recipient(alert, recipient.address))
                        continue;
                recipient.state = DELIVERY_DELIVERED;
                /* The history is newer than the cluster state. Copy the answer, because logging changes the
                 * history. */
                report = m->history ? delivery_history_find(m->history, old->id, recipient.address) : NULL;
                recipient.answer = answer = g_strdup(report ? report->answer : NULL);
                recipient.attempts = report ? report->attempts : recipient.attempts;
                log_delivery(m, old, &recipient);
        }
}

/* Several commits can arrive as one, so a new notification may already be delivered. */
static void log_notice(Manager *m, const Notice *old, const Notice *new, const Value *before) {
        for (unsigned i = 0; value_meta(before) && new->recipients &&i < new->recipients->len; i++) {
                const Recipient *recipient = g_ptr_array_index(new->recipients, i);
                const Recipient *was = find_recipient(old, recipient->address);

                if (recipient->state != (was ? was->state : DELIVERY_OWED) ||
                                recipient->attempts != (was ? was->attempts : 0))
                        log_delivery(m, new, recipient);
        }
}

void announce_deliveries(
                Manager *m, const Notice *old, const Notice *new, const Value *before, const Value *after) {
        if (new)
                log_notice(m, old, new, before);
        else if (old)
                log_removed(m, old, before, after);
}
