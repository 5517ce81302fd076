/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Sends the request of a preset. The URL may be secret and must not appear in any message. */

#include <errno.h>

#include "senders/context.h"
#include "senders/http-post.h"
#include "senders/webhook-answer.h"

typedef struct Webhook {
        Sending *sending;
        HttpRequest *request;
        HttpPost *post;
} Webhook;

static void webhook_finish(
                Webhook *webhook, AttemptResult result, usec_t retry_after_usec, const Reason *reason) {
        sending_finish(webhook->sending, result, retry_after_usec, reason); /* frees webhook */
}

static void on_posted(void *userdata, const HttpPostOutcome *outcome) {
        Webhook *webhook = userdata;
        _cleanup_(reason_freep) Reason *reason = NULL;
        usec_t retry_after_usec;
        AttemptResult result;

        if (!outcome->head)
                return webhook_finish(webhook, outcome->result, 0, outcome->reason);
        result = webhook_judge(webhook->request, outcome->head, outcome->body->str, outcome->body->len,
                        (usec_t) g_get_real_time(), &retry_after_usec, &reason);
        /* after a 5xx (RFC 9110 section 15.6), the message may still have been delivered */
        if (result == ATTEMPT_RETRY && outcome->head->status >= 500 && outcome->is_released)
                result = ATTEMPT_UNKNOWN;
        /* RFC 9110, section 15.4: these two may point to the result of a request that was carried out. */
        if (outcome->head->status == 302 || outcome->head->status == 303)
                webhook->sending->may_have_arrived = result == ATTEMPT_NEEDS_EDIT;
        webhook_finish(webhook, result, retry_after_usec, reason);
}

static bool is_allowed(void *userdata) {
        return sending_is_allowed(((Webhook *) userdata)->sending);
}

static int webhook_post(Webhook *webhook) {
        const Sending *sending = webhook->sending;
        const HttpPostOptions options = {
                .network = sending->context->network,
                .ca = sending->alert->ca,
                .proxy = sending->alert->proxy,
                .request = webhook->request,
                .only_connects = !sending->message,
                .limit_usec = sending->context->webhook_deadline_usec,
                .allowed = is_allowed,
                .done = on_posted,
                .userdata = webhook,
        };
        const int r = http_post_new(&options, &webhook->post);

        if (r == -EINVAL)
                webhook_finish(webhook, ATTEMPT_NEEDS_EDIT, 0,
                                REASON_OF(FAULT_SETTINGS, "not sent: the webhook URL is invalid"));
        else if (r == -EDESTADDRREQ)
                webhook_finish(webhook, ATTEMPT_NEEDS_EDIT, 0,
                                &(Reason){ .fault = FAULT_SETTINGS,
                                                .field = "proxy",
                                                .text = "not sent: the URL of the proxy is invalid" });
        else
                return r;
        return 0;
}

static int webhook_start(Sending *sending) {
        Webhook *webhook = g_new0(Webhook, 1);
        _cleanup_(diagnostic_freep) Diagnostic *fault = NULL;
        g_autofree char *text = NULL;

        sending->work = webhook;
        webhook->sending = sending;
        if (http_request_new_cached(sending->context->presets, sending->alert, sending->recipient,
                            sending->message, &webhook->request, &fault) < 0) {
                text = diagnostic_to_string(fault, "not sent: preset");
                webhook_finish(webhook, ATTEMPT_NEEDS_EDIT, 0, REASON_OF(FAULT_SETTINGS, text));
        } else if (!webhook->request)
                sending_skip(sending);
        else
                return webhook_post(webhook);
        return 0;
}

static void webhook_cancel(Sending *sending) {
        Webhook *webhook = TAKE_PTR(sending->work);

        if (!webhook)
                return;
        (void) http_post_free(webhook->post);
        (void) http_request_free(webhook->request);
        g_free(webhook);
}

const SenderVTable webhook_sender = {
        .start = webhook_start,
        .cancel = webhook_cancel,
};
