/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Messages and calls between peers, over one TLS 1.3 connection per peer. The connection's pinned key alone
 * identifies the sender. Nothing blocks, and no function runs a callback synchronously.
 * docs/development/wire.md describes the protocol. */

#include <systemd/sd-event.h>

#include "consensus/rejection.h"
#include "model/peer.h"
#include "net/address.h"
#include "net/network.h"
#include "transport/identity.h"

typedef struct Transport Transport;
typedef struct TransportCall TransportCall; /* a call of a peer, or of a joiner, that waits for its answer */

/* Tests shorten these. */
typedef struct TransportTimes {
        usec_t untrusted;    /* deadline for authentication */
        usec_t silent;       /* then a newer connection of the same key replaces an older */
        usec_t user_timeout; /* TCP_USER_TIMEOUT */
        usec_t redial_min;   /* doubles up to redial_max */
        usec_t redial_max;
        usec_t retire;  /* how long a replaced connection is still read */
        usec_t resolve; /* peers' host names are looked up again after this */
        usec_t event;   /* minimum interval between similar events */
} TransportTimes;
extern const TransportTimes transport_times_default;

typedef struct TransportOptions {
        const TransportIdentity *identity; /* borrowed; must outlive the transport */
        Network *network;                  /* the same */
        const char *cluster_id;            /* copied; NULL or "": none yet, then no peer comes up */
        uint64_t value_format;       /* the newest format of values this node reads; announced in hello */
        uint64_t level;              /* likewise: core/levels.h */
        uint64_t incarnation;        /* random, of this process: consensus/sightings.h */
        const TransportTimes *times; /* copied; NULL: the defaults */
        bool free_bind;              /* listen even if the address does not exist yet, as at boot */
} TransportOptions;

/* From the peer's hello. Borrowed for the call. */
typedef struct TransportPeerInfo {
        const char *node_id;
        const char *address; /* numeric, with port */
        uint64_t protocol;
        uint64_t value_format;
        uint64_t level;
        bool dialled; /* by us */
} TransportPeerInfo;

/* Rate-limited events for the journal. `suppressed` counts similar events that were dropped. */
typedef enum TransportEventKind {
        TRANSPORT_EVENT_UNAUTHENTICATED, /* a client with an unknown key was rejected */
        TRANSPORT_EVENT_FLOOD,           /* connections were dropped because there were too many */
        TRANSPORT_EVENT_JOIN_FAILED,     /* a wrong or missing proof */
        TRANSPORT_EVENT_JOIN_PROVEN,     /* a client proved the secret */
        TRANSPORT_EVENT_BARRED,          /* a removed node tried to connect */
        TRANSPORT_EVENT_WRONG_KEY,       /* an unexpected key at a peer's address */
        TRANSPORT_EVENT_REFUSED,         /* either side rejected the hello */
        TRANSPORT_EVENT_UNREACHABLE,     /* dialling a peer failed */
        TRANSPORT_EVENT_PROTOCOL,        /* protocol violation */
        _TRANSPORT_EVENT_KIND_MAX
} TransportEventKind;
DECLARE_STRTAB(transport_event_kind, TransportEventKind);

typedef struct TransportEvent {
        TransportEventKind kind;
        const char *address;     /* numeric, with port; never NULL */
        const char *node_id;     /* of the peer concerned, "" when none */
        const char *fingerprint; /* of the key that was shown, "" when none was */
        const char *text;        /* a sentence */
        unsigned suppressed;
} TransportEvent;

typedef struct JoinState JoinState;
typedef struct Joiner Joiner;

/* All are called from the loop; strings are borrowed for the call. Any may be NULL. */
typedef struct TransportCallbacks {
        void (*peer_up)(void *userdata, const TransportPeerInfo *info);
        void (*peer_down)(void *userdata, const char *node_id, const char *reason);
        /* A connection presented this identity, even if it was then rejected. node_id is this node's own if
         * a peer reports another host with the same identity. */
        void (*sighted)(void *userdata, const char *node_id, uint64_t incarnation, const char *address);
        /* node_id is the peer whose pinned key carried it; params is one JSON object (decode it with its
         * table) */
        void (*message)(void *userdata, const char *node_id, const char *method, const char *params);
        /* must end, now or later, in exactly one of transport_call_reply() and transport_call_fail() */
        void (*call)(void *userdata, const char *node_id, const char *method, const char *params,
                        TransportCall *call);
        /* node_id, a member, says that this node's key was removed */
        void (*barred)(void *userdata, const char *node_id, const char *cluster_id, uint64_t version);
        /* A connection with node_id, a member, has failed for another reason than `barred`. */
        void (*rejected)(void *userdata, const char *node_id, Rejection rejection);
        /* A client was turned away that takes itself for a member. node_id: of its barred key; NULL: its key
         * is unknown, and it only claims to be in this cluster. */
        void (*outsider)(void *userdata, const char *node_id, const char *address);
        void (*event)(void *userdata, const TransportEvent *event);
        /* See joining.h. join_state fills in the state, except node_id and cluster_id; the state owns its
         * strings. join_call is like call, from a client that has proven the secret. */
        void (*join_state)(void *userdata, JoinState *state);
        void (*join_call)(void *userdata, const Joiner *joiner, const char *method, const char *params,
                        TransportCall *call);
        /* False if there is no such invitation, or if it has expired. */
        bool (*invitation_key)(void *userdata, const char *id, JoinKey *ret);
} TransportCallbacks;

