/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/stand-in.h"

#include <glib.h>

#include "base/text.h"
#include "model/check.h"
#include "model/dns-answer.h"
#include "model/kinds.h"

#define NAME_CHARACTERS G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS ".-_:%"

/* An older master puts this text into its messages, so it resembles the target. */
char *stand_in_target(const void *check) {
        const Check *c = check;
        const bool has_port = check_kinds[c->type].form == TARGET_ADDRESS;

        if (!text_is_set(c->target) || c->newer_type)
                return NULL;
        if (c->type == CHECK_DNS && g_str_equal(c->target, "."))
                return g_strdup("_");
        if (c->type == CHECK_DNS ? !!strpbrk(c->target, "*/\\+=")
                                 : (has_port || c->type == CHECK_ICMP) && !g_str_is_ascii(c->target))
                return g_strcanon(g_strdup(c->target), NAME_CHARACTERS, '_');
        return NULL;
}

char *stand_in_dns_record(const void *check) {
        const Check *c = check;
        const DnsRecordType *type = dns_record_type(c->dns_record);

        return type && type->is_wide ? g_strdup("TXT") : NULL;
}

char *stand_in_dns_answers(const void *check) {
        const Check *c = check;
        const DnsRecordType *type = dns_record_type(c->dns_record);

        for (char **answer = c->dns_answers; answer && *answer; answer++)
                if (dns_answer_is_wide(type ?: dns_record_type("TXT"), *answer))
                        return g_strdup("*");
        return NULL;
}

char *stand_in_resolvers(const void *check) {
        return resolvers_have_name(((const Check *) check)->resolvers) ? g_strdup("") : NULL;
}

/* Only the path counts, which ends at the operator. */
static bool has_every_element(const char *entry) {
        for (const char *p = entry; *p && !strchr("=!<>", *p); p += *p == '\\' && p[1] ? 2 : 1) {
                if (g_str_has_prefix(p, "[*]"))
                        return true;
                if (g_str_has_prefix(p, " contains ") || g_str_has_prefix(p, " matches "))
                        return false;
        }
        return false;
}

/* The third release rejects "[*]" in a path. */
char *stand_in_json_comparisons(const void *check) {
        for (char **entry = ((const Check *) check)->json_comparisons; entry && *entry; entry++)
                if (has_every_element(*entry))
                        return g_strdup(". exists");
        return NULL;
}
