/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* An https probe gives the same verdict and reason, whichever TLS library libcurl uses. */

#include <fcntl.h>

#include "../net/certs.h"
#include "fixture.h"
#include "net/curl-tls.h"

#define TLS12 "NORMAL:-VERS-ALL:+VERS-TLS1.2"
#define TLS13 "NORMAL:-VERS-ALL:+VERS-TLS1.3"
#define OK "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n"
#define FLOOD 1000

typedef enum Oddity {
        ODD_NOTHING,
        ODD_RAW,    /* replies to the hello with `reply` */
        ODD_PIECES, /* begins a long hello, one byte a record */
        ODD_WRONG_KEY,
        ODD_LONG_CHAIN, /* 40 KiB */
        ODD_EXTENSIONS, /* 1.2.3.4 and 1.2.3.5 */
        ODD_WANTS_CLIENT,
        ODD_COMPARES_HELLOS, /* refuses a second one with reordered extensions, as LibreSSL does */
        ODD_DAMAGED,         /* the rest is after the request */
        ODD_ALERT,
        ODD_HELLO_REQUESTS,
        ODD_KEY_UPDATES,
        ODD_TICKETS,
} Oddity;

typedef struct Case {
        const char *name;
        const char *priority;
        Oddity oddity;
        const char *reply;
        ObservationResult result;
        const char *detail;
        /* where the libraries differ */
        ObservationResult openssl_result;
        const char *openssl_detail;
} Case;

static const Case cases[] = {
        { "no-secure-renegotiation", TLS12 ":%DISABLE_SAFE_RENEGOTIATION:%NO_SESSION_HASH", ODD_NOTHING, OK,
                        OBSERVATION_OK, "" },
        { "cbc", TLS12 ":-CIPHER-ALL:+AES-128-CBC:-MAC-ALL:+SHA256", ODD_NOTHING, OK, OBSERVATION_OK, "" },
        { "only-p256-12", TLS12 ":-GROUP-ALL:+GROUP-SECP256R1:-KX-ALL:+ECDHE-ECDSA", ODD_NOTHING, OK,
                        OBSERVATION_OK, "" },
        { "only-p256-13", TLS13 ":-GROUP-ALL:+GROUP-SECP256R1", ODD_COMPARES_HELLOS, OK, OBSERVATION_OK,
                        "" },
        { "no-goodbye", TLS13, ODD_NOTHING, "HTTP/1.1 200 OK\r\n\r\nall", OBSERVATION_OK, "" },
        { "cut-body", TLS13, ODD_NOTHING, "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\npart",
                        OBSERVATION_FAILED,
                        "incomplete response: the server closed the connection before the end of the body" },
        { "cut-head", TLS12, ODD_NOTHING, "HTTP/1.1 200 OK\r\nServer: x\r\n", OBSERVATION_FAILED,
                        "incomplete response: the server closed the connection before the end of the "
                        "headers" },
        { "no-response", TLS13, ODD_NOTHING, "", OBSERVATION_FAILED,
                        "connection closed without a response" },
        { "hangs-up", TLS13, ODD_RAW, "", OBSERVATION_FAILED,
                        "TLS: connection closed during the handshake" },
        { "not-tls", TLS13, ODD_RAW, "SSH-2.0-OpenSSH_9.2\r\n", OBSERVATION_FAILED,
                        "TLS: the reply is not TLS; the URL may need http://" },
        { "old-version", "NORMAL:-VERS-ALL:+VERS-TLS1.1", ODD_NOTHING, OK, OBSERVATION_FAILED,
                        "TLS: the server supports neither TLS 1.2 nor TLS 1.3*" },
        { "no-common-cipher", TLS12 ":-CIPHER-ALL:+3DES-CBC", ODD_NOTHING, OK, OBSERVATION_FAILED,
                        "TLS: the server has no certificate for this name, or no common cipher (alert: "
                        "handshake failed)" },
        { "wrong-key-12", TLS12, ODD_WRONG_KEY, OK, OBSERVATION_FAILED,
                        "TLS: the server's key does not belong to its certificate" },
        { "wrong-key-13", TLS13, ODD_WRONG_KEY, OK, OBSERVATION_FAILED,
                        "TLS: the server's key does not belong to its certificate" },
        { "wants-client-12", TLS12, ODD_WANTS_CLIENT, OK, OBSERVATION_FAILED,
                        "TLS: the server requires a client certificate (alert: *)" },
        { "wants-client-13", TLS13, ODD_WANTS_CLIENT, OK, OBSERVATION_FAILED,
                        "TLS: the server requires a client certificate (alert: certificate is required)" },
        { "damaged", TLS13, ODD_DAMAGED, OK, OBSERVATION_FAILED, "TLS: data from the server was damaged" },
        { "alert", TLS12, ODD_ALERT, OK, OBSERVATION_FAILED,
                        "TLS: the server ended the session (alert: access was denied)" },
        { "hello-requests", TLS12, ODD_HELLO_REQUESTS, OK, OBSERVATION_ABSTAINED,
                        "TLS: the server asks for renegotiation, which quptime does not support" },
        { "key-updates", TLS13, ODD_KEY_UPDATES, OK, OBSERVATION_FAILED, "TLS: the handshake is too long" },
        { "tickets", TLS13, ODD_TICKETS, OK, OBSERVATION_OK, "", OBSERVATION_FAILED,
                        "TLS: the handshake is too long" },
        { "pieces", TLS13, ODD_PIECES, "", OBSERVATION_FAILED, "TLS: connection closed during the handshake",
                        OBSERVATION_FAILED, "TLS: the handshake is too long" },
        { "long-chain", TLS13, ODD_LONG_CHAIN, OK, OBSERVATION_OK, "", OBSERVATION_ABSTAINED,
                        "TLS: the server's certificates are larger than quptime accepts" },
};

