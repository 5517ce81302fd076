/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Sends one mail to one recipient. libcurl handles TLS, STARTTLS and authentication; smtp-session.h does the
 * rest. libcurl would block while it waits for the replies to the message and to QUIT. It would also send
 * the final dot of an aborted transfer, and the lease must be checked right before that dot. */

#include <curl/curl.h>
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>

#include "base/limits.h"
#include "model/peer.h"
#include "net/clock.h"
#include "net/curl-loop.h"
#include "senders/context.h"
#include "senders/mail.h"
#include "senders/relay-reply.h"
#include "senders/smtp-session.h"

/* Those that need a password alone. Libcurl prefers Kerberos, which resolves names and asks servers while
 * the loop waits, and fails without a ticket. */
#define MECHANISMS "AUTH=DIGEST-MD5;AUTH=CRAM-MD5;AUTH=NTLM;AUTH=PLAIN;AUTH=LOGIN"

typedef struct Smtp {
        Sending *sending;
        Dial *dial;
        Transfer *transfer;
        sd_event_source *timer;
        usec_t deadline_usec;
        int fd; /* a duplicate of libcurl's, which libcurl closes when it likes */

        SmtpSession *session;
        sd_event_source *io;
        bool verified;     /* the certificate is valid */
        char *tls_error;   /* what is wrong with it */
        bool connected;    /* and authenticated: the session has begun */
        RelayReply *reply; /* the last one before the session */
} Smtp;

static void smtp_finish(Smtp *smtp, SendResult result, const char *answer) {
        sending_finish(smtp->sending, result, 0, answer); /* frees smtp */
}

/* ---- the session, over libcurl's connection ---- */

/* Without a reply, the result depends on whether the whole message was sent. */
static void smtp_lost(Smtp *smtp, const char *text) {
        if (smtp->session && smtp_session_is_complete(smtp->session))
                smtp_finish(smtp, SEND_UNKNOWN, text);
        else
                smtp_finish(smtp, smtp->connected ? SEND_RETRY : SEND_UNREACHED, text);
}

