/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Posts JSON to a webhook on a new connection. The URL is secret and must not appear in any message. */

#include <string.h>

#include "base/limits.h"
#include "net/authorities.h"
#include "net/clock.h"
#include "net/curl-loop.h"
#include "net/http-head.h"
#include "senders/context.h"
#include "senders/webhook-answer.h"

typedef struct Discord {
        Sending *sending;
        HttpUrl *url;
        struct curl_slist *headers;
        Dial *dial;
        Transfer *transfer;
        sd_event_source *timer;
        usec_t began_usec; /* CLOCK_BOOTTIME */

        const char *content; /* borrowed from the message; NULL: only connects */
        size_t n_left;       /* of it, not yet with libcurl */
        bool reached;        /* connected, and the certificate is valid */
        bool forbidden;      /* to send the content */
        char *tls_error;     /* what is wrong with the certificate */
        HttpHead head;
        GString *body; /* of the answer, at most RELAY_ANSWER_MAX_BYTES */
} Discord;

/* ---- the result ---- */

static void discord_finish(
                Discord *discord, SendResult result, usec_t retry_after_usec, const char *answer) {
        sending_finish(discord->sending, result, retry_after_usec, answer); /* frees discord */
}

static bool is_released(const Discord *discord) {
        return discord->content && discord->n_left == 0;
}

/* Without a reply, the result depends on whether the whole message was sent. */
static void discord_lost(Discord *discord, const char *text) {
        discord_finish(discord, is_released(discord) ? SEND_UNKNOWN : SEND_UNREACHED, 0, text);
}

static void discord_answered(Discord *discord) {
        g_autofree char *text = NULL;
        usec_t retry_after_usec;
        SendResult result = webhook_judge(&discord->head, discord->body->str, discord->body->len,
                        (usec_t) g_get_real_time(), &retry_after_usec, &text);

        /* after a 5xx (RFC 9110 section 15.6), the message may still have been delivered */
        if (result == SEND_RETRY && discord->head.status >= 500 && is_released(discord))
                result = SEND_UNKNOWN;
        discord_finish(discord, result, retry_after_usec, text);
}

static void on_transferred(void *userdata, CURL *easy, CURLcode code, const char *error) {
        Discord *discord = userdata;
        g_autofree char *text = NULL;

        discord->transfer = NULL;
        if (discord->tls_error)
                return discord_finish(discord, SEND_UNREACHED, 0, discord->tls_error);
        if (discord->forbidden)
                return discord_finish(discord, SEND_RETRY, 0, ANSWER_NOT_ALLOWED);
        if (discord->reached && !discord->content)
                return discord_finish(discord, SEND_DELIVERED, 0, "");
        if (discord->head.is_complete) /* the status counts, whatever becomes of the body */
                return discord_answered(discord);

        text = transfer_error_text(code, error);
        discord_lost(discord, text);
}

/* ---- libcurl's call-backs ---- */

/* Called after the handshake and before the request is sent. */
static int on_connected(void *userdata, char *to, char *from, int to_port, int from_port) {
        Discord *discord = userdata;

        if (discord->url->tls && authorities_verify(discord->sending->context->network->authorities,
                                                 transfer_tls(discord->transfer), discord->url->host,
                                                 &discord->tls_error) != TRUST_GOOD)
                return CURL_PREREQFUNC_ABORT;
        discord->reached = true;
        return discord->content ? CURL_PREREQFUNC_OK : CURL_PREREQFUNC_ABORT;
}

static size_t on_content_wanted(char *bytes, size_t size, size_t n, void *userdata) {
        Discord *discord = userdata;

        n = MIN(size * n, discord->n_left);
        if (n == 0)
                return 0;
        if (!sending_is_allowed(discord->sending)) {
                discord->forbidden = true;
                return CURL_READFUNC_ABORT;
        }
        memcpy(bytes, discord->content + strlen(discord->content) - discord->n_left, n);
        discord->n_left -= n;
        return n;
}

static size_t on_header(char *line, size_t size, size_t n, void *userdata) {
        return http_head_line(&((Discord *) userdata)->head, line, n) ? n : 0;
}

static size_t on_body(char *piece, size_t size, size_t n, void *userdata) {
        GString *body = ((Discord *) userdata)->body;

        g_string_append_len(body, piece, (gssize) MIN(n, RELAY_ANSWER_MAX_BYTES - body->len));
        return body->len < RELAY_ANSWER_MAX_BYTES ? n : 0;
}

