/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What all connections of one event loop share. Probes have an event loop, and so a Network, of their
 * own. */

#include <glib.h>

#include "net/authorities.h"
#include "net/curl-loop.h"
#include "net/dial.h"

typedef struct NetworkOptions {
        const char *ca_file;   /* PEM; NULL: the system's */
        DnsMemory *dns_memory; /* borrowed, for all resolvers; may be NULL */
        FamilyMemory *families; /* borrowed; may be NULL */

        /* for tests */
        const char *dns_servers; /* instead of resolv.conf's, as "127.0.0.1:5353" */
        int (*make_socket)(int family, int type, int protocol); /* instead of socket(2) */
} NetworkOptions;

typedef struct Network {
        sd_event *event;
        Poller *poller;
        Resolver *resolver;
        char *dns_servers;           /* of that resolver; NULL: those of resolv.conf */
        GHashTable *other_resolvers; /* by their servers */
        DnsMemory *dns_memory;
        DialOptions dial;
        CurlLoop *curl;
        Authorities *authorities;
} Network;

/* options: copied; NULL for none */
int network_new(sd_event *event, const NetworkOptions *options, Network **ret);
Network *network_free(Network *network); /* after all its connections */
DEFINE_CLEANUP(Network, network_free);

/* The resolver for these servers, as in ResolverOptions. Borrowed until resolver_release(). Not from within
 * a call-back of a resolver that is idle. */
int network_resolver(Network *network, const char *servers, Resolver **ret);

/* Reloads resolv.conf, hosts and the CA certificates. Open connections continue. */
void network_reload(Network *network);
