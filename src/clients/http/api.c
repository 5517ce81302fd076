/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "http/api.h"

#include <assert.h>
#include <string.h>
#include <time.h>

#include "api/methods.h"
#include "base/limits.h"
#include "base/secret.h"
#include "base/text.h"
#include "http/api-request.h"
#include "http/openapi.h"

#define CONTENT_TYPE_JSON "application/json"
#define CHALLENGE "Bearer realm=\"quptime\"" /* RFC 6750, section 3 */
#define CHALLENGE_WRONG CHALLENGE ", error=\"invalid_token\""

/* A wait holds its call for minutes, and the other calls must never queue behind waits. The daemon admits
 * fewer than this, so a further one gets its refusal at once. */
#define WAIT_CALLS_MAX (WAITS_MAX - WAITS_RESERVED + 2)
static_assert(WAIT_CALLS_MAX < API_CALLS_MAX);
/* The daemon ends a wait by itself, and the pool ends each request first. So these only free the call. */
#define WAIT_TIMEOUT_SEC ((unsigned) (API_WAIT_MAX_USEC / USEC_PER_SEC) + REQUEST_PHASE_SEC)
#define CALL_TIMEOUT_SEC REQUEST_PHASE_SEC

struct HttpApi {
        ClientLoop *loop;
        GQueue queued;    /* of ApiCall, oldest first: the daemon has not been asked yet */
        GPtrArray *calls; /* of ApiCall: it has been asked */
        uint64_t last_number;
        GBytes *description; /* NULL until a client asks for it */
};

typedef struct ApiCall {
        HttpApi *api;
        ApiRequest request;
        GQueue caller; /* the Request; empty if it was dropped */
        uint64_t number;
        usec_t deadline_usec;
        bool is_wait; /* METHOD_TOKEN_WAITS */
        bool is_cancelled;
} ApiCall;

static void call_free(void *p) {
        ApiCall *call = p;
        Client *client = client_loop_client(call->api->loop);

        if (client)
                client_forget(client, call);
        api_request_done(&call->request);
        g_free(call);
}

/* ---- responses ---- */

/* text: consumed */
static void respond(Request *request, unsigned status, const char *content_type, char *text) {
        g_autoptr(GBytes) body = text ? g_bytes_new_take(text, strlen(text)) : NULL;

        request_respond(request, status, content_type, body);
}

static void refuse(Request *request, const ApiProblem *problem) {
        const bool has_token = request_header(request, "Authorization") != nullptr;

        if (problem->status == SOUP_STATUS_UNAUTHORIZED)
                request_set_header(request, "WWW-Authenticate", has_token ? CHALLENGE_WRONG : CHALLENGE);
        if (problem->allow)
                request_set_header(request, "Allow", problem->allow);
        respond(request, problem->status, CONTENT_TYPE_PROBLEM, api_problem_json(problem));
}

static void respond_unavailable(Request *request, TokenOutcome outcome, const char *detail) {
        _cleanup_(api_problem_done) ApiProblem problem = {};

        (void) api_problem_set_outcome(&problem, outcome, /* field= */ nullptr, detail);
        request_set_header(request, "Retry-After", "1");
        refuse(request, &problem);
}

static void pass_reply(Request *request, const TokenReply *reply) {
        _cleanup_(api_problem_done) ApiProblem problem = {};
        const unsigned status = api_status_of(reply->outcome);
        g_autofree char *seconds = g_strdup_printf("%" G_GUINT64_FORMAT, reply->retry_after);

        if (SOUP_STATUS_IS_SUCCESSFUL(status))
                return respond(request, status, CONTENT_TYPE_JSON,
                                text_is_set(reply->body) ? g_strconcat(reply->body, "\n", NULL) : NULL);

        (void) api_problem_set_outcome(&problem, reply->outcome, reply->field, reply->detail ?: "");
        problem.members = g_strdup(reply->body);
        if (reply->retry_after > 0)
                request_set_header(request, "Retry-After", seconds);
        refuse(request, &problem);
}

static void serve_description(HttpApi *api, Request *request) {
        if (!api->description) {
                char *text = openapi_describe();

                api->description = g_bytes_new_take(text, strlen(text));
        }
        request_respond(request, SOUP_STATUS_OK, CONTENT_TYPE_JSON, api->description);
}

static char *problem_of_pool(unsigned status, const char *text) {
        _cleanup_(api_problem_done) ApiProblem problem = {};
        const char *code = API_CODE_BAD_REQUEST;

        if (status == SOUP_STATUS_SERVICE_UNAVAILABLE) /* the daemon may have the call */
                code = token_outcome_to_string(TOKEN_UNKNOWN_OUTCOME);
        else if (status == SOUP_STATUS_REQUEST_ENTITY_TOO_LARGE)
                code = token_outcome_to_string(TOKEN_TOO_LARGE);
        (void) api_problem_set(&problem, status, code, text);
        return api_problem_json(&problem);
}

/* ---- calls ---- */

static bool has_room(const HttpApi *api, const ApiCall *call) {
        unsigned n_waits = 0;

        FOREACH (const ApiCall, other, api->calls)
                n_waits += other->is_wait;
        return api->calls->len < API_CALLS_MAX && (!call->is_wait || n_waits < WAIT_CALLS_MAX);
}

static void start_calls(HttpApi *api);

static void on_answer(void *userdata, const ClientError *error, const Answer *answer) {
        ApiCall *call = userdata;
        HttpApi *api = call->api;
        Request *request = g_queue_peek_head(&call->caller);

        if (request && !error && answer->reply)
                pass_reply(request, answer->reply);
        else if (request) /* The text of the error is for a user of this host. */
                respond_unavailable(request, TOKEN_UNKNOWN_OUTCOME,
                                "The daemon of this node did not answer. Try again, or try another node.");
        (void) g_ptr_array_remove_fast(api->calls, call);
        start_calls(api);
}

