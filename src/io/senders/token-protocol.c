/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "senders/token-protocol.h"

#include <string.h>

#include "base/limits.h"
#include "base/secret.h"
#include "base/text.h"
#include "senders/jwt.h"
#include "senders/redact.h"
#include "senders/webhook-answer.h"
#include "wire/codec.h"
#include "wording/texts.h"

#define DESCRIPTION_UNITS 300 /* Microsoft's advice follows a long first sentence */
#define MARGIN_MAX_USEC (30 * USEC_PER_SEC)
#define RESERVE_MAX_USEC (5 * USEC_PER_MINUTE)
#define PAUSE_MIN_USEC (10 * USEC_PER_SEC)
/* The checks are to be observed again two minutes after a repair. That takes two early repeats of 50 s: one
 * finds the pause ended and asks for the token, and the next one uses it. */
#define PAUSE_MAX_USEC (40 * USEC_PER_SEC)
#define PAUSE_ASKED_MAX_USEC (15 * USEC_PER_MINUTE) /* if the server has asked for one */

/* Only the last part can contain a line break or a tab. */
char *token_client_key(const TokenClient *client) {
        g_autofree char *params = client->params ? g_strjoinv("\t", (char **) client->params) : NULL;
        g_autofree char *secret = g_compute_checksum_for_string(G_CHECKSUM_SHA256, client->secret ?: "", -1);
        g_autofree char *headers =
                        g_compute_checksum_for_string(G_CHECKSUM_SHA256, client->headers ?: "", -1);
        _cleanup_(secret_freep) char *all = g_strjoin("\n", client->url, client->id ?: "",
                        client->scope ?: "", params ?: "", secret, client->token_path ?: "", headers,
                        client->server ?: "", client->insecure ? "insecure" : "", client->proxy ?: "",
                        client->dns_servers ?: "", client->ca ?: "", NULL);

        return g_compute_checksum_for_string(G_CHECKSUM_SHA256, all, -1);
}

TokenTimes token_times(usec_t now_usec, usec_t lifetime) {
        const usec_t end = now_usec + lifetime - MIN(lifetime / 10, MARGIN_MAX_USEC);

        return (TokenTimes){
                .issued = now_usec, .renewal = end - MIN(lifetime / 5, RESERVE_MAX_USEC), .end = end
        };
}

void token_answer_clear(TokenAnswer *answer) {
        (void) secret_free(answer->token);
        (void) reason_free(answer->problem);
        (void) reason_free(answer->outage);
        *answer = (TokenAnswer){};
}

bool token_answer_is_refusal(const TokenAnswer *answer) {
        return answer->result == ATTEMPT_NEEDS_EDIT || answer->retry_after_usec > 0;
}

usec_t token_pause_after(const TokenAnswer *answer, usec_t previous, bool is_login) {
        const bool is_open_ended = answer->problem->status == 429 && answer->retry_after_usec == 0;
        const usec_t asked = is_open_ended ? PAUSE_ASKED_MAX_USEC
                                           : MIN(answer->retry_after_usec, PAUSE_ASKED_MAX_USEC);
        const usec_t wanted = MAX(2 * previous, answer->retry_after_usec);

        if (is_login && is_open_ended) /* it may be the answer to too many wrong passwords */
                return PAUSE_ASKED_MAX_USEC;
        return CLAMP(wanted, PAUSE_MIN_USEC, MAX(asked, PAUSE_MAX_USEC));
}

/* ---- the request ---- */

static void append_parameter(GString *form, const char *name, const char *value) {
        if (!text_is_set(value))
                return;
        g_string_append_c(form, '&');
        g_string_append_uri_escaped(form, name, /* reserved_chars_allowed= */ NULL, /* allow_utf8= */ FALSE);
        g_string_append_c(form, '=');
        g_string_append_uri_escaped(
                        form, value, /* reserved_chars_allowed= */ NULL, /* allow_utf8= */ FALSE);
}

static void append_further_parameters(GString *form, char *const *params) {
        for (; params && *params; params++) {
                g_auto(GStrv) parts = g_strsplit(*params, "=", 2);

                if (parts[0])
                        append_parameter(form, parts[0], parts[1]);
        }
}

