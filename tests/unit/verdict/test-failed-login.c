/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* When a failed login is a vote. */

#include "verdict/failed-login.h"

#define SECONDS(n) ((usec_t) (n) * USEC_PER_SEC)

static Reason outage = { .status = 500 };

/* The request of the second 100 has failed at once. */
static TokenFailure first_failure(void) {
        return (TokenFailure){ .outage = &outage,
                .request = SECONDS(100),
                .ended = SECONDS(100),
                .outage_since = SECONDS(100),
                .pause_end = SECONDS(140) };
}

static FailedLoginStep step_at(
                const TokenFailure *failure, unsigned second, bool has_counted, bool is_down) {
        return failed_login_next_step(&(FailedLoginFacts){ .failure = failure,
                        .now_usec = SECONDS(second),
                        .counted = has_counted ? failure->request : 0,
                        .is_check_down = is_down });
}

static void test_one_request_is_one_vote(void) {
        const TokenFailure failure = first_failure();

        g_assert_cmpint(step_at(&failure, 101, false, false), ==, FAILED_LOGIN_FAIL);
        g_assert_cmpint(step_at(&failure, 101, true, false), ==, FAILED_LOGIN_ASK);
        g_assert_cmpint(step_at(&failure, 102, false, false), ==, FAILED_LOGIN_ASK);
        g_assert_cmpint(step_at(&failure, 139, true, false), ==, FAILED_LOGIN_ASK);
}

static void test_confirmed_outage_pauses(void) {
        TokenFailure failure = first_failure();

        g_assert_cmpint(step_at(&failure, 139, true, true), ==, FAILED_LOGIN_FAIL);
        g_assert_cmpint(step_at(&failure, 140, true, true), ==, FAILED_LOGIN_ASK);
        failure.outage_since = SECONDS(91);
        g_assert_cmpint(step_at(&failure, 139, true, false), ==, FAILED_LOGIN_ASK);
        failure.outage_since = SECONDS(90);
        g_assert_cmpint(step_at(&failure, 139, true, false), ==, FAILED_LOGIN_FAIL);
        /* Only retries in the background have failed, and the server may be back. */
        failure.outage_since = 0;
        g_assert_cmpint(step_at(&failure, 139, false, false), ==, FAILED_LOGIN_ASK);
}

static void test_retry_after(void) {
        TokenFailure failure = first_failure();

        failure.is_refusal = true;
        g_assert_false(failed_login_counts(&(FailedLoginFacts){ .failure = &failure }));
        g_assert_cmpint(step_at(&failure, 101, false, false), ==, FAILED_LOGIN_ABSTAIN);
        failure.outage_since = SECONDS(60);
        g_assert_cmpint(step_at(&failure, 101, false, false), ==, FAILED_LOGIN_FAIL);
        failure.outage = NULL;
        g_assert_cmpint(step_at(&failure, 101, false, true), ==, FAILED_LOGIN_ABSTAIN);
}

static void test_missing_login(void) {
        TokenFailure failure = first_failure();
        FailedLoginFacts facts = { .failure = &failure, .now_usec = SECONDS(101) };

        failure.is_missing = true;
        g_assert_cmpint(failed_login_next_step(&facts), ==, FAILED_LOGIN_ABSTAIN);
        g_assert_cmpuint(failed_login_next_request(&facts), ==, failure.pause_end);
        facts.had_verdict = true;
        g_assert_cmpint(failed_login_next_step(&facts), ==, FAILED_LOGIN_FAIL);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/verdict/failed-login/one-request-is-one-vote", test_one_request_is_one_vote);
        g_test_add_func("/verdict/failed-login/confirmed-outage-pauses", test_confirmed_outage_pauses);
        g_test_add_func("/verdict/failed-login/missing-login", test_missing_login);
        g_test_add_func("/verdict/failed-login/retry-after", test_retry_after);
        return g_test_run();
}
