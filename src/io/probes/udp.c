/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Sends a datagram and waits for a reply, which may have to contain a text. The datagram is repeated within
 * the timeout, to each address of the host in turn, so that one lost packet is no outage. */

#include <errno.h>
#include <sys/socket.h>

#include "base/limits.h"
#include "base/text.h"
#include "net/clock.h"
#include "net/detail.h"
#include "probes/context.h"

typedef struct Destination {
        Probe *probe;
        Address address;
        int fd; /* connected, so it receives only from this address, and learns of ICMP errors */
        sd_event_source *io;
        usec_t began_usec, sent_usec; /* of its first and its last datagram */
        bool has_failed;
} Destination;

typedef struct Udp {
        Resolve *resolve;
        Destination destinations[ADDRESSES_MAX];
        size_t n_destinations, next;
        sd_event_source *timer;
        usec_t period_usec;
        char *send, *match;
        size_t send_size, match_size;
        unsigned n_replies;
        bool is_silent; /* at the timeout, a destination that this node can reach has not replied */
        /* What went wrong, the most telling first. */
        char *wrong_reply, *failure, *unable;
        ReasonKind failure_kind, unable_kind;
} Udp;

static void send_next(Probe *probe);

static FamilyMemory *families_of(const Probe *probe) {
        return probe->context->network->dial.families;
}

static void give_up(Probe *probe, bool is_timeout) {
        const Udp *udp = probe->work;

        probe->is_answer = !is_timeout;
        if (udp->wrong_reply)
                probe_finish_wrong_reply(probe, udp->wrong_reply);
        else if (udp->failure)
                probe_finish_as(probe, OBSERVATION_FAILED, udp->failure_kind, udp->failure);
        else if (is_timeout && udp->is_silent)
                probe_finish_as(probe, OBSERVATION_FAILED, REASON_TIMEOUT, "no reply");
        else
                probe_finish_as(probe, OBSERVATION_ABSTAINED, udp->unable_kind, udp->unable);
}

static void note_address(const Destination *destination) {
        Observation *observation = destination->probe->observation;

        g_free(observation->address);
        observation->address = address_to_string(&destination->address);
}

static void note_error(Destination *destination, int error, bool is_local) {
        Udp *udp = destination->probe->work;

        destination->has_failed = true;
        destination->io = sd_event_source_disable_unref(destination->io);
        if (error == ECONNREFUSED)
                probe_note_reached(destination->probe);
        if (is_local && !udp->unable) {
                udp->unable = dial_error_text(error);
                udp->unable_kind = dial_error_kind(error);
        }
        if (!is_local && !udp->failure) {
                udp->failure = error == ECONNREFUSED ? g_strdup("port is closed") : detail_from_errno(error);
                udp->failure_kind = error == ECONNREFUSED ? REASON_CONNECTION_REFUSED : REASON_OTHER;
        }
}

static void take_reply(Destination *destination, const char *reply, size_t size) {
        Probe *probe = destination->probe;
        Udp *udp = probe->work;

        note_address(destination);
        probe_note_reached(probe);
        if (memmem(reply, size, udp->match, udp->match_size)) {
                probe->observation->first_byte = now_boottime() - destination->sent_usec;
                probe->began_usec += destination->began_usec - udp->destinations[0].began_usec;
                return probe_finish(probe, OBSERVATION_OK, "");
        }
        if (!udp->wrong_reply)
                udp->wrong_reply = detail_clean(reply, MIN(size, QUOTE_MAX_BYTES));
        if (++udp->n_replies == UDP_REPLIES_MAX)
                give_up(probe, /* is_timeout= */ false);
}

static int on_readable(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        Destination *destination = userdata;
        char reply[UINT16_MAX];
        const ssize_t n = recv(fd, reply, sizeof reply, 0);
        const int error = n < 0 ? errno : 0;
        FamilyMemory *families = families_of(destination->probe);

        if (error == EAGAIN || error == EINTR)
                return 0;
        family_memory_note(families, &destination->address, error);
        if (n >= 0) {
                take_reply(destination, reply, (size_t) n);
                return 0;
        }
        if (family_memory_excuses(families, &destination->address))
                note_error(destination, ENETUNREACH, /* is_local= */ true);
        else
                note_error(destination, error, /* is_local= */ false);
        send_next(destination->probe);
        return 0;
}

static int send_to(Destination *destination) {
        const Network *network = destination->probe->context->network;
        const Udp *udp = destination->probe->work;
        const Address *address = &destination->address;

        if (destination->fd < 0) {
                int r;

                destination->fd = network->dial.make_socket(address->sa.sa_family,
                                SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, IPPROTO_UDP);
                if (destination->fd < 0 || connect(destination->fd, &address->sa, address->length) < 0)
                        return -errno;
                family_memory_watch(families_of(destination->probe), address, destination->fd);
                r = sd_event_add_io(network->event, &destination->io, destination->fd, EPOLLIN, on_readable,
                                destination);
                if (r < 0)
                        return r;
        }
        return send(destination->fd, udp->send, udp->send_size, 0) < 0 ? -errno : 0;
}