/* Unlike in other basic authentication, both parts are percent-encoded. */
static void add_basic_login(HttpRequest *request, const TokenClient *client) {
        g_autofree char *id = g_uri_escape_string(client->id ?: "", NULL, /* allow_utf8= */ FALSE);
        _cleanup_(secret_freep) char *secret =
                        g_uri_escape_string(client->secret ?: "", NULL, /* allow_utf8= */ FALSE);
        _cleanup_(secret_freep) char *pair = g_strconcat(id, ":", secret, NULL);
        char *encoded = g_base64_encode((const guchar *) pair, strlen(pair));

        g_ptr_array_add(request->headers, g_strconcat("Authorization: Basic ", encoded, NULL));
        g_ptr_array_add(request->secrets, encoded);
}

HttpRequest *token_http_request_new(const TokenClient *client, bool uses_basic) {
        HttpRequest *request = g_new0(HttpRequest, 1);
        GString *form = g_string_new("grant_type=client_credentials");

        append_parameter(form, "client_id", uses_basic ? NULL : client->id);
        append_parameter(form, "scope", client->scope);
        append_further_parameters(form, client->params);
        append_parameter(form, "client_secret", uses_basic ? NULL : client->secret);

        request->method = g_strdup("POST");
        request->url = g_strdup(client->url);
        request->body = g_string_free(form, /* free_segment= */ FALSE);
        request->headers = g_ptr_array_new_with_free_func(secret_free_item);
        g_ptr_array_add(request->headers, g_strdup("Content-Type: application/x-www-form-urlencoded"));
        g_ptr_array_add(request->headers, g_strdup("Accept: application/json"));
        request->secrets = redact_forms(client->secret ?: "");
        if (uses_basic)
                add_basic_login(request, client);
        return request;
}

/* ---- the answer ---- */

bool token_body_is_json(const char *body, size_t size) {
        size_t n_blanks = 0;

        while (n_blanks < size && g_ascii_isspace(body[n_blanks]))
                n_blanks++;
        return n_blanks < size && (body[n_blanks] == '{' || body[n_blanks] == '[');
}

bool token_server_is_missing(unsigned status, const char *body, size_t size) {
        return (status == 404 || status == 405) && !token_body_is_json(body, size);
}

JsonObject *token_parse_object(JsonParser *parser, const char *text, size_t size) {
        JsonNode *root;

        if (json_guard(text, size, NULL) < 0 ||
                        !json_parser_load_from_data(parser, text, (gssize) size, NULL))
                return NULL;
        root = json_parser_get_root(parser);
        return root && JSON_NODE_HOLDS_OBJECT(root) ? json_node_get_object(root) : NULL;
}

static const char *string_member(JsonObject *object, const char *name) {
        JsonNode *node = object ? json_object_get_member(object, name) : NULL;

        return node && JSON_NODE_HOLDS_VALUE(node) ? json_node_get_string(node) : NULL;
}

/* Microsoft's older endpoint writes the number as a string. USEC_INFINITY: the answer has none. */
static usec_t stated_lifetime(JsonObject *json) {
        JsonNode *node = json_object_get_member(json, "expires_in");
        const GType type = node ? json_node_get_value_type(node) : G_TYPE_INVALID;
        double usec;

        if (type == G_TYPE_STRING)
                usec = g_ascii_strtod(json_node_get_string(node), NULL) * (double) USEC_PER_SEC;
        else if (type == G_TYPE_INT64 || type == G_TYPE_DOUBLE)
                usec = json_node_get_double(node) * (double) USEC_PER_SEC;
        else
                return USEC_INFINITY;
        return usec > 0 ? (usec_t) MIN(usec, (double) TOKEN_LIFETIME_MAX_USEC) : 0;
}

static usec_t lifetime_of(JsonObject *json, const HttpHead *head, usec_t now_realtime_usec) {
        const usec_t own = jwt_lifetime(string_member(json, "access_token"), head, now_realtime_usec);
        const usec_t lifetime = MIN(stated_lifetime(json), own);

        return lifetime == USEC_INFINITY ? TOKEN_LIFETIME_DEFAULT_USEC : lifetime;
}

const char *token_text_fault(const char *token) {
        if (strlen(token) > OAUTH_TOKEN_MAX_BYTES)
                return "the token is longer than 16 KiB";
        for (const char *p = token; *p; p++)
                if (!g_ascii_isgraph(*p)) /* XOAUTH2 separates its parts with a control character */
                        return "the token contains invalid characters";
        return NULL;
}

/* Why a successful answer has no usable token, or NULL. The target judges its type: Apigee, for example,
 * calls a bearer token "BearerToken". */
