/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/address-order.h"

#include <assert.h>
#include <glib.h>
#include <ifaddrs.h>
#include <string.h>
#include <sys/socket.h>

#include "base/cleanup.h"
#include "base/limits.h"

/* RFC 6724 section 2.1. Each row of that table has another precedence, so this is its label as well. */
static unsigned precedence_of(const Address *address) {
        const struct in6_addr *in6 = &address->in6.sin6_addr;

        if (address->sa.sa_family == AF_INET || IN6_IS_ADDR_V4MAPPED(in6))
                return 35;
        if (IN6_IS_ADDR_LOOPBACK(in6))
                return 50;
        if (ntohs(in6->s6_addr16[0]) == 0x2002) /* 6to4 */
                return 30;
        if (ntohl(in6->s6_addr32[0]) == 0x20010000) /* Teredo */
                return 5;
        if ((in6->s6_addr[0] & 0xfe) == 0xfc) /* unique local */
                return 3;
        return IN6_IS_ADDR_SITELOCAL(in6) ? 1 : 40;
}

unsigned address_rank(const Address *destination, const Address *source) {
        unsigned rank = precedence_of(destination);

        if (!source)
                return rank;
        if (precedence_of(source) == precedence_of(destination))
                rank += 100;
        if (address_scope(source) == address_scope(destination))
                rank += 200;
        return rank + 400;
}

/* Connecting a UDP socket sends nothing. */
static bool find_source(const Address *destination, Address *ret) {
        _cleanup_(closep) int fd = socket(destination->sa.sa_family, SOCK_DGRAM | SOCK_CLOEXEC, 0);

        *ret = (Address){ .length = sizeof(ret->in6) };
        return fd >= 0 && connect(fd, &destination->sa, destination->length) >= 0 &&
               getsockname(fd, &ret->sa, &ret->length) >= 0;
}

bool address_has_route(const Address *address) {
        Address source;

        return find_source(address, &source);
}

/* The interface that has the source address. Unlike a route, that is also right for an own address. */
static char *address_interface(const Address *destination) {
        struct ifaddrs *list;
        char *name = NULL;
        Address source;

        if (!find_source(destination, &source) || getifaddrs(&list) < 0)
                return NULL;
        for (const struct ifaddrs *i = list; i && !name; i = i->ifa_next) {
                Address own = { .length = source.length };

                if (!i->ifa_addr || i->ifa_addr->sa_family != source.sa.sa_family)
                        continue;
                memcpy(&own.in6, i->ifa_addr, own.length);
                if (address_is_same_host(&own, &source))
                        name = g_strndup(i->ifa_name, strcspn(i->ifa_name, ":")); /* "eth0:1" is a label */
        }
        freeifaddrs(list);
        return name;
}

char *address_network(const Address *destination, bool is_in_container) {
        g_autofree char *interface = address_interface(destination);
        const AddressKey key = address_key(destination);
        const uint8_t *b = key.bytes;

        if (!interface || !is_in_container)
                return TAKE_PTR(interface);
        /* the first 48 bits of IPv6, and the first 16 of IPv4 */
        return g_strdup_printf("%s %02x%02x%02x%02x%02x%02x %u.%u", interface, b[0], b[1], b[2], b[3], b[4],
                        b[5], b[12], b[13]);
}

bool address_is_public(const Address *address) {
        const AddressKey key = address_key(address);
        AddressKey own;
        Address source;

        if (address_is_private(address))
                return false;
        if (!find_source(address, &source))
                return true;
        own = address_key(&source);
        return !address_key_equal(&key, &own);
}

void addresses_interleave(Address *addresses, size_t n) {
        for (size_t i = 1; i < n; i++) {
                size_t at = i;
                Address other;

                while (at < n && addresses[at].sa.sa_family == addresses[i - 1].sa.sa_family)
                        at++;
                if (at == n)
                        return;
                other = addresses[at];
                for (; at > i; at--)
                        addresses[at] = addresses[at - 1];
                addresses[i] = other;
        }
}

void addresses_sort(Address *addresses, size_t n) {
        unsigned ranks[2 * ADDRESSES_MAX];

        assert(n <= sizeof(ranks) / sizeof(*ranks));

        if (n < 2)
                return;
        for (size_t i = 0; i < n; i++) {
                const Address address = addresses[i];
                Address source;
                const unsigned rank =
                                address_rank(&address, find_source(&address, &source) ? &source : NULL);
                size_t at = i;

                for (; at > 0 && ranks[at - 1] < rank; at--) {
                        addresses[at] = addresses[at - 1];
                        ranks[at] = ranks[at - 1];
                }
                addresses[at] = address;
                ranks[at] = rank;
        }
}
