/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "delivery/delivery-history.h"

#include <assert.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "delivery/notices.h"
#include "model/answer-reason.h"

/* What a delivery said about one check. */
typedef struct Subject {
        char *check_id;
        NoticeEvent event;
        uint64_t number;
} Subject;

typedef struct Entry {
        GArray *subjects; /* of Subject */
        DeliveryReport *report;
} Entry;

struct DeliveryHistory {
        GQueue entries;    /* of Entry, most recently updated last */
        size_t n_subjects; /* of all entries */
        GHashTable *links; /* make_key() -> link */
};

DeliveryReport *delivery_report_new_of(const Notice *notice, const NoticeItem *item,
                const Recipient *recipient, const char *node_id) {
        DeliveryReport *report = delivery_report_new();

        assert(notice);
        assert(recipient);

        report->notice = g_strdup(notice->id);
        report->event = g_strdup(notice_event_to_string(item->event));
        report->number = item->transition->number;
        report->alert = g_strdup(notice->alert_name);
        report->alert_id = g_strdup(notice->alert_id);
        report->recipient = g_strdup(recipient->address);
        report->result = g_strdup(delivery_state_to_string(recipient->state));
        report->attempts = recipient->attempts;
        report->answer = text_clean(
                        answer_fact(recipient->answer, recipient->reason), DETAIL_MAX_BYTES);
        report->node_id = g_strdup(node_id);
        report->created = notice->created;
        report->at = recipient->at;
        report->retry_at = recipient->retry_at;
        return report;
}

bool delivery_report_is_same(const DeliveryReport *a, const DeliveryReport *b) {
        return g_strcmp0(a->notice, b->notice) == 0 && g_strcmp0(a->recipient, b->recipient) == 0;
}

static bool is_owed(const DeliveryReport *report) {
        return g_strcmp0(report->result, delivery_state_to_string(DELIVERY_OWED)) == 0;
}

static bool is_delivered(const DeliveryReport *report) {
        return g_strcmp0(report->result, delivery_state_to_string(DELIVERY_DELIVERED)) == 0;
}

static void take_text(char **to, char **from) {
        g_free(*to);
        *to = TAKE_PTR(*from);
}

void delivery_report_merge(DeliveryReport *report, DeliveryReport *other) {
        bool is_newer = is_owed(report) && !is_owed(other);

        if (is_owed(report) == is_owed(other))
                is_newer = other->attempts > report->attempts;
        if (is_delivered(other) && !is_delivered(report)) /* also after a rejection */
                is_newer = true;
        if (is_newer)
                take_text(&report->result, &other->result);
        if (is_newer || (other->attempts == report->attempts && other->retry_at > 0 && is_owed(report)))
                report->retry_at = other->retry_at;
        /* Prefer the answer of the latest attempt. */
        if (text_is_set(other->answer) && (is_newer || !text_is_set(report->answer)))
                take_text(&report->answer, &other->answer);
        if (text_is_set(other->node_id) && (is_newer || !text_is_set(report->node_id)))
                take_text(&report->node_id, &other->node_id);
        report->attempts = MAX(report->attempts, other->attempts);
        if (report->at == 0 || (is_newer && other->at > 0))
                report->at = other->at;
        report->kept = report->kept || other->kept;
}

/* ---- the history ---- */

static void entry_free(gpointer p) {
        Entry *entry = p;

        (void) delivery_report_free(entry->report);
        for (unsigned i = 0; i < entry->subjects->len; i++)
                g_free(g_array_index(entry->subjects, Subject, i).check_id);
        g_array_unref(entry->subjects);
        g_free(entry);
}

DeliveryHistory *delivery_history_new(void) {
        DeliveryHistory *history = g_new0(DeliveryHistory, 1);

        g_queue_init(&history->entries);
        history->links = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        return history;
}

DeliveryHistory *delivery_history_free(DeliveryHistory *history) {
        if (!history)
                return NULL;

        g_queue_clear_full(&history->entries, entry_free);
        g_hash_table_unref(history->links);
        g_free(history);
        return NULL;
}

