/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A TLS connection that carries messages. Its handler implements the protocol and changes as the other side
 * authenticates. An accepted connection gets a TLS session only when the first bytes arrive.
 *
 * A connection owns itself. After connection_end(), an error or its deadline, it calls handler->closed once
 * and is freed. Sending never calls the handler and never closes the connection synchronously. */

#include <systemd/sd-event.h>

#include "net/address.h"
#include "transport/admission.h"
#include "transport/tls.h"
#include "transport/transport.h"
#include "wire/frame.h"

typedef struct Connection Connection;

typedef struct ConnectionHandler {
        /* Optional. Called before the handshake of an accepted connection; false closes it. */
        bool (*starting)(Connection *connection);
        void (*open)(Connection *connection); /* the handshake is done, the other side's key is known */
        void (*message)(Connection *connection, const Envelope *envelope);
        void (*closed)(Connection *connection, int error, const char *why); /* error < 0; why: a phrase */
} ConnectionHandler;

typedef enum ConnectionState {
        CONNECTION_CONNECTING,
        CONNECTION_ACCEPTED, /* and silent so far */
        CONNECTION_HANDSHAKE,
        CONNECTION_OPEN,
        CONNECTION_CLOSED
} ConnectionState;

struct Connection {
        unsigned n_ref;
        uint64_t serial;
        sd_event *event;
        const TransportIdentity *identity;
        const ConnectionHandler *handler;
        void *owner; /* the handler's */
        Transport *transport;
        GQueue *list; /* that holds it as long as it lives; may be NULL */
        GList link;
        Admission *admission;
        AdmissionSlot *slot; /* NULL once trusted, or dialled */
        ConnectionState state;
        bool dialled;
        bool finishing; /* no more to send after what waits */
        bool sent_close;
        bool overflow; /* the queue is over its limit: closed on the next turn */
        int fd;
        Tls *tls;
        Address address;
        char *address_text;
        uint64_t level;       /* in the hello of a peer or of an unauthenticated client */
        usec_t last_received; /* CLOCK_BOOTTIME */
        uint64_t n_received;  /* bytes */
        FrameReader reader;
        FrameQueue queue;
        size_t queue_max; /* bytes; past it the connection is closed */
        GByteArray *out;  /* frames on their way into TLS */
        size_t out_sent;
        sd_event_source *io;
        sd_event_source *flush;
        sd_event_source *timer;
        int timer_error;
        const char *timer_why;
        usec_t linger; /* > 0: traffic postpones the timer */
};

/* fd: a connected, non-blocking socket, consumed also on failure */
int connection_accepted(sd_event *event, const TransportIdentity *identity, int fd_consumed,
                const Address *address, const ConnectionHandler *handler, Connection **ret);
/* -errno where connecting fails at once */
int connection_dial(sd_event *event, const TransportIdentity *identity, const Address *address,
                usec_t user_timeout_usec, const ConnectionHandler *handler, Connection **ret);
int connection_set_user_timeout(Connection *connection, usec_t usec);
/* Before a socket connects or accepts. The limit applies to both directions. */
void socket_limit_segments(int fd);

Connection *connection_ref(Connection *connection);
Connection *connection_unref(Connection *connection);
DEFINE_CLEANUP(Connection, connection_unref);

/* steps */
void connection_set_handler(Connection *connection, const ConnectionHandler *handler, void *owner);
/* Closes it with error and why at that time; USEC_INFINITY: never. why: a literal */
void connection_set_deadline(Connection *connection, usec_t boottime_usec, int error, const char *why);
/* Closes the connection after it has been idle for usec. */
void connection_linger(Connection *connection, usec_t usec, int error, const char *why);
/* Adds the connection to the list until it closes. */
void connection_enlist(Connection *connection, Transport *transport, GQueue *list);
/* Releases the admission slot. */
void connection_trust(Connection *connection);
/* The largest message that is read, and how much may wait to be sent. An accepted connection begins with the
 * limits of an unauthenticated client. */
void connection_set_limits(Connection *connection, size_t message_bytes, size_t queue_bytes);
/* -ENOTCONN, -EMSGSIZE, -ENOBUFS as transport_send(); the flush comes on the same turn of the loop */
int connection_send(Connection *connection, const Envelope *envelope, bool urgent);
/* Flushes the queue, sends close_notify and waits up to wait_usec for the other side. Discards further
 * input. */
void connection_finish(Connection *connection, usec_t wait_usec);
/* Closes immediately and discards the queue. Calls handler->closed synchronously. */
void connection_end(Connection *connection, int error, const char *why);
/* The same without calling the handler. */
void connection_drop(Connection *connection);

/* questions, once open */
const Fingerprint *connection_fingerprint(const Connection *connection);
bool connection_is_transferring(const Connection *connection); /* as transport_is_transferring() */

/* for connection-io.c */
usec_t connection_now(const Connection *connection); /* CLOCK_BOOTTIME of this loop iteration */
void connection_schedule_flush(Connection *connection);
