/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The steps of single probes, and days of checks with OAuth, on one node. test-logins.c plays the faults of
 * applications on whole clusters. */

#include <string.h>

#include "verdict/session-probe.h"

#define MSEC USEC_PER_MSEC
#define SEC USEC_PER_SEC
#define MINUTE USEC_PER_MINUTE
#define HOUR USEC_PER_HOUR
#define DAY USEC_PER_DAY

static const SessionResponse good = { OBSERVATION_OK, 200 };
static const SessionResponse wrong_page = { OBSERVATION_FAILED, 200, .expects_status = true };
static const SessionResponse denied = { OBSERVATION_FAILED, 401 };
static const SessionResponse unavailable = { OBSERVATION_FAILED, 503 };

static struct {
        usec_t now;
        Session session;
        SessionCheck check;
        bool had_verdict, is_inverted, is_lone_voter;

        SessionLogin login; /* what the next one gives; `end` is its lifetime */
        unsigned n_logins;
        usec_t forgotten_at; /* earlier sessions are those of strangers */
        usec_t lag;          /* and so is a younger one */
        usec_t takes;        /* each request */
        SessionResponse to_user, to_stranger;
        bool moves; /* each response has another place */
} world;

static void begin(SessionKind kind, usec_t lifetime) {
        world = (typeof(world)){ .now = DAY,
                .had_verdict = true,
                .login = { .end = lifetime, .kind = kind },
                .takes = 50 * MSEC,
                .to_user = good,
                .to_stranger = denied };
}

static void log_in(usec_t began) {
        world.now += MSEC;
        world.n_logins++;
        session_take_login(&world.session,
                        &(SessionLogin){ began, world.now, world.now + world.login.end, world.login.kind,
                                        world.login.is_refused, world.login.status, world.login.page });
}

static SessionResponse answer(bool has_session) {
        const SessionLogin *login = &world.session.login;
        const bool is_valid = has_session && login->kind != SESSION_EMPTY &&
                              login->made > world.forgotten_at && world.now >= login->made + world.lag &&
                              world.now < login->end;

        world.to_user.place += world.moves;
        return is_valid ? world.to_user : world.to_stranger;
}

static SessionProbe new_probe(void) {
        return (SessionProbe){ &world.session, &world.check, world.now + 10 * SEC, world.had_verdict,
                world.is_inverted, .is_billed = world.login.kind == SESSION_TOKEN,
                .is_lone_voter = world.is_lone_voter };
}

static const char *const step_names[] = { "ask", "stranger", "login", "vote", "fail", "fail-in-doubt",
        "fail-empty", "refused", "turned-away", "in-doubt", "too-new", "shared" };

/* Returns the names of the steps, with "up" or "down" for a plain vote. */
static const char *finish(SessionProbe *probe, SessionStep step) {
        static char steps[256];
        SessionResponse response = unavailable;

        for (*steps = '\0'; step < SESSION_STEP_VOTE;) {
                (void) g_strlcat(steps, step_names[step], sizeof steps);
                (void) g_strlcat(steps, " ", sizeof steps);
                if (step == SESSION_STEP_LOG_IN) {
                        log_in(world.now);
                        session_probe_logged_in(probe);
                }
                session_probe_send(probe, world.now);
                world.now += world.takes;
                response = answer(step != SESSION_STEP_ASK_AS_STRANGER);
                step = session_probe_take(probe, &response, /* login_fails= */ false, world.now);
        }
        const bool has_passed = step == SESSION_STEP_VOTE && response.result == OBSERVATION_OK;

        session_check_end_probe(&world.check, has_passed);
        (void) g_strlcat(steps,
                        has_passed                  ? "up"
                        : step == SESSION_STEP_VOTE ? "down"
                                                    : step_names[step],
                        sizeof steps);
        return steps;
}

static const char *probe_after(usec_t pause) {
        world.now += pause;
        SessionProbe probe = new_probe();

        return finish(&probe, session_probe_begin(&probe, world.now));
}

