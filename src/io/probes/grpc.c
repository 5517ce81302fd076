/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Makes gRPC's health call on a new connection. probes/grpc-call.h speaks HTTP/2, and probes/grpc-health.h
 * judges the answer. */

#include <errno.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>

#include "base/text.h"
#include "model/kinds.h"
#include "net/clock.h"
#include "probes/context.h"
#include "probes/expectations.h"
#include "probes/grpc-call.h"
#include "probes/grpc-secrets.h"
#include "probes/probe-request.h"
#include "probes/target-dial.h"
#include "probes/tls-client.h"

constexpr size_t TLS_RECORD_MAX_BYTES = 16384;

typedef struct Grpc {
        Probe *probe;
        char *server; /* the host of the target; the URL has the server name instead, if there is one */
        HttpUrl *url;
        ProbeRequest *request;
        bool is_repeated;

        TargetDial *dial;
        int fd;
        sd_event_source *io;
        TlsClient tls;
        bool withholds_secrets;

        GrpcCall *call; /* NULL before the end of the handshake */
        GString *output;
        usec_t asked_usec;
} Grpc;

static void grpc_connect(Grpc *grpc);

static void grpc_disconnect(Grpc *grpc) {
        grpc->call = grpc_call_free(grpc->call);
        explicit_bzero(grpc->output->str, grpc->output->allocated_len);
        g_string_truncate(grpc->output, 0);
        grpc->io = sd_event_source_disable_unref(grpc->io);
        tls_client_done(&grpc->tls);
        grpc->fd = close_fd(grpc->fd);
}

/* ---- the vote; each of these functions frees grpc ---- */

static void finish_by_answer(Grpc *grpc) {
        Probe *probe = grpc->probe;
        const GrpcAnswer *answer = grpc_call_answer(grpc->call);
        _cleanup_(reason_freep) Reason *reason = nullptr;
        const ObservationResult result =
                        grpc_answer_judge(answer, expectations_may_quote(probe->check), &reason);

        if (grpc->tls.session) /* servers log clients that just disconnect */
                (void) gnutls_bye(grpc->tls.session, GNUTLS_SHUT_WR);
        probe->is_answer = true;
        probe->spares_target = grpc_answer_asks_for_pause(answer);
        if (grpc->withholds_secrets && grpc_answer_may_need_secrets(answer))
                probe_finish_with(probe, OBSERVATION_ABSTAINED, &grpc_secrets_withheld);
        else if (reason)
                probe_finish_with(probe, result, reason);
        else
                probe_finish(probe, result, grpc->withholds_secrets ? grpc_secrets_withheld.text : "");
}

/* A port for TLS may close a plain connection without a word. But so does a proxy whose backend is dead, and
 * its DOWN must not advise a change of the check. So only a trial guesses. */
static const char *hint_of_broken_call(const Grpc *grpc) {
        if (grpc->url->tls)
                return nullptr;
        if (grpc_call_meets_tls(grpc->call))
                return "the port needs TLS, so use --tls";
        if (grpc->probe->is_trial && !grpc_call_has_heard(grpc->call))
                return "a proxy may have no backend, or the port may need TLS";
        return nullptr;
}

static void finish_by_broken_call(Grpc *grpc) {
        g_autofree char *text = grpc_call_problem(grpc->call);

        probe_finish_with(grpc->probe, OBSERVATION_FAILED,
                        &(Reason){ .text = text, .hint = (char *) hint_of_broken_call(grpc) });
}

static void finish_unable(Grpc *grpc, int error) {
        g_autofree char *text = dial_error_text(-error);

        probe_finish(grpc->probe, OBSERVATION_ABSTAINED, text);
}

static void time_out(Grpc *grpc) {
        const bool is_in_handshake = grpc->tls.session && !grpc->call;
        g_autofree char *limit = usec_to_duration(grpc->probe->timeout);
        g_autofree char *text = g_strdup_printf(
                        "timeout after %s%s", limit, is_in_handshake ? " in the TLS handshake" : "");

        probe_finish_as(grpc->probe, OBSERVATION_FAILED, REASON_TIMEOUT, text);
}

/* ---- the call ---- */

static bool must_wait(ssize_t n) {
        return n == GNUTLS_E_AGAIN || n == GNUTLS_E_INTERRUPTED || n == GNUTLS_E_WARNING_ALERT_RECEIVED;
}

/* Returns an error of GnuTLS. Without TLS, a reset counts as the end, as it does in probes/dialogue.c. */
static int receive_all(Grpc *grpc) {
        while (grpc_call_state(grpc->call) == GRPC_CALL_OPEN) {
                uint8_t bytes[TLS_RECORD_MAX_BYTES];
                const ssize_t n = grpc->tls.session ? gnutls_record_recv(
                                                                      grpc->tls.session, bytes, sizeof bytes)
                                                    : recv(grpc->fd, bytes, sizeof bytes, 0);

                if (n < 0 && grpc->tls.session)
                        return must_wait(n) ? 0 : (int) n;
                if (n < 0 && (errno == EAGAIN || errno == EINTR))
                        return 0;
                if (n > 0)
                        grpc_call_read(grpc->call, bytes, (size_t) n);
                else
                        grpc_call_note_closed(grpc->call);
        }
        return 0;
}

