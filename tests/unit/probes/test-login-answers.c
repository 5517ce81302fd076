/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the answer of a login gives, how long its token lasts, and how long a failed server is left alone. */

#include <string.h>

#include "senders/page-scan.h"
#include "senders/session-protocol.h"

#define SEC USEC_PER_SEC
#define MINUTE USEC_PER_MINUTE
#define LOGIN_URL "https://a.test/login"
#define FORM "<form><input name=p TYPE = 'Password'></form>"
#define NOW (UINT64_C(1800000000) * SEC) /* Fri, 15 Jan 2027 08:00:00 GMT */

static HttpHead head_of(unsigned status, const char *header) {
        g_autofree char *first = g_strdup_printf("HTTP/1.1 %u X\r\n", status);
        g_autofree char *second = g_strconcat(header, "\r\n", nullptr);
        HttpHead head = {};

        g_assert_true(http_head_line(&head, first, strlen(first)));
        g_assert_true(http_head_line(&head, second, strlen(second)));
        return head;
}

static TokenAnswer judge(const char *token_path, unsigned status, const char *header, const char *body,
                const char *cookies) {
        _cleanup_(http_head_clear) HttpHead head = head_of(status, header);

        return session_judge(
                        &(SessionReply){ LOGIN_URL, token_path, &head, body, strlen(body), cookies }, NOW);
}

static const char *summarize(const TokenAnswer *answer) {
        if (!answer->token)
                return answer->is_missing ? "missing" : "failed";
        if (*answer->token)
                return answer->is_refused ? "refused session" : "session";
        return answer->is_refused ? "refused" : "empty";
}

