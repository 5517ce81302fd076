/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Sends the request of a preset on a new connection. The URL may be secret and must not appear in any
 * message. */

#include <string.h>

#include "base/limits.h"
#include "net/authorities.h"
#include "net/clock.h"
#include "net/curl-loop.h"
#include "net/http-head.h"
#include "net/route.h"
#include "senders/context.h"
#include "senders/webhook-answer.h"

typedef struct Webhook {
        Sending *sending;
        HttpRequest *request;
        HttpUrl *url;
        struct curl_slist *headers;
        Proxy *proxy;
        Route *route;
        Transfer *transfer;
        sd_event_source *timer;
        usec_t began_usec; /* CLOCK_BOOTTIME */

        const char *content; /* borrowed from the request; NULL: only connects */
        size_t n_left;       /* of it, not yet with libcurl */
        bool reached;        /* connected, and the certificate is valid */
        bool forbidden;      /* to send the content */
        char *tls_error;     /* what is wrong with the certificate */
        HttpHead head;
        GString *body; /* of the answer, at most RELAY_ANSWER_MAX_BYTES */
} Webhook;

/* ---- the result ---- */

static void webhook_finish(
                Webhook *webhook, AttemptResult result, usec_t retry_after_usec, const char *answer) {
        sending_finish(webhook->sending, result, retry_after_usec, answer); /* frees webhook */
}

static bool is_released(const Webhook *webhook) {
        return webhook->content && webhook->n_left == 0;
}

/* Without a reply, the result depends on whether the whole message was sent. */
static void webhook_lost(Webhook *webhook, const char *text) {
        webhook_finish(webhook, is_released(webhook) ? ATTEMPT_UNKNOWN : ATTEMPT_UNREACHED, 0, text);
}

static void webhook_answered(Webhook *webhook) {
        g_autofree char *text = NULL;
        usec_t retry_after_usec;
        AttemptResult result = webhook_judge(webhook->request, &webhook->head, webhook->body->str,
                        webhook->body->len, (usec_t) g_get_real_time(), &retry_after_usec, &text);

        /* after a 5xx (RFC 9110 section 15.6), the message may still have been delivered */
        if (result == ATTEMPT_RETRY && webhook->head.status >= 500 && is_released(webhook))
                result = ATTEMPT_UNKNOWN;
        webhook_finish(webhook, result, retry_after_usec, text);
}

static void on_transferred(void *userdata, CURL *easy, CURLcode code, const char *error) {
        Webhook *webhook = userdata;
        const Transfer *transfer = TAKE_PTR(webhook->transfer);
        g_autofree char *text = NULL;

        if (webhook->tls_error)
                return webhook_finish(webhook, ATTEMPT_UNREACHED, 0, webhook->tls_error);
        if (webhook->forbidden)
                return webhook_finish(webhook, ATTEMPT_RETRY, 0, ANSWER_NOT_ALLOWED);
        if (webhook->reached && !webhook->content)
                return webhook_finish(webhook, ATTEMPT_DELIVERED, 0, "");
        if (proxy_forwards(webhook->proxy, webhook->url) && proxy_has_refused(&webhook->head)) {
                g_autofree char *status = http_head_status_text(&webhook->head);

                text = proxy_text(webhook->proxy, status);
                return webhook_finish(webhook, ATTEMPT_UNREACHED, 0, text);
        }
        if (webhook->head.is_complete) /* the status counts, whatever becomes of the body */
                return webhook_answered(webhook);

        text = transfer_error_text(transfer, code);
        webhook_lost(webhook, text);
}

/* ---- libcurl's call-backs ---- */

/* Called after the handshake and before the request is sent. */
static int on_connected(void *userdata, char *to, char *from, int to_port, int from_port) {
        Webhook *webhook = userdata;

        if (webhook->url->tls && authorities_verify(webhook->sending->context->network->authorities,
                                                 transfer_tls(webhook->transfer), webhook->url->host,
                                                 &webhook->tls_error) != TRUST_GOOD)
                return CURL_PREREQFUNC_ABORT;
        webhook->reached = true;
        return webhook->content ? CURL_PREREQFUNC_OK : CURL_PREREQFUNC_ABORT;
}

static size_t on_content_wanted(char *bytes, size_t size, size_t n, void *userdata) {
        Webhook *webhook = userdata;

        n = MIN(size * n, webhook->n_left);
        if (n == 0)
                return 0;
        if (!sending_is_allowed(webhook->sending)) {
                webhook->forbidden = true;
                return CURL_READFUNC_ABORT;
        }
        memcpy(bytes, webhook->content + strlen(webhook->content) - webhook->n_left, n);
        webhook->n_left -= n;
        return n;
}

static size_t on_header(char *line, size_t size, size_t n, void *userdata) {
        return http_head_line(&((Webhook *) userdata)->head, line, n) ? n : 0;
}

static size_t on_body(char *piece, size_t size, size_t n, void *userdata) {
        GString *body = ((Webhook *) userdata)->body;

        g_string_append_len(body, piece, (gssize) MIN(n, RELAY_ANSWER_MAX_BYTES - body->len));
        return body->len < RELAY_ANSWER_MAX_BYTES ? n : 0;
}

