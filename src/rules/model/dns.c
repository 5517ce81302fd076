/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/dns.h"

#include <arpa/inet.h>
#include <errno.h>

#include "base/text.h"
#include "model/peer.h"

#define DNS_PORT 53
#define LABEL_MAX_BYTES 63
#define DOMAIN_MAX_BYTES 253

static const DnsRecordType types[] = {
        { "A", 1, "a", "192.0.2.1" },
        { "AAAA", 28, "A", "2001:db8::1" },
        { "CAA", 257, "1st", "0 issue \"ca.example.com\"" },
        { "CDNSKEY", 60, "211b", "257 3 13 mdsswUyr*" },
        { "CDS", 59, "211x", "2371 13 2 C988EC42*" },
        { "CNAME", 5, "n", "www.example.com." },
        { "CSYNC", 62, "42M", "66 3 A NS AAAA" },
        { "DNAME", 39, "n", "example.com." },
        { "DNSKEY", 48, "211b", "257 3 13 mdsswUyr*" },
        { "DS", 43, "211x", "2371 13 2 C988EC42*" },
        { "HINFO", 13, "ss", "\"PC\" \"Linux\"" },
        { "HTTPS", 65, "2np", "1 . alpn=\"h3,h2\"" },
        { "LOC", 29, "L", "52 22 23.000 N 4 53 32.000 E *" },
        { "MX", 15, "2n", "10 mail.example.com." },
        { "NAPTR", 35, "22sssn", "10 0 \"s\" \"SIP+D2U\" \"\" _sip._udp.example.com." },
        { "NS", 2, "n", "ns1.example.com." },
        { "NSEC", 47, "nM", "www.example.com. A RRSIG NSEC" },
        { "NSEC3PARAM", 51, "112X", "1 0 0 -" },
        { "OPENPGPKEY", 61, "b", "mQINBFit*" },
        { "PTR", 12, "n", "www.example.com." },
        { "RP", 17, "nn", "admin.example.com. ." },
        { "RRSIG", 46, "T114DD2nb", "SOA 13 2 *" },
        { "SMIMEA", 53, "111x", "3 1 1 0C72AC70*" },
        { "SOA", 6, "nn44444", "ns1.example.com. admin.example.com. *" },
        { "SPF", 99, "S", "\"v=spf1 -all\"" },
        { "SRV", 33, "222n", "0 5 5060 sip.example.com." },
        { "SSHFP", 44, "11x", "4 2 A87F1B68*" },
        { "SVCB", 64, "2np", "1 dns.example.com. alpn=\"dot\"" },
        { "TLSA", 52, "111x", "3 1 1 0C72AC70*" },
        { "TXT", 16, "S", "\"v=spf1 -all\"" },
        { "URI", 256, "22t", "10 1 \"https://example.com/\"" },
        { "ZONEMD", 63, "411x", "2026051200 1 1 C68090D9*" },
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

const DnsRecordType *dns_record_type_by_number(unsigned number) {
        for (size_t i = 0; i < G_N_ELEMENTS(types); i++)
                if (types[i].number == number)
                        return &types[i];
        return NULL;
}

int dns_rcode(const char *name) {
        return find(&dns_rcode_table, name);
}

char dns_unescape(const char **text) {
        const char *p = *text;

        if (strspn(p, G_CSET_DIGITS) < 3)
                return *(*text)++;
        *text += 3;
        return (char) ((p[0] - '0') * 100 + (p[1] - '0') * 10 + (p[2] - '0'));
}

/* A slash is for the delegations of RFC 2317. Elsewhere it is the rest of a URL. */
static bool is_name_character(const char *name, char c) {
        if (c == '/')
                return g_str_has_suffix(name, ".arpa") || g_str_has_suffix(name, ".arpa.");
        return g_ascii_isalnum(c) || strchr("-_*+=", c) || (unsigned char) c >= 0x80;
}

bool dns_name_is_valid(const char *name) {
        size_t label = 0, total = 0;

        if (g_str_equal(name, "."))
                return true;
        for (const char *p = name; *p;) {
                const char c = *p++;

                if (c == '.'                ? label == 0
                                : c == '\\' ? !*p || !dns_unescape(&p)
                                            : !is_name_character(name, c))
                        return false;
                if (((unsigned char) c & 0xc0) == 0x80) /* the rest of a character */
                        continue;
                label = c == '.' ? 0 : label + 1;
                total += c != '.' || *p;
                if (label > LABEL_MAX_BYTES || total > DOMAIN_MAX_BYTES)
                        return false;
        }
        return total > 0;
}

static bool is_address(const char *text) {
        struct in6_addr address;

        return inet_pton(AF_INET, text, &address) > 0 || inet_pton(AF_INET6, text, &address) > 0;
}

int resolver_split(const char *resolver, char **ret_host, uint16_t *ret_port) {
        const char *colon = is_address(resolver) ? NULL : strrchr(resolver, ':');
        guint64 port = DNS_PORT;

        if (*resolver == '[')
                return address_split(resolver, ret_host, ret_port);
        if (colon && (colon != strchr(resolver, ':') ||
                                     !g_ascii_string_to_unsigned(colon + 1, 10, 1, UINT16_MAX, &port, NULL)))
                return -EINVAL;
        *ret_host = colon ? g_strndup(resolver, (size_t) (colon - resolver)) : g_strdup(resolver);
        *ret_port = (uint16_t) port;
        return 0;
}

bool resolvers_have_name(char *const *resolvers) {
        g_autofree char *joined = resolvers_join(resolvers);

        return !joined;
}

char *resolvers_join(char *const *resolvers) {
        g_autoptr(GString) s = g_string_new(NULL);

        for (char *const *p = resolvers; p && *p; p++) {
                g_autofree char *host = NULL, *joined = NULL;
                uint16_t port;

                if (resolver_split(*p, &host, &port) < 0 || !is_address(host))
                        return NULL;
                joined = address_join(host, port);
                g_string_append_printf(s, "%s%s", s->len > 0 ? "," : "", joined);
        }
        return g_string_free(g_steal_pointer(&s), /* free_segment= */ FALSE);
}
