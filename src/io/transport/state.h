/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* State and functions that are private to transport/. */

#include "base/limits.h"
#include "net/resolver.h"
#include "transport/connection.h"
#include "transport/handshake.h"
#include "transport/joining.h"
#include "transport/rivals.h"

typedef struct Link Link;
typedef struct Listener Listener;

typedef void (*later_t)(void *userdata);

struct Transport {
        sd_event *event;
        const TransportIdentity *identity;
        char *cluster_id;
        uint64_t value_format;
        uint64_t level;
        uint64_t level_min; /* of peers */
        uint64_t incarnation;
        TransportTimes times;
        TransportCallbacks callbacks;
        void *userdata;
        bool closing; /* being freed */
        bool has_stopped_dialling;
        Resolver *resolver;
        Admission admission;
        JoinKey join_key;
        bool has_join_key;
        JoinKey token_key;
        usec_t token_expires; /* CLOCK_BOOTTIME; 0: there is no token */
        /* The fingerprint of the first client that has proven the token, or "" */
        char token_holder[FINGERPRINT_TEXT_SIZE];
        bool free_bind;
        GPtrArray *listeners; /* of Listener */
        GPtrArray *links;     /* of Link */
        GPtrArray *barred;    /* of Barred */
        GQueue connections;   /* of Connection, all that live */
        GQueue calls;         /* of TransportCall, that wait for our answer */
        GQueue sessions;      /* of JoinSession */
        GQueue later_queue;
        sd_event_source *later;
        GHashTable *logged; /* see events.c */
        unsigned n_dropped;
        char *dropped_address;
        sd_event_source *dropped_timer;
        uint64_t next_call_id;
};

usec_t transport_now(const Transport *transport);
/* Calls it on the next turn of the loop, or when the transport is freed. */
void transport_later(Transport *transport, later_t function, void *userdata);
/* Call the functions that are waiting: at once, and as the handler of Transport.later. */
void transport_run_later(Transport *transport);
int transport_on_later(sd_event_source *source, void *userdata);

/* events.c */
void transport_log(Transport *transport, TransportEventKind kind, const char *address, const char *node_id,
                const Fingerprint *fingerprint, /* NULL: none */
                const char *text);

/* calls.c: pending outgoing calls. IDs are unique in the transport, so a reply may arrive on any connection
 * of the same peer. */
typedef struct CallTable {
        Transport *transport;
        GHashTable *pending;
} CallTable;
void call_table_init(CallTable *table, Transport *transport);
void call_table_done(CallTable *table, int error, const char *text); /* fails the calls asynchronously */
int call_table_send(CallTable *table, Connection *connection, const char *method, const char *params,
                bool urgent, usec_t deadline_usec, transport_answer_t answer, void *userdata);
void call_table_answer(CallTable *table, const Envelope *envelope);
/* fails the calls that were sent on this connection */
void call_table_fail(CallTable *table, const Connection *connection, int error, const char *text);

/* A peer's call (link), or a joiner's (connection). */
TransportCall *incoming_call_new(Transport *transport, Link *link, Connection *connection, uint64_t id);
Connection *incoming_call_connection(const TransportCall *call);    /* of a joiner; it may be closed */
void incoming_calls_forget(Transport *transport, const Link *link); /* NULL: all */
unsigned incoming_calls_count(const Transport *transport, const Link *link);

/* listener.c */
int listener_new(Transport *transport, int fd_consumed, Listener **ret);
void listener_free(void *listener);
int listener_fd(const Listener *listener);

/* link.c: one configured peer */
struct Link {
        Transport *transport;
        char *node_id;
        char *advertise;
        Fingerprint fingerprint;
        Fingerprint second_key;  /* differs only while the peer rotates its key */
        Connection *current;     /* up: hellos have been exchanged */
        bool reported_up;        /* peer_up() has been called, peer_down() not yet */
        uint64_t incarnation;    /* of `current` */
        AddressKey last_address; /* of the last `current`; valid if was_up */
        bool was_up;
        bool removed;
        CallTable calls;

        Connection *dialling; /* up to the listener's hello */
        const ConnectionHandler *dial_handler;
        Rivals *rivals; /* of dialling */
        Resolve *resolve;
        sd_event_source *redial;
        usec_t wait; /* before the next dial */
        Address addresses[ADDRESSES_MAX];
        size_t n_addresses;
        size_t next_address;
        usec_t looked_up;
};

Link *link_by_node_id(const Transport *transport, const char *node_id);
Link *link_by_fingerprint(const Transport *transport, const Fingerprint *fingerprint);
bool link_has_key(const Link *link, const Fingerprint *fingerprint);
bool link_is_at(const Link *link, const AddressKey *address);
bool link_is(const Link *link, const char *node_id, const Fingerprint *fingerprint);
void link_schedule_dial(Link *link, usec_t wait_usec);
void link_redial(Link *link); /* after the back-off, unless connected or dialling */
void link_stop_dialling(Link *link);

/* peers.c */
Link *link_new(Transport *transport, const Peer *peer, const Fingerprint *fingerprint);
/* Closes the link's connections; a barred peer is sent the reason first. Callbacks run on the next loop
 * iteration, and then the link is freed. */
void link_remove(Link *link, const Barred *barred);
void link_update(Link *link, const Peer *peer);
Link *link_clone(const Link *link);                   /* a new one of the same peer */
void link_accept(Link *link, Connection *connection); /* accepted with this link's key */

/* unauthenticated.c */
void unauthenticated_accept(Transport *transport, Connection *connection); /* accepted with an unknown key */
void unauthenticated_free(Connection *connection); /* frees the client before the connection is dropped */
/* Frees the client, which has proven a key, so that the caller can set another handler. Returns the client's
 * node ID, or NULL if the connection is gone. */
char *unauthenticated_release(Connection *connection);
/* joining.c */
void join_session_abandon(JoinSession *session); /* the transport is being freed */

/* join-proof.c: join_proof() for an open connection, as hex digits. NULL on failure; the caller frees. */
char *join_proof_make(
                const Connection *connection, const JoinKey *key, JoinRole role, const char *cluster_id);
bool join_proof_verify(const Connection *connection, const JoinKey *key, JoinRole role,
                const char *cluster_id, const char *proof);
