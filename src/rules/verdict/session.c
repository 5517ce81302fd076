/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "verdict/session.h"

#include <assert.h>
#include <glib.h>

bool session_seems_shared(const Session *session, usec_t now_usec) {
        return now_usec < session->shared_until;
}

/* If the account seems shared, the password has just worked, and only the session was ended. */
static usec_t end_of_unproven_pause(const Session *session, usec_t now_usec) {
        const bool was_ended = session_seems_shared(session, now_usec) && !session->login.is_refused;

        return session->login.made + (was_ended ? SESSION_PAUSE_MIN_USEC : SESSION_UNPROVEN_PAUSE_USEC);
}

/* Each pause is as long as the trouble had lasted before it. It is an age of the session, so the pauses of
 * checks that share the session do not add up. */
static usec_t end_of_proven_pause(const Session *session, SessionNeed need) {
        const usec_t lasted = need.has_changed ? 0 : usec_sub(session->login.made, need.failing_since);

        if (need.is_asked || need.failing_since == 0)
                return 0;
        return session->login.made + CLAMP(lasted, SESSION_PAUSE_MIN_USEC, SESSION_PAUSE_MAX_USEC);
}

usec_t session_pause_end(const Session *session, SessionNeed need, usec_t now_usec) {
        const bool may_be_lost = session->is_untried && !session->login.is_refused;
        const bool deserves_spare = need.is_asked || need.has_changed || may_be_lost;

        if (session->is_proven)
                return end_of_proven_pause(session, need);
        return MIN(end_of_unproven_pause(session, now_usec),
                        deserves_spare ? session->spare_from : USEC_INFINITY);
}

usec_t session_end(const Session *session, usec_t now_usec) {
        if (session->login.made == 0 || session->is_proven)
                return session->login.end;
        return MAX(session->login.end, end_of_unproven_pause(session, now_usec));
}

void session_take_login(Session *session, const SessionLogin *login) {
        const bool was_unproven = session->login.made > 0 && !session->is_proven;

        assert(login->made > session->login.made);
        assert(login->began <= login->made);

        if (was_unproven && login->began < end_of_unproven_pause(session, login->began))
                session->spare_from = login->made + SESSION_UNPROVEN_PAUSE_USEC;
        session->login = *login;
        session->version++;
        session->is_proven = false;
        session->is_untried = true;
        session->has_met_outage_page = false;
        if (login->kind == SESSION_TOKEN)
                session_prove(session);
}

void session_prove(Session *session) {
        assert(session->login.kind != SESSION_EMPTY);

        session->is_proven = true;
        session->login.is_refused = false;
        session->spare_from = 0;
}
