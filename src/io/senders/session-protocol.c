/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "senders/session-protocol.h"

#include <assert.h>
#include <string.h>

#include "base/limits.h"
#include "base/secret.h"
#include "base/text.h"
#include "senders/jwt.h"
#include "senders/page-scan.h"
#include "senders/webhook-answer.h"
#include "wire/json-path.h"

#define LOGIN_REFUSED "the login was refused"
#define NO_LOGIN_THERE "the URL takes no login"

/* ---- requests ---- */

static HttpRequest *request_new(const char *method, const char *url, const char *body) {
        HttpRequest *request = g_new0(HttpRequest, 1);

        request->method = g_strdup(method);
        request->url = g_strdup(url);
        request->body = g_strdup(body);
        request->headers = g_ptr_array_new_with_free_func(secret_free_item);
        request->secrets = g_ptr_array_new_with_free_func(secret_free_item);
        return request;
}

HttpRequest *session_request_new(const TokenClient *client) {
        HttpRequest *request = request_new("POST", client->url, client->secret ?: "");
        const bool is_json = *request->body == '{' || *request->body == '[';

        assert(client->is_login);

        g_ptr_array_add(request->headers, g_strconcat("Content-Type: application/",
                                                          is_json ? "json" : "x-www-form-urlencoded", NULL));
        if (text_is_set(client->token_path))
                g_ptr_array_add(request->headers, g_strdup("Accept: application/json"));
        for (const char *p = client->headers ?: ""; *(p += strspn(p, "\n")); p += strcspn(p, "\n"))
                g_ptr_array_add(request->headers, g_strndup(p, strcspn(p, "\n")));
        return request;
}

/* Returns whether the response is a valid redirect, of the kind that follows a form. */
static bool find_redirect(const char *url, const HttpHead *head, HttpUrl **ret_from, HttpUrl **ret_to) {
        const char *location = http_head_value(head, "location");

        return (head->status == 302 || head->status == 303) && location &&
               http_url_new(url, ret_from) >= 0 &&
               http_url_follow(*ret_from, location, ret_to, &(const char *){ NULL }) >= 0;
}

HttpRequest *session_redirect_new(const HttpRequest *login, const HttpHead *head) {
        _cleanup_(http_url_freep) HttpUrl *from = NULL, *to = NULL;
        g_autofree char *origin = NULL, *resource = NULL, *url = NULL;
        HttpRequest *request;

        if (!find_redirect(login->url, head, &from, &to) || !http_url_same_origin(from, to))
                return NULL;
        origin = http_url_origin(to);
        resource = http_url_resource(to);
        url = g_strconcat(origin, resource, NULL);
        request = request_new("GET", url, "");
        g_ptr_array_add(request->headers, g_strdup("Content-Type:")); /* libcurl would add one */
        for (unsigned i = 1; i < login->headers->len; i++)
                g_ptr_array_add(request->headers, g_strdup(login->headers->pdata[i]));
        return request;
}

/* ---- answers ---- */

static char *path_of(const HttpUrl *url) {
        char *resource = http_url_resource(url);

        resource[strcspn(resource, "?;")] = 0;
        return resource;
}

bool session_paths_equal(const HttpUrl *a, const HttpUrl *b) {
        g_autofree char *path = path_of(a), *other = path_of(b);

        return g_str_equal(path, other);
}

static bool shows_form_again(const SessionReply *reply, const PageScan *scan) {
        _cleanup_(http_url_freep) HttpUrl *from = NULL, *to = NULL;

        return scan->has_password_field ||
               (find_redirect(reply->url, reply->head, &from, &to) && session_paths_equal(from, to));
}

/* field: the setting that is probably wrong, or NULL */
static Reason *problem_of(unsigned status, const char *cause, const char *field) {
        g_autofree char *details =
                        g_strdup_printf(": status %u%s%s", status, cause ? ": " : "", cause ?: "");
        g_autofree char *hint = field ? g_strdelimit(g_strconcat("check --", field, NULL), "_", '-') : NULL;

        return reason_copy(&(Reason){
                        .kind = field ? REASON_TOKEN_REFUSED : REASON_NO_TOKEN,
                        .text = (char *) SESSION_PROBLEM,
                        .addition = details,
                        .hint = hint,
                        .status = status,
                        .field = (char *) field,
        });
}

