/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Builds a DNS query, and parses the outline of a response (RFC 1035 section 4.1). */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* RFC 1035 section 4.1.1, RCODE */
#define DNS_NOERROR 0
#define DNS_SERVFAIL 2
#define DNS_NXDOMAIN 3

#define DNS_TYPE_A 1
#define DNS_TYPE_NS 2
#define DNS_TYPE_AAAA 28

#define DNS_QUERY_MAX_BYTES (12 + 255 + 4)

typedef struct DnsMessage {
        char name[256]; /* labels with dots between, lower case, without the last dot */
        unsigned type;  /* of the question */
        unsigned rcode;
        bool has_answer;   /* a record of that type, or more records than fit */
        bool is_malformed; /* after the name */
        bool is_validated; /* by DNSSEC, says the resolver */
} DnsMessage;

/* -EBADMSG: not an answer, or cut off */
int dns_message_parse(const uint8_t *packet, size_t n, DnsMessage *ret);
/* whether the question is for host, with or without a search domain */
bool dns_message_is_for(const DnsMessage *message, const char *host);
/* name: without the last dot, "" for the root. Returns the size, or -EINVAL. */
int dns_query_build(
                const char *name, unsigned type, uint16_t id, uint8_t packet[static DNS_QUERY_MAX_BYTES]);
