/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a failed request for a token means for a check that has no valid token left.
 *
 * If the server of the login is out of order, no user can log in, so the probe fails. But a node remembers
 * the failure for a pause, and DOWN needs several failed probes. If each of them voted from memory, a single
 * status 500 would give DOWN. So each check counts each request once, and asks again despite the pause:
 *
 *   time   probe of   the node                       because
 *   0 s    a          asks, gets 500, and fails
 *   1 s    b          fails from memory              the failure is fresh, and b has not counted it
 *   2 s    a          asks, gets 500, and fails      a has counted the first request
 *   2 s    b          fails from memory              one request serves all checks
 *   4 s    a          fails from memory              a is down now, so the pause applies
 *
 * The pause also applies once the requests have failed for LOGIN_OUTAGE_USEC. That spares a server that only
 * this node finds broken, so that its checks never go down. */

#include "model/reason.h"

#define LOGIN_OUTAGE_USEC (10 * USEC_PER_SEC)
#define LOGIN_FRESH_USEC (2 * USEC_PER_SEC)

/* The last request for the token of checks. A pause follows it, because otherwise each of a hundred checks
 * would send the same wrong secret. */
typedef struct TokenFailure {
        Reason *problem;
        Reason *outage;    /* the vote, if no user could have got a token; may be NULL */
        bool is_temporary; /* it may end without an edit */
        bool is_refusal;   /* an early repeat could lock the client out, or prolong a rate limit */
        bool is_missing;   /* nothing at that URL takes a login, as during a deployment */
        usec_t pause, pause_end;
        usec_t request, ended; /* when it began, which also identifies it, and when it ended */
        /* The end of the first request in a row that met an outage while a caller needed a token; 0:
         * none. */
        usec_t outage_since;
} TokenFailure;

typedef struct FailedLoginFacts {
        const TokenFailure *failure; /* NULL: none */
        usec_t now_usec;             /* CLOCK_BOOTTIME */
        usec_t counted;              /* the last request that has failed a probe of the check */
        bool is_check_down;
        bool had_verdict; /* CheckStatus.was_known */
} FailedLoginFacts;

typedef enum FailedLoginStep { FAILED_LOGIN_ASK, FAILED_LOGIN_FAIL, FAILED_LOGIN_ABSTAIN } FailedLoginStep;

/* Not even a user ends the pause after such a failure, because that could prolong a lock-out. Accepts
 * NULL. */
bool failed_login_is_rate_limit(const TokenFailure *failure);
/* When a probe asks again, at the earliest. */
usec_t failed_login_next_request(const FailedLoginFacts *facts);
/* The failure is an outage that needs no further request to be believed. */
bool failed_login_is_confirmed(const FailedLoginFacts *facts);
/* For a probe that has waited for the request: whether its failure is a vote. */
bool failed_login_counts(const FailedLoginFacts *facts);
/* For a probe that needs a token. */
FailedLoginStep failed_login_next_step(const FailedLoginFacts *facts);
