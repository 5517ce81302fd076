/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/private-host.h"

#include <arpa/inet.h>
#include <string.h>

#include "config/host.h"
#include "config/own-host.h"

/* RFC 1918, RFC 6598, RFC 3927, and the host itself */
static bool is_private_ipv4(const uint8_t in[static 4]) {
        return in[0] == 10 || (in[0] == 172 && (in[1] & 0xf0) == 16) || (in[0] == 192 && in[1] == 168) ||
               (in[0] == 100 && (in[1] & 0xc0) == 64) || (in[0] == 169 && in[1] == 254) || in[0] == 127 ||
               in[0] == 0;
}

static bool is_private_ipv6(const uint8_t in[static 16]) {
        static const uint8_t mapped_ipv4[12] = { [10] = 0xff, [11] = 0xff }, loopback[16] = { [15] = 1 };
        const bool is_unique_local = (in[0] & 0xfe) == 0xfc;
        const bool is_of_link_or_site = in[0] == 0xfe && in[1] >= 0x80;

        if (memcmp(in, mapped_ipv4, sizeof mapped_ipv4) == 0)
                return is_private_ipv4(in + sizeof mapped_ipv4);
        return is_unique_local || is_of_link_or_site || memcmp(in, loopback, sizeof loopback) == 0;
}

bool text_is_private_address(const char *text) {
        char bare[INET6_ADDRSTRLEN];
        uint8_t in[16];

        if (inet_pton(AF_INET, text, in) == 1)
                return is_private_ipv4(in);
        (void) g_strlcpy(bare, text, MIN(sizeof bare, strcspn(text, "%") + 1)); /* without the interface */
        return inet_pton(AF_INET6, bare, in) == 1 && is_private_ipv6(in);
}

bool host_looks_private(const char *host) {
        static const char *const domains[] = { ".lan", ".local", ".localdomain", ".home", ".home.arpa",
                ".internal", ".corp", ".fritz.box" };
        g_autofree char *name = g_ascii_strdown(host, -1);

        if (g_str_has_suffix(name, "."))
                name[strlen(name) - 1] = '\0';
        for (size_t i = 0; i < G_N_ELEMENTS(domains); i++)
                if (g_str_has_suffix(name, domains[i]))
                        return true;
        return !strpbrk(name, ".:") || text_is_private_address(name);
}

bool check_shares_private_target(const Check *check) {
        const bool names_nodes = check->nodes && *check->nodes;
        g_autofree char *host = names_nodes || check->invert ? NULL : check_target_host(check);

        return host && host_looks_private(host) && !names_own_host(host);
}