static void test_answers(void) {
        static const struct {
                const char *token_path;
                unsigned status;
                const char *header, *body, *cookies, *result;
        } rows[] = {
                { nullptr, 302, "Location: /home", "", "sid", "session" },
                { nullptr, 200, "", "Welcome", "sid", "session" },
                { nullptr, 200, "", FORM, "sid", "refused session" },
                { nullptr, 303, "Location: /login?error", "", "sid", "refused session" },
                { nullptr, 200, "", FORM, nullptr, "refused" },
                { nullptr, 200, "", " {\"ok\":false}", nullptr, "refused" },
                { nullptr, 401, "", "", "sid", "refused" },
                { nullptr, 403, "", "Back soon", nullptr, "refused" },
                { nullptr, 404, "", "{}", nullptr, "refused" },
                { nullptr, 200, "", "Back soon", nullptr, "empty" },
                { nullptr, 302, "Location: /back-soon", "", nullptr, "empty" },
                { nullptr, 307, "Location: /back-soon", "", "sid", "empty" },
                { nullptr, 404, "", "Not found", nullptr, "missing" },
                { nullptr, 405, "", "", nullptr, "missing" },
                { nullptr, 429, "", "", nullptr, "failed" },
                { nullptr, 500, "", FORM, "sid", "failed" },
                { "t", 200, "", "{\"t\":\"abc\"}", nullptr, "session" },
                { "t", 200, "", "{\"error\":1}", nullptr, "refused" },
                { "t", 200, "", "Back soon", nullptr, "empty" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
                _cleanup_(token_answer_clear) TokenAnswer answer = judge(rows[i].token_path, rows[i].status,
                                rows[i].header, rows[i].body, rows[i].cookies);

                g_test_message("row %zu", i);
                g_assert_cmpstr(summarize(&answer), ==, rows[i].result);
                g_assert_cmpint(!answer.problem, ==, g_str_equal(rows[i].result, "session"));
        }
}

static PageScan scan_in_pieces(const char *page) {
        PageScan scan = {};

        for (; *page; page++)
                page_scan_feed(&scan, page, 1);
        return scan;
}

static void test_password_field_in_pieces(void) {
        g_assert_true(scan_in_pieces("<input ttype=\"password\">").has_password_field);
        g_assert_false(scan_in_pieces("Type your password").has_password_field);
        g_assert_false(scan_in_pieces("input[type='password'] { color: red }").has_password_field);
}

static void test_same_page(void) {
        static const struct {
                unsigned status;
                const char *of_login, *of_target;
                bool is_same;
        } rows[] = {
                { 200, "{\"status\":\"maintenance\"}", "{\"status\":\"maintenance\"}", true },
                { 200, "{\"error\":\"password\"}", "{\"error\":\"no token\"}", false },
                { 200, "", "", false },
                { 402, "Disabled", "", true },
                { 400, "{}", "{}", false },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
                _cleanup_(token_answer_clear) TokenAnswer login =
                                judge("t", rows[i].status, "", rows[i].of_login, /* cookies= */ nullptr);
                const PageScan target = scan_in_pieces(rows[i].of_target);

                g_test_message("row %zu", i);
                g_assert_cmpint(login.page != 0 && login.page == page_scan_digest(&target, rows[i].status),
                                ==, rows[i].is_same);
        }
}

static char *answer_with_jwt(const char *claims, const char *more) {
        g_autofree char *encoded = g_base64_encode((const guchar *) claims, strlen(claims));

        encoded[strcspn(encoded, "=")] = '\0';
        return g_strdup_printf("{\"access_token\":\"e30.%s.c2ln\"%s}",
                        g_strdelimit(g_strdelimit(encoded, "+", '-'), "/", '_'), more);
}

static void test_lifetime_of_a_jwt(void) {
        static const struct {
                const char *claims, *header;
                usec_t of_login, of_oauth;
        } rows[] = {
                { "{\"iat\":100,\"exp\":400}", "", 5 * MINUTE, 5 * MINUTE },
                { "{\"iat\":2000000000.5,\"exp\":2000000010.5,\"x\":\"???x>>>\"}", "", 10 * SEC, 10 * SEC },
                { "{\"iat\":100,\"exp\":3700}", "", 10 * MINUTE, 60 * MINUTE },
                { "{\"exp\":1800000120}", "", 2 * MINUTE, 2 * MINUTE },
                { "{\"exp\":1800000120}", "Date: Fri, 15 Jan 2027 08:01:00 GMT", MINUTE, MINUTE },
                { "{\"exp\":5}", "", 10 * MINUTE, 10 * MINUTE },
                { "{\"iat\":100,\"exp\":\"soon\"}", "", 10 * MINUTE, 10 * MINUTE },
                { "{\"iat\":1,\"exp\":1e300}", "", 10 * MINUTE, TOKEN_LIFETIME_MAX_USEC },
                { "no JSON", "", 10 * MINUTE, 10 * MINUTE },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
                g_autofree char *body = answer_with_jwt(rows[i].claims, "");
                _cleanup_(http_head_clear) HttpHead head = head_of(200, rows[i].header);
                _cleanup_(token_answer_clear) TokenAnswer login =
                                judge("access_token", 200, rows[i].header, body, /* cookies= */ nullptr);
                _cleanup_(token_answer_clear) TokenAnswer oauth =
                                token_judge(&(HttpRequest){}, &head, body, strlen(body), NOW);

                g_test_message("%s", rows[i].claims);
                g_assert_cmpuint(login.lifetime, ==, rows[i].of_login);
                g_assert_cmpuint(oauth.lifetime, ==, rows[i].of_oauth);
        }
}

static void test_shorter_lifetime_counts(void) {
        _cleanup_(http_head_clear) HttpHead head = head_of(200, "");

        for (unsigned stated = 60; stated <= 600; stated *= 10) {
                g_autofree char *more = g_strdup_printf(",\"expires_in\":%u", stated);
                g_autofree char *body = answer_with_jwt("{\"iat\":100,\"exp\":400}", more);
                _cleanup_(token_answer_clear) TokenAnswer answer =
                                token_judge(&(HttpRequest){}, &head, body, strlen(body), NOW);

                g_assert_cmpuint(answer.lifetime, ==, MIN(stated, 300U) * SEC);
        }
}

static void assert_pauses(unsigned status, usec_t retry_after, bool is_login, const char *seconds) {
        const TokenAnswer answer = { .problem = &(Reason){ .status = status },
                .retry_after_usec = retry_after };
        g_autoptr(GString) text = g_string_new(nullptr);

        for (usec_t pause = 0, next; (next = token_pause_after(&answer, pause, is_login)) != pause;
                        pause = next)
                g_string_append_printf(text, "%s%u", pause > 0 ? " " : "", (unsigned) (next / SEC));
        g_assert_cmpstr(text->str, ==, seconds);
}

static void test_pause_of_a_failed_server(void) {
        assert_pauses(0, 0, /* is_login= */ false, "10 20 40");
        assert_pauses(401, 0, /* is_login= */ false, "10 20 40");
        assert_pauses(429, 0, /* is_login= */ false, "10 20 40 80 160 320 640 900");
        assert_pauses(429, SEC, /* is_login= */ false, "10 20 40");
        assert_pauses(503, 5 * MINUTE, /* is_login= */ false, "300");
        assert_pauses(429, USEC_PER_DAY, /* is_login= */ false, "900");
        assert_pauses(500, 0, /* is_login= */ true, "10 20 40");
        assert_pauses(429, 0, /* is_login= */ true, "900");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, nullptr);
        g_test_add_func("/probes/login-answers/answers", test_answers);
        g_test_add_func("/probes/login-answers/password-field-in-pieces", test_password_field_in_pieces);
        g_test_add_func("/probes/login-answers/same-page", test_same_page);
        g_test_add_func("/probes/login-answers/lifetime-of-a-jwt", test_lifetime_of_a_jwt);
        g_test_add_func("/probes/login-answers/shorter-lifetime-counts", test_shorter_lifetime_counts);
        g_test_add_func("/probes/login-answers/pause-of-a-failed-server", test_pause_of_a_failed_server);
        return g_test_run();
}
