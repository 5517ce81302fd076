/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/template-variables.h"

#include <assert.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "model/evidence.h"
#include "model/incident.h"
#include "wording/time-text.h"
#include "wording/wording.h"

#define NSEC_PER_USEC 1000

struct MessageContext {
        TemplateContext context;
        TemplateCheck check;
        NoticeEvent event;
        GPtrArray *texts; /* owned: strings, and arrays of TemplateString */
        Escapes escapes;  /* its lists are borrowed */
};

TemplateString message_context_keep(MessageContext *context, char *text_consumed) {
        g_ptr_array_add(context->texts, text_consumed);
        return template_string(text_consumed);
}

static TemplateString keep_copy(MessageContext *context, const char *text) {
        return message_context_keep(context, g_strdup(text));
}

static TemplateString keep_with(MessageContext *context, const char *text, const Escapes *escapes) {
        if (!text || (!escapes->always && !escapes->defuse))
                return keep_copy(context, text);
        return message_context_keep(context, markdown_escape(text, escapes));
}

static TemplateString keep_escaped(MessageContext *context, const char *text) {
        return keep_with(context, text, &context->escapes);
}

static TemplateString keep_line(MessageContext *context, const char *text, size_t max) {
        g_autofree char *line = text_clean(text, max);

        return keep_escaped(context, line);
}

TemplateString message_context_keep_name(MessageContext *context, const char *name) {
        return keep_line(context, name, NAME_MAX_BYTES);
}

TemplateString message_context_keep_detail(MessageContext *context, const char *detail) {
        return keep_line(context, detail, DETAIL_MAX_BYTES);
}

static TemplateString keep_lines(
                MessageContext *context, const char *text, size_t max, const Escapes *escapes) {
        g_auto(GStrv) lines = g_strsplit(text ?: "", "\n", -1);
        g_autofree char *joined = NULL;

        for (char **p = lines; *p; p++) {
                g_autofree char *raw = *p;

                *p = text_clean(g_strchomp(g_strdelimit(raw, "\t", ' ')), max);
        }
        joined = g_strjoinv("\n", lines);
        return keep_with(context, g_strstrip(joined), escapes);
}

TemplateString message_context_keep_lines(MessageContext *context, const char *text) {
        return keep_lines(context, text, DETAIL_MAX_BYTES, &context->escapes);
}

static TemplateString keep_time(MessageContext *context, usec_t when) {
        return message_context_keep(
                        context, when > 0 ? usec_to_rfc3339(when, /* without_fraction= */ true) : NULL);
}

static TemplateString keep_duration(MessageContext *context, usec_t from, usec_t to) {
        return message_context_keep(context, span_text(from > 0 ? usec_sub(to, from) : 0));
}

static TemplateList keep_list(MessageContext *context, char *const *list) {
        guint n = list ? g_strv_length((char **) list) : 0;
        TemplateString *items;

        if (n == 0)
                return (TemplateList){ 0 };
        items = g_new0(TemplateString, n);
        g_ptr_array_add(context->texts, items);
        for (guint i = 0; i < n; i++)
                items[i] = keep_escaped(context, list[i]);
        return (TemplateList){ items, n, n };
}

static void fill_check(MessageContext *context, const Check *check) {
        g_autofree char *target = check_target_masked(check);

        context->check = (TemplateCheck){
                .id = keep_copy(context, check->id),
                .name = keep_line(context, check->name, NAME_MAX_BYTES),
                .type = template_string(check_type_name(check)),
                .target = keep_line(context, target, TARGET_MAX_BYTES),
                .interval_nsec = (int64_t) check_interval(check) * NSEC_PER_USEC,
                .timeout_nsec = (int64_t) check_timeout(check) * NSEC_PER_USEC,
                .expect_status = (int64_t) (check->type == CHECK_HTTP ? check_expect_status(check) : 0),
                .body_match = keep_escaped(context, check->body_match),
                .alert_ids = keep_list(context, check->alert_ids),
                .suppress_alert_ids = keep_list(context, check->suppress_alert_ids),
                .description = keep_lines(context, check->description, DESCRIPTION_MAX_BYTES,
                                &(Escapes){ .always = context->escapes.always }),
                .tags = keep_list(context, check->tags),
        };
}

static TemplateChange keep_change(MessageContext *context, const GPtrArray *changes, Aspect aspect) {
        FOREACH (const TargetChange, change, changes)
                if (change->aspect == aspect)
                        return (TemplateChange){ keep_line(context, change->from, EVIDENCE_VALUE_MAX_BYTES),
                                keep_line(context, change->to, EVIDENCE_VALUE_MAX_BYTES) };
        return (TemplateChange){ template_string(""), template_string("") };
}

static TemplateChanges keep_changes(MessageContext *context, const GPtrArray *changes) {
        g_autofree char *text = target_changes_text(changes);

        return (TemplateChanges){
                .text = text ? keep_line(context, text, DETAIL_MAX_BYTES) : template_string(""),
                .redirect = keep_change(context, changes, ASPECT_REDIRECT),
                .address = keep_change(context, changes, ASPECT_ADDRESS),
                .certificate = keep_change(context, changes, ASPECT_CERTIFICATE),
        };
}

