/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/dns.h"

#include <arpa/inet.h>

#include "base/text.h"
#include "model/peer.h"

static const DnsRecordType types[] = {
        { "A", 1, "a" },
        { "AAAA", 28, "A" },
        { "CAA", 257, "1st" },
        { "CNAME", 5, "n" },
        { "DS", 43, "211x" },
        { "MX", 15, "2n" },
        { "NS", 2, "n" },
        { "PTR", 12, "n" },
        { "SOA", 6, "nn44444" },
        { "SRV", 33, "222n" },
        { "TLSA", 52, "111x" },
        { "TXT", 16, "S" },
};
const StrTab dns_record_table = { types, sizeof *types, G_N_ELEMENTS(types) };

/* RFC 1035 section 4.1.1 */
static const char *const rcodes[] = { "NOERROR", "FORMERR", "SERVFAIL", "NXDOMAIN", "NOTIMP", "REFUSED" };
const StrTab dns_rcode_table = { rcodes, sizeof *rcodes, G_N_ELEMENTS(rcodes) };

static int find(const StrTab *table, const char *name) {
        g_autofree char *upper = text_is_set(name) ? g_ascii_strup(name, -1) : NULL;

        return upper ? strtab_from_string(table, upper) : 0;
}

const DnsRecordType *dns_record_type(const char *name) {
        int i = find(&dns_record_table, name);

        return i < 0 ? NULL : &types[i];
}

int dns_rcode(const char *name) {
        return find(&dns_rcode_table, name);
}

static bool is_address(const char *text) {
        struct in6_addr address;

        return inet_pton(AF_INET, text, &address) > 0 || inet_pton(AF_INET6, text, &address) > 0;
}

char *resolvers_join(char *const *resolvers) {
        g_autoptr(GString) s = g_string_new(NULL);

        for (char *const *p = resolvers; p && *p; p++) {
                g_autofree char *host = NULL, *joined = NULL;
                uint16_t port = 53;

                if (!is_address(*p) && (address_split(*p, &host, &port) < 0 || !is_address(host)))
                        return NULL;
                joined = address_join(host ?: *p, port);
                g_string_append_printf(s, "%s%s", s->len > 0 ? "," : "", joined);
        }
        return g_string_free(g_steal_pointer(&s), /* free_segment= */ FALSE);
}
