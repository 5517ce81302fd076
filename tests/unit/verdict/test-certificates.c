/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "verdict/verdict.h"

#include "../fixture.h"

/* Ends of certificates are small numbers here. */
enum { SILENT = -1, FAILS = -2, PLAIN = 0, WALL = 30 };

static Verdict *verdict;
static Value *value;
static usec_t now;
static unsigned n_commits;
static ObservationResult served_result = OBSERVATION_OK; /* the result of a probe that gets a certificate */

static usec_t served_lifetimes[PEERS_MAX];
static const char *served_host;

static void begin(unsigned n_voters, usec_t interval) {
        value = fixture_value(n_voters, 1, interval);
        verdict = verdict_new("node-0", &verdict_timing_default);
        n_commits = 0;
        verdict_configure(verdict, value, now);
        verdict_lead(verdict, 1, now);
}

static void finish(void) {
        verdict = verdict_free(verdict);
        value = value_unref(value);
}

static void vote(size_t voter, int end) {
        Observation *observation = observation_new();

        observation->check_id = g_strdup("check-0000");
        observation->revision = 1;
        observation->result = end == FAILS ? OBSERVATION_FAILED : served_result;
        observation->certificate_end = (usec_t) MAX(end, 0);
        observation->certificate_lifetime = served_lifetimes[voter];
        observation->certificate_host = g_strdup(served_host);
        verdict_observe(verdict, value_voter(value, voter), observation, now);
}

/* Each voter probes n times. Returns the committed end. */
static usec_t serve(unsigned n, const int *ends) {
        const Certificate *certificate;

        for (; n > 0; n--)
                for (size_t i = 0; i < value_n_voters(value); i++) {
                        Delta *delta;

                        now += 10 * USEC_PER_SEC;
                        if (ends[i] != SILENT)
                                vote(i, ends[i]);
                        delta = verdict_take_certificates(verdict, now);
                        if (!delta)
                                continue;
                        n_commits++;
                        fixture_apply(&value, delta);
                        verdict_configure(verdict, value, now);
                }
        certificate = value_object(value, RECORD_CERTIFICATE, "check-0000");
        return certificate ? certificate->expires : 0;
}
#define SERVE(n, ...) serve(n, (const int[]){ __VA_ARGS__ })

static usec_t lifetime(void) {
        return ((const Certificate *) value_object(value, RECORD_CERTIFICATE, "check-0000"))->lifetime;
}

/* The probe may have ended before the redirect to the server with the earlier end. */
static void test_failed_http_probe_renews_nothing(void) {
        Delta *delta = delta_new();
        Check *check;

        begin(1, 0);
        check = check_copy(value_object(value, RECORD_CHECK, "check-0000"));
        check->type = CHECK_HTTP;
        g_free(check->target);
        check->target = g_strdup("https://a.test/");
        delta_put_object(delta, RECORD_CHECK, check);
        fixture_apply(&value, delta);
        verdict_configure(verdict, value, now);

        g_assert_cmpuint(SERVE(1, 100), ==, 100);
        served_result = OBSERVATION_FAILED;
        g_assert_cmpuint(SERVE(30, 200), ==, 100);
        served_result = OBSERVATION_OK;
        g_assert_cmpuint(SERVE(30, 200), ==, 200);
        finish();
}

static void test_lifetime(void) {
        begin(3, 0);
        (void) SERVE(1, 100, 100, 100); /* older nodes */
        g_assert_cmpuint(lifetime(), ==, 0);
        served_lifetimes[0] = 1;
        (void) SERVE(1, 100, 100, 100);
        g_assert_cmpuint(lifetime(), ==, 0);
        served_lifetimes[1] = served_lifetimes[2] = 90;
        (void) SERVE(1, 100, 100, 100);
        g_assert_cmpuint(lifetime(), ==, 90);
        g_assert_cmpuint(SERVE(20, 101, 101, 101), ==, 101);
        g_assert_cmpuint(lifetime(), ==, 90);
        g_assert_cmpuint(n_commits, ==, 3);
        memset(served_lifetimes, 0, sizeof served_lifetimes);
        finish();
}

static const char *host(void) {
        return ((const Certificate *) value_object(value, RECORD_CERTIFICATE, "check-0000"))->host;
}

static void test_host(void) {
        begin(3, 0);
        (void) SERVE(1, 100, 100, 100); /* older nodes */
        g_assert_null(host());
        served_host = "";
        (void) SERVE(3, 100, 100, 100);
        g_assert_cmpuint(n_commits, ==, 1);

        served_host = "a.test";
        (void) SERVE(1, 100, 100, 100);
        g_assert_cmpstr(host(), ==, "a.test");
        served_host = "b.test"; /* with the same certificate */
        (void) SERVE(3, 100, 100, 100);
        g_assert_cmpuint(n_commits, ==, 2);

        served_host = NULL; /* after the renewal, the target's own certificate ends first */
        g_assert_cmpuint(SERVE(20, 200, 200, 200), ==, 200);
        g_assert_null(host());
        finish();
}

static void test_one_voter_changes_nothing(void) {
        begin(3, 0);
        g_assert_cmpuint(SERVE(20, 5, PLAIN, PLAIN), ==, 0);
        g_assert_cmpuint(SERVE(20, 5, FAILS, FAILS), ==, 0);
        g_assert_cmpuint(SERVE(20, 999, 100, SILENT), ==, 0);
        g_assert_cmpuint(SERVE(1, 999, 100, 100), ==, 100);
        g_assert_cmpuint(SERVE(300, 999, 100, 100), ==, 100);
        g_assert_cmpuint(SERVE(20, 5, 100, 100), ==, 100);
        g_assert_cmpuint(SERVE(20, PLAIN, 100, SILENT), ==, 100);
        /* nor can it choose the end of a renewed certificate */
        g_assert_cmpuint(SERVE(20, 101, 200, SILENT), ==, 100);
        g_assert_cmpuint(n_commits, ==, 1);
        g_assert_cmpuint(verdict_certificates_deadline(verdict), ==, USEC_INFINITY);
        finish();
}