#define assert_probe(pause, steps) g_assert_cmpstr(probe_after(pause), ==, steps)

static void begin_passing(SessionKind kind, usec_t lifetime) {
        begin(kind, lifetime);
        assert_probe(0, "login up");
}

static void ask_by_hand(void) {
        world.check.is_asked = true;
        world.check.outdated = ++world.now;
}

static usec_t time_to_next_login(void) {
        const SessionProbe probe = new_probe();

        return usec_sub(session_probe_next_login(&probe, world.now), world.now);
}

/* ---- answers ---- */

static void test_answers(void) {
        static const struct {
                SessionResponse response;
                SessionAnswer answer;
        } rows[] = {
                { { OBSERVATION_OK, 200, .has_password_field = true }, SESSION_PASSES },
                { { OBSERVATION_OK, 200, .ends_at_login = true }, SESSION_TURNED_AWAY },
                { { OBSERVATION_OK, 200, .ends_at_login = true, .expects_content = true }, SESSION_PASSES },
                { { OBSERVATION_FAILED, 403 }, SESSION_TURNED_AWAY },
                { { OBSERVATION_FAILED, 401, .expects_status = true }, SESSION_MEETS_WRONG_ANSWER },
                { { OBSERVATION_FAILED, 200, .has_password_field = true }, SESSION_TURNED_AWAY },
                { { OBSERVATION_FAILED, 500, .has_password_field = true }, SESSION_MEETS_WRONG_ANSWER },
                { { OBSERVATION_FAILED, 405, .was_sent_to_login = true }, SESSION_TURNED_AWAY },
                { { OBSERVATION_ABSTAINED, 200, .was_sent_to_login = true }, SESSION_TURNED_AWAY },
                { { OBSERVATION_FAILED, 500, .was_sent_to_login = true }, SESSION_MEETS_WRONG_ANSWER },
                { { OBSERVATION_FAILED, 200, .was_sent_to_login = true, .is_usual_place = true },
                                SESSION_MEETS_WRONG_ANSWER },
                { { OBSERVATION_FAILED, 502, .was_sent_to_login = true }, SESSION_MEETS_OUTAGE },
                { { OBSERVATION_FAILED, 429 }, SESSION_MEETS_OUTAGE },
                { { OBSERVATION_FAILED, 0 }, SESSION_MEETS_OUTAGE },
                { { OBSERVATION_ABSTAINED, 401 }, SESSION_UNJUDGED },
                { { OBSERVATION_ABSTAINED, 0 }, SESSION_UNJUDGED },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
                g_test_message("row %zu", i);
                g_assert_cmpint(session_answer_of(&rows[i].response), ==, rows[i].answer);
        }
}

/* ---- cookies ---- */

static void test_lost_session(void) {
        begin_passing(SESSION_COOKIES, 10 * MINUTE);
        assert_probe(30 * SEC, "ask up");
        world.forgotten_at = world.now;
        assert_probe(30 * SEC, "ask ask login up");
        assert_probe(10 * MINUTE, "login up");
}

static void test_brief_failure(void) {
        for (int is_inverted = 0; is_inverted <= 1; is_inverted++) {
                SessionProbe probe;

                begin_passing(SESSION_COOKIES, 10 * MINUTE);
                world.is_inverted = is_inverted;
                for (unsigned i = 0; i < 2; i++) {
                        probe = new_probe();
                        g_assert_cmpint(session_probe_begin(&probe, world.now), ==, SESSION_STEP_ASK);
                        session_probe_send(&probe, world.now);
                        g_assert_cmpstr(finish(&probe, session_probe_take(
                                                                       &probe, &denied, false, world.now)),
                                        ==, is_inverted ? "ask up" : "ask fail");
                }
        }
}

static void test_broken_page(void) {
        begin_passing(SESSION_COOKIES, 10 * MINUTE);
        world.to_user = wrong_page;
        assert_probe(30 * SEC, "ask ask login fail-in-doubt");
        assert_probe(2 * SEC, "ask stranger fail");
        assert_probe(2 * SEC, "ask fail");

        world.to_user = good;
        world.forgotten_at = world.now;
        assert_probe(30 * SEC, "ask login up");
}

