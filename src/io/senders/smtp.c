/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Sends one mail to one recipient: gets a token if it needs one, waits for a slot, opens a connection and
 * runs the session. libcurl does not send the mail itself. It would block while it waits for the replies to
 * the message and to QUIT. It would also send the final dot of an aborted transfer, and the lease must be
 * checked right before that dot. */

#include <curl/curl.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/epoll.h>

#include "base/limits.h"
#include "base/secret.h"
#include "base/text.h"
#include "model/credential.h"
#include "model/peer.h"
#include "net/clock.h"
#include "senders/context.h"
#include "senders/mail.h"
#include "senders/redact.h"
#include "senders/relay-reply.h"
#include "senders/smtp-connection.h"
#include "senders/smtp-session.h"

/* so that "quctl doctor" can say which server is silent */
#define TOKEN_TRIAL_USEC (REACH_USEC - USEC_PER_SEC)

typedef struct Smtp {
        Sending *sending;
        SmtpSession *session; /* NULL: only connects */
        TokenWait *token_wait;
        char *token;
        bool is_token_kept; /* it is older than this mail, so it may have been revoked */
        SmtpSlot *slot;
        SmtpConnection *connection;
        bool is_open; /* the connection is ready: the session has begun */
        sd_event_source *io;

        sd_event_source *timer;
        usec_t limit_usec; /* the span of the timer */
        usec_t end_usec;   /* no timer goes beyond it */
        bool is_late;

        /* why the connection with optional STARTTLS failed, if the mail goes without it */
        Reason *tls_problem;
        AttemptResult tls_result;
} Smtp;

static void smtp_finish(Smtp *smtp, AttemptResult result, const Reason *reason) {
        g_autoptr(GPtrArray) secrets = smtp->token ? redact_forms(smtp->token) : NULL;
        g_autofree char *text = secrets && reason->text ? redact_echo(reason->text, secrets) : NULL;
        g_autofree char *quote = secrets && reason->quote ? redact_echo(reason->quote, secrets) : NULL;
        Reason redacted = *reason;

        redacted.text = text ?: reason->text;
        redacted.quote = quote ?: reason->quote;
        sending_finish(smtp->sending, result, 0, &redacted); /* frees smtp */
}

static bool has_login(const Smtp *smtp) {
        return text_is_set(smtp->sending->alert->smtp_user);
}

/* ---- time limits ---- */

/* Without a reply, the result depends on whether the whole message was sent. */
static void smtp_lost(Smtp *smtp, const Reason *reason) {
        smtp_finish(smtp, smtp_session_is_complete(smtp->session) ? ATTEMPT_UNKNOWN : ATTEMPT_RETRY, reason);
}

static int on_expired(sd_event_source *source, uint64_t usec, void *userdata) {
        Smtp *smtp = userdata;
        g_autofree char *limit = usec_to_duration(smtp->limit_usec);
        g_autofree char *text = g_strdup_printf("timeout after %s", limit);

        smtp->is_late = true;
        if (smtp->is_open)
                smtp_lost(smtp, REASON_OF_TIMEOUT(text));
        else if (smtp->connection)
                smtp_connection_expire(smtp->connection, text);
        else if (smtp->token_wait)
                smtp_finish(smtp, ATTEMPT_UNREACHED,
                                REASON_OF_TOKEN(FAULT_SERVICE, "the token server does not answer"));
        else
                smtp_finish(smtp, ATTEMPT_RETRY,
                                REASON_OF(FAULT_SERVICE, "not sent: earlier mails occupy all connections to "
                                                         "the mail server"));
        return 0;
}

static int arm(Smtp *smtp, usec_t limit_usec) {
        const usec_t at_usec = now_boottime() + limit_usec;

        smtp->limit_usec = at_usec < smtp->end_usec ? limit_usec : MAIL_TEST_USEC;
        smtp->timer = sd_event_source_disable_unref(smtp->timer);
        return sd_event_add_time(smtp->sending->context->network->event, &smtp->timer, CLOCK_BOOTTIME,
                        MIN(at_usec, smtp->end_usec), 10 * USEC_PER_MSEC, on_expired, smtp);
}

