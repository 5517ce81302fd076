/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "schedule/throttle.h"

#include "../fixture.h"
#include "schedule/destination.h"

#define MSEC USEC_PER_MSEC
#define SEC USEC_PER_SEC
#define BOOT (1000 * SEC)

static struct {
        Value *value;
        Throttle *throttle;
        usec_t now;
} node;

static void begin(void) {
        node.value = fixture_value(1, 0, 0);
        node.throttle = throttle_new();
        node.now = BOOT;
}

static void end(void) {
        (void) throttle_free(node.throttle);
        (void) value_unref(node.value);
}

static const char *id_of(unsigned i) {
        static char id[32];

        (void) g_snprintf(id, sizeof id, "check-%04u", i);
        return id;
}

/* The checks from `first` on get the target. Its "#" becomes their number. */
static void put(unsigned first, unsigned n, const char *target, usec_t interval) {
        Delta *delta = delta_new();

        for (unsigned i = first; i < first + n; i++) {
                g_autoptr(GString) text = g_string_new(target);
                Check *check = fixture_check(i, interval);

                (void) g_string_replace(text, "#", id_of(i), 1);
                check->type = CHECK_HTTP;
                g_free(check->target);
                check->target = g_strdup(text->str);
                delta_put_object(delta, RECORD_CHECK, check);
        }
        fixture_apply(&node.value, delta);
        throttle_configure(node.throttle, node.value);
}

static void add(unsigned first, unsigned n, uint64_t round) {
        for (unsigned i = first; i < first + n; i++)
                g_assert_true(throttle_add(node.throttle, id_of(i), round, node.now, node.now));
}

typedef struct Pass {
        unsigned n_probes, n_answers, n_wakeups;
        usec_t length, least_distance;
} Pass;

/* Takes all probes that wait. address: of each probe; may be NULL. */
static Pass run(const char *address) {
        const usec_t began = node.now;
        Pass pass = { .least_distance = USEC_INFINITY };
        ThrottledProbe probe;
        usec_t last = 0;

        for (; throttle_next_deadline(node.throttle) != USEC_INFINITY; pass.n_wakeups++) {
                node.now = MAX(node.now, throttle_next_deadline(node.throttle));
                while (throttle_take(node.throttle, node.now, &probe)) {
                        g_assert_cmpuint(probe.due_usec, <=, node.now);
                        pass.least_distance = MIN(pass.least_distance, node.now - last);
                        pass.n_probes++;
                        pass.n_answers += probe.round > 0;
                        last = node.now;
                        throttle_note_address(node.throttle, probe.check->id, address);
                }
        }
        pass.length = node.now - began;
        node.now += SEC;
        return pass;
}

static void test_destinations(void) {
        static const struct {
                CheckKind type;
                const char *target, *resolver, *expected;
        } cases[] = {
                { CHECK_HTTP, "https://Example.com/a:1", NULL, "example.com 443" },
                { CHECK_HTTP, "HTTP://ann:pw@example.com?a", NULL, "example.com 80" },
                { CHECK_HTTP, "https://[2001:db8::1]/", NULL, "2001:db8::1 443" },
                { CHECK_HTTP, "http://bücher.example:8080", NULL, "bücher.example 8080" },
                { CHECK_TLS, "example.com:443", NULL, "example.com 443" },
                { CHECK_TCP, "[2001:db8::1]:22", NULL, "2001:db8::1 22" },
                { CHECK_UDP, "192.0.2.1:123", NULL, "192.0.2.1 123" },
                { CHECK_ICMP, "2001:db8::1", NULL, "2001:db8::1 0" },
                { CHECK_DNS, "example.com", "192.0.2.53", "192.0.2.53 53" },
                { CHECK_DNS, "example.com", NULL, " 53" },
                { CHECK_DOMAIN, "example.com" },
                { CHECK_EXEC, "check_load" },
                { CHECK_BEAT },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                const Check check = { .type = cases[i].type,
                        .target = (char *) cases[i].target,
                        .resolvers = (char *[]){ (char *) cases[i].resolver, NULL } };
                _cleanup_(destination_done) Destination to = {};
                g_autofree char *text = destination_of_check(&check, &to)
                                                        ? g_strdup_printf("%s %u", to.host, to.port)
                                                        : NULL;

                g_assert_cmpstr(text, ==, cases[i].expected);
        }
}

