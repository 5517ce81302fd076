/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The transport's own messages, which the manager never sees. See docs/development/wire.md. */

#include "model/field.h"
#include "transport/connection.h"
#include "wire/frame.h"

#define METHOD_HELLO "hello"
#define METHOD_REFUSED "refused"
#define METHOD_JOIN_PROBE "join.probe"
#define METHOD_JOIN_PROVE "join.prove"

typedef struct Hello {
        uint64_t protocol;
        char *node_id;
        char *cluster_id;
        uint64_t value_format;
        uint64_t level;       /* core/levels.h */
        uint64_t incarnation; /* of the process: consensus/sightings.h */
        bool stranger;        /* from the listener: the key is unknown, so only joining is allowed */
} Hello;
DECLARE_OBJECT(Hello, hello);

typedef enum RefusalKind {
        REFUSAL_OTHER,
        REFUSAL_BARRED,
        REFUSAL_DUPLICATE, /* there is a connection between us already */
        REFUSAL_CLUSTER,   /* another cluster, or another NodeID than the key's */
        _REFUSAL_KIND_MAX
} RefusalKind;
DECLARE_STRTAB(refusal_kind, RefusalKind);

typedef struct Refusal {
        RefusalKind kind;
        char *reason; /* a sentence */
        char *cluster_id;
        uint64_t version;     /* barred: configuration version of the removal */
        uint64_t incarnation; /* duplicate: of the existing connection */
        char *address;        /* duplicate: of the existing connection */
} Refusal;
DECLARE_OBJECT(Refusal, refusal);

typedef struct Proof {
        char *cluster_id; /* from the dialler: the cluster to join */
        char *invitation; /* from an invited dialler: the proof is of this invitation's key */
        char *proof;      /* 64 hex digits */
        bool wrong;       /* the listener's answer: the dialler's proof is not right */
} Proof;
DECLARE_OBJECT(Proof, proof);

/* Decodes the params of a message. NULL if they are missing or invalid. */
void *message_params(const ObjectType *type, const Envelope *envelope);

/* NULL if the message is not a valid hello. */
Hello *handshake_read_hello(const Envelope *envelope);
/* Fills in protocol, node_id, value_format and level. */
void handshake_send_hello(Connection *connection, Hello hello);
/* Sends the reason and closes the connection. barred is set for a removed key. */
void handshake_reject(Connection *connection, const Refusal *refusal, const Barred *barred);
