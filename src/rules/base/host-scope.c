/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/host-scope.h"

#include <arpa/inet.h>
#include <assert.h>
#include <glib.h>
#include <string.h>

#define IPV4_OFFSET 12

/* ---- addresses ---- */

struct in6_addr ip_from_ipv4(struct in_addr ipv4) {
        struct in6_addr ip = { .s6_addr = { [10] = 0xff, [11] = 0xff } };

        memcpy(ip.s6_addr + IPV4_OFFSET, &ipv4, sizeof ipv4);
        return ip;
}

static AddressScope scope_of_ipv4(const uint8_t in[static 4]) {
        if (in[0] == 127 || in[0] == 0)
                return SCOPE_HOST;
        return in[0] == 169 && in[1] == 254 ? SCOPE_LINK : SCOPE_WIDE; /* RFC 3927 */
}

AddressScope ip_scope(const struct in6_addr *ip) {
        assert(ip);

        if (IN6_IS_ADDR_V4MAPPED(ip))
                return scope_of_ipv4(ip->s6_addr + IPV4_OFFSET);
        if (IN6_IS_ADDR_LOOPBACK(ip) || IN6_IS_ADDR_UNSPECIFIED(ip))
                return SCOPE_HOST;
        return IN6_IS_ADDR_LINKLOCAL(ip) ? SCOPE_LINK : SCOPE_WIDE;
}

static bool is_private_ipv4(const uint8_t in[static 4]) {
        const bool is_of_rfc1918 = in[0] == 10 || (in[0] == 172 && (in[1] & 0xf0) == 16) ||
                                   (in[0] == 192 && in[1] == 168);
        const bool is_shared = in[0] == 100 && (in[1] & 0xc0) == 64; /* RFC 6598; Tailscale uses it */

        return is_of_rfc1918 || is_shared;
}

bool ip_is_private(const struct in6_addr *ip) {
        assert(ip);

        const bool is_unique_local = (ip->s6_addr[0] & 0xfe) == 0xfc; /* RFC 4193 */

        if (ip_scope(ip) != SCOPE_WIDE)
                return true;
        if (IN6_IS_ADDR_V4MAPPED(ip))
                return is_private_ipv4(ip->s6_addr + IPV4_OFFSET);
        return is_unique_local || IN6_IS_ADDR_SITELOCAL(ip);
}

static bool parse_ip(const char *text, struct in6_addr *ret) {
        g_autofree char *without_interface = g_strndup(text, strcspn(text, "%"));
        struct in_addr ipv4;

        if (inet_pton(AF_INET, text, &ipv4) != 1)
                return inet_pton(AF_INET6, without_interface, ret) == 1;
        *ret = ip_from_ipv4(ipv4);
        return true;
}

bool text_is_private_address(const char *text) {
        struct in6_addr ip;

        assert(text);

        return parse_ip(text, &ip) && ip_is_private(&ip);
}

/* ---- hosts ---- */

/* In lower-case ASCII, and without brackets or a final dot. "example。com" has two labels, too. */
static char *normalize(const char *host) {
        g_autofree char *ascii = g_str_is_ascii(host) ? NULL : g_hostname_to_ascii(host);
        const char *name = ascii ?: host;
        const gssize length = (gssize) strlen(name);

        if (name[0] == '[' && g_str_has_suffix(name, "]"))
                return g_ascii_strdown(name + 1, length - 2);
        return g_ascii_strdown(name, g_str_has_suffix(name, ".") ? length - 1 : length);
}

static bool is_in_domain(const char *name, const char *domain) {
        if (!g_str_has_suffix(name, domain))
                return false;

        const size_t n_before = strlen(name) - strlen(domain);

        return n_before == 0 || name[n_before - 1] == '.';
}

bool name_is_localhost(const char *host) {
        assert(host);

        g_autofree char *name = normalize(host);

        return is_in_domain(name, "localhost");
}

bool text_is_loopback(const char *host) {
        assert(host);

        return g_ascii_strcasecmp(host, "localhost") == 0 || strcmp(host, "::1") == 0 ||
               (g_str_has_prefix(host, "127.") && strspn(host, "0123456789.") == strlen(host));
}

bool host_is_own(const char *host) {
        /* from the /etc/hosts of Debian and Fedora */
        static const char *const aliases[] = { "localhost.localdomain", "localhost4", "localhost6",
                "ip6-localhost", "ip6-loopback", NULL };
        struct in6_addr ip;

        assert(host);

        g_autofree char *name = normalize(host);

        if (parse_ip(name, &ip))
                return ip_scope(&ip) == SCOPE_HOST;
        return text_is_loopback(name) || name_is_localhost(name) || g_strv_contains(aliases, name);
}

/* The spelling decides who votes on a check (verdict/reach.c), so no public site may have such a name. That
 * rules out ts.net, where Tailscale also publishes sites. Such a name is private only by its address. */
static bool is_in_private_domain(const char *name) {
        static const char *const domains[] = {
                "corp",
                "home",
                "internal",
                "intranet",
                "lan",
                "private", /* RFC 6762 appendix G */
                "local",
                "home.arpa",    /* RFC 6762, RFC 8375 */
                "d.f.ip6.arpa", /* the PTR records of fd00::/8 */
                "localdomain",
                "docker",
                "svc",       /* no top-level domains */
                "fritz.box", /* each such router answers it */
        };

        for (size_t i = 0; i < G_N_ELEMENTS(domains); i++)
                if (is_in_domain(name, domains[i]))
                        return true;
        return false;
}

/* "50.1.168.192.in-addr.arpa" has the PTR record of 192.168.1.50. */
static bool is_reverse_of_private_ipv4(const char *name) {
        static const char suffix[] = ".in-addr.arpa";
        struct in_addr ipv4;

        if (!g_str_has_suffix(name, suffix))
                return false;

        g_autofree char *reversed = g_strndup(name, strlen(name) - strlen(suffix));

        if (inet_pton(AF_INET, reversed, &ipv4) != 1)
                return false;
        ipv4.s_addr = GUINT32_SWAP_LE_BE(ipv4.s_addr);

        const struct in6_addr ip = ip_from_ipv4(ipv4);

        return ip_is_private(&ip);
}

bool host_looks_private(const char *host) {
        assert(host);

        g_autofree char *name = normalize(host);
        const bool is_single_label = *name && !strpbrk(name, ".:");

        return is_single_label || host_is_own(name) || text_is_private_address(name) ||
               is_in_private_domain(name) || is_reverse_of_private_ipv4(name);
}
