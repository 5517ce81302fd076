/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/http-session.h"

#include <assert.h>
#include <string.h>

#include "base/host-scope.h"
#include "base/secret.h"
#include "base/text.h"
#include "config/condition.h"
#include "net/clock.h"
#include "probes/expectations.h"
#include "probes/login-client.h"
#include "probes/session-words.h"
#include "senders/page-scan.h"

struct HttpSession {
        Probe *probe;
        http_session_ask_t ask;
        LoginClient *client;
        CheckSession *memory;
        SessionProbe rule;

        sd_event_source *turn; /* the voters log in one after another */
        TokenWait *wait;       /* NULL: no login is under way */
        usec_t wait_began;
        Reason *lack; /* see http_session_lack() */

        /* Of the present request. */
        PageScan page;
        bool was_sent_to_login, ends_at_login;

        /* The last failure that a session has met. */
        Reason *failure;
        uint64_t failed_status;
        bool spares_target;
};

static void follow(HttpSession *session, SessionStep step);

HttpSession *http_session_new(Probe *probe, http_session_ask_t ask) {
        HttpSession *session = g_new0(HttpSession, 1);

        assert(probe);
        assert(ask);

        session->probe = probe;
        session->ask = ask;
        session->client = login_client_new(probe);
        session->memory = sessions_acquire(probe->context->sessions, probe->check, session->client->key);
        session->rule = (SessionProbe){
                .session = &session->memory->shared->state,
                .check = &session->memory->state,
                .deadline = probe->deadline_usec,
                .had_verdict = probe->had_verdict,
                .is_inverted = probe->check->invert,
                .is_billed = !session->client->token.is_login,
                .is_lone_voter = probe->is_lone_voter,
        };
        return session;
}

HttpSession *http_session_free(HttpSession *session) {
        if (!session)
                return nullptr;
        (void) token_wait_cancel(session->wait);
        (void) sd_event_source_disable_unref(session->turn);
        (void) check_session_release(session->memory);
        (void) login_client_free(session->client);
        (void) reason_free(session->lack);
        (void) reason_free(session->failure);
        g_free(session);
        return nullptr;
}

bool http_session_is_waiting(const HttpSession *session) {
        return session && (session->wait || session->turn);
}

bool http_session_has_logged_in(const HttpSession *session) {
        return session && session->rule.has_logged_in;
}

const Reason *http_session_lack(const HttpSession *session) {
        return session ? session->lack : nullptr;
}

/* ---- the end of the probe; each of these frees the session ---- */

static FailedLoginFacts failed_login_of(const HttpSession *session) {
        return (FailedLoginFacts){
                .failure = tokens_failure(session->probe->context->tokens, session->client->key),
                .now_usec = now_boottime(),
                .counted = session->memory->counted,
                .is_check_down = session->probe->is_check_down,
                .had_verdict = session->probe->had_verdict,
        };
}

static void finish(HttpSession *session, LoginStep step, ObservationResult result, const Reason *reason) {
        const FailedLoginFacts login = failed_login_of(session);
        const usec_t next_login = MAX(session_probe_next_login(&session->rule, login.now_usec),
                        failed_login_next_request(&login));
        Observation *observation = session->probe->observation;
        _cleanup_(reason_freep) Reason *kept = reason_copy(reason); /* it may belong to the session */

        if (result != OBSERVATION_OK && !session->probe->check->invert) {
                observation->failed_step = step;
                observation->next_login = usec_sub(next_login, login.now_usec);
        }
        probe_finish_with(session->probe, result, kept);
}

static void restore_failure(HttpSession *session) {
        Probe *probe = session->probe;

        probe->observation->http_status = session->failed_status;
        probe->is_answer = true;
        /* If the repeat has passed, the target has not refused the login. */
        probe->spares_target = session->spares_target && !session->rule.is_repeating;
}

static void finish_by_rule(HttpSession *session, SessionStep step) {
        const SharedSession *shared = session->memory->shared;
        const SessionLogin *login = &session->rule.sent.login;
        const bool is_of_login = shared->problem &&
                                 (login->kind == SESSION_EMPTY || step == SESSION_STEP_ABSTAIN_REFUSED);
        _cleanup_(reason_freep) Reason *reason = session_step_reason(
                        step, &(SessionWords){ .failure = session->failure,
                                              .status = (unsigned) session->failed_status,
                                              .problem = is_of_login ? shared->problem : nullptr,
                                              .is_oauth = session->rule.is_billed });

        if (session->failure)
                restore_failure(session);
        if (step == SESSION_STEP_ABSTAIN_TOO_NEW)
                session->probe->observation->look_again_usec = session_probe_look_again(&session->rule);
        finish(session, is_of_login ? LOGIN_STEP_LOGIN : LOGIN_STEP_REQUEST,
                        session_step_fails(step) ? OBSERVATION_FAILED : OBSERVATION_ABSTAINED, reason);
}

/* A missing token says nothing about the target. */
static void abstain_for_login(HttpSession *session, const Reason *problem) {
        session->probe->has_reached = false;
        finish(session, LOGIN_STEP_LOGIN, OBSERVATION_ABSTAINED, problem);
}

