/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/dns-stub.h"

#include <glib.h>
#include <ifaddrs.h>
#include <limits.h>
#include <string.h>

#include "base/names.h"
#include "net/dns-name.h"
#include "net/hosts.h"

#define FILE_UPSTREAM "/run/systemd/resolve/resolv.conf"

static bool has_stub(const DnsConfig *config) {
        for (size_t i = 0; i < config->n_servers; i++) {
                g_autofree char *server = address_with_port(&config->servers[i]);

                if (g_str_equal(server, "127.0.0.53:53") || g_str_equal(server, "127.0.0.54:53"))
                        return true;
        }
        return false;
}

static bool is_of_own_address(const char *name) {
        struct ifaddrs *list;
        bool found = false;

        if (!g_str_has_suffix(name, ".arpa") || getifaddrs(&list) < 0)
                return false;
        for (const struct ifaddrs *p = list; p && !found; p = p->ifa_next) {
                const int family = p->ifa_addr ? p->ifa_addr->sa_family : AF_UNSPEC;
                g_autofree char *reverse = NULL;
                Address address = {};

                if (family != AF_INET && family != AF_INET6)
                        continue;
                memcpy(&address, p->ifa_addr, family == AF_INET ? sizeof address.in : sizeof address.in6);
                reverse = dns_name_of_address(&address);
                found = g_str_equal(name, reverse);
        }
        freeifaddrs(list);
        return found;
}

bool dns_stub_hides(const DnsConfig *config, const char *name) {
        g_autofree char *plain = NULL, *listed = NULL;
        char own[HOST_NAME_MAX + 1] = "";

        if (!has_stub(config))
                return false;
        plain = g_ascii_strdown(name, (gssize) strlen(name) - g_str_has_suffix(name, "."));
        listed = hosts_canonical_name(FILE_HOSTS, plain);
        (void) gethostname(own, sizeof(own) - 1);
        return listed || !strchr(plain, '.') || dns_name_is_of_mdns(plain) ||
               g_ascii_strcasecmp(plain, own) == 0 || is_of_own_address(plain);
}

char *dns_stub_servers(void) {
        _cleanup_(dns_config_freep) DnsConfig *config = NULL;
        GString *servers;

        if (dns_config_new(FILE_UPSTREAM, /* servers= */ NULL, &config) < 0 || config->names_no_server)
                return NULL;
        servers = g_string_new(NULL);
        for (size_t i = 0; i < config->n_servers; i++) {
                g_autofree char *server = address_to_string(&config->servers[i]);

                g_string_append_printf(servers, "%s%s", i > 0 ? "," : "", server);
        }
        return g_string_free(servers, /* free_segment= */ FALSE);
}