static void test_lie_during_a_renewal(void) {
        begin(3, 0);
        (void) SERVE(20, 101, 100, 100);
        g_assert_cmpuint(SERVE(20, 101, 200, 200), ==, 200);
        g_assert_cmpuint(n_commits, ==, 2);
        finish();
}

static void test_replaced(void) {
        begin(3, 0);
        g_assert_cmpuint(SERVE(1, 100, 100, SILENT), ==, 100);
        g_assert_cmpuint(SERVE(19, 200, 200, SILENT), ==, 100);
        g_assert_cmpuint(SERVE(20, FAILS, FAILS, FAILS), ==, 100);
        g_assert_cmpuint(SERVE(1, 200, 200, SILENT), ==, 200);
        g_assert_cmpuint(SERVE(1, 150, 150, SILENT), ==, 150);
        g_assert_cmpuint(SERVE(200, PLAIN, PLAIN, PLAIN), ==, 0);
        finish();
}

static void test_long_interval(void) {
        begin(1, 24 * USEC_PER_HOUR);
        g_assert_cmpuint(SERVE(1, 100), ==, 100);
        g_assert_cmpuint(SERVE(2, 200), ==, 200);
        finish();
}

static void test_one_for_each_region(void) {
        begin(3, 0);
        g_assert_cmpuint(SERVE(50, 300, 100, 200), ==, 200);
        g_assert_cmpuint(SERVE(50, 300, 100, SILENT), ==, 200);
        g_assert_cmpuint(n_commits, ==, 1);
        g_assert_cmpuint(SERVE(20, 300, 400, 200), ==, 300);
        finish();
}

static void test_regions_without_one_voter(void) {
        begin(3, 0);
        g_assert_cmpuint(SERVE(120, 100, 110, SILENT), ==, 0);
        g_assert_cmpuint(SERVE(10, 100, 110, SILENT), ==, 110);
        g_assert_cmpuint(SERVE(300, 5, 110, SILENT), ==, 110);
        g_assert_cmpuint(SERVE(300, 999, 110, SILENT), ==, 110);
        g_assert_cmpuint(SERVE(150, 200, 210, FAILS), ==, 200);
        g_assert_cmpuint(n_commits, ==, 2);
        finish();
}

static void test_tie(void) {
        begin(4, 0);
        g_assert_cmpuint(SERVE(1, 100, 100, 100, 100), ==, 100);
        g_assert_cmpuint(SERVE(50, 100, 100, 200, 200), ==, 100);
        g_assert_cmpuint(SERVE(50, 50, 50, 100, 100), ==, 100);
        finish();
}

/* For a week, one of n servers still has the old certificate. */
static void balance(int n_servers, unsigned max_commits) {
        g_autoptr(GRand) random = g_rand_new_with_seed(1);
        usec_t end = 0;

        begin(3, 0);
        (void) SERVE(1, 100, 100, 100);
        for (unsigned i = 0; i < 7 * 2880; i++) {
                int ends[3];

                for (size_t k = 0; k < 3; k++)
                        ends[k] = g_rand_int_range(random, 0, n_servers) == 0 ? 100 : 200;
                end = serve(1, ends);
        }
        g_assert_cmpuint(end, ==, 100);
        g_assert_cmpuint(n_commits, <=, max_commits);
        g_assert_cmpuint(SERVE(200, 200, 200, 200), ==, 200);
        finish();
}

static void test_load_balancer(void) {
        balance(2, 1);
        balance(10, 3);
}

static void test_proposed_until_committed(void) {
        begin(1, 0);
        vote(0, 100);
        for (unsigned i = 0; i < 3; i++, now += USEC_PER_SEC) {
                _cleanup_(delta_freep) Delta *delta = verdict_take_certificates(verdict, now);

                g_assert_nonnull(delta);
                g_assert_null(verdict_take_certificates(verdict, now));
        }
        verdict_follow(verdict, now);
        g_assert_null(verdict_take_certificates(verdict, now));
        finish();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/verdict/certificates/one-voter-changes-nothing", test_one_voter_changes_nothing);
        g_test_add_func("/verdict/certificates/lie-during-a-renewal", test_lie_during_a_renewal);
        g_test_add_func("/verdict/certificates/replaced", test_replaced);
        g_test_add_func("/verdict/certificates/long-interval", test_long_interval);
        g_test_add_func("/verdict/certificates/one-for-each-region", test_one_for_each_region);
        g_test_add_func("/verdict/certificates/regions-without-one-voter", test_regions_without_one_voter);
        g_test_add_func("/verdict/certificates/tie", test_tie);
        g_test_add_func("/verdict/certificates/load-balancer", test_load_balancer);
        g_test_add_func("/verdict/certificates/proposed-until-committed", test_proposed_until_committed);
        g_test_add_func("/verdict/certificates/lifetime", test_lifetime);
        g_test_add_func("/verdict/certificates/host", test_host);
        g_test_add_func("/certificates/failed-http-probe-renews-nothing",
                        test_failed_http_probe_renews_nothing);
        return g_test_run();
}
