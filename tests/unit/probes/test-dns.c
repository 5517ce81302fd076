/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What no real name server does on request. The rest is in tests/integration/test_endpoints.py. */

#include "base/limits.h"
#include "fixture.h"
#include "probes/dns-reply.h"

#define HEAD(n) "\0\1\x81\x80\0\1" n "\0\0\0\0\1x\0\0\1\0\1"
#define RECORD(owner, type, data) owner "\0" type "\0\1\0\0\0\0\0" data
#define ASSERT_REPLY(packet, expected) assert_reply(packet, sizeof(packet) - 1, expected)

static void assert_reply(const char *packet, size_t size, const char *expected) {
        g_autofree char *detail = dns_reply_mismatch(&(Check){}, (const uint8_t *) packet, size);

        g_assert_cmpstr(detail, ==, expected);
}

static void test_lies(void) {
        ASSERT_REPLY(HEAD("\0\1") RECORD("\1X\0", "\1", "\4abcd"), NULL);
        ASSERT_REPLY(HEAD("\0\1") RECORD("\1y\0", "\1", "\4abcd"), "no A record");
        ASSERT_REPLY(HEAD("\0\2") RECORD("\1x\0", "\5", "\3\1y\0") RECORD("\1y\0", "\1", "\4abcd"), NULL);
        ASSERT_REPLY(HEAD("\0\2") RECORD("\1x\0", "\1", "\4abcd"), "malformed reply");
        ASSERT_REPLY(HEAD("\0\1") RECORD("\1x\0", "\1", "\5abcde"), "malformed reply");
        ASSERT_REPLY(HEAD("\0\1") RECORD("\1x\0", "\1", "\4abc"), "malformed reply");
        ASSERT_REPLY(HEAD("\0\1") RECORD("\xc0\x13", "\1", "\4abcd"), "malformed reply"); /* a loop */
        ASSERT_REPLY(HEAD("\1\1"), "reply has more than 256 records, the most that quptime reads");
}

static void expect_name(Fixture *f, const char *name, ObservationResult result, const char *detail) {
        Check check = make_check(CHECK_DNS, name);

        if (g_str_has_prefix(name, "mute"))
                check.timeout = 4 * TIMEOUT_MIN_USEC;
        expect(f, &check, result, detail);
}

static void test_resolver_of_node(void) {
        Check check = make_check(CHECK_DNS, "mute.test");
        Watched cancelled;
        Fixture f;

        fixture_open(&f, NULL);
        watched_start(&f, &check, &cancelled);
        f.dns.silent = true;
        expect_name(&f, "mute.test", OBSERVATION_ABSTAINED, "no answer from any resolver");
        f.dns.silent = false;
        expect_name(&f, "refused.test", OBSERVATION_ABSTAINED, "rcode REFUSED");
        expect_name(&f, "broken.test", OBSERVATION_FAILED, "rcode SERVFAIL");
        (void) probe_cancel(cancelled.probe);
        expect_name(&f, "four.test", OBSERVATION_OK, "");
        expect_name(&f, "mute.test", OBSERVATION_FAILED, "no answer from any resolver");
        g_assert_false(cancelled.done);
        f.stalled_usec = USEC_INFINITY;
        expect_name(&f, "nowhere.test", OBSERVATION_FAILED, "rcode NXDOMAIN");
        expect_name(&f, "mute.test", OBSERVATION_ABSTAINED,
                        "this node stalled: no answer from any resolver");
        fixture_close(&f);
}

static int no_socket(int family, int type, int protocol) {
        errno = EMFILE;
        return -1;
}

static void test_cannot_send(void) {
        Check check = make_check(CHECK_DNS, "four.test");
        Fixture f;

        fixture_open(&f, &(NetworkOptions){ .make_socket = no_socket });
        for (unsigned i = 1; i < 2 * RESOLVER_LISTS_KEPT; i++) {
                g_autofree char *server = g_strdup_printf("[::1]:%u", i);

                check.resolvers = (char *[]){ server, NULL };
                expect(&f, &check, OBSERVATION_ABSTAINED, "no file descriptors left");
                g_assert_cmpuint(g_hash_table_size(f.network->other_resolvers), <=, RESOLVER_LISTS_KEPT);
        }
        fixture_close(&f);
}

static void test_cluster_does_not_redirect_secrets(void) {
        static const struct {
                const char *target, *bearer;
                bool insecure, of_cluster;
        } cases[] = {
                { "http://none.test", NULL, false, true },
                { "https://none.test", "hush", false, true },
                { "https://none.test", "hush", true, false },
                { "HTTP://none.test", "hush", false, false },
                { "http://joe:hush@none.test", NULL, false, false },
        };
        FakeDns cluster;
        Fixture f;

        fixture_open(&f, NULL);
        fake_dns_start(&cluster, f.event);
        probe_context_set_resolvers(f.context, (char *[]){ cluster.servers, NULL });
        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                Check check = make_check(CHECK_HTTP, cases[i].target);

                check.bearer = (char *) cases[i].bearer;
                check.insecure = cases[i].insecure;
                cluster.n_asked = 0;
                expect(&f, &check, OBSERVATION_FAILED, "resolve: no such host");
                g_assert_cmpint(cluster.n_asked > 0, ==, cases[i].of_cluster);
        }
        fake_dns_stop(&cluster);
        fixture_close(&f);
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/probes/dns/lies", test_lies);
        g_test_add_func("/probes/dns/resolver-of-node", test_resolver_of_node);
        g_test_add_func("/probes/dns/cannot-send", test_cannot_send);
        g_test_add_func("/probes/dns/cluster-does-not-redirect-secrets",
                        test_cluster_does_not_redirect_secrets);
        return g_test_run();
}
