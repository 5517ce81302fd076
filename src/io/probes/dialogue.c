/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The probe of each kind in DIALOGUES. It connects, begins TLS if the check says so, sends one request,
 * and reads until the protocol has an answer. */

#include "probes/dialogue.h"

#include <assert.h>
#include <errno.h>
#include <sys/epoll.h>
#include <sys/socket.h>

#include "base/limits.h"
#include "base/text.h"
#include "model/kinds.h"
#include "net/clock.h"
#include "probes/context.h"
#include "probes/database.h"
#include "probes/tls-client.h"

#define LIST_DIALOGUE(kind, dialogue) [kind] = &(dialogue),
static const Dialogue *const dialogues[_CHECK_KIND_MAX] = { DIALOGUES(LIST_DIALOGUE) };

typedef struct Talk {
        Probe *probe;
        const Dialogue *dialogue;
        char *host;
        Dial *dial;
        int fd;
        sd_event_source *io;
        TlsClient tls;

        Reason *withheld; /* why the request lacks the check's password */
        DialogueRequest request;
        usec_t asked_usec; /* 0: the request has not been sent */
        GString *reply;
} Talk;

static const char *hint_of_other_port(const Check *check) {
        if (!check_begins_with_tls(check))
                return "if the port needs TLS, use --tls";
        return text_is_set(check->ca) ? "if the port has no TLS, use neither --tls nor --ca"
                                      : "if the port has no TLS, do not use --tls";
}

/* A server that disagrees about TLS may close or wait without a word. But so does one that is full, frozen,
 * or dead behind a forwarder, and its DOWN must not advise a change of the check. So only a trial
 * guesses. */
static const char *hint_of_silence(const Probe *probe) {
        return probe->is_trial ? hint_of_other_port(probe->check) : NULL;
}

/* The request fits into the buffer of a new socket. Returns an error of GnuTLS. Without TLS, an error is
 * left to the next read: a full server has closed the connection by now, but has first said why. */
static int talk_send(Talk *talk, const char *bytes, size_t size) {
        ssize_t n;

        if (!talk->tls.session) {
                (void) send(talk->fd, bytes, size, MSG_NOSIGNAL);
                return 0;
        }
        n = gnutls_record_send(talk->tls.session, bytes, size);
        return (int) MIN(n, 0);
}

/* ---- the end; each of these functions frees talk ---- */

static void finish_broken_tls(Talk *talk, int error) {
        const TlsFault fault = tls_session_fault(talk->tls.session, error, /* in_handshake= */ false);

        tls_client_fail(&talk->tls, &fault, /* hint= */ NULL);
}

/* A port for TLS closes a plain connection, perhaps after an alert (RFC 8446 section 5.1). */
static void finish_misunderstood(Talk *talk, DatabaseAnswer answer) {
        const bool is_plain = !talk->tls.session;
        const char *hint = NULL;

        if (is_plain && g_str_has_prefix(talk->reply->str, "\x15\3")) {
                answer = DATABASE_CLOSED;
                hint = hint_of_other_port(talk->probe->check);
        } else if (is_plain && talk->reply->len == 0)
                hint = hint_of_silence(talk->probe);
        database_finish_with(talk->probe, answer, &(Reason){ .hint = (char *) hint });
}

static void finish_answered(Talk *talk, const DialogueReply *reply) {
        const bool is_alive = reply->answer == DATABASE_SERVES || reply->answer == DATABASE_REFUSES_LOGIN;
        _cleanup_(reason_freep) Reason *withheld = TAKE_PTR(talk->withheld);
        g_autofree char *words = g_strndup(reply->words, MIN(reply->words_size, QUOTE_MAX_BYTES));

        if (reply->answer == DATABASE_OTHER_PROTOCOL)
                return finish_misunderstood(talk, reply->answer);

        /* Servers log clients that just disconnect. */
        if (reply->answer == DATABASE_SERVES && talk->dialogue->goodbye)
                (void) talk_send(talk, talk->dialogue->goodbye, talk->dialogue->goodbye_size);
        if (talk->tls.session)
                (void) gnutls_bye(talk->tls.session, GNUTLS_SHUT_WR);

        if (withheld && is_alive)
                probe_finish_with(talk->probe, OBSERVATION_ABSTAINED, withheld);
        else
                database_finish(talk->probe, reply->answer, reply->cause, words);
}

/* ---- request and reply ---- */

/* peer: NULL without TLS */
static void request_send(Talk *talk, const TlsPeer *peer) {
        const Check *check = talk->probe->check;
        ObservationResult result = OBSERVATION_OK;
        _cleanup_(reason_freep) Reason *distrust = database_distrust(talk->probe, peer, talk->host, &result);
        g_autoptr(GString) bytes = g_string_new(NULL);
        int r;

        if (distrust && reason_fault(distrust) != FAULT_SETTINGS)
                return probe_finish_with(talk->probe, result, distrust);

        /* A request without the password still shows a server that is frozen or full. */
        talk->withheld = TAKE_PTR(distrust);
        talk->request = (DialogueRequest){ .user = check->user,
                .password = text_is_set(check->password) && !talk->withheld ? check->password : NULL,
                .nonce = (uint64_t) g_random_int() << 32 | g_random_int() };
        talk->dialogue->write(&talk->request, bytes);
        talk->asked_usec = now_boottime();
        (void) sd_event_source_set_io_events(talk->io, EPOLLIN);
        r = talk_send(talk, bytes->str, bytes->len);
        if (r < 0)
                finish_broken_tls(talk, r);
}