static void test_distance_shrinks(void) {
        static const struct {
                unsigned n;
                usec_t interval, distance, length;
        } cases[] = {
                { 2, 30 * SEC, 200 * MSEC, 200 * MSEC },
                { 25, 30 * SEC, 200 * MSEC, 4800 * MSEC },
                { 50, 30 * SEC, 100 * MSEC, 4900 * MSEC },
                { 10, 1 * SEC, 75 * MSEC, 675 * MSEC },
                { 10000, 30 * SEC, 0, 4900 * MSEC },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                Pass pass;

                begin();
                put(0, cases[i].n, "http://192.0.2.1/#", cases[i].interval);
                add(0, cases[i].n, /* round= */ 0);
                pass = run(NULL);
                g_assert_cmpuint(pass.n_probes, ==, cases[i].n);
                g_assert_cmpuint(pass.least_distance, ==, cases[i].distance);
                g_assert_cmpuint(pass.length, ==, cases[i].length);
                g_assert_cmpuint(pass.length, <=, throttle_longest_wait(node.throttle));
                g_assert_cmpuint(pass.n_wakeups, <=, THROTTLE_WAIT_MAX_USEC / (100 * MSEC));
                end();
        }
}

static void test_other_servers_do_not_wait(void) {
        begin();
        put(0, 1, "http://192.0.2.1/", 30 * SEC);
        put(1, 1, "https://192.0.2.1/", 30 * SEC);
        put(2, 1, "http://192.0.2.2/", 30 * SEC);
        add(0, 3, /* round= */ 0);
        g_assert_cmpuint(run(NULL).length, ==, 0);
        end();
}

static void put_through(unsigned i, const char *target, const char *proxy) {
        Check *check = fixture_check(i, 30 * SEC);

        check->type = CHECK_TCP;
        g_free(check->target);
        check->target = g_strdup(target);
        check->proxy = g_strdup(proxy);
        fixture_put(&node.value, RECORD_CHECK, check);
        throttle_configure(node.throttle, node.value);
}

/* Each probe reports the address of its proxy, which is the same for all offices. */
static void test_offices_with_equal_addresses(void) {
        begin();
        put_through(0, "192.168.1.20:9100", "socks5://127.0.0.1:1081");
        put_through(1, "192.168.1.21:9100", "socks5://127.0.0.1:1081");
        put_through(2, "192.168.1.20:9100", "socks5://127.0.0.1:1082");
        put_through(3, "printer.lan:9100", "socks5://127.0.0.1:1082");
        put_through(4, "127.0.0.1:9100", "none");
        for (unsigned i = 0; i < 2; i++) {
                add(0, 5, /* round= */ 0);
                g_assert_cmpuint(run("127.0.0.1").length, ==, 0);
        }

        put_through(5, "192.168.1.20:9100", "socks5://127.0.0.1:1081");
        put_through(6, "other.lan:9100", "socks5://127.0.0.1:1082");
        add(0, 1, /* round= */ 0);
        add(5, 1, /* round= */ 0);
        g_assert_cmpuint(run("127.0.0.1").length, ==, 200 * MSEC);
        add(3, 1, /* round= */ 0);
        add(6, 1, /* round= */ 0);
        g_assert_cmpuint(run("127.0.0.1").length, ==, 200 * MSEC);
        end();
}

static void test_names_of_one_address(void) {
        begin();
        put(0, 20, "https://#.example.com/", 30 * SEC);
        for (unsigned i = 0; i < 2; i++) {
                add(0, 20, /* round= */ 0);
                g_assert_cmpuint(run("192.0.2.1").least_distance, ==, 200 * MSEC);
        }

        /* Each moves to a server of its own. */
        for (unsigned i = 0; i < 20; i++) {
                g_autofree char *address = g_strdup_printf("198.51.100.%u", i);

                throttle_note_address(node.throttle, id_of(i), address);
        }
        add(0, 20, /* round= */ 0);
        g_assert_cmpuint(run(NULL).length, ==, 0);
        end();
}