/* cause: begins with ": " */
static void abstain_without_answer(HttpSession *session, Fault fault, const char *cause) {
        const char *text = session->client->token.is_login ? SESSION_PROBLEM : TOKEN_PROBLEM;

        abstain_for_login(session, &(Reason){ REASON_NO_TOKEN, fault, .text = (char *) text,
                                                   .addition = (char *) cause });
}

/* An inverted check would pass by the failure, although its target was never asked. */
static void fail_for_login(HttpSession *session, const Reason *outage, usec_t request) {
        Probe *probe = session->probe;
        const bool has_early_clock = (usec_t) g_get_real_time() < probe->context->own_valid_from;

        if (probe->check->invert || (outage->kind == REASON_BAD_CERTIFICATE && has_early_clock))
                return abstain_for_login(session, outage);
        session->memory->counted = request;
        probe->is_answer = outage->status > 0;
        if (probe->is_lone_voter && !probe->is_answer && !host_looks_private(session->client->host))
                probe_watch_uplink(probe);
        finish(session, LOGIN_STEP_LOGIN, OBSERVATION_FAILED, outage);
}

/* counts: the failure of the login is a vote. */
static void finish_without_login(HttpSession *session, const TokenFailure *failure, bool counts) {
        if (session->failure && session_probe_keeps_failure(&session->rule, now_boottime()))
                return finish_by_rule(session, SESSION_STEP_FAIL);
        session->probe->spares_target = failure->is_refusal;
        if (counts)
                fail_for_login(session, failure->outage, failure->request);
        else
                abstain_for_login(session, failure->problem);
}

/* The request continues, so a later probe gets the token even if the server is slower than the timeout.
 * Until the request is connected, the cause may be this node's resolver, and only its end will tell. */
void http_session_expire(HttpSession *session) {
        const Probe *probe = session->probe;
        const FailedLoginFacts facts = failed_login_of(session);
        const usec_t request = tokens_unanswered(probe->context->tokens, session->client->key);
        const bool had_enough_time = facts.now_usec - session->wait_began > probe->timeout / 2;
        g_autofree char *limit = usec_to_duration(probe->timeout);
        g_autofree char *cause = g_strdup_printf(": timeout after %s (%s)", limit, session->client->host);

        assert(http_session_is_waiting(session));

        if (failed_login_is_confirmed(&facts))
                return fail_for_login(session, facts.failure->outage, request);
        if (request > 0 && request != facts.counted && had_enough_time)
                return fail_for_login(session,
                                &(Reason){ REASON_NO_TOKEN, .text = SESSION_PROBLEM, .addition = cause },
                                request);
        abstain_without_answer(session, FAULT_SERVICE,
                        session->client->token.is_login ? ": the server does not answer"
                                                        : ": the token server does not answer");
}

/* ---- the login ---- */

static void ask_after_login(HttpSession *session) {
        session_probe_logged_in(&session->rule);
        follow(session, SESSION_STEP_ASK);
}

static void on_answer(void *userdata, const TokenAnswer *answer) {
        HttpSession *session = userdata;
        FailedLoginFacts facts;

        session->wait = nullptr;
        if (answer->token)
                return ask_after_login(session);
        facts = failed_login_of(session);
        if (!facts.failure) /* the loop had no memory to keep it */
                return abstain_for_login(session, answer->problem);
        finish_without_login(session, facts.failure, failed_login_counts(&facts));
}

/* The wait is no response time, but it is part of the timeout, because a round of the master does not wait
 * longer. */
static void log_in(HttpSession *session) {
        Tokens *tokens = session->probe->context->tokens;
        const FailedLoginFacts facts = failed_login_of(session);
        const FailedLoginStep step =
                        session->probe->is_trial ? FAILED_LOGIN_ASK : failed_login_next_step(&facts);

        if (step != FAILED_LOGIN_ASK)
                return finish_without_login(session, facts.failure, step == FAILED_LOGIN_FAIL);
        session->wait_began = facts.now_usec;
        if (tokens_fetch(tokens, &session->client->token, on_answer, session, &session->wait) < 0)
                abstain_without_answer(session, FAULT_NODE, ": cannot start the request");
}

static int on_turn(sd_event_source *source, uint64_t usec, void *userdata) {
        HttpSession *session = userdata;

        session->turn = sd_event_source_disable_unref(session->turn);
        if (session->rule.session->login.made > session->wait_began) /* by another probe */
                ask_after_login(session);
        else
                log_in(session);
        return 0;
}

/* A login that is out of order ends no session, so it needs no turns. */
static void await_turn(HttpSession *session) {
        const FailedLoginFacts facts = failed_login_of(session);
        const usec_t turn = session_probe_turn(&session->rule, session->probe->rank, facts.now_usec);

        session->wait_began = facts.now_usec;
        if (turn == 0 || facts.failure ||
                        sd_event_add_time_relative(session->probe->context->network->event, &session->turn,
                                        CLOCK_BOOTTIME, turn, USEC_PER_MSEC, on_turn, session) < 0)
                log_in(session);
}

/* ---- requests ---- */

