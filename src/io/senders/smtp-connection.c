/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "senders/smtp-connection.h"

#include <assert.h>
#include <fcntl.h>
#include <limits.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/limits.h"
#include "base/names.h"
#include "base/text.h"
#include "model/peer.h"
#include "net/clock.h"
#include "net/hosts.h"
#include "net/route.h"
#include "senders/reasons.h"
#include "senders/relay-reply.h"
#include "senders/smtp-offer.h"

/* Those that need a password alone. Libcurl prefers Kerberos, which resolves names and asks servers while
 * the loop waits, and fails without a ticket. */
#define MECHANISMS_USUAL "AUTH=PLAIN;AUTH=LOGIN"
#define MECHANISMS_HASHED "AUTH=DIGEST-MD5;AUTH=CRAM-MD5;AUTH=NTLM;" MECHANISMS_USUAL
/* Microsoft 365 has no OAUTHBEARER. libcurl sends the token after the server's 334, as in Microsoft's
 * example, so the limit on the length of a command does not apply. */
#define MECHANISMS_TOKEN "AUTH=XOAUTH2"

struct SmtpConnection {
        SmtpConnectionOptions options;
        smtp_opened_t opened;
        void *userdata;

        Proxy *proxy;
        Route *route;
        Transfer *transfer;
        sd_event_source *timer; /* of the dial, then of optional STARTTLS */
        int fd;                 /* a duplicate of libcurl's, which libcurl closes when it likes */

        RelayReply *reply; /* the last one */
        SmtpOffer plain;   /* before TLS */
        SmtpOffer secure;
        bool is_greeted;
        bool has_tls;          /* a reply came over TLS */
        Reason *distrust;      /* what is wrong with the certificate */
        bool refuses_starttls; /* although it offered it */
        bool needs_hashed;
        bool is_ready;
};

static bool requires_tls(const SmtpConnection *connection) {
        return alert_smtp_uses_tls(connection->options.alert);
}

static bool awaits_tls(const SmtpConnection *connection) {
        return connection->options.mode != SMTP_MODE_BARE && !connection->has_tls &&
               connection->plain.is_complete && connection->plain.has_starttls;
}

static const SmtpOffer *last_offer(const SmtpConnection *connection) {
        return connection->has_tls ? &connection->secure : &connection->plain;
}

static int arm(SmtpConnection *connection, usec_t usec, sd_event_time_handler_t handler) {
        connection->timer = sd_event_source_disable_unref(connection->timer);
        return sd_event_add_time(connection->options.network->event, &connection->timer, CLOCK_BOOTTIME,
                        now_boottime() + usec, 10 * USEC_PER_MSEC, handler, connection);
}

/* ---- failures ---- */

/* Optional STARTTLS must not stop a mail that the server accepts without it. But if the server offers a
 * login without TLS, the mail would need the password. */
static bool may_go_bare(const SmtpConnection *connection) {
        return !requires_tls(connection) && connection->options.mode != SMTP_MODE_BARE &&
               connection->plain.has_starttls &&
               !(text_is_set(connection->options.alert->smtp_user) && connection->plain.has_auth);
}

static SmtpMode next_mode(const SmtpConnection *connection) {
        if (connection->needs_hashed)
                return SMTP_MODE_HASHED;
        return may_go_bare(connection) ? SMTP_MODE_BARE : SMTP_MODE_USUAL;
}

static void fail(SmtpConnection *connection, AttemptResult result, const Reason *reason) {
        connection->opened(connection->userdata, &(SmtpFailure){ result, reason, next_mode(connection) });
}

/* Gmail and Dovecot reject a token with 334 and JSON in base64. libcurl does not ask for the 535 after
 * it. */
static char *rejection_text(const RelayReply *reply) {
        const char *text = relay_reply_text(reply);
        g_autofree guchar *json = NULL;
        gsize n;

        if (!g_str_has_prefix(text, "334 "))
                return g_strdup(text);
        json = g_base64_decode(text + strlen("334 "), &n);
        return n > 0 && *json == '{' ? g_strndup((const char *) json, n) : g_strdup(text);
}

