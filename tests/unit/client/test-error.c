/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <errno.h>

#include "base/names.h"
#include "client/error.h"

/* The release of LEVEL_MIN sends these messages too. Never change them here. */
static void test_messages_of_released_daemons(void) {
        static const struct {
                const char *message;
                unsigned line, column;
                const char *field, *problem; /* NULL for the problem: the whole message */
        } cases[] = {
                { "interval: 500ms is too short; use at least 1s", 0, 0, "interval",
                                "500ms is too short; use at least 1s" },
                { "line 3:15: checks[0].interval: the value is longer than 292 years", 3, 15,
                                "checks[0].interval", "the value is longer than 292 years" },
                { "line 16:5: checks[0]: no such field; did you mean \"interval\"?", 16, 5, "checks[0]",
                                "no such field; did you mean \"interval\"?" },
                { "line 2:1: not valid YAML: the line is indented with a tab; use spaces", 2, 1, NULL,
                                "not valid YAML: the line is indented with a tab; use spaces" },
                { "key 1: no such field" },
                { "alert_ids of check \"web\": there is no alert \"ops\"" },
                { "There is no check \"web\"." },
                { "line " },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(client_error_done) ClientError error = {};

                (void) client_error_set_from_daemon(&error, -EBADMSG, BUS_ERROR_INVALID, cases[i].message);
                g_assert_cmpstr(error.text, ==, cases[i].message);
                g_assert_cmpuint(error.line, ==, cases[i].line);
                g_assert_cmpuint(error.column, ==, cases[i].column);
                g_assert_cmpstr(error.field, ==, cases[i].field);
                g_assert_cmpstr(error.problem, ==, cases[i].problem ?: cases[i].message);
                g_assert_null(error.remedy);
        }
}

static void test_remedy(void) {
        _cleanup_(client_error_done) ClientError bare = {}, own = {};

        (void) client_error_set_from_daemon(&bare, -EIO, BUS_ERROR_CONFLICT,
                        "The cluster configuration is at version 7, but this change is based on version 6.");
        g_assert_cmpstr(bare.remedy, ==,
                        "Run \"quctl config show\" to get the current cluster configuration.");

        (void) client_error_set_remedy(&own, -ENOTCONN, "Start it.", "No daemon at %s", "/run");
        g_assert_cmpstr(own.text, ==, "No daemon at /run. Start it.");
        g_assert_cmpstr(own.problem, ==, "No daemon at /run");
        g_assert_cmpstr(own.remedy, ==, "Start it.");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/client/error/messages-of-released-daemons", test_messages_of_released_daemons);
        g_test_add_func("/client/error/remedy", test_remedy);
        return g_test_run();
}
