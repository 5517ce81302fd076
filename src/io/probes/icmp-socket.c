/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/icmp-socket.h"

#include <assert.h>
#include <errno.h>
#include <glib.h>
#include <linux/icmp.h>
#include <netinet/icmp6.h>
#include <netinet/ip.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>

#include "base/limits.h"
#include "model/to-phrase.h"
#include "net/clock.h"
#include "net/detail.h"
#include "net/dial.h"
#include "probes/icmp-packet.h"

#define BATCH 64                     /* messages of one system call, and of one turn */
#define RECEIVE_BUFFER (1024 * 1024) /* a tick's answers come in one burst */
#define TOKENS_AT_ONCE 32            /* each draw is a system call */
#define PACKET_MAX 512               /* an answer of ours is far smaller */
/* lower than resolver and probes, so that their requests are batched */
#define FLUSH_PRIORITY (SD_EVENT_PRIORITY_NORMAL + 5)

typedef struct IcmpSocket {
        IcmpSockets *sockets;
        int family;
        int fd;
        bool raw;
        sd_event_source *io;
        sd_event_source *flush;
        GHashTable *echoes; /* sequence number in flight -> Echo */
        GArray *waiting;    /* sequence numbers to send */
        uint16_t next_sequence;
} IcmpSocket;

struct IcmpSockets {
        const Network *network;
        IcmpSocket of_family[2]; /* IPv4, IPv6 */
        uint16_t id;
        uint64_t tokens[TOKENS_AT_ONCE];
        unsigned n_tokens; /* that are unused */
};

struct Echo {
        IcmpSocket *socket;
        Address to;
        uint64_t token;
        echo_done_t done;
        void *userdata;
        unsigned n_sent;
        uint16_t sequences[ECHO_LOSS_PACKETS];
        usec_t sent_usec[ECHO_LOSS_PACKETS];
        bool is_over[ECHO_LOSS_PACKETS];
};

static Echo *echo_find(IcmpSocket *s, uint16_t sequence) {
        return g_hash_table_lookup(s->echoes, GUINT_TO_POINTER(sequence));
}

static unsigned echo_index(const Echo *echo, uint16_t sequence) {
        unsigned i = 0;

        while (i + 1 < echo->n_sent && echo->sequences[i] != sequence)
                i++;
        return i;
}

static void echo_conclude(
                Echo *echo, uint16_t sequence, EchoResult result, ReasonKind kind, const char *detail) {
        const unsigned i = echo_index(echo, sequence);

        if (echo->is_over[i])
                return;
        echo->is_over[i] = true;
        echo->done(echo->userdata, result, result == ECHO_ANSWERED ? now_boottime() - echo->sent_usec[i] : 0,
                        kind, detail);
}

/* ---- receiving ---- */

static void handle_reply(IcmpSocket *s, const Address *from, const uint8_t *data, size_t n) {
        IcmpPacket packet;
        Echo *echo;

        if (!icmp_packet_read(data, n, s->family, s->raw, &packet))
                return;

        echo = echo_find(s, ntohs(packet.sequence));
        if (!echo || echo->token != packet.token ||
                        !(address_is_same_host(&echo->to, from) || address_is_of_many(&echo->to)))
                return;
        family_memory_note(s->sockets->network->dial.families, from, /* error= */ 0);
        echo_conclude(echo, ntohs(packet.sequence), ECHO_ANSWERED, REASON_OTHER, "");
}