static void fail_token(SmtpConnection *connection) {
        const SmtpOffer *offer = last_offer(connection);
        const unsigned status = relay_reply_code(connection->reply);
        const bool is_rejected = status >= 500 || status == 334;
        g_autofree char *quote = rejection_text(connection->reply), *text = NULL;
        Reason reason = { REASON_LOGIN_REFUSED, .text = "authentication with the OAuth token failed",
                .quote = quote, .status = status };

        if (!offer->has_xoauth2) {
                text = g_strdup_printf("authentication failed: the mail server does not offer XOAUTH2 "
                                       "(offered: %s)",
                                *offer->mechanisms ? offer->mechanisms : "none");
                return fail(connection, ATTEMPT_UNREACHED,
                                &(Reason){ REASON_LOGIN_REFUSED, .text = text, .field = "oauth_url" });
        }
        if (is_rejected)
                reason.field = "oauth_scope";
        else
                reason.fault = FAULT_SERVICE;
        connection->opened(connection->userdata,
                        &(SmtpFailure){ is_rejected ? ATTEMPT_NEEDS_EDIT : ATTEMPT_RETRY, &reason,
                                        .rejects_token = true });
}

static void fail_login(SmtpConnection *connection) {
        const SmtpOffer *offer = last_offer(connection);
        const SmtpMechanism *mechanism = smtp_offer_mechanism(offer, connection->has_tls);
        const unsigned status = relay_reply_code(connection->reply);
        g_autofree char *text = NULL;
        Reason reason;

        if (!mechanism) {
                text = g_strdup_printf(
                                "authentication failed: the mail server offers no login with a password "
                                "(offered: %s)",
                                *offer->mechanisms ? offer->mechanisms : "none");
                return fail(connection, ATTEMPT_UNREACHED,
                                &(Reason){ REASON_LOGIN_REFUSED, .text = text,
                                                .hint = "see MAIL in quctl(1)" });
        }
        text = g_strdup_printf("%s (mechanism: %s; offered: %s)", relay_reply_text(connection->reply),
                        mechanism->name, offer->mechanisms);
        reason = relay_reason(status, text);
        reason.text = "authentication failed";
        fail(connection,
                        status >= 500   ? ATTEMPT_NEEDS_EDIT
                        : status >= 400 ? ATTEMPT_RETRY
                                        : ATTEMPT_UNREACHED,
                        &reason);
}

static void fail_starttls(SmtpConnection *connection, const char *cause) {
        const bool withholds = connection->options.logs_in && !requires_tls(connection);
        g_autofree char *text = g_strdup_printf("TLS: STARTTLS failed: %s%s", cause,
                        withholds ? "; the password is not sent without TLS" : "");
        const Reason reason = reason_of_failed_transfer(connection->transfer, text);

        fail(connection, ATTEMPT_UNREACHED, &reason);
}

/* A server that expects TLS from the first byte waits for the client, and the client for its greeting. */
static Reason *with_greeting_hint(const SmtpConnection *connection, Reason *reason) {
        if (connection->is_greeted || alert_smtp_is_implicit_tls(connection->options.alert))
                return reason;
        reason->addition = "; the mail server sent no greeting";
        reason->hint = ". If this port expects implicit TLS, use --smtp-implicit-tls";
        reason->field = "smtp_implicit_tls";
        return reason;
}

