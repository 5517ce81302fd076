/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Asks the name servers one question. Nothing is kept between two queries: no answer, no socket, and no
 * opinion of a server. So each query begins with the first server, from a new port.
 *
 * If a server is silent, unreachable or reports an error of its own, the next one is asked. A late reply
 * still counts. A truncated reply is asked for again over TCP. */

#include <systemd/sd-event.h>

#include "net/dns-config.h"
#include "net/dns-message.h"
#include "net/family-memory.h"

typedef struct DnsQuery DnsQuery;

/* What queries share. It must outlive them. */
typedef struct DnsClient {
        sd_event *event;
        DnsConfig *config;
        int (*make_socket)(int family, int type, int protocol);
        FamilyMemory *families; /* learns what the servers and the routers answer; may be NULL */
} DnsClient;

/* Returns a connected socket, or -errno. Lookups pile up while the servers are silent, so they get -EMFILE
 * before the last descriptors are gone. */
int dns_client_connect(const DnsClient *client, const Address *server, int type);

typedef enum DnsQueryFlags {
        DNS_QUERY_EDNS = 1 << 0,      /* takes large replies over UDP */
        DNS_QUERY_ANY_RCODE = 1 << 1, /* SERVFAIL, NOTIMP and REFUSED are replies like the others */
        DNS_QUERY_OF_HOST = 1 << 2,   /* a server that neither knows the name nor asks others has refused */
        DNS_QUERY_PATIENT = 1 << 3,   /* each attempt is as long as the last one */
} DnsQueryFlags;

/* What has happened to a query so far. */
typedef struct DnsProgress {
        Address last_server; /* that replied; its length is 0 if none did */
        unsigned rcode;      /* of a server that was passed over, SERVFAIL before others; or DNS_NOERROR */
        int send_error;      /* if no query has left this node, the last errno; otherwise 0 */
        bool has_overtaken;  /* the reply came while an earlier server was silent */
} DnsProgress;

/* packet: borrowed for the call; NULL: no server has given a reply. The function may free the query. */
typedef void (*dns_query_done_t)(void *userdata, const uint8_t *packet, size_t size);

/* name: as for dns_query_build(). done is called once, and never from within. -EINVAL: not a DNS name. */
int dns_query_start(const DnsClient *client, const char *name, unsigned type, DnsQueryFlags flags,
                dns_query_done_t done, void *userdata, DnsQuery **ret);
DnsQuery *dns_query_free(DnsQuery *query); /* no call-back follows; NULL is fine */
DEFINE_CLEANUP(DnsQuery, dns_query_free);

const DnsProgress *dns_query_progress(const DnsQuery *query);