static void send_next(Probe *probe) {
        Udp *udp = probe->work;

        for (size_t tries = 0; tries < udp->n_destinations; tries++) {
                Destination *destination = &udp->destinations[udp->next++ % udp->n_destinations];
                int r;

                if (destination->has_failed)
                        continue;
                note_address(destination);
                destination->began_usec = destination->began_usec ?: now_boottime();
                r = send_to(destination);
                if (r >= 0) {
                        destination->sent_usec = now_boottime();
                        return;
                }
                note_error(destination, -r, /* is_local= */ r != -ECONNREFUSED);
        }
        give_up(probe, /* is_timeout= */ false);
}

/* After the datagram that is sent next. The addresses race as in net/dial.h. */
static usec_t next_pause(const Probe *probe) {
        const Udp *udp = probe->work;

        if (udp->next + 1 < udp->n_destinations)
                return dial_head_start(probe->deadline_usec, udp->n_destinations - udp->next - 1);
        return udp->period_usec;
}

static int on_timer(sd_event_source *source, uint64_t usec, void *userdata) {
        Probe *probe = userdata;
        const usec_t pause = next_pause(probe);

        if (usec + pause * 3 / 2 < probe->deadline_usec) {
                (void) sd_event_source_set_time(source, usec + pause);
                (void) sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
        }
        send_next(probe);
        return 0;
}

static void on_resolved(void *userdata, const ResolveAnswer *answer) {
        Probe *probe = userdata;
        Udp *udp = probe->work;
        const usec_t now = now_boottime();

        udp->resolve = NULL;
        probe->observation->resolve = now - probe->began_usec;
        probe->own_delay = answer->own_delay;
        probe_note_lookup(probe, answer);
        if (answer->result != RESOLVE_FOUND)
                return probe_finish_unresolved(probe, answer);

        udp->n_destinations = MIN(answer->n_addresses, G_N_ELEMENTS(udp->destinations));
        for (size_t i = 0; i < udp->n_destinations; i++)
                udp->destinations[i] =
                                (Destination){ .probe = probe, .address = answer->addresses[i], .fd = -1 };
        udp->period_usec = usec_sub(probe->deadline_usec, now) / MAX(udp->n_destinations, UDP_PACKETS);
        if (sd_event_add_time(probe->context->network->event, &udp->timer, CLOCK_BOOTTIME,
                            now + next_pause(probe), 10 * USEC_PER_MSEC, on_timer, probe) < 0)
                return probe_finish(probe, OBSERVATION_ABSTAINED, "this node cannot create a timer");
        send_next(probe);
}

static int udp_start(Probe *probe) {
        const DialOptions options = probe_dial_options(probe);
        Udp *udp = probe->work = g_new0(Udp, 1);
        g_autofree char *host = NULL;
        uint16_t port;

        udp->send = text_unescape(probe->check->send ?: "", &udp->send_size);
        udp->match = text_unescape(probe->check->match ?: "", &udp->match_size);
        if (!udp->send || !udp->match)
                return -EINVAL;
        if (!probe_split_target(probe, &host, &port))
                return 0;
        udp->resolve = resolve_start_in(
                        options.resolver, options.family, host, port, probe->patience, on_resolved, probe);
        return 0;
}

static void udp_expired(Probe *probe) {
        Udp *udp = probe->work;

        if (udp->resolve)
                return probe_expire_lookup(probe, TAKE_PTR(udp->resolve));
        for (size_t i = 0; i < udp->n_destinations; i++) {
                Destination *destination = &udp->destinations[i];

                if (family_memory_excuses(families_of(probe), &destination->address))
                        note_error(destination, ENETUNREACH, /* is_local= */ true);
                udp->is_silent |= !destination->has_failed;
        }
        give_up(probe, /* is_timeout= */ true);
}

static void udp_cancel(Probe *probe) {
        Udp *udp = TAKE_PTR(probe->work);

        if (!udp)
                return;
        (void) resolve_cancel(udp->resolve);
        (void) sd_event_source_disable_unref(udp->timer);
        for (size_t i = 0; i < udp->n_destinations; i++) {
                (void) sd_event_source_disable_unref(udp->destinations[i].io);
                (void) close_fd(udp->destinations[i].fd);
        }
        g_free(udp->send);
        g_free(udp->match);
        g_free(udp->wrong_reply);
        g_free(udp->failure);
        g_free(udp->unable);
        g_free(udp);
}

const ProbeVTable udp_probe = {
        .start = udp_start,
        .expired = udp_expired,
        .cancel = udp_cancel,
};
