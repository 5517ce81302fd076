/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Finds the addresses of name servers that are given by name. */

#include "net/resolver.h"

typedef struct DnsServers DnsServers; /* one search in flight */

typedef struct DnsServersAnswer {
        ResolveResult result; /* RESOLVE_FOUND: at least one server has an address */
        const char *servers;  /* as in ResolverOptions */
        const char *detail;   /* why none has */
        bool is_public;       /* each server that was found has a public name */
        ReasonKind kind;      /* of the detail */
} DnsServersAnswer;

/* answer: borrowed for the call. The function may free the search. */
typedef void (*dns_servers_done_t)(void *userdata, const DnsServersAnswer *answer);

/* servers: at most RESOLVERS_MAX, as resolver_split() takes them. After patience_usec, the search ends as
 * soon as one server has an address. done is called once, and never from within. */
DnsServers *dns_servers_find(sd_event *event, Resolver *resolver, char *const *servers, usec_t patience_usec,
                dns_servers_done_t done, void *userdata);
void dns_servers_expire(DnsServers *search);      /* at the caller's deadline; calls done from within */
DnsServers *dns_servers_free(DnsServers *search); /* NULL is fine */
