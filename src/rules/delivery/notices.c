/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "delivery/notices.h"

#include <assert.h>

#include "base/limits.h"
#include "base/text.h"
#include "model/incident.h"
#include "model/item-note.h"
#include "wording/customer-view.h"
#include "wording/message-zone.h"

enum { HASH_CHARS = 16 };

static char *hash_of(const char *text) {
        return g_compute_checksum_for_string(G_CHECKSUM_SHA256, text ? text : "", -1);
}

/* The lower bound, or with `after` the upper bound, of the IDs that start with HASH_CHARS bytes of
 * prefix. */
static size_t bound(Record *const *records, size_t n, const char *prefix, bool after) {
        size_t low = 0, high = n;

        while (low < high) {
                size_t middle = low + (high - low) / 2;
                int order = strncmp(records[middle]->id, prefix, HASH_CHARS);

                if (order < 0 || (after && order == 0))
                        low = middle + 1;
                else
                        high = middle;
        }
        return low;
}

Record *const *notices_of_alert(const Value *value, const char *alert_id, size_t *ret_n) {
        size_t n, first;
        Record *const *records = value_slice(value, RECORD_NOTICE, &n);
        g_autofree char *prefix = n > 0 ? hash_of(alert_id) : NULL;

        first = bound(records, n, prefix, /* after= */ false);
        *ret_n = bound(records, n, prefix, /* after= */ true) - first;
        return records ? records + first : NULL;
}

uint64_t notices_last_sequence(const Value *value, const char *alert_id) {
        size_t n;
        Record *const *records = notices_of_alert(value, alert_id, &n);

        return n > 0 ? ((const Notice *) records[n - 1]->object)->sequence : 0;
}

static void add_recipient(Notice *notice, const char *address) {
        Recipient *recipient;

        if (notice_recipient(notice, address))
                return;
        recipient = recipient_new();
        recipient->address = g_strdup(address);
        recipient->state = DELIVERY_OWED;
        g_ptr_array_add(notice->recipients, recipient);
}

Notice *notice_begin(const Alert *alert, uint64_t sequence, uint64_t term, usec_t realtime_usec,
                const char *seed) {
        g_autofree char *unique = g_strdup_printf("%s %" G_GUINT64_FORMAT, seed, realtime_usec);
        g_autofree char *alert_hash = hash_of(alert->id), *unique_hash = hash_of(unique);
        g_auto(GStrv) addresses = alert_recipients(alert);
        Notice *notice = notice_new();

        notice->id = g_strdup_printf("%.*s-%010" G_GUINT64_FORMAT "-%.*s", HASH_CHARS, alert_hash, sequence,
                        HASH_CHARS, unique_hash);
        notice->alert_id = g_strdup(alert->id);
        notice->alert_name = g_strdup(alert->name);
        notice->sequence = sequence;
        notice->term = term;
        notice->items = object_list_new(&notice_item_type);
        notice->created = realtime_usec;
        if (text_is_set(alert->subject_template))
                notice->subject_template_hash = hash_of(alert->subject_template);
        if (text_is_set(alert->body_template))
                notice->body_template_hash = hash_of(alert->body_template);

        notice->recipients = object_list_new(&recipient_type);
        for (char **p = addresses; p && *p; p++)
                add_recipient(notice, *p);
        return notice;
}

Notice *notice_compose(const Alert *alert, const Transition *transition, NoticeEvent event) {
        g_autofree char *seed = g_strdup_printf("%s %d", transition->check->id ?: "", event);
        Notice *notice = notice_begin(alert, transition->number, transition->term, transition->when, seed);

        (void) notice_add_item(notice, event, transition_copy(transition));
        customer_view_apply(alert, notice);
        notice_set_zone(notice, alert);
        return notice->recipients->len > 0 ? notice : notice_free(notice);
}

guint notice_n_recipients(const Notice *notice) {
        return notice->recipients ? notice->recipients->len : 0;
}

const Recipient *notices_find_pending(const Value *value, const char *notice_id, const char *address) {
        const Notice *notice = value_object(value, RECORD_NOTICE, notice_id);
        const Recipient *recipient = notice ? notice_recipient(notice, address) : NULL;

        return recipient && recipient->state == DELIVERY_OWED ? recipient : NULL;
}

void notice_remove_recipient(Notice *notice, guint index) {
        (void) recipient_free(g_ptr_array_remove_index(notice->recipients, index));
}

bool alert_has_recipient(const Alert *alert, const char *address) {
        g_auto(GStrv) addresses = alert_recipients(alert);

        return !alert->disabled && strv_has(addresses, address);
}

