/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The socket of a connection: connecting, the TLS handshake, reading and writing. */

#include <assert.h>
#include <errno.h>
#include <linux/sockios.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/epoll.h>
#include <sys/ioctl.h>

#include "base/limits.h"
#include "transport/connection.h"
#include "wire/codec.h"

#define READ_BYTES 16384         /* one TLS record */
#define READ_BUDGET (256 * 1024) /* of one turn, so that one fast peer does not hold the loop */
#define WRITE_ENOUGH 16384       /* gathers short messages into one record */
#define UNSENT_BYTES 16384       /* limits the kernel's queue, which urgent messages cannot overtake */
/* With the headers of IPv6 and TCP, a packet has at most 1,280 bytes. Tunnels and PPPoE lines may drop
 * larger ones without notice. */
#define SEGMENT_BYTES 1220

static void watch(Connection *connection, bool for_writing) {
        bool reading = connection->state != CONNECTION_HANDSHAKE || !for_writing;

        (void) sd_event_source_set_io_events(
                        connection->io, (reading ? EPOLLIN : 0) | (for_writing ? EPOLLOUT : 0));
}

static void send_close(Connection *connection) {
        int r = tls_bye(connection->tls);

        if (r == -EAGAIN)
                watch(connection, /* for_writing= */ true);
        else if (r < 0)
                connection_end(connection, r, tls_error(connection->tls));
        else {
                connection->sent_close = true;
                watch(connection, /* for_writing= */ false);
        }
}

/* Writes until the queue is empty or the socket is full. Pulls little at a time, so that urgent messages can
 * overtake. */
static void flush(Connection *connection) {
        if (connection->overflow) {
                connection_end(connection, -ENOBUFS, "send queue is full");
                return;
        }
        for (;;) {
                ssize_t n;

                if (connection->out && connection->out_sent == connection->out->len) {
                        if (connection->out->len > WRITE_ENOUGH)
                                g_clear_pointer(&connection->out, g_byte_array_unref);
                        else
                                g_byte_array_set_size(connection->out, 0);
                        connection->out_sent = 0;
                }
                if (!connection->out || connection->out->len == 0) {
                        if (frame_queue_is_empty(&connection->queue))
                                break;
                        if (!connection->out)
                                connection->out = g_byte_array_new();
                        frame_queue_pull(&connection->queue, connection->out, WRITE_ENOUGH);
                }
                n = tls_send(connection->tls, connection->out->data + connection->out_sent,
                                connection->out->len - connection->out_sent);
                if (n == -EAGAIN) {
                        watch(connection, /* for_writing= */ true);
                        return;
                }
                if (n < 0) {
                        connection_end(connection, (int) n, tls_error(connection->tls));
                        return;
                }
                connection->out_sent += (size_t) n;
        }

        g_clear_pointer(&connection->out, g_byte_array_unref); /* an idle connection keeps no buffer */
        if (connection->finishing && !connection->sent_close)
                send_close(connection);
        else
                watch(connection, /* for_writing= */ false);
}

static void handle_message(Connection *connection, GBytes *message) {
        g_autofree char *text = NULL;
        void *object;
        size_t size;
        const char *bytes = g_bytes_get_data(message, &size);

        if (codec_decode(&envelope_type, bytes, size, &object, &text) < 0) {
                connection_end(connection, -EBADMSG, text);
                return;
        }
        if (connection->handler->message)
                connection->handler->message(connection, object);
        (void) envelope_free(object);
}

static void handle_bytes(Connection *connection, const void *bytes, size_t size) {
        GBytes *message;
        int r;

        if (connection->finishing)
                return;
        r = frame_reader_feed(&connection->reader, bytes, size, &message);
        while (r > 0) {
                handle_message(connection, message);
                g_bytes_unref(message);
                if (connection->state != CONNECTION_OPEN || connection->finishing)
                        return;
                r = frame_reader_feed(&connection->reader, NULL, 0, &message);
        }
        if (r == -EMSGSIZE)
                connection_end(connection, r, "sent a message that is too large");
        else if (r < 0)
                connection_end(connection, r, "sent an invalid frame");
}