/* ---- the session, over libcurl's connection ---- */

/* 1: all is out, 0: the socket is full, negative: the connection is lost */
static int write_some(Smtp *smtp) {
        for (;;) {
                size_t n, sent = 0;
                const char *bytes = smtp_session_output(smtp->session, &n);

                if (n == 0)
                        return 1;
                if (smtp_session_needs_permission(smtp->session) && !sending_is_allowed(smtp->sending))
                        return -EPERM;
                switch (curl_easy_send(smtp_connection_easy(smtp->connection), bytes, n, &sent)) {
                case CURLE_OK:
                        smtp_session_sent(smtp->session, sent);
                        break;
                case CURLE_AGAIN:
                        return 0;
                default:
                        return -ECONNRESET;
                }
        }
}

/* As write_some(); 1: nothing more for now */
static int read_some(Smtp *smtp) {
        while (!smtp_session_is_over(smtp->session)) { /* a server may never stop sending */
                char bytes[1024];
                size_t n = 0;

                switch (curl_easy_recv(smtp_connection_easy(smtp->connection), bytes, sizeof(bytes), &n)) {
                case CURLE_OK:
                        if (n == 0 || smtp_session_feed(smtp->session, bytes, n) < 0)
                                return -ECONNRESET;
                        break;
                case CURLE_AGAIN:
                        return 1;
                default:
                        return -ECONNRESET;
                }
        }
        return 1;
}

static void smtp_quit(Smtp *smtp) {
        size_t sent;

        /* the reply is not awaited */
        (void) curl_easy_send(smtp_connection_easy(smtp->connection), "QUIT\r\n", 6, &sent);
}

/* The missing TLS or login may be the reason for a refusal. The first failure then counts. */
static void smtp_blame_tls(Smtp *smtp, const char *reply) {
        const Reason *first = smtp->tls_problem;
        g_autofree char *text = g_strconcat(first->text ?: "", first->addition ?: "",
                        first->text && first->quote ? ": " : "", first->quote, NULL);
        Reason both = *first;

        both.text = text;
        both.addition = "; without TLS";
        both.quote = (char *) reply;
        smtp_finish(smtp, smtp->tls_result, &both);
}

static void smtp_conclude(Smtp *smtp) {
        const AttemptResult result = relay_result(smtp_session_code(smtp->session));
        const Reason reason =
                        relay_reason(smtp_session_code(smtp->session), smtp_session_reply(smtp->session));

        smtp_quit(smtp);
        if (smtp->tls_problem && result != ATTEMPT_DELIVERED &&
                        (result == ATTEMPT_NEEDS_EDIT || has_login(smtp)))
                return smtp_blame_tls(smtp, reason.quote);
        smtp_finish(smtp, result, &reason);
}

static void smtp_pump(Smtp *smtp) {
        const bool was_complete = smtp_session_is_complete(smtp->session);
        int w, r;

        do {
                w = write_some(smtp);
                if (w == -EPERM)
                        return smtp_finish(
                                        smtp, ATTEMPT_RETRY, REASON_OF(FAULT_UNKNOWN, ANSWER_NOT_ALLOWED));
                r = read_some(smtp); /* a reply may be readable even if writing failed */
                if (smtp_session_is_over(smtp->session))
                        return smtp_conclude(smtp);
                if (w < 0 || r < 0)
                        return smtp_lost(smtp,
                                        REASON_OF(FAULT_SERVICE,
                                                        "connection lost before the mail server replied"));
        } while (w > 0 && smtp_session_has_output(smtp->session));

        /* The server probably delivers the mail now, and a retry would be a duplicate. */
        if (!was_complete && smtp_session_is_complete(smtp->session) &&
                        arm(smtp, smtp->sending->context->mail_reply_usec) < 0)
                return smtp_lost(smtp, REASON_NO_MEMORY);
        (void) sd_event_source_set_io_events(smtp->io, EPOLLIN | (w == 0 ? EPOLLOUT : 0));
}

static int on_ready(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        smtp_pump(userdata);
        return 0;
}