static void handle_error(IcmpSocket *s, struct msghdr *message, const uint8_t *data, size_t n) {
        int level = s->family == AF_INET ? IPPROTO_IP : IPPROTO_IPV6;
        int type = s->family == AF_INET ? IP_RECVERR : IPV6_RECVERR;
        FamilyMemory *families = s->sockets->network->dial.families;
        const struct sock_extended_err *error = NULL;
        g_autofree char *text = NULL;
        IcmpPacket packet;
        Echo *echo;

        if (!icmp_packet_read_quoted(data, n, &packet))
                return;
        echo = echo_find(s, ntohs(packet.sequence));
        if (!echo || echo->token != packet.token)
                return;

        for (struct cmsghdr *c = CMSG_FIRSTHDR(message); c; c = CMSG_NXTHDR(message, c))
                if (c->cmsg_level == level && c->cmsg_type == type)
                        error = (const void *) CMSG_DATA(c);
        text = error ? icmp_error_text(error) : NULL;
        if (!text)
                return;
        if (error->ee_errno == ENETUNREACH)
                family_memory_note(families, &echo->to, ENETUNREACH);
        if (family_memory_excuses(families, &echo->to))
                echo_conclude(echo, ntohs(packet.sequence), ECHO_UNABLE, REASON_NO_ROUTE,
                                reason_kind_to_phrase(REASON_NO_ROUTE));
        else
                echo_conclude(echo, ntohs(packet.sequence), ECHO_FAILED, REASON_OTHER, text);
}

static void read_errors(IcmpSocket *s) {
        for (unsigned i = 0; i < BATCH; i++) {
                uint8_t data[PACKET_MAX], control[512];
                struct sockaddr_in6 to = {};
                struct iovec vector = { data, sizeof(data) };
                struct msghdr message = {
                        .msg_name = &to,
                        .msg_namelen = sizeof(to),
                        .msg_iov = &vector,
                        .msg_iovlen = 1,
                        .msg_control = control,
                        .msg_controllen = sizeof(control),
                };
                ssize_t n = recvmsg(s->fd, &message, MSG_ERRQUEUE | MSG_DONTWAIT);

                if (n < 0)
                        return;
                handle_error(s, &message, data, (size_t) n);
        }
}

static void read_answers(IcmpSocket *s) {
        uint8_t data[BATCH][PACKET_MAX];
        Address from[BATCH] = {};
        struct iovec vectors[BATCH];
        struct mmsghdr messages[BATCH] = {};
        int n;

        for (unsigned i = 0; i < BATCH; i++) {
                vectors[i] = (struct iovec){ data[i], PACKET_MAX };
                messages[i].msg_hdr = (struct msghdr){
                        .msg_name = &from[i].sa,
                        .msg_namelen = sizeof(from[i].in6),
                        .msg_iov = vectors + i,
                        .msg_iovlen = 1,
                };
        }
        n = recvmmsg(s->fd, messages, BATCH, MSG_DONTWAIT, NULL);
        for (int i = 0; i < n; i++)
                handle_reply(s, from + i, data[i], messages[i].msg_len);
}

/* ---- sending ---- */

/* The first n of the waiting; how many of them the kernel took, or -errno of the first. */
static int send_some(IcmpSocket *s, unsigned n) {
        IcmpPacket packets[BATCH];
        struct iovec vectors[BATCH];
        struct mmsghdr messages[BATCH] = {};
        int sent;

        for (unsigned i = 0; i < n; i++) {
                uint16_t sequence = g_array_index(s->waiting, uint16_t, i);
                Echo *echo = echo_find(s, sequence);

                packets[i] = icmp_packet_make(s->family, s->sockets->id, sequence, echo->token);
                vectors[i] = (struct iovec){ packets + i, sizeof(*packets) };
                messages[i].msg_hdr = (struct msghdr){
                        .msg_name = &echo->to,
                        .msg_namelen = echo->to.length,
                        .msg_iov = vectors + i,
                        .msg_iovlen = 1,
                };
                echo->sent_usec[echo_index(echo, sequence)] = now_boottime();
        }
        sent = sendmmsg(s->fd, messages, n, MSG_DONTWAIT | MSG_NOSIGNAL);
        return sent < 0 ? -errno : sent;
}

static void refuse_first(IcmpSocket *s, int error) {
        uint16_t sequence = g_array_index(s->waiting, uint16_t, 0);
        g_autofree char *text = dial_error_text(error);

        g_array_remove_index(s->waiting, 0);
        echo_conclude(echo_find(s, sequence), sequence,
                        dial_error_is_local(error) ? ECHO_UNABLE : ECHO_FAILED, dial_error_kind(error),
                        error == EPERM || error == EACCES ? "no permission to send" : text);
}

