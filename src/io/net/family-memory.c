/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/family-memory.h"

#include <sys/socket.h>

#include "net/address-order.h"

/* NULL: the family has answered, or the address is a local one, which needs no uplink. */
static FamilyState *state_in_doubt(FamilyMemory *memory, const Address *address) {
        const bool is_ipv4 =
                        address->sa.sa_family == AF_INET || IN6_IS_ADDR_V4MAPPED(&address->in6.sin6_addr);
        FamilyState *state;

        if (!memory)
                return nullptr;
        state = is_ipv4 ? &memory->ipv4 : &memory->ipv6;
        return *state != FAMILY_WORKS && address_is_public(address) ? state : nullptr;
}

void family_memory_note(FamilyMemory *memory, const Address *address, int error) {
        FamilyState *state = state_in_doubt(memory, address);

        if (!state)
                return;
        const FamilyState next = family_state_after(*state, error);

        if (next == *state)
                return;
        *state = next;
        memory->changed(memory->userdata);
}

bool family_memory_excuses(FamilyMemory *memory, const Address *address) {
        const FamilyState *state = state_in_doubt(memory, address);

        return state && family_state_excuses(*state);
}

void family_memory_watch(FamilyMemory *memory, const Address *address, int fd) {
        const int on = 1;

        if (!state_in_doubt(memory, address))
                return;
        (void) setsockopt(fd, IPPROTO_IP, IP_RECVERR, &on, sizeof(on));
        if (address->sa.sa_family == AF_INET6)
                (void) setsockopt(fd, IPPROTO_IPV6, IPV6_RECVERR, &on, sizeof(on));
}
