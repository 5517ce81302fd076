/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/rejected.h"

#include "base/limits.h"
#include "base/list.h"
#include "cluster/draft.h"
#include "delivery/attempt-result.h"
#include "delivery/notices.h"
#include "model/level.h"

/* The retries of one alert. */
typedef struct Retries {
        Holds *holds;
        const Alert *alert;
        uint64_t term;
        uint64_t sequence; /* of the alert's last notification */
        Draft *draft;
        Delta *delta;
} Retries;

bool rejected_is_retried(const Alert *alert, const Recipient *recipient) {
        return recipient_is_rejected(recipient) && alert_kind(alert) != ALERT_COMMAND &&
               alert_has_recipient(alert, recipient->address);
}

/* ---- what is due ---- */

/* An edit or a test has ended the pause if it has reset Recipient.pauses. */
static bool is_due(const Retries *retries, const Recipient *recipient) {
        Holds *holds = retries->holds;

        if (!rejected_is_retried(retries->alert, recipient))
                return false;
        return recipient->pauses == 0 || !holds_wait_out(holds, recipient->at, holds->timing->rejected);
}

static bool has_due_recipient(const Retries *retries, const Notice *notice) {
        FOREACH (const Recipient, recipient, notice->recipients)
                if (is_due(retries, recipient))
                        return true;
        return false;
}

static unsigned count_present_downs(const Value *value, const Notice *notice) {
        unsigned n = 0;

        FOREACH (const NoticeItem, item, notice->items)
                n += notice_item_is_present_down(value, notice, item);
        return n;
}

/* ---- retrying ---- */

static void make_pending(const Retries *retries, Notice *notice) {
        FOREACH (Recipient, recipient, notice->recipients) {
                if (!is_due(retries, recipient))
                        continue;
                recipient->state = DELIVERY_OWED;
                recipient->retry_at = recipient->pause_end = 0;
                recipient->was_rejected = value_level(retries->holds->value) >= LEVEL_2_1;
        }
}

static void replace_id(char **id, const Notice *old, const Notice *new) {
        if (g_strcmp0(*id, old->id) != 0)
                return;
        g_free(*id);
        *id = g_strdup(new->id);
}

/* The end of the outage and MOVED depend on what becomes of the DOWN. */
static void follow_item(
                const Retries *retries, const NoticeItem *item, const Notice *old, const Notice *new) {
        const Record *record = value_find(retries->holds->value, RECORD_INCIDENT, item->incident);
        IncidentAlert *sent = incident_find_alert(draft_edit(retries->draft, record), retries->alert->id);

        replace_id(&sent->notice_id, old, new);
        replace_id(&sent->moved_by, old, new);
}

/* A notification with the same time, texts and recipients, and without items. */
static Notice *begin_successor(Retries *retries, const Notice *old) {
        _cleanup_(notice_freep) Notice *next = notice_begin(
                        retries->alert, ++retries->sequence, retries->term, old->created, old->id);
        Notice successor = *old;

        successor.id = next->id;
        successor.sequence = next->sequence;
        successor.term = next->term;
        successor.items = nullptr;
        return notice_copy(&successor);
}

/* Returns the new notification. */
static Notice *split_off_downs(Retries *retries, Notice *old) {
        g_autoptr(GPtrArray) items = TAKE_PTR(old->items);
        Notice *new = begin_successor(retries, old);

        old->items = object_list_new(&notice_item_type);
        new->items = object_list_new(&notice_item_type);
        FOREACH (NoticeItem, item, items) {
                const bool is_present = notice_item_is_present_down(retries->holds->value, old, item);

                g_ptr_array_add(is_present ? new->items : old->items, item);
                if (is_present)
                        follow_item(retries, item, old, new);
        }
        return new;
}

static void retry_notice(Retries *retries, const Record *record) {
        const Notice *notice = record->object;
        const unsigned n_downs =
                        notice_has_failed(notice) ? count_present_downs(retries->holds->value, notice) : 0;
        Notice *new;

        if (n_downs == 0 || !has_due_recipient(retries, notice))
                return;
        if (n_downs == notice->items->len) {
                make_pending(retries, draft_edit(retries->draft, record));
                return;
        }
        if (notice_is_owed(notice)) /* its text must not change between the attempts for another recipient */
                return;
        new = split_off_downs(retries, draft_edit(retries->draft, record));
        make_pending(retries, new);
        delta_put_object(retries->delta, RECORD_NOTICE, new);
}

void rejected_retry(Holds *holds, uint64_t term, Delta *delta) {
        _cleanup_(draft_freep) Draft *draft = draft_new();

        FOREACH (const Alert, alert, holds->alerts) {
                Retries retries = { holds, alert, term, notices_last_sequence(holds->value, alert->id),
                        draft, delta };
                size_t n;
                Record *const *records = notices_of_alert(holds->value, alert->id, &n);

                for (size_t i = 0; i < n && draft_length(draft) < TRANSITION_OPS_MAX; i++)
                        retry_notice(&retries, records[i]);
        }
        draft_finish(draft, delta);
}
