/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/own-host.h"

#include <arpa/inet.h>
#include <string.h>

#include "base/list.h"
#include "config/host.h"
#include "model/kinds.h"
#include "model/peer.h"

static bool is_own_host(const char *host) {
        static const char *const names[] = { "localhost.localdomain", "localhost4", "localhost6",
                "ip6-localhost", "ip6-loopback", "0.0.0.0", NULL };
        g_autofree char *name = g_ascii_strdown(host, (gssize) strlen(host) - g_str_has_suffix(host, "."));
        char shortest[INET6_ADDRSTRLEN];
        struct in6_addr address;

        if (inet_pton(AF_INET6, name, &address) == 1 &&
                        inet_ntop(AF_INET6, &address, shortest, sizeof shortest))
                return text_is_loopback(shortest) || g_str_equal(shortest, "::") ||
                       g_str_has_prefix(shortest, "::ffff:127.");
        return text_is_loopback(name) || g_str_has_suffix(name, ".localhost") ||
               g_strv_contains(names, name);
}

/* text: a URL, HOST:PORT or HOST */
static bool names_own_host(const char *text) {
        g_autofree char *host = NULL;
        const char *problem;
        bool tls;

        if (strstr(text, "://"))
                (void) text_split_url(text, &tls, &host, &problem);
        else
                (void) address_split(text, &host, NULL);
        return is_own_host(host ?: text);
}

/* A plug-in such as check_disk gets no host at all. */
static bool command_tests_own_host(const char *command) {
        g_auto(GStrv) words = g_strsplit_set(command, " ='\"", -1);
        bool names_host = false;

        for (char **word = *words ? words + 1 : words; *word; word++) {
                if (names_own_host(*word))
                        return true;
                names_host = names_host || g_str_has_prefix(*word, "-H") ||
                             g_str_has_prefix(*word, "--host") || strstr(*word, "://") ||
                             g_hostname_is_ip_address(*word) ||
                             (g_ascii_isalpha(**word) && strchr(*word, '.'));
        }
        return !names_host;
}

static bool tests_own_host(const Check *check) {
        switch (check->type) {
        case CHECK_NODE:
        case CHECK_BEAT:
        case CHECK_UNIT: /* it has one node */
                return false;
        case CHECK_EXEC: /* that is a guess, so a list of nodes settles it */
                return !(check->nodes && *check->nodes) && command_tests_own_host(check->target ?: "");
        case CHECK_DNS:
                return check->resolvers && *check->resolvers && names_own_host(*check->resolvers);
        default:
                return names_own_host(check->target ?: "");
        }
}

bool check_means_several_hosts(const Check *check, const GPtrArray *peers) {
        bool share_host = true; /* as in the quick start */
        unsigned n_voters = 0;

        if (check->disabled || list_length(peers) < 2 || !tests_own_host(check))
                return false;
        FOREACH (const Peer, peer, peers) {
                n_voters += peer_is_among(peer, check->nodes);
                share_host = share_host && (peer_is_outbound_only(peer) || names_own_host(peer->advertise));
        }
        return n_voters > 1 && !share_host;
}
