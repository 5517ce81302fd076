/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/resolver.h"

#include <dlfcn.h>
#include <errno.h>
#include <glib/gstdio.h>
#include <netdb.h>

#include "base/limits.h"
#include "net/dns-message.h"
#include "net/dns-name.h"
#include "support.h"

#define PATIENCE_USEC (200 * USEC_PER_MSEC)

typedef struct Fixture {
        sd_event *event;
        FakeDns dns;
        Resolver *resolver;
} Fixture;

typedef struct Heard {
        bool done;
        ResolveResult result;
        char *detail;
        Address addresses[16];
        size_t n_addresses;
} Heard;

static void on_done(void *userdata, const ResolveAnswer *answer) {
        Heard *heard = userdata;

        g_assert_false(heard->done);
        heard->done = true;
        heard->result = answer->result;
        heard->detail = g_strdup(answer->detail);
        heard->n_addresses = answer->n_addresses;
        for (size_t i = 0; i < answer->n_addresses; i++)
                heard->addresses[i] = answer->addresses[i];
}

static void heard_clear(Heard *heard) {
        g_free(heard->detail);
        *heard = (Heard){};
}

static void fixture_open(Fixture *f) {
        *f = (Fixture){};
        g_assert_cmpint(sd_event_new(&f->event), >=, 0);
        fake_dns_start(&f->dns, f->event);
        g_assert_cmpint(resolver_new(f->event, &(ResolverOptions){ .servers = f->dns.servers },
                                        &f->resolver),
                        ==, 0);
}

static void fixture_close(Fixture *f) {
        f->resolver = resolver_free(f->resolver);
        fake_dns_stop(&f->dns);
        f->event = sd_event_unref(f->event);
}

static void ask(Fixture *f, const char *host, Heard *heard) {
        (void) resolve_start(f->resolver, host, 0, PATIENCE_USEC, on_done, heard);
        g_assert_false(heard->done);
        run_until(f->event, &heard->done);
}

static void check_answer(Fixture *f, const char *host, ResolveResult result, const char *detail, size_t n) {
        Heard heard = {};

        ask(f, host, &heard);
        g_assert_cmpstr(heard.detail, ==, detail);
        g_assert_cmpint(heard.result, ==, result);
        g_assert_cmpuint(heard.n_addresses, ==, n);
        heard_clear(&heard);
}

static void test_answers(void) {
        Fixture f;

        fixture_open(&f);
        check_answer(&f, "four.test", RESOLVE_FOUND, "", 1);
        check_answer(&f, "six.test", RESOLVE_FOUND, "", 1);
        check_answer(&f, "both.test", RESOLVE_FOUND, "", 2);
        check_answer(&f, "nowhere.test", RESOLVE_FAILED, "resolve: no such host", 0);
        check_answer(&f, "broken.test", RESOLVE_FAILED, "resolve: server failure", 0);
        check_answer(&f, "refused.test", RESOLVE_UNABLE, "resolver refused to answer", 0);
        check_answer(&f, "blocked.test", RESOLVE_UNABLE, RESOLVER_BLOCKS, 0);
        check_answer(&f, "half.test", RESOLVE_FOUND, "", 1);
        check_answer(&f, "0.0.0.0", RESOLVE_FOUND, "", 1);
        fixture_close(&f);
}

