/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <errno.h>
#include <string.h>

#include "http/probe-metrics.h"
#include "http/probe-targets.h"
#include "model/kinds.h"

#define CHECK(check_name, kind, check_target, ...)                                                          \
        {                                                                                                   \
                .check = {                                                                                  \
                        .name = (char *) (check_name),                                                      \
                        .type = (kind),                                                                     \
                        .target = (char *) (check_target),                                                  \
                        __VA_ARGS__                                                                         \
                }                                                                                           \
        }
#define STRV(text)                                                                                          \
        (char *[]) {                                                                                        \
                (char *) (text), NULL                                                                       \
        }

static void test_targets(void) {
        CheckInfo all[] = {
                CHECK("web", CHECK_HTTP, "http://example.org/", .id = (char *) "1234"),
                CHECK("secure", CHECK_HTTP, "https://example.org"),
                CHECK("ping", CHECK_ICMP, "example.org"),
                CHECK("login", CHECK_HTTP, "https://***@example.org/in"),
                CHECK("port", CHECK_TCP, "example.org:443"),
                CHECK("certificate", CHECK_TLS, "example.org:443"),
                CHECK("imap", CHECK_TLS, "example.org:993"),
                CHECK("zone", CHECK_DNS, "example.net", .resolvers = STRV("192.0.2.53")),
                CHECK("get", CHECK_HTTP, "https://example.org/api"),
                CHECK("post", CHECK_HTTP, "https://example.org/api", .tags = STRV("http_post_2xx")),
                CHECK("name", CHECK_DOMAIN, "example.org"),
                CHECK("plain", CHECK_HTTP, "https://192.0.2.1"),
                CHECK("shop", CHECK_HTTP, "https://192.0.2.1", .headers = STRV("host: shop.test")),
                CHECK("blog", CHECK_HTTP, "https://192.0.2.1", .http_server_name = (char *) "blog.test"),
                CHECK("usual", CHECK_HTTP, "https://192.0.2.2", .tags = STRV("http_2xx")),
                CHECK("cart", CHECK_HTTP, "https://192.0.2.2", .tags = STRV("with-cart")),
                CHECK("old", CHECK_HTTP, "https://example.org", .disabled = true),
        };
        static const struct {
                const char *target, *module, *name;
                int result;
                const char *hostname;
        } cases[] = {
                { "web", NULL, "web", 0 },
                { "example.org", NULL, "web", 0 },
                { "https://192.0.2.1", "http_2xx", "plain", 0 },
                { "https://192.0.2.1", "http_2xx", "shop", 0, "Shop.test" },
                { "https://192.0.2.1", "http_2xx", "blog", 0, "blog.test" },
                { "https://192.0.2.1", "http_2xx", NULL, -ENOENT, "other.test" },
                { "https://example.org", "http_2xx", "secure", 0, "example.org" },
                { "https://192.0.2.2", NULL, "usual", 0 },
                { "https://192.0.2.2", "with, cart", "cart", 0 },
                { "1234", "icmp", "web", 0 },
                { "example.org", "http_2xx", "web", 0 },
                { "example.org", "icmp_ipv4", "ping", 0 },
                { "https://example.org/", "http_2xx", "secure", 0 },
                { "https://me:secret@example.org/in", "ours", "login", 0 },
                { "example.org:443", "tcp_connect", "port", 0 },
                { "example.org:443", "tcp_connect_tls", "certificate", 0 },
                { "example.org:993", "tcp_connect", "imap", 0 },
                { "192.0.2.53:53", "dns_udp", "zone", 0 },
                { "https://example.org/api", "http_post_2xx", "post", 0 },
                { "https://example.org/api", "http_2xx", NULL, -ENOTUNIQ },
                { "https://example.org/api/", "http_2xx", NULL, -ENOENT },
                { "192.0.2.53", "icmp", NULL, -ENOENT },
        };
        g_autoptr(GPtrArray) checks = g_ptr_array_new();
        ProbeTargets *targets;

        for (size_t i = 0; i < G_N_ELEMENTS(all); i++)
                g_ptr_array_add(checks, &all[i]);
        targets = probe_targets_new(checks);
        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                const CheckInfo *found = NULL;
                const int r = probe_targets_find(targets, cases[i].target, cases[i].module,
                                cases[i].hostname, /* with_target= */ NULL, &found);

                g_assert_cmpstr(found ? found->check.name : NULL, ==, cases[i].name);
                g_assert_cmpint(r, ==, cases[i].result);
        }
        (void) probe_targets_free(targets);
}

static bool has_line(const CheckInfo *check, const ProbeInfo *probe, const char *line) {
        g_autoptr(GHashTable) probes = g_hash_table_new(g_str_hash, g_str_equal);
        g_autoptr(GString) text = g_string_new(NULL);
        g_autofree char *wanted = g_strconcat("\n", line, NULL);

        (void) g_hash_table_insert(probes, check->check.id, (void *) probe);
        probe_metrics_append_one(text, check, probes);
        return strstr(text->str, wanted);
}

