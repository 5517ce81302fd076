/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The resolvers that have reached the internet. Only their silence shows that the uplink is dead, and a
 * daemon that starts without an uplink cannot find them out. So the owner keeps them across a restart. */

#include "net/address.h"

#define DNS_MEMORY_MAX 64

typedef struct DnsMemory {
        char **servers; /* as by address_with_port(), the oldest first; may be NULL; the owner frees them */
        void (*changed)(void *userdata);
        void *userdata;
} DnsMemory;

/* For both, memory may be NULL. */
bool dns_memory_has(const DnsMemory *memory, const Address *server);
void dns_memory_set(DnsMemory *memory, const Address *server, bool reaches_internet);