/* 1: all is out, 0: the socket is full, negative: the connection is lost */
static int write_some(Smtp *smtp) {
        for (;;) {
                size_t n, sent = 0;
                const char *bytes = smtp_session_output(smtp->session, &n);

                if (n == 0)
                        return 1;
                if (smtp_session_needs_permission(smtp->session) && !sending_is_allowed(smtp->sending))
                        return -EPERM;
                switch (curl_easy_send(transfer_easy(smtp->transfer), bytes, n, &sent)) {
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

                switch (curl_easy_recv(transfer_easy(smtp->transfer), bytes, sizeof(bytes), &n)) {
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
        (void) curl_easy_send(transfer_easy(smtp->transfer), "QUIT\r\n", 6, &sent);
}

static void smtp_conclude(Smtp *smtp) {
        smtp_quit(smtp);
        smtp_finish(smtp, relay_result(smtp_session_code(smtp->session)), smtp_session_reply(smtp->session));
}

static void smtp_pump(Smtp *smtp) {
        int w, r;

        do {
                w = write_some(smtp);
                if (w == -EPERM)
                        return smtp_finish(smtp, SEND_RETRY, ANSWER_NOT_ALLOWED);
                r = read_some(smtp); /* a reply may be readable even if writing failed */
                if (smtp_session_is_over(smtp->session))
                        return smtp_conclude(smtp);
                if (w < 0 || r < 0)
                        return smtp_lost(smtp, "connection lost before the mail server replied");
        } while (w > 0 && smtp_session_has_output(smtp->session));

        (void) sd_event_source_set_io_events(smtp->io, EPOLLIN | (w == 0 ? EPOLLOUT : 0));
}

static int on_ready(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        smtp_pump(userdata);
        return 0;
}

static int watch(Smtp *smtp) {
        return sd_event_add_io(smtp->sending->context->network->event, &smtp->io, smtp->fd, EPOLLIN,
                        on_ready, smtp);
}

/* ---- connecting and authenticating ---- */

static void smtp_not_connected(Smtp *smtp, CURLcode code, const char *error) {
        g_autofree char *text = transfer_error_text(code, error), *denied = NULL;
        const char *reply = relay_reply_text(smtp->reply);
        unsigned status = relay_reply_code(smtp->reply);

        if (code == CURLE_LOGIN_DENIED && status >= 400) {
                denied = g_strdup_printf("authentication failed: %s", reply);
                return smtp_finish(smtp, status >= 500 ? SEND_NEEDS_EDIT : SEND_RETRY, denied);
        }
        if (smtp->tls_error)
                return smtp_finish(smtp, SEND_UNREACHED, smtp->tls_error);
        if (code == CURLE_USE_SSL_FAILED)
                return smtp_finish(smtp, SEND_UNREACHED,
                                "TLS: the mail server does not offer STARTTLS; check --smtp-port, or send "
                                "unencrypted with --smtp-starttls=false");
        if (status >= 400)
                return smtp_finish(smtp, SEND_RETRY, reply);
        smtp_finish(smtp, SEND_UNREACHED, text);
}

static void on_connected(void *userdata, CURL *easy, CURLcode code, const char *error) {
        Smtp *smtp = userdata;

        if (code != CURLE_OK)
                return smtp_not_connected(smtp, code, error);
        if (alert_smtp_uses_tls(smtp->sending->alert) && !smtp->verified)
                return smtp_finish(smtp, SEND_UNREACHED, "TLS: the certificate was not verified");
        if (!smtp->session) {
                smtp_quit(smtp);
                return smtp_finish(smtp, SEND_DELIVERED, "");
        }
        if (watch(smtp) < 0)
                return smtp_finish(smtp, SEND_UNREACHED, "out of memory");
        smtp->connected = true;
        smtp_pump(smtp);
}

/* libcurl passes on each reply line before acting on it. Verify the certificate at the first line over TLS,
 * before the password is sent. */
static size_t on_reply(char *line, size_t size, size_t n, void *userdata) {
        Smtp *smtp = userdata;
        gnutls_session_t tls = transfer_tls(smtp->transfer);

        if (tls && !smtp->verified) {
                if (authorities_verify(smtp->sending->context->network->authorities, tls,
                                    smtp->sending->alert->smtp_host, &smtp->tls_error) != TRUST_GOOD)
                        return 0;
                smtp->verified = true;
        }
        relay_reply_line(smtp->reply, line, n);
        return n;
}

static void set_options(Smtp *smtp, CURL *easy) {
        const Alert *alert = smtp->sending->alert;
        uint16_t port = (uint16_t) alert_smtp_port(alert);
        g_autofree char *url = g_strdup_printf(strchr(alert->smtp_host, ':') ? "%s://[%s]:%u" : "%s://%s:%u",
                        port == SMTP_PORT_TLS ? "smtps" : "smtp", alert->smtp_host, port);

        (void) curl_easy_setopt(easy, CURLOPT_URL, url);
        (void) curl_easy_setopt(easy, CURLOPT_PROTOCOLS_STR, "smtp,smtps");
        (void) curl_easy_setopt(easy, CURLOPT_USE_SSL,
                        alert->smtp_starttls ? (long) CURLUSESSL_ALL : (long) CURLUSESSL_NONE);
        if (smtp->session && alert->smtp_user && *alert->smtp_user) {
                (void) curl_easy_setopt(easy, CURLOPT_USERNAME, alert->smtp_user);
                (void) curl_easy_setopt(easy, CURLOPT_PASSWORD, alert->smtp_password ?: "");
                (void) curl_easy_setopt(easy, CURLOPT_LOGIN_OPTIONS, MECHANISMS);
        }
        (void) curl_easy_setopt(easy, CURLOPT_HEADERFUNCTION, on_reply);
        (void) curl_easy_setopt(easy, CURLOPT_HEADERDATA, smtp);
}

static int on_expired(sd_event_source *source, uint64_t usec, void *userdata) {
        Smtp *smtp = userdata;
        g_autofree char *limit = usec_to_duration(smtp->sending->context->mail_deadline_usec);
        g_autofree char *text = g_strdup_printf("timeout after %s", limit);

        smtp_lost(smtp, text);
        return 0;
}

static int arm(Smtp *smtp, usec_t at_usec, sd_event_time_handler_t handler) {
        smtp->timer = sd_event_source_disable_unref(smtp->timer);
        return sd_event_add_time(smtp->sending->context->network->event, &smtp->timer, CLOCK_BOOTTIME,
                        at_usec, 10 * USEC_PER_MSEC, handler, smtp);
}

static void smtp_not_dialled(Smtp *smtp, const char *detail) {
        const Alert *alert = smtp->sending->alert;
        g_autofree char *server = address_join(alert->smtp_host, (uint16_t) alert_smtp_port(alert));
        g_autofree char *text = g_strdup_printf("%s (%s)", detail, server);

        smtp_finish(smtp, SEND_UNREACHED, text);
}

static void on_dialled(void *userdata, const DialOutcome *outcome) {
        Smtp *smtp = userdata;
        int r;

        smtp->dial = NULL;
        if (outcome->result != DIAL_CONNECTED)
                return smtp_not_dialled(smtp, outcome->detail);

        smtp->fd = fcntl(*outcome->fd, F_DUPFD_CLOEXEC, 3);
        if (smtp->fd < 0)
                return smtp_finish(smtp, SEND_UNREACHED, "no file descriptors left");
        r = transfer_new(smtp->sending->context->network->curl, outcome->address, TAKE_FD(*outcome->fd),
                        on_connected, smtp, &smtp->transfer);
        if (r >= 0) {
                transfer_connect_only(smtp->transfer);
                set_options(smtp, transfer_easy(smtp->transfer));
                r = transfer_start(smtp->transfer);
        }
        if (r >= 0)
                r = arm(smtp, smtp->deadline_usec, on_expired);
        if (r < 0)
                smtp_finish(smtp, SEND_UNREACHED, "out of memory");
}

static int on_dial_expired(sd_event_source *source, uint64_t usec, void *userdata) {
        Smtp *smtp = userdata;

        dial_expire(smtp->dial, on_dialled);
        return 0;
}

/* ---- the sender ---- */

static SmtpSession *make_session(const Sending *sending) {
        g_autofree char *mail = mail_build(sending->alert, sending->recipient, sending->message);

        /* mail_build() has validated both addresses */
        return mail ? smtp_session_new(sending->alert->smtp_from, sending->recipient, mail) : NULL;
}

static int smtp_start(Sending *sending) {
        const Alert *alert = sending->alert;
        Smtp *smtp = g_new0(Smtp, 1);
        usec_t now = now_boottime();

        sending->work = smtp;
        smtp->sending = sending;
        smtp->fd = -1;
        smtp->reply = relay_reply_new();
        smtp->deadline_usec = now + sending->context->mail_deadline_usec;
        smtp->session = sending->message ? make_session(sending) : NULL;
        if ((sending->message && !smtp->session) || !alert->smtp_host || !*alert->smtp_host) {
                smtp_finish(smtp, SEND_REFUSED, "not sent: invalid mail server, sender or recipient");
                return 0;
        }

        smtp->dial = dial_start(&sending->context->network->dial, alert->smtp_host, alert_smtp_port(alert),
                        now + SERVER_CONNECT_USEC, 0, on_dialled, smtp);
        return arm(smtp, now + SERVER_CONNECT_USEC, on_dial_expired);
}

static void smtp_cancel(Sending *sending) {
        Smtp *smtp = TAKE_PTR(sending->work);

        if (!smtp)
                return;
        (void) sd_event_source_disable_unref(smtp->timer);
        (void) sd_event_source_disable_unref(smtp->io);
        (void) dial_cancel(smtp->dial);
        if (smtp->transfer && !smtp->connected)
                (void) shutdown(smtp->fd, SHUT_RDWR); /* or libcurl says QUIT and waits for the answer */
        (void) transfer_free(smtp->transfer);
        (void) close_fd(smtp->fd);
        (void) smtp_session_free(smtp->session);
        (void) relay_reply_free(smtp->reply);
        g_free(smtp->tls_error);
        g_free(smtp);
}

const SenderVTable smtp_sender = {
        .start = smtp_start,
        .cancel = smtp_cancel,
};
