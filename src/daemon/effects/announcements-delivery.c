/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Derives the results of deliveries from the changes to a pending notification. */

#include <string.h>

#include "alerts/alerts.h"
#include "alerts/rejected.h"
#include "base/names.h"
#include "delivery/notices.h"
#include "effects/announcements.h"
#include "loop/journal.h"
#include "node/local.h"

static const struct {
        Event event;
        const char *text;
} delivery_texts[] = {
        [DELIVERY_OWED] = { EVENT_DELIVERY_RETRY, "was not delivered and will be retried" },
        [DELIVERY_DELIVERED] = { EVENT_DELIVERED, "was delivered" },
        [DELIVERY_REFUSED] = { EVENT_DELIVERY_REFUSED, "failed permanently" },
        [DELIVERY_GAVE_UP] = { EVENT_DELIVERY_EXPIRED, "expired" },
};

static const char *result_text(const Value *value, const Notice *notice, const NoticeItem *item,
                const Recipient *recipient) {
        const Alert *alert = value_object(value, RECORD_ALERT, notice->alert_id);

        if (recipient->state == DELIVERY_OWED && recipient_needs_edit(recipient))
                return "was rejected because of the alert's settings";
        if (item->event == NOTICE_DOWN && alert && rejected_is_retried(alert, recipient))
                return "was rejected, and is retried while the check is down";
        return delivery_texts[recipient->state].text;
}

static void log_item(LocalNode *local, const Notice *notice, const NoticeItem *item, const char *more,
                const Recipient *recipient) {
        g_autofree char *attempt = g_strdup_printf("%" G_GUINT64_FORMAT, recipient->attempts);
        const Check *check = item->transition->check;

        journal_event(delivery_texts[recipient->state].event,
                        JOURNAL_FIELDS({ JOURNAL_CHECK, check->id }, { JOURNAL_CHECK_NAME, check->name },
                                        { JOURNAL_ALERT, notice->alert_id },
                                        { JOURNAL_ALERT_NAME, notice->alert_name },
                                        { JOURNAL_EVENT, notice_event_to_string(item->event) },
                                        { JOURNAL_RECIPIENT, recipient->address },
                                        { JOURNAL_ATTEMPT, recipient->attempts > 0 ? attempt : NULL },
                                        { JOURNAL_NOTIFICATION, notice->id },
                                        { JOURNAL_DETAIL, recipient->answer }),
                        "Alert %s: %s of %s%s to %s %s%s%s", notice->alert_name,
                        notice_event_to_string(item->event), check->name ?: "", more, recipient->address,
                        result_text(local->value, notice, item, recipient),
                        recipient->answer && *recipient->answer ? ": " : "", recipient->answer ?: "");
        if (local->observer)
                local->observer->delivery(local->observer_userdata, notice, item, recipient);
}

/* A final result is reported for each check. A retry is reported once. */
static void log_delivery(LocalNode *local, const Notice *notice, const Recipient *recipient) {
        if (local->deliveries)
                delivery_history_add(local->deliveries, notice, recipient, /* node_id= */ NULL,
                                local_time(local));
        if (recipient->state == DELIVERY_OWED && notice->items->len > 1) {
                g_autofree char *more = g_strdup_printf(" and %u more", notice->items->len - 1);

                log_item(local, notice, notice_first(notice), more, recipient);
                return;
        }
        FOREACH (const NoticeItem, item, notice->items)
                log_item(local, notice, item, "", recipient);
}

/* The commit that completes a notification can also delete it. Otherwise a notification is deleted only if
 * its alert or recipients were removed. */
static void log_removed(LocalNode *local, const Notice *old, const Value *after) {
        const Alert *alert = value_object(after, RECORD_ALERT, old->alert_id);

        if (!alert)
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
                report = local->deliveries ? delivery_history_find(
                                                             local->deliveries, old->id, recipient.address)
                                           : NULL;
                recipient.answer = answer = g_strdup(report ? report->answer : NULL);
                recipient.attempts = report ? report->attempts : recipient.attempts;
                log_delivery(local, old, &recipient);
        }
}

/* A rejected DOWN has become pending again, perhaps in a new notification with copies of all recipients. */
static bool begins_retry(const Notice *old, const Notice *new) {
        FOREACH (const Recipient, recipient, new->recipients) {
                const Recipient *was = old ? notice_recipient(old, recipient->address) : NULL;

                if (recipient->state == DELIVERY_OWED && !old && recipient->was_rejected)
                        return true;
                if (recipient->state == DELIVERY_OWED && was && was->state == DELIVERY_REFUSED &&
                                was->attempts == recipient->attempts)
                        return true;
        }
        return false;
}

/* Several commits can arrive as one, so a new notification may already be delivered. */
static void log_notice(LocalNode *local, const Notice *old, const Notice *new, const Value *before) {
        for (unsigned i = 0; value_meta(before) && new->recipients &&i < new->recipients->len; i++) {
                const Recipient *recipient = g_ptr_array_index(new->recipients, i);
                const Recipient *was = old ? notice_recipient(old, recipient->address) : NULL;

                if (recipient->state != (was ? was->state : DELIVERY_OWED) ||
                                recipient->attempts != (was ? was->attempts : 0))
                        log_delivery(local, new, recipient);
        }
}

/* A change of the alert drops what is pending for the recipients that it no longer has. */
static void log_dropped(LocalNode *local, const Notice *old, const Notice *new, const Value *after) {
        const Alert *alert = value_object(after, RECORD_ALERT, old->alert_id);
        const char *reason = "the alert was removed";

        if (alert)
                reason = alert->disabled ? "the alert was disabled" : "the recipient was removed";
        FOREACH (const Recipient, was, old->recipients) {
                Recipient recipient = *was;

                if (was->state != DELIVERY_OWED || (new &&notice_recipient(new, was->address)) ||
                                (alert && alert_has_recipient(alert, was->address)))
                        continue;
                recipient.state = DELIVERY_GAVE_UP;
                recipient.answer = (char *) reason;
                FOREACH (const NoticeItem, item, old->items)
                        log_item(local, old, item, "", &recipient);
        }
}

void announce_deliveries(LocalNode *local, const Notice *old, const Notice *new, const Value *before,
                const Value *after) {
        if (old && value_meta(after)) /* otherwise only this node has left the cluster */
                log_dropped(local, old, new, after);
        if (new && !begins_retry(old, new))
                log_notice(local, old, new, before);
        else if (!new && old)
                log_removed(local, old, after);
}
