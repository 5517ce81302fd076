/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Checks that the target accepts a TCP connection. If the check says so, sends a text and waits for a
 * text. */

#include <errno.h>
#include <sys/socket.h>

#include "base/limits.h"
#include "base/text.h"
#include "net/clock.h"
#include "net/detail.h"
#include "probes/context.h"
#include "probes/target-dial.h"

#define GREETING_WAIT_USEC (250 * USEC_PER_MSEC)
#define LOCKOUT                                                                                             \
        "MariaDB or MySQL blocks this host after 100 probes; use the type mysql, or raise "                 \
        "max_connect_errors"

typedef struct Tcp {
        TargetDial *dial;
        int fd;
        sd_event_source *io, *greeting_timer;
        usec_t connected_usec;
        char *send, *match;
        size_t send_size, match_size, n_sent;
        GString *reply;
} Tcp;

/* A length of three bytes, the sequence number 0, the protocol version 10, and the server's version. */
static bool is_mysql_greeting(const GString *reply) {
        return reply->len > 5 && memcmp(reply->str + 1, "\0\0\0\x0a", 4) == 0 &&
               g_ascii_isdigit(reply->str[5]);
}

static void tcp_pass(Probe *probe) {
        const Tcp *tcp = probe->work;

        probe_finish(probe, OBSERVATION_OK, is_mysql_greeting(tcp->reply) ? LOCKOUT : "");
}

/* A wrong reply tells more than the way in which the connection ended. */
static void tcp_fail(Probe *probe, ReasonKind kind, const char *without_reply) {
        const GString *reply = ((Tcp *) probe->work)->reply;
        size_t n = MIN(reply->len, QUOTE_MAX_BYTES);
        g_autofree char *start = NULL;

        if (probe->answered_usec > 0) /* it needs no greeting */
                return tcp_pass(probe);
        if (reply->len == 0)
                return probe_finish_as(probe, OBSERVATION_FAILED, kind, without_reply);
        probe_note_rejection(probe);
        while (n > 0 && g_ascii_isspace(reply->str[n - 1]))
                n--;
        start = detail_clean(reply->str, n);
        probe_finish_wrong_reply(probe, start);
}

static void tcp_error(Probe *probe, int error) {
        g_autofree char *detail = detail_from_errno(error);

        if (error != EAGAIN && error != EINTR)
                tcp_fail(probe, REASON_OTHER, detail);
}

static void tcp_write(Probe *probe) {
        Tcp *tcp = probe->work;
        ssize_t n = send(tcp->fd, tcp->send + tcp->n_sent, tcp->send_size - tcp->n_sent, MSG_NOSIGNAL);

        if (n < 0)
                return tcp_error(probe, errno);
        tcp->n_sent += (size_t) n;
        if (tcp->n_sent < tcp->send_size)
                return;
        if (tcp->match_size == 0)
                return probe_finish(probe, OBSERVATION_OK, "");
        (void) sd_event_source_set_io_events(tcp->io, EPOLLIN);
}

static void tcp_read(Probe *probe) {
        Tcp *tcp = probe->work;
        GString *reply = tcp->reply;
        const size_t searched = reply->len - MIN(reply->len, tcp->match_size);
        char buffer[TCP_REPLY_MAX_BYTES];
        ssize_t n = recv(tcp->fd, buffer, sizeof buffer - reply->len, 0);

        if (n < 0)
                return tcp_error(probe, errno);
        if (n > 0 && reply->len == 0 && tcp->match_size > 0)
                probe->observation->first_byte = now_boottime() - tcp->connected_usec;
        g_string_append_len(reply, buffer, n);
        if (memmem(reply->str + searched, reply->len - searched, tcp->match, tcp->match_size))
                tcp_pass(probe);
        else if (n == 0 || reply->len == sizeof buffer)
                tcp_fail(probe, REASON_OTHER, "connection closed without a reply");
}

static int on_ready(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        Probe *probe = userdata;
        const Tcp *tcp = probe->work;

        if (tcp->n_sent < tcp->send_size)
                tcp_write(probe);
        else
                tcp_read(probe);
        return 0;
}

static int on_no_greeting(sd_event_source *source, uint64_t usec, void *userdata) {
        tcp_pass(userdata);
        return 0;
}

static void on_dialled(void *userdata, const DialOutcome *outcome) {
        Probe *probe = userdata;
        Tcp *tcp = probe->work;
        const bool only_connects = tcp->send_size + tcp->match_size == 0;

        tcp->dial = NULL;
        probe_note_dial(probe, outcome);
        if (outcome->result != DIAL_CONNECTED || (only_connects && !probe->is_trial))
                return probe_finish_undialled(probe, outcome);

        tcp->fd = TAKE_FD(*outcome->fd);
        tcp->connected_usec = now_boottime();
        if (only_connects) { /* without the timer, the probe's timeout ends the wait */
                probe->answered_usec = tcp->connected_usec;
                (void) sd_event_add_time_relative(probe->context->network->event, &tcp->greeting_timer,
                                CLOCK_BOOTTIME, GREETING_WAIT_USEC, USEC_PER_MSEC, on_no_greeting, probe);
        }
        if (sd_event_add_io(probe->context->network->event, &tcp->io, tcp->fd,
                            tcp->send_size > 0 ? EPOLLOUT : EPOLLIN, on_ready, probe) < 0)
                probe_finish(probe, OBSERVATION_ABSTAINED, "out of memory");
}

static int tcp_start(Probe *probe) {
        Tcp *tcp = probe->work = g_new0(Tcp, 1);
        g_autofree char *host = NULL;
        uint16_t port;

        tcp->fd = -1;
        tcp->reply = g_string_new(NULL);
        tcp->send = text_unescape(probe->check->send ?: "", &tcp->send_size);
        tcp->match = text_unescape(probe->check->match ?: "", &tcp->match_size);
        if (!tcp->send || !tcp->match)
                return -EINVAL;
        if (!probe_split_target(probe, &host, &port))
                return 0;
        return target_dial_start(probe, host, port, on_dialled, probe, &tcp->dial);
}

static void tcp_expired(Probe *probe) {
        Tcp *tcp = probe->work;

        if (tcp->dial)
                target_dial_expire(tcp->dial);
        else
                tcp_fail(probe, REASON_TIMEOUT, "connected, but no reply");
}

static void tcp_cancel(Probe *probe) {
        Tcp *tcp = TAKE_PTR(probe->work);

        if (!tcp)
                return;
        (void) target_dial_cancel(tcp->dial);
        (void) sd_event_source_disable_unref(tcp->io);
        (void) sd_event_source_disable_unref(tcp->greeting_timer);
        (void) close_fd(tcp->fd);
        (void) g_string_free(tcp->reply, /* free_segment= */ TRUE);
        g_free(tcp->send);
        g_free(tcp->match);
        g_free(tcp);
}

const ProbeVTable tcp_probe = {
        .start = tcp_start,
        .expired = tcp_expired,
        .cancel = tcp_cancel,
};