/* Returns an error of GnuTLS. Without TLS, an error is left to the next read. */
static int send_all(Grpc *grpc) {
        GString *output = grpc->output;
        ssize_t n = 0;

        grpc_call_write(grpc->call, output);
        while (output->len > 0 && n >= 0) {
                n = grpc->tls.session ? gnutls_record_send(grpc->tls.session, output->str, output->len)
                                      : send(grpc->fd, output->str, output->len, MSG_NOSIGNAL);
                g_string_erase(output, 0, MAX(n, 0));
        }
        (void) sd_event_source_set_io_events(grpc->io, output->len > 0 ? EPOLLIN | EPOLLOUT : EPOLLIN);
        return n < 0 && grpc->tls.session && !must_wait(n) ? (int) n : 0;
}

/* A connection that just ends is no fault of TLS, unless the client certificate may be the cause. */
static bool is_fault_of_tls(const Grpc *grpc, const TlsFault *fault) {
        if (fault->cause != TLS_CLOSED && fault->cause != TLS_BROKEN)
                return true;
        return fault->wants_certificate && !grpc_call_has_heard(grpc->call);
}

/* A server that retires a connection may refuse the call that crosses its GOAWAY. Each client then repeats
 * the call on a new connection. */
static void call_repeat(Grpc *grpc) {
        grpc->is_repeated = true;
        grpc->probe->observation->first_byte = 0;
        grpc_disconnect(grpc);
        grpc_connect(grpc);
}

/* error: of GnuTLS, or 0. May free grpc. */
static void call_conclude(Grpc *grpc, int error) {
        if (error < 0 && grpc_call_state(grpc->call) == GRPC_CALL_OPEN) {
                const TlsFault fault =
                                tls_session_fault(grpc->tls.session, error, /* in_handshake= */ false);

                if (is_fault_of_tls(grpc, &fault))
                        return tls_client_fail(&grpc->tls, &fault, /* hint= */ nullptr);
                grpc_call_note_closed(grpc->call);
        }
        switch (grpc_call_state(grpc->call)) {
        case GRPC_CALL_OPEN:
                return;
        case GRPC_CALL_ANSWERED:
                return finish_by_answer(grpc);
        case GRPC_CALL_REFUSED:
                return grpc->is_repeated ? finish_by_broken_call(grpc) : call_repeat(grpc);
        case GRPC_CALL_BROKEN:
                return finish_by_broken_call(grpc);
        }
}

/* Reads first, because a server that has answered may no longer take the acknowledgement of its settings. */
static void call_continue(Grpc *grpc) {
        Observation *observation = grpc->probe->observation;
        int r = receive_all(grpc);

        if (observation->first_byte == 0 && grpc_call_answer(grpc->call)->head.status > 0)
                observation->first_byte = now_boottime() - grpc->asked_usec;
        if (r >= 0)
                r = send_all(grpc);
        call_conclude(grpc, r);
}

static void call_begin(Grpc *grpc) {
        g_autofree char *origin = http_url_origin(grpc->url);
        const GrpcRequest request = {
                .is_encrypted = grpc->url->tls,
                .authority = strrchr(origin, '/') + 1,
                .headers = probe_request_grpc_headers(grpc->request, !grpc->withholds_secrets),
                .service = grpc->probe->check->grpc_service,
        };
        const int r = grpc_call_new(&request, &grpc->call);

        if (r < 0)
                return finish_unable(grpc, r);
        grpc->asked_usec = now_boottime();
        call_conclude(grpc, send_all(grpc));
}

/* ---- TLS ---- */

static bool has_chosen_http2(gnutls_session_t session) {
        gnutls_datum_t name;

        return gnutls_alpn_get_selected_protocol(session, &name) >= 0 && name.size == strlen("h2") &&
               memcmp(name.data, "h2", name.size) == 0;
}

static void handshake_continue(Grpc *grpc) {
        Probe *probe = grpc->probe;
        g_autofree char *distrust = nullptr;
        ObservationResult trust;
        TlsFault fault = {};
        TlsPeer peer;
        int r;

        r = tls_client_shake(&grpc->tls, grpc->io, &fault);
        if (r == 0)
                return;
        if (r < 0)
                return tls_client_fail(&grpc->tls, &fault,
                                fault.cause == TLS_NOT_TLS ? "the port may have no TLS" : nullptr);

        peer = tls_session_peer(grpc->tls.session);
        trust = probe_verify(probe, &peer, grpc->url->host, &distrust);
        if (trust != OBSERVATION_OK)
                return probe_finish_as(probe, trust,
                                trust == OBSERVATION_FAILED ? REASON_BAD_CERTIFICATE : REASON_OTHER,
                                distrust);
        if (has_chosen_http2(grpc->tls.session))
                return call_begin(grpc);
        probe_note_rejection(probe);
        probe_finish_as(probe, OBSERVATION_FAILED, REASON_WRONG_ANSWER,
                        "the server has another protocol or answers with HTTP/1, but gRPC needs HTTP/2");
}

