/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "diagnosis/guard-check.h"

#include <errno.h>
#include <glib.h>
#include <gnutls/gnutls.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>

#include "net/curl-loop.h"
#include "transport/identity.h"

#define TURNS_MAX 200
#define TURN_USEC (5 * USEC_PER_MSEC)

/* ---- libcurl talks to a TLS server over a local socket ---- */

typedef struct Pair {
        sd_event *event;
        Poller *poller;
        CurlLoop *curl;
        Transfer *client;
        bool is_over;
        bool is_connected;

        struct sockaddr_un address;
        int listener;
        int fd;
        gnutls_certificate_credentials_t credentials;
        gnutls_session_t server;
} Pair;

static void pair_done(Pair *pair) {
        if (pair->server)
                gnutls_deinit(pair->server);
        if (pair->credentials)
                gnutls_certificate_free_credentials(pair->credentials);
        (void) close_fd(pair->fd);
        (void) close_fd(pair->listener);
        (void) transfer_free(pair->client);
        (void) curl_loop_free(pair->curl);
        (void) poller_free(pair->poller);
        (void) sd_event_unref(pair->event);
}

static gnutls_datum_t datum_of(char *text) {
        return (gnutls_datum_t){ (uint8_t *) text, (unsigned) strlen(text) };
}

static int start_server(Pair *pair) {
        _cleanup_(new_identity_done) NewIdentity identity = {};
        g_autofree char *error = NULL;
        gnutls_datum_t certificate, key;

        if (identity_generate(KEY_ED25519, "guard", (usec_t) g_get_real_time(), &identity, &error) < 0)
                return -EIO;
        certificate = datum_of(identity.cert_pem);
        key = datum_of(identity.key_pem);
        if (gnutls_certificate_allocate_credentials(&pair->credentials) < 0 ||
                        gnutls_certificate_set_x509_key_mem(
                                        pair->credentials, &certificate, &key, GNUTLS_X509_FMT_PEM) < 0 ||
                        gnutls_init(&pair->server, GNUTLS_SERVER | GNUTLS_NONBLOCK | GNUTLS_NO_SIGNAL) < 0 ||
                        gnutls_priority_set_direct(pair->server, "NORMAL:-VERS-ALL:+VERS-TLS1.2", NULL) <
                                        0 ||
                        gnutls_credentials_set(pair->server, GNUTLS_CRD_CERTIFICATE, pair->credentials) < 0)
                return -EIO;
        return 0;
}

static void on_connected(void *userdata, CURL *easy, CURLcode code, const char *error) {
        Pair *pair = userdata;

        pair->is_over = true;
        pair->is_connected = code == CURLE_OK;
}

static int make_socket(void) {
        return socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
}

/* No socket pair, because libcurl 7.88 calls connect() on any socket. The kernel chooses the name. */
static int start_listening(Pair *pair) {
        socklen_t length = sizeof(pair->address);

        pair->address.sun_family = AF_UNIX;
        pair->listener = make_socket();
        if (pair->listener < 0 ||
                        bind(pair->listener, (struct sockaddr *) &pair->address, sizeof(sa_family_t)) < 0 ||
                        listen(pair->listener, 1) < 0 ||
                        getsockname(pair->listener, (struct sockaddr *) &pair->address, &length) < 0)
                return -errno;
        return 0;
}

static int start_client(Pair *pair) {
        CURL *easy;
        int fd, r;

        r = sd_event_new(&pair->event);
        if (r < 0)
                return r;
        r = poller_new(pair->event, &pair->poller);
        if (r < 0)
                return r;
        r = curl_loop_new(pair->event, pair->poller, &pair->curl);
        if (r < 0)
                return r;
        fd = make_socket();
        if (fd < 0)
                return -errno;
        r = transfer_new(pair->curl, "127.0.0.1", fd, on_connected, pair, &pair->client);
        if (r < 0)
                return r;

        transfer_connect_only(pair->client);
        easy = transfer_easy(pair->client);
        (void) curl_easy_setopt(easy, CURLOPT_URL, "https://127.0.0.1/");
        (void) curl_easy_setopt(easy, CURLOPT_ABSTRACT_UNIX_SOCKET, pair->address.sun_path + 1);
        (void) curl_easy_setopt(easy, CURLOPT_SOCKOPTFUNCTION, NULL); /* the socket is not connected yet */
        return transfer_start(pair->client);
}

static void take_turn(Pair *pair) {
        (void) sd_event_run(pair->event, TURN_USEC);
        if (pair->fd < 0)
                pair->fd = accept4(pair->listener, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);
}

static int shake_hands(Pair *pair) {
        int r = GNUTLS_E_AGAIN;

        for (unsigned i = 0; i < TURNS_MAX && !pair->is_over; i++) {
                take_turn(pair);
                if (pair->fd < 0 || r >= 0 || gnutls_error_is_fatal(r))
                        continue;
                gnutls_transport_set_int(pair->server, pair->fd);
                r = gnutls_handshake(pair->server);
        }
        return pair->is_connected && r >= 0 ? 0 : -ECONNREFUSED;
}

/* The server hangs up at once. */
static const char *check_handshake(void) {
        _cleanup_(pair_done) Pair pair = { .listener = -1, .fd = -1 };

        if (start_listening(&pair) < 0 || start_client(&pair) < 0)
                return "the guard of TLS handshakes could not be tested, because a local connection failed";
        for (unsigned i = 0; i < TURNS_MAX && !pair.is_over; i++) {
                take_turn(&pair);
                (void) shutdown(pair.fd, SHUT_WR);
        }
        if (transfer_tls_fault(pair.client)->in_handshake)
                return NULL;
        return "the guard of TLS handshakes is not in effect, so some working servers count as down";
}

static const char *check_renegotiation(void) {
        _cleanup_(pair_done) Pair pair = { .listener = -1, .fd = -1 };
        char byte;
        size_t n;

        if (start_listening(&pair) < 0 || start_client(&pair) < 0 || start_server(&pair) < 0 ||
                        shake_hands(&pair) < 0 || gnutls_rehandshake(pair.server) < 0)
                return "the guard against TLS renegotiation could not be tested, because a local TLS 1.2 "
                       "handshake failed";

        (void) shutdown(pair.fd, SHUT_WR); /* or libcurl would wait for ever without the guard */
        (void) transfer_receive(pair.client, &byte, 1, &n);
        if (transfer_tls_fault(pair.client)->cause == TLS_RENEGOTIATION)
                return NULL;
        return "the guard against TLS renegotiation is not in effect, so a server can stall this node";
}

/* ---- all of them ---- */

/* The minimal libcurl of Fedora lacks it. */
static const char *check_smtp(void) {
        if (g_strv_contains(curl_version_info(CURLVERSION_NOW)->protocols, "smtps"))
                return NULL;
        return "libcurl has no SMTP, so this node cannot send mail";
}

const char **guard_check(void) {
        const char *results[] = { check_handshake(), check_renegotiation(), check_smtp() };
        const char **problems = g_new0(const char *, G_N_ELEMENTS(results) + 1);

        for (size_t i = 0, n = 0; i < G_N_ELEMENTS(results); i++)
                if (results[i])
                        problems[n++] = results[i];
        return problems;
}
