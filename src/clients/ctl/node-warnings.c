/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/node-warnings.h"

#include <netdb.h>

#include "base/names.h"
#include "base/text.h"
#include "client/units.h"
#include "config/host.h"
#include "config/node-advice.h"
#include "ctl/output.h"

#define LOOKUP_SECONDS 3

/* A name server that is silent proves nothing, and must not hold up the command. */
static bool is_unknown(const char *host) {
        /* A lookup that is still running keeps using its request. */
        static struct gaicb request;
        struct gaicb *requests[] = { &request };
        int r;

        request.ar_name = g_intern_string(host);
        if (getaddrinfo_a(GAI_NOWAIT, requests, 1, /* sig= */ NULL) != 0)
                return false;
        (void) gai_suspend((const struct gaicb *const *) requests, 1,
                        &(struct timespec){ .tv_sec = LOOKUP_SECONDS });
        r = gai_error(&request);
        if (r == 0)
                freeaddrinfo(request.ar_result);
        return r == EAI_NONAME || r == EAI_NODATA;
}

void warn_of_unknown_host(const Context *context, const char *node, const char *address, const char *then) {
        g_autofree char *host = NULL, *ascii = NULL, *command = node_address_command(node);

        /* Another machine may know other names. */
        if (context->host || context->machine || address_split(address ?: "", &host, NULL) < 0 ||
                        g_hostname_is_ip_address(host))
                return;
        ascii = g_hostname_to_ascii(host);
        if (ascii && is_unknown(ascii))
                warn("This host cannot find the name %s. If it is mistyped, run \"%s\"%s.", host, command,
                                then);
}

/* These are only warnings, so a failure is no error. */
static GPtrArray *list_peers(const Context *context) {
        _cleanup_(client_error_done) ClientError ignored = {};
        GPtrArray *peers = NULL;

        (void) client_read(context->client, "ListPeers", &peers, &ignored);
        return peers;
}

void warn_of_offline_nodes(const Context *context) {
        g_autoptr(GPtrArray) peers = list_peers(context);

        FOREACH (const PeerInfo, info, peers)
                if (!info->live && !info->peer.joining)
                        warn("Node %s is offline. If the new host takes its place, use the token of \"quctl "
                             "node replace %s\" instead.",
                                        peer_name(&info->peer), peer_name(&info->peer));
}

static void warn_of_succession(const Peer *old, const Peer *node) {
        const Succession succession = node_succession(old, node);
        g_autofree char *advice = node_succession_advice(old, node);

        if (succession == SUCCESSION_BY_ADDRESS)
                warn("Node %s had the same address. It is offline, but still counts for the quorum. To "
                     "replace it, %s.",
                                peer_name(old), advice);
        else if (succession == SUCCESSION_BY_NAME)
                warn("Node %s is offline, but still counts for the quorum. If %s takes its place, %s.",
                                peer_name(old), peer_name(node), advice);
}

void warn_of_predecessor(const Context *context, const char *node_name) {
        g_autoptr(GPtrArray) peers = list_peers(context);

        FOREACH (const PeerInfo, node, peers) {
                if (g_strcmp0(node->peer.name, node_name) != 0)
                        continue;
                FOREACH (const PeerInfo, old, peers)
                        if (!old->live)
                                warn_of_succession(&old->peer, &node->peer);
        }
}

/* With beat_url, they all use that one address. */
static bool jobs_may_use_any_node(const Context *context) {
        _cleanup_(client_error_done) ClientError ignored = {};
        _cleanup_(node_info_freep) NodeInfo *node = NULL;
        g_autoptr(GPtrArray) checks = NULL;

        if (client_read_node(context->client, &node, &ignored) < 0 || text_is_set(node->beat_url) ||
                        client_read(context->client, "ListChecks", &checks, &ignored) < 0)
                return false;
        FOREACH (const CheckInfo, info, checks)
                if (info->check.type == CHECK_BEAT && text_is_set(info->check.token))
                        return true;
        return false;
}

void warn_of_closed_beat_port(const Context *context) {
        sd_bus *bus = client_message_bus(context->client);
        g_auto(GStrv) addresses = bus ? unit_addresses(bus, PUBLIC_SOCKET_UNIT) : NULL;

        if (bus && !addresses && jobs_may_use_any_node(context))
                warn("Servers and jobs cannot report to this node yet. %s \"systemctl enable "
                     "--now " PUBLIC_SOCKET_UNIT "\". Then run \"quptime-beat host --test\" on a server, to "
                     "see whether it reaches this node.",
                                unit_is_installed(bus, PUBLIC_SOCKET_UNIT)
                                                ? "Run"
                                                : "Install the package quptime-http, and run");
}
