/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/dns-memory.h"

#include <glib.h>

bool dns_memory_has(const DnsMemory *memory, const Address *server) {
        g_autofree char *name = NULL;

        if (!memory || !memory->servers)
                return false;
        name = address_with_port(server);
        return g_strv_contains((const char *const *) memory->servers, name);
}

void dns_memory_set(DnsMemory *memory, const Address *server, bool reaches_internet) {
        g_autoptr(GStrvBuilder) servers = NULL;
        g_autofree char *name = NULL;
        bool drops_oldest;

        if (!memory || dns_memory_has(memory, server) == reaches_internet)
                return;

        servers = g_strv_builder_new();
        name = address_with_port(server);
        drops_oldest = reaches_internet && memory->servers &&
                       g_strv_length(memory->servers) >= DNS_MEMORY_MAX;
        for (size_t i = drops_oldest; memory->servers && memory->servers[i]; i++)
                if (!g_str_equal(memory->servers[i], name))
                        g_strv_builder_add(servers, memory->servers[i]);
        if (reaches_internet)
                g_strv_builder_add(servers, name);
        g_strfreev(memory->servers);
        memory->servers = g_strv_builder_end(servers);
        memory->changed(memory->userdata);
}
