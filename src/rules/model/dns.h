/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The record types, response codes and name servers that a check can name. Names ignore case. */

#include <stdbool.h>
#include <stdint.h>

#include "base/strtab.h"

typedef struct DnsRecordType {
        const char *name;
        unsigned number;
        /* One letter for each part of the data. 1, 2, 4: a number of so many bytes. a, A: an IPv4 or IPv6
         * address. n: a name. s: a string with its length. S: any number of these. t, x, b: the rest, as
         * text, in hexadecimal or in base64. p: the parameters of a service (RFC 9460). D: a date. L: a
         * location. M: a bitmap of types. T: a type. X: bytes with their length, in hexadecimal. */
        const char *layout;
        const char *example;
} DnsRecordType;

extern const StrTab dns_record_table, dns_rcode_table;

const DnsRecordType *dns_record_type(const char *name);          /* A for none; NULL: unknown */
const DnsRecordType *dns_record_type_by_number(unsigned number); /* NULL: unknown */
int dns_rcode(const char *name);                                 /* NOERROR for none; -EINVAL: unknown */

/* Reads what follows a backslash, "X" or "DDD" (RFC 1035 section 5.1), and moves *text past it. */
char dns_unescape(const char **text);
/* Also ".", "*.example.com", international names, and names with escapes. */
bool dns_name_is_valid(const char *name);

/* Takes an IP address or a name, with an optional port. The caller frees *ret_host. -EINVAL: a bad port. */
int resolver_split(const char *resolver, char **ret_host, uint16_t *ret_port);
bool resolvers_have_name(char *const *resolvers);
/* Takes IP addresses with optional ports, and returns "192.0.2.1:53,[2001:db8::1]:53". The caller frees.
 * NULL: an entry is invalid. */
char *resolvers_join(char *const *resolvers);
