/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "former/format0.h"

#include <errno.h>
#include <string.h>

#include "alerts/alerts.h"
#include "alerts/incidents.h"
#include "base/limits.h"
#include "config/settings.h"
#include "delivery/notices.h"
#include "model/setting.h"
#include "wire/codec.h"

enum { HASH_CHARS = 16 }; /* of the parts of a notification's ID */

/* One event of one check. A delivered DOWN was kept until the outage ended, in place of an incident. */
typedef struct OldNotice {
        char *id; /* the hash of the check, the sequence, and a unique hash */
        char *check_id;
        char *alert_id;
        char *alert_name;
        uint64_t sequence; /* the number of the check's transition */
        NoticeEvent event;
        Transition *transition;
        char *subject_template_hash;
        char *body_template_hash;
        GPtrArray *recipients;
        usec_t created;
        uint64_t collapsed; /* dropped notifications, two for each outage */
} OldNotice;

static const Field old_notice_fields[] = {
        FIELD(OldNotice, id, FIELD_STRING, .max = NAME_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(OldNotice, check_id, FIELD_STRING, .max = NAME_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(OldNotice, alert_id, FIELD_STRING, .max = NAME_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(OldNotice, alert_name, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(OldNotice, sequence, FIELD_UINT),
        FIELD(OldNotice, event, FIELD_ENUM, .names = &notice_event_table,
                        .flags = FIELD_REQUIRED | FIELD_KEEP_EMPTY),
        FIELD(OldNotice, transition, FIELD_OBJECT, .object = &transition_type, .flags = FIELD_REQUIRED),
        FIELD(OldNotice, subject_template_hash, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(OldNotice, body_template_hash, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(OldNotice, recipients, FIELD_LIST, .object = &recipient_type, .max = RECIPIENTS_MAX),
        FIELD(OldNotice, created, FIELD_USEC),
        FIELD(OldNotice, collapsed, FIELD_UINT),
};
static const ObjectType old_notice_type = OBJECT_TYPE(OldNotice, "notice", old_notice_fields);

/* The member of an alert that is now its setting "url". */
typedef struct OldAlert {
        char *discord_webhook;
} OldAlert;

static const Field old_alert_fields[] = {
        FIELD(OldAlert, discord_webhook, FIELD_STRING, .max = SECRET_FIELD_MAX_BYTES,
                        .flags = FIELD_REQUIRED | FIELD_SECRET | FIELD_CREDENTIAL),
};
static const ObjectType old_alert_type = OBJECT_TYPE(OldAlert, "alert", old_alert_fields);

static void old_notice_free(void *old) {
        (void) object_free(&old_notice_type, old);
}

static char *hash_of(const char *text) {
        return g_compute_checksum_for_string(G_CHECKSUM_SHA256, text, -1);
}

GPtrArray *format0_notices_new(void) {
        return g_ptr_array_new_with_free_func(old_notice_free);
}

int format0_read_notice(GPtrArray *notices, const char *body, size_t size) {
        void *old;

        if (codec_decode(&old_notice_type, body, size, &old, /* reterr_text= */ NULL) < 0)
                return -EBADMSG;
        g_ptr_array_add(notices, old);
        return 0;
}

/* ---- alerts ---- */

static void convert_alert(const Record *record, Delta *delta) {
        const Alert *stored = record->object;
        _cleanup_(diagnostic_freep) Diagnostic *ignored = NULL;
        OldAlert *old;
        Alert *alert;

        if (g_strcmp0(stored->type_name, "discord") != 0 ||
                        codec_decode(&old_alert_type, record->body, record->body_size, (void **) &old,
                                        /* reterr_text= */ NULL) < 0)
                return;

        alert = alert_copy(stored);
        alert_set(alert, "url", old->discord_webhook);
        /* The alert gets its preset even if today's rules would reject the URL. */
        (void) alert_bind(alert, /* before= */ NULL, /* presets= */ NULL, &ignored);
        delta_put_object(delta, RECORD_ALERT, alert);
        (void) object_free(&old_alert_type, old);
}

/* ---- states ---- */

static char *incident_id(const char *check_id, uint64_t number) {
        g_autofree char *subject =
                        strlen(check_id) > NAME_MAX_BYTES / 2 ? hash_of(check_id) : g_strdup(check_id);

        return g_strdup_printf("%s-%" G_GUINT64_FORMAT, subject, number);
}

static Incident *incident_of(const Value *value, const CheckStatus *status, const Check *check) {
        Incident *incident = incident_new();

        incident->id = g_strdup(status->incident);
        incident->since = status->since;
        incident->alerts = object_list_new(&incident_alert_type);
        incident->transition = transition_from_status(value, check, status);
        incident->transition->from = status->transitions > 1 ? CHECK_UP : CHECK_UNKNOWN;
        return incident;
}

/* Adds the incident of a check that is down to `incidents`, by the check's ID. */
static void convert_status(const Value *value, const CheckStatus *old, GHashTable *incidents, Delta *delta) {
        const Check *check = value_object(value, RECORD_CHECK, old->check_id);
        CheckStatus *status;

        if (old->was_known || old->state == CHECK_UNKNOWN)
                return;

        status = check_status_copy(old);
        status->was_known = true;
        if (check && status->state == CHECK_DOWN && !status->incident) {
                status->incident = incident_id(status->check_id, status->transitions);
                (void) g_hash_table_insert(incidents, old->check_id, incident_of(value, status, check));
        }
        delta_put_object(delta, RECORD_STATUS, status);
}

/* ---- notifications ---- */

static bool ends_outage(const OldNotice *old) {
        return old->event == NOTICE_RECOVERED || old->event == NOTICE_CLOSED;
}

/* down: the latest DOWN of the check, or NULL. If it was delivered, the start of the outage is lost. */
static void add_item(Notice *notice, const OldNotice *old, const OldNotice *down) {
        NoticeItem *item = notice_add_item(notice, old->event, transition_copy(old->transition));

        (void) check_free(item->transition->check);
        item->transition->check = check_for_message(old->transition->check);
        item->collapsed = old->collapsed / 2;
        g_free(item->incident);
        item->incident = incident_id(old->check_id, old->sequence - ends_outage(old));
        if (ends_outage(old) && down && down->sequence + 1 == old->sequence)
                item->since = down->transition->when;
}

/* A failure of an outage that has ended says nothing about the alert today. */
static Recipient *convert_recipient(const Recipient *old, bool is_open) {
        Recipient *recipient = recipient_copy(old);

        recipient->pauses = recipient->attempts;
        if (recipient->attempts > 0 && (recipient->state == DELIVERY_OWED ||
                                                       (is_open && recipient->state != DELIVERY_DELIVERED)))
                recipient->met = UINT64_C(1)
                                 << (recipient->state == DELIVERY_REFUSED ? ATTEMPT_REFUSED : ATTEMPT_RETRY);
        return recipient;
}

/* IDs now order the notifications of an alert. A new ID must not depend on other notifications, or it would
 * differ between the committed and the accepted value. So the sequence is a time, in seconds. */
static Notice *convert_notice(const OldNotice *old, usec_t created, bool is_open) {
        g_autofree char *alert_hash = hash_of(old->alert_id), *unique = hash_of(old->id);
        Notice *notice = notice_copy(&(Notice){
                        .alert_id = old->alert_id,
                        .alert_name = old->alert_name,
                        .sequence = created / USEC_PER_SEC,
                        .term = old->transition->term,
                        .subject_template_hash = old->subject_template_hash,
                        .body_template_hash = old->body_template_hash,
                        .created = old->created,
        });

        notice->id = g_strdup_printf("%.*s-%010" G_GUINT64_FORMAT "-%010" G_GUINT64_FORMAT "%.*s",
                        HASH_CHARS, alert_hash, notice->sequence, old->sequence, HASH_CHARS, unique);
        notice->recipients = object_list_new(&recipient_type);
        FOREACH (const Recipient, recipient, old->recipients)
                g_ptr_array_add(notice->recipients, convert_recipient(recipient, is_open));
        return notice;
}

static void note_down(Incident *incident, const Notice *down) {
        g_ptr_array_add(incident->alerts, incident_alert_copy(&(IncidentAlert){
                                                          .alert_id = down->alert_id,
                                                          .knows = true,
                                                          .notice_id = down->id,
                                                          .down_at = down->created,
                                                          .last_at = down->created,
                                          }));
}

/* That is by check, then by transition. */
static int compare_ids(const void *a, const void *b) {
        return strcmp((*(OldNotice *const *) a)->id, (*(OldNotice *const *) b)->id);
}

static void convert_notices(GPtrArray *list, GHashTable *incidents, Delta *delta) {
        const OldNotice *down = NULL;
        const char *check_id = NULL;
        usec_t latest = 0;

        g_ptr_array_sort(list, compare_ids);
        FOREACH (const OldNotice, old, list) {
                Incident *incident = g_hash_table_lookup(incidents, old->check_id);
                bool is_open = incident && old->event == NOTICE_DOWN &&
                               old->sequence == incident->transition->number;
                _cleanup_(notice_freep) Notice *notice = NULL;

                if (g_strcmp0(check_id, old->check_id) != 0) {
                        check_id = old->check_id;
                        down = NULL;
                        latest = 0;
                }
                latest = MAX(latest, old->created); /* a later master may have had a slower clock */
                if (old->event == NOTICE_DOWN)
                        down = old;

                notice = convert_notice(old, latest, is_open);
                add_item(notice, old, down);
                if (is_open)
                        note_down(incident, notice);
                if (notice_is_owed(notice) || notice_has_failed(notice))
                        delta_put_object(delta, RECORD_NOTICE, TAKE_PTR(notice));
        }
}

Value *format0_convert(const Value *value, GPtrArray *notices) {
        g_autoptr(GHashTable) incidents = g_hash_table_new(g_str_hash, g_str_equal);
        _cleanup_(delta_freep) Delta *delta = delta_new();
        Record *const *records;
        GHashTableIter iter;
        void *incident;
        size_t n;

        records = value_slice(value, RECORD_ALERT, &n);
        for (size_t i = 0; i < n; i++)
                convert_alert(records[i], delta);
        records = value_slice(value, RECORD_STATUS, &n);
        for (size_t i = 0; i < n; i++)
                convert_status(value, records[i]->object, incidents, delta);
        convert_notices(notices, incidents, delta);

        g_hash_table_iter_init(&iter, incidents);
        while (g_hash_table_iter_next(&iter, /* key= */ NULL, &incident))
                delta_put_object(delta, RECORD_INCIDENT, incident);
        if (delta_is_empty(delta) && notices->len == 0)
                return NULL;
        delta_delete_unused_templates(delta, value);
        return value_apply(value, delta);
}
