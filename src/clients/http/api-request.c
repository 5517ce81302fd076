/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "http/api-request.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "base/secret.h"
#include "base/text.h"
#include "wire/json-writer.h"

#define BEARER "Bearer "
#define UTF8_MARK "\xef\xbb\xbf"
#define TOKEN_MAX_BYTES 256
#define QUOTED_PARAMETER_MAX_BYTES 32 /* shorter than a token */
#define NO_TEXT "must be UTF-8, without NUL or a Unicode noncharacter."

void api_request_done(ApiRequest *request) {
        assert(request);

        g_free(request->name);
        (void) secret_free(request->token);
        (void) secret_free(request->text);
        *request = (ApiRequest){};
}

static bool fits_bus(const char *bytes, size_t size) {
        return g_utf8_validate_len(bytes, size, /* end= */ NULL) && !noncharacter_find(bytes, size);
}

/* NULL: the result would be no text. */
static char *decode(const char *encoded) {
        g_autofree char *text = g_uri_unescape_string(encoded, /* illegal_characters= */ NULL);

        return text && fits_bus(text, strlen(text)) ? TAKE_PTR(text) : NULL;
}

/* ---- the path ---- */

/* Returns the encoded name, "" if the route has none, or NULL for another path. "checks/" is no path of the
 * list, so that a script with an empty variable fails. */
static const char *match_path(const ApiRoute *route, const char *path) {
        const char *rest;

        if (!g_str_has_prefix(path, API_PREFIX) ||
                        !g_str_has_prefix(path + strlen(API_PREFIX), route->resource))
                return NULL;
        rest = path + strlen(API_PREFIX) + strlen(route->resource);
        if (!(route->flags & API_NAMED))
                return *rest ? NULL : rest;
        return rest[0] == '/' && rest[1] && !strchr(rest + 1, '/') ? rest + 1 : NULL;
}

/* NULL: see *reterr. */
static const ApiRoute *find_route(const ApiHead *head, ApiProblem *reterr) {
        const char *verb = g_str_equal(head->verb, "HEAD") ? "GET" : head->verb;
        g_autoptr(GString) allow = g_string_new(NULL);

        for (const ApiRoute *route = api_routes; route->verb; route++) {
                if (!match_path(route, head->path))
                        continue;
                if (g_str_equal(route->verb, verb))
                        return route;
                g_string_append_printf(allow, "%s%s", allow->len > 0 ? ", " : "",
                                g_str_equal(route->verb, "GET") ? "GET, HEAD" : route->verb);
        }
        if (allow->len == 0) {
                (void) api_problem_set(reterr, 404, API_CODE_NO_ROUTE,
                                "There is no such route. " API_DESCRIPTION_PATH " lists the routes.");
                return NULL;
        }
        (void) api_problem_set(reterr, 405, API_CODE_NO_ROUTE,
                        "This route takes another method. The header Allow lists the methods.");
        reterr->allow = g_strdup(allow->str);
        return NULL;
}

/* ---- the query ---- */

static int refuse_parameter(const char *name, const char *detail, ApiProblem *reterr) {
        const size_t n = strspn(name, G_CSET_a_2_z "_-");
        const bool may_quote = name[n] == '\0' && n <= QUOTED_PARAMETER_MAX_BYTES;

        return api_problem_set_outcome(reterr, TOKEN_INVALID, may_quote ? name : NULL, detail);
}

/* All values are strings, which the daemon converts to numbers. A list is separated by commas. */
static void add_value(GString *json, const Field *field, const char *value) {
        g_auto(GStrv) entries = nullptr;

        if (field->type != FIELD_STRV)
                return json_writer_add_text(json, field->name, value);

        entries = g_strsplit(value, ",", -1);
        json_writer_add_texts(json, field->name, entries);
}

/* pair: "NAME=VALUE", which is overwritten. seen: of Field. No value can have a space, so "+" stays, as in
 * "tags=shop+prod". */
static int append_parameter(GString *json, char *pair, GHashTable *seen, ApiProblem *reterr) {
        char *equals = strchr(pair, '=');
        g_autofree char *value = equals ? decode(equals + 1) : g_strdup("");
        const Field *field;

        if (equals)
                *equals = '\0';
        field = object_field(&token_filter_type, pair);
        if (!field)
                return refuse_parameter(
                                pair, "A list takes only the parameters tags, limit and after.", reterr);
        if (!g_hash_table_add(seen, (void *) field))
                return refuse_parameter(pair, "The parameter is repeated. Separate tags by commas.", reterr);
        if (!value)
                return refuse_parameter(pair, "The value " NO_TEXT, reterr);
        /* With an empty variable, a script would get the checks of all its tags. */
        if (field->type == FIELD_STRV && !*value)
                return refuse_parameter(
                                pair, "The parameter is empty. Name a tag, or leave it out.", reterr);

        add_value(json, field, value);
        return 0;
}

