/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Completes a TLS handshake, after STARTTLS if the check says so, and verifies the certificate. */

#include <errno.h>
#include <netinet/tcp.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>

#include "base/text.h"
#include "model/peer.h"
#include "net/clock.h"
#include "net/tls-session.h"
#include "probes/context.h"
#include "probes/starttls.h"

/* GnuTLS limits each message, but not the number of records that it comes in. */
#define HANDSHAKE_READ_MAX_BYTES (128 * 1024)
#define HANDSHAKE_WARNINGS_MAX 4

typedef struct TlsProbe {
        Probe *probe;
        char *name; /* that the certificate must be for */
        Dial *dial;
        int fd;
        sd_event_source *io;

        const StarttlsStep *step;
        GString *reply;

        gnutls_certificate_credentials_t credentials;
        gnutls_session_t session;
        usec_t handshake_usec; /* when it began */
        size_t n_read;
        unsigned n_warnings;
} TlsProbe;

/* Frees tls. */
static void tls_finish_as(TlsProbe *tls, ObservationResult result, ReasonKind kind, const char *phase,
                const char *reason) {
        g_autofree char *detail = g_strdup_printf("%s: %s", phase, reason);
        char *sentence = detail + strlen(detail) - strlen(reason);

        if (g_ascii_isupper(sentence[0]) && !g_ascii_isupper(sentence[1]))
                sentence[0] = g_ascii_tolower(sentence[0]);
        if (g_str_has_suffix(sentence, "."))
                sentence[strlen(sentence) - 1] = 0;
        probe_finish_as(tls->probe, result, kind, detail);
}

static void tls_finish(TlsProbe *tls, ObservationResult result, const char *phase, const char *reason) {
        tls_finish_as(tls, result, REASON_OTHER, phase, reason);
}

/* ---- the handshake ---- */

static ssize_t on_pull(gnutls_transport_ptr_t userdata, void *bytes, size_t size) {
        TlsProbe *tls = userdata;
        ssize_t n = tls->n_read > HANDSHAKE_READ_MAX_BYTES ? 0 : recv(tls->fd, bytes, size, 0);

        tls->n_read += (size_t) MAX(n, 0);
        return n;
}

static void handshake_fail(TlsProbe *tls, const TlsFault *fault) {
        const bool may_need_starttls =
                        fault->cause == TLS_NOT_TLS && tls->probe->check->starttls == STARTTLS_NONE;
        const bool is_own_limit = tls_fault_is_own_limit(fault, tls->probe->check->insecure);
        g_autofree char *text = NULL;

        if (fault->cause != TLS_CLOSED && fault->cause != TLS_BROKEN)
                probe_note_rejection(tls->probe);
        if (tls->n_read > HANDSHAKE_READ_MAX_BYTES)
                return tls_finish(tls, OBSERVATION_FAILED, "TLS", "the handshake is too long");
        if (tls->n_warnings > HANDSHAKE_WARNINGS_MAX)
                return tls_finish(tls, OBSERVATION_FAILED, "TLS", "too many warnings");
        text = tls_fault_text(fault);
        probe_finish_with(tls->probe, is_own_limit ? OBSERVATION_ABSTAINED : OBSERVATION_FAILED,
                        &(Reason){ .text = text,
                                        .hint = may_need_starttls ? (char *) "the port may need --starttls"
                                                                  : NULL });
}

