/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/http-oauth.h"

#include <string.h>

#include "net/clock.h"

void http_oauth_done(HttpOAuth *oauth) {
        (void) token_wait_cancel(oauth->wait);
        (void) reason_free(oauth->outage);
}

static TokenClient token_client_of(const Probe *probe) {
        return (TokenClient){
                .url = probe->check->oauth_url,
                .id = probe->check->oauth_client,
                .scope = probe->check->oauth_scope,
                .params = probe->check->oauth_params,
                .secret = probe->check->oauth_secret,
                .ca = probe->check->ca,
                .proxy = probe->token_proxy,
                .dns_servers = probe->dns_servers,
        };
}

void http_oauth_abstain(HttpOAuth *oauth, const Reason *problem) {
        oauth->probe->has_reached = false;
        probe_finish_with(oauth->probe, OBSERVATION_ABSTAINED, problem);
}

static TokenLogin *login_of(const Probe *probe) {
        const TokenClient client = token_client_of(probe);

        return token_logins_get(probe->context->logins, probe->check, &client);
}

static void ask_with_login(HttpOAuth *oauth, const TokenLogin *login) {
        probe_request_set_token(oauth->request, login->token);
        oauth->issued = login->standing.token.issued;
        oauth->ask(oauth->probe, /* has_token= */ true);
}

static void use_token(HttpOAuth *oauth, const char *token, const TokenTimes *times) {
        TokenLogin *login = login_of(oauth->probe);

        token_login_take(login, token, times);
        ask_with_login(oauth, login);
}

static void on_token(void *userdata, const TokenAnswer *answer) {
        HttpOAuth *oauth = userdata;

        oauth->wait = NULL;
        oauth->has_waited = true;
        if (answer->token)
                return use_token(oauth, answer->token, &answer->times);
        if (oauth->can_keep_token && login_of(oauth->probe)->token)
                return ask_with_login(oauth, login_of(oauth->probe));
        oauth->probe->spares_target = token_answer_is_refusal(answer);
        http_oauth_abstain(oauth, answer->problem);
}

/* May free oauth. The wait is no response time, but it is part of the timeout, because a round of the master
 * does not wait longer. */
static void fetch_token(HttpOAuth *oauth) {
        Tokens *tokens = oauth->probe->context->tokens;
        const TokenClient client = token_client_of(oauth->probe);
        const TokenFailure *failure = tokens_failure(tokens, &client);

        if (failure && now_boottime() < failure->pause_end && !oauth->probe->is_trial) {
                oauth->probe->spares_target = failure->is_refusal;
                http_oauth_abstain(oauth, failure->problem);
        } else if (tokens_fetch(tokens, &client, on_token, oauth, &oauth->wait) < 0)
                http_oauth_abstain(oauth, REASON_OF_TOKEN(FAULT_NODE, "cannot start the request"));
}

/* May free oauth. The token server and the target often fail together, as behind one proxy. So while that
 * server is down, the target is asked without a token, and only a failure that needs no login counts. That
 * request cannot wait for the token server, which may be silent for the whole timeout. */
static void ask_without_token(HttpOAuth *oauth, const TokenFailure *failure) {
        oauth->outage = reason_copy(failure->problem);
        oauth->probe->spares_target = failure->is_refusal;
        oauth->ask(oauth->probe, /* has_token= */ false);
}

void http_oauth_begin(HttpOAuth *oauth) {
        Tokens *tokens = oauth->probe->context->tokens;
        const TokenClient client = token_client_of(oauth->probe);
        const TokenLogin *login = login_of(oauth->probe);
        const TokenFailure *failure;
        const Token *newest;

        if (oauth->probe->is_trial) /* it is to show whether the secret still works */
                return fetch_token(oauth);
        newest = tokens_find_and_renew(tokens, &client);
        failure = tokens_failure(tokens, &client);
        if (token_standing_keeps(&login->standing, newest ? &newest->times : NULL, now_boottime()))
                ask_with_login(oauth, login);
        else if (newest)
                use_token(oauth, newest->text, &newest->times);
        else if (failure && failure->is_outage)
                ask_without_token(oauth, failure);
        else
                fetch_token(oauth);
}

/* Another probe may have replaced the token already. But a regular renewal does not count,
 * because the token server may have forgotten that token together with the one before. */
void http_oauth_renew(HttpOAuth *oauth) {
        const TokenClient client = token_client_of(oauth->probe);
        const Token *newest = tokens_find_and_renew(oauth->probe->context->tokens, &client);

        oauth->has_renewed = true;
        if (newest && newest->was_awaited && newest->times.issued > oauth->issued)
                use_token(oauth, newest->text, &newest->times);
        else
                fetch_token(oauth);
}

/* The query of a login page differs each time. */
static uint32_t hash_place(const char *location) {
        g_autofree char *place = g_strndup(location, strcspn(location, "?"));

        return g_str_hash(place);
}

HttpReason http_oauth_weigh(
                HttpOAuth *oauth, HttpReason reason, const HttpFacts *facts, const char *finding) {
        const TokenClient client = token_client_of(oauth->probe);
        TokenFacts token = {
                .now_usec = now_boottime(),
                .place = reason == HTTP_AGAIN_REDIRECTED ? hash_place(finding) : 0,
                .issued = oauth->issued,
                .is_fetched = oauth->has_waited,
        };
        TokenStanding *standing;
        TokenDecision decision;

        if (!probe_request_token(oauth->request) || !http_may_blame_token(reason, facts, &token.response))
                return reason;
        standing = &login_of(oauth->probe)->standing;
        token.issuer_fails = tokens_failure(oauth->probe->context->tokens, &client);
        token.replaced = tokens_replaced(oauth->probe->context->tokens, &client);
        oauth->can_keep_token = token.response == TOKEN_MEETS_FAILURE;
        decision = token_decide(standing, &token);
        token_standing_follow(standing, &token, decision);
        if (decision == TOKEN_RENEW)
                return HTTP_AGAIN_WITH_NEW_TOKEN;
        return decision == TOKEN_TOO_NEW ? HTTP_ABSTAIN_NEW_TOKEN : reason;
}