static void smtp_begin(Smtp *smtp) {
        if (!smtp->session) {
                smtp_quit(smtp);
                /* only a mail can show whether the server accepts mail without the login */
                if (smtp->tls_problem && has_login(smtp))
                        return smtp_finish(smtp, smtp->tls_result, smtp->tls_problem);
                return smtp_finish(smtp, ATTEMPT_DELIVERED, &(Reason){});
        }
        if (sd_event_add_io(smtp->sending->context->network->event, &smtp->io,
                            smtp_connection_fd(smtp->connection), EPOLLIN, on_ready, smtp) < 0)
                return smtp_finish(smtp, ATTEMPT_UNREACHED, REASON_NO_MEMORY);
        smtp->is_open = true;
        smtp_pump(smtp);
}

/* ---- connecting ---- */

static void smtp_connect(Smtp *smtp, SmtpMode mode);
static void smtp_get_token(Smtp *smtp);

static TokenClient token_client_of(const Alert *alert) {
        return (TokenClient){
                .url = alert->oauth_url,
                .id = alert->oauth_client,
                .scope = alert->oauth_scope,
                .secret = alert->oauth_secret,
                .ca = alert->ca,
                .proxy = alert->proxy,
                .alert = alert,
        };
}

/* If a kept token was rejected, the mail gets one more try. Returns whether it does. */
static bool replace_token(Smtp *smtp) {
        const TokenClient client = token_client_of(smtp->sending->alert);

        tokens_drop(smtp->sending->context->tokens, &client, smtp->token);
        if (!smtp->is_token_kept || smtp->is_late)
                return false;
        smtp->connection = smtp_connection_free(smtp->connection);
        smtp_get_token(smtp);
        return true;
}

static void on_opened(void *userdata, const SmtpFailure *failure) {
        Smtp *smtp = userdata;

        if (!failure)
                return smtp_begin(smtp);
        if (failure->rejects_token && replace_token(smtp))
                return;
        if (failure->is_silent)
                smtp_slot_dismiss_waiting(smtp->slot, failure->reason);
        if (failure->next_mode == SMTP_MODE_USUAL || smtp->is_late)
                return smtp_finish(smtp, failure->result, failure->reason);
        if (failure->next_mode == SMTP_MODE_BARE) {
                smtp->tls_problem = reason_copy(failure->reason);
                smtp->tls_result = failure->result;
        }
        smtp_connect(smtp, failure->next_mode);
}

static void smtp_connect(Smtp *smtp, SmtpMode mode) {
        const SenderContext *context = smtp->sending->context;
        const SmtpConnectionOptions options = {
                .network = context->network,
                .alert = smtp->sending->alert,
                .mode = mode,
                .logs_in = smtp->session && has_login(smtp),
                .token = smtp->token,
                .starttls_usec = context->mail_starttls_usec,
        };

        smtp->connection = smtp_connection_free(smtp->connection);
        if (smtp_connection_new(&options, on_opened, smtp, &smtp->connection) < 0)
                smtp_finish(smtp, ATTEMPT_UNREACHED, REASON_NO_MEMORY);
}

static void on_slot(void *userdata, const Reason *problem) {
        Smtp *smtp = userdata;

        if (problem)
                return smtp_finish(smtp, ATTEMPT_UNREACHED, problem);
        if (arm(smtp, smtp->sending->context->mail_deadline_usec) < 0)
                return smtp_finish(smtp, ATTEMPT_UNREACHED, REASON_NO_MEMORY);
        smtp_connect(smtp, SMTP_MODE_USUAL);
}

static void smtp_queue(Smtp *smtp) {
        const SenderContext *context = smtp->sending->context;
        const Alert *alert = smtp->sending->alert;
        g_autofree char *server = address_join(alert->smtp_host, (uint16_t) alert_smtp_port(alert));

        smtp->slot = smtp_slot_request(context->mail_slots, server, alert->customer, on_slot, smtp);
        /* a little longer than the mails before it need to find that the server is silent */
        if (arm(smtp, context->mail_deadline_usec + MAIL_CLOSE_USEC) < 0)
                smtp_finish(smtp, ATTEMPT_UNREACHED, REASON_NO_MEMORY);
}