static void test_known_names_wait_for_new_ones(void) {
        begin();
        put(0, 20, "https://#.example.com/", 30 * SEC);
        for (unsigned i = 10; i < 20; i++)
                throttle_note_address(node.throttle, id_of(i), "192.0.2.1");
        add(0, 20, /* round= */ 0);
        g_assert_cmpuint(run("192.0.2.1").least_distance, ==, 200 * MSEC);
        end();
}

static void test_name_with_several_addresses(void) {
        begin();
        put(0, 10, "https://example.com/#", 30 * SEC);
        for (unsigned i = 0; i < 10; i++) {
                throttle_note_address(node.throttle, id_of(i), i % 2 ? "192.0.2.1" : "192.0.2.2");
                add(i, 1, /* round= */ 0);
        }
        g_assert_cmpuint(run(NULL).least_distance, ==, 200 * MSEC);
        end();
}

static void test_requests_share_a_probe(void) {
        Pass pass;

        begin();
        put(0, 20, "http://192.0.2.1/#", 30 * SEC);
        add(0, 20, /* round= */ 0);
        add(0, 10, /* round= */ 7);
        add(0, 20, /* round= */ 0);
        pass = run(NULL);
        g_assert_cmpuint(pass.n_probes, ==, 20);
        g_assert_cmpuint(pass.n_answers, ==, 10);
        end();
}

static void test_edits_while_probes_wait(void) {
        Pass pass;

        begin();
        put(0, 20, "http://192.0.2.1/#", 30 * SEC);
        add(0, 20, /* round= */ 7);
        put(0, 15, "http://192.0.2.1/new/#", 30 * SEC);
        add(0, 15, /* round= */ 0);
        put(18, 1, "http://192.0.2.2/", 30 * SEC);
        fixture_delete(&node.value, RECORD_CHECK, id_of(19));
        throttle_configure(node.throttle, node.value);
        g_assert_false(throttle_add(node.throttle, id_of(19), 0, node.now, node.now));
        pass = run(NULL);
        g_assert_cmpuint(pass.n_probes, ==, 18);
        g_assert_cmpuint(pass.n_answers, ==, 3);
        g_assert_cmpuint(pass.length, ==, 17 * 200 * MSEC);
        end();
}

static void test_late_wakeup(void) {
        Pass pass;

        begin();
        put(0, 20, "http://192.0.2.1/#", 30 * SEC);
        add(0, 20, /* round= */ 0);
        node.now += 2 * SEC;
        pass = run(NULL);
        g_assert_cmpuint(pass.n_probes, ==, 20);
        g_assert_cmpuint(pass.least_distance, >=, 150 * MSEC - THROTTLE_GRAIN_USEC);
        g_assert_cmpuint(pass.length, <, 3 * SEC);
        end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/throttle/destinations", test_destinations);
        g_test_add_func("/throttle/distance-shrinks", test_distance_shrinks);
        g_test_add_func("/throttle/other-servers-do-not-wait", test_other_servers_do_not_wait);
        g_test_add_func("/throttle/names-of-one-address", test_names_of_one_address);
        g_test_add_func("/throttle/offices-with-equal-addresses", test_offices_with_equal_addresses);
        g_test_add_func("/throttle/known-names-wait-for-new-ones", test_known_names_wait_for_new_ones);
        g_test_add_func("/throttle/name-with-several-addresses", test_name_with_several_addresses);
        g_test_add_func("/throttle/requests-share-a-probe", test_requests_share_a_probe);
        g_test_add_func("/throttle/edits-while-probes-wait", test_edits_while_probes_wait);
        g_test_add_func("/throttle/late-wakeup", test_late_wakeup);
        return g_test_run();
}