/* A shared socket reports a pending error to the next caller, so an error counts only if it repeats. */
static void flush(IcmpSocket *s) {
        int r = 0;

        for (unsigned tries = 0; tries < 2; tries++) {
                read_errors(s); /* may end echoes that are waiting */
                if (s->waiting->len == 0)
                        return;
                r = send_some(s, MIN(s->waiting->len, BATCH));
                if (r >= 0 || r == -EAGAIN)
                        break;
        }

        if (r == -EAGAIN) {
                (void) sd_event_source_set_io_events(s->io, EPOLLIN | EPOLLOUT);
                return;
        }
        if (r < 0)
                refuse_first(s, -r);
        else
                g_array_remove_range(s->waiting, 0, (unsigned) r);
        if (s->waiting->len > 0)
                (void) sd_event_source_set_enabled(s->flush, SD_EVENT_ONESHOT);
}

static int on_flush(sd_event_source *source, void *userdata) {
        flush(userdata);
        return 0;
}

static int on_ready(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        IcmpSocket *s = userdata;

        if (events & EPOLLOUT)
                (void) sd_event_source_set_io_events(source, EPOLLIN);
        read_answers(s);
        if (events & EPOLLERR)
                read_errors(s);
        if (events & EPOLLOUT)
                flush(s);
        return 0;
}

/* ---- the sockets ---- */

static uint64_t random_token(IcmpSockets *sockets) {
        if (sockets->n_tokens == 0) {
                arc4random_buf(sockets->tokens, sizeof(sockets->tokens));
                sockets->n_tokens = TOKENS_AT_ONCE;
        }
        return sockets->tokens[--sockets->n_tokens];
}

static void set_options(IcmpSocket *s) {
        struct icmp_filter filter = { .data = ~(1u << ICMP_ECHOREPLY) };
        struct icmp6_filter filter6;
        int one = 1, size = RECEIVE_BUFFER;

        if (setsockopt(s->fd, SOL_SOCKET, SO_RCVBUFFORCE, &size, sizeof(size)) < 0)
                (void) setsockopt(s->fd, SOL_SOCKET, SO_RCVBUF, &size, sizeof(size));

        if (s->family == AF_INET) {
                (void) setsockopt(s->fd, IPPROTO_IP, IP_RECVERR, &one, sizeof(one));
                if (s->raw)
                        (void) setsockopt(s->fd, SOL_RAW, ICMP_FILTER, &filter, sizeof(filter));
                return;
        }
        (void) setsockopt(s->fd, IPPROTO_IPV6, IPV6_RECVERR, &one, sizeof(one));
        if (s->raw) {
                ICMP6_FILTER_SETBLOCKALL(&filter6);
                ICMP6_FILTER_SETPASS(ICMP6_ECHO_REPLY, &filter6);
                (void) setsockopt(s->fd, IPPROTO_ICMPV6, ICMP6_FILTER, &filter6, sizeof(filter6));
        }
}

static int icmp_socket_make(IcmpSocket *s, int *ret) {
        int protocol = s->family == AF_INET ? IPPROTO_ICMP : (int) IPPROTO_ICMPV6, fd;

        s->raw = false;
        fd = s->sockets->network->dial.make_socket(
                        s->family, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, protocol);
        if (fd < 0 && (errno == EACCES || errno == EPERM || errno == EPROTONOSUPPORT)) {
                s->raw = true;
                fd = s->sockets->network->dial.make_socket(
                                s->family, SOCK_RAW | SOCK_NONBLOCK | SOCK_CLOEXEC, protocol);
        }
        if (fd < 0)
                return -errno;
        *ret = fd;
        return 0;
}

static void icmp_socket_close(IcmpSocket *s) {
        s->io = sd_event_source_disable_unref(s->io);
        s->flush = sd_event_source_disable_unref(s->flush);
        s->fd = close_fd(s->fd);
}

