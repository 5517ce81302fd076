/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/message.h"
#include "base/text.h"

#include <assert.h>

#include "base/limits.h"
#include "model/item-note.h"
#include "wording/template-rules.h"
#include "wording/texts.h"
#include "wording/wording.h"

enum {
        MESSAGE_ID_CHARS = 32, /* of the hash, before the "@" */
        REPLIES_MAX = 20,
        SHORT_ID_CHARS = 25 /* Discord's limit for a nonce */
};

static char *hash_of(const char *text, int n_chars) {
        g_autofree char *hash = g_compute_checksum_for_string(G_CHECKSUM_SHA256, text, -1);

        return g_strndup(hash, (gsize) n_chars);
}

/* RFC 5322, section 3.6.4: id-left "@" id-right, both of dot-atom-text */
static char *make_message_id(const char *cluster_id, const char *notice_id) {
        g_autofree char *left = hash_of(notice_id, MESSAGE_ID_CHARS);
        g_autofree char *right = NULL;

        right = g_strdup(text_is_set(cluster_id) ? cluster_id : "invalid");
        g_strcanon(right, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-", '-');
        return g_strdup_printf("%s.quptime@%s", left, right);
}

static bool begins_incident(NoticeEvent event) {
        return wordings[event].event_class == CLASS_DOWN || notice_event_begins(event);
}

/* A mail that begins an incident is no reply. Otherwise a collapsed or muted thread could hide it. */
static char **find_replied(const Notice *notice, const char *cluster_id) {
        g_autoptr(GPtrArray) ids = g_ptr_array_new_with_free_func(g_free);

        FOREACH (const NoticeItem, item, notice->items) {
                g_autofree char *id = NULL;

                if (!text_is_set(item->thread) && begins_incident(item->event))
                        return NULL;
                if (!text_is_set(item->thread) || ids->len == REPLIES_MAX)
                        continue;
                id = make_message_id(cluster_id, item->thread);
                if (!g_ptr_array_find_with_equal_func(ids, id, g_str_equal, /* index_= */ NULL))
                        g_ptr_array_add(ids, TAKE_PTR(id));
        }
        g_ptr_array_add(ids, NULL);
        return (char **) g_ptr_array_free(TAKE_PTR(ids), /* free_segment= */ FALSE);
}

/* The ID of an alert may be its name. */
static void hide_anonymous_ids(Notice *notice) {
        FOREACH (NoticeItem, item, notice->items) {
                char *id = item->transition->check->id;

                if (!id || !item_note_has(item, NOTED_ANONYMOUS))
                        continue;
                item->transition->check->id = hash_of(id, SHORT_ID_CHARS);
                g_free(id);
        }
}

static Message *make_without_texts(const Notice *notice, const char *cluster_id,
                const char *subject_template, const char *body_template) {
        Message *message = message_new();

        assert(notice);

        message->notice_id = g_strdup(notice->id);
        message->message_id = make_message_id(cluster_id, notice->id);
        message->replies_to = find_replied(notice, cluster_id);
        message->short_id = hash_of(notice->id, SHORT_ID_CHARS);
        message->date = notice->created;
        /* without the recipients, which change with each attempt */
        message->notice = notice_copy(&(Notice){ .alert_name = notice->alert_name,
                        .items = notice->items,
                        .zones = notice->zones,
                        .private_url = notice->private_url,
                        .tags = notice->tags });
        hide_anonymous_ids(message->notice);
        message->subject_template = g_strdup(subject_template);
        message->body_template = g_strdup(body_template);
        return message;
}

unsigned message_write_texts(Message *message, AlertKind type, GPtrArray *faults) {
        _cleanup_(message_context_freep) MessageContext *context = NULL;
        g_autoptr(GPtrArray) found = diagnostic_list_new();
        const TemplateContext *texts;
        unsigned flags = 0;

        assert(!message->subject && !message->body);

        context = texts_render(message, &(TextOptions){ .names_all = type != ALERT_PRESET,
                                                        .is_mail = type == ALERT_SMTP,
                                                        .faults = found });
        texts = message_context_get(context);
        message->subject = g_strdup(texts->title.bytes);
        if (type != ALERT_PRESET)
                message->body = g_strconcat(texts->text.bytes, texts->sign.n > 0 ? "\n" : "", NULL);
        else
                message->body = g_strconcat(texts->sign.bytes, texts->message.bytes, NULL);

        for (unsigned i = 0; i < found->len; i++)
                flags |= g_str_equal(((Diagnostic *) found->pdata[i])->field, FIELD_BODY_TEMPLATE)
                                         ? MESSAGE_BODY_FELL_BACK
                                         : MESSAGE_SUBJECT_FELL_BACK;
        if (faults)
                g_ptr_array_extend_and_steal(faults, TAKE_PTR(found));
        return flags;
}

Message *message_make(AlertKind type, const Notice *notice, const char *cluster_id,
                const char *subject_template, const char *body_template, unsigned *ret_flags,
                GPtrArray *faults) {
        Message *message = make_without_texts(notice, cluster_id, subject_template, body_template);

        assert(ret_flags);

        *ret_flags = message_write_texts(message, type, faults);
        return message;
}

/* A notification keeps its template if the alert is edited. A test uses the alert's current template. */
static const char *find_template(const Value *value, const char *hash, const char *of_alert) {
        const TemplateText *template = text_is_set(hash) ? value_object(value, RECORD_TEMPLATE, hash) : NULL;

        if (!text_is_set(hash))
                return NULL;
        return template ? template->text : of_alert;
}

/* NULL: the alert was removed, or the notification is empty. */
static Message *make_in_cluster(const Value *value, const Notice *notice, AlertKind *ret_type) {
        const Alert *alert;

        assert(value);
        assert(notice);

        alert = value_object(value, RECORD_ALERT, notice->alert_id);
        if (!alert || !notice->items || notice->items->len == 0)
                return NULL;

        *ret_type = alert_kind(alert);
        return make_without_texts(notice, value_meta(value) ? value_meta(value)->cluster_id : NULL,
                        find_template(value, notice->subject_template_hash, alert->subject_template),
                        notice->report_body
                                        ?: find_template(value, notice->body_template_hash,
                                                           alert->body_template));
}

int message_render(const Value *value, const Notice *notice, Message **ret, unsigned *ret_flags,
                GPtrArray *faults) {
        AlertKind type;
        Message *message = make_in_cluster(value, notice, &type);

        assert(ret);
        assert(ret_flags);

        if (!message)
                return -ENOENT;
        *ret_flags = message_write_texts(message, type, faults);
        *ret = message;
        return 0;
}

int message_render_for_sender(const Value *value, const Notice *notice, Message **ret, GPtrArray *faults) {
        AlertKind type;
        Message *message = make_in_cluster(value, notice, &type);

        assert(ret);

        if (!message)
                return -ENOENT;
        if (type != ALERT_PRESET || message->subject_template || message->body_template)
                (void) message_write_texts(message, type, faults);
        *ret = message;
        return 0;
}

const char *message_replacement(const Notice *notice) {
        FOREACH (const NoticeItem, item, notice->items)
                if (notice_event_is_about_stability(item->event))
                        return "another";
        return "the default";
}