/* The login leads back to its own URL, as it would for a wrong password. */
static void test_known_session_outweighs_the_login(void) {
        begin(SESSION_COOKIES, 10 * MINUTE);
        world.login.is_refused = true;
        world.to_user = wrong_page;
        assert_probe(0, "login stranger fail");
}

/* The password was right each time, so a page that breaks and is lost twice needs no long pause. */
static void test_known_session_restores_the_spare(void) {
        begin(SESSION_COOKIES, 10 * MINUTE);
        world.to_user = wrong_page;
        assert_probe(0, "login stranger fail");
        for (unsigned i = 0; i < 2; i++) {
                world.forgotten_at = world.now;
                assert_probe(30 * SEC, "ask login stranger fail");
        }
}

static void test_page_that_says_nothing(void) {
        begin(SESSION_COOKIES, 10 * MINUTE);
        world.to_user = world.to_stranger = wrong_page;
        world.had_verdict = false;
        assert_probe(0, "login stranger in-doubt");
        world.had_verdict = true;
        assert_probe(30 * SEC, "ask fail-in-doubt");
        world.is_inverted = true;
        assert_probe(30 * SEC, "ask in-doubt");
        g_assert_cmpuint(world.n_logins, ==, 1);
}

static void test_empty_session_never_passes(void) {
        begin(SESSION_EMPTY, 10 * MINUTE);
        world.to_stranger = good;
        assert_probe(0, "login fail-empty");
        world.login.is_refused = true;
        assert_probe(15 * MINUTE, "login refused");
        world.to_stranger = unavailable;
        assert_probe(30 * SEC, "ask down");
}

static void test_refused_password(void) {
        begin(SESSION_EMPTY, 10 * MINUTE);
        world.login.is_refused = true;
        assert_probe(0, "login refused");
        g_assert_cmpuint(time_to_next_login() / SEC, ==, 15 * 60 - 1);
        assert_probe(2 * MINUTE, "ask refused");
        ask_by_hand();
        assert_probe(0, "login refused");
        ask_by_hand();
        assert_probe(MINUTE, "ask refused");
        assert_probe(13 * MINUTE, "ask refused");
        assert_probe(time_to_next_login(), "login refused");
}

static void test_pass_restores_the_spare(void) {
        begin(SESSION_COOKIES, 10 * MINUTE);
        for (unsigned i = 0; i < 2; i++) {
                world.lag = DAY;
                ask_by_hand();
                assert_probe(MINUTE, "login turned-away");
                world.lag = 0;
                ask_by_hand();
                assert_probe(MINUTE, "login up");
        }
}

/* The probe that has logged in gets no answer, and the application restarts. */
static void test_untried_session(void) {
        begin(SESSION_COOKIES, 10 * MINUTE);
        log_in(world.now);
        world.forgotten_at = world.now;
        assert_probe(30 * SEC, "ask ask login up");
}

static void test_wait_needs_a_later_login(void) {
        SessionProbe probe;
        const usec_t began = DAY + MINUTE;

        begin_passing(SESSION_TOKEN, 10 * MINUTE);
        world.now = began;
        ask_by_hand();
        probe = new_probe();
        g_assert_cmpint(session_probe_begin(&probe, world.now), ==, SESSION_STEP_LOG_IN);
        log_in(began);
        session_probe_logged_in(&probe);
        g_assert_cmpstr(finish(&probe, SESSION_STEP_ASK), ==, "ask login up");
}

/* A second request would only run into the timeout. */
static void test_slow_failure(void) {
        begin_passing(SESSION_COOKIES, 10 * MINUTE);
        world.takes = 6 * SEC;
        world.to_stranger = wrong_page;
        world.forgotten_at = world.now;
        assert_probe(30 * SEC, "ask fail");
        assert_probe(2 * SEC, "login up");
}

