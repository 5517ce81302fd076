/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Whose fault a failed lookup is, for each kind of check that has a name. */

#include "fixture.h"

#define SHORT_USEC (400 * USEC_PER_MSEC)

static const struct {
        CheckKind kind;
        const char *before, *after;
} kinds[] = {
        { CHECK_HTTP, "http://", "/" },
        { CHECK_TCP, "", ":1" },
        { CHECK_TLS, "", ":1" },
        { CHECK_ICMP, "", "" },
        { CHECK_DNS, "", "" },
};

/* timeout: 0 if the result must not depend on it */
static void expect_all(Fixture *f, const char *host, usec_t timeout, ObservationResult result) {
        Watched watched[G_N_ELEMENTS(kinds)];

        for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
                g_autofree char *target = g_strconcat(kinds[i].before, host, kinds[i].after, NULL);
                Check check = make_check(kinds[i].kind, target);

                check.timeout = timeout ?: check.timeout;
                watched_start(f, &check, &watched[i]);
        }
        for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
                run_until(f->event, &watched[i].done);
                g_test_message("%s, kind %d: %s", host, kinds[i].kind, watched[i].observation->detail);
                g_assert_cmpint(watched[i].observation->result, ==, result);
                watched_clear(&watched[i]);
        }
}

/* Repeats the lookup, so that the questions after the first success are answered meanwhile. */
static void succeed(Fixture *f, const char *host) {
        Check check = make_check(CHECK_DNS, host);

        for (unsigned i = 0; i < 8; i++)
                expect(f, &check, OBSERVATION_OK, "");
}

static void test_resolver_fails(void) {
        for (FakeDnsFault fault = FAKE_DNS_SERVFAIL; fault <= FAKE_DNS_CACHE_ONLY; fault++)
                for (int has_worked = 0; has_worked < 2; has_worked++) {
                        Fixture f;

                        g_test_message("fault %d", fault);
                        fixture_open(&f, NULL);
                        if (has_worked) {
                                succeed(&f, "both.test");
                                succeed(&f, "four.test");
                        }
                        f.dns.fault = fault;
                        expect_all(&f, "four.test", 0, OBSERVATION_ABSTAINED);
                        fixture_close(&f);
                }
}

static void test_resolver_stops(void) {
        Fixture f;

        fixture_open(&f, NULL);
        succeed(&f, "both.test");
        f.dns.silent = true;
        expect_all(&f, "four.test", SHORT_USEC, OBSERVATION_ABSTAINED);
        fake_dns_stop(&f.dns);
        expect_all(&f, "four.test", SHORT_USEC, OBSERVATION_ABSTAINED);
        fixture_close(&f);
}

static void test_name_fails(void) {
        static const FakeDnsFault faults[] = { FAKE_DNS_WORKS, FAKE_DNS_NO_INTERNET };

        for (size_t i = 0; i < G_N_ELEMENTS(faults); i++) {
                Fixture f;

                fixture_open(&f, NULL);
                f.dns.fault = faults[i];
                expect_all(&f, "broken.test", 0, OBSERVATION_FAILED);
                expect_all(&f, "nowhere.test", 0, OBSERVATION_FAILED);
                expect_all(&f, "empty.test", 0, OBSERVATION_FAILED);
                expect_all(&f, "mute.test", SHORT_USEC, OBSERVATION_FAILED);
                fixture_close(&f);
        }
}

/* The name is an alias for a name on the internet, in a zone that the resolver serves. */
static void test_own_zone_proves_nothing(void) {
        Fixture f;

        fixture_open(&f, NULL);
        succeed(&f, "four.test");
        f.dns.fault = FAKE_DNS_NO_INTERNET;
        expect_all(&f, "broken.test", 0, OBSERVATION_ABSTAINED);
        fixture_close(&f);

        fixture_open(&f, NULL);
        f.dns.fault = FAKE_DNS_NO_INTERNET;
        f.dns.validates = true;
        expect_all(&f, "broken.test", 0, OBSERVATION_ABSTAINED);
        fixture_close(&f);
}

static void test_closed_resolver(void) {
        Fixture f;

        fixture_open(&f, NULL);
        f.dns.fault = FAKE_DNS_CLOSED;
        succeed(&f, "four.test");
        expect_all(&f, "nowhere.test", 0, OBSERVATION_FAILED);
        f.dns.fault = FAKE_DNS_NO_NAMES;
        expect_all(&f, "four.test", 0, OBSERVATION_FAILED); /* its only name was deleted */
        expect_all(&f, "both.test", 0, OBSERVATION_ABSTAINED);
        fixture_close(&f);
}