typedef struct Server {
        const Case *how;
        int listener;
        gnutls_certificate_credentials_t credentials;
} Server;

static gnutls_certificate_credentials_t make_credentials(Oddity oddity) {
        gnutls_x509_privkey_t key = make_key(), other = make_key();
        gnutls_x509_crt_t certificate = make_certificate(key, "four.test", time(NULL) + 3600);
        gnutls_certificate_credentials_t credentials;

        for (unsigned i = 0; oddity == ODD_LONG_CHAIN && i < 40; i++) {
                g_autofree char *name = g_strnfill(1000, 'x');

                must(gnutls_x509_crt_set_subject_alt_name(
                                certificate, GNUTLS_SAN_URI, name, 1000, GNUTLS_FSAN_APPEND));
        }
        if (oddity == ODD_EXTENSIONS) {
                must(gnutls_x509_crt_set_extension_by_oid(certificate, "1.2.3.4", "\5\0", 2, 0));
                must(gnutls_x509_crt_set_extension_by_oid(certificate, "1.2.3.5", "\5\0", 2, 0));
        }
        must(gnutls_x509_crt_sign2(certificate, certificate, key, GNUTLS_DIG_SHA256, 0));
        must(gnutls_certificate_allocate_credentials(&credentials));
        gnutls_certificate_set_flags(credentials, GNUTLS_CERTIFICATE_SKIP_KEY_CERT_MATCH);
        must(gnutls_certificate_set_x509_key(
                        credentials, &certificate, 1, oddity == ODD_WRONG_KEY ? other : key));
        gnutls_x509_crt_deinit(certificate);
        gnutls_x509_privkey_deinit(key);
        gnutls_x509_privkey_deinit(other);
        return credentials;
}

static void misbehave(Oddity oddity, gnutls_session_t session, int fd) {
        static const uint8_t damaged[5 + 32] = { 23, 3, 3, 0, 32 };

        if (oddity == ODD_DAMAGED)
                (void) send(fd, damaged, sizeof(damaged), MSG_NOSIGNAL);
        if (oddity == ODD_ALERT)
                (void) gnutls_alert_send(session, GNUTLS_AL_FATAL, GNUTLS_A_ACCESS_DENIED);
        for (int i = 0, r = 0; i < FLOOD && r >= 0; i++)
                if (oddity == ODD_HELLO_REQUESTS)
                        r = gnutls_rehandshake(session);
                else if (oddity == ODD_KEY_UPDATES)
                        r = gnutls_session_key_update(session, 0);
                else if (oddity == ODD_TICKETS)
                        r = gnutls_session_ticket_send(session, 1, 0);
}

