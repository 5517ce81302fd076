/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The record types, response codes and name servers that a check can name. Names ignore case. */

#include "base/strtab.h"

typedef struct DnsRecordType {
        const char *name;
        unsigned number;
        /* One letter for each part of the data. 1, 2, 4: a number of so many bytes. a, A: an IPv4 or IPv6
         * address. n: a name. s: a string with its length. S: any number of these. t, x: the rest, as text
         * or in hexadecimal. */
        const char *layout;
} DnsRecordType;

extern const StrTab dns_record_table, dns_rcode_table;

const DnsRecordType *dns_record_type(const char *name); /* A for none; NULL: unknown */
int dns_rcode(const char *name);                        /* NOERROR for none; -EINVAL: unknown */

/* Takes IP addresses with optional ports, and returns "192.0.2.1:53,[2001:db8::1]:53". The caller frees.
 * NULL: an entry is invalid. */
char *resolvers_join(char *const *resolvers);