static int parse_filter(const char *query, char **ret, ApiProblem *reterr) {
        g_autoptr(GHashTable) seen = g_hash_table_new(g_direct_hash, g_direct_equal);
        g_auto(GStrv) pairs = g_strsplit(query, "&", -1);
        g_autoptr(GString) json = g_string_new(nullptr);

        json_writer_begin_object(json);
        for (char **pair = pairs; *pair; pair++) {
                const int r = **pair ? append_parameter(json, *pair, seen, reterr) : 0;

                if (r < 0)
                        return r;
        }
        json_writer_end_object(json);
        *ret = g_string_free(TAKE_PTR(json), /* free_segment= */ FALSE);
        return 0;
}

/* ---- the token and the body ---- */

/* RFC 6750 section 2.1. For any other header, the daemon says that the token is missing. */
static char *token_of(const char *authorization) {
        const char *token;

        if (!authorization || g_ascii_strncasecmp(authorization, BEARER, strlen(BEARER)) != 0)
                return g_strdup("");
        token = authorization + strlen(BEARER);
        token += strspn(token, " ");
        return g_strdup(strlen(token) <= TOKEN_MAX_BYTES && g_str_is_ascii(token) ? token : "");
}

static int take_body(const char *body, size_t size, char **ret, ApiProblem *reterr) {
        if (size > (size_t) API_BODY_MAX_BYTES)
                return api_problem_set_outcome(reterr, TOKEN_TOO_LARGE, /* field= */ NULL,
                                "The body is larger than 64 KiB.");
        if (!fits_bus(body, size))
                return api_problem_set_outcome(
                                reterr, TOKEN_INVALID, /* field= */ NULL, "The body " NO_TEXT);
        /* RFC 8259, section 8.1, lets a reader ignore it. */
        if (size >= strlen(UTF8_MARK) && memcmp(body, UTF8_MARK, strlen(UTF8_MARK)) == 0)
                *ret = g_strndup(body + strlen(UTF8_MARK), size - strlen(UTF8_MARK));
        else
                *ret = g_strndup(body, size);
        return 0;
}

static int take_text(const ApiRoute *route, const char *query, const char *body, size_t size, char **ret,
                ApiProblem *reterr) {
        g_autofree char *first_parameter = g_strndup(query, strcspn(query, "=&"));

        if (route->flags & API_LIST)
                return parse_filter(query, ret, reterr);
        if (*query)
                return refuse_parameter(first_parameter, "This route takes no parameters.", reterr);
        return take_body(body, route->request ? size : 0, ret, reterr);
}

int api_request_parse(
                const ApiHead *head, const char *body, size_t size, ApiRequest *ret, ApiProblem *reterr) {
        _cleanup_(api_request_done) ApiRequest request = {};
        int r;

        assert(head);
        assert(body);
        assert(ret);
        assert(reterr);

        request.route = find_route(head, reterr);
        if (!request.route)
                return -EINVAL;

        request.name = decode(match_path(request.route, head->path));
        if (!request.name)
                return api_problem_set_outcome(reterr, TOKEN_INVALID, "name", "The name " NO_TEXT);

        r = take_text(request.route, head->query, body, size, &request.text, reterr);
        if (r < 0)
                return r;

        request.token = token_of(head->authorization);
        *ret = request;
        request = (ApiRequest){};
        return 0;
}

char *api_request_arguments(const ApiRequest *request, usec_t deadline_usec, uint64_t call) {
        GString *json = g_string_new(NULL);

        assert(request);
        assert(request->route->method);

        json_writer_begin_object(json);
        json_writer_add_text(json, "method", request->route->method);
        json_writer_add_number(json, "deadline", deadline_usec);
        json_writer_add_number(json, "call", call);
        json_writer_add_text(json, "name", request->name);
        json_writer_add_text(json, "text", request->text);
        json_writer_add_text(json, "token", request->token);
        json_writer_end_object(json);
        return g_string_free(json, /* free_segment= */ FALSE);
}

char *api_cancel_arguments(uint64_t call) {
        GString *json = g_string_new(nullptr);

        json_writer_begin_object(json);
        json_writer_add_number(json, "call", call);
        json_writer_end_object(json);
        return g_string_free(json, /* free_segment= */ FALSE);
}
