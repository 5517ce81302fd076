/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "verdict/session-probe.h"

#include <assert.h>

constexpr usec_t SHARED_USEC = 2 * USEC_PER_MINUTE;
constexpr unsigned REQUESTS_USUAL = 3; /* the first, its repeat, and one after the login */
constexpr unsigned REQUESTS_MAX = 5;   /* if other probes keep renewing the cookies */
constexpr unsigned TURNS = 4;

/* ---- when a login is due ---- */

static bool is_outdated(const SessionCheck *check, const Session *session) {
        return session->login.began < check->outdated;
}

/* When the check's last failure is worth a login. */
static usec_t cure_due(const SessionProbe *probe, usec_t now_usec) {
        const SessionCheck *check = probe->check;
        const Session *session = probe->session;
        const bool is_new_fault = check->passed == session->login.made &&
                                  check->failure.status != session->vain_status;
        const bool is_vain = check->failure.answer == SESSION_MEETS_WRONG_ANSWER && !check->is_asked &&
                             !is_new_fault;
        const SessionNeed need = { .failing_since = check->failing_since,
                .has_changed = check->changed == session->login.made,
                .is_asked = check->is_asked };

        return MAX(session_pause_end(session, need, now_usec), is_vain ? session->vain_until : 0);
}

/* When a probe begins with a login. */
static usec_t login_due(const SessionProbe *probe, usec_t now_usec) {
        const Session *session = probe->session;
        const usec_t end = session_end(session, now_usec);

        if (probe->check->postponed == session->login.made)
                return 0;
        if (is_outdated(probe->check, session))
                return MIN(end, session_pause_end(session, (SessionNeed){ .is_asked = true }, now_usec));
        return end;
}

usec_t session_probe_next_login(const SessionProbe *probe, usec_t now_usec) {
        const SessionAnswer answer = probe->check->failure.answer;
        const bool may_cure = answer == SESSION_TURNED_AWAY || answer == SESSION_MEETS_WRONG_ANSWER;

        return MIN(login_due(probe, now_usec), may_cure ? cure_due(probe, now_usec) : USEC_INFINITY);
}

/* Some accounts have only one session. If all voters of a round logged in at once, only the last session
 * would live to be used. A turn takes a second, or a tenth of the time that is left. */
usec_t session_probe_turn(const SessionProbe *probe, unsigned rank, usec_t now_usec) {
        return rank % TURNS * MIN(usec_sub(probe->deadline, now_usec) / 10, USEC_PER_SEC);
}

/* ---- requests ---- */

SessionStep session_probe_begin(SessionProbe *probe, usec_t now_usec) {
        assert(probe->session);
        assert(probe->check);

        probe->was_passing = probe->check->failure.answer == SESSION_PASSES;
        return now_usec >= login_due(probe, now_usec) ? SESSION_STEP_LOG_IN : SESSION_STEP_ASK;
}

void session_probe_logged_in(SessionProbe *probe) {
        probe->has_logged_in = true;
}

void session_probe_send(SessionProbe *probe, usec_t now_usec) {
        assert(probe->session->login.made > 0);

        probe->n_requests++;
        if (probe->is_comparing)
                return;
        probe->is_repeating = probe->is_repeating && probe->sent.version == probe->session->version;
        probe->sent = *probe->session;
        probe->sent_at = now_usec;
        probe->check->used = probe->sent.login.made;
}

static bool is_present(const SessionProbe *probe) {
        return probe->sent.login.made == probe->session->login.made;
}

/* A request that ends at the timeout says nothing. So after a slow answer, the probe votes by that. */
static bool has_time(const SessionProbe *probe, usec_t now_usec) {
        return usec_sub(probe->deadline, now_usec) > 2 * (now_usec - probe->sent_at);
}

static bool may_ask_again(const SessionProbe *probe, usec_t now_usec) {
        return probe->n_requests < REQUESTS_MAX && now_usec < probe->deadline;
}

/* ---- the vote ---- */

/* A token of a few seconds has ended before the usual pause has. */
static usec_t time_to_become_valid(const SessionLogin *login) {
        return MIN(SESSION_PAUSE_MIN_USEC, usec_sub(login->end, login->made));
}

usec_t session_probe_look_again(const SessionProbe *probe) {
        return probe->sent.login.made + time_to_become_valid(&probe->sent.login);
}

/* A proven session may have been revoked, or may not be valid yet. So it takes two, with a pause. */
static SessionStep vote_on_refusal(const SessionProbe *probe, const Session *sent, usec_t now_usec) {
        const usec_t first = probe->check->failing_since;

        if (session_seems_shared(probe->session, now_usec))
                return SESSION_STEP_ABSTAIN_SHARED;
        if (!sent->is_proven)
                return SESSION_STEP_ABSTAIN_TURNED_AWAY;
        if (first == 0 || sent->login.made < first + time_to_become_valid(&sent->login))
                return SESSION_STEP_ABSTAIN_TOO_NEW;
        return SESSION_STEP_FAIL;
}

