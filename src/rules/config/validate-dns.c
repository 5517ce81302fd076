/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/validate-dns.h"

#include <string.h>

#include "base/limits.h"
#include "config/host.h"
#include "model/dns-answer.h"

#define REFUSE(field, ...) diagnostic_new_naming(&check_type, field, __VA_ARGS__)

static Diagnostic *refuse_unknown(const char *field, const StrTab *names) {
        g_autofree char *known = strtab_to_list(names);

        return REFUSE(field, "unknown; use %s", known);
}

static Diagnostic *address_answers_problem(const Check *check, const DnsRecordType *type) {
        for (char **p = check->dns_answers; p && *p; p++) {
                const bool is_address =
                                g_hostname_is_ip_address(*p) && !strchr(*p, ':') == (*type->layout == 'a');

                if (!is_address && !strchr(*p, '*') && !dns_answer_is_possible(type, *p))
                        return REFUSE("dns_answers",
                                        "entry %td is not an %s record; enter one address in each answer, "
                                        "or set {dns_record=}",
                                        p - check->dns_answers + 1, type->name);
        }
        return NULL;
}

static size_t total_bytes(char *const *texts) {
        size_t n = 0;

        for (; texts && *texts; texts++)
                n += strlen(*texts);
        return n;
}

Diagnostic *dns_settings_problem(const Check *check) {
        const DnsRecordType *type = dns_record_type(check->dns_record);
        const bool has_answers = check->dns_answers && *check->dns_answers;

        if (g_ascii_strcasecmp(check->dns_record ?: "", "ANY") == 0)
                return REFUSE("dns_record",
                                "servers need not answer ANY completely; name one type, such as A");
        if (!type)
                return refuse_unknown("dns_record", &dns_record_table);
        if (dns_rcode(check->dns_rcode) < 0)
                return refuse_unknown("dns_rcode", &dns_rcode_table);
        if (has_answers && dns_rcode(check->dns_rcode) > 0)
                return REFUSE("dns_answers",
                                "only NOERROR has answers; remove the answers or the response code");
        if (check->dns_exact && !has_answers)
                return REFUSE("dns_exact", "needs the expected records; set {dns_answers=}");
        if (total_bytes(check->dns_answers) > DNS_ANSWERS_MAX_BYTES)
                return REFUSE("dns_answers", "longer than %d bytes together; replace parts with *",
                                DNS_ANSWERS_MAX_BYTES);
        if (check->type == CHECK_DNS && g_hostname_is_ip_address(check->target ?: "") &&
                        !g_str_equal(type->name, "PTR"))
                return REFUSE("target", "an address has only PTR records; enter the name to query, and set "
                                        "the name server in {resolvers=}");
        return g_ascii_tolower(*type->layout) == 'a' ? address_answers_problem(check, type) : NULL;
}

/* A name has at most one record of these types. */
static bool expects_two_of_one(const Check *check, const DnsRecordType *type) {
        static const char *const singles[] = { "CNAME", "DNAME", "SOA", NULL };

        for (char **p = check->dns_answers; g_strv_contains(singles, type->name) && *p; p++) {
                g_auto(GStrv) parts = dns_answer_parts(type, *p);

                for (char **other = check->dns_answers; !parts[1] && g_str_is_ascii(*p) && *other; other++)
                        if (g_str_is_ascii(*other) && !dns_answer_matches(type, *other, parts[0]))
                                return true;
        }
        return false;
}

Diagnostic *dns_futility(const Check *check) {
        const DnsRecordType *type = dns_record_type(check->dns_record);

        if (check->type != CHECK_DNS || !type)
                return NULL;
        if (!g_hostname_is_ip_address(check->target) && !dns_name_is_valid(check->target))
                return REFUSE("target", "not a DNS name; use 1 to 63 characters between two dots");
        if (!check->dns_answers)
                return NULL;
        for (char **p = check->dns_answers; *p; p++)
                if (!dns_answer_is_possible(type, *p))
                        return REFUSE("dns_answers",
                                        "entry %td matches no %s record; write it as \"dig +short\" does, "
                                        "such "
                                        "as '%s', with * for any text",
                                        p - check->dns_answers + 1, type->name, type->example);
        if (expects_two_of_one(check, type))
                return REFUSE("dns_answers", "a name has only one %s record; enter one answer", type->name);
        return NULL;
}

static bool is_name_server(const char *text) {
        g_autofree char *host = NULL;
        uint16_t port;

        if (resolver_split(text, &host, &port) < 0)
                return false;
        if (!resolvers_have_name((char *[]){ (char *) text, NULL }))
                return true;
        /* a mistyped address is not a name */
        return !strchr(host, ':') && text_is_host(host) && dns_name_is_valid(host) &&
               host[strspn(host, G_CSET_DIGITS ".")];
}

Diagnostic *name_servers_problem(char *const *resolvers) {
        for (char *const *p = resolvers; p && *p; p++)
                if (!is_name_server(*p))
                        return REFUSE("resolvers",
                                        "entry %td is not an IP address or host name; for example "
                                        "192.0.2.53, "
                                        "[2001:db8::53]:5353 or ns1.example.com",
                                        p - resolvers + 1);
        return NULL;
}