/* transport_free() ends pending calls with -ECANCELED. Unanswered TransportCalls stay valid, and their
 * replies are discarded. */
int transport_new(const TransportOptions *options, const TransportCallbacks *callbacks, /* copied */
                void *userdata, Transport **ret);
Transport *transport_free(Transport *transport);
DEFINE_CLEANUP(Transport, transport_free);

/* Adds a listening socket. address is numeric; "::" covers IPv4 too. Port 0 picks a free port. */
int transport_listen(Transport *transport, const char *address, uint16_t port, char **reterr_text);
int transport_listen_fd(
                Transport *transport, int fd_consumed, char **reterr_text); /* from socket activation */
uint16_t transport_port(const Transport *transport); /* of the first socket; 0: none */

/* Sets the peers; the arguments are copied and this node is skipped. Dials new peers and closes the
 * connections of removed ones. peer_down() follows asynchronously. */
void transport_set_peers(Transport *transport, const Peer *const *peers, size_t n_peers,
                const Barred *const *barred, size_t n_barred);
/* Open connections remain, and peers may still dial this node. */
void transport_stop_dialling(Transport *transport);
/* Accepts a second key for this peer, until its pinned key changes. */
void transport_allow_key(Transport *transport, const char *node_id, const char *fingerprint);
/* For new connections. The previous identity must outlive the transport, too. */
void transport_set_identity(Transport *transport, const TransportIdentity *identity);
/* Another cluster id closes all connections of peers. */
void transport_set_cluster(Transport *transport, const char *cluster_id);
/* Rejects the peers whose hello has a lower level, and closes their connections. */
void transport_set_level_min(Transport *transport, uint64_t level);
/* Copied. NULL disables joining with the cluster secret. */
void transport_set_join_key(Transport *transport, const JoinKey *key);
/* Also accepts the key of this node's token, until expires_usec (CLOCK_BOOTTIME). Copied. NULL ends that.
 * Sessions that have proven an earlier token can make no further call. */
void transport_set_token_key(Transport *transport, const JoinKey *key, usec_t expires_usec);

/* questions */
bool transport_is_up(const Transport *transport, const char *node_id);
/* The other end of the connection to that peer. False: it is not up. *ret_is_advertised: this node would
 * dial that address too, so no forwarder of a port has put its own in its place. */
bool transport_peer_address(
                const Transport *transport, const char *node_id, Address *ret, bool *ret_is_advertised);
/* since the last byte from that peer; USEC_INFINITY when it is not up */
usec_t transport_silence(const Transport *transport, const char *node_id);
/* Whether a long message is under way in either direction. If so, *ret_received has the bytes that have come
 * on that connection. */
bool transport_is_transferring(const Transport *transport, const char *node_id, uint64_t *ret_received);

/* verbs. params and result: one JSON object as text ("{}" or NULL for none), copied. Urgent ones (pings,
 * votes; at most FRAME_PIECE bytes) go before everything else. Delivery is not acknowledged and a short
 * message may arrive before a long one (over FRAME_PIECE) that was sent earlier. -ENOTCONN: not up;
 * -EMSGSIZE: over FRAME_MAX_TRUSTED; -ENOBUFS: SEND_QUEUE_MAX_BYTES wait, the connection is being closed. */
int transport_send(Transport *transport, const char *node_id, const char *method, const char *params,
                bool urgent);

/* One answer for each call: error 0 and result; -EREMOTE and text, the peer's sentence (or another result of
 * envelope_errno()); or -ETIMEDOUT, -ECONNRESET, -ECANCELED with a sentence of ours. After one of these
 * three the peer may have acted. */
typedef void (*transport_answer_t)(void *userdata, int error, const char *result, const char *text);
/* deadline_usec: CLOCK_BOOTTIME. As transport_send(), and -EBUSY: CALLS_PENDING_MAX are under way; then (<
 * 0) answer is not called. */
int transport_call(Transport *transport, const char *node_id, const char *method, const char *params,
                bool urgent, usec_t deadline_usec, transport_answer_t answer, void *userdata);

/* answering; each consumes the call. A peer that has gone meanwhile gets nothing. */
void transport_call_reply(TransportCall *call, const char *result);
void transport_call_fail(TransportCall *call, const char *text);
/* code: ERROR_CODE_* of wire/frame.h, or NULL */
void transport_call_fail_as(TransportCall *call, const char *code, const char *text);
