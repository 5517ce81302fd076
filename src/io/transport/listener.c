/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Accepts connections and classifies them by key: peer, removed node or unauthenticated client. */

#include <errno.h>
#include <sys/epoll.h>

#include "base/limits.h"
#include "base/names.h"
#include "transport/state.h"
#include "wire/codec.h"

#define ACCEPT_AT_ONCE 16
#define ACCEPT_PAUSE_USEC (200 * USEC_PER_MSEC) /* when descriptors have run out */

struct Listener {
        Transport *transport;
        int fd;
        sd_event_source *io;
        sd_event_source *pause;
};

int listener_fd(const Listener *listener) {
        return listener->fd;
}

static const Barred *find_barred(const Transport *transport, const Fingerprint *fingerprint) {
        for (unsigned i = 0; i < transport->barred->len; i++) {
                const Barred *barred = g_ptr_array_index(transport->barred, i);
                Fingerprint key;

                if (fingerprint_from_string(barred->fingerprint, &key) >= 0 &&
                                fingerprint_equal(&key, fingerprint))
                        return barred;
        }
        return NULL;
}

static bool on_starting(Connection *connection) {
        Transport *transport = connection->transport;

        if (admission_handshake(&transport->admission, connection->slot, transport_now(transport)))
                return true;
        transport_log(transport, TRANSPORT_EVENT_FLOOD, connection->address_text, NULL, NULL,
                        "too many handshakes from unauthenticated clients");
        return false;
}

static void on_open(Connection *connection) {
        Transport *transport = connection->transport;
        const Fingerprint *fingerprint = connection_fingerprint(connection);
        const Barred *barred;
        Link *link;

        if (fingerprint_equal(fingerprint, identity_fingerprint(transport->identity))) {
                handshake_reject(connection, &(Refusal){ .reason = (char *) "the node connected to itself" },
                                NULL);
                return;
        }
        /* checked first, in case a key is listed as both removed and a peer */
        barred = find_barred(transport, fingerprint);
        if (barred) {
                transport_log(transport, TRANSPORT_EVENT_BARRED, connection->address_text, barred->node_id,
                                fingerprint, "a removed node tried to connect");
                if (transport->callbacks.outsider)
                        transport->callbacks.outsider(
                                        transport->userdata, barred->node_id, connection->address_text);
                handshake_reject(connection, &(Refusal){ .kind = REFUSAL_BARRED }, barred);
                return;
        }
        link = link_by_fingerprint(transport, fingerprint);
        if (link) {
                connection_trust(connection);
                link_accept(link, connection);
        } else
                unauthenticated_accept(transport, connection);
}

static void on_closed(Connection *connection, int error, const char *why) {
        if (error == -EPROTO || error == -EBADMSG || error == -EMSGSIZE)
                transport_log(connection->transport, TRANSPORT_EVENT_PROTOCOL, connection->address_text,
                                NULL, NULL, why);
}

static const ConnectionHandler accepted_handler = {
        .starting = on_starting,
        .open = on_open,
        .closed = on_closed,
};

static bool is_expected(const Transport *transport, const AddressKey *address) {
        for (unsigned i = 0; i < transport->links->len; i++)
                if (link_is_at(g_ptr_array_index(transport->links, i), address))
                        return true;
        return false;
}

static void admit(Transport *transport, Connection *connection) {
        AddressKey key = address_key(&connection->address);
        void *evicted;

        connection->admission = &transport->admission;
        connection->slot = admission_enter(
                        &transport->admission, &key, is_expected(transport, &key), connection, &evicted);
        if (!evicted)
                return;
        ((Connection *) evicted)->slot = NULL;
        transport_log(transport, TRANSPORT_EVENT_FLOOD, ((Connection *) evicted)->address_text, NULL, NULL,
                        "too many unauthenticated connections");
        connection_end(evicted, -EBUSY, "closed to make room for a newer connection");
}

static void accept_connection(Transport *transport, int fd, const Address *address) {
        Connection *connection;

        if (connection_accepted(transport->event, transport->identity, fd, address, &accepted_handler,
                            &connection) < 0)
                return;
        (void) connection_set_user_timeout(connection, transport->times.user_timeout);
        connection_enlist(connection, transport, &transport->connections);
        connection_set_deadline(connection, usec_add(transport_now(transport), transport->times.untrusted),
                        -ETIMEDOUT, "authentication timed out");
        admit(transport, connection);
}

static int on_pause_over(sd_event_source *source, uint64_t usec, void *userdata) {
        Listener *listener = userdata;

        (void) sd_event_source_set_enabled(listener->io, SD_EVENT_ON);
        return 0;
}

/* the socket stays readable: without a pause the loop would spin */
static void pause_accepting(Listener *listener) {
        (void) sd_event_source_set_enabled(listener->io, SD_EVENT_OFF);
        listener->pause = sd_event_source_disable_unref(listener->pause);
        (void) sd_event_add_time_relative(listener->transport->event, &listener->pause, CLOCK_BOOTTIME,
                        ACCEPT_PAUSE_USEC, 0, on_pause_over, listener);
        transport_log(listener->transport, TRANSPORT_EVENT_FLOOD, "?", NULL, NULL,
                        "cannot accept connections: no file descriptors left");
}

static int on_accept(sd_event_source *source, int fd, uint32_t revents, void *userdata) {
        Listener *listener = userdata;

        for (unsigned i = 0; i < ACCEPT_AT_ONCE; i++) {
                Address address = { .length = sizeof address.in6 };
                int accepted = accept4(fd, &address.sa, &address.length, SOCK_NONBLOCK | SOCK_CLOEXEC);

                if (accepted >= 0) {
                        accept_connection(listener->transport, accepted, &address);
                        continue;
                }
                if (errno == EMFILE || errno == ENFILE || errno == ENOBUFS || errno == ENOMEM)
                        pause_accepting(listener);
                else if (errno != EAGAIN)
                        continue; /* ECONNABORTED and the like concern one connection */
                return 0;
        }
        return 0;
}

int listener_new(Transport *transport, int fd_consumed, Listener **ret) {
        Listener *listener = g_new0(Listener, 1);
        int r;

        listener->transport = transport;
        listener->fd = fd_consumed;
        socket_limit_segments(fd_consumed);
        r = sd_event_add_io(transport->event, &listener->io, fd_consumed, EPOLLIN, on_accept, listener);
        if (r < 0) {
                listener_free(listener);
                return r;
        }
        *ret = listener;
        return 0;
}

void listener_free(void *userdata) {
        Listener *listener = userdata;

        (void) sd_event_source_disable_unref(listener->io);
        (void) sd_event_source_disable_unref(listener->pause);
        (void) close_fd(listener->fd);
        g_free(listener);
}
