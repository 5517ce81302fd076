/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* When a failed login is a vote, and how long a node pauses after it. */

#include "probes/failed-login.h"
#include "senders/session-protocol.h"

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
        /* Only renewals in the background have failed, and the server may be back. */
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

static usec_t pause_after(unsigned status, const char *token_path, usec_t previous) {
        const SessionReply reply = { .url = "https://a.test/login",
                .token_path = token_path,
                .head = &(HttpHead){ .status = status },
                .body = "{}",
                .size = 2 };
        _cleanup_(token_answer_clear) TokenAnswer answer = session_judge(&reply, /* now_realtime_usec= */ 0);

        g_assert_null(answer.token);
        return token_pause_after(&answer, previous, /* is_login= */ true);
}

static unsigned attempts_in_an_hour(unsigned status, const char *token_path) {
        usec_t pause = 0;
        unsigned n = 0;

        for (usec_t at = 0; at <= USEC_PER_HOUR; at += pause) {
                pause = pause_after(status, token_path, pause);
                n++;
        }
        return n;
}

static void test_at_most_five_attempts_an_hour(void) {
        static const unsigned refusals[] = { 200, 302, 400, 401, 403, 404, 422, 429 };

        for (size_t i = 0; i < G_N_ELEMENTS(refusals); i++) {
                g_assert_cmpuint(attempts_in_an_hour(refusals[i], "token"), <=, 5);
                g_assert_cmpuint(attempts_in_an_hour(refusals[i], NULL), <=, 5);
        }
        g_assert_cmpuint(pause_after(500, "token", /* previous= */ 0), ==, SECONDS(10));
}

/* CANNOT PROBE is due after 10 minutes. */
static void test_one_refusal_wakes_no_one(void) {
        g_assert_cmpuint(pause_after(403, "token", /* previous= */ 0), ==, SECONDS(300));
        g_assert_cmpuint(pause_after(403, NULL, /* previous= */ SECONDS(40)), ==, SECONDS(300));
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/probes/failed-login/one-request-is-one-vote", test_one_request_is_one_vote);
        g_test_add_func("/probes/failed-login/confirmed-outage-pauses", test_confirmed_outage_pauses);
        g_test_add_func("/probes/failed-login/one-refusal-wakes-no-one", test_one_refusal_wakes_no_one);
        g_test_add_func("/probes/failed-login/retry-after", test_retry_after);
        g_test_add_func("/probes/failed-login/at-most-five-attempts-an-hour",
                        test_at_most_five_attempts_an_hour);
        return g_test_run();
}
