/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "effects/shared-interfaces.h"

#include "api/container.h"
#include "net/address-order.h"
#include "transport/transport.h"

static bool is_dialled_privately(const LocalNode *local) {
        const Peer *self = value_peer(local->value, local_node_id(local));
        g_autofree char *host = nullptr;

        return self && !peer_is_outbound_only(self) && address_split(self->advertise, &host, nullptr) >= 0 &&
               host_looks_private(host);
}

/* In a container, a connection from the internet may seem to come from 172.17.0.1. So the address of a
 * caller counts only if the caller advertises it, or had to dial a private address itself. */
static char *interface_to(const LocalNode *local, const char *node_id) {
        bool is_advertised;
        Address address;

        if (!transport_peer_address(local->transport, node_id, &address, &is_advertised))
                return nullptr;
        if (!address_is_private(&address) || !(is_advertised || is_dialled_privately(local)))
                return nullptr;
        return address_network(&address, is_in_container());
}

char **shared_interfaces(const LocalNode *local, char *const *node_ids) {
        g_autoptr(GStrvBuilder) interfaces = g_strv_builder_new();

        for (char *const *id = node_ids; id && *id; id++) {
                g_autofree char *interface = interface_to(local, *id);

                if (interface)
                        g_strv_builder_add(interfaces, interface);
        }
        return g_strv_builder_end(interfaces);
}
