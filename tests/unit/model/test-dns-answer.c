/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/dns-answer.h"

#include "base/limits.h"
#include "config/validate-dns.h"
#include "config/validate.h"

#define HEX_56 "0C72AC70B745AC19998811B131D662C9AC69DBDBE7CB23E5B514B566"

static void test_matches(void) {
        static const struct {
                const char *type, *answer, *record;
                bool matches;
        } cases[] = {
                { "A", "192.0.2.*", "192.0.2.1", true },
                { "A", "a.test.\t\t300\tIN\tA\t192.0.2.1", "192.0.2.1", true },
                { "AAAA", "2001:DB8:0::1", "2001:db8::1", true },
                { "MX", "10 Mail.test.", "10 mail.test", true },
                { "MX", "10   mail.test.", "10 mail.test", true },
                { "MX", "0 .", "0 .", true },
                { "MX", "10 mail.test.", "20 mail.test", false },
                { "SOA", "n.test. a\\.b.test. *", "n.test a\\.b.test 1 2 3 4 5", true },
                { "CAA", "0 issue \"ca.test; a=b\"", "0 issue ca.test; a=b", true },
                { "TLSA", "3 1 1 " HEX_56 " 64C5D3D6", "3 1 1 " HEX_56 "64c5d3d6", true },
                { "TLSA", "* " HEX_56 " 64C5D3D6", "3 1 1 " HEX_56 "64c5d3d6", true },
                { "DNSKEY", "257 3 13 qujd", "257 3 13 QUJD", false },
                { "HINFO", "\"a b\" \"c\"", "a b c", true },
                { "TXT", "\"v=spf1 \" \"-all\"", "v=spf1 -all", true },
                { "TXT", "a.test. 60 IN TXT \"a\"  \"b\"", "ab", true },
                { "TXT", "\"say \\\"hi\\\" \\\\ \\195\\188\\; \\000\"", "say \"hi\" \\ ü; \\x00", true },
                { "TXT", "v=DKIM1\\;  k=rsa", "v=DKIM1;  k=rsa", true },
                { "TXT", "say \"hi\" C:\\dir", "say \"hi\" C:\\dir", true },
                { "TXT", "\"a\\*\"", "a*", true },
                { "TXT", "\"a\\*\"", "ab", false },
                { "TXT", "\"\"", "", true },
                { "TXT", "Text", "text", false },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                const DnsRecordType *type = dns_record_type(cases[i].type);

                g_test_message("%s", cases[i].answer);
                g_assert_true(dns_answer_is_possible(type, cases[i].answer));
                g_assert_cmpint(dns_answer_matches(type, cases[i].answer, cases[i].record), ==,
                                cases[i].matches);
        }
}

static void test_examples(void) {
        for (int i = 0; (size_t) i < dns_record_table.n; i++) {
                const DnsRecordType *type = dns_record_type(strtab_to_string(&dns_record_table, i));

                g_assert_true(dns_answer_is_possible(type, type->example));
        }
}

static Check dns_check(const char *target, const char *type, char **answers) {
        return (Check){
                .name = (char *) "zone",
                .type = CHECK_DNS,
                .target = (char *) target,
                .dns_record = (char *) type,
                .dns_answers = answers,
        };
}

/* Earlier releases stored these, so they stay valid. */
static void test_futile(void) {
        static const char *const cases[][4] = {
                { "a.test", "MX", "mail.test" },
                { "a.test", "MX", "mail.*" },
                { "a.test", "MX", "mail.test 10" },
                { "a.test", "MX", "10 a.test 20 b.test" },
                { "a.test", "MX", "65536 mail.test" },
                { "a.test", "SRV", "sip.test:5060" },
                { "a.test", "CAA", "ca.test" },
                { "a.test", "SOA", "2024010101" },
                { "a.test", "A", "*.test" },
                { "a.test", "NS", "a.test,b.test" },
                { "a.test", "CNAME", "https://b.test" },
                { "a.test", "CNAME", "b.test", "c.test" },
                { "a.test", "DS", "1 13 2 xyz" },
                { "a..test", "A" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                const Check check = dns_check(cases[i][0], cases[i][1],
                                (char *[]){ (char *) cases[i][2], (char *) cases[i][3], NULL });
                _cleanup_(diagnostic_freep) Diagnostic *problem = dns_futility(&check);

                g_test_message("case %zu", i);
                g_assert_nonnull(problem);
                g_assert_cmpint(check_validate(&check, NULL), ==, 0);
        }
}

static void test_names(void) {
        static const char *const good[] = { ".", "*.a.test", "_dmarc.a.test.", "a\\032b\\.c.test",
                "bücher.test", "1.0/25.2.0.192.in-addr.arpa" };
        static const char *const bad[] = { "a.test/", "https://a.test", "a.test:53", "a b.test", "a\\",
                "a\\000.test", ".test", "me@a.test" };

        for (size_t i = 0; i < G_N_ELEMENTS(good); i++)
                g_assert_cmpint(target_validate(CHECK_DNS, good[i], NULL), ==, 0);
        for (size_t i = 0; i < G_N_ELEMENTS(bad); i++)
                g_assert_cmpint(target_validate(CHECK_DNS, bad[i], NULL), <, 0);
        g_assert_cmpint(target_validate(CHECK_TLS, "bücher.test:443", NULL), ==, 0);
}

static void test_limits(void) {
        g_autofree char *text = g_strnfill(DNS_ANSWER_MAX_BYTES + 1, 'x');
        Check check = dns_check("a.test", "TXT", (char *[]){ text, NULL });

        g_assert_cmpint(check_validate(&check, NULL), <, 0);
        check.dns_answers = (char *[]){ text + 1, text + 1, NULL, NULL };
        g_assert_cmpint(check_validate(&check, NULL), ==, 0);
        check.dns_answers[2] = (char *) "x";
        g_assert_cmpint(check_validate(&check, NULL), <, 0);
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/model/dns-answer/matches", test_matches);
        g_test_add_func("/model/dns-answer/examples", test_examples);
        g_test_add_func("/model/dns-answer/futile", test_futile);
        g_test_add_func("/model/dns-answer/names", test_names);
        g_test_add_func("/model/dns-answer/limits", test_limits);
        return g_test_run();
}
