/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A DOWN or a further failure that a service has rejected is retried while its check is down:
 *
 * - A retry has only DOWNs that are true, and goes only to the recipients that have rejected it.
 * - It comes after its pause, unless an edit or a delivery has shown that it may work. It is not overdue.
 * - It never pauses while it is pending, because it would hold back later messages. */

#include "delivery/notices.h"
#include "model/item-note.h"
#include "oracle.h"

static bool is_down(const Value *value, const Notice *notice, const NoticeItem *item) {
        const CheckStatus *status = value_object(value, RECORD_STATUS, notice_item_check_id(item));
        const Incident *incident = value_object(value, RECORD_INCIDENT, item->incident);
        const IncidentAlert *sent = incident ? incident_find_alert(incident, notice->alert_id) : nullptr;

        if (!status || status->state != CHECK_DOWN || g_strcmp0(status->incident, item->incident) != 0)
                return false;
        if (!sent || !sent->knows || sent->repeat)
                return false;
        if (item->event == NOTICE_REMINDER)
                return item_note_has(item, NOTED_FURTHER_FAILURE) && sent->down_at < notice->created;
        return item->event == NOTICE_DOWN && sent->down_at == notice->created;
}

static unsigned count_down(const Value *value, const Notice *notice) {
        unsigned n = 0;

        FOREACH (const NoticeItem, item, notice->items)
                n += is_down(value, notice, item);
        return n;
}

/* ---- what may be retried ---- */

/* Other changes may be committed first, so any value counts that had the old notification as it is now. */
static bool was_true_lately(const Sim *sim, const Notice *old, const Notice *new) {
        for (unsigned i = sim->oracle->eras->len; i-- > 0;) {
                const Era *era = g_ptr_array_index(sim->oracle->eras, i);

                if (!notice_equal(value_object(era->value, RECORD_NOTICE, old->id), old))
                        return false;
                if (count_down(era->value, new) == new->items->len)
                        return true;
        }
        return false;
}

static const char *objection(const Sim *sim, const Notice *old, const Notice *new, const Recipient *was) {
        const usec_t latest_now = WALL_USEC + sim->now + sim->skew + USEC_PER_SEC;

        if (was->state != DELIVERY_REFUSED)
                return "it has not rejected that message";
        if (was->met != 0 && latest_now < was->at + sim->rules.rejected * 95 / 100)
                return "it is too early";
        return was_true_lately(sim, old, new) ? nullptr : "it says what is no longer true";
}

bool retries_follow(Sim *sim, const Notice *old, const Notice *new) {
        bool begins = false;

        FOREACH (const Recipient, recipient, new->recipients) {
                const Recipient *was = notice_recipient(old, recipient->address);
                g_autofree char *name = nullptr;
                const char *wrong;

                if (recipient->state != DELIVERY_OWED ||
                                (was->state == DELIVERY_OWED && !recipient->was_rejected))
                        continue;
                name = oracle_name(new, recipient->address);
                if (recipient->retry_at > 0)
                        sim_fail(sim, "the retry of %s pauses, and holds back later messages", name);
                if (!finding(FOUND_RETRY, was->state != DELIVERY_OWED))
                        continue;
                begins = true;
                sim->oracle->retry_overdue_for = 0;
                wrong = objection(sim, old, new, was);
                if (wrong)
                        sim_fail(sim, "%s is retried, but %s", name, wrong);
        }
        return begins;
}

const Notice *retries_origin(const Value *before, const Notice *new) {
        const NoticeItem *first = notice_first(new);
        size_t n;
        Record *const *records = notices_of_alert(before, new->alert_id, &n);

        for (size_t i = 0; first->event == NOTICE_DOWN && i < n; i++) {
                const Notice *old = records[i]->object;

                FOREACH (const NoticeItem, item, old->items)
                        if (old->created == new->created && notice_item_equal(item, first))
                                return old;
        }
        return nullptr;
}

/* ---- what must be retried ---- */

static bool is_due(const Sim *sim, const Value *value, const Notice *notice) {
        const Alert *alert = value_object(value, RECORD_ALERT, notice->alert_id);

        FOREACH (const Recipient, recipient, notice->recipients)
                if (recipient->state == DELIVERY_REFUSED && alert &&
                                alert_has_recipient(alert, recipient->address) &&
                                WALL_USEC + sim->now > recipient->at + sim->rules.rejected + sim->skew)
                        return !notice_is_owed(notice) && count_down(value, notice) > 0;
        return false;
}

void retries_watch(Sim *sim, usec_t passed) {
        Oracle *oracle = sim->oracle;
        size_t n;
        Record *const *records = value_slice(oracle->newest, RECORD_NOTICE, &n);

        for (size_t i = 0; i < n && passed > 0; i++) {
                const Notice *notice = records[i]->object;

                if (!is_due(sim, oracle->newest, notice))
                        continue;
                oracle->retry_overdue_for += passed;
                if (oracle->retry_overdue_for >
                                oracle_patience(sim, value_object(oracle->newest, RECORD_ALERT,
                                                                     notice->alert_id)))
                        sim_fail(sim, "a DOWN that %s has rejected is not retried", notice->alert_id);
                return;
        }
        oracle->retry_overdue_for = 0;
}