static void test_shared_account(void) {
        begin_passing(SESSION_COOKIES, 10 * MINUTE);
        world.forgotten_at = world.now;
        assert_probe(10 * SEC, "ask ask login up");
        world.forgotten_at = world.now + SEC + 10 * SEC;
        assert_probe(10 * SEC, "ask ask login shared");
        assert_probe(30 * SEC, "ask login up");
}

static void test_lone_voter_shares_nothing(void) {
        begin_passing(SESSION_TOKEN, HOUR);
        world.is_lone_voter = true;
        world.forgotten_at = world.now;
        assert_probe(10 * SEC, "ask ask login up");
        world.to_user = denied;
        assert_probe(10 * SEC, "ask ask login too-new");
        assert_probe(30 * SEC, "ask login fail");
}

/* Each URL shows it, and a wait uses the spare login meanwhile. */
static void begin_outage_page(uint32_t page_of_login, bool is_refused) {
        begin_passing(SESSION_COOKIES, 10 * MINUTE);
        world.login = (SessionLogin){
                .end = 10 * MINUTE, .is_refused = is_refused, .status = 200, .page = page_of_login
        };
        world.to_user = world.to_stranger = (SessionResponse){ OBSERVATION_FAILED, 200, .page = 7 };
        assert_probe(30 * SEC, "ask ask login fail-in-doubt");
        ask_by_hand();
        assert_probe(30 * SEC, "login fail-in-doubt");
        assert_probe(30 * SEC, "ask fail-in-doubt");
        world.login = (SessionLogin){ .end = 10 * MINUTE, .kind = SESSION_COOKIES };
        world.to_user = good;
}

static void test_outage_page_gives_the_spare_back(void) {
        begin_outage_page(/* page_of_login= */ 8, /* is_refused= */ false); /* it has the time of day */
        world.to_stranger.page = 9;
        assert_probe(30 * SEC, "ask fail-in-doubt");
        world.to_stranger = denied;
        assert_probe(30 * SEC, "ask login up");

        begin_outage_page(/* page_of_login= */ 7, /* is_refused= */ true); /* it is JSON */
        world.to_stranger.page = 9;
        assert_probe(30 * SEC, "ask login up");
}

/* As by a dry run, just before the page goes. */
static void test_another_check_has_met_the_outage_page(void) {
        SessionCheck own;

        begin_outage_page(/* page_of_login= */ 7, /* is_refused= */ false);
        own = world.check;
        world.check = (SessionCheck){};
        world.login = (SessionLogin){ .end = 10 * MINUTE, .status = 200, .page = 7 };
        world.session.spare_from = 0;
        ask_by_hand();
        assert_probe(0, "login fail-in-doubt");

        world.check = own;
        world.login.kind = SESSION_COOKIES;
        world.to_stranger = denied;
        assert_probe(30 * SEC, "ask login up");
}

static void test_page_breaks_behind_a_refused_password(void) {
        begin(SESSION_EMPTY, 10 * MINUTE);
        world.login.is_refused = true;
        assert_probe(0, "login refused");
        world.to_stranger = (SessionResponse){ OBSERVATION_FAILED, 500 };
        assert_probe(30 * SEC, "ask login fail");
        assert_probe(30 * SEC, "ask fail");
}

static void test_another_fault_is_worth_a_token(void) {
        begin_passing(SESSION_TOKEN, DAY);
        world.to_user = (SessionResponse){ OBSERVATION_FAILED, 500 };
        assert_probe(30 * SEC, "ask ask login fail");
        world.to_user = good;
        assert_probe(30 * SEC, "ask up");
        world.to_stranger = wrong_page;
        world.forgotten_at = world.now;
        assert_probe(30 * SEC, "ask ask login up");
}

