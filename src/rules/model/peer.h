/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A peer is a node as listed in the cluster configuration. */

#include "model/field.h"

typedef struct Peer {
        char *node_id;     /* lower-case UUID; nodes are ranked by it */
        char *name;        /* unique in the cluster */
        char *advertise;   /* host:port where others reach it; empty: the node is outbound-only */
        char *fingerprint; /* "sha256:" + hex of the SPKI: its identity */
        char *cert_pem;
        char *next_fingerprint; /* also accepted, while the node rotates its key */
        bool joining;           /* admitted, not yet a voter and not counted in N */
        uint64_t order;
        uint64_t revision;
} Peer;
DECLARE_OBJECT(Peer, peer);

#define NODE_NAME_MAX_BYTES 63 /* like one label of a host name */

#define NODE_NAME_RULE "use up to 63 letters, digits and \"._-\", and begin with a letter or digit"

const char *peer_name(const Peer *peer); /* the node ID if it has no name */
/* nodes: names or IDs. An empty list means all nodes. peer may be NULL. */
bool peer_is_among(const Peer *peer, char *const *nodes);
bool node_name_is_valid(const char *name);
/* A valid name for the node on this host: "alpha" for "alpha.example.com". The caller frees it. */
char *node_name_of_host(const char *host);

/* An outbound-only node has no address, and dials all other nodes. */
bool peer_is_outbound_only(const Peer *peer);
const char *peer_address_cell(const Peer *peer);    /* for tables: the address, or "outbound-only" */
const char *peer_address_or_name(const Peer *peer); /* for sentences */
/* Why `peer` cannot get its address, or become outbound-only. NULL: it can. before: its previous version,
 * NULL for a new node. peers: the other nodes after the change; the list may include `peer`. The caller
 * frees the text. */
char *peer_address_refusal(const Peer *peer, const Peer *before, const GPtrArray *peers);

/* A key that was removed and is never admitted again. */
typedef struct Barred {
        char *node_id;
        char *fingerprint;
        uint64_t version; /* configuration version of the removal */
} Barred;
DECLARE_OBJECT(Barred, barred);

/* Splits "host:port", "[v6]:port" into host (no brackets; caller frees) and port 1..65535.
 * -EINVAL: no port, no host, an IPv6 address without brackets, or a character no host name has. */
int address_split(const char *address, char **ret_host, uint16_t *ret_port);
/* The inverse of address_split(). The caller frees. */
char *address_join(const char *host, uint16_t port);
