/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Asynchronous name resolution. Honours /etc/hosts, and repeats pending queries when the configuration
 * changes. Names may be international. If the query for one family gets no reply, the other family is used.
 *
 * If the servers of resolv.conf have no address for a local name, the C library is asked (net/nss.h). Only
 * its addresses count, because its errors do not say who is to blame.
 *
 * A resolver that refuses the query is a local problem. For all other failures, control questions decide
 * (net/dns-control.h). Without them, NXDOMAIN, SERVFAIL and a name without addresses count against the name,
 * and silence does not. */

#include <systemd/sd-event.h>

#include "base/cleanup.h"
#include "base/usec.h"
#include "model/reason.h"
#include "net/address.h"
#include "net/dns-control.h"

#define RESOLVER_BLOCKS "the name resolves to 0.0.0.0 or ::, so a resolver may block it"

typedef struct Resolver Resolver;
typedef struct Resolve Resolve; /* one look-up in flight */

typedef struct ResolverOptions {
        const char *servers;     /* "127.0.0.1:5353,[::1]:53" instead of resolv.conf's; NULL */
        const char *resolv_conf; /* NULL: FILE_RESOLV_CONF */
        const char *hosts;       /* NULL: FILE_HOSTS */
        int (*make_socket)(int family, int type, int protocol); /* NULL: socket(2) */
        DnsMemory *memory;                                      /* borrowed; may be NULL */
} ResolverOptions;

int resolver_new(sd_event *event, const ResolverOptions *options, Resolver **ret);
Resolver *resolver_free(Resolver *resolver); /* not from within a done function */
DEFINE_CLEANUP(Resolver, resolver_free);

/* Reads resolv.conf again, whether it looks changed or not. */
void resolver_reload(Resolver *resolver);

typedef enum ResolveResult {
        RESOLVE_FOUND,
        RESOLVE_FAILED, /* the target's fault */
        RESOLVE_UNABLE  /* a local problem */
} ResolveResult;

typedef struct ResolveAnswer {
        ResolveResult result;
        ReasonKind kind;
        const char *detail;       /* in words, "" when found; static */
        const Address *addresses; /* in the order of RFC 8305, at most ADDRESSES_MAX */
        size_t n_addresses;
        usec_t own_delay;  /* see dns_control_own_delay() */
        bool is_blocked;   /* the name has an unspecified address, which is left out */
        bool is_literal;   /* the host is an address */
        bool has_more;     /* than ADDRESSES_MAX */
        bool lacks_family; /* the question for one family got no answer */
} ResolveAnswer;

/* Whether a name was found, and has no address in the local network. */
bool resolve_answer_is_public(const ResolveAnswer *answer);

/* answer: borrowed for the call. The look-up is freed after it. */
typedef void (*resolve_done_t)(void *userdata, const ResolveAnswer *answer);

/* done is never called synchronously. Control questions are sent when the lookup has failed, or has taken
 * patience_usec. With 0, none is sent. */
Resolve *resolve_start(Resolver *resolver, const char *host, uint16_t port, usec_t patience_usec,
                resolve_done_t done, void *userdata);
/* The same, for addresses of one family, or AF_UNSPEC. */
Resolve *resolve_start_in(Resolver *resolver, int family, const char *host, uint16_t port,
                usec_t patience_usec, resolve_done_t done, void *userdata);
/* Call it right after the start. The lookup then waits longer for the second family. */
void resolve_want_all(Resolve *resolve);
/* Ends the lookup at the caller's deadline and frees it, without calling done. It gives no address. */
ResolveAnswer resolve_expire(Resolve *resolve);
/* The answer for a denial that the control questions blame on the resolvers. */
ResolveAnswer resolver_denial_doubt(const DnsControl *control);
Resolve *resolve_cancel(Resolve *resolve); /* no call-back follows; NULL is fine; returns NULL */

/* For other queries to the same servers. */
const DnsClient *resolver_client(Resolver *resolver);
DnsControls *resolver_controls(const Resolver *resolver);

/* Counts the users of a resolver that a Network owns. Without users it is idle. */
void resolver_hold(Resolver *resolver);
Resolver *resolver_release(Resolver *resolver); /* NULL is fine; returns NULL */
bool resolver_is_idle(const Resolver *resolver);