static void receive(Connection *connection) {
        uint8_t buffer[READ_BYTES];
        size_t budget = READ_BUDGET;

        while (connection->state == CONNECTION_OPEN) {
                ssize_t n = tls_recv(connection->tls, buffer, sizeof buffer);

                if (n == -EAGAIN)
                        return;
                if (n <= 0) {
                        connection_end(connection, n < 0 ? (int) n : -ECONNRESET,
                                        n < 0 ? tls_error(connection->tls) : "closed by the other side");
                        return;
                }
                connection->last_received = connection_now(connection);
                connection->n_received += (size_t) n;
                handle_bytes(connection, buffer, (size_t) n);
                if (connection->state != CONNECTION_OPEN)
                        return;
                if ((size_t) n >= budget) {
                        /* data buffered in GnuTLS does not make the socket readable */
                        if (tls_has_pending(connection->tls))
                                connection_schedule_flush(connection);
                        return;
                }
                budget -= (size_t) n;
        }
}

static void handshake(Connection *connection) {
        int r = tls_handshake(connection->tls);

        if (r == -EAGAIN) {
                watch(connection, tls_wants_write(connection->tls));
                return;
        }
        if (r < 0) {
                g_autofree char *why = g_strdup_printf("TLS: %s", tls_error(connection->tls));

                connection_end(connection, r, why);
                return;
        }
        connection->state = CONNECTION_OPEN;
        connection->last_received = connection_now(connection);
        watch(connection, /* for_writing= */ false);
        connection->handler->open(connection);
        receive(connection); /* data may have arrived with the handshake */
}

static void begin(Connection *connection, bool is_server) {
        int r = tls_new(connection->identity, connection->fd, is_server, &connection->tls);

        if (r < 0) {
                connection_end(connection, r, "cannot create a TLS session");
                return;
        }
        connection->state = CONNECTION_HANDSHAKE;
        handshake(connection);
}

static void connected(Connection *connection) {
        int error = 0;
        socklen_t size = sizeof error;

        if (getsockopt(connection->fd, SOL_SOCKET, SO_ERROR, &error, &size) < 0)
                error = errno;
        if (error > 0)
                connection_end(connection, -error, g_strerror(error));
        else
                begin(connection, /* is_server= */ false);
}

static void first_bytes(Connection *connection) {
        char byte;
        ssize_t n = recv(connection->fd, &byte, 1, MSG_PEEK | MSG_DONTWAIT);

        if (n < 0 && (errno == EAGAIN || errno == EINTR))
                return;
        if (n <= 0)
                connection_end(connection, -ECONNRESET, "closed before sending any data");
        else if (connection->handler->starting && !connection->handler->starting(connection))
                connection_end(connection, -EBUSY, "too many handshakes");
        else
                begin(connection, /* is_server= */ true);
}

static int on_io(sd_event_source *source, int fd, uint32_t revents, void *userdata) {
        _cleanup_(connection_unrefp) Connection *connection = connection_ref(userdata);

        switch (connection->state) {
        case CONNECTION_CONNECTING:
                connected(connection);
                break;
        case CONNECTION_ACCEPTED:
                first_bytes(connection);
                break;
        case CONNECTION_HANDSHAKE:
                handshake(connection);
                break;
        case CONNECTION_OPEN:
                if (revents & (EPOLLIN | EPOLLHUP | EPOLLERR))
                        receive(connection);
                if (connection->state == CONNECTION_OPEN && revents & EPOLLOUT)
                        flush(connection);
                break;
        case CONNECTION_CLOSED:
                break;
        }
        return 0;
}

static int on_flush(sd_event_source *source, void *userdata) {
        _cleanup_(connection_unrefp) Connection *connection = connection_ref(userdata);

        if (connection->state == CONNECTION_OPEN)
                flush(connection);
        if (connection->state == CONNECTION_OPEN && tls_has_pending(connection->tls))
                receive(connection);
        return 0;
}