static void handshake_continue(TlsProbe *tls) {
        g_autofree char *detail = NULL;
        ObservationResult result;
        TlsFault fault = {};
        TlsPeer peer;
        int r;

        do
                r = tls_session_shake(tls->session, gnutls_handshake, &fault);
        while (r == GNUTLS_E_WARNING_ALERT_RECEIVED && ++tls->n_warnings <= HANDSHAKE_WARNINGS_MAX);
        if (r == GNUTLS_E_AGAIN || r == GNUTLS_E_INTERRUPTED) {
                (void) sd_event_source_set_io_events(
                                tls->io, gnutls_record_get_direction(tls->session) ? EPOLLOUT : EPOLLIN);
                return;
        }
        if (r < 0)
                return handshake_fail(tls, &fault);

        tls->probe->observation->tls = now_boottime() - tls->handshake_usec;
        peer = tls_session_peer(tls->session);
        result = probe_verify(tls->probe, &peer, tls->name, &detail);
        /* Servers log clients that just disconnect. */
        if (tls->step->size > 0)
                (void) gnutls_record_send(tls->session, tls->step->request, tls->step->size);
        (void) gnutls_bye(tls->session, GNUTLS_SHUT_WR);
        probe_finish_as(tls->probe, result,
                        result == OBSERVATION_FAILED ? REASON_BAD_CERTIFICATE : REASON_OTHER, detail);
}

static int make_credentials(TlsProbe *tls) {
        const Check *check = tls->probe->check;
        int r;

        r = gnutls_certificate_allocate_credentials(&tls->credentials);
        if (r < 0 || !text_is_set(check->client_cert) || !text_is_set(check->client_key))
                return r;
        return gnutls_certificate_set_x509_key_mem(tls->credentials, &PEM_DATUM(check->client_cert),
                        &PEM_DATUM(check->client_key), GNUTLS_X509_FMT_PEM);
}

static int make_session(TlsProbe *tls) {
        size_t name_size = strlen(tls->name) - (size_t) g_str_has_suffix(tls->name, ".");
        int r;

        r = gnutls_init(&tls->session, GNUTLS_CLIENT | GNUTLS_NONBLOCK | GNUTLS_NO_SIGNAL |
                                                       GNUTLS_NO_TICKETS | GNUTLS_FORCE_CLIENT_CERT |
                                                       tls_session_flags());
        if (r >= 0)
                r = gnutls_credentials_set(tls->session, GNUTLS_CRD_CERTIFICATE, tls->credentials);
        if (r >= 0 && !g_hostname_is_ip_address(tls->name)) /* RFC 6066 section 3 */
                r = gnutls_server_name_set(tls->session, GNUTLS_NAME_DNS, tls->name, name_size);
        if (r < 0)
                return r;

        gnutls_handshake_set_timeout(tls->session, 0); /* the probe has its own */
        gnutls_transport_set_ptr2(tls->session, tls, GINT_TO_POINTER(tls->fd));
        gnutls_transport_set_pull_function(tls->session, on_pull);
        return 0;
}

static void handshake_begin(TlsProbe *tls) {
        int r;

        r = make_credentials(tls);
        if (r < 0)
                return tls_finish(tls, OBSERVATION_ABSTAINED, "cannot use the client certificate",
                                gnutls_strerror(r));
        r = make_session(tls);
        if (r < 0)
                return tls_finish(tls, OBSERVATION_ABSTAINED, "cannot start TLS", gnutls_strerror(r));

        tls->handshake_usec = now_boottime();
        handshake_continue(tls);
}

/* ---- STARTTLS ---- */

/* All requests together fit into the buffer of a new socket. */
static void step_begin(TlsProbe *tls, const StarttlsStep *step) {
        tls->step = step;
        g_string_truncate(tls->reply, 0);
        if (!step->read)
                handshake_begin(tls);
        else if (step->size > 0 && send(tls->fd, step->request, step->size, MSG_NOSIGNAL) < 0)
                tls_finish(tls, OBSERVATION_FAILED, "STARTTLS", g_strerror(errno));
}

