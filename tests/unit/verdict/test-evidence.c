/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "verdict/evidence.h"

#define SITE "https://a https://b"

typedef struct Seen {
        const char *route, *addresses, *address, *certificate;
        bool is_refused;
} Seen;

static const Seen usual = { SITE, "192.0.2.1, 192.0.2.2", "192.0.2.1", "AA" };

static Observation *probe(Evidence *evidence, ObservationResult result, const Seen *seen) {
        char *headers[] = { (char *) "x-request-id: a: b", NULL };
        Observation *observation = observation_copy(&(Observation){ .result = result,
                        .detail = (char *) "status 502",
                        .address = (char *) seen->address,
                        .facts = &(ServerFacts){ (char *) seen->route, (char *) seen->addresses,
                                        (char *) seen->certificate, headers, !seen->is_refused } });

        evidence_add(evidence, observation, USEC_PER_HOUR);
        g_assert_null(observation->facts);
        return observation;
}

static void pass(Evidence *evidence, const Seen *seen, unsigned n) {
        for (; n > 0; n--)
                (void) observation_free(probe(evidence, OBSERVATION_OK, seen));
}

static void expect_change(Evidence *evidence, const Seen *seen, const char *expected) {
        _cleanup_(observation_freep) Observation *failed = probe(evidence, OBSERVATION_FAILED, seen);
        g_autofree char *text = target_changes_text(failed->changes);

        g_assert_cmpstr(text, ==, expected);
}

static void test_what_has_changed(void) {
        static const struct {
                Seen seen;
                const char *expected;
        } cases[] = {
                { { SITE, "192.0.2.7", "192.0.2.7", "BB" },
                                "the address, from 192.0.2.1, 192.0.2.2 to 192.0.2.7; "
                                "the certificate's SHA-256, from AA to BB" },
                { { "https://a https://c", "192.0.2.7", "192.0.2.7", "BB" },
                                "where it leads, from https://b to https://c" },
                { { SITE, "192.0.2.1, 192.0.2.2", "192.0.2.2", NULL } }, /* both refuse */
                { { SITE, "192.0.2.2", "192.0.2.2", "AA" } },            /* an old server fails */
                { { SITE, "192.0.2.7", "198.51.100.1", NULL } },         /* a proxy fails */
                { { SITE, NULL, "", NULL } },                            /* the lookup fails */
                { { "https://a", "192.0.2.9", "192.0.2.9", "CC" } },     /* the first server fails */
        };
        _cleanup_(evidence_clear) Evidence evidence = {};

        pass(&evidence, &usual, USUAL_PROBES - 1);
        expect_change(&evidence, &cases[0].seen, NULL);
        pass(&evidence, &usual, 1);
        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++)
                expect_change(&evidence, &cases[i].seen, cases[i].expected);
}

static void test_rotating_values_are_not_named(void) {
        _cleanup_(evidence_clear) Evidence evidence = {};

        for (unsigned i = 0; i < 4; i++) {
                pass(&evidence, &usual, USUAL_PROBES - 1);
                pass(&evidence, &(Seen){ SITE, "192.0.2.3", "192.0.2.3", "AA" }, 1);
        }
        expect_change(&evidence, &(Seen){ SITE, "192.0.2.7", "192.0.2.7", "BB" },
                        "the certificate's SHA-256, from AA to BB");
}

/* Each letter is the new address that a voter reports; "-": it reports no change. */
static char *agreed(const char *voters) {
        _cleanup_(ballot_done)
                        Ballot ballot = { .slots = g_new0(BallotSlot, strlen(voters)), .n = strlen(voters) };
        g_autoptr(GPtrArray) changes = NULL;

        for (size_t i = 0; voters[i]; i++) {
                _cleanup_(evidence_clear) Evidence evidence = {};
                const char address[] = { voters[i], '\0' };

                pass(&evidence, &(Seen){ NULL, "old", "old" }, voters[i] == '-' ? 1 : USUAL_PROBES);
                (void) ballot_vote(&ballot, i,
                                probe(&evidence, OBSERVATION_FAILED, &(Seen){ NULL, address, address }),
                                /* at= */ 1, /* fresh_after= */ 0);
        }
        changes = ballot_agreed_changes(&ballot, /* fresh_after= */ 0);
        return target_changes_text(changes);
}

