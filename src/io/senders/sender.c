/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "senders/sender.h"

#include <assert.h>

#include "base/limits.h"
#include "model/answer-reason.h"
#include "model/to-phrase.h"
#include "senders/context.h"
#include "senders/redact.h"
#include "wording/preset-cache.h"

#define PRESETS_KEPT 4 /* parsed ones, while nothing is sent; a burst has many such pauses */

const SenderVTable *const sender_vtables[_ALERT_KIND_MAX] = {
        [ALERT_SMTP] = &smtp_sender,
        [ALERT_COMMAND] = &command_sender,
        [ALERT_PRESET] = &webhook_sender,
};

/* ---- one sending ---- */

static Sending *sending_free(Sending *sending) {
        if (!sending)
                return NULL;

        if (!sending->finished)
                sending->vtable->cancel(sending);
        g_queue_unlink(sending->finished ? &sending->context->finished : &sending->context->running,
                        &sending->link);
        (void) alert_free(sending->alert);
        (void) message_free(sending->message);
        g_free(sending->recipient);
        g_free(sending->answer);
        (void) reason_free(sending->reason);
        g_free(sending);
        return NULL;
}
DEFINE_CLEANUP(Sending, sending_free);

bool sending_is_allowed(Sending *sending) {
        return !sending->allowed || sending->allowed(sending->userdata);
}

void sending_skip(Sending *sending) {
        sending->skipped = true;
        sending_finish(sending, ATTEMPT_DELIVERED, /* retry_after_usec= */ 0,
                        REASON_OF(FAULT_UNKNOWN, skipped_to_phrase()));
}

static void redact_part(const Alert *alert, char **part) {
        g_autofree char *raw = *part;

        *part = raw ? redact_answer(alert, raw) : NULL;
}

void sending_finish(Sending *sending, AttemptResult result, usec_t retry_after_usec, const Reason *reason) {
        _cleanup_(reason_freep) Reason *safe = reason_copy(reason);
        SenderContext *context = sending->context;

        assert(!sending->finished);
        assert(reason);

        /* before the sentence is cut, which could leave a part of a secret */
        redact_part(sending->alert, &safe->text);
        redact_part(sending->alert, &safe->addition);
        redact_part(sending->alert, &safe->quote);
        reason_blame_alert(safe, sending->alert);

        sending->result = result;
        sending->retry_after_usec = retry_after_usec;
        sending->answer = reason_to_phrase(safe);
        sending->reason = result == ATTEMPT_DELIVERED ? NULL : reason_brief(safe);

        sending->vtable->cancel(sending);
        g_queue_unlink(&context->running, &sending->link);
        sending->finished = true;
        g_queue_push_tail_link(&context->finished, &sending->link);
        (void) sd_event_source_set_enabled(context->deliver, SD_EVENT_ONESHOT);
}

static int start(SenderContext *context, const Alert *alert, const char *recipient, const Message *message,
                send_allowed_t allowed, send_done_t done, void *userdata, Sending **ret) {
        _cleanup_(sending_freep) Sending *sending = NULL;
        int r;

        assert(context);
        assert(alert);
        assert(done);
        assert(ret);

        sending = g_new0(Sending, 1);
        sending->link.data = sending;
        sending->context = context;
        sending->vtable = sender_vtables[alert_kind(alert)];
        sending->alert = alert_copy(alert);
        sending->recipient = g_strdup(recipient);
        sending->message = message_copy(message);
        sending->allowed = allowed;
        sending->done = done;
        sending->userdata = userdata;
        g_queue_push_tail_link(&context->running, &sending->link);

        r = sending->vtable->start(sending);
        if (r < 0)
                return r;

        *ret = TAKE_PTR(sending);
        return 0;
}

int send_start(SenderContext *context, const Alert *alert, const char *recipient, const Message *message,
                send_allowed_t allowed, send_done_t done, void *userdata, Sending **ret) {
        assert(recipient);
        assert(message);
        return start(context, alert, recipient, message, allowed, done, userdata, ret);
}

int send_connect(SenderContext *context, const Alert *alert, send_done_t done, void *userdata,
                Sending **ret) {
        return start(context, alert, "", /* message= */ NULL, /* allowed= */ NULL, done, userdata, ret);
}

Sending *send_cancel(Sending *sending) {
        return sending_free(sending);
}

/* ---- context ---- */

static int on_deliver(sd_event_source *source, void *userdata) {
        SenderContext *context = userdata;
        unsigned n = context->finished.length; /* what is added meanwhile waits for the next turn */

        for (; n > 0 && context->finished.head; n--) {
                Sending *sending = context->finished.head->data;
                AttemptOutcome outcome = {
                        .result = sending->result,
                        .retry_after_usec = sending->retry_after_usec,
                        .skipped = sending->skipped,
                        .may_have_arrived = sending->may_have_arrived,
                        .answer = sending->answer,
                        .reason = sending->reason,
                };

                sending->done(sending->userdata, &outcome);
                (void) sending_free(sending);
        }
        if (context->finished.head)
                (void) sd_event_source_set_enabled(context->deliver, SD_EVENT_ONESHOT);
        else if (!context->running.head && g_hash_table_size(context->presets) > PRESETS_KEPT)
                g_hash_table_remove_all(context->presets);
        return 0;
}

int sender_context_new(Network *network, const SenderOptions *options, SenderContext **ret) {
        static const SenderOptions defaults = {};
        _cleanup_(sender_context_freep) SenderContext *context = NULL;
        int r;

        assert(network);
        assert(ret);

        if (!options)
                options = &defaults;

        context = g_new0(SenderContext, 1);
        context->network = network;
        context->mail_deadline_usec = options->mail_deadline_usec ?: MAIL_DEADLINE_USEC;
        context->mail_reply_usec = options->mail_reply_usec ?: MAIL_REPLY_USEC;
        context->mail_starttls_usec = options->mail_starttls_usec ?: MAIL_STARTTLS_USEC;
        context->webhook_deadline_usec = options->webhook_deadline_usec ?: WEBHOOK_DEADLINE_USEC;
        context->tokens = tokens_new(network, context->webhook_deadline_usec);
        context->presets = preset_cache_new();
        g_queue_init(&context->running);
        g_queue_init(&context->finished);

        r = smtp_slots_new(network->event, &context->mail_slots);
        if (r < 0)
                return r;
        r = sd_event_add_defer(network->event, &context->deliver, on_deliver, context);
        if (r < 0)
                return r;
        r = sd_event_source_set_enabled(context->deliver, SD_EVENT_OFF);
        if (r < 0)
                return r;
        /* Before anything that may cancel a sending: otherwise a message that has arrived is sent again. */
        r = sd_event_source_set_priority(context->deliver, SD_EVENT_PRIORITY_IMPORTANT - 1);
        if (r < 0)
                return r;

        *ret = TAKE_PTR(context);
        return 0;
}

SenderContext *sender_context_free(SenderContext *context) {
        if (!context)
                return NULL;

        while (context->running.head)
                (void) sending_free(context->running.head->data);
        while (context->finished.head)
                (void) sending_free(context->finished.head->data);

        g_hash_table_unref(context->presets);
        (void) tokens_free(context->tokens);
        (void) smtp_slots_free(context->mail_slots);
        (void) sd_event_source_disable_unref(context->deliver);
        g_free(context);
        return NULL;
}
