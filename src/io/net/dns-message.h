/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Builds a DNS query, and parses the outline of a response (RFC 1035 section 4.1). */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/limits.h"
#include "net/address.h"

/* RFC 1035 section 4.1.1, RCODE */
#define DNS_NOERROR 0
#define DNS_SERVFAIL 2
#define DNS_NXDOMAIN 3

#define DNS_TYPE_A 1
#define DNS_TYPE_NS 2
#define DNS_TYPE_AAAA 28

#define DNS_QUERY_MAX_BYTES (12 + 255 + 4)
#define DNS_EDNS_BYTES 11

typedef struct DnsMessage {
        char name[1025]; /* with the escapes of a zone file, in lower case, without the last dot */
        unsigned type;   /* of the question */
        unsigned rcode;
        bool has_answer;                  /* a record of that type, or more records than fit */
        bool is_malformed;                /* after the name */
        bool is_validated;                /* by DNSSEC, says the resolver */
        Address addresses[ADDRESSES_MAX]; /* the first ones, if the type is A or AAAA */
        size_t n_addresses;
        bool has_more_addresses;
} DnsMessage;

/* -EBADMSG: not an answer, or cut off */
int dns_message_parse(const uint8_t *packet, size_t n, DnsMessage *ret);
/* Whether a packet is a response with the ID and the question of a query from dns_query_build(). The error
 * of a server that has not understood the question may lack it. */
bool dns_reply_is_for(const uint8_t *packet, size_t n, const uint8_t *query, size_t query_size);
/* Only for such a packet. */
unsigned dns_reply_rcode(const uint8_t *packet);
bool dns_reply_is_truncated(const uint8_t *packet);
bool dns_reply_is_lame(const uint8_t *packet); /* empty, from a server without authority or recursion */

/* name: may have escapes and a last dot; "" is the root. Returns the size, or -EINVAL. */
int dns_query_build(
                const char *name, unsigned type, uint16_t id, uint8_t packet[static DNS_QUERY_MAX_BYTES]);
/* Appends DNS_EDNS_BYTES to such a query, and returns its new size. */
size_t dns_query_add_edns(uint8_t *packet, size_t size);