/* The probe of another check logs in while the request is under way. */
static void test_replaced_session(void) {
        SessionProbe probe;

        begin_passing(SESSION_COOKIES, 10 * MINUTE);
        world.to_user = unavailable;
        assert_probe(30 * SEC, "ask down");
        probe = new_probe();
        g_assert_cmpint(session_probe_begin(&probe, world.now), ==, SESSION_STEP_ASK);
        session_probe_send(&probe, world.now);
        log_in(world.now);
        g_assert_cmpint(session_probe_take(&probe, &denied, false, world.now), ==, SESSION_STEP_ASK);
}

static void test_turns(void) {
        SessionProbe probe;

        begin(SESSION_COOKIES, 10 * MINUTE);
        probe = new_probe();
        g_assert_cmpuint(session_probe_turn(&probe, 0, world.now), ==, 0);
        g_assert_cmpuint(session_probe_turn(&probe, 2, world.now), ==, 2 * SEC);
        g_assert_cmpuint(session_probe_turn(&probe, 2, world.now + 9 * SEC), ==, 200 * MSEC);
}

/* Two checks send the same cookie at once, and the answer to the first replaces it. */
static void test_renewed_cookie(void) {
        const SessionResponse renewing = { OBSERVATION_OK, 200, .renews_cookies = true };
        const SessionResponse refusal = { OBSERVATION_FAILED, 401, .renews_cookies = true };
        SessionProbe first, second;
        uint64_t version;

        begin_passing(SESSION_COOKIES, 10 * MINUTE);
        first = second = new_probe();
        first.check = &(SessionCheck){};
        (void) session_probe_begin(&second, world.now);
        session_probe_send(&first, world.now);
        session_probe_send(&second, world.now);
        g_assert_cmpint(session_probe_take(&first, &renewing, false, world.now), ==, SESSION_STEP_VOTE);
        g_assert_cmpstr(finish(&second, session_probe_take(&second, &refusal, false, world.now)), ==,
                        "ask up");

        version = world.session.version;
        world.to_user = refusal;
        world.check.failing_since = world.session.login.made; /* so no login follows */
        (void) probe_after(0);
        g_assert_cmpuint(world.session.version, ==, version);
}

/* ---- tokens ---- */

static void test_refused_token(void) {
        begin_passing(SESSION_TOKEN, DAY);
        world.lag = DAY;
        assert_probe(5 * MINUTE, "ask ask login too-new");
        assert_probe(2 * SEC, "ask too-new");
        assert_probe(28 * SEC, "ask login fail");
        assert_probe(2 * SEC, "ask fail");
}

static void test_late_clock(void) {
        begin(SESSION_TOKEN, 5 * MINUTE);
        world.lag = 25 * SEC;
        for (unsigned i = 0; i < 720; i++)
                g_assert_null(strstr(probe_after(5 * SEC), "fail"));
        g_assert_cmpuint(world.n_logins, <=, 13);
}

/* It ends on its way to the target, while no token may be spent on a wrong answer. */
static void test_ended_token(void) {
        begin(SESSION_TOKEN, MINUTE);
        world.to_user = world.to_stranger = wrong_page;
        assert_probe(0, "login fail");
        world.to_user = good;
        assert_probe(30 * SEC, "ask up");
        assert_probe(world.session.login.end - world.now - MSEC, "ask login up");
}

static void test_failed_login_keeps_a_wrong_answer(void) {
        const SessionResponse *const responses[] = { &wrong_page, &denied };

        for (size_t i = 0; i < G_N_ELEMENTS(responses); i++) {
                SessionProbe probe;

                begin_passing(SESSION_TOKEN, MINUTE);
                probe = new_probe();
                session_probe_send(&probe, world.now);
                g_assert_cmpint(session_probe_take(&probe, responses[i], false, world.now), ==,
                                SESSION_STEP_LOG_IN);
                g_assert_cmpint(session_probe_keeps_failure(&probe, world.now), ==,
                                responses[i] == &wrong_page);
                g_assert_false(session_probe_keeps_failure(&probe, world.now + MINUTE));
        }
}

