/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/tls-client.h"

#include <errno.h>
#include <netinet/tcp.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>

#include "base/text.h"
#include "net/clock.h"
#include "probes/context.h"

/* GnuTLS limits each message, but not the number of records that it comes in. */
#define READ_MAX_BYTES ((size_t) 128 * 1024)
#define HANDSHAKE_WARNINGS_MAX 4

static ssize_t on_pull(gnutls_transport_ptr_t userdata, void *bytes, size_t size) {
        TlsClient *client = userdata;
        ssize_t n = client->n_read > READ_MAX_BYTES ? 0 : recv(client->fd, bytes, size, 0);

        client->n_read += (size_t) MAX(n, 0);
        return n;
}

static int make_credentials(TlsClient *client) {
        const Check *check = client->probe->check;
        int r;

        r = gnutls_certificate_allocate_credentials(&client->credentials);
        if (r < 0 || !text_is_set(check->client_cert) || !text_is_set(check->client_key))
                return r;
        return gnutls_certificate_set_x509_key_mem(client->credentials, &PEM_DATUM(check->client_cert),
                        &PEM_DATUM(check->client_key), GNUTLS_X509_FMT_PEM);
}

static int make_session(TlsClient *client, const char *name) {
        size_t name_size = strlen(name) - (size_t) g_str_has_suffix(name, ".");
        int r;

        r = gnutls_init(&client->session, GNUTLS_CLIENT | GNUTLS_NONBLOCK | GNUTLS_NO_SIGNAL |
                                                          GNUTLS_NO_TICKETS | GNUTLS_FORCE_CLIENT_CERT |
                                                          tls_session_flags());
        if (r >= 0)
                r = gnutls_credentials_set(client->session, GNUTLS_CRD_CERTIFICATE, client->credentials);
        if (r >= 0 && !g_hostname_is_ip_address(name)) /* RFC 6066 section 3 */
                r = gnutls_server_name_set(client->session, GNUTLS_NAME_DNS, name, name_size);
        if (r < 0)
                return r;

        gnutls_handshake_set_timeout(client->session, 0); /* the probe has its own */
        /* NOLINTNEXTLINE(performance-no-int-to-ptr): GnuTLS sends to a descriptor that it gets this way */
        gnutls_transport_set_ptr2(client->session, client, GINT_TO_POINTER(client->fd));
        gnutls_transport_set_pull_function(client->session, on_pull);
        return 0;
}

bool tls_client_open(TlsClient *client, Probe *probe, int fd, const char *name) {
        int r;

        *client = (TlsClient){ .probe = probe, .fd = fd };
        r = make_credentials(client);
        if (r < 0) {
                probe_finish_in_phase(probe, OBSERVATION_ABSTAINED, "cannot use the client certificate",
                                gnutls_strerror(r));
                return false;
        }
        r = make_session(client, name);
        if (r < 0) {
                probe_finish_in_phase(probe, OBSERVATION_ABSTAINED, "cannot start TLS", gnutls_strerror(r));
                return false;
        }

        /* GnuTLS sends the records of a flight one by one. */
        (void) setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int){ 1 }, sizeof(int));
        client->began_usec = now_boottime();
        return true;
}

void tls_client_done(TlsClient *client) {
        g_clear_pointer(&client->session, gnutls_deinit);
        g_clear_pointer(&client->credentials, gnutls_certificate_free_credentials);
}

int tls_client_shake(TlsClient *client, sd_event_source *io, TlsFault *reterr_fault) {
        int r;

        do
                r = tls_session_shake(client->session, gnutls_handshake, reterr_fault);
        while (r == GNUTLS_E_WARNING_ALERT_RECEIVED && ++client->n_warnings <= HANDSHAKE_WARNINGS_MAX);
        if (r == GNUTLS_E_AGAIN || r == GNUTLS_E_INTERRUPTED) {
                (void) sd_event_source_set_io_events(
                                io, gnutls_record_get_direction(client->session) ? EPOLLOUT : EPOLLIN);
                return 0;
        }
        if (r < 0)
                return -EPROTO;

        client->probe->observation->tls = now_boottime() - client->began_usec;
        return 1;
}

void tls_client_fail(TlsClient *client, const TlsFault *fault, const char *hint) {
        Probe *probe = client->probe;
        const bool is_own_limit = tls_fault_is_own_limit(fault, probe->check->insecure);
        g_autofree char *text = NULL;

        if (fault->cause != TLS_CLOSED && fault->cause != TLS_BROKEN)
                probe_note_rejection(probe);
        if (client->n_read > READ_MAX_BYTES)
                return probe_finish(probe, OBSERVATION_FAILED, "TLS: the handshake is too long");
        if (client->n_warnings > HANDSHAKE_WARNINGS_MAX)
                return probe_finish(probe, OBSERVATION_FAILED, "TLS: too many warnings");
        text = tls_fault_text(fault);
        probe_finish_with(probe, is_own_limit ? OBSERVATION_ABSTAINED : OBSERVATION_FAILED,
                        &(Reason){ .text = text, .hint = (char *) hint });
}
