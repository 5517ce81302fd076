/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <glib.h>

#include "verdict/lookup.h"

#define SERVER(known, fresh) { .reach = LOOKUP_REACH_##known, .replies[LOOKUP_FRESH] = LOOKUP_##fresh }

static void test_uplink(void) {
        static const struct {
                LookupServer first, second;
                bool is_dead;
        } cases[] = {
                { SERVER(INTERNET, SILENT), {}, true },
                { SERVER(INTERNET, SERVFAIL), {}, true },
                { SERVER(INTERNET, REFUSED), {}, true },
                { SERVER(INTERNET, NO_NAME), {}, false },
                { SERVER(INTERNET, FOUND), {}, false },
                { SERVER(INTERNET, GARBAGE), {}, false },
                { SERVER(REMEMBERED, SILENT), {}, true },
                { SERVER(REMEMBERED, NO_NAME), {}, false },
                { SERVER(UNKNOWN, SILENT), SERVER(CLOSED, SERVFAIL), false },
                { SERVER(INTERNET, SILENT), SERVER(INTERNET, NO_NAME), false },
                { SERVER(INTERNET, SILENT), SERVER(UNKNOWN, NO_NAME), false },
                { SERVER(INTERNET, SILENT), SERVER(CLOSED, NO_NAME), true },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                const LookupEvidence evidence = { { cases[i].first, cases[i].second }, 2 };

                g_test_message("case %zu", i);
                g_assert_cmpint(lookup_uplink_is_dead(&evidence), ==, cases[i].is_dead);
        }
}

static void test_remembered_reach(void) {
        LookupServer server = { LOOKUP_REACH_REMEMBERED, { [LOOKUP_NAME] = LOOKUP_FOUND } };

        server.replies[LOOKUP_KNOWN] = LOOKUP_SERVFAIL;
        g_assert_cmpint(lookup_server_reach(&server), ==, LOOKUP_REACH_REMEMBERED);
        server.replies[LOOKUP_KNOWN] = LOOKUP_FOUND;
        g_assert_cmpint(lookup_server_reach(&server), ==, LOOKUP_REACH_INTERNET);
        server.replies[LOOKUP_KNOWN] = LOOKUP_NO_NAME;
        g_assert_cmpint(lookup_server_reach(&server), ==, LOOKUP_REACH_CLOSED);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/verdict/lookup/uplink", test_uplink);
        g_test_add_func("/verdict/lookup/remembered-reach", test_remembered_reach);
        return g_test_run();
}