/* Like gnutls_record_recv(), also without TLS. A reset then counts as the end. */
static ssize_t talk_receive(Talk *talk, char *bytes, size_t size) {
        ssize_t n;

        if (talk->tls.session)
                return gnutls_record_recv(talk->tls.session, bytes, size);
        n = recv(talk->fd, bytes, size, 0);
        return n < 0 && (errno == EAGAIN || errno == EINTR) ? GNUTLS_E_AGAIN : MAX(n, 0);
}

/* The buffer holds a whole record of TLS, so GnuTLS keeps back nothing that the loop would miss. */
static void reply_continue(Talk *talk) {
        char bytes[DIALOGUE_REPLY_MAX_BYTES];
        GString *reply = talk->reply;
        const ssize_t n = talk_receive(talk, bytes, sizeof(bytes) - reply->len);
        DialogueReply answer;

        if (n == GNUTLS_E_AGAIN || n == GNUTLS_E_INTERRUPTED)
                return;
        if (n < 0)
                return finish_broken_tls(talk, (int) n);
        if (n == 0)
                return finish_misunderstood(talk, DATABASE_CLOSED);

        if (reply->len == 0)
                talk->probe->observation->first_byte = now_boottime() - talk->asked_usec;
        g_string_append_len(reply, bytes, n);
        if (talk->dialogue->read(&talk->request, (const uint8_t *) reply->str, reply->len, &answer))
                finish_answered(talk, &answer);
        else if (reply->len == sizeof(bytes))
                finish_misunderstood(talk, DATABASE_OTHER_PROTOCOL);
}

/* ---- TLS ---- */

static void handshake_fail(Talk *talk, const TlsFault *fault) {
        const char *hint = NULL;

        if (fault->cause == TLS_NOT_TLS)
                hint = hint_of_other_port(talk->probe->check);
        else if (talk->tls.n_read == 0)
                hint = hint_of_silence(talk->probe);
        tls_client_fail(&talk->tls, fault, hint);
}

static void handshake_continue(Talk *talk) {
        TlsFault fault = {};
        TlsPeer peer;
        int r;

        r = tls_client_shake(&talk->tls, talk->io, &fault);
        if (r == 0)
                return;
        if (r < 0)
                return handshake_fail(talk, &fault);

        peer = tls_session_peer(talk->tls.session);
        request_send(talk, &peer);
}

static void handshake_expire(Talk *talk) {
        g_autofree char *limit = usec_to_duration(talk->probe->timeout);
        g_autofree char *text = g_strdup_printf("TLS: timeout after %s", limit);
        const char *hint = talk->tls.n_read == 0 ? hint_of_silence(talk->probe) : NULL;

        probe_finish_with(talk->probe, OBSERVATION_FAILED,
                        &(Reason){ .kind = REASON_TIMEOUT, .text = text, .hint = (char *) hint });
}

/* ---- the probe ---- */

static int on_ready(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        Talk *talk = userdata;

        /* One-shot mode stops epoll from returning all ready sockets before each dispatch. */
        (void) sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
        if (talk->asked_usec > 0)
                reply_continue(talk);
        else
                handshake_continue(talk);
        return 0;
}

static void on_dialled(void *userdata, const DialOutcome *outcome) {
        Talk *talk = userdata;
        Probe *probe = talk->probe;

        talk->dial = NULL;
        probe_note_dial(probe, outcome);
        if (outcome->result != DIAL_CONNECTED)
                return probe_finish_undialled(probe, outcome);

        talk->fd = TAKE_FD(*outcome->fd);
        if (sd_event_add_io(probe->context->network->event, &talk->io, talk->fd, EPOLLIN, on_ready, talk) <
                        0)
                return probe_finish(probe, OBSERVATION_ABSTAINED, "out of memory");
        (void) sd_event_source_set_enabled(talk->io, SD_EVENT_ONESHOT);
        if (!check_begins_with_tls(probe->check))
                request_send(talk, /* peer= */ NULL);
        else if (tls_client_open(&talk->tls, probe, talk->fd, talk->host))
                handshake_continue(talk);
}

static int dialogue_start(Probe *probe) {
        Talk *talk = probe->work = g_new(Talk, 1);
        uint16_t port;

        assert(dialogues[probe->check->type]);

        *talk = (Talk){ .probe = probe,
                .dialogue = dialogues[probe->check->type],
                .fd = -EBADF,
                .reply = g_string_new(NULL) };
        if (probe_split_target(probe, &talk->host, &port))
                talk->dial = probe_dial(probe, talk->host, port, on_dialled, talk);
        return 0;
}

static void dialogue_expired(Probe *probe) {
        Talk *talk = probe->work;

        if (talk->dial)
                dial_expire(talk->dial, on_dialled);
        else if (talk->asked_usec == 0)
                handshake_expire(talk);
        else
                probe_finish_as(probe, OBSERVATION_FAILED, REASON_TIMEOUT, "connected, but no reply");
}

static void dialogue_cancel(Probe *probe) {
        Talk *talk = TAKE_PTR(probe->work);

        if (!talk)
                return;
        (void) dial_cancel(talk->dial);
        (void) sd_event_source_disable_unref(talk->io);
        tls_client_done(&talk->tls);
        (void) close_fd(talk->fd);
        (void) reason_free(talk->withheld);
        (void) g_string_free(talk->reply, /* free_segment= */ TRUE);
        g_free(talk->host);
        g_free(talk);
}

static unsigned dialogue_cost(const Check *check) {
        return check_begins_with_tls(check) ? PROBE_COST_TLS : 1;
}

const ProbeVTable dialogue_probe = {
        .start = dialogue_start,
        .expired = dialogue_expired,
        .cancel = dialogue_cancel,
        .cost = dialogue_cost,
};