static const char *token_fault(JsonObject *json) {
        const char *token = string_member(json, "access_token");

        if (!text_is_set(token))
                return "the answer contains no access_token";
        return token_text_fault(token);
}

/* Other parts of the body are never quoted, because they may contain a token. */
static char *refusal_text(const HttpRequest *request, JsonObject *json) {
        const char *error = string_member(json, "error"), *more = string_member(json, "error_description");
        const char *token = string_member(json, "access_token");
        g_autofree char *both = g_strjoin(error && more ? ": " : "", error ?: "", more ?: "", NULL);
        g_autofree char *line = g_strndup(both, strcspn(both, "\r\n"));
        g_autofree char *redacted = redact_echo(line, request->secrets);

        return *redacted && !token ? text_shorten(redacted, DESCRIPTION_UNITS) : NULL;
}

/* RFC 6749 section 5.1 asks for 200, but some servers answer with 201. */
static bool is_success(unsigned status) {
        return status >= 200 && status < 300;
}

static bool is_temporary(unsigned status, JsonObject *json) {
        return is_success(status) || status == 408 || status == 425 || status == 429 || status >= 500 ||
               g_strcmp0(string_member(json, "error"), "temporarily_unavailable") == 0;
}

/* Not every server says invalid_client, or sends JSON at all. */
static bool rejects_client(unsigned status, JsonObject *json) {
        return (status == 400 || status == 401 || status == 403) && !is_temporary(status, json) &&
               g_strcmp0(string_member(json, "error"), "invalid_scope") != 0;
}

static bool is_no_token_server(unsigned status, JsonObject *json) {
        if (is_success(status))
                return !text_is_set(string_member(json, "access_token"));
        return !is_temporary(status, json) && status != 400 && status != 401 && status != 403;
}

/* By the errors of RFC 6749 section 5.2. NULL: the answer points to no setting. */
static const char *field_at_fault(unsigned status, JsonObject *json) {
        const char *error = string_member(json, "error") ?: "";

        if (is_no_token_server(status, json))
                return "oauth_url";
        if (is_temporary(status, json))
                return NULL;
        if (g_str_equal(error, "invalid_scope"))
                return "oauth_scope";
        if (g_str_equal(error, "unauthorized_client"))
                return "oauth_client";
        return status != 400 || g_str_equal(error, "invalid_client") ? "oauth_secret" : NULL;
}

/* For an answer that explains nothing itself. */
static const char *shell_hint(unsigned status, JsonObject *json) {
        if (status == 401 || status == 403)
                return ": check --oauth-client and --oauth-secret";
        if (!is_no_token_server(status, json))
                return NULL;
        return is_success(status) ? "check --oauth-url" : ": check --oauth-url";
}

static Reason *problem_of(const HttpRequest *request, unsigned status, JsonObject *json) {
        g_autofree char *quote = refusal_text(request, json);
        const char *fault = is_success(status) && !quote ? token_fault(json) : NULL;
        g_autofree char *details =
                        g_strdup_printf(": status %u%s%s", status, fault ? ": " : "", fault ?: "");
        const char *field = field_at_fault(status, json);

        return reason_copy(&(Reason){
                        .kind = is_temporary(status, json) && !field ? REASON_NO_TOKEN
                                                                     : REASON_TOKEN_REFUSED,
                        .text = TOKEN_PROBLEM,
                        .addition = details,
                        .quote = quote,
                        .hint = quote ? NULL : (char *) shell_hint(status, json),
                        .status = status,
                        .field = (char *) field,
        });
}

TokenAnswer token_judge(const HttpRequest *request, const HttpHead *head, const char *body, size_t size,
                usec_t now_realtime_usec) {
        g_autoptr(JsonParser) parser = json_parser_new();
        JsonObject *json = token_parse_object(parser, body, size);
        TokenAnswer answer = { .result = ATTEMPT_NEEDS_EDIT };

        if (json && is_success(head->status) && !token_fault(json))
                return (TokenAnswer){ .token = g_strdup(string_member(json, "access_token")),
                        .lifetime = lifetime_of(json, head, now_realtime_usec) };

        if (is_temporary(head->status, json)) {
                answer.result = ATTEMPT_RETRY;
                answer.retry_after_usec = head->value ? webhook_wait(head->value, now_realtime_usec) : 0;
        }
        answer.is_missing = token_server_is_missing(head->status, body, size);
        answer.rejects_client = rejects_client(head->status, json);
        answer.problem = problem_of(request, head->status, json);
        return answer;
}