static void fail_transfer(SmtpConnection *connection, CURLcode code) {
        g_autofree char *text = transfer_error_text(connection->transfer, code);
        g_autofree char *words = transfer_error_words(connection->transfer, code);
        const char *reply = relay_reply_text(connection->reply);
        const Reason replied = relay_reason(relay_reply_code(connection->reply), reply);
        Reason lost = reason_of_failed_transfer(connection->transfer, text);

        if (code == CURLE_LOGIN_DENIED)
                return connection->options.token ? fail_token(connection) : fail_login(connection);
        if (code == CURLE_UNSUPPORTED_PROTOCOL)
                return fail(connection, ATTEMPT_UNREACHED,
                                REASON_OF(FAULT_NODE, "the libcurl of this node has no SMTP"));
        if (connection->distrust)
                return fail(connection, ATTEMPT_UNREACHED, connection->distrust);
        if (awaits_tls(connection))
                return fail_starttls(connection, connection->refuses_starttls ? reply : words);
        if (code == CURLE_USE_SSL_FAILED)
                return fail(connection, ATTEMPT_UNREACHED,
                                &(Reason){ REASON_NO_STARTTLS, .field = "smtp_port",
                                                .text = "TLS: the mail server does not offer STARTTLS",
                                                .hint = "check --smtp-port, or send unencrypted with "
                                                        "--smtp-starttls=false" });
        if (replied.status >= 400)
                return fail(connection, ATTEMPT_RETRY, &replied);
        fail(connection, ATTEMPT_UNREACHED, with_greeting_hint(connection, &lost));
}

/* ---- libcurl's dialogue ---- */

static void on_transferred(void *userdata, CURL *easy, CURLcode code, const char *error) {
        SmtpConnection *connection = userdata;

        connection->timer = sd_event_source_disable_unref(connection->timer);
        if (code != CURLE_OK)
                return fail_transfer(connection, code);
        if (requires_tls(connection) && !connection->has_tls)
                return fail(connection, ATTEMPT_UNREACHED,
                                REASON_OF(FAULT_UNKNOWN, "TLS: the certificate was not verified"));
        connection->is_ready = true;
        connection->opened(connection->userdata, NULL);
}

static int on_starttls_expired(sd_event_source *source, uint64_t usec, void *userdata) {
        SmtpConnection *connection = userdata;
        g_autofree char *limit = usec_to_duration(connection->options.starttls_usec);
        g_autofree char *text = g_strdup_printf("timeout after %s", limit);

        if (awaits_tls(connection))
                fail_starttls(connection, text);
        return 0;
}

static bool is_trusted(SmtpConnection *connection, const TlsPeer *tls) {
        const SmtpConnectionOptions *options = &connection->options;

        if (requires_tls(connection))
                connection->distrust = reason_to_distrust(
                                options->network, options->alert->ca, tls, options->alert->smtp_host);
        return !connection->distrust;
}

/* Returns whether libcurl may act on the offer. */
static bool on_offer(SmtpConnection *connection) {
        const SmtpMechanism *mechanism = smtp_offer_mechanism(last_offer(connection), connection->has_tls);

        if (awaits_tls(connection)) {
                if (may_go_bare(connection)) /* without the timer, the caller's deadline ends the wait */
                        (void) arm(connection, connection->options.starttls_usec, on_starttls_expired);
                return true;
        }
        connection->needs_hashed = connection->options.mode == SMTP_MODE_USUAL &&
                                   connection->options.logs_in && !connection->options.token &&
                                   (connection->has_tls || !requires_tls(connection)) && mechanism &&
                                   mechanism->is_hashed;
        return !connection->needs_hashed;
}

/* Returns 0 to end the connection. */
static size_t on_reply(char *line, size_t size, size_t n, void *userdata) {
        SmtpConnection *connection = userdata;
        const TlsPeer *tls = transfer_tls(connection->transfer);
        SmtpOffer *offer = tls ? &connection->secure : &connection->plain;

        connection->is_greeted = true;
        if (tls && !connection->has_tls) {
                if (!is_trusted(connection, tls))
                        return 0;
                connection->has_tls = true;
        }
        relay_reply_line(connection->reply, line, n);

        /* If STARTTLS is optional, libcurl would log in after a refusal. It sends a password only after the
         * reply 334, so that reply cannot pass here either. */
        if (awaits_tls(connection)) {
                connection->refuses_starttls = n < 3 || memcmp(line, "220", 3) != 0;
                return connection->refuses_starttls ? 0 : n;
        }
        if (offer->is_complete)
                return n;
        smtp_offer_line(offer, line, n);
        return !offer->is_complete || on_offer(connection) ? n : 0;
}

