/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a lookup takes from this host: resolv.conf, hosts, and the order of addresses. */

#include <glib.h>
#include <string.h>

#include "net/address-order.h"
#include "net/dns-config.h"
#include "net/hosts.h"

static void assert_addresses(const Address *addresses, size_t n, const char *expected) {
        g_autoptr(GString) all = g_string_new(NULL);

        for (size_t i = 0; i < n; i++) {
                g_autofree char *text = address_with_port(&addresses[i]);

                g_string_append_printf(all, "%s%s", i > 0 ? " " : "", text);
        }
        g_assert_cmpstr(all->str, ==, expected);
}

static DnsConfig *config_of(const char *servers, const char *text) {
        DnsConfig *config;

        g_assert_cmpint(dns_config_new("/nonexistent", servers, &config), ==, 0);
        dns_config_parse(config, text);
        return config;
}

static void assert_servers(const char *own, const char *text, const char *expected) {
        _cleanup_(dns_config_freep) DnsConfig *config = config_of(own, text);

        assert_addresses(config->servers, config->n_servers, expected);
}

static void test_servers(void) {
        DnsConfig *config;

        assert_servers(NULL, "", "127.0.0.1:53");
        assert_servers(NULL, "# nameserver 192.0.2.9\r\n  nameserver\t192.0.2.2 ; new\r\nnameserver ::1",
                        "192.0.2.2:53 [::1]:53");
        assert_servers(NULL, "nameserver\nnameserver what\nnameserver fe80::1%lo\noptions rotate\n",
                        "[fe80::1%lo]:53");
        assert_servers("192.0.2.1:5353,[::1]:53", "nameserver 192.0.2.2\n", "192.0.2.1:5353 [::1]:53");
        assert_servers(NULL,
                        "nameserver ::1\nnameserver ::2\nnameserver ::3\nnameserver ::4\nnameserver ::5",
                        "[::1]:53 [::2]:53 [::3]:53 [::4]:53");
        g_assert_cmpint(dns_config_new("/nonexistent", "ns.example", &config), ==, -EINVAL);
}

static void assert_candidates(const char *text, const char *host, const char *expected) {
        _cleanup_(dns_config_freep) DnsConfig *config = config_of(NULL, text);
        g_auto(GStrv) names = dns_config_candidates(config, host);
        g_autofree char *joined = g_strjoinv(" ", names);

        g_assert_cmpstr(joined, ==, expected);
}

static void test_search(void) {
        assert_candidates("search a.test b.test\n", "db", "db.a.test db.b.test db");
        assert_candidates("search a.test\n", "db.x", "db.x db.x.a.test");
        assert_candidates("search a.test\n", "db.", "db.");
        assert_candidates("search a.test\noptions edns0 ndots:5\n", "db.x", "db.x.a.test db.x");
        assert_candidates("search a.test\ndomain b.test\n", "db", "db.b.test db");
        assert_candidates("search .\n", "db", "db");
}

static void assert_hosts(const char *host, const char *expected) {
        char text[] = "# 192.0.2.9 db\r\n192.0.2.1\tDB.test  db # mail\r\n192.0.2.1 other\nwrong db\n\n::2 "
                      "db";
        FILE *file = fmemopen(text, strlen(text), "r");
        Address addresses[ADDRESSES_MAX];

        assert_addresses(addresses, hosts_search(file, host, AF_UNSPEC, addresses), expected);
        g_assert_cmpint(fseek(file, 0, SEEK_SET), ==, 0);
        g_assert_cmpuint(hosts_search(file, host, AF_INET6, addresses), ==, strchr(expected, '[') != NULL);
        g_assert_cmpint(fclose(file), ==, 0);
}

static void test_hosts(void) {
        Address addresses[ADDRESSES_MAX];

        assert_hosts("db", "192.0.2.1:0 [::2]:0");
        assert_hosts("db.TEST", "192.0.2.1:0");
        assert_hosts("other", "192.0.2.1:0");
        assert_hosts("mail", "");
        g_assert_cmpint(hosts_find("/nonexistent", "app.localhost.", AF_UNSPEC, addresses), ==, 2);
        assert_addresses(addresses, 2, "[::1]:0 127.0.0.1:0");
        g_assert_cmpint(hosts_find("/nonexistent", "mylocalhost", AF_UNSPEC, addresses), ==, 0);
}

static unsigned rank(const char *destination, const char *source) {
        Address to, from;

        g_assert_cmpint(address_from_string(destination, &to), ==, 0);
        g_assert_true(!source || address_from_string(source, &from) == 0);
        return address_rank(&to, source ? &from : NULL);
}

static void test_order(void) {
        const unsigned four = rank("198.51.100.1", "10.0.0.2");

        g_assert_cmpuint(rank("2001:db8::1", "2001:db8::2"), >, four);
        g_assert_cmpuint(rank("2001:db8::1", NULL), <, four);
        g_assert_cmpuint(rank("2001:db8::1", "fe80::2"), <, four);
        g_assert_cmpuint(rank("2001:db8::1", "fd00::2"), <, four);
        g_assert_cmpuint(rank("fd00::1", "fd00::2"), <, four);
        g_assert_cmpuint(rank("fd00::1", "fd00::2"), >, rank("198.51.100.1", NULL));
}

static void test_local_addresses(void) {
        static const char *const local[] = { "127.0.0.2", "10.1.2.3", "172.16.0.1", "172.31.255.1",
                "192.168.1.1", "100.64.0.1", "100.127.0.1", "::1", "fe80::1", "fd00::1", "::ffff:10.0.0.1" };

        for (size_t i = 0; i < G_N_ELEMENTS(local); i++) {
                Address address;

                g_assert_cmpint(address_from_string(local[i], &address), ==, 0);
                g_assert_false(address_is_public(&address));
        }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_unsetenv("LOCALDOMAIN");
        g_unsetenv("RES_OPTIONS");
        g_test_add_func("/net/dns-config/servers", test_servers);
        g_test_add_func("/net/dns-config/search", test_search);
        g_test_add_func("/net/dns-config/hosts", test_hosts);
        g_test_add_func("/net/dns-config/order", test_order);
        g_test_add_func("/net/dns-config/local-addresses", test_local_addresses);
        return g_test_run();
}