static void set_options(Webhook *webhook, CURL *easy) {
        webhook->headers = curl_slist_append(NULL, "Expect:");
        for (unsigned i = 0; i < webhook->request->headers->len; i++)
                webhook->headers = curl_slist_append(webhook->headers, webhook->request->headers->pdata[i]);

        (void) curl_easy_setopt(easy, CURLOPT_POST, 1L);
        (void) curl_easy_setopt(easy, CURLOPT_CUSTOMREQUEST, webhook->request->method);
        (void) curl_easy_setopt(easy, CURLOPT_POSTFIELDSIZE, (long) webhook->n_left);
        (void) curl_easy_setopt(easy, CURLOPT_HTTPHEADER, webhook->headers);
        (void) curl_easy_setopt(easy, CURLOPT_PREREQFUNCTION, on_connected);
        (void) curl_easy_setopt(easy, CURLOPT_PREREQDATA, webhook);
        (void) curl_easy_setopt(easy, CURLOPT_READFUNCTION, on_content_wanted);
        (void) curl_easy_setopt(easy, CURLOPT_READDATA, webhook);
        (void) curl_easy_setopt(easy, CURLOPT_HEADERFUNCTION, on_header);
        (void) curl_easy_setopt(easy, CURLOPT_HEADERDATA, webhook);
        (void) curl_easy_setopt(easy, CURLOPT_WRITEFUNCTION, on_body);
        (void) curl_easy_setopt(easy, CURLOPT_WRITEDATA, webhook);
}

/* ---- the connection ---- */

static void on_dialled(void *userdata, const DialOutcome *outcome) {
        Webhook *webhook = userdata;
        int r;

        webhook->route = NULL;
        if (outcome->result != DIAL_CONNECTED)
                return webhook_finish(webhook, ATTEMPT_UNREACHED, 0, outcome->detail);

        r = transfer_new(webhook->sending->context->network->curl, outcome->address, TAKE_FD(*outcome->fd),
                        on_transferred, webhook, &webhook->transfer);
        if (r >= 0) {
                transfer_set_url(webhook->transfer, webhook->url);
                if (proxy_forwards(webhook->proxy, webhook->url))
                        transfer_forward(webhook->transfer, webhook->proxy, outcome->address);
                set_options(webhook, transfer_easy(webhook->transfer));
                r = transfer_start(webhook->transfer);
        }
        if (r < 0)
                webhook_finish(webhook, ATTEMPT_UNREACHED, 0,
                                "this node has no memory left for a connection");
}

/* Once for the connection, and once more for the answer. */
static int on_expired(sd_event_source *source, uint64_t usec, void *userdata) {
        Webhook *webhook = userdata;
        usec_t end = webhook->began_usec + webhook->sending->context->webhook_deadline_usec;
        g_autofree char *limit = usec_to_duration(usec - webhook->began_usec);
        g_autofree char *text = g_strdup_printf("timeout after %s", limit);

        if (webhook->route)
                route_expire(webhook->route, on_dialled);
        else if (!is_released(webhook) || usec >= end)
                webhook_lost(webhook, text);
        else {
                (void) sd_event_source_set_time(source, end);
                return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
        }
        return 0;
}

/* ---- the sender ---- */

/* Returns false if the attempt has ended. */
static bool prepare(Webhook *webhook) {
        const Sending *sending = webhook->sending;
        _cleanup_(diagnostic_freep) Diagnostic *fault = NULL;
        g_autofree char *text = NULL;

        if (http_request_new(sending->alert, sending->recipient, sending->message, &webhook->request,
                            &fault) < 0) {
                text = diagnostic_to_string(fault, "not sent: preset");
                webhook_finish(webhook, ATTEMPT_NEEDS_EDIT, 0, text);
        } else if (!webhook->request)
                sending_skip(webhook->sending);
        else if (http_url_new(webhook->request->url, &webhook->url) < 0)
                webhook_finish(webhook, ATTEMPT_NEEDS_EDIT, 0, "not sent: the webhook URL is invalid");
        else if (proxy_is_set(sending->alert->proxy) &&
                        proxy_new(sending->alert->proxy, &webhook->proxy, &(const char *){ NULL }) < 0)
                webhook_finish(webhook, ATTEMPT_NEEDS_EDIT, 0, "not sent: the URL of the proxy is invalid");
        else
                return true;
        return false;
}

static int webhook_start(Sending *sending) {
        SenderContext *context = sending->context;
        Webhook *webhook = g_new0(Webhook, 1);
        usec_t connected_usec;

        sending->work = webhook;
        webhook->sending = sending;
        webhook->began_usec = now_boottime();
        webhook->head.wanted = "retry-after";
        webhook->body = g_string_new(NULL);
        if (!prepare(webhook))
                return 0;
        webhook->content = sending->message ? webhook->request->body : NULL;
        webhook->n_left = webhook->content ? strlen(webhook->content) : 0;

        connected_usec = webhook->began_usec + MIN(SERVER_CONNECT_USEC, context->webhook_deadline_usec);
        webhook->route =
                        route_start(&(RouteOptions){ .network = context->network,
                                                    .dial = context->network->dial,
                                                    .proxy = webhook->proxy,
                                                    .forwards = proxy_forwards(webhook->proxy, webhook->url),
                                                    .deadline_usec = connected_usec },
                                        webhook->url->host, webhook->url->port, on_dialled, webhook);
        return sd_event_add_time(context->network->event, &webhook->timer, CLOCK_BOOTTIME, connected_usec,
                        10 * USEC_PER_MSEC, on_expired, webhook);
}

static void webhook_cancel(Sending *sending) {
        Webhook *webhook = TAKE_PTR(sending->work);

        if (!webhook)
                return;
        (void) sd_event_source_disable_unref(webhook->timer);
        (void) route_cancel(webhook->route);
        (void) proxy_free(webhook->proxy);
        (void) transfer_free(webhook->transfer);
        curl_slist_free_all(webhook->headers);
        (void) http_url_free(webhook->url);
        (void) http_request_free(webhook->request);
        http_head_clear(&webhook->head);
        g_string_free(webhook->body, TRUE);
        g_free(webhook->tls_error);
        g_free(webhook);
}

const SenderVTable webhook_sender = {
        .start = webhook_start,
        .cancel = webhook_cancel,
};