/* With the ID, the link survives a rename. An event without a page of its own leads to the list. */
static TemplateString keep_link(MessageContext *context, const Notice *notice, const NoticeItem *item) {
        const char *base = notice->private_url;
        g_autoptr(GString) link = g_string_new(base);

        if (!text_is_set(base))
                return template_string("");
        if (!g_str_has_suffix(base, "/"))
                g_string_append_c(link, '/');
        if (item && item->event != NOTICE_CLOSED && item->event != NOTICE_ALERT_FAILING &&
                        item->event != NOTICE_ALERT_WORKING)
                g_string_append_uri_escaped(g_string_append(link, "check/"), notice_item_check_id(item),
                                /* reserved_chars_allowed= */ NULL, /* allow_utf8= */ FALSE);
        return keep_copy(context, link->str);
}

/* NULL: the message is about no outage. */
static const NoticeItem *first_outage(const Notice *notice) {
        FOREACH (const NoticeItem, item, notice->items)
                if (text_is_set(item->incident) && incident_kind_of_item(item) == INCIDENT_OUTAGE)
                        return item;
        return NULL;
}

/* The list in Cockpit begins with the card that the link names, also after the recovery. */
void message_context_link_to_list(MessageContext *context, const Message *message) {
        const NoticeItem *outage = first_outage(message->notice);
        const char *base = message->notice->private_url ?: "";

        if (outage && g_str_has_suffix(base, "/quptime#/")) {
                g_autofree char *id = g_uri_escape_string(notice_item_check_id(outage),
                                /* reserved_chars_allowed= */ NULL, /* allow_utf8= */ FALSE);

                context->context.link = message_context_keep(
                                context, g_strconcat(base, "checks?incident=", id, NULL));
        } else
                context->context.link = keep_link(context, message->notice, /* item= */ NULL);
}

void message_context_set_tags(MessageContext *context, char *const *tags) {
        context->check.tags = keep_list(context, tags);
}

static TemplateTime to_time(usec_t when) {
        return template_time(
                        (int64_t) (when / USEC_PER_SEC), (unsigned) (when % USEC_PER_SEC) * NSEC_PER_USEC);
}

MessageContext *message_context_new(const Message *message, const NoticeItem *item, const Escapes *escapes) {
        MessageContext *context = g_new0(MessageContext, 1);
        const Transition *transition = item->transition;
        const Wording *wording = &wordings[item->event];

        assert(transition->check);

        context->texts = g_ptr_array_new_with_free_func(g_free);
        context->escapes = escapes ? *escapes : (Escapes){};
        context->event = item->event;
        fill_check(context, transition->check);
        context->context = (TemplateContext){
                .check = &context->check,
                .from = template_string(check_state_to_string(transition->from)),
                .to = template_string(check_state_to_string(transition->to)),
                .event = template_string(event_class_to_string(wording->event_class)),
                .verb = template_string(wording->verb),
                .verb_lower = message_context_keep(context, g_ascii_strdown(wording->verb, -1)),
                .id = keep_copy(context, message->short_id),
                .incident = keep_copy(context, item->shared ?: item->incident),
                .alert = keep_line(context, message->notice->alert_name, NAME_MAX_BYTES),
                .node_id = keep_copy(context, transition->node_id),
                .node = keep_line(context,
                                text_is_set(transition->node_name) ? transition->node_name
                                                                   : transition->node_id,
                                NAME_MAX_BYTES),
                .since = keep_time(context, item->since),
                .when = keep_time(context, transition->when),
                .until = keep_time(context, item->until),
                .duration = item->event == NOTICE_EXPIRING
                                            ? keep_duration(context, transition->when, item->until)
                                            : keep_duration(context, item->since, transition->when),
                .by = keep_line(context, item->by, NAME_MAX_BYTES),
                .reason = keep_line(context, item->reason, DETAIL_MAX_BYTES),
                .note = keep_line(context, item->note, DETAIL_MAX_BYTES),
                .downtime = message_context_keep(context, downtime_text(item)),
                .host = keep_line(context, item->host, NAME_MAX_BYTES),
                .link = keep_link(context, message->notice, item),
                .voters = (int64_t) transition->total,
                .count = message->notice->items->len,
                .changed = keep_changes(context, transition->changes),
        };
        context->context.snapshot = (TemplateSnapshot){
                .check_id = context->check.id,
                .state = context->context.to,
                .reports = (int64_t) (transition->ok + transition->not_ok),
                .ok_count = (int64_t) transition->ok,
                .not_ok = (int64_t) transition->not_ok,
                .detail = keep_line(context, transition->detail, DETAIL_MAX_BYTES),
                .update_at = to_time(transition->when),
        };
        return context;
}

MessageContext *message_context_free(MessageContext *context) {
        if (!context)
                return NULL;
        g_ptr_array_unref(context->texts);
        g_free(context);
        return NULL;
}

TemplateContext *message_context_get(const MessageContext *context) {
        return (TemplateContext *) &context->context;
}

NoticeEvent message_context_event(const MessageContext *context) {
        return context->event;
}
