/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/network.h"

#include <assert.h>
#include <glib.h>
#include <sys/socket.h>

#include "base/limits.h"

static void free_resolver(void *resolver) {
        (void) resolver_free(resolver);
}

int network_new(sd_event *event, const NetworkOptions *options, Network **ret) {
        static const NetworkOptions defaults = {};
        _cleanup_(network_freep) Network *network = NULL;
        int (*make_socket)(int, int, int);
        int r;

        assert(event);
        assert(ret);

        options = options ?: &defaults;
        make_socket = options->make_socket ?: socket;
        network = g_new0(Network, 1);
        network->event = sd_event_ref(event);
        network->dns_servers = g_strdup(options->dns_servers);
        network->dns_memory = options->dns_memory;
        network->other_resolvers = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, free_resolver);
        r = resolver_new(event,
                        &(ResolverOptions){ .servers = options->dns_servers,
                                        .make_socket = make_socket,
                                        .memory = network->dns_memory },
                        &network->resolver);
        if (r < 0)
                return r;
        r = poller_new(event, &network->poller);
        if (r < 0)
                return r;
        r = curl_loop_new(event, network->poller, &network->curl);
        if (r < 0)
                return r;
        network->dial = (DialOptions){ event, network->poller, network->resolver, make_socket,
                options->families };
        network->authorities = authorities_new(
                        options->ca_file ? (const char *[]){ options->ca_file, NULL } : NULL);

        *ret = TAKE_PTR(network);
        return 0;
}

Network *network_free(Network *network) {
        if (!network)
                return NULL;

        (void) authorities_free(network->authorities);
        (void) curl_loop_free(network->curl);
        (void) poller_free(network->poller);
        (void) resolver_free(network->resolver);
        g_hash_table_unref(network->other_resolvers);
        g_free(network->dns_servers);
        (void) sd_event_unref(network->event);
        g_free(network);
        return NULL;
}

static gboolean is_idle(void *servers, void *resolver, void *userdata) {
        return resolver_is_idle(resolver);
}

int network_resolver(Network *network, const char *servers, Resolver **ret) {
        Resolver *resolver =
                        servers ? g_hash_table_lookup(network->other_resolvers, servers) : network->resolver;
        int r;

        if (!resolver) {
                r = resolver_new(network->event,
                                &(ResolverOptions){ .servers = servers,
                                                .make_socket = network->dial.make_socket,
                                                .memory = network->dns_memory },
                                &resolver);
                if (r < 0)
                        return r;
                if (g_hash_table_size(network->other_resolvers) >= RESOLVER_LISTS_KEPT)
                        (void) g_hash_table_foreach_remove(network->other_resolvers, is_idle, NULL);
                (void) g_hash_table_insert(network->other_resolvers, g_strdup(servers), resolver);
        }
        resolver_hold(resolver);
        *ret = resolver;
        return 0;
}

void network_reload(Network *network) {
        assert(network);

        authorities_reload(network->authorities);
        resolver_reload(network->resolver);
}