static void send_request(HttpSession *session, const char *token) {
        session->page = (PageScan){};
        session->was_sent_to_login = session->ends_at_login = false;
        session_probe_send(&session->rule, now_boottime());
        session->ask(session->probe, token);
}

static void follow(HttpSession *session, SessionStep step) {
        switch (step) {
        case SESSION_STEP_ASK:
                return send_request(session, session->memory->shared->text);
        case SESSION_STEP_ASK_AS_STRANGER:
                return send_request(session, /* token= */ nullptr);
        case SESSION_STEP_LOG_IN:
                return await_turn(session);
        default:
                return finish_by_rule(session, step);
        }
}

/* A token server that limits its rate, or that only this node cannot reach, must not hide an outage of the
 * target. So the target is asked without a token, and only a failure that needs no login counts. That
 * request cannot wait for the token server, which may be silent for the whole timeout. */
static void ask_without_token(HttpSession *session, const TokenFailure *failure) {
        session->lack = reason_copy(failure->problem);
        tokens_retry(session->probe->context->tokens, &session->client->token);
        session->ask(session->probe, /* token= */ nullptr);
}

void http_session_begin(HttpSession *session) {
        const FailedLoginFacts facts = failed_login_of(session);
        const SessionStep step = session_probe_begin(&session->rule, facts.now_usec);

        if (session->probe->is_trial) /* it is to show whether the secret still works */
                log_in(session);
        else if (step == SESSION_STEP_LOG_IN && facts.failure && facts.failure->is_temporary &&
                        !facts.failure->outage)
                ask_without_token(session, facts.failure);
        else
                follow(session, step);
}

void http_session_note_redirect(HttpSession *session, const HttpUrl *from, const char *location) {
        _cleanup_(http_url_freep) HttpUrl *next = nullptr;

        if (http_url_follow(from, location, &next, &(const char *){ nullptr }) < 0)
                return;
        session->page = (PageScan){};
        session->ends_at_login = login_client_is_login_page(session->client, next);
        session->was_sent_to_login |=
                        session->ends_at_login || login_client_is_portal(session->client, next);
}

void http_session_note_body(HttpSession *session, const char *piece, size_t n) {
        page_scan_feed(&session->page, piece, n);
}

/* ---- answers ---- */

/* Without the query, which differs each time for a login page. */
static uint32_t hash_place(const HttpUrl *url) {
        g_autofree char *resource = http_url_resource(url);

        resource[strcspn(resource, "?")] = '\0';
        return (g_str_hash(url->host) ^ g_str_hash(resource)) ?: 1;
}

static SessionResponse response_of(const HttpSession *session, const HttpSessionReply *reply) {
        const Check *check = session->probe->check;
        const uint32_t place = reply->end ? hash_place(reply->end) : 0;

        return (SessionResponse){
                .result = reply->result,
                .status = reply->status,
                .expects_status = check_expects(check, reply->status) > 0,
                .expects_content = expectations_identify_page(check) ||
                                   check_has_condition(check, SUBJECT_BODY),
                .has_password_field = session->page.has_password_field,
                .was_sent_to_login = session->was_sent_to_login,
                .ends_at_login = session->ends_at_login,
                .place = place,
                .is_usual_place = place != 0 && place == session->memory->state.usual_place,
                .page = page_scan_digest(&session->page, reply->status),
                .renews_cookies = reply->jar && g_strcmp0(reply->jar, session->memory->shared->text) != 0,
        };
}

static void keep_failure(HttpSession *session, const HttpSessionReply *reply, SessionAnswer answer) {
        const Reason to_login = { REASON_WRONG_ANSWER,
                .text = (char *) "the target redirects to the login" };

        if (session->rule.is_comparing ||
                        (answer != SESSION_TURNED_AWAY && answer != SESSION_MEETS_WRONG_ANSWER))
                return;
        (void) reason_free(session->failure);
        session->failure = reason_copy(answer == SESSION_TURNED_AWAY && session->was_sent_to_login
                                                       ? &to_login
                                                       : reply->reason);
        session->failed_status = session->probe->observation->http_status;
        session->spares_target = session->probe->spares_target;
}

void http_session_take(HttpSession *session, const HttpSessionReply *reply) {
        const SessionResponse response = response_of(session, reply);
        const FailedLoginFacts login = failed_login_of(session);
        SharedSession *shared = session->memory->shared;
        const uint64_t version = shared->state.version;
        SessionStep step;

        if (reply->reason == session->lack) {
                session->probe->spares_target = login.failure && login.failure->is_refusal;
                return abstain_for_login(session, session->lack);
        }
        if (session->lack)
                return finish(session, LOGIN_STEP_REQUEST, reply->result, reply->reason);

        keep_failure(session, reply, session_answer_of(&response));
        step = session_probe_take(&session->rule, &response, login.failure, login.now_usec);
        if (shared->state.version != version) {
                (void) secret_free(shared->text);
                shared->text = g_strdup(reply->jar);
        }
        if (step == SESSION_STEP_VOTE)
                finish(session, LOGIN_STEP_REQUEST, reply->result, reply->reason);
        else
                follow(session, step);
}
