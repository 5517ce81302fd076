/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/message.h"
#include "base/text.h"

#include <assert.h>
#include <json-glib/json-glib.h>

#include "alerts/mentions.h"
#include "alerts/template-rules.h"
#include "alerts/texts.h"
#include "base/limits.h"

enum {
        MESSAGE_ID_CHARS = 32, /* of the hash, before the "@" */
        NONCE_CHARS = 25       /* Discord's limit */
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

/* ---- webhooks ---- */

static void add_ids(JsonBuilder *builder, const char *name, const GPtrArray *ids) {
        if (ids->len == 0)
                return;
        json_builder_set_member_name(builder, name);
        json_builder_begin_array(builder);
        for (guint i = 0; i < ids->len; i++)
                json_builder_add_string_value(builder, g_ptr_array_index(ids, i));
        json_builder_end_array(builder);
}

/* mentions: NULL for none */
static void add_mentions(JsonBuilder *builder, const Mentions *mentions) {
        json_builder_set_member_name(builder, "allowed_mentions");
        json_builder_begin_object(builder);
        json_builder_set_member_name(builder, "parse");
        json_builder_begin_array(builder);
        if (mentions && mentions->everyone)
                json_builder_add_string_value(builder, "everyone");
        json_builder_end_array(builder);
        if (mentions) {
                add_ids(builder, "users", mentions->users);
                add_ids(builder, "roles", mentions->roles);
        }
        json_builder_end_object(builder);
}

static char *webhook_json(const char *content, const Mentions *mentions, const char *notice_id) {
        g_autofree char *nonce = hash_of(notice_id, NONCE_CHARS);
        g_autoptr(JsonBuilder) builder = json_builder_new();
        g_autoptr(JsonNode) root = NULL;

        json_builder_begin_object(builder);
        json_builder_set_member_name(builder, "content");
        json_builder_add_string_value(builder, content);
        add_mentions(builder, mentions);
        json_builder_set_member_name(builder, "nonce");
        json_builder_add_string_value(builder, nonce);
        json_builder_set_member_name(builder, "enforce_nonce");
        json_builder_add_boolean_value(builder, TRUE);
        json_builder_end_object(builder);
        root = json_builder_get_root(builder);
        return json_to_string(root, /* pretty= */ FALSE);
}

static void make_discord(Message *message, const TemplateContext *texts) {
        const bool is_default = texts->sign.n > 0;
        _cleanup_(mentions_freep) Mentions *literal =
                        mentions_find(is_default ? "" : message->body_template);
        _cleanup_(mentions_freep) Mentions *allowed = mentions_find(texts->message.bytes);
        g_autofree char *whole = g_strconcat(texts->sign.bytes, texts->message.bytes,
                        is_default ? "\n-# notice " : NULL, message->short_id, NULL);

        mentions_intersect(allowed, literal);
        message->body = text_shorten(whole, DISCORD_MAX_CHARS);
        message->content = webhook_json(message->body, allowed, message->notice_id);
}

Message *message_make(AlertKind type, const Notice *notice, const char *cluster_id,
                const char *subject_template, const char *body_template, unsigned *ret_flags,
                GPtrArray *faults) {
        char *escapes[] = { "@everyone", "@\u200beveryone", "@here", "@\u200bhere", "<@", "<@\u200b", "](",
                "]\u200b(", NULL };
        _cleanup_(message_context_freep) MessageContext *context = NULL;
        g_autoptr(GPtrArray) found = diagnostic_list_new();
        Message *message = message_new();
        const TemplateContext *texts;

        assert(notice);
        assert(ret_flags);

        message->notice_id = g_strdup(notice->id);
        message->message_id = make_message_id(cluster_id, notice->id);
        message->short_id = hash_of(notice->id, NONCE_CHARS);
        message->date = notice->created;
        /* without the recipients, which change with each attempt */
        message->notice = notice_copy(&(Notice){ .alert_name = notice->alert_name, .items = notice->items });
        message->subject_template = g_strdup(subject_template);
        message->body_template = g_strdup(body_template);

        context = texts_render(message, &(TextOptions){ .escapes = type == ALERT_SMTP ? NULL : escapes,
                                                        .names_all = type == ALERT_SMTP,
                                                        .faults = found });
        texts = message_context_get(context);
        message->subject = g_strdup(texts->title.bytes);
        if (type == ALERT_SMTP)
                message->body = g_strconcat(texts->text.bytes, texts->sign.n > 0 ? "\n" : "", NULL);
        else
                make_discord(message, texts);

        *ret_flags = 0;
        for (unsigned i = 0; i < found->len; i++)
                *ret_flags |= g_str_equal(((Diagnostic *) found->pdata[i])->field, FIELD_BODY_TEMPLATE)
                                              ? MESSAGE_BODY_FELL_BACK
                                              : MESSAGE_SUBJECT_FELL_BACK;
        if (faults)
                g_ptr_array_extend_and_steal(faults, TAKE_PTR(found));
        return message;
}

/* A notification keeps its template if the alert is edited. A test uses the alert's current template. */
static const char *find_template(const Value *value, const char *hash, const char *of_alert) {
        const TemplateText *template = text_is_set(hash) ? value_object(value, RECORD_TEMPLATE, hash) : NULL;

        if (!text_is_set(hash))
                return NULL;
        return template ? template->text : of_alert;
}

int message_render(const Value *value, const Notice *notice, Message **ret, unsigned *ret_flags,
                GPtrArray *faults) {
        const Alert *alert;

        assert(value);
        assert(notice);
        assert(ret);
        assert(ret_flags);

        alert = value_object(value, RECORD_ALERT, notice->alert_id);
        if (!alert || !notice->items || notice->items->len == 0)
                return -ENOENT;

        *ret = message_make(alert->type, notice, value_meta(value) ? value_meta(value)->cluster_id : NULL,
                        find_template(value, notice->subject_template_hash, alert->subject_template),
                        find_template(value, notice->body_template_hash, alert->body_template), ret_flags,
                        faults);
        return 0;
}