static int connection_new(sd_event *event, const TransportIdentity *identity, int fd_consumed,
                const Address *address, const ConnectionHandler *handler, ConnectionState state,
                Connection **ret) {
        static uint64_t last_serial;
        _cleanup_(connection_unrefp) Connection *connection = g_new0(Connection, 1);
        int r;

        connection->n_ref = 1;
        connection->serial = ++last_serial;
        connection->fd = fd_consumed;
        connection->event = sd_event_ref(event);
        connection->identity = identity;
        connection->handler = handler;
        connection->state = state;
        connection->dialled = state == CONNECTION_CONNECTING;
        connection->address = *address;
        connection->address_text = address_with_port(address);
        connection->link.data = connection;
        frame_reader_init(&connection->reader, FRAME_MAX_UNTRUSTED);
        frame_queue_init(&connection->queue);
        connection->queue_max = connection->dialled ? SEND_QUEUE_MAX_BYTES : UNTRUSTED_QUEUE_MAX_BYTES;
        connection->last_received = connection_now(connection);

        r = sd_event_add_io(event, &connection->io, connection->fd,
                        state == CONNECTION_CONNECTING ? EPOLLOUT : EPOLLIN, on_io, connection);
        if (r < 0)
                return r;
        r = sd_event_add_defer(event, &connection->flush, on_flush, connection);
        if (r < 0)
                return r;
        r = sd_event_source_set_enabled(connection->flush, SD_EVENT_OFF);
        if (r < 0)
                return r;

        *ret = TAKE_PTR(connection);
        return 0;
}

static void set_option(int fd, int option, unsigned value) {
        (void) setsockopt(fd, IPPROTO_TCP, option, &value, sizeof value);
}

void socket_limit_segments(int fd) {
        set_option(fd, TCP_MAXSEG, SEGMENT_BYTES);
}

bool connection_is_transferring(const Connection *connection) {
        const bool is_receiving = frame_reader_is_within(&connection->reader);
        int unacknowledged = 0;

        (void) ioctl(connection->fd, SIOCOUTQ, &unacknowledged);
        return is_receiving || connection->queue.bytes + (size_t) unacknowledged > WRITE_ENOUGH;
}

int connection_set_user_timeout(Connection *connection, usec_t usec) {
        assert(connection);

        set_option(connection->fd, TCP_NODELAY, 1);
        set_option(connection->fd, TCP_NOTSENT_LOWAT, UNSENT_BYTES);
        set_option(connection->fd, TCP_USER_TIMEOUT, (unsigned) (usec / USEC_PER_MSEC));
        return 0;
}

int connection_accepted(sd_event *event, const TransportIdentity *identity, int fd_consumed,
                const Address *address, const ConnectionHandler *handler, Connection **ret) {
        return connection_new(event, identity, fd_consumed, address, handler, CONNECTION_ACCEPTED, ret);
}

int connection_dial(sd_event *event, const TransportIdentity *identity, const Address *address,
                usec_t user_timeout_usec, const ConnectionHandler *handler, Connection **ret) {
        _cleanup_(closep) int fd = -1;
        Connection *connection;
        int r;

        assert(address);
        assert(ret);

        fd = socket(address->sa.sa_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
        if (fd < 0)
                return -errno;
        socket_limit_segments(fd);
        /* before connect(): it also bounds the SYNs */
        set_option(fd, TCP_USER_TIMEOUT, (unsigned) (user_timeout_usec / USEC_PER_MSEC));
        if (connect(fd, &address->sa, address->length) < 0 && errno != EINPROGRESS)
                return -errno;

        r = connection_new(
                        event, identity, TAKE_FD(fd), address, handler, CONNECTION_CONNECTING, &connection);
        if (r < 0)
                return r;
        (void) connection_set_user_timeout(connection, user_timeout_usec);
        *ret = connection;
        return 0;
}