static void step_continue(TlsProbe *tls) {
        char bytes[STARTTLS_REPLY_MAX_BYTES];
        g_autofree char *detail = NULL;
        ssize_t n = recv(tls->fd, bytes, sizeof(bytes), 0);

        if (n < 0 && (errno == EAGAIN || errno == EINTR))
                return;
        if (n <= 0)
                return tls_finish(tls, OBSERVATION_FAILED, "STARTTLS",
                                n < 0 ? g_strerror(errno) : "connection closed");

        g_string_append_len(tls->reply, bytes, n);
        switch (starttls_read(tls->step, tls->reply->str, tls->reply->len, &detail)) {
        case STARTTLS_ACCEPTED:
                return step_begin(tls, tls->step + 1);
        case STARTTLS_REJECTED:
                probe_note_rejection(tls->probe);
                return probe_finish_as(tls->probe, OBSERVATION_FAILED, REASON_WRONG_ANSWER, detail);
        case STARTTLS_INCOMPLETE:
                break;
        }
}

/* ---- the probe ---- */

static int on_ready(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        TlsProbe *tls = userdata;

        /* sd-event polls before each dispatch. One-shot mode stops epoll from returning all ready sockets
         * every time. */
        (void) sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
        if (tls->session)
                handshake_continue(tls);
        else
                step_continue(tls);
        return 0;
}

static void on_dialled(void *userdata, const DialOutcome *outcome) {
        TlsProbe *tls = userdata;
        Probe *probe = tls->probe;
        int r;

        tls->dial = NULL;
        probe_note_dial(probe, outcome);
        if (outcome->result != DIAL_CONNECTED)
                return probe_finish_undialled(probe, outcome);

        tls->fd = TAKE_FD(*outcome->fd);
        /* GnuTLS sends the records of a flight one by one. */
        (void) setsockopt(tls->fd, IPPROTO_TCP, TCP_NODELAY, &(int){ 1 }, sizeof(int));
        r = sd_event_add_io(probe->context->network->event, &tls->io, tls->fd, EPOLLIN, on_ready, tls);
        if (r < 0)
                return tls_finish(tls, OBSERVATION_ABSTAINED, "cannot start TLS", g_strerror(-r));
        (void) sd_event_source_set_enabled(tls->io, SD_EVENT_ONESHOT);
        step_begin(tls, starttls_first_step(probe->check->starttls));
}

static int tls_start(Probe *probe) {
        const Check *check = probe->check;
        g_autofree char *host = NULL;
        TlsProbe *tls;
        uint16_t port;

        if (address_split(check->target, &host, &port) < 0)
                return -EINVAL;

        probe->work = tls = g_new(TlsProbe, 1);
        *tls = (TlsProbe){ .probe = probe, .fd = -EBADF, .reply = g_string_new(NULL) };
        tls->name = g_strdup(text_is_set(check->server_name) ? check->server_name : host);
        tls->dial = probe_dial(probe, host, port, on_dialled, tls);
        return 0;
}

static void tls_expired(Probe *probe) {
        TlsProbe *tls = probe->work;
        g_autofree char *limit = usec_to_duration(probe->timeout);
        g_autofree char *reason = g_strdup_printf("timeout after %s", limit);

        if (tls->dial)
                return dial_expire(tls->dial, on_dialled);
        tls_finish_as(tls, OBSERVATION_FAILED, REASON_TIMEOUT, tls->session ? "TLS" : "STARTTLS", reason);
}

static void tls_cancel(Probe *probe) {
        TlsProbe *tls = TAKE_PTR(probe->work);

        if (!tls)
                return;
        (void) dial_cancel(tls->dial);
        (void) sd_event_source_disable_unref(tls->io);
        g_clear_pointer(&tls->session, gnutls_deinit);
        g_clear_pointer(&tls->credentials, gnutls_certificate_free_credentials);
        (void) close_fd(tls->fd);
        (void) g_string_free(tls->reply, /* free_segment= */ TRUE);
        g_free(tls->name);
        g_free(tls);
}

static unsigned tls_cost(const Check *check) {
        return PROBE_COST_TLS;
}

const ProbeVTable tls_probe = {
        .start = tls_start,
        .expired = tls_expired,
        .cancel = tls_cancel,
        .cost = tls_cost,
};