/* The target is asked all the same, because the answer may be a proxy's outage page. */
static TokenAnswer without_session(const SessionReply *reply, const char *cause, const char *field) {
        return (TokenAnswer){
                .token = g_strdup(""),
                .lifetime = TOKEN_LIFETIME_DEFAULT_USEC,
                .is_refused = reply->head->status >= 400 || token_body_is_json(reply->body, reply->size),
                .problem = problem_of(reply->head->status, cause, field),
        };
}

/* A token that lasts for a day would hide a broken login for as long. */
static TokenAnswer judge_token(const SessionReply *reply, usec_t now_realtime_usec) {
        _cleanup_(secret_freep) char *value = json_find_string(reply->token_path, reply->body, reply->size);
        const char *token = value, *fault;
        usec_t lifetime;

        if (!text_is_set(value))
                return without_session(reply,
                                "the answer has no token at that path, or the password is wrong",
                                "login_token");
        if (g_ascii_strncasecmp(value, "Bearer ", strlen("Bearer ")) == 0 && value[strlen("Bearer ")])
                token += strlen("Bearer ");
        fault = token_text_fault(token);
        if (fault)
                return without_session(reply, fault, "login_token");
        lifetime = jwt_lifetime(token, reply->head, now_realtime_usec);
        return (TokenAnswer){ .token = g_strdup(token),
                .lifetime = MIN(lifetime, TOKEN_LIFETIME_DEFAULT_USEC) };
}

static TokenAnswer judge_cookies(const SessionReply *reply, bool is_refused) {
        if (!text_is_set(reply->cookies))
                return without_session(reply, is_refused ? LOGIN_REFUSED : "the answer sets no cookie",
                                "login_data");
        return (TokenAnswer){
                .token = g_strdup(reply->cookies),
                .lifetime = TOKEN_LIFETIME_DEFAULT_USEC,
                .has_cookies = true,
                .is_refused = is_refused,
                .problem = is_refused ? problem_of(reply->head->status, LOGIN_REFUSED, "login_data") : NULL,
        };
}

static TokenAnswer judge_reply(const SessionReply *reply, bool is_form_again, usec_t now_realtime_usec) {
        const unsigned status = reply->head->status;

        if (status / 100 == 2 && reply->token_path)
                return judge_token(reply, now_realtime_usec);
        if (!reply->token_path && (status / 100 == 2 || status == 302 || status == 303))
                return judge_cookies(reply, is_form_again);
        if (status == 408 || status == 425 || status == 429 || status >= 500)
                return (TokenAnswer){
                        .result = ATTEMPT_RETRY,
                        .retry_after_usec = reply->head->value ? webhook_wait(reply->head->value,
                                                                                 now_realtime_usec)
                                                               : 0,
                        .problem = problem_of(status, /* cause= */ NULL, /* field= */ NULL),
                };
        if (token_server_is_missing(status, reply->body, reply->size))
                return (TokenAnswer){ .result = ATTEMPT_RETRY,
                        .is_missing = true,
                        .problem = problem_of(status, NO_LOGIN_THERE, "login_url") };
        if (status < 400 || status == 404 || status == 405)
                return without_session(reply, NO_LOGIN_THERE, "login_url");
        return without_session(reply, LOGIN_REFUSED, "login_data");
}

TokenAnswer session_judge(const SessionReply *reply, usec_t now_realtime_usec) {
        assert(reply);
        assert(reply->head);

        PageScan scan = {};

        page_scan_feed(&scan, reply->body, reply->size);
        const bool is_form_again = shows_form_again(reply, &scan);
        TokenAnswer answer = judge_reply(reply, is_form_again, now_realtime_usec);

        if (is_form_again && answer.token && !*answer.token)
                answer.is_refused = true;
        answer.status = reply->head->status;
        answer.page = page_scan_digest(&scan, answer.status);
        answer.shows_form = scan.has_password_field;
        return answer;
}

/* The login has judged the password already. If a failure of the next page counted as an outage, the node
 * would send a wrong password again within seconds. That page may be the target's own, so its looks prove
 * nothing. */
void session_judge_redirect(TokenAnswer *login, const TokenAnswer *next) {
        login->status = next->status;
        if (!next->shows_form)
                return;
        (void) reason_free(login->problem);
        login->problem = problem_of(next->status, LOGIN_REFUSED, "login_data");
        login->is_refused = true;
}
