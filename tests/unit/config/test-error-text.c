/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/error-text.h"
#include "config/hand-edit.h"

#define MAIL "alerts:\n- {name: ä, type: smtp, smtp_host: h, smtp_from: a@b, smtp_to: [a@b], "
#define HOOK "alerts:\n- {name: ä, type: webhook, "

static void test_quoted_names(void) {
        static const char *const cases[][2] = {
                { "no alert \"https://h/hunter2\"; use https://h/path",
                                "no alert \"https://h/***\"; use https://h/path" },
                { "\"x://u:hunter/2@h\" or \"x://h?hunter2", "\"x://***\" or \"x://h***" },
                { "no node \"quptime_join_hunter2\"", "no node \"quptime_join_***\"" },
                { "no check \"https://h/\" or \"web\"", "no check \"https://h/\" or \"web\"" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *masked = error_text_masked(cases[i][0]);

                g_assert_cmpstr(masked, ==, cases[i][1]);
        }
}

static char *next_id(void *userdata) {
        return g_strdup("id");
}

static void test_mistakes_around_a_secret(void) {
        static const char *const cases[][2] = {
                { MAIL "smtp_password:hunter2}", "line 2:71: a key without a value" },
                { MAIL "smtp_password: abc,hunter2 }", "line 2:90: a key without a value" },
                { MAIL "smtp_password: abc,hunter2: x}", "line 2:90: alerts[0]: no such field" },
                { MAIL "smtp_password: abc,hunter: x}", "line 2:90: alerts[0]: no such field" },
                { MAIL "smtp_password: abc, hunter: x}", "line 2:91: alerts[0]: no such field" },
                { "x-a: &a {smtp_password: abc,hunter: x}\n" MAIL "<<: *a, smtp_password: b}",
                                "no such field" },
                { "x-a: &a {retries: 3}\n" MAIL "<<: *a}", "no such field \"retries\"" },
                { MAIL "smtp_password: 'abc', retries: 3}", "no such field \"retries\"" },
                { MAIL "smtp_port: 25, retries: 3}", "no such field \"retries\"" },
                { HOOK "url: http://h/a, hunter: x}", "line 2:45: alerts[0]: no such field" },
                { "checks: [{name: a, type: http, target: http://h/a,hunter: x}]", "no such field" },
                { "checks:\n- password: abc\n  retries: 3", "checks[0]: no such field \"retries\"" },
                { "{\"checks\":[{\"password\":1,\"retries\":3}]}", "no such field \"retries\"" },
                { MAIL "smtp_user: , hunter.2: x}", "line 2:84: alerts[0]: no such field" },
                { MAIL "smtp_password: a,hunter2,hunter2}",
                                "duplicate key, first used in line 2, column 88" },
                { MAIL "smtp_port: 25 smtp_password:hunter2}",
                                "smtp_port: the value is not a whole number" },
                { MAIL "smtp_starttls: hunter2}", "smtp_starttls: the value is neither" },
                { MAIL "smtp_password: {hunter2: x}}", "smtp_password: found a mapping" },
                { MAIL "smtp_password: *hunter2}", "has no anchor" },
                { MAIL "remind: [hunter2]}", "remind: an entry is not a duration" },
                { HOOK "url: http://h/a,hunter2}", "line 2:44: a key without a value" },
                { HOOK "url: http://h/a,hunter2: x}", "line 2:44: alerts[0]: no such field" },
                { HOOK "url: http://h/a,hunter2: [x]}", "line 2:44: alerts[0]: found a list" },
                { "checks: [{name: a, type: tcp, target: hunter2}]", "target: the value is not host:port" },
                { "checks: [{name: a, type: icmp, target: h, alert_ids: ['https://h/hunter2']}]",
                                "no alert" },
                { "checks: []\nhunter2: x", "line 2:1: no such field" },
        };
        _cleanup_(document_freep) Document *current = document_new();

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(hand_edit_freep) HandEdit *edit =
                                hand_edit_judge(&(HandEditInput){ .text = cases[i][0],
                                                .size = strlen(cases[i][0]),
                                                .asked = true,
                                                .current = current,
                                                .next_id = next_id });

                g_assert_cmpint(edit->verdict, ==, HAND_EDIT_REJECT);
                if (!strstr(edit->reason, cases[i][1]) || strstr(edit->reason, "hunter"))
                        g_assert_cmpstr(edit->reason, ==, cases[i][1]);
        }
}

static void test_keys_that_are_named(void) {
        static const char *const named[] = { "retries", "Interval", "max-redirects", "expectedStatusCodes",
                "fail_if_not_ssl", "preferred_ip_protocol", "ipv6", "oauth2" };
        static const char *const hidden[] = { "hunter2", "Tr0ub4dor&3", "user:word", "two words",
                "xKqPzRwTbN", "qhzkvbnxwtrplmdsgf", "a-long-phrase-of-many-plain-words", "line\n", "" };

        for (size_t i = 0; i < G_N_ELEMENTS(named) + G_N_ELEMENTS(hidden); i++) {
                const bool is_named = i < G_N_ELEMENTS(named);
                const char *key = is_named ? named[i] : hidden[i - G_N_ELEMENTS(named)];
                g_autofree char *text = diagnostic_unknown_text(&check_type, key, /* advice= */ NULL);

                if (g_str_has_prefix(text, "no such field \"") != is_named)
                        g_assert_cmpstr(text, ==, key);
        }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/error-text/quoted-names", test_quoted_names);
        g_test_add_func("/error-text/mistakes-around-a-secret", test_mistakes_around_a_secret);
        g_test_add_func("/error-text/keys-that-are-named", test_keys_that_are_named);
        return g_test_run();
}