/* Without the second name, a web server would end the handshake, and hide what it is. */
static void handshake_begin(Grpc *grpc) {
        const gnutls_datum_t protocols[] = {
                { (unsigned char *) "h2", strlen("h2") },
                { (unsigned char *) "http/1.1", strlen("http/1.1") },
        };

        if (!tls_client_open(&grpc->tls, grpc->probe, grpc->fd, grpc->url->host))
                return;
        if (gnutls_alpn_set_protocols(grpc->tls.session, protocols, G_N_ELEMENTS(protocols), 0) < 0)
                return finish_unable(grpc, -ENOMEM);
        handshake_continue(grpc);
}

/* ---- the connection ---- */

static int on_ready(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        Grpc *grpc = userdata;

        /* One-shot mode stops epoll from returning all ready sockets before each dispatch. */
        (void) sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
        if (grpc->call)
                call_continue(grpc);
        else
                handshake_continue(grpc);
        return 0;
}

static void on_dialled(void *userdata, const DialOutcome *outcome) {
        Grpc *grpc = userdata;
        Probe *probe = grpc->probe;
        int r;

        grpc->dial = nullptr;
        probe_note_dial(probe, outcome);
        if (outcome->result != DIAL_CONNECTED)
                return probe_finish_undialled(probe, outcome);

        grpc->fd = TAKE_FD(*outcome->fd);
        grpc->withholds_secrets = grpc_withholds_secrets(probe->check, grpc->server, outcome->address);
        r = sd_event_add_io(probe->context->network->event, &grpc->io, grpc->fd, EPOLLIN, on_ready, grpc);
        if (r < 0)
                return finish_unable(grpc, r);
        (void) sd_event_source_set_enabled(grpc->io, SD_EVENT_ONESHOT);
        if (grpc->url->tls)
                handshake_begin(grpc);
        else
                call_begin(grpc);
}

/* Through a proxy, it is always a tunnel, because a proxy forwards only HTTP/1. */
static void grpc_connect(Grpc *grpc) {
        if (target_dial_start(grpc->probe, grpc->server, grpc->url->port, on_dialled, grpc, &grpc->dial) < 0)
                probe_finish(grpc->probe, OBSERVATION_ABSTAINED, "the proxy is not a valid URL");
}

/* ---- the probe ---- */

static void grpc_expired(Probe *probe) {
        Grpc *grpc = probe->work;

        if (grpc->dial)
                target_dial_expire(grpc->dial);
        else
                time_out(grpc);
}

/* Returns why the check cannot be probed, or NULL. */
static const char *grpc_prepare(Grpc *grpc) {
        const Check *check = grpc->probe->check;
        g_autofree char *url = g_strconcat(check_begins_with_tls(check) ? "https://" : "http://",
                        check->target, GRPC_HEALTH_PATH, NULL);

        if (http_url_new(url, &grpc->url) < 0)
                return "target is not HOST:PORT";
        grpc->server = g_strdup(grpc->url->host);
        if (text_is_set(check->server_name) && http_url_set_host(grpc->url, check->server_name) < 0)
                return "the server name is not a host name";
        grpc->request = probe_request_new(check);
        return NULL;
}

static int grpc_start(Probe *probe) {
        Grpc *grpc = g_new0(Grpc, 1);
        const char *problem;

        probe->work = grpc;
        grpc->probe = probe;
        grpc->fd = -EBADF;
        grpc->output = g_string_new(nullptr);
        problem = grpc_prepare(grpc);
        if (problem) {
                probe_finish(probe, OBSERVATION_ABSTAINED, problem);
                return 0;
        }
        grpc_connect(grpc);
        return 0;
}

static void grpc_cancel(Probe *probe) {
        Grpc *grpc = TAKE_PTR(probe->work);

        if (!grpc)
                return;
        (void) target_dial_cancel(grpc->dial);
        grpc_disconnect(grpc);
        (void) g_string_free(grpc->output, /* free_segment= */ TRUE);
        (void) probe_request_free(grpc->request);
        (void) http_url_free(grpc->url);
        g_free(grpc->server);
        g_free(grpc);
}

static unsigned grpc_cost(const Check *check) {
        return check_begins_with_tls(check) ? PROBE_COST_TLS : 2;
}

const ProbeVTable grpc_probe = {
        .start = grpc_start,
        .expired = grpc_expired,
        .cancel = grpc_cancel,
        .cost = grpc_cost,
};