static int on_extension(void *userdata, unsigned type, const unsigned char *data, unsigned size) {
        g_string_append_printf(userdata, "%u ", type);
        return 0;
}

static int on_hello(gnutls_session_t session, unsigned type, unsigned when, unsigned is_incoming,
                const gnutls_datum_t *hello) {
        GString *first = gnutls_session_get_ptr(session);
        g_autoptr(GString) order = g_string_new(" ");

        must(gnutls_ext_raw_parse(order, on_extension, hello, GNUTLS_EXT_RAW_FLAG_TLS_CLIENT_HELLO));
        (void) g_string_replace(order, " 21 ", " ", 0); /* padding may come and go */
        if (first->len == 0)
                g_string_assign(first, order->str);
        return g_string_equal(first, order) ? 0 : GNUTLS_E_RECEIVED_ILLEGAL_PARAMETER;
}

static void speak_tls(const Server *server, int fd) {
        g_autoptr(GString) first_hello = g_string_new(NULL);
        gnutls_session_t session;
        gnutls_datum_t ticket_key;
        char request[4096];
        int r;

        must(gnutls_init(&session, GNUTLS_SERVER | GNUTLS_NO_SIGNAL));
        must(gnutls_priority_set_direct(session, server->how->priority, NULL));
        must(gnutls_credentials_set(session, GNUTLS_CRD_CERTIFICATE, server->credentials));
        must(gnutls_session_ticket_key_generate(&ticket_key));
        must(gnutls_session_ticket_enable_server(session, &ticket_key));
        if (server->how->oddity == ODD_WANTS_CLIENT)
                gnutls_certificate_server_set_request(session, GNUTLS_CERT_REQUIRE);
        if (server->how->oddity == ODD_COMPARES_HELLOS) {
                gnutls_session_set_ptr(session, first_hello);
                gnutls_handshake_set_hook_function(
                                session, GNUTLS_HANDSHAKE_CLIENT_HELLO, GNUTLS_HOOK_PRE, on_hello);
        }
        gnutls_transport_set_int(session, fd);
        r = gnutls_handshake(session);
        if (r < 0)
                (void) gnutls_alert_send_appropriate(session, r);
        else if (gnutls_record_recv(session, request, sizeof(request)) > 0) {
                misbehave(server->how->oddity, session, fd);
                if (*server->how->reply)
                        (void) gnutls_record_send(session, server->how->reply, strlen(server->how->reply));
        }
        gnutls_deinit(session);
        gnutls_free(ticket_key.data);
}

static void send_pieces(int fd) {
        static const uint8_t head[] = { 22, 3, 3, 0, 6, 2, 0, 0x40, 0, 3, 3 },
                             piece[] = { 22, 3, 3, 0, 1, 0 };

        (void) send(fd, head, sizeof(head), MSG_NOSIGNAL);
        for (unsigned i = 0; i < FLOOD; i++)
                (void) send(fd, piece, sizeof(piece), MSG_NOSIGNAL);
}

static void *serve(void *userdata) {
        const Server *server = userdata;
        _cleanup_(closep) int fd = accept4(server->listener, NULL, NULL, SOCK_CLOEXEC);
        char bytes[4096];

        if (server->how->oddity == ODD_PIECES)
                send_pieces(fd);
        else if (server->how->oddity != ODD_RAW)
                speak_tls(server, fd);
        else if (recv(fd, bytes, sizeof(bytes), 0) > 0)
                (void) send(fd, server->how->reply, strlen(server->how->reply), MSG_NOSIGNAL);
        (void) shutdown(fd, SHUT_WR);
        while (recv(fd, bytes, sizeof(bytes), 0) > 0) /* or closing would reset the connection */
                ;
        return NULL;
}

