/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "verdict/session-answer.h"

#include <assert.h>

static bool is_unavailable(unsigned status) {
        return status == 0 || status == 408 || status == 429 || status > 500;
}

SessionAnswer session_answer_of(const SessionResponse *response) {
        assert(response);

        const unsigned status = response->status;
        const bool has_failed = response->result == OBSERVATION_FAILED;
        const bool is_denied = (status == 401 || status == 403) && !response->expects_status;

        /* A login page passes a check that expects only the status 200. */
        if (response->result == OBSERVATION_OK)
                return response->ends_at_login && !response->expects_content ? SESSION_TURNED_AWAY
                                                                             : SESSION_PASSES;
        if (is_unavailable(status))
                return has_failed ? SESSION_MEETS_OUTAGE : SESSION_UNJUDGED;
        /* One path, such as /index.php, may serve both the login and the page. */
        if (response->was_sent_to_login && !response->is_usual_place && status < 500)
                return SESSION_TURNED_AWAY;
        if (!has_failed)
                return SESSION_UNJUDGED;
        if (is_denied || (response->has_password_field && status < 500))
                return SESSION_TURNED_AWAY;
        return SESSION_MEETS_WRONG_ANSWER;
}