static void set_options(Discord *discord, CURL *easy) {
        discord->headers = curl_slist_append(NULL, "Content-Type: application/json");

        (void) curl_easy_setopt(easy, CURLOPT_POST, 1L);
        (void) curl_easy_setopt(easy, CURLOPT_POSTFIELDSIZE, (long) discord->n_left);
        (void) curl_easy_setopt(easy, CURLOPT_HTTPHEADER, discord->headers);
        (void) curl_easy_setopt(easy, CURLOPT_PREREQFUNCTION, on_connected);
        (void) curl_easy_setopt(easy, CURLOPT_PREREQDATA, discord);
        (void) curl_easy_setopt(easy, CURLOPT_READFUNCTION, on_content_wanted);
        (void) curl_easy_setopt(easy, CURLOPT_READDATA, discord);
        (void) curl_easy_setopt(easy, CURLOPT_HEADERFUNCTION, on_header);
        (void) curl_easy_setopt(easy, CURLOPT_HEADERDATA, discord);
        (void) curl_easy_setopt(easy, CURLOPT_WRITEFUNCTION, on_body);
        (void) curl_easy_setopt(easy, CURLOPT_WRITEDATA, discord);
}

/* ---- the connection ---- */

static void on_dialled(void *userdata, const DialOutcome *outcome) {
        Discord *discord = userdata;
        int r;

        discord->dial = NULL;
        if (outcome->result != DIAL_CONNECTED)
                return discord_finish(discord, SEND_UNREACHED, 0, outcome->detail);

        r = transfer_new(discord->sending->context->network->curl, outcome->address, TAKE_FD(*outcome->fd),
                        on_transferred, discord, &discord->transfer);
        if (r >= 0) {
                transfer_set_url(discord->transfer, discord->url);
                set_options(discord, transfer_easy(discord->transfer));
                r = transfer_start(discord->transfer);
        }
        if (r < 0)
                discord_finish(discord, SEND_UNREACHED, 0, "out of memory");
}

/* Once for the connection, and once more for the answer. */
static int on_expired(sd_event_source *source, uint64_t usec, void *userdata) {
        Discord *discord = userdata;
        usec_t end = discord->began_usec + discord->sending->context->webhook_deadline_usec;
        g_autofree char *limit = usec_to_duration(usec - discord->began_usec);
        g_autofree char *text = g_strdup_printf("timeout after %s", limit);

        if (discord->dial)
                dial_expire(discord->dial, on_dialled);
        else if (!is_released(discord) || usec >= end)
                discord_lost(discord, text);
        else {
                (void) sd_event_source_set_time(source, end);
                return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
        }
        return 0;
}

/* ---- the sender ---- */

static int discord_start(Sending *sending) {
        SenderContext *context = sending->context;
        Discord *discord = g_new0(Discord, 1);
        usec_t connected_usec;

        sending->work = discord;
        discord->sending = sending;
        discord->began_usec = now_boottime();
        discord->content = sending->message ? sending->message->content : NULL;
        discord->n_left = discord->content ? strlen(discord->content) : 0;
        discord->head.wanted = "retry-after";
        discord->body = g_string_new(NULL);
        if ((sending->message && !discord->content) ||
                        http_url_new(sending->alert->discord_webhook ?: "", &discord->url) < 0) {
                discord_finish(discord, SEND_REFUSED, 0, "not sent: the webhook URL is invalid");
                return 0;
        }

        connected_usec = discord->began_usec + MIN(SERVER_CONNECT_USEC, context->webhook_deadline_usec);
        discord->dial = dial_start(&context->network->dial, discord->url->host, discord->url->port,
                        connected_usec, 0, on_dialled, discord);
        return sd_event_add_time(context->network->event, &discord->timer, CLOCK_BOOTTIME, connected_usec,
                        10 * USEC_PER_MSEC, on_expired, discord);
}

static void discord_cancel(Sending *sending) {
        Discord *discord = TAKE_PTR(sending->work);

        if (!discord)
                return;
        (void) sd_event_source_disable_unref(discord->timer);
        (void) dial_cancel(discord->dial);
        (void) transfer_free(discord->transfer);
        curl_slist_free_all(discord->headers);
        (void) http_url_free(discord->url);
        http_head_clear(&discord->head);
        g_string_free(discord->body, TRUE);
        g_free(discord->tls_error);
        g_free(discord);
}

const SenderVTable discord_sender = {
        .start = discord_start,
        .cancel = discord_cancel,
};
