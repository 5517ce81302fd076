/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Parses the header and the first question of a DNS response (RFC 1035 section 4.1). */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* RFC 1035 section 4.1.1, RCODE */
#define DNS_NOERROR 0
#define DNS_SERVFAIL 2
#define DNS_NXDOMAIN 3

typedef struct DnsMessage {
        char name[256]; /* labels with dots between, lower case, without the last dot */
        unsigned rcode;
} DnsMessage;

/* -EBADMSG: not an answer, or cut off */
int dns_message_parse(const uint8_t *packet, size_t n, DnsMessage *ret);
/* whether the question is for host, with or without a search domain */
bool dns_message_is_for(const DnsMessage *message, const char *host);
/* of a name, whatever its case */
unsigned dns_name_hash(const char *name);
