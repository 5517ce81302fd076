/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <glib.h>
#include <string.h>

#include "senders/smtp-offer.h"

static SmtpOffer read_offer(const char *replies) {
        SmtpOffer offer = {};

        for (const char *line = replies, *end; (end = strchr(line, '\n')); line = end + 1)
                smtp_offer_line(&offer, line, (size_t) (end - line) + 1);
        return offer;
}

static void test_starttls(void) {
        g_assert_true(read_offer("220 x\r\n250-x\r\n250 STARTTLS\r\n").has_starttls);
        g_assert_true(read_offer("250-x\n250-StartTLS \n250\n").has_starttls);
        g_assert_false(read_offer("220 STARTTLS\r\n250 starttls.example.org\r\n").has_starttls);
        g_assert_false(read_offer("250 x\r\n250 STARTTLS\r\n").has_starttls);
        g_assert_false(read_offer("220 x\r\n250-x\r\n").is_complete);
        g_assert_true(read_offer("250-x\r\n250\r\n").is_complete);
}

static void expect_mechanisms(const char *offered, const char *with_tls, const char *without_tls) {
        g_autofree char *reply = g_strdup_printf("250-x\r\n250 AUTH %s\r\n", offered);
        const SmtpOffer offer = read_offer(reply);
        const SmtpMechanism *with = smtp_offer_mechanism(&offer, /* has_tls= */ true);
        const SmtpMechanism *without = smtp_offer_mechanism(&offer, /* has_tls= */ false);

        g_assert_cmpstr(with ? with->name : NULL, ==, with_tls);
        g_assert_cmpstr(without ? without->name : NULL, ==, without_tls);
        g_assert_cmpuint(strlen(offer.mechanisms), ==, MIN(strlen(offered), MAIL_MECHANISMS_MAX_BYTES));
}

static void test_mechanisms(void) {
        g_autofree char *unknown = g_strnfill(MAIL_MECHANISMS_MAX_BYTES + 1, 'X');
        g_autofree char *many = g_strdup_printf("%s PLAIN", unknown);

        expect_mechanisms("NTLM CRAM-MD5 DIGEST-MD5 LOGIN PLAIN", "PLAIN", "DIGEST-MD5");
        expect_mechanisms("GSSAPI NTLM LOGIN", "LOGIN", "NTLM");
        expect_mechanisms("LOGIN XOAUTH2", "LOGIN", "LOGIN");
        expect_mechanisms("NTLM CRAM-MD5", "CRAM-MD5", "CRAM-MD5");
        expect_mechanisms("XOAUTH2 PLAIN-CLIENTTOKEN", NULL, NULL);
        expect_mechanisms(many, "PLAIN", "PLAIN");
}

static void test_client_name(void) {
        static const char *const cases[][3] = {
                { "mon-1.example.org", "192.0.2.1", "mon-1.example.org" },
                { "mon1", "192.0.2.1", "[192.0.2.1]" },
                { "", "192.0.2.1", "[192.0.2.1]" },
                { "mon_1.example.org", "192.0.2.1", "[192.0.2.1]" },
                { "mon1-.example.org", "192.0.2.1", "[192.0.2.1]" },
                { "mon1.", "192.0.2.1", "[192.0.2.1]" },
                { "192.0.2.7", "192.0.2.1", "[192.0.2.1]" },
                { "localhost.localdomain", "192.0.2.1", "[192.0.2.1]" },
                { "mon1", "2001:db8::1", "[IPv6:2001:db8::1]" },
                { "mon1", "fe80::1%eth0", "[IPv6:fe80::1]" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *name = smtp_client_name(cases[i][0], cases[i][1]);

                g_assert_cmpstr(name, ==, cases[i][2]);
        }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/senders/smtp-offer/starttls", test_starttls);
        g_test_add_func("/senders/smtp-offer/mechanisms", test_mechanisms);
        g_test_add_func("/senders/smtp-offer/client-name", test_client_name);
        return g_test_run();
}
