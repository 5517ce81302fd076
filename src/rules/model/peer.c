/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/peer.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "model/invitation.h"

static const Field peer_fields[] = {
        FIELD(Peer, node_id, FIELD_STRING, .max = NAME_MAX_BYTES, .flags = FIELD_REQUIRED | FIELD_FIXED),
        FIELD(Peer, name, FIELD_STRING, .max = NODE_NAME_MAX_BYTES, .value = "NAME",
                        .help = "Set the name of the node"),
        FIELD(Peer, advertise, FIELD_STRING, .max = ADVERTISE_MAX_BYTES, .flags = FIELD_NEEDED,
                        .alias = "address", .value = "HOST:PORT",
                        .help = "Set the address at which other nodes reach the node"),
        FIELD(Peer, fingerprint, FIELD_STRING, .max = NAME_MAX_BYTES, .flags = FIELD_FIXED),
        FIELD(Peer, cert_pem, FIELD_STRING, .max = CERT_PEM_MAX_BYTES, .flags = FIELD_FIXED),
        FIELD(Peer, next_fingerprint, FIELD_STRING, .max = NAME_MAX_BYTES, .flags = FIELD_INTERNAL),
        FIELD(Peer, joining, FIELD_BOOL, .flags = FIELD_INTERNAL),
        FIELD(Peer, order, FIELD_UINT, .flags = FIELD_INTERNAL),
        FIELD(Peer, revision, FIELD_UINT, .flags = FIELD_INTERNAL),
};
const ObjectType peer_type = OBJECT_TYPE(Peer, "peer", peer_fields);

static const Field barred_fields[] = {
        FIELD(Barred, node_id, FIELD_STRING, .max = NAME_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(Barred, fingerprint, FIELD_STRING, .max = NAME_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(Barred, version, FIELD_UINT),
};
const ObjectType barred_type = OBJECT_TYPE(Barred, "barred", barred_fields);

const char *peer_name(const Peer *peer) {
        return text_is_set(peer->name) ? peer->name : peer->node_id;
}

bool peer_is_among(const Peer *peer, char *const *nodes) {
        for (char *const *p = nodes; peer && p && *p; p++)
                if (g_strcmp0(*p, peer->node_id) == 0 || g_strcmp0(*p, peer->name) == 0)
                        return true;
        return !nodes || !*nodes;
}

bool peer_is_outbound_only(const Peer *peer) {
        return !text_is_set(peer->advertise);
}

const char *peer_address_cell(const Peer *peer) {
        return peer_is_outbound_only(peer) ? "outbound-only" : peer->advertise;
}

const char *peer_address_or_name(const Peer *peer) {
        return peer_is_outbound_only(peer) ? peer_name(peer) : peer->advertise;
}

/* It has the syntax of a host name. */
static bool is_node_token(const char *address) {
        return address && strstr(address, NODE_TOKEN_PREFIX) && token_find_secret(address);
}

/* Stored data may break these rules, so only a change that breaks one is refused. */
char *peer_address_refusal(const Peer *peer, const Peer *before, const GPtrArray *peers) {
        if (is_node_token(peer->advertise) && !(before && is_node_token(before->advertise)))
                return g_strdup("This is a token, not an address. Use host:port, such as "
                                "bravo.example.com:9901.");
        if (!peer_is_outbound_only(peer) || (before && peer_is_outbound_only(before)))
                return NULL;
        FOREACH (const Peer, other, peers)
                if (peer_is_outbound_only(other) && g_strcmp0(other->node_id, peer->node_id) != 0)
                        return g_strdup_printf("Only one node can be outbound-only: without an address, %s "
                                               "and %s could not reach each other. Forward a port to one of "
                                               "them, or use a VPN.",
                                        peer_name(other), peer_name(peer));
        return NULL;
}

bool node_name_is_valid(const char *name) {
        return name && g_ascii_isalnum(name[0]) && strlen(name) <= NODE_NAME_MAX_BYTES &&
               strspn(name, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "._-") == strlen(name);
}

char *node_name_of_host(const char *host) {
        g_autofree char *name = g_strndup(host, MIN(strcspn(host, "."), NODE_NAME_MAX_BYTES));

        return g_strdup(node_name_is_valid(name) ? name : "node");
}

static bool host_is_valid(const char *host, bool bracketed) {
        const char *allowed = bracketed ? ":.%-_" : ".-_";

        if (!*host || strlen(host) > 253)
                return false;
        for (const char *p = host; *p; p++)
                if (!g_ascii_isalnum(*p) && !strchr(allowed, *p))
                        return false;
        return true;
}

int address_split(const char *address, char **ret_host, uint16_t *ret_port) {
        g_autofree char *host = NULL;
        const char *colon;
        bool bracketed;
        guint64 port;

        assert(address);

        bracketed = address[0] == '[';
        if (bracketed) {
                const char *end = strchr(address, ']');

                if (!end || end[1] != ':')
                        return -EINVAL;
                host = g_strndup(address + 1, (size_t) (end - address - 1));
                colon = end + 1;
        } else {
                colon = strrchr(address, ':');
                if (!colon)
                        return -EINVAL;
                host = g_strndup(address, (size_t) (colon - address));
        }

        /* RFC 3986 section 3.2.2: brackets are for IPv6 alone */
        if (!host_is_valid(host, bracketed) || (bracketed && !strchr(host, ':')))
                return -EINVAL;
        if (!g_ascii_string_to_unsigned(colon + 1, 10, 1, UINT16_MAX, &port, NULL))
                return -EINVAL;

        if (ret_host)
                *ret_host = g_steal_pointer(&host);
        if (ret_port)
                *ret_port = (uint16_t) port;
        return 0;
}

char *address_join(const char *host, uint16_t port) {
        assert(host);
        return g_strdup_printf(strchr(host, ':') ? "[%s]:%u" : "%s:%u", host, (unsigned) port);
}
