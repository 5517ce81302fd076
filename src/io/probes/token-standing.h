/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a target's answer to an OAuth token proves, and when it is worth another token. No I/O, no clock.
 *
 * An older token may be stale, as after a restart of the token server. A new one may not be valid yet, if
 * the target's clock is behind. So only a token that is neither can convict the target. And because token
 * servers count their tokens, a target that keeps refusing gets them at a growing pause:
 *
 *   time    the target refuses          decision
 *   0:00    a token of yesterday        TOKEN_RENEW
 *   0:00    its successor               TOKEN_TOO_NEW; its trial begins
 *   0:30    the same                    TOKEN_CONVICTS
 *   1:00    the same                    TOKEN_RENEW; again at 2:00, 4:00, 8:00 and so on, then each hour
 *   1:00    its successor               TOKEN_STILL_REFUSED
 *
 * That makes 30 tokens on the first day. The pause is an age of the token, so checks that share their tokens
 * do not add up. But each check has its own standing, so another target's acceptance ends no pause. */

#include "base/limits.h"
#include "senders/token-protocol.h"

#define TOKEN_TRIAL_USEC (30 * USEC_PER_SEC)

/* Hashes of the places to which a target has redirected. */
typedef struct TokenPlaces {
        uint32_t hashes[REDIRECTS_MAX];
        size_t n;
} TokenPlaces;

/* Of one check on this node. It begins with zeros. All times are CLOCK_BOOTTIME. */
typedef struct TokenStanding {
        TokenTimes token;  /* that the check uses */
        bool has_accepted; /* that token */
        usec_t trial_end;  /* from then on a refusal of that token convicts; 0: it is not on trial */
        bool is_convicted; /* since the last good probe */
        /* the issue of the first new token that has not helped; 0: there is no pause */
        usec_t doubted_since;
        bool is_pause_ended;  /* by a user */
        TokenPlaces usual;    /* of the last good probe */
        TokenPlaces followed; /* of the present one */
} TokenStanding;

typedef enum TokenResponse {
        TOKEN_IS_REFUSED,
        TOKEN_IS_REDIRECTED, /* perhaps to a login page */
        /* some targets answer a stale token with 400, 404, 500 or an error in the body */
        TOKEN_MEETS_FAILURE,
} TokenResponse;

typedef struct TokenFacts {
        usec_t now_usec;
        TokenResponse response;
        uint32_t place;    /* of a redirect */
        usec_t issued;     /* of the token that was sent */
        bool is_fetched;   /* this probe has waited for it */
        bool issuer_fails; /* the last request for a token has failed */
        usec_t replaced;   /* see Token */
} TokenFacts;

typedef enum TokenDecision {
        TOKEN_RENEW,         /* ask again with a newer token */
        TOKEN_TOO_NEW,       /* abstain, and probe again at trial_end */
        TOKEN_STILL_REFUSED, /* fail, so that an outage has no gaps, and probe again at trial_end */
        TOKEN_CONVICTS,      /* fail */
        TOKEN_IS_NO_CAUSE,   /* judge the response like one to another login */
} TokenDecision;

/* questions */
TokenDecision token_decide(const TokenStanding *standing, const TokenFacts *facts);
/* Whether the check stays with its token, although its client has this newer one. newest may be NULL. */
bool token_standing_keeps(const TokenStanding *standing, const TokenTimes *newest, usec_t now_usec);

/* steps */
void token_standing_take(TokenStanding *standing, const TokenTimes *token, usec_t now_usec);
void token_standing_follow(TokenStanding *standing, const TokenFacts *facts, TokenDecision decision);
void token_standing_end_probe(TokenStanding *standing, bool has_passed);
void token_standing_end_pause(TokenStanding *standing); /* after an edit, or for a probe by hand */