/* The login page of a gate passes a check that expects only its status. */
static void test_new_redirect(void) {
        begin_passing(SESSION_TOKEN, DAY);
        world.to_stranger = (SessionResponse){ OBSERVATION_OK, 200, .place = 7 };
        world.forgotten_at = world.now;
        assert_probe(30 * SEC, "ask login up");
        world.to_user.place = 8;
        assert_probe(30 * SEC, "ask login up");
        assert_probe(HOUR, "ask up");
}

static unsigned count_tokens_of_a_day(void) {
        const unsigned n_before = world.n_logins;

        for (usec_t played = 0; played < DAY; played += 30 * SEC)
                (void) probe_after(30 * SEC);
        return world.n_logins - n_before;
}

static void test_tokens_of_a_day(void) {
        begin_passing(SESSION_TOKEN, 7 * DAY);
        g_assert_cmpuint(count_tokens_of_a_day(), ==, 0);
        world.to_user = denied;
        g_assert_cmpuint(count_tokens_of_a_day(), <=, 32);
        world.to_user = good;
        world.forgotten_at = world.now;
        ask_by_hand();
        assert_probe(0, "login up");

        world.to_user = wrong_page;
        g_assert_cmpuint(count_tokens_of_a_day(), <=, 24);
        world.to_user = good;
        world.moves = true;
        g_assert_cmpuint(count_tokens_of_a_day(), <=, 32);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, nullptr);
        g_test_add_func("/verdict/session/answers", test_answers);
        g_test_add_func("/verdict/session/lost-session", test_lost_session);
        g_test_add_func("/verdict/session/brief-failure", test_brief_failure);
        g_test_add_func("/verdict/session/broken-page", test_broken_page);
        g_test_add_func("/verdict/session/known-session-outweighs-the-login",
                        test_known_session_outweighs_the_login);
        g_test_add_func("/verdict/session/known-session-restores-the-spare",
                        test_known_session_restores_the_spare);
        g_test_add_func("/verdict/session/page-that-says-nothing", test_page_that_says_nothing);
        g_test_add_func("/verdict/session/empty-session-never-passes", test_empty_session_never_passes);
        g_test_add_func("/verdict/session/refused-password", test_refused_password);
        g_test_add_func("/verdict/session/pass-restores-the-spare", test_pass_restores_the_spare);
        g_test_add_func("/verdict/session/untried-session", test_untried_session);
        g_test_add_func("/verdict/session/wait-needs-a-later-login", test_wait_needs_a_later_login);
        g_test_add_func("/verdict/session/slow-failure", test_slow_failure);
        g_test_add_func("/verdict/session/shared-account", test_shared_account);
        g_test_add_func("/verdict/session/lone-voter-shares-nothing", test_lone_voter_shares_nothing);
        g_test_add_func("/verdict/session/outage-page-gives-the-spare-back",
                        test_outage_page_gives_the_spare_back);
        g_test_add_func("/verdict/session/page-breaks-behind-a-refused-password",
                        test_page_breaks_behind_a_refused_password);
        g_test_add_func("/verdict/session/another-fault-is-worth-a-token",
                        test_another_fault_is_worth_a_token);
        g_test_add_func("/verdict/session/replaced-session", test_replaced_session);
        g_test_add_func("/verdict/session/another-check-has-met-the-outage-page",
                        test_another_check_has_met_the_outage_page);
        g_test_add_func("/verdict/session/turns", test_turns);
        g_test_add_func("/verdict/session/renewed-cookie", test_renewed_cookie);
        g_test_add_func("/verdict/session/refused-token", test_refused_token);
        g_test_add_func("/verdict/session/late-clock", test_late_clock);
        g_test_add_func("/verdict/session/ended-token", test_ended_token);
        g_test_add_func("/verdict/session/failed-login-keeps-a-wrong-answer",
                        test_failed_login_keeps_a_wrong_answer);
        g_test_add_func("/verdict/session/new-redirect", test_new_redirect);
        g_test_add_func("/verdict/session/tokens-of-a-day", test_tokens_of_a_day);
        return g_test_run();
}