static void test_refused_search_domain(void) {
        Check check = make_check(CHECK_TCP, "nowhere.test:1");
        Fixture f;

        g_assert_true(g_setenv("LOCALDOMAIN", "refusing", TRUE));
        fixture_open(&f, NULL);
        f.dns.fault = FAKE_DNS_NO_INTERNET;
        expect(&f, &check, OBSERVATION_FAILED, "resolve: no such host");
        fixture_close(&f);
        g_unsetenv("LOCALDOMAIN");
}

static void test_failing_search_domain(void) {
        Check check = make_check(CHECK_TCP, "nowhere.test:1");
        Fixture f;

        g_assert_true(g_setenv("LOCALDOMAIN", "failing", TRUE));
        fixture_open(&f, NULL);
        expect(&f, &check, OBSERVATION_FAILED,
                        "resolve: no such host, and a server failure for a search domain");
        fixture_close(&f);
        g_unsetenv("LOCALDOMAIN");
}

static void test_several(void) {
        const Check shared = make_check(CHECK_DNS, "db.corp");
        FakeDns first;
        Fixture f;

        fixture_open(&f, NULL);
        fake_dns_start(&first, f.event);
        probe_context_set_resolvers(f.context, (char *[]){ first.servers, f.dns.servers, NULL });
        first.fault = FAKE_DNS_NO_NAMES;
        expect_all(&f, "four.test", 0, OBSERVATION_ABSTAINED);
        expect_all(&f, "nowhere.test", 0, OBSERVATION_FAILED);
        first.fault = FAKE_DNS_SERVFAIL;
        expect_all(&f, "broken.test", 0, OBSERVATION_FAILED);
        first.silent = true; /* and the timeout ends before the second is asked */
        expect_all(&f, "four.test", SHORT_USEC / 2, OBSERVATION_ABSTAINED);
        expect_all(&f, "mute.test", SHORT_USEC, OBSERVATION_FAILED);
        /* Only the first may know the name, unless the second has had it. */
        expect_all(&f, "db.corp", 2 * USEC_PER_SEC, OBSERVATION_ABSTAINED);
        f.dns.fault = FAKE_DNS_INTERNAL;
        expect(&f, &shared, OBSERVATION_OK, "");
        f.dns.fault = FAKE_DNS_WORKS;
        expect_all(&f, "db.corp", 2 * USEC_PER_SEC, OBSERVATION_FAILED);
        fake_dns_stop(&first);
        fixture_close(&f);
}

/* Half a second is lost on a silent first resolver. */
static void test_slow(void) {
        Check check = make_check(CHECK_DNS, "four.test");
        _cleanup_(observation_freep) Observation *observation = NULL;
        FakeDns first;
        Fixture f;

        fixture_open(&f, NULL);
        fake_dns_start(&first, f.event);
        first.silent = true;
        probe_context_set_resolvers(f.context, (char *[]){ first.servers, f.dns.servers, NULL });
        check.slower_than = 200 * USEC_PER_MSEC;
        observation = observe(&f, &check);
        g_assert_cmpint(observation->result, ==, OBSERVATION_ABSTAINED);
        g_assert_true(g_str_has_prefix(observation->detail, "this node's resolver is slow: too slow"));
        g_assert_cmpint(observation->reason->kind, ==, REASON_RESOLVER_SLOW);
        fake_dns_stop(&first);
        fixture_close(&f);
}

static void test_resolver_is_the_target(void) {
        Check check = make_check(CHECK_DNS, "four.test");
        Fixture f;

        fixture_open(&f, NULL);
        check.resolvers = (char *[]){ f.dns.servers, NULL };
        f.dns.fault = FAKE_DNS_SERVFAIL;
        expect(&f, &check, OBSERVATION_FAILED, "rcode SERVFAIL");
        f.dns.fault = FAKE_DNS_NO_NAMES;
        f.dns.n_asked = 0;
        expect(&f, &check, OBSERVATION_FAILED, "rcode NXDOMAIN");
        g_assert_cmpuint(f.dns.n_asked, ==, 1);
        fixture_close(&f);
}

static void expect_connected(Fixture *f, const char *host, char **resolvers) {
        _cleanup_(closep) int listener = make_listener(AF_INET, SOCK_STREAM, 4);
        g_autofree char *target = g_strdup_printf("%s:%u", host, port_of(listener));
        Check check = make_check(CHECK_TCP, target);

        check.resolvers = resolvers;
        expect(f, &check, OBSERVATION_OK, "");
}