/* ---- OAuth ---- */

static void smtp_use_token(Smtp *smtp, const char *token, bool is_kept) {
        smtp->is_token_kept = is_kept && !smtp->token;
        (void) secret_free(smtp->token);
        smtp->token = g_strdup(token);
        if (smtp->slot)
                smtp_connect(smtp, SMTP_MODE_USUAL);
        else
                smtp_queue(smtp);
}

static void on_token(void *userdata, const TokenAnswer *answer) {
        Smtp *smtp = userdata;

        smtp->token_wait = NULL;
        if (answer->token)
                smtp_use_token(smtp, answer->token, /* is_kept= */ false);
        else
                sending_finish(smtp->sending, answer->result, answer->retry_after_usec, answer->problem);
}

static void smtp_get_token(Smtp *smtp) {
        const SenderContext *context = smtp->sending->context;
        const TokenClient client = token_client_of(smtp->sending->alert);
        /* A trial is to show whether the secret still works. */
        const char *kept = smtp->session ? tokens_find(context->tokens, &client) : NULL;

        if (kept)
                smtp_use_token(smtp, kept, /* is_kept= */ true);
        else if (tokens_fetch(context->tokens, &client, on_token, smtp, &smtp->token_wait) < 0)
                smtp_finish(smtp, ATTEMPT_NEEDS_EDIT,
                                REASON_OF_TOKEN(FAULT_SETTINGS,
                                                "the URL of the token server or proxy is invalid"));
        else if (arm(smtp, smtp->session ? context->mail_deadline_usec : TOKEN_TRIAL_USEC) < 0)
                smtp_finish(smtp, ATTEMPT_UNREACHED, REASON_NO_MEMORY);
}

/* ---- the sender ---- */

static SmtpSession *make_session(const Sending *sending) {
        g_autofree char *mail = mail_build(sending->alert, sending->recipient, sending->message);

        /* mail_build() has validated both addresses */
        return mail ? smtp_session_new(sending->alert->smtp_from, sending->recipient, mail) : NULL;
}

static bool is_test(const Message *message) {
        const Notice *notice = message ? message->notice : NULL;

        return notice && notice->items && notice->items->len > 0 &&
               ((const NoticeItem *) g_ptr_array_index(notice->items, 0))->is_test;
}

static int smtp_start(Sending *sending) {
        const Alert *alert = sending->alert;
        Smtp *smtp = g_new0(Smtp, 1);

        sending->work = smtp;
        smtp->sending = sending;
        smtp->end_usec = is_test(sending->message) ? now_boottime() + MAIL_TEST_USEC : USEC_INFINITY;
        smtp->session = sending->message ? make_session(sending) : NULL;
        if ((sending->message && !smtp->session) || !text_is_set(alert->smtp_host)) {
                smtp_finish(smtp, ATTEMPT_REFUSED,
                                REASON_OF(FAULT_SETTINGS,
                                                "not sent: invalid mail server, sender or recipient"));
                return 0;
        }

        /* A node that lacks the credential only tries the mail server. */
        if (text_is_set(alert->oauth_url) && !credential_of(alert->oauth_secret))
                smtp_get_token(smtp);
        else
                smtp_queue(smtp);
        return 0;
}

static void smtp_cancel(Sending *sending) {
        Smtp *smtp = TAKE_PTR(sending->work);
        int fd = -1;

        if (!smtp)
                return;
        (void) sd_event_source_disable_unref(smtp->timer);
        (void) sd_event_source_disable_unref(smtp->io);
        if (smtp->is_open)
                fd = fcntl(smtp_connection_fd(smtp->connection), F_DUPFD_CLOEXEC, 3);
        (void) smtp_connection_free(smtp->connection);
        (void) smtp_slot_release(smtp->slot, fd);
        (void) smtp_session_free(smtp->session);
        (void) token_wait_cancel(smtp->token_wait);
        (void) secret_free(smtp->token);
        (void) reason_free(smtp->tls_problem);
        g_free(smtp);
}

const SenderVTable smtp_sender = {
        .start = smtp_start,
        .cancel = smtp_cancel,
};