static SessionStep vote(const SessionProbe *probe, SessionAnswer answer, usec_t now_usec) {
        const Session *sent = is_present(probe) ? probe->session : &probe->sent;

        if (answer == SESSION_MEETS_WRONG_ANSWER && (sent->is_proven || probe->check->repels_strangers))
                return SESSION_STEP_FAIL;
        if (sent->login.is_refused && !probe->is_echo)
                return SESSION_STEP_ABSTAIN_REFUSED;
        if (answer == SESSION_TURNED_AWAY)
                return vote_on_refusal(probe, sent, now_usec);
        if (!probe->had_verdict || probe->is_inverted) /* which would pass by a wrong password */
                return SESSION_STEP_ABSTAIN_IN_DOUBT;
        return answer == SESSION_PASSES ? SESSION_STEP_FAIL_EMPTY : SESSION_STEP_FAIL_IN_DOUBT;
}

/* ---- answers ---- */

/* The cookies of a refusal are those of a stranger. */
static void take_cookies(SessionProbe *probe, SessionAnswer answer) {
        if (answer != SESSION_TURNED_AWAY && probe->sent.version == probe->session->version)
                probe->sent.version = ++probe->session->version;
}

static void note_failure(SessionProbe *probe, SessionAnswer answer, unsigned status) {
        SessionCheck *check = probe->check;
        const usec_t session = probe->sent.login.made;
        const bool differs = check->failure.answer != answer || check->failure.status != status;

        if (check->failure.answer != SESSION_PASSES && check->failure.session == session && differs)
                check->changed = session;
        check->failure = (typeof(check->failure)){ answer, status, session };
}

/* A redirect to a new place may lead to a login page that passes the check, or that this node cannot judge.
 * That is worth a login, but it decides no vote. */
static SessionStep take_detour(SessionProbe *probe, bool login_fails, usec_t now_usec) {
        SessionCheck *check = probe->check;
        const SessionNeed need = { .failing_since = check->diverted_since, .is_asked = check->is_asked };

        if (check->place == 0 || check->place == check->usual_place)
                return SESSION_STEP_VOTE;
        if (probe->has_logged_in) {
                check->diverted_since = check->diverted_since ?: probe->sent.login.made;
                return SESSION_STEP_VOTE;
        }
        if (login_fails || !has_time(probe, now_usec))
                return SESSION_STEP_VOTE;
        return now_usec >= session_pause_end(probe->session, need, now_usec) ? SESSION_STEP_LOG_IN
                                                                             : SESSION_STEP_VOTE;
}

static SessionStep take_pass(
                SessionProbe *probe, const SessionResponse *response, bool login_fails, usec_t now_usec) {
        if (is_present(probe))
                session_prove(probe->session);
        if (probe->has_logged_in && probe->was_turned_away && !probe->is_lone_voter)
                probe->session->shared_until = now_usec + SHARED_USEC;

        if (probe->is_repeating && !probe->is_inverted) {
                probe->check->failure.answer = SESSION_PASSES; /* so the next failure is repeated too */
                return SESSION_STEP_FAIL;
        }
        /* It has shared a login that was under way when the wait began. */
        if (is_outdated(probe->check, &probe->sent) && may_ask_again(probe, now_usec))
                return SESSION_STEP_LOG_IN;
        return response->expects_content ? SESSION_STEP_VOTE : take_detour(probe, login_fails, now_usec);
}

static bool needs_comparison(const SessionProbe *probe, SessionAnswer answer, usec_t now_usec) {
        const Session *sent = is_present(probe) ? probe->session : &probe->sent;

        if (answer != SESSION_MEETS_WRONG_ANSWER || sent->login.kind != SESSION_COOKIES || sent->is_proven)
                return false;
        return probe->check->compared != sent->login.made && probe->n_requests < REQUESTS_USUAL &&
               has_time(probe, now_usec);
}

/* What the failure shows about new sessions. */
static void note_vain_session(SessionProbe *probe, SessionAnswer answer, usec_t now_usec) {
        SessionCheck *check = probe->check;
        const bool has_worked = check->passed == probe->sent.login.made;
        const bool was_ended =
                        answer == SESSION_TURNED_AWAY && session_seems_shared(probe->session, now_usec);

        if (!has_worked && !was_ended && check->failing_since == 0)
                check->failing_since = probe->sent.login.made;
        if (probe->is_billed && probe->has_logged_in && answer == SESSION_MEETS_WRONG_ANSWER) {
                probe->session->vain_until = now_usec + SESSION_PAUSE_MAX_USEC;
                probe->session->vain_status = check->failure.status;
        }
}

