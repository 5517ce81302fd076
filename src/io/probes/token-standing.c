/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/token-standing.h"

#include <assert.h>

#define PAUSE_MIN_USEC USEC_PER_MINUTE
#define PAUSE_MAX_USEC USEC_PER_HOUR

static bool has_place(const TokenPlaces *places, uint32_t place) {
        for (size_t i = 0; i < places->n; i++)
                if (places->hashes[i] == place)
                        return true;
        return false;
}

/* A token with a short lifetime has to grow up sooner. */
static bool is_young(const TokenTimes *token, usec_t now_usec) {
        return now_usec < token->issued + MIN(TOKEN_TRIAL_USEC, (token->renewal - token->issued) / 2);
}

/* Its trial also ends well before its renewal, so that the last probe asks for no successor. */
static usec_t end_of_trial(const TokenTimes *token, usec_t now_usec) {
        return MIN(now_usec + TOKEN_TRIAL_USEC, token->renewal - (token->renewal - token->issued) / 4);
}

/* A token that the target has accepted was valid, however young it is. */
static bool is_new(const TokenStanding *standing, const TokenFacts *facts) {
        return facts->is_fetched || (!standing->has_accepted && is_young(&standing->token, facts->now_usec));
}

/* Each pause is as long as the trouble had lasted before it, so it doubles. While the token server fails,
 * waiting for it would only hide what the target does. */
static bool is_paused(const TokenStanding *standing, const TokenFacts *facts) {
        const usec_t issued = standing->token.issued, lasted = usec_sub(issued, standing->doubted_since);

        if (standing->doubted_since == 0)
                return false;
        return facts->issuer_fails ||
               facts->now_usec < issued + CLAMP(lasted, PAUSE_MIN_USEC, PAUSE_MAX_USEC);
}

static TokenDecision decide_on_refusal(const TokenStanding *standing, const TokenFacts *facts) {
        const bool is_on_trial = standing->trial_end > 0;

        if (is_on_trial && facts->now_usec >= standing->trial_end)
                return TOKEN_CONVICTS;
        if (is_on_trial || is_new(standing, facts))
                return standing->is_convicted ? TOKEN_STILL_REFUSED : TOKEN_TOO_NEW;
        return standing->is_convicted && is_paused(standing, facts) ? TOKEN_CONVICTS : TOKEN_RENEW;
}

/* The token is seldom the cause, and a second request hides a failure of an unstable target. So all checks
 * of a client together get one new token an hour. A check that has not tried that token yet does so. */
static TokenDecision decide_on_failure(const TokenStanding *standing, const TokenFacts *facts) {
        const bool has_untried_token = facts->issued < facts->replaced;
        const bool may_replace = facts->replaced == 0 || facts->now_usec >= facts->replaced + PAUSE_MAX_USEC;

        if (facts->issuer_fails || is_new(standing, facts))
                return TOKEN_IS_NO_CAUSE;
        return has_untried_token || may_replace ? TOKEN_RENEW : TOKEN_IS_NO_CAUSE;
}

TokenDecision token_decide(const TokenStanding *standing, const TokenFacts *facts) {
        const bool is_replaced = facts->issued != standing->token.issued; /* by another probe of the check */

        if (facts->response == TOKEN_IS_REDIRECTED && has_place(&standing->usual, facts->place))
                return TOKEN_IS_NO_CAUSE;
        if (!facts->is_fetched && (is_replaced || standing->is_pause_ended))
                return TOKEN_RENEW;

        switch (facts->response) {
        case TOKEN_IS_REFUSED:
                return decide_on_refusal(standing, facts);
        case TOKEN_IS_REDIRECTED:
                return is_new(standing, facts) || is_paused(standing, facts) ? TOKEN_IS_NO_CAUSE
                                                                             : TOKEN_RENEW;
        default:
                return decide_on_failure(standing, facts);
        }
}

/* A trial needs the same token to its end. And a token that works is better than one that may not yet. */
bool token_standing_keeps(const TokenStanding *standing, const TokenTimes *newest, usec_t now_usec) {
        if (now_usec >= standing->token.end)
                return false;
        return !newest || standing->trial_end > 0 || (standing->has_accepted && is_young(newest, now_usec));
}

void token_standing_take(TokenStanding *standing, const TokenTimes *token, usec_t now_usec) {
        /* A token of a few seconds may end just before the probe that was to end its trial. Its successor
         * then takes its place, or the target would never be convicted. */
        const bool inherits_trial =
                        now_usec >= standing->token.end && now_usec < standing->trial_end + TOKEN_TRIAL_USEC;

        assert(token->issued <= token->end);

        if (token->issued == standing->token.issued)
                return;
        standing->token = *token;
        standing->has_accepted = false;
        if (!inherits_trial)
                standing->trial_end = 0;
}

void token_standing_follow(TokenStanding *standing, const TokenFacts *facts, TokenDecision decision) {
        TokenPlaces *followed = &standing->followed;
        bool has_not_helped = true;

        switch (decision) {
        case TOKEN_RENEW:
                if (standing->is_pause_ended)
                        standing->doubted_since = 0;
                standing->is_pause_ended = false;
                return;
        case TOKEN_TOO_NEW:
        case TOKEN_STILL_REFUSED:
                if (standing->trial_end == 0)
                        standing->trial_end = end_of_trial(&standing->token, facts->now_usec);
                standing->is_pause_ended = false;
                break;
        case TOKEN_CONVICTS:
                standing->trial_end = 0;
                standing->is_convicted = true;
                break;
        case TOKEN_IS_NO_CAUSE:
                if (facts->response != TOKEN_IS_REDIRECTED)
                        return;
                if (!has_place(followed, facts->place) && followed->n < REDIRECTS_MAX)
                        followed->hashes[followed->n++] = facts->place;
                has_not_helped = !has_place(&standing->usual, facts->place);
                break;
        }
        if (has_not_helped && standing->doubted_since == 0)
                standing->doubted_since = standing->token.issued;
}

/* A good probe ends the pause, unless it was redirected to a new place. Otherwise a target that redirects to
 * another download each time would cost a token for each probe. */
void token_standing_end_probe(TokenStanding *standing, bool has_passed) {
        bool is_as_usual = true;

        for (size_t i = 0; i < standing->followed.n; i++)
                is_as_usual = is_as_usual && has_place(&standing->usual, standing->followed.hashes[i]);
        if (has_passed)
                *standing = (TokenStanding){
                        .token = standing->token,
                        .has_accepted = true,
                        .doubted_since = is_as_usual ? 0 : standing->doubted_since,
                        .usual = standing->followed,
                };
        standing->followed.n = 0;
}

/* Does not restart the first trial. Otherwise repeated manual probes would never reach a verdict. */
void token_standing_end_pause(TokenStanding *standing) {
        standing->is_pause_ended = standing->is_convicted || standing->trial_end == 0;
}
