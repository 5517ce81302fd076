/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Whether this node reaches the internet over IPv4, and over IPv6.
 *
 * A container on a host with only IPv6 has a default route for IPv4, and its gateway answers each packet
 * with "network unreachable". A router near a dead target says the same. So that error counts against a
 * public address only once some public address of its family has answered this node.
 *
 * A gateway limits the rate of its errors, so most of 20 probes only time out. Therefore, after the first
 * error, each failure in that family is the node's own until an answer comes. The owner keeps the states
 * across a restart. */

#include "base/strtab.h"
#include "net/address.h"

typedef enum FamilyState { FAMILY_UNKNOWN, FAMILY_UNREACHABLE, FAMILY_WORKS, _FAMILY_STATE_MAX } FamilyState;
DECLARE_STRTAB(family_state, FamilyState);

typedef struct FamilyMemory {
        FamilyState ipv4, ipv6;
        void (*changed)(void *userdata);
        void *userdata;
} FamilyMemory;

/* For all of these, memory may be NULL. */

/* error: 0 for an answer, or the errno that the network has reported. A refusal is an answer. */
void family_memory_note(FamilyMemory *memory, const Address *address, int error);
/* Whether a failure at this address says nothing about the target. */
[[nodiscard]] bool family_memory_excuses(FamilyMemory *memory, const Address *address);
/* Before a UDP socket sends to the address. By default, it would not report "network unreachable". */
void family_memory_watch(FamilyMemory *memory, const Address *address, int fd);
