/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the proxy of a check changes in the rules. Offices may have equal addresses. */

#include "cluster/check-server.h"
#include "config/own-host.h"
#include "config/validate.h"
#include "model/level.h"

#define ACME "socks5://127.0.0.1:1081"
#define BOLT "socks5://127.0.0.1:1082"

static Check check_of(CheckKind kind, const char *target, const char *proxy) {
        return (Check){ .type = kind, .target = (char *) target, .proxy = (char *) proxy };
}

static void test_level(void) {
        static const struct {
                CheckKind kind;
                bool is_new;
        } cases[] = { { CHECK_TCP, true }, { CHECK_TLS, true }, { CHECK_HTTP, false },
                { CHECK_GRPC, false } };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                const Check direct = check_of(cases[i].kind, "nas:443", nullptr);
                const Check proxied = check_of(cases[i].kind, "nas:443", ACME);

                g_assert_null(object_find_newer(&check_type, &direct, LEVEL_2_0));
                g_assert_null(object_find_newer(&check_type, &proxied, LEVEL_2_1));
                g_assert_true(object_find_newer(&check_type, &proxied, LEVEL_2_0) ==
                                (cases[i].is_new ? object_field(&check_type, "proxy") : nullptr));
        }
}

static void test_same_server(void) {
        static const struct {
                const char *target, *before, *after;
                bool is_same;
        } cases[] = {
                { "192.168.1.1:443", ACME, ACME, true },
                { "192.168.1.1:443", ACME, "socks5://ann:tulip@127.0.0.1:1081", true },
                { "192.168.1.1:443", nullptr, "none", true },
                { "192.168.1.1:443", ACME, BOLT, false },
                { "192.168.1.1:443", ACME, nullptr, false },
                { "nas.lan:443", "none", BOLT, false },
                { "example.org:443", ACME, BOLT, true },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                const Check before = check_of(CHECK_TLS, cases[i].target, cases[i].before);
                const Check after = check_of(CHECK_TLS, cases[i].target, cases[i].after);

                g_assert_cmpint(check_has_same_server(&before, &after), ==, cases[i].is_same);
        }
}

static void test_loopback_is_of_the_proxy(void) {
        const Check direct = check_of(CHECK_TCP, "127.0.0.1:22", "none");
        const Check proxied = check_of(CHECK_TCP, "127.0.0.1:22", ACME);

        g_assert_cmpint(check_own_target(&direct), ==, OWN_TARGET_LOOPBACK);
        g_assert_cmpint(check_own_target(&proxied), ==, OWN_TARGET_NONE);
}

static void expect_refusal(const Check *check, const char *field) {
        _cleanup_(diagnostic_freep) Diagnostic *refusal = nullptr;

        (void) probe_settings_validate(check, &refusal);
        g_assert_cmpstr(refusal ? refusal->field : nullptr, ==, field);
}

static void test_the_proxy_resolves(void) {
        Check check = check_of(CHECK_TCP, "nas:443", ACME);

        expect_refusal(&check, nullptr);
        check.resolvers = (char *[]){ (char *) "192.168.1.1", nullptr };
        expect_refusal(&check, "resolvers");
        check.type = CHECK_GRPC;
        expect_refusal(&check, nullptr);

        check = check_of(CHECK_TLS, "nas:443", ACME);
        check.all_addresses = true;
        expect_refusal(&check, "all_addresses");
        check.ip = 4;
        expect_refusal(&check, "ip");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, nullptr);
        g_test_add_func("/cluster/proxied-checks/level", test_level);
        g_test_add_func("/cluster/proxied-checks/same-server", test_same_server);
        g_test_add_func("/cluster/proxied-checks/loopback", test_loopback_is_of_the_proxy);
        g_test_add_func("/cluster/proxied-checks/the-proxy-resolves", test_the_proxy_resolves);
        return g_test_run();
}