static void start_call(HttpApi *api, ApiCall *call) {
        _cleanup_(secret_freep) char *arguments =
                        api_request_arguments(&call->request, call->deadline_usec, call->number);
        const unsigned timeout_sec = call->is_wait ? WAIT_TIMEOUT_SEC : CALL_TIMEOUT_SEC;

        g_ptr_array_add(api->calls, call);
        if (call->is_wait)
                request_wait_long(g_queue_peek_head(&call->caller), &call->caller, timeout_sec);
        client_ask_once(client_loop_client(api->loop), BUS_METHOD_WITH_TOKEN, arguments,
                        timeout_sec * USEC_PER_SEC, on_answer, call);
        client_loop_wake(api->loop);
}

static void start_calls(HttpApi *api) {
        for (GList *link = api->queued.head, *next; link; link = next) {
                ApiCall *call = link->data;

                next = link->next;
                if (has_room(api, call)) {
                        g_queue_delete_link(&api->queued, link);
                        start_call(api, call);
                }
        }
}

/* The wait also ends at its timeout, so a failure needs no handling. */
static void on_cancelled(void *userdata, const ClientError *error, const Answer *answer) {
}

static void cancel(HttpApi *api, ApiCall *call) {
        g_autofree char *arguments = api_cancel_arguments(call->number);

        call->is_cancelled = true;
        client_ask(client_loop_client(api->loop), "CancelCall", arguments, on_cancelled,
                        /* userdata= */ NULL);
        client_loop_wake(api->loop);
}

/* A token has only a few waits, so those of a cancelled job must not stay. */
static void on_abandoned(void *userdata) {
        HttpApi *api = userdata;

        for (GList *link = api->queued.head, *next; link; link = next) {
                ApiCall *call = link->data;

                next = link->next;
                if (call->caller.length == 0) {
                        g_queue_delete_link(&api->queued, link);
                        call_free(call);
                }
        }
        FOREACH (ApiCall, call, api->calls)
                if (call->is_wait && call->caller.length == 0 && !call->is_cancelled)
                        cancel(api, call);
}

/* ---- requests ---- */

/* A client that got no answer tries another node, and continues its job. If this node's daemon was only
 * stalled, it must not make the change afterwards, such as opening a window that the job has closed. This
 * clock also runs while the host is suspended. */
static usec_t new_deadline(void) {
        struct timespec now;

        (void) clock_gettime(CLOCK_BOOTTIME, &now);
        return (usec_t) now.tv_sec * USEC_PER_SEC + (usec_t) now.tv_nsec / 1000 + API_DEADLINE_USEC;
}

/* parsed: consumed */
static void queue_call(HttpApi *api, Request *request, ApiRequest *parsed) {
        ApiCall *call = g_new(ApiCall, 1);

        *call = (ApiCall){
                .api = api,
                .request = *parsed,
                .number = ++api->last_number,
                .deadline_usec = new_deadline(),
                .is_wait = method_has_flag(parsed->route->method, METHOD_TOKEN_WAITS),
        };
        *parsed = (ApiRequest){};
        request_wait(request, &call->caller);
        g_queue_push_tail(&api->queued, call);
        start_calls(api);
}

static void on_begin(void *userdata, Request *request) {
        _cleanup_(api_problem_done) ApiProblem problem = {};

        request_set_header(request, "Cache-Control", "no-store");
        if (request_is_encrypted(request) || request_is_local(request))
                return;
        (void) api_problem_set(&problem, SOUP_STATUS_FORBIDDEN, API_CODE_UNENCRYPTED,
                        "Use https://. If this request had a token, replace that token.");
        refuse(request, &problem);
}

static void on_serve(void *userdata, Request *request) {
        HttpApi *api = userdata;
        _cleanup_(api_request_done) ApiRequest parsed = {};
        _cleanup_(api_problem_done) ApiProblem problem = {};
        const ApiHead head = {
                .verb = request_method(request),
                .path = request_path(request),
                .query = request_query(request),
                .authorization = request_header(request, "Authorization"),
        };
        size_t size;
        const char *body = request_body_start(request, &size);

        if (api_request_parse(&head, body, size, &parsed, &problem) < 0)
                return refuse(request, &problem);
        if (!parsed.route->method)
                return serve_description(api, request);

        client_loop_connect(api->loop);
        if (!client_loop_client(api->loop))
                return respond_unavailable(request, TOKEN_UNAVAILABLE,
                                "The daemon of this node is not running. Try again, or try another node.");
        queue_call(api, request, &parsed);
}

const RequestHandler http_api_handler = {
        .begin = on_begin,
        .serve = on_serve,
        .abandoned = on_abandoned,
        .problem = problem_of_pool,
        .body_start_bytes = (size_t) API_BODY_MAX_BYTES + 1, /* so that a longer body shows */
};

/* ---- lifecycle ---- */

HttpApi *http_api_new(ClientLoop *loop) {
        HttpApi *api = g_new0(HttpApi, 1);

        assert(loop);

        api->loop = loop;
        api->calls = g_ptr_array_new_with_free_func(call_free);
        return api;
}

HttpApi *http_api_free(HttpApi *api) {
        if (!api)
                return NULL;
        assert(api->queued.length == 0);

        g_ptr_array_unref(api->calls);
        g_clear_pointer(&api->description, g_bytes_unref);
        g_free(api);
        return NULL;
}
