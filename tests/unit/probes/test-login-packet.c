/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <errno.h>
#include <glib.h>

#include "probes/login-packet.h"

static int decode(const GString *bytes, LoginPacket *ret) {
        return login_packet_decode((const uint8_t *) bytes->str, bytes->len, ret);
}

static void test_certificates(void) {
        g_autoptr(GString) bytes = g_string_append_c(g_string_new(NULL), LOGIN_TLS);
        LoginPacket packet;

        for (unsigned i = 0; i < CHAIN_CERTIFICATES_MAX; i++)
                g_string_append_len(bytes, "\0\2ab", 4);
        g_assert_cmpint(decode(bytes, &packet), ==, 0);
        g_assert_cmpuint(packet.n_certificates, ==, CHAIN_CERTIFICATES_MAX);
        g_assert_cmpmem(packet.certificates[1].data, packet.certificates[1].size, "ab", 2);

        g_assert_cmpint(decode(g_string_append_len(bytes, "\0\2ab", 4), &packet), ==, -EBADMSG);
        for (size_t size = 4; size > 1; size--) /* within the first certificate */
                g_assert_cmpint(decode(g_string_truncate(bytes, size), &packet), ==, -EBADMSG);
}

static int decode_report(unsigned result, const char *code, size_t n_words, LoginPacket *ret) {
        g_autoptr(GString) bytes = g_string_new(NULL);

        g_string_append_c(bytes, LOGIN_RESULT);
        g_string_append_c(bytes, (char) result);
        g_string_append_len(bytes, code, (ssize_t) strlen(code) + 1);
        for (size_t i = 0; i < n_words; i++)
                g_string_append_c(bytes, 'w');
        return decode(bytes, ret);
}

static void test_report(void) {
        LoginPacket packet;

        g_assert_cmpint(decode_report(LOGIN_FULL, "57P03", LOGIN_WORDS_MAX_BYTES, &packet), ==, 0);
        g_assert_cmpint(packet.report.result, ==, LOGIN_FULL);
        g_assert_cmpstr(packet.report.code, ==, "57P03");
        g_assert_cmpuint(strlen(packet.report.words), ==, LOGIN_WORDS_MAX_BYTES);

        g_assert_cmpint(decode_report(LOGIN_FULL, "", LOGIN_WORDS_MAX_BYTES + 1, &packet), ==, -EBADMSG);
        g_assert_cmpint(decode_report(LOGIN_FULL, "123456", 0, &packet), ==, -EBADMSG);
        g_assert_cmpint(decode_report(LOGIN_FULL, "a b", 0, &packet), ==, -EBADMSG);
        g_assert_cmpint(decode_report(_LOGIN_RESULT_MAX, "", 0, &packet), ==, -EBADMSG);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/probes/login-packet/certificates", test_certificates);
        g_test_add_func("/probes/login-packet/report", test_report);
        return g_test_run();
}