static char *make_key(const char *notice_id, const char *recipient) {
        return g_strdup_printf("%s\n%s", notice_id ?: "", recipient ?: "");
}

static char *key_of(const DeliveryReport *report) {
        return make_key(report->notice, report->recipient);
}

static void forget_oldest(DeliveryHistory *history) {
        Entry *oldest = g_queue_peek_head(&history->entries);
        g_autofree char *key = key_of(oldest->report);

        g_hash_table_remove(history->links, key);
        history->n_subjects -= oldest->subjects->len;
        entry_free(g_queue_pop_head(&history->entries));
}

/* consumed */
static Entry *take(DeliveryHistory *history, DeliveryReport *report) {
        g_autofree char *key = key_of(report);
        GList *link = g_hash_table_lookup(history->links, key);
        Entry *entry;

        if (link) {
                delivery_report_merge(((Entry *) link->data)->report, report);
                (void) delivery_report_free(report);
                g_queue_unlink(&history->entries, link);
                g_queue_push_tail_link(&history->entries, link);
                return link->data;
        }

        entry = g_new0(Entry, 1);
        entry->subjects = g_array_new(FALSE, FALSE, sizeof(Subject));
        entry->report = report;
        g_queue_push_tail(&history->entries, entry);
        g_hash_table_insert(history->links, TAKE_PTR(key), history->entries.tail);
        return entry;
}

static void add_subject(DeliveryHistory *history, Entry *newest, const char *check_id, NoticeEvent event,
                uint64_t number) {
        const Subject subject = { g_strdup(check_id), event, number };

        g_array_append_val(newest->subjects, subject);
        if (++history->n_subjects > DELIVERY_REPORTS_MAX)
                forget_oldest(history);
}

void delivery_history_add(DeliveryHistory *history, const Notice *notice, const Recipient *recipient,
                const char *node_id, usec_t at) {
        DeliveryReport *report;
        Entry *entry;

        assert(history);

        report = delivery_report_new_of(notice, notice_first(notice), recipient, node_id);
        if (report->at == 0)
                report->at = at;
        entry = take(history, report);
        while (entry->subjects->len < notice->items->len) {
                const NoticeItem *item = g_ptr_array_index(notice->items, entry->subjects->len);

                add_subject(history, entry, notice_item_check_id(item), item->event,
                                item->transition->number);
        }
}

bool delivery_report_is_valid(const DeliveryReport *report) {
        assert(report);
        return delivery_state_from_string(report->result) >= 0 &&
               notice_event_from_string(report->event) >= 0;
}

void delivery_history_receive(DeliveryHistory *history, const char *check_id, DeliveryReport *report) {
        Entry *entry;

        assert(history);
        assert(report);

        if (!delivery_report_is_valid(report)) {
                (void) delivery_report_free(report);
                return;
        }
        report->kept = false; /* only the local cluster state decides this */
        object_clean(&delivery_report_type, report);
        entry = take(history, report);
        if (entry->subjects->len == 0)
                add_subject(history, entry, check_id,
                                (NoticeEvent) notice_event_from_string(entry->report->event),
                                entry->report->number);
}

const DeliveryReport *delivery_history_find(
                const DeliveryHistory *history, const char *notice_id, const char *recipient) {
        g_autofree char *key = make_key(notice_id, recipient);
        const GList *link;

        assert(history);

        link = g_hash_table_lookup(history->links, key);
        return link ? ((const Entry *) link->data)->report : NULL;
}

void delivery_history_list(const DeliveryHistory *history, const char *check_id, GPtrArray *reports) {
        assert(history);
        assert(reports);

        for (const GList *link = history->entries.head; link; link = link->next) {
                const Entry *entry = link->data;

                for (unsigned i = 0; i < entry->subjects->len; i++) {
                        const Subject *subject = &g_array_index(entry->subjects, Subject, i);
                        DeliveryReport report = *entry->report;

                        report.event = (char *) notice_event_to_string(subject->event);
                        report.number = subject->number;
                        if (g_strcmp0(subject->check_id, check_id) == 0)
                                g_ptr_array_add(reports, delivery_report_copy(&report));
                }
        }
}