/* libcurl greets with the path. Without one, it cuts the host name at the first dot. */
static char *make_url(const SmtpConnection *connection) {
        const Alert *alert = connection->options.alert;
        const uint16_t port = (uint16_t) alert_smtp_port(alert);
        g_autofree char *server = address_join(alert->smtp_host, port);
        g_autofree char *address = NULL, *full_name = NULL, *name = NULL, *path = NULL;
        Address own = { .length = sizeof(own.in6) };
        char host_name[HOST_NAME_MAX + 1] = "";

        (void) gethostname(host_name, sizeof(host_name));
        if (getsockname(connection->fd, &own.sa, &own.length) >= 0)
                address = address_to_string(&own);
        if (!strchr(host_name, '.')) /* as "hostname --fqdn" finds it */
                full_name = hosts_canonical_name(FILE_HOSTS, host_name);
        name = smtp_client_name(full_name ?: host_name, address ?: "127.0.0.1");
        path = g_uri_escape_string(name, /* reserved_chars_allowed= */ NULL, /* allow_utf8= */ FALSE);
        return g_strdup_printf(
                        "%s://%s/%s", alert_smtp_is_implicit_tls(alert) ? "smtps" : "smtp", server, path);
}

static void set_options(SmtpConnection *connection, CURL *easy) {
        const SmtpConnectionOptions *options = &connection->options;
        g_autofree char *url = make_url(connection);

        (void) curl_easy_setopt(easy, CURLOPT_URL, url);
        (void) curl_easy_setopt(easy, CURLOPT_PROTOCOLS_STR, "smtp,smtps");
        (void) curl_easy_setopt(easy, CURLOPT_HEADERFUNCTION, on_reply);
        (void) curl_easy_setopt(easy, CURLOPT_HEADERDATA, connection);
        if (options->mode == SMTP_MODE_BARE)
                return;

        (void) curl_easy_setopt(easy, CURLOPT_USE_SSL,
                        requires_tls(connection) ? (long) CURLUSESSL_ALL : (long) CURLUSESSL_TRY);
        if (!options->logs_in)
                return;
        (void) curl_easy_setopt(easy, CURLOPT_USERNAME, options->alert->smtp_user);
        if (options->token) {
                (void) curl_easy_setopt(easy, CURLOPT_XOAUTH2_BEARER, options->token);
                (void) curl_easy_setopt(easy, CURLOPT_LOGIN_OPTIONS, MECHANISMS_TOKEN);
                return;
        }
        (void) curl_easy_setopt(easy, CURLOPT_PASSWORD, options->alert->smtp_password ?: "");
        (void) curl_easy_setopt(easy, CURLOPT_LOGIN_OPTIONS,
                        options->mode == SMTP_MODE_HASHED ? MECHANISMS_HASHED : MECHANISMS_USUAL);
}

/* ---- dialling ---- */

static void fail_dial(SmtpConnection *connection, const DialOutcome *outcome, bool is_silent) {
        const Alert *alert = connection->options.alert;
        g_autofree char *server = address_join(alert->smtp_host, (uint16_t) alert_smtp_port(alert));
        _cleanup_(reason_freep) Reason *reason = reason_of_failed_dial(outcome);
        g_autofree char *before = reason->addition;

        reason->addition = g_strdup_printf("%s (%s)", before ?: "", server);
        connection->route = NULL;
        connection->opened(connection->userdata,
                        &(SmtpFailure){ ATTEMPT_UNREACHED, reason, .is_silent = is_silent });
}