static void test_a_majority_must_see_the_same(void) {
        g_autofree char *alone = agreed("a"), *two = agreed("abb"), *one = agreed("a--"),
                        *each = agreed("abc");

        g_assert_cmpstr(alone, ==, "the address, from old to a");
        g_assert_cmpstr(two, ==, "the address, from old to b");
        g_assert_null(one);
        g_assert_null(each);
}

/* A small letter is a good probe at that address, and a capital a failed one. After "!", no address accepts
 * the connection. After "?", likewise, but the name has only that address. */
static void expect_bad_server(const char *probes, const char *expected) {
        _cleanup_(evidence_clear) Evidence evidence = {};
        g_autofree char *server = NULL;
        unsigned n_failed = 0;

        for (const char *p = probes; *p; p++) {
                const char mark = g_ascii_isalpha(*p) ? '\0' : *p++;
                const char address[] = { g_ascii_tolower(*p), '\0' };
                const Seen seen = { .addresses = mark == '?' ? address : "a, b",
                        .address = address,
                        .is_refused = mark != '\0' };

                n_failed += g_ascii_isupper(*p);
                (void) observation_free(probe(&evidence,
                                g_ascii_isupper(*p) ? OBSERVATION_FAILED : OBSERVATION_OK, &seen));
        }
        server = evidence_bad_server(&evidence, n_failed);
        g_assert_cmpstr(server, ==, expected);
}

static void test_bad_server(void) {
        expect_bad_server("aBaBaBaBaBa", "b");
        expect_bad_server("aAaAaAaAaAa", NULL); /* it has one address */
        expect_bad_server("aAaAaAbAaAa", NULL); /* the other one is hardly used */
        expect_bad_server("aAaBaBaBaBaBa", NULL);
        expect_bad_server("a!Ba!Ba!Ba!Ba!Ba", NULL); /* b was only tried last */
        expect_bad_server("aBaBa!BaBaBa", NULL);
        expect_bad_server("a?Ba?Ba?Ba?Ba?Ba", "b");
}

static void test_failure_outlasts_the_recovery(void) {
        _cleanup_(evidence_clear) Evidence evidence = {};
        _cleanup_(failed_probe_freep) FailedProbe *failure = NULL;

        pass(&evidence, &usual, 1);
        g_assert_null(evidence_last_failure(&evidence));
        expect_change(&evidence, &usual, NULL);
        pass(&evidence, &usual, 1000);
        failure = evidence_last_failure(&evidence);
        g_assert_cmpuint(failure->at, ==, USEC_PER_HOUR);
        g_assert_cmpstr(failure->detail, ==, "status 502");
        g_assert_cmpstr(failure->address, ==, "192.0.2.1");
        g_assert_cmpstr(failure->origin, ==, "https://b");
        g_assert_cmpuint(failure->headers->len, ==, 1);
        g_assert_cmpstr(((const SeenHeader *) failure->headers->pdata[0])->value, ==, "a: b");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/verdict/evidence/what-has-changed", test_what_has_changed);
        g_test_add_func("/verdict/evidence/rotating-values-are-not-named",
                        test_rotating_values_are_not_named);
        g_test_add_func("/verdict/evidence/a-majority-must-see-the-same", test_a_majority_must_see_the_same);
        g_test_add_func("/verdict/evidence/bad-server", test_bad_server);
        g_test_add_func("/verdict/evidence/failure-outlasts-the-recovery",
                        test_failure_outlasts_the_recovery);
        return g_test_run();
}
