/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The states of verdict/family.h, for IPv4 and for IPv6. The owner keeps them across a restart. */

#include "net/address.h"
#include "verdict/family.h"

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
