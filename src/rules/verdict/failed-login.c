/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "verdict/failed-login.h"

#include <assert.h>

/* Before the first verdict of a check, a missing login is more likely a mistyped URL. */
static bool is_outage(const FailedLoginFacts *facts) {
        const TokenFailure *failure = facts->failure;

        return failure && failure->outage && (facts->had_verdict || !failure->is_missing);
}

bool failed_login_is_rate_limit(const TokenFailure *failure) {
        return failure && failure->is_refusal && failure->is_temporary && !failure->outage;
}

bool failed_login_is_confirmed(const FailedLoginFacts *facts) {
        const TokenFailure *failure;
        bool has_lasted;

        assert(facts);

        failure = facts->failure;
        if (!is_outage(facts))
                return false;
        has_lasted = failure->outage_since > 0 &&
                     failure->ended >= failure->outage_since + LOGIN_OUTAGE_USEC;
        return has_lasted || facts->is_check_down;
}

/* A server that sends Retry-After cannot be asked again to confirm the failure. So the vote waits for the
 * request after its pause. */
bool failed_login_counts(const FailedLoginFacts *facts) {
        const TokenFailure *failure;

        assert(facts);

        failure = facts->failure;
        if (failed_login_is_confirmed(facts))
                return true;
        return is_outage(facts) && !failure->is_refusal && failure->request != facts->counted;
}

FailedLoginStep failed_login_next_step(const FailedLoginFacts *facts) {
        const TokenFailure *failure;

        assert(facts);

        failure = facts->failure;
        if (!failure || facts->now_usec >= failure->pause_end)
                return FAILED_LOGIN_ASK;
        if (failed_login_is_confirmed(facts))
                return FAILED_LOGIN_FAIL;
        if (!is_outage(facts) || failure->is_refusal)
                return FAILED_LOGIN_ABSTAIN;
        if (failed_login_counts(facts) && facts->now_usec < failure->ended + LOGIN_FRESH_USEC)
                return FAILED_LOGIN_FAIL;
        return FAILED_LOGIN_ASK;
}

usec_t failed_login_next_request(const FailedLoginFacts *facts) {
        assert(facts);

        return failed_login_next_step(facts) == FAILED_LOGIN_ASK ? facts->now_usec
                                                                 : facts->failure->pause_end;
}