/* What the failure shows about a login that has not proven its password. Call it before note_failure(). */
static void note_unproven_login(SessionProbe *probe, SessionAnswer answer, unsigned status) {
        SessionCheck *check = probe->check;
        Session *session = probe->session;
        const bool is_turned_away = answer == SESSION_TURNED_AWAY;
        const bool is_page_gone = is_turned_away ? check->failure.answer != SESSION_TURNED_AWAY
                                                 : check->has_met_echo && !probe->is_echo;

        check->repels_strangers |= is_turned_away;
        check->has_met_echo = probe->is_echo && session->login.kind == SESSION_EMPTY;
        if (probe->has_logged_in)
                session->has_met_outage_page = !is_turned_away && status == session->login.status;
        else if (session->has_met_outage_page && is_page_gone) {
                session->has_met_outage_page = false;
                session->spare_from = 0;
                check->changed = session->login.made;
        }
}

static SessionStep take_failure(SessionProbe *probe, SessionAnswer answer, const SessionResponse *response,
                usec_t now_usec) {
        const bool may_retry = !probe->has_logged_in && may_ask_again(probe, now_usec);
        const bool is_worth_time = answer == SESSION_TURNED_AWAY || has_time(probe, now_usec);

        if (is_worth_time && may_ask_again(probe, now_usec) &&
                        probe->sent.version != probe->session->version)
                return SESSION_STEP_ASK; /* another probe has replaced what was sent */
        if (may_retry && now_usec >= session_end(probe->session, now_usec))
                return SESSION_STEP_LOG_IN; /* it has ended on its way */

        probe->is_echo = answer != SESSION_TURNED_AWAY && response->page != 0 &&
                         response->page == probe->sent.login.page;
        if (is_present(probe) && !probe->session->is_proven)
                note_unproven_login(probe, answer, response->status);
        note_failure(probe, answer, response->status);
        probe->is_repeating =
                        may_retry && probe->was_passing && !probe->has_repeated && has_time(probe, now_usec);
        if (probe->is_repeating) {
                probe->has_repeated = true;
                return SESSION_STEP_ASK;
        }

        note_vain_session(probe, answer, now_usec);
        if (may_retry && now_usec >= cure_due(probe, now_usec)) {
                probe->was_turned_away = answer == SESSION_TURNED_AWAY && probe->was_passing;
                if (is_worth_time)
                        return SESSION_STEP_LOG_IN;
                probe->check->postponed = probe->sent.login.made;
        }
        probe->is_comparing = needs_comparison(probe, answer, now_usec);
        return probe->is_comparing ? SESSION_STEP_ASK_AS_STRANGER : vote(probe, answer, now_usec);
}

static SessionStep take_comparison(SessionProbe *probe, SessionAnswer answer, usec_t now_usec) {
        probe->check->compared = probe->sent.login.made;
        if (answer == SESSION_TURNED_AWAY) { /* so the password was right */
                probe->check->repels_strangers = true;
                probe->session->spare_from = 0;
        }
        return vote(probe, SESSION_MEETS_WRONG_ANSWER, now_usec);
}

SessionStep session_probe_take(
                SessionProbe *probe, const SessionResponse *response, bool login_fails, usec_t now_usec) {
        const SessionAnswer answer = session_answer_of(response);

        assert(probe->n_requests > 0);

        if (probe->is_comparing)
                return take_comparison(probe, answer, now_usec);
        probe->check->place = response->place;
        if (response->renews_cookies)
                take_cookies(probe, answer);

        if (answer == SESSION_MEETS_OUTAGE)
                note_failure(probe, answer, response->status);
        if (answer == SESSION_MEETS_OUTAGE || answer == SESSION_UNJUDGED)
                return take_detour(probe, login_fails, now_usec);

        if (probe->has_logged_in && is_present(probe))
                probe->session->is_untried = false;
        if (answer == SESSION_PASSES && probe->sent.login.kind != SESSION_EMPTY)
                return take_pass(probe, response, login_fails, now_usec);
        return take_failure(probe, answer, response, now_usec);
}

bool session_probe_keeps_failure(const SessionProbe *probe, usec_t now_usec) {
        const bool has_met_wrong_answer =
                        probe->n_requests > 0 && probe->check->failure.answer == SESSION_MEETS_WRONG_ANSWER;

        return has_met_wrong_answer && probe->sent.is_proven && now_usec < probe->sent.login.end;
}

void session_check_end_probe(SessionCheck *check, bool has_passed) {
        check->is_asked = false;
        if (!has_passed)
                return;
        /* Without its pause, a redirect to another download each time would cost a token for each probe. */
        *check = (SessionCheck){
                .used = check->used,
                .passed = check->used,
                .usual_place = check->place,
                .diverted_since = check->place == check->usual_place ? 0 : check->diverted_since,
                .outdated = check->outdated,
        };
}
