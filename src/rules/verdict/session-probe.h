/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* One probe of a check that logs in first: when it asks again, when it logs in, and how it votes. The rule
 * is the same for cookies, tokens and OAuth. It lets the target judge the session.
 *
 * If a working session fails, the node repeats the request. If that passes, users have met the failure too,
 * so the probe fails. Otherwise the node logs in, as far as verdict/session.h allows, and asks again. It
 * abstains only if the password may be wrong: the login was refused, or an unproven session is turned away.
 *
 *   time   the target answers        the node
 *   0:00   "Back soon", twice        logs in, gets no cookie, asks again, and votes down
 *   0:30   "Back soon"               votes down; the login has its pause
 *   3:00   with the login form       uses its spare login, because the answer has changed, and passes
 *
 * A login that has only met the outage page was no attempt at the password. So once that page is gone, the
 * node has its spare login again, even if a wait has used it meanwhile.
 *
 * Some applications give a cookie for any password, and show strangers no form. A wrong password then looks
 * like a broken page. A hidden outage is worse, so that is down, and the reason names both causes. But if
 * the target turns away a request without the session, it knows the session, and only the page is to blame.
 *
 * Instants are CLOCK_BOOTTIME. A session is named by its SessionLogin.made. */

#include "verdict/session-answer.h"
#include "verdict/session.h"

/* What one check remembers between its probes. It begins with zeros. */
typedef struct SessionCheck {
        usec_t used, passed;  /* the sessions of the last request, and of the last good probe */
        usec_t failing_since; /* as in SessionNeed */
        struct {
                SessionAnswer answer; /* SESSION_PASSES: there was none since the last pass */
                unsigned status;
                usec_t session;
        } failure;
        usec_t changed;   /* this session has met two different failures */
        usec_t postponed; /* this one was to be replaced, but the probe had no time left */
        usec_t compared;  /* a request without this one was made */

        bool repels_strangers; /* so a wrong password cannot explain a wrong answer */
        bool has_met_echo;     /* the last failure was the page of a login that gave no session */

        uint32_t place, usual_place; /* of the last response, and of the last good probe */
        usec_t diverted_since;       /* the first new session that was also led to another place */

        bool is_asked;   /* a user has edited or probed the check, or waits for it */
        usec_t outdated; /* that user wants a login that begins after this */
} SessionCheck;

typedef enum SessionStep {
        /* The probe continues. */
        SESSION_STEP_ASK, /* with the present session */
        SESSION_STEP_ASK_AS_STRANGER,
        SESSION_STEP_LOG_IN, /* and then ask */
        /* It ends. */
        SESSION_STEP_VOTE,          /* as a check without a login does */
        SESSION_STEP_FAIL,          /* for the last failure that a session has met */
        SESSION_STEP_FAIL_IN_DOUBT, /* likewise, but a wrong password would look the same */
        SESSION_STEP_FAIL_EMPTY,    /* the page passes, but the login has given no session */
        SESSION_STEP_ABSTAIN_REFUSED,
        SESSION_STEP_ABSTAIN_TURNED_AWAY, /* the session is unproven */
        SESSION_STEP_ABSTAIN_IN_DOUBT,    /* the check has never worked, so its settings may be wrong */
        SESSION_STEP_ABSTAIN_TOO_NEW,     /* a target whose clock is behind refuses a token at first */
        SESSION_STEP_ABSTAIN_SHARED,
} SessionStep;

/* The caller sets the first seven members, and the rest begins with zeros. */
typedef struct SessionProbe {
        Session *session; /* borrowed, like the next */
        SessionCheck *check;
        usec_t deadline;
        bool had_verdict; /* CheckStatus.was_known */
        bool is_inverted;
        bool is_billed; /* the session is an OAuth token */
        bool is_lone_voter;

        Session sent; /* as it was at the last request */
        usec_t sent_at;
        unsigned n_requests;
        bool was_passing; /* the check, before this probe */
        bool has_logged_in;
        bool has_repeated, is_repeating, is_comparing;
        bool was_turned_away; /* before its login */
        bool is_echo;         /* the last failure is the same page as the answer of the login */
} SessionProbe;

/* The steps of a probe, in their order. The first returns SESSION_STEP_ASK or SESSION_STEP_LOG_IN. */
[[nodiscard]] SessionStep session_probe_begin(SessionProbe *probe, usec_t now_usec);
void session_probe_logged_in(SessionProbe *probe);             /* or another probe has, meanwhile */
void session_probe_send(SessionProbe *probe, usec_t now_usec); /* for each request, but no redirect */
/* login_fails: the last request for a login has got no answer, or an error. If the session's version has
 * risen afterwards, the caller stores the cookies of this response. */
[[nodiscard]] SessionStep session_probe_take(
                SessionProbe *probe, const SessionResponse *response, bool login_fails, usec_t now_usec);
/* With all_addresses, call this once for all of them. */
void session_check_end_probe(SessionCheck *check, bool has_passed);

/* questions */
/* After a login that has given no answer: whether the probe's earlier failure is still its vote. */
[[nodiscard]] bool session_probe_keeps_failure(const SessionProbe *probe, usec_t now_usec);
/* When a probe can decide, after SESSION_STEP_ABSTAIN_TOO_NEW. */
[[nodiscard]] usec_t session_probe_look_again(const SessionProbe *probe);
/* The first probe after this instant logs in, if the target keeps its answer. */
[[nodiscard]] usec_t session_probe_next_login(const SessionProbe *probe, usec_t now_usec);
/* How long a voter lets those before it log in. rank: among the voters */
[[nodiscard]] usec_t session_probe_turn(const SessionProbe *probe, unsigned rank, usec_t now_usec);