bool notice_has_failed(const Notice *notice) {
        for (guint i = 0; notice->recipients && i < notice->recipients->len; i++) {
                const Recipient *recipient = g_ptr_array_index(notice->recipients, i);

                if (recipient->state == DELIVERY_REFUSED || recipient->state == DELIVERY_GAVE_UP)
                        return true;
        }
        return false;
}

static bool may_leave_templates(const Value *value, const Delta *delta) {
        size_t n_templates;
        bool deletes = false;

        (void) value_slice(value, RECORD_TEMPLATE, &n_templates);
        for (guint i = 0; i < delta->ops->len; i++) {
                const DeltaOp *op = g_ptr_array_index(delta->ops, i);

                deletes = deletes || (op->kind == RECORD_NOTICE && !op->record);
                n_templates += op->kind == RECORD_TEMPLATE;
        }
        return deletes && n_templates > 0;
}

void notices_sweep_templates(const Value *value, Delta *delta) {
        if (may_leave_templates(value, delta))
                delta_delete_unused_templates(delta, value);
}

bool notices_are_too_large(const Value *value) {
        size_t n, n_bytes = 0;
        Record *const *records = value_slice(value, RECORD_NOTICE, &n);

        for (size_t i = 0; i < n; i++)
                n_bytes += records[i]->body_size;
        return n_bytes > NOTICES_MAX_BYTES;
}

bool notice_is_only_about_alerts(const Notice *notice) {
        FOREACH (const NoticeItem, item, notice->items)
                if (item->event != NOTICE_ALERT_FAILING && item->event != NOTICE_ALERT_WORKING)
                        return false;
        return true;
}

bool notice_is_warning(const Notice *notice) {
        FOREACH (const NoticeItem, item, notice->items)
                if (item->event != NOTICE_REPORT && !incident_kind_is_warning(incident_kind_of_item(item)))
                        return false;
        return true;
}

/* If only some of its checks are down, the message leaves. Otherwise one long outage would hide the warnings
 * about other checks. */
bool notice_is_overtaken(const Value *value, const Notice *notice) {
        if (!notice_is_warning(notice))
                return false;
        FOREACH (const NoticeItem, item, notice->items) {
                const Incident *outage = value_incident(value, notice_item_check_id(item));
                const IncidentAlert *sent = outage ? incident_find_alert(outage, notice->alert_id) : NULL;

                if (!sent || !sent->knows || sent->down_at <= notice->created)
                        return false;
        }
        return true;
}

bool notice_item_brings_news(const Notice *notice, const NoticeItem *item, const IncidentAlert *sent) {
        if (item->event == NOTICE_REMINDER)
                return item_note_has(item, NOTED_FURTHER_FAILURE) && sent->down_at < notice->created;
        return notice_event_begins(item->event) && sent->down_at == notice->created;
}

/* Returns the incident of the item, if the alert would otherwise lack its news. */
static const Incident *incident_of_news(const Value *value, const Notice *notice, const NoticeItem *item) {
        const Incident *incident = value_object(value, RECORD_INCIDENT, item->incident);
        const IncidentAlert *sent = incident ? incident_find_alert(incident, notice->alert_id) : NULL;

        if (!sent || incident->phase == INCIDENT_RECOVERED || incident->phase == INCIDENT_CLOSED)
                return NULL;
        return sent->knows && !sent->repeat && notice_item_brings_news(notice, item, sent) ? incident : NULL;
}

static bool has_news(const Value *value, const Notice *notice, bool of_alerts) {
        FOREACH (const NoticeItem, item, notice->items) {
                const Incident *incident = incident_of_news(value, notice, item);

                if (incident && (of_alerts || incident->kind != INCIDENT_ALERT))
                        return true;
        }
        return false;
}

bool notice_begins_open_incident(const Value *value, const Notice *notice) {
        return has_news(value, notice, /* of_alerts= */ false);
}

bool notice_item_is_present_down(const Value *value, const Notice *notice, const NoticeItem *item) {
        const Incident *incident = incident_of_news(value, notice, item);

        return incident && incident->kind == INCIDENT_OUTAGE && incident->phase == INCIDENT_OPEN;
}

/* A deleted notification counts as delivered, so a failed ALERT FAILING must stay too: alerts/untold.h. */
void notices_limit_failed(const Value *value, Delta *delta, const char *alert_id, const char *added_id) {
        size_t n, n_kept = added_id ? 1 : 0;
        size_t max = notices_are_too_large(value) ? 1 : NOTICES_FAILED_KEPT;
        size_t max_open = max > 1 ? NOTICE_ITEMS_MAX : max;
        Record *const *records = notices_of_alert(value, alert_id, &n);

        while (n-- > 0) {
                const Notice *notice = records[n]->object;

                if (g_strcmp0(notice->id, added_id) == 0 || notice_is_owed(notice) || ++n_kept <= max)
                        continue;
                if (n_kept > max_open || !has_news(value, notice, /* of_alerts= */ true))
                        delta_delete(delta, RECORD_NOTICE, notice->id);
        }
}

