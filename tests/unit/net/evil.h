/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A TLS server whose handshake costs the client as much processor time as possible. It has a thread of its
 * own, and answers each request with status 200 if a client gets that far. */

#include <fcntl.h>
#include <inttypes.h>

#include "costly-key.h"
#include "support.h"

#define EVIL_COST_MAX (500 * USEC_PER_MSEC) /* of a handshake; those below cost seconds without limits */

typedef struct Evil {
        const char *name;
        const char *priority;
        CostlyKey key;
        const char *pem;       /* an ordinary key with its certificate, instead of that one */
        bool asks_again;       /* for another handshake, in which it never answers */
        bool is_mail;          /* TLS begins after STARTTLS */
        unsigned n_handshakes; /* that clients began */
        unsigned n_waiting;    /* clients that waited in the other handshake */

        gnutls_certificate_credentials_t credentials;
        int fd;
        unsigned port;
        GThread *thread;
        usec_t begin_usec;
} Evil;

static const Evil evil_servers[] = {
        { .name = "signature of TLS 1.3",
                        .priority = "NORMAL:-VERS-ALL:+VERS-TLS1.3",
                        .key.rsa_bits = 32768 },
        { .name = "signature of TLS 1.2",
                        .priority = "NORMAL:-VERS-ALL:+VERS-TLS1.2",
                        .key.rsa_bits = 32768 },
        { .name = "key exchange by RSA",
                        .priority = "NORMAL:-VERS-ALL:+VERS-TLS1.2:-KX-ALL:+RSA",
                        .key.rsa_bits = 32768 },
        { .name = "exponent", .priority = "NORMAL", .key.rsa_bits = 16384 },
        { .name = "purposes in TLS 1.3",
                        .priority = "NORMAL:-VERS-ALL:+VERS-TLS1.3",
                        .key.n_purposes = 10000 },
        { .name = "purposes in TLS 1.2",
                        .priority = "NORMAL:-VERS-ALL:+VERS-TLS1.2",
                        .key.n_purposes = 10000 },
        { .name = "more purposes", .priority = "NORMAL", .key.n_purposes = 40000 },
        { .name = "another handshake", .priority = "NORMAL:-VERS-ALL:+VERS-TLS1.2", .asks_again = true },
};

static inline usec_t evil_cost(void) {
        struct timespec t;

        g_assert_cmpint(clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &t), ==, 0);
        return (usec_t) t.tv_sec * USEC_PER_SEC + (usec_t) t.tv_nsec / 1000;
}

/* ---- its thread ---- */

static inline void evil_offer_starttls(int fd) {
        static const char *const lines[] = { "220 x\r\n", "250-x\r\n250 STARTTLS\r\n", "220 go\r\n" };
        char command[256];

        for (size_t i = 0; i < G_N_ELEMENTS(lines); i++) {
                (void) !write(fd, lines[i], strlen(lines[i]));
                if (i + 1 < G_N_ELEMENTS(lines) && read(fd, command, sizeof(command)) <= 0)
                        return;
        }
}

static inline void evil_ask_again(Evil *evil, gnutls_session_t session, int fd) {
        const struct timeval patience = { .tv_sec = 5 };
        char bytes[1024];
        ssize_t n;

        g_assert_cmpint(setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof(patience)), ==, 0);
        must(gnutls_rehandshake(session));
        do
                n = read(fd, bytes, sizeof(bytes));
        while (n > 0);
        if (n < 0 && errno == EAGAIN)
                g_atomic_int_inc(&evil->n_waiting);
}

static inline void evil_serve(Evil *evil, int fd) {
        static const char answer[] = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";
        gnutls_session_t session;
        char request[1024];
        int r;

        if (evil->is_mail)
                evil_offer_starttls(fd);
        must(gnutls_init(&session, GNUTLS_SERVER | GNUTLS_NO_SIGNAL));
        must(gnutls_priority_set_direct(session, evil->priority, NULL));
        must(gnutls_credentials_set(session, GNUTLS_CRD_CERTIFICATE, evil->credentials));
        gnutls_handshake_set_max_packet_length(session, 1024 * 1024);
        gnutls_transport_set_int(session, fd);
        g_atomic_int_inc(&evil->n_handshakes);
        do
                r = gnutls_handshake(session);
        while (r < 0 && !gnutls_error_is_fatal(r));
        if (r >= 0 && evil->asks_again)
                evil_ask_again(evil, session, fd);
        else if (r >= 0 && gnutls_record_recv(session, request, sizeof(request)) > 0)
                (void) gnutls_record_send(session, answer, strlen(answer));
        gnutls_deinit(session);
}

static inline void *evil_run(void *userdata) {
        Evil *evil = userdata;
        int fd;

        while ((fd = accept4(evil->fd, NULL, NULL, SOCK_CLOEXEC)) >= 0) {
                evil_serve(evil, fd);
                (void) close_fd(fd);
        }
        return NULL;
}

static inline gnutls_certificate_credentials_t pem_credentials(const char *path) {
        gnutls_certificate_credentials_t credentials;

        must(gnutls_certificate_allocate_credentials(&credentials));
        must(gnutls_certificate_set_x509_key_file(credentials, path, path, GNUTLS_X509_FMT_PEM));
        return credentials;
}

static inline void evil_start(Evil *evil, const Evil *kind, bool is_mail) {
        *evil = *kind;
        evil->is_mail = is_mail;
        evil->credentials = evil->pem ? pem_credentials(evil->pem) : costly_credentials(&evil->key);
        evil->fd = make_listener(AF_INET, SOCK_STREAM, 16);
        g_assert_cmpint(fcntl(evil->fd, F_SETFL, 0), ==, 0); /* its thread waits there */
        evil->port = port_of(evil->fd);
        evil->thread = g_thread_new("evil", evil_run, evil);
        evil->begin_usec = evil_cost();
}

/* After a client has been there: it came as far as the handshake, and left cheaply. */
static inline void evil_stop(Evil *evil) {
        usec_t cost = evil_cost() - evil->begin_usec;

        g_test_message("%s: %" PRIu64 " ms", evil->name, cost / USEC_PER_MSEC);
        g_assert_cmpuint(g_atomic_int_get(&evil->n_handshakes), >, 0);
        g_assert_cmpuint(cost, <, EVIL_COST_MAX);
        (void) shutdown(evil->fd, SHUT_RDWR);
        (void) g_thread_join(evil->thread);
        g_assert_cmpuint(evil->n_waiting, ==, 0);
        (void) close_fd(evil->fd);
        gnutls_certificate_free_credentials(evil->credentials);
}