/* Retried for each probe, because the sysctl may change. */
static int icmp_socket_open(IcmpSocket *s) {
        sd_event *event = s->sockets->network->event;
        int r;

        if (s->fd >= 0)
                return 0;
        r = icmp_socket_make(s, &s->fd);
        if (r < 0)
                return r;
        set_options(s);

        r = sd_event_add_io(event, &s->io, s->fd, EPOLLIN, on_ready, s);
        if (r >= 0)
                r = sd_event_add_defer(event, &s->flush, on_flush, s);
        if (r >= 0)
                r = sd_event_source_set_enabled(s->flush, SD_EVENT_OFF);
        if (r >= 0)
                r = sd_event_source_set_priority(s->flush, FLUSH_PRIORITY);
        if (r < 0)
                icmp_socket_close(s);
        return r < 0 ? r : 0;
}

IcmpSockets *icmp_sockets_new(const Network *network) {
        static const int families[] = { AF_INET, AF_INET6 };
        IcmpSockets *sockets;

        assert(network);

        sockets = g_new0(IcmpSockets, 1);
        sockets->network = network;
        sockets->id = (uint16_t) random_token(sockets);

        for (size_t i = 0; i < G_N_ELEMENTS(families); i++)
                sockets->of_family[i] = (IcmpSocket){
                        .sockets = sockets,
                        .family = families[i],
                        .fd = -1,
                        .echoes = g_hash_table_new(NULL, NULL),
                        .waiting = g_array_new(FALSE, FALSE, sizeof(uint16_t)),
                };
        return sockets;
}

IcmpSockets *icmp_sockets_free(IcmpSockets *sockets) {
        if (!sockets)
                return NULL;

        for (size_t i = 0; i < G_N_ELEMENTS(sockets->of_family); i++) {
                icmp_socket_close(&sockets->of_family[i]);
                g_hash_table_unref(sockets->of_family[i].echoes);
                g_array_unref(sockets->of_family[i].waiting);
        }
        g_free(sockets);
        return NULL;
}

/* ---- one target ---- */

int echo_new(IcmpSockets *sockets, const Address *to, echo_done_t done, void *userdata, Echo **ret) {
        IcmpSocket *s;
        Echo *echo;
        int r;

        assert(sockets);
        assert(to);
        assert(done);
        assert(ret);

        s = &sockets->of_family[to->sa.sa_family == AF_INET ? 0 : 1];
        r = icmp_socket_open(s);
        if (r < 0)
                return r;

        *ret = echo = g_new0(Echo, 1);
        echo->socket = s;
        echo->to = *to;
        address_set_port(&echo->to, 0);
        echo->token = random_token(sockets);
        echo->done = done;
        echo->userdata = userdata;
        return 0;
}

int echo_send(Echo *echo) {
        IcmpSocket *s;
        uint16_t sequence;

        assert(echo);

        s = echo->socket;
        if (echo->n_sent == ECHO_LOSS_PACKETS)
                return -E2BIG;
        if (g_hash_table_size(s->echoes) > UINT16_MAX)
                return -EBUSY;

        do
                sequence = s->next_sequence++;
        while (echo_find(s, sequence));
        (void) g_hash_table_insert(s->echoes, GUINT_TO_POINTER(sequence), echo);
        echo->sequences[echo->n_sent++] = sequence;
        g_array_append_val(s->waiting, sequence);
        return sd_event_source_set_enabled(s->flush, SD_EVENT_ONESHOT);
}

static void forget_waiting(IcmpSocket *s, uint16_t sequence) {
        for (unsigned i = 0; i < s->waiting->len; i++)
                if (g_array_index(s->waiting, uint16_t, i) == sequence) {
                        g_array_remove_index(s->waiting, i);
                        return;
                }
}

Echo *echo_free(Echo *echo) {
        if (!echo)
                return NULL;

        for (unsigned i = 0; i < echo->n_sent; i++) {
                (void) g_hash_table_remove(echo->socket->echoes, GUINT_TO_POINTER(echo->sequences[i]));
                forget_waiting(echo->socket, echo->sequences[i]);
        }
        g_free(echo);
        return NULL;
}
