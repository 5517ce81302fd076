/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Completes a TLS handshake, after STARTTLS if the check says so, and verifies the certificate.
 *
 * In TLS 1.3, the client's certificate is in the last flight of the handshake, so a server can reject it
 * only afterwards (RFC 8446 section 4.4.2.4). So a probe that has one waits briefly for an alert. */

#include <errno.h>
#include <sys/epoll.h>
#include <sys/socket.h>

#include "base/text.h"
#include "net/clock.h"
#include "probes/context.h"
#include "probes/starttls.h"
#include "probes/target-dial.h"
#include "probes/tls-client.h"

#define REJECTION_WAIT_USEC USEC_PER_SEC

typedef struct TlsProbe {
        Probe *probe;
        char *name; /* that the certificate must be for */
        TargetDial *dial;
        int fd;
        sd_event_source *io;

        const StarttlsStep *step;
        GString *reply;

        TlsClient client;
        sd_event_source *rejection_timer;
} TlsProbe;

/* ---- after the handshake ---- */

/* Servers log clients that just disconnect. */
static void say_goodbye(TlsProbe *tls) {
        if (tls->step->size > 0)
                (void) gnutls_record_send(tls->client.session, tls->step->request, tls->step->size);
        (void) gnutls_bye(tls->client.session, GNUTLS_SHUT_WR);
}

static void tls_pass(TlsProbe *tls) {
        say_goodbye(tls);
        probe_finish(tls->probe, OBSERVATION_OK, "");
}

static int on_no_rejection(sd_event_source *source, uint64_t usec, void *userdata) {
        tls_pass(userdata);
        return 0;
}

/* The goodbye must wait too. If it met a closed socket, GnuTLS would no longer read the alert. */
static void rejection_await(TlsProbe *tls) {
        tls->probe->answered_usec = now_boottime();
        (void) sd_event_source_set_io_events(tls->io, EPOLLIN);
        /* without the timer, the probe's timeout ends the wait */
        (void) sd_event_add_time_relative(tls->probe->context->network->event, &tls->rejection_timer,
                        CLOCK_BOOTTIME, REJECTION_WAIT_USEC, 10 * USEC_PER_MSEC, on_no_rejection, tls);
}

/* A server that has accepted the certificate may greet, or say goodbye. Most others send an alert, but
 * Node.js only drops the connection. */
static void rejection_continue(TlsProbe *tls) {
        char byte;
        const ssize_t n = gnutls_record_recv(tls->client.session, &byte, sizeof(byte));
        TlsFault fault;

        if (n == GNUTLS_E_AGAIN || n == GNUTLS_E_INTERRUPTED)
                return;
        if (n >= 0 || !gnutls_error_is_fatal((int) n))
                return tls_pass(tls);
        fault = tls_session_fault(tls->client.session, (int) n, /* in_handshake= */ false);
        tls_client_fail(&tls->client, &fault, /* hint= */ NULL);
}

/* ---- the handshake ---- */

static void handshake_fail(TlsProbe *tls, const TlsFault *fault) {
        const bool may_need_starttls =
                        fault->cause == TLS_NOT_TLS && tls->probe->check->starttls == STARTTLS_NONE;

        tls_client_fail(&tls->client, fault, may_need_starttls ? "the port may need --starttls" : NULL);
}

static void handshake_continue(TlsProbe *tls) {
        g_autofree char *detail = NULL;
        ObservationResult result;
        TlsFault fault = {};
        TlsPeer peer;
        int r;

        r = tls_client_shake(&tls->client, tls->io, &fault);
        if (r == 0)
                return;
        if (r < 0)
                return handshake_fail(tls, &fault);

        peer = tls_session_peer(tls->client.session);
        result = probe_verify(tls->probe, &peer, tls->name, &detail);
        if (result == OBSERVATION_OK && peer.is_tls13 && text_is_set(tls->probe->check->client_cert) &&
                        gnutls_certificate_client_get_request_status(tls->client.session))
                return rejection_await(tls);
        say_goodbye(tls);
        probe_finish_as(tls->probe, result,
                        result == OBSERVATION_FAILED ? REASON_BAD_CERTIFICATE : REASON_OTHER, detail);
}

static void handshake_begin(TlsProbe *tls) {
        if (tls_client_open(&tls->client, tls->probe, tls->fd, tls->name))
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
                probe_finish_in_phase(tls->probe, OBSERVATION_FAILED, "STARTTLS", g_strerror(errno));
}

static void step_continue(TlsProbe *tls) {
        char bytes[STARTTLS_REPLY_MAX_BYTES];
        g_autofree char *detail = NULL;
        ssize_t n = recv(tls->fd, bytes, sizeof(bytes), 0);

        if (n < 0 && (errno == EAGAIN || errno == EINTR))
                return;
        if (n <= 0)
                return probe_finish_in_phase(tls->probe, OBSERVATION_FAILED, "STARTTLS",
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
        if (tls->probe->answered_usec > 0)
                rejection_continue(tls);
        else if (tls->client.session)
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
        r = sd_event_add_io(probe->context->network->event, &tls->io, tls->fd, EPOLLIN, on_ready, tls);
        if (r < 0)
                return probe_finish_in_phase(
                                probe, OBSERVATION_ABSTAINED, "cannot start TLS", g_strerror(-r));
        (void) sd_event_source_set_enabled(tls->io, SD_EVENT_ONESHOT);
        step_begin(tls, starttls_first_step(probe->check->starttls));
}

static int tls_start(Probe *probe) {
        const Check *check = probe->check;
        g_autofree char *host = NULL;
        TlsProbe *tls;
        uint16_t port;

        if (!probe_split_target(probe, &host, &port))
                return 0;

        probe->work = tls = g_new(TlsProbe, 1);
        *tls = (TlsProbe){ .probe = probe, .fd = -EBADF, .reply = g_string_new(NULL) };
        tls->name = g_strdup(text_is_set(check->server_name) ? check->server_name : host);
        return target_dial_start(probe, host, port, on_dialled, tls, &tls->dial);
}

static void tls_expired(Probe *probe) {
        TlsProbe *tls = probe->work;
        g_autofree char *limit = usec_to_duration(probe->timeout);
        g_autofree char *detail = g_strdup_printf(
                        "%s: timeout after %s", tls->client.session ? "TLS" : "STARTTLS", limit);

        if (tls->dial)
                return target_dial_expire(tls->dial);
        if (probe->answered_usec > 0)
                return tls_pass(tls);
        probe_finish_as(probe, OBSERVATION_FAILED, REASON_TIMEOUT, detail);
}

static void tls_cancel(Probe *probe) {
        TlsProbe *tls = TAKE_PTR(probe->work);

        if (!tls)
                return;
        (void) target_dial_cancel(tls->dial);
        (void) sd_event_source_disable_unref(tls->io);
        (void) sd_event_source_disable_unref(tls->rejection_timer);
        tls_client_done(&tls->client);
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