static void on_dialled(void *userdata, const DialOutcome *outcome) {
        SmtpConnection *connection = userdata;
        int r;

        if (outcome->result != DIAL_CONNECTED)
                return fail_dial(connection, outcome, /* is_silent= */ false);

        connection->route = NULL;
        connection->timer = sd_event_source_disable_unref(connection->timer);
        connection->fd = fcntl(*outcome->fd, F_DUPFD_CLOEXEC, 3);
        if (connection->fd < 0)
                return fail(connection, ATTEMPT_UNREACHED,
                                REASON_OF(FAULT_NODE, "no file descriptors left"));
        r = transfer_new(connection->options.network->curl, outcome->address, TAKE_FD(*outcome->fd),
                        on_transferred, connection, &connection->transfer);
        if (r >= 0) {
                transfer_connect_only(connection->transfer);
                set_options(connection, transfer_easy(connection->transfer));
                r = transfer_start(connection->transfer);
        }
        if (r < 0)
                fail(connection, ATTEMPT_UNREACHED,
                                REASON_OF(FAULT_NODE, "this node has no memory left for a connection"));
}

static void on_not_dialled(void *userdata, const DialOutcome *outcome) {
        fail_dial(userdata, outcome, /* is_silent= */ true);
}

static int on_dial_expired(sd_event_source *source, uint64_t usec, void *userdata) {
        SmtpConnection *connection = userdata;

        route_expire(connection->route, on_not_dialled);
        return 0;
}

/* ---- lifecycle ---- */

int smtp_connection_new(const SmtpConnectionOptions *options, smtp_opened_t opened, void *userdata,
                SmtpConnection **ret) {
        _cleanup_(smtp_connection_freep) SmtpConnection *connection = NULL;
        int r;

        assert(options);
        assert(opened);
        assert(ret);

        connection = g_new0(SmtpConnection, 1);
        connection->options = *options;
        connection->opened = opened;
        connection->userdata = userdata;
        connection->fd = -1;
        connection->reply = relay_reply_new();
        if (proxy_is_set(options->alert->proxy) &&
                        proxy_new(options->alert->proxy, &connection->proxy, &(const char *){ NULL }) < 0)
                return -EINVAL;
        connection->route =
                        route_start(&(RouteOptions){ .network = options->network,
                                                    .dial = options->network->dial,
                                                    .proxy = connection->proxy,
                                                    .deadline_usec = now_boottime() + SERVER_CONNECT_USEC },
                                        options->alert->smtp_host,
                                        (uint16_t) alert_smtp_port(options->alert), on_dialled, connection);
        r = arm(connection, SERVER_CONNECT_USEC, on_dial_expired);
        if (r < 0)
                return r;

        *ret = TAKE_PTR(connection);
        return 0;
}

SmtpConnection *smtp_connection_free(SmtpConnection *connection) {
        if (!connection)
                return NULL;

        (void) sd_event_source_disable_unref(connection->timer);
        (void) route_cancel(connection->route);
        (void) proxy_free(connection->proxy);
        if (connection->transfer &&
                        !connection->is_ready) /* or libcurl says QUIT and waits for the answer */
                (void) shutdown(connection->fd, SHUT_RDWR);
        (void) transfer_free(connection->transfer);
        (void) close_fd(connection->fd);
        (void) relay_reply_free(connection->reply);
        (void) reason_free(connection->distrust);
        g_free(connection);
        return NULL;
}

void smtp_connection_expire(SmtpConnection *connection, const char *timeout) {
        assert(connection);
        assert(!connection->is_ready);

        if (connection->route)
                return route_expire(connection->route, on_not_dialled);
        if (awaits_tls(connection))
                return fail_starttls(connection, timeout);
        connection->opened(connection->userdata,
                        &(SmtpFailure){ ATTEMPT_UNREACHED,
                                        with_greeting_hint(connection, REASON_OF_TIMEOUT(timeout)),
                                        .is_silent = !connection->is_greeted });
}

CURL *smtp_connection_easy(const SmtpConnection *connection) {
        assert(connection);
        return transfer_easy(connection->transfer);
}

int smtp_connection_fd(const SmtpConnection *connection) {
        assert(connection);
        return connection->fd;
}