/* Consumes the credentials. ca: NULL stands for --insecure. */
static Observation *observe_server(
                const Case *how, gnutls_certificate_credentials_t credentials, CheckKind kind, char *ca) {
        Server server = { how, make_listener(AF_INET, SOCK_STREAM, 1), credentials };
        const char *scheme = kind == CHECK_HTTP ? "https://" : "";
        g_autofree char *target = g_strdup_printf("%s127.0.0.1:%u", scheme, port_of(server.listener));
        Check check = make_check(kind, target);
        Observation *observation;
        GThread *thread;
        Fixture f;

        g_assert_cmpint(fcntl(server.listener, F_SETFL, 0), ==, 0); /* the thread waits there */
        thread = g_thread_new("server", serve, &server);
        fixture_open(&f, NULL);
        check.insecure = !ca;
        check.ca = ca;
        observation = observe(&f, &check);
        fixture_close(&f);
        (void) g_thread_join(thread);
        (void) close_fd(server.listener);
        gnutls_certificate_free_credentials(server.credentials);
        return observation;
}

static void test_case(const void *data) {
        const Case *how = data;
        const bool differs = how->openssl_detail && g_str_has_prefix(curl_tls_library, "OpenSSL");
        _cleanup_(observation_freep) Observation *observation =
                        observe_server(how, make_credentials(how->oddity), CHECK_HTTP, /* ca= */ NULL);

        if (!g_pattern_match_simple(differs ? how->openssl_detail : how->detail, observation->detail))
                g_test_fail_printf("%s", observation->detail);
        else
                g_assert_cmpint(observation->result, ==, differs ? how->openssl_result : how->result);
}

/* The server must ask for a second hello. */
static void test_other_group(void) {
        static const Case how = { "other-group", TLS13 ":-GROUP-ALL:+GROUP-SECP384R1", ODD_COMPARES_HELLOS,
                OK };
        _cleanup_(observation_freep) Observation *observation =
                        observe_server(&how, make_credentials(ODD_NOTHING), CHECK_TLS, /* ca= */ NULL);

        g_assert_cmpint(observation->result, ==, OBSERVATION_OK);
}

/* One byte of the certificate is changed, after the library has loaded it. */
static const struct {
        const char *before; /* the bytes that precede it */
        uint8_t value;
} flaws[] = {
        { "\xa0\3\2\1", 0 }, /* version 1, with extensions */
        { "\6\3\x2a\3", 5 }, /* the extension 1.2.3.5 twice */
};

static gnutls_certificate_credentials_t make_malformed(size_t flaw) {
        gnutls_certificate_credentials_t credentials = make_credentials(ODD_EXTENSIONS);
        const size_t n = strlen(flaws[flaw].before);
        gnutls_datum_t der;
        uint8_t *place;

        must(gnutls_certificate_get_crt_raw(credentials, 0, 0, &der));
        place = memmem(der.data, der.size, flaws[flaw].before, n);
        g_assert_nonnull(place);
        place[n] = flaws[flaw].value;
        return credentials;
}

/* Whether a library reads such a certificate depends on its version. */
static void test_malformed(void) {
        static const Case how = { "malformed", TLS13, ODD_NOTHING, OK };
        g_autoptr(GString) pem = g_string_new(NULL);
        Authority ca = authority_new("Root");

        write_certificate(pem, ca.certificate);
        authority_done(&ca);
        for (size_t i = 0; i < 2 * G_N_ELEMENTS(flaws); i++) {
                const CheckKind kind = i % 2 ? CHECK_HTTP : CHECK_TLS;
                _cleanup_(observation_freep) Observation *verified =
                                observe_server(&how, make_malformed(i / 2), kind, pem->str);
                _cleanup_(observation_freep) Observation *waived =
                                observe_server(&how, make_malformed(i / 2), kind, /* ca= */ NULL);

                g_test_message("%s; with --insecure: %s", verified->detail, waived->detail);
                g_assert_cmpint(verified->result, ==, OBSERVATION_FAILED);
                g_assert_cmpint(waived->result, !=, OBSERVATION_FAILED);
                if (waived->result != OBSERVATION_OK)
                        g_assert_nonnull(strstr(waived->detail, "cannot read the server's certificate"));
        }
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/probes/odd-tls/malformed", test_malformed);
        g_test_add_func("/probes/odd-tls/other-group", test_other_group);
        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *path = g_strconcat("/probes/odd-tls/", cases[i].name, NULL);

                g_test_add_data_func(path, &cases[i], test_case);
        }
        return g_test_run();
}
