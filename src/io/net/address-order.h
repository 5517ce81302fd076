/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which address of a host to try first: rules 1, 2, 5, 6 and 10 of RFC 6724 section 6. */

#include <stdbool.h>
#include <stddef.h>

#include "net/address.h"

bool address_has_route(const Address *address);
/* Whether it is outside the local network: not private, not of this host, and not in its IPv6 /64. */
bool address_is_public(const Address *address);
/* A name that is equal for the addresses of one network, or NULL. That is the interface through which this
 * host reaches the address. A container has one interface for all networks of its host, so there the name
 * includes the beginning of the address. The caller frees. */
char *address_network(const Address *destination, bool is_in_container);
void addresses_sort(Address *addresses, size_t n); /* n: at most ADDRESSES_MAX of each family */
/* Lets the families take turns, and keeps the order within each (RFC 8305 section 4). */
void addresses_interleave(Address *addresses, size_t n);
/* The higher the earlier. source: what this host would send from; NULL: it has no route. */
unsigned address_rank(const Address *destination, const Address *source);