/* The verdict does not depend on this node's own result. */
static void test_success(void) {
        CheckInfo check = CHECK("web", CHECK_HTTP, "", .id = (char *) "1");
        const ProbeInfo failed = { .ok = false };

        g_assert_false(has_line(&check, &failed, "probe_success"));
        check.state = CHECK_UP;
        g_assert_true(has_line(&check, &failed, "probe_success 1\n"));
        g_assert_true(has_line(&check, &failed, "quptime_probe_ok 0\n"));
        g_assert_true(has_line(&check, NULL, "probe_success 1\n"));
        g_assert_false(has_line(&check, NULL, "probe_duration_seconds"));
        check.stale_since = 1;
        g_assert_false(has_line(&check, &failed, "probe_success"));
        check.stale_since = 0;
        check.check.disabled = true;
        g_assert_false(has_line(&check, &failed, "probe_success"));
}

static void test_phases(void) {
        const CheckInfo check = CHECK("web", CHECK_HTTP, "", .id = (char *) "1");
        ProbeInfo probe = { .address = (char *) "2001:db8::1",
                .total = 1000015,
                .resolve = 1,
                .connect = 2,
                .tls = 4,
                .first_byte = 8 };

        g_assert_true(has_line(&check, &probe, "probe_duration_seconds 1.000015\n"));
        g_assert_true(has_line(
                        &check, &probe, "probe_http_duration_seconds{phase=\"processing\"} 0.000008\n"));
        g_assert_true(has_line(
                        &check, &probe, "probe_http_duration_seconds{phase=\"transfer\"} 1.000000\n"));
        g_assert_true(has_line(&check, &probe, "probe_ip_protocol 6\n"));
        g_assert_false(has_line(&check, &probe, "probe_ssl_earliest_cert_expiry"));
        probe.first_byte = 0; /* a timeout is no transfer */
        g_assert_true(has_line(
                        &check, &probe, "probe_http_duration_seconds{phase=\"transfer\"} 0.000000\n"));
}

/* The hashes are those of blackbox_exporter 0.23. */
static void test_address(void) {
        static const char *const cases[][2] = {
                { "127.0.0.1", "probe_ip_addr_hash 3668918509\n" },
                { "127.0.0.1:53", "probe_ip_addr_hash 3668918509\n" },
                { "127.0.0.1:53", "probe_ip_protocol 4\n" },
                { "::1", "probe_ip_addr_hash 1751717746\n" },
                { "[::1]:53", "probe_ip_addr_hash 1751717746\n" },
                { "fe80::1%eth0", "probe_ip_protocol 6\n" },
        };
        const CheckInfo check = CHECK("web", CHECK_HTTP, "", .id = (char *) "1");

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++)
                g_assert_true(has_line(
                                &check, &(ProbeInfo){ .address = (char *) cases[i][0] }, cases[i][1]));
        g_assert_false(has_line(&check, &(ProbeInfo){ .address = (char *) "" }, "probe_ip_"));
}

static void test_tls(void) {
        const ProbeInfo secure = {
                .http_over_tls = true, .http_version = 11, .certificate_expires = USEC_PER_SEC
        };
        CheckInfo check = CHECK("web", CHECK_HTTP, "", .id = (char *) "1");

        g_assert_true(has_line(&check, &(ProbeInfo){ .tls = 1, .http_status = 200 }, "probe_http_ssl 0\n"));
        g_assert_true(has_line(&check, &secure, "probe_http_version 1.1\n"));
        g_assert_true(has_line(&check, &secure, "probe_http_ssl 1\n"));
        g_assert_true(has_line(&check, &secure, "probe_ssl_last_chain_expiry_timestamp_seconds 1.000\n"));
        check.check.insecure = true;
        g_assert_false(has_line(&check, &secure, "probe_ssl_last_chain_expiry"));
}

static void test_all_kinds(void) {
        const ProbeInfo probe = { .address = (char *) "192.0.2.1", .certificate_expires = USEC_PER_SEC };

        for (CheckKind kind = 0; kind < CHECK_NODE; kind++) {
                const CheckInfo check = CHECK("a", kind, "", .id = (char *) "1");
                const char *name = check_kinds[kind].name;
                const bool resolves =
                                field_is_of_kind(object_field(&check_type, "ip"), name) && kind != CHECK_UDP;

                g_test_message("%s", name);
                g_assert_cmpint(has_line(&check, &probe, "probe_dns_lookup_time_seconds"), ==, resolves);
                g_assert_cmpint(has_line(&check, &probe, "probe_ip_protocol"), ==,
                                resolves || kind == CHECK_DNS);
                g_assert_cmpint(has_line(&check, &probe, "probe_ssl_earliest_cert_expiry"), ==,
                                field_is_of_kind(object_field(&check_type, "ignore_expiry"), name));
        }
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/http/probe/targets", test_targets);
        g_test_add_func("/http/probe/success", test_success);
        g_test_add_func("/http/probe/phases", test_phases);
        g_test_add_func("/http/probe/address", test_address);
        g_test_add_func("/http/probe/tls", test_tls);
        g_test_add_func("/http/probe/all-kinds", test_all_kinds);
        return g_test_run();
}