static void test_international(void) {
        static const char *const names[][2] = {
                { "_sip._tcp.Bücher.test.", "_sip._tcp.xn--bcher-kva.test." },
                { "faß.test", "xn--fa-hia.test" },
                { "例え。test", "xn--r8jz45g.test" },
                { "\xff.test", "\xff.test" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
                g_autofree char *ascii = dns_name_to_ascii(names[i][0]);

                g_assert_cmpstr(ascii, ==, names[i][1]);
        }
}

static void test_lost_family(void) {
        Heard heard = {};
        Fixture f;

        fixture_open(&f);
        f.dns.lost_type = DNS_TYPE_AAAA;
        (void) resolve_start(f.resolver, "both.test", 0, 0, on_done, &heard);
        run_until(f.event, &heard.done);
        g_assert_cmpuint(heard.n_addresses, ==, 1);
        g_assert_cmpint(heard.addresses[0].sa.sa_family, ==, AF_INET);
        g_assert_cmpuint(f.dns.n_asked, <, 1 + RESOLVER_ROUNDS);
        heard_clear(&heard);
        fixture_close(&f);

        fixture_open(&f);
        f.dns.lost_type = DNS_TYPE_A;
        (void) resolve_start_in(f.resolver, AF_INET6, "both.test", 0, 0, on_done, &heard);
        run_until(f.event, &heard.done);
        g_assert_cmpuint(heard.n_addresses, ==, 1);
        g_assert_cmpuint(f.dns.n_asked, <, 1 + RESOLVER_ROUNDS);
        heard_clear(&heard);
        fixture_close(&f);
}

/* The name has no IPv4 address, so the lookup must wait for the retry. */
static void test_late_family(void) {
        Heard heard = {};
        Fixture f;

        fixture_open(&f);
        f.dns.lost_type = DNS_TYPE_AAAA;
        (void) resolve_start(f.resolver, "six.test", 0, 0, on_done, &heard);
        while (f.dns.n_asked < 3)
                g_assert_cmpint(sd_event_run(f.event, BOUND_USEC), >, 0);
        f.dns.lost_type = 0;
        run_until(f.event, &heard.done);
        g_assert_cmpint(heard.result, ==, RESOLVE_FOUND);
        g_assert_cmpint(heard.addresses[0].sa.sa_family, ==, AF_INET6);
        heard_clear(&heard);
        fixture_close(&f);
}

static void test_no_cache(void) {
        Fixture f;

        fixture_open(&f);
        for (unsigned i = 0; i < 2; i++) {
                f.dns.fault = FAKE_DNS_WORKS;
                check_answer(&f, "four.test", RESOLVE_FOUND, "", 1);
                f.dns.fault = FAKE_DNS_NO_NAMES;
                check_answer(&f, "four.test", RESOLVE_UNABLE, "this node's resolver denies names that exist",
                                0);
        }
        fixture_close(&f);
}

static void expect_found_by_search(const char *domains, FakeDnsFault fault, unsigned lost_type) {
        Heard heard = {};
        Fixture f;

        g_assert_true(g_setenv("LOCALDOMAIN", domains, TRUE));
        fixture_open(&f);
        f.dns.fault = fault;
        f.dns.lost_type = lost_type;
        (void) resolve_start(f.resolver, "four", 0, 0, on_done, &heard);
        run_until(f.event, &heard.done);
        g_assert_cmpuint(heard.n_addresses, ==, 1);
        heard_clear(&heard);
        fixture_close(&f);
        g_unsetenv("LOCALDOMAIN");
}

/* Whatever becomes of the domains before the last one. */
static void test_search(void) {
        expect_found_by_search("a..b elsewhere test", FAKE_DNS_CLOSED, DNS_TYPE_AAAA);
        expect_found_by_search("elsewhere test", FAKE_DNS_NO_INTERNET, 0);
        expect_found_by_search("refusing test", FAKE_DNS_WORKS, 0);
}

/* A name with a dot is asked first without a search domain. That error is neither final nor a denial. */
static void test_search_after_error(void) {
        Fixture f;

        g_assert_true(g_setenv("LOCALDOMAIN", "test", TRUE));
        fixture_open(&f);
        f.dns.fault = FAKE_DNS_NO_INTERNET;
        check_answer(&f, "four.dc1", RESOLVE_FOUND, "", 1);
        check_answer(&f, "four.dc1.", RESOLVE_UNABLE, "this node's resolver fails", 0);
        check_answer(&f, "nowhere.dc1", RESOLVE_UNABLE, "this node's resolver fails", 0);
        f.dns.fault = FAKE_DNS_NO_UPSTREAM;
        check_answer(&f, "four.dc1", RESOLVE_FOUND, "", 1);
        check_answer(&f, "nowhere.dc1", RESOLVE_UNABLE, "resolver refused to answer", 0);
        f.dns.fault = FAKE_DNS_WORKS;
        check_answer(&f, "broken.dc1", RESOLVE_FAILED, "resolve: server failure", 0);
        fixture_close(&f);
        g_unsetenv("LOCALDOMAIN");
}

static void test_wildcard_after_error(void) {
        Fixture f;

        g_assert_true(g_setenv("LOCALDOMAIN", "wild", TRUE));
        fixture_open(&f);
        check_answer(&f, "broken.test", RESOLVE_FAILED, "resolve: server failure", 0);
        check_answer(&f, "any", RESOLVE_FOUND, "", 1);
        fixture_close(&f);
        g_unsetenv("LOCALDOMAIN");
}

static void test_silent_search_domain(void) {
        Fixture f;

        g_assert_true(g_setenv("LOCALDOMAIN", "silent", TRUE) && g_setenv("RES_OPTIONS", "ndots:5", TRUE));
        fixture_open(&f);
        check_answer(&f, "four.test", RESOLVE_FOUND, "", 1);
        fixture_close(&f);
        g_unsetenv("LOCALDOMAIN");
        g_unsetenv("RES_OPTIONS");
}

static void test_refused_local_name(void) {
        Fixture f;

        g_assert_true(g_setenv("LOCALDOMAIN", ".", TRUE));
        fixture_open(&f);
        check_answer(&f, "refused", RESOLVE_FAILED, "resolve: no such host", 0);
        f.dns.fault = FAKE_DNS_REFUSES;
        check_answer(&f, "refused", RESOLVE_UNABLE, "this node's resolver denies names that exist", 0);
        fixture_close(&f);
        g_unsetenv("LOCALDOMAIN");
}

static int n_hanging;

/* Replaces the C library's. It finds "printer.local", and hangs for other names. */
int getaddrinfo(const char *name, const char *service, const struct addrinfo *hints, struct addrinfo **ret) {
        __typeof__(getaddrinfo) *next = dlsym(RTLD_NEXT, __func__);

        if (g_str_equal(name, "printer.local"))
                return next("127.0.0.1", service, hints, ret);
        g_atomic_int_inc(&n_hanging);
        g_usleep(USEC_PER_HOUR);
        return EAI_AGAIN;
}

static void test_hanging_c_library(void) {
        g_autofree char *path = NULL;
        _cleanup_(closep) int fd = g_file_open_tmp(NULL, &path, NULL);
        Resolve *hanging[200];
        Heard heard = {};
        Fixture f, alerts;

        fixture_open(&f);
        g_assert_cmpint(dprintf(fd, "nameserver %s\nsearch .\n", f.dns.servers), >, 0);
        f.resolver = resolver_free(f.resolver);
        alerts = f;
        g_assert_cmpint(resolver_new(f.event, &(ResolverOptions){ .resolv_conf = path }, &f.resolver), ==,
                        0);
        g_assert_cmpint(resolver_new(f.event, &(ResolverOptions){ .resolv_conf = path }, &alerts.resolver),
                        ==, 0);
        check_answer(&f, "printer.local", RESOLVE_FOUND, "", 1);
        for (size_t i = 0; i < G_N_ELEMENTS(hanging); i++) {
                g_autofree char *host = g_strdup_printf("n%zu.local", i);

                hanging[i] = resolve_start(f.resolver, host, 0, 0, on_done, &heard);
                check_answer(&f, "four", RESOLVE_FOUND, "", 1);
        }
        check_answer(&f, "printer.local", RESOLVE_FOUND, "", 1);
        check_answer(&alerts, "printer.local", RESOLVE_FOUND, "", 1);
        g_assert_cmpint(g_atomic_int_get(&n_hanging), <=, 4);
        g_assert_cmpint(resolve_expire(hanging[0]).result, ==, RESOLVE_FAILED);
        g_assert_cmpint(resolve_expire(hanging[100]).result, ==, RESOLVE_UNABLE);
        (void) resolver_free(alerts.resolver);
        fixture_close(&f);
        (void) g_unlink(path);
}

static void test_no_data(void) {
        Fixture f;
        Heard heard = {};

        fixture_open(&f);
        ask(&f, "empty.test", &heard);
        g_assert_cmpint(heard.result, ==, RESOLVE_FAILED);
        heard_clear(&heard);
        fixture_close(&f);
}

static void test_numeric(void) {
        static const char *const hosts[] = { "127.0.0.1", "::1", "fe80::1%1" };
        Fixture f;

        fixture_open(&f);
        for (size_t i = 0; i < G_N_ELEMENTS(hosts); i++)
                check_answer(&f, hosts[i], RESOLVE_FOUND, "", 1);
        g_assert_cmpuint(f.dns.n_asked, ==, 0);
        fixture_close(&f);
}

static void test_hosts_file(void) {
        Fixture f;
        Heard heard = {};

        fixture_open(&f);
        ask(&f, "localhost", &heard);
        g_assert_cmpint(heard.result, ==, RESOLVE_FOUND);
        g_assert_cmpuint(heard.n_addresses, >=, 1);
        g_assert_cmpuint(f.dns.n_asked, ==, 0);
        heard_clear(&heard);
        fixture_close(&f);
}

/* A closed port instead of a resolver: nobody answers, so nobody is to blame but this node. */
static void test_no_resolver(void) {
        Fixture f;

        fixture_open(&f);
        f.dns.source = sd_event_source_disable_unref(f.dns.source);
        f.dns.fd = close_fd(f.dns.fd);
        check_answer(&f, "four.test", RESOLVE_UNABLE, "no answer from any resolver", 0);
        fixture_close(&f);
}

/* Without control questions, silence never counts against the name. */
static void test_silence(void) {
        Fixture f;
        Heard heard = {};
        Resolve *resolve;
        ResolveAnswer expired;

        fixture_open(&f);
        resolve = resolve_start(f.resolver, "mute.test", 0, 0, on_done, &heard);
        check_answer(&f, "four.test", RESOLVE_FOUND, "", 1);
        expired = resolve_expire(resolve);
        g_assert_cmpint(expired.result, ==, RESOLVE_UNABLE);
        g_assert_cmpint(expired.kind, ==, REASON_RESOLVER_SILENT);
        g_assert_cmpstr(expired.detail, ==, "no answer from any resolver");
        g_assert_false(heard.done);
        fixture_close(&f);
}

static void test_control_traffic(void) {
        Fixture f;

        fixture_open(&f);
        for (unsigned i = 0; i < 20; i++)
                check_answer(&f, "four.test", RESOLVE_FOUND, "", 1);
        g_assert_cmpuint(f.dns.n_asked, <=, 20 * 2 + 2);

        f.dns.n_asked = 0;
        f.dns.fault = FAKE_DNS_SERVFAIL;
        check_answer(&f, "four.a.b.c.d.e.test.", RESOLVE_UNABLE, "this node's resolver fails", 0);
        g_assert_cmpuint(f.dns.n_asked, <=, 2 * RESOLVER_ROUNDS + 2);
        fixture_close(&f);
}

/* A silent first resolver is passed over for the second. */
static void test_failover(void) {
        _cleanup_(closep) int silent = make_listener(AF_INET, SOCK_DGRAM, -1);
        g_autofree char *servers = NULL;
        Fixture f;

        fixture_open(&f);
        f.resolver = resolver_free(f.resolver);
        servers = g_strdup_printf("127.0.0.1:%u,%s", port_of(silent), f.dns.servers);
        g_assert_cmpint(resolver_new(f.event, &(ResolverOptions){ .servers = servers }, &f.resolver), ==, 0);
        check_answer(&f, "four.test", RESOLVE_FOUND, "", 1);
        fixture_close(&f);
}

static void test_cancel(void) {
        Fixture f;
        Heard heard = {};
        Resolve *resolve;

        fixture_open(&f);
        resolve = resolve_start(f.resolver, "four.test", 0, 0, on_done, &heard);
        g_assert_null(resolve_cancel(resolve));
        resolve = resolve_start(f.resolver, "127.0.0.1", 0, 0, on_done, &heard);
        g_assert_null(resolve_cancel(resolve));
        g_assert_null(resolve_cancel(NULL));
        run_for(f.event, 50 * USEC_PER_MSEC);
        g_assert_false(heard.done);

        /* freed with one in flight, one cancelled and one answered */
        resolve = resolve_start(f.resolver, "mute.test", 0, 0, on_done, &heard);
        resolve = resolve_start(f.resolver, "mute.test", 0, 0, on_done, &heard);
        (void) resolve_cancel(resolve);
        resolve = resolve_start(f.resolver, "127.0.0.1", 0, 0, on_done, &heard);
        fixture_close(&f);
        g_assert_false(heard.done);
}

static int no_descriptors(int family, int type, int protocol) {
        errno = EMFILE;
        return -1;
}

static void test_no_descriptors(void) {
        Fixture f;

        fixture_open(&f);
        f.resolver = resolver_free(f.resolver);
        g_assert_cmpint(resolver_new(f.event,
                                        &(ResolverOptions){ .servers = f.dns.servers,
                                                        .make_socket = no_descriptors },
                                        &f.resolver),
                        ==, 0);
        check_answer(&f, "four.test", RESOLVE_UNABLE, "no file descriptors left", 0);
        fixture_close(&f);
}

/* The file that resolv.conf links to is replaced while a query waits. */
static void test_renewal(void) {
        g_autofree char *folder = g_dir_make_tmp("resolver-XXXXXX", NULL);
        g_autofree char *real = g_build_filename(folder, "real.conf", NULL);
        g_autofree char *path = g_build_filename(folder, "resolv.conf", NULL);
        Heard heard = {};
        Fixture f;
        const DnsConfig *config;
        unsigned generation;
        usec_t end = now_boottime() + BOUND_USEC;

        fixture_open(&f);
        f.resolver = resolver_free(f.resolver);
        g_assert_true(g_file_set_contents(real, "nameserver 127.0.0.9\n", -1, NULL));
        g_assert_cmpint(symlink("real.conf", path), ==, 0);
        g_assert_cmpint(resolver_new(f.event,
                                        &(ResolverOptions){ .servers = f.dns.servers, .resolv_conf = path },
                                        &f.resolver),
                        ==, 0);
        config = resolver_client(f.resolver)->config;
        f.dns.silent = true;
        (void) resolve_start(f.resolver, "four.test", 0, 0, on_done, &heard);
        run_for(f.event, 20 * USEC_PER_MSEC);

        f.dns.silent = false;
        generation = config->generation;
        g_assert_true(g_file_set_contents(real, "nameserver 127.0.0.99\n", -1, NULL));
        while (config->generation == generation) {
                g_assert_cmpuint(now_boottime(), <, end);
                g_assert_cmpint(sd_event_run(f.event, 100 * USEC_PER_MSEC), >=, 0);
        }
        run_until(f.event, &heard.done);
        g_assert_cmpint(heard.result, ==, RESOLVE_FOUND);
        heard_clear(&heard);

        (void) g_unlink(path);
        (void) g_unlink(real);
        (void) g_rmdir(folder);
        fixture_close(&f);
}

static void test_many(void) {
        Fixture f;
        Heard heard[200] = {};

        fixture_open(&f);
        for (size_t i = 0; i < G_N_ELEMENTS(heard); i++) {
                g_autofree char *host = g_strdup_printf("four.n%zu.test", i);

                (void) resolve_start(f.resolver, host, 0, 0, on_done, heard + i);
        }
        for (size_t i = 0; i < G_N_ELEMENTS(heard); i++) {
                run_until(f.event, &heard[i].done);
                g_assert_cmpint(heard[i].result, ==, RESOLVE_FOUND);
                heard_clear(heard + i);
        }
        fixture_close(&f);
}

static void test_addresses(void) {
        static const char *const good[] = { "127.0.0.1", "::1", "2001:db8::1", "fe80::1%lo" };
        static const char *const bad[] = { "", "1.2.3", "a.b", "[::1]", "::1%", "::1%nothing-here",
                "127.0.0.1:80" };
        Address address;

        for (size_t i = 0; i < G_N_ELEMENTS(good); i++) {
                g_autofree char *text = NULL;

                g_assert_cmpint(address_from_string(good[i], &address), ==, 0);
                text = address_to_string(&address);
                g_assert_cmpstr(text, ==, good[i]);
        }
        for (size_t i = 0; i < G_N_ELEMENTS(bad); i++)
                g_assert_cmpint(address_from_string(bad[i], &address), ==, -EINVAL);
}

static void test_question(void) {
        static const uint8_t packet[] = { 0, 1, 0x81, 0x82, 0, 1, 0, 0, 0, 0, 0, 0, 1, 'A', 1, 'b', 0, 0, 1,
                0, 1 };
        DnsMessage question;

        g_assert_cmpint(dns_message_parse(packet, sizeof(packet), &question), ==, 0);
        g_assert_cmpstr(question.name, ==, "a.b");
        g_assert_cmpuint(question.rcode, ==, DNS_SERVFAIL);
        for (size_t n = 0; n < 17; n++)
                g_assert_cmpint(dns_message_parse(packet, n, &question), ==, -EBADMSG);
}

/* However an address is written. */
static void test_address_scope(void) {
        static const struct {
                const char *address;
                AddressScope scope;
        } cases[] = {
                { "127.0.0.1", SCOPE_HOST },
                { "127.255.255.254", SCOPE_HOST },
                { "0.0.0.0", SCOPE_HOST },
                { "0.1.2.3", SCOPE_HOST },
                { "::1", SCOPE_HOST },
                { "::", SCOPE_HOST },
                { "::ffff:127.0.0.1", SCOPE_HOST },
                { "::ffff:0.0.0.0", SCOPE_HOST },
                { "169.254.169.254", SCOPE_LINK },
                { "::ffff:169.254.0.1", SCOPE_LINK },
                { "fe80::1%lo", SCOPE_LINK },
                { "febf::1", SCOPE_LINK },
                { "10.0.0.1", SCOPE_WIDE },
                { "128.0.0.1", SCOPE_WIDE },
                { "169.255.0.1", SCOPE_WIDE },
                { "::ffff:192.0.2.1", SCOPE_WIDE },
                { "2001:db8::1", SCOPE_WIDE },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                Address address;

                g_test_message("%s", cases[i].address);
                g_assert_cmpint(address_from_string(cases[i].address, &address), ==, 0);
                g_assert_cmpint(address_scope(&address), ==, cases[i].scope);
        }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/net/address/scope", test_address_scope);
        g_test_add_func("/net/resolver/answers", test_answers);
        g_test_add_func("/net/resolver/no-data", test_no_data);
        g_test_add_func("/net/resolver/no-cache", test_no_cache);
        g_test_add_func("/net/resolver/search", test_search);
        g_test_add_func("/net/resolver/search-after-error", test_search_after_error);
        g_test_add_func("/net/resolver/numeric", test_numeric);
        g_test_add_func("/net/resolver/hosts-file", test_hosts_file);
        g_test_add_func("/net/resolver/no-resolver", test_no_resolver);
        g_test_add_func("/net/resolver/silence", test_silence);
        g_test_add_func("/net/resolver/control-traffic", test_control_traffic);
        g_test_add_func("/net/resolver/failover", test_failover);
        g_test_add_func("/net/resolver/cancel", test_cancel);
        g_test_add_func("/net/resolver/no-descriptors", test_no_descriptors);
        g_test_add_func("/net/resolver/renewal", test_renewal);
        g_test_add_func("/net/resolver/many", test_many);
        g_test_add_func("/net/resolver/addresses", test_addresses);
        g_test_add_func("/net/resolver/question", test_question);
        g_test_add_func("/net/resolver/international", test_international);
        g_test_add_func("/net/resolver/lost-family", test_lost_family);
        g_test_add_func("/net/resolver/late-family", test_late_family);
        g_test_add_func("/net/resolver/wildcard-after-error", test_wildcard_after_error);
        g_test_add_func("/net/resolver/silent-search-domain", test_silent_search_domain);
        g_test_add_func("/net/resolver/refused-local-name", test_refused_local_name);
        g_test_add_func("/net/resolver/hanging-c-library", test_hanging_c_library);
        return g_test_run();
}