/* The first server wakes up only after the second has denied the name. */
static void test_denial_overtakes(void) {
        _cleanup_(closep) int listener = make_listener(AF_INET, SOCK_STREAM, 4);
        g_autofree char *whole = g_strdup_printf("db.corp:%u", port_of(listener));
        g_autofree char *bare = g_strdup_printf("db:%u", port_of(listener));
        const struct {
                const char *target;
                CheckKind kind;
                ObservationResult result;
        } cases[] = {
                { whole, CHECK_TCP, OBSERVATION_OK },
                { bare, CHECK_TCP, OBSERVATION_OK },
                { "db.corp", CHECK_DNS, OBSERVATION_ABSTAINED },
                { "nowhere.test.:1", CHECK_TCP, OBSERVATION_FAILED },
        };

        g_assert_true(g_setenv("LOCALDOMAIN", "corp", TRUE));
        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                Check check = make_check(cases[i].kind, cases[i].target);
                Watched watched;
                FakeDns first;
                Fixture f;

                fixture_open(&f, NULL);
                fake_dns_start(&first, f.event);
                first.fault = FAKE_DNS_INTERNAL;
                g_assert_cmpint(sd_event_source_set_enabled(first.source, SD_EVENT_OFF), >=, 0);
                probe_context_set_resolvers(f.context, (char *[]){ first.servers, f.dns.servers, NULL });
                watched_start(&f, &check, &watched);
                run_until_count(f.event, &f.dns.n_asked_for_root, 1);
                g_assert_cmpint(sd_event_source_set_enabled(first.source, SD_EVENT_ON), >=, 0);
                run_until(f.event, &watched.done);
                g_assert_cmpint(watched.observation->result, ==, cases[i].result);
                watched_clear(&watched);
                fake_dns_stop(&first);
                fixture_close(&f);
        }
        g_unsetenv("LOCALDOMAIN");
}

static void test_international(void) {
        Check check = make_check(CHECK_DNS, "Faß.test");
        Fixture f;

        fixture_open(&f, NULL);
        expect(&f, &check, OBSERVATION_OK, "");
        expect_connected(&f, "faß.test", NULL);
        expect_all(&f, "fäß.test", 0, OBSERVATION_FAILED);
        fixture_close(&f);
}

static void test_by_name(void) {
        Check dns = make_check(CHECK_DNS, "four.test"), tcp = make_check(CHECK_TCP, "four.test:1");
        g_autofree char *named = NULL;
        Watched cancelled;
        FakeDns own;
        Fixture f;

        fixture_open(&f, NULL);
        fake_dns_start(&own, f.event);
        named = g_strdup_printf("four.test:%u", port_of(own.fd));
        dns.resolvers = (char *[]){ (char *) "nowhere.test", (char *) "mute.test", named, NULL };
        dns.timeout = 2 * USEC_PER_SEC;
        expect(&f, &dns, OBSERVATION_OK, "");
        g_assert_cmpuint(own.n_asked, ==, 1);
        expect_connected(&f, "four.test", (char *[]){ named, NULL });
        g_assert_cmpuint(own.n_asked, >, 1);

        dns.resolvers = tcp.resolvers = (char *[]){ (char *) "nowhere.test", NULL };
        expect(&f, &dns, OBSERVATION_FAILED, "name server nowhere.test: resolve: no such host");
        expect(&f, &tcp, OBSERVATION_ABSTAINED, "name server nowhere.test: resolve: no such host");

        dns.resolvers = tcp.resolvers = (char *[]){ named, NULL };
        dns.timeout = SHORT_USEC;
        f.dns.silent = true;
        watched_start(&f, &tcp, &cancelled);
        expect(&f, &dns, OBSERVATION_ABSTAINED, "name server four.test: no answer from any resolver");
        (void) probe_cancel(cancelled.probe);
        fake_dns_stop(&own);
        fixture_close(&f);
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/probes/resolvers/resolver-fails", test_resolver_fails);
        g_test_add_func("/probes/resolvers/resolver-stops", test_resolver_stops);
        g_test_add_func("/probes/resolvers/name-fails", test_name_fails);
        g_test_add_func("/probes/resolvers/own-zone-proves-nothing", test_own_zone_proves_nothing);
        g_test_add_func("/probes/resolvers/closed", test_closed_resolver);
        g_test_add_func("/probes/resolvers/refused-search-domain", test_refused_search_domain);
        g_test_add_func("/probes/resolvers/failing-search-domain", test_failing_search_domain);
        g_test_add_func("/probes/resolvers/several", test_several);
        g_test_add_func("/probes/resolvers/slow", test_slow);
        g_test_add_func("/probes/resolvers/resolver-is-the-target", test_resolver_is_the_target);
        g_test_add_func("/probes/resolvers/denial-overtakes", test_denial_overtakes);
        g_test_add_func("/probes/resolvers/international", test_international);
        g_test_add_func("/probes/resolvers/by-name", test_by_name);
        return g_test_run();
}