void notices_settle(const Value *value, Delta *delta, Notice *notice) {
        _cleanup_(notice_freep) Notice *given = notice;

        if (!notice_is_owed(notice)) {
                if (!notice_has_failed(notice)) {
                        delta_delete(delta, RECORD_NOTICE, notice->id);
                        return;
                }
                notices_limit_failed(value, delta, notice->alert_id, notice->id);
        }
        delta_put_object(delta, RECORD_NOTICE, TAKE_PTR(given));
}

void notices_works_again(const Value *value, Delta *delta, const Notice *delivered, const char *address) {
        size_t n;
        Record *const *records = notices_of_alert(value, delivered->alert_id, &n);

        for (size_t i = 0; i < n; i++) {
                Notice *notice = records[i]->object;
                const Recipient *recipient = notice_recipient(notice, address);

                if (!recipient || recipient->met == 0 || strcmp(notice->id, delivered->id) == 0 ||
                                notice->term > delivered->term)
                        continue;
                if (recipient->state == DELIVERY_OWED ? !notice_is_overtaken(value, notice)
                                                      : !notice_has_failed(notice))
                        continue;
                notice = notice_copy(notice);
                if (recipient->state == DELIVERY_OWED)
                        (void) recipient_begin_again(notice_recipient(notice, address));
                else
                        notice_recipient(notice, address)->met = 0;
                delta_put_object(delta, RECORD_NOTICE, notice);
        }
}

static void put_template(const Value *value, Delta *delta, const char *text, const char *hash) {
        TemplateText *template;

        if (!text_is_set(hash) || value_find(value, RECORD_TEMPLATE, hash))
                return;
        FOREACH (const DeltaOp, op, delta->ops)
                if (op->kind == RECORD_TEMPLATE && strcmp(op->id, hash) == 0)
                        return;
        template = template_text_new();
        template->hash = g_strdup(hash);
        template->text = g_strdup(text);
        delta_put_object(delta, RECORD_TEMPLATE, template);
}

/* The page for Cockpit has the routes of the private view after its "#", so one base serves both.
 * "https://a:9090/" and "https://a:9090/quptime" both give "https://a:9090/quptime#/". */
static char *base_in_cockpit(const char *setting) {
        GString *base = g_string_new(setting);

        if (g_str_has_suffix(base->str, "/"))
                g_string_truncate(base, base->len - 1);
        if (!g_str_has_suffix(base->str, "/quptime") || g_str_has_suffix(base->str, "://quptime"))
                g_string_append(base, "/quptime");
        return g_string_free(g_string_append(base, "#/"), /* free_segment= */ FALSE);
}

void notice_set_link(Notice *notice, const Value *value) {
        const ClusterMeta *meta = value_meta(value);

        if (meta && text_is_set(meta->cockpit_url))
                notice->private_url = base_in_cockpit(meta->cockpit_url);
        else
                notice->private_url = meta ? g_strdup(meta->private_url) : NULL;
}

void notices_put_new(const Value *value, Delta *delta, const Alert *alert, Notice *notice) {
        if (!notice_is_owed(notice)) { /* the alert has no recipient */
                (void) notice_free(notice);
                return;
        }
        notice_set_link(notice, value);
        customer_view_hide_tunnels(value, alert, notice);
        customer_view_apply(alert, notice);
        notice_set_zone(notice, alert);
        put_template(value, delta, alert->subject_template, notice->subject_template_hash);
        put_template(value, delta, alert->body_template, notice->body_template_hash);
        delta_put_object(delta, RECORD_NOTICE, notice);
}

void object_clean(const ObjectType *type, void *object) {
        assert(type);
        assert(object);

        for (size_t i = 0; i < type->n_fields; i++) {
                const Field *field = &type->fields[i];

                if (field->type == FIELD_STRING) {
                        char **text = FIELD_AT(char *, field, object);
                        char *cleaned = *text ? text_clean(*text, field->max ?: DETAIL_MAX_BYTES) : NULL;

                        g_free(*text);
                        *text = cleaned;
                } else if (field->type == FIELD_LIST) {
                        GPtrArray *list = *FIELD_AT(GPtrArray *, field, object);

                        for (guint j = 0; list && j < list->len; j++)
                                object_clean(field->object, g_ptr_array_index(list, j));
                }
        }
}
