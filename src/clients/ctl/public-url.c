/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/public-url.h"

#include <string.h>

#include "base/names.h"
#include "client/units.h"

char *advertised_host(const char *advertise) {
        const char *colon = advertise ? strrchr(advertise, ':') : NULL;

        return colon ? g_strndup(advertise, (size_t) (colon - advertise)) : g_strdup("127.0.0.1");
}

bool listens_everywhere(const char *address) {
        return g_str_has_prefix(address, "[::]:") || g_str_has_prefix(address, "0.0.0.0:");
}

char *public_url(const char *host, const char *address) {
        if (listens_everywhere(address))
                return g_strconcat("http://", host, strrchr(address, ':'), NULL);
        return g_strconcat("http://", address, NULL);
}

char *public_url_of_page(Context *context, const char *name) {
        _cleanup_(client_error_done) ClientError ignored = {};
        _cleanup_(node_info_freep) NodeInfo *node = NULL;
        sd_bus *bus = client_message_bus(context->client);
        g_auto(GStrv) addresses = bus ? unit_addresses(bus, PUBLIC_SOCKET_UNIT) : NULL;
        g_autofree char *host = NULL, *url = NULL;

        if (!addresses || !*addresses || client_read_node(context->client, &node, &ignored) < 0)
                return NULL;
        host = advertised_host(node->advertise);
        url = public_url(host, *addresses);
        return g_strdup_printf("%s/%s/", url, name);
}
