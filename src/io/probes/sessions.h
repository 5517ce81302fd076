/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The sessions of this node, and what each check remembers about its own: the memory of
 * verdict/session-probe.h. A session ends with the last check that uses it. */

#include "model/check.h"
#include "senders/tokens.h"
#include "verdict/session-probe.h"

typedef struct Sessions Sessions;

/* Checks with the same login share it. */
typedef struct SharedSession {
        Session state;
        char *text;      /* the token, or the cookies; NULL: there is none */
        Reason *problem; /* what is wrong with the answer of the login; may be NULL */
        Sessions *owner;
        char *key; /* of token_client_key() */
} SharedSession;

typedef struct CheckSession {
        SharedSession *shared;
        SessionCheck state;
        uint64_t revision; /* of the check */
        usec_t counted;    /* see FailedLoginFacts */
} CheckSession;

Sessions *sessions_new(Tokens *tokens);      /* borrowed; it gets each answer to a request of checks */
Sessions *sessions_free(Sessions *sessions); /* after all probes have ended */

/* For one probe, which must release the result. key: of the check's login */
[[nodiscard]] CheckSession *sessions_acquire(Sessions *sessions, const Check *check, const char *key);
CheckSession *check_session_release(CheckSession *session); /* NULL is fine; returns NULL */

/* These ignore a check that has no login. */
void sessions_end_probe(Sessions *sessions, const char *check_id, bool has_passed);
/* The next probe needs a new session, because one from before a deployment hides a login that is broken now.
 * OAuth tokens stay unless they fail: their server is not deployed with the target, and may bill each. */
void sessions_outdate(Sessions *sessions, const Check *check);
void sessions_forget(Sessions *sessions, const char *check_id);
