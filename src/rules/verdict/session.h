/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the last login of a node has given, and when the node may log in again. Checks with the same login
 * share one Session. verdict/session-probe.h decides when a check wants another login.
 *
 * A session is proven if it is a token, or if a check has passed with it. Otherwise the password may be
 * wrong, and many applications lock an account after five attempts. So an unproven login is followed by a
 * pause of 15 minutes. One spare login in 15 minutes may cut that pause short:
 *
 *   time    event                        the node
 *   0:00    the password is refused      pauses until 15:00
 *   2:00    a user probes the check      uses its spare login, and pauses until 17:00
 *   3:00    a user probes it again       does not log in
 *
 * After a proven login, the pause doubles from 30 seconds to an hour while the check keeps failing, because
 * token servers count their tokens. Instants are CLOCK_BOOTTIME. */

#include <stdint.h>

#include "base/usec.h"

constexpr usec_t SESSION_PAUSE_MIN_USEC = 30 * USEC_PER_SEC;
constexpr usec_t SESSION_PAUSE_MAX_USEC = USEC_PER_HOUR;
constexpr usec_t SESSION_UNPROVEN_PAUSE_USEC = 15 * USEC_PER_MINUTE;

typedef enum SessionKind { SESSION_EMPTY, SESSION_COOKIES, SESSION_TOKEN } SessionKind;

/* A login that was answered. One that is out of order gives no session: verdict/failed-login.h. */
typedef struct SessionLogin {
        usec_t began;
        usec_t made; /* when the answer came, which also identifies the session; 0: no login yet */
        usec_t end;  /* of its use */
        SessionKind kind;
        bool is_refused; /* the answer is that to a wrong password */
        unsigned status; /* of the answer */
        uint32_t page;   /* as in SessionResponse */
} SessionLogin;

/* It begins with zeros. */
typedef struct Session {
        SessionLogin login;
        bool is_proven;
        bool is_untried; /* the target did not judge it at once, so a restart may have lost it since */
        bool has_met_outage_page; /* probably: the target's wrong answer had the status of the login's */
        uint64_t version;         /* counts the logins, and the renewals of the cookies */
        usec_t spare_from;        /* the spare login is used up until then */
        /* until then, another login to the account may be ending this node's sessions */
        usec_t shared_until;
        usec_t vain_until;    /* until then, no billed token is spent on a wrong answer, */
        unsigned vain_status; /* unless the check has passed since, and the status is another one */
} Session;

/* Why a check wants another login. */
typedef struct SessionNeed {
        usec_t failing_since; /* the first session that has not helped; 0: none */
        bool has_changed;     /* the target's answer to the present session */
        bool is_asked;        /* by a user or a wait */
} SessionNeed;

/* questions */
[[nodiscard]] bool session_seems_shared(const Session *session, usec_t now_usec);
/* From then on, the need is worth a login. */
[[nodiscard]] usec_t session_pause_end(const Session *session, SessionNeed need, usec_t now_usec);
/* From then on, the node logs in without any need. */
[[nodiscard]] usec_t session_end(const Session *session, usec_t now_usec);

/* steps */
void session_take_login(Session *session, const SessionLogin *login);
void session_prove(Session *session);
