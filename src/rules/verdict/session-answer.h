/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the target's answer says about the session that was sent.
 *
 *   the target answers, after all redirects                 so the session
 *   as expected                                             passes
 *   401 or 403, or it has redirected to the login           is turned away
 *   with a wrong page that has a password field             is turned away
 *   with another wrong page, or a status such as 404 or 500 meets a wrong answer, which it may have caused
 *   408, 429, a status above 500, or nothing                meets an outage, which no session explains */

#include "model/observation.h"

typedef struct SessionResponse {
        ObservationResult result; /* as for a check without a login */
        unsigned status;          /* of a response that has come in time; otherwise 0 */
        bool expects_status;
        bool expects_content; /* which a login page would lack */
        bool has_password_field;
        bool was_sent_to_login; /* by any of its redirects */
        bool ends_at_login;     /* the last one leads to the login URL */
        uint32_t place;         /* a hash of where the redirects have led; 0: there was none */
        bool is_usual_place;    /* as in the last good probe */
        uint32_t page;          /* a digest; 0: it is like no other page */
        bool renews_cookies;
} SessionResponse;

typedef enum SessionAnswer {
        SESSION_PASSES,
        SESSION_TURNED_AWAY,
        SESSION_MEETS_WRONG_ANSWER,
        SESSION_MEETS_OUTAGE,
        SESSION_UNJUDGED, /* the node abstains for a reason of its own */
} SessionAnswer;

[[nodiscard]] SessionAnswer session_answer_of(const SessionResponse *response);
