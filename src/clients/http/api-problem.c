/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "http/api-problem.h"

#include <assert.h>
#include <errno.h>
#include <libsoup/soup.h>

#include "base/text.h"
#include "wire/json-writer.h"

static const unsigned statuses[] = {
        [TOKEN_DONE] = 200,
        [TOKEN_CREATED] = 201,
        [TOKEN_REMOVED] = 204,
        [TOKEN_BAD] = 401,
        [TOKEN_FORBIDDEN] = 403,
        [TOKEN_NOT_FOUND] = 404,
        [TOKEN_CONFLICT] = 409,
        [TOKEN_TOO_LARGE] = 413,
        [TOKEN_INVALID] = 422,
        [TOKEN_TOO_MANY] = 429,
        [TOKEN_NO_QUORUM] = 503,
        [TOKEN_UNKNOWN_OUTCOME] = 503,
        [TOKEN_NOT_UP] = 503,
        [TOKEN_UNAVAILABLE] = 503,
};
G_STATIC_ASSERT(G_N_ELEMENTS(statuses) == _TOKEN_OUTCOME_MAX);

unsigned api_status_of(TokenOutcome outcome) {
        assert(outcome < _TOKEN_OUTCOME_MAX);

        return statuses[outcome];
}

void api_problem_done(ApiProblem *problem) {
        assert(problem);

        g_free(problem->field);
        g_free(problem->detail);
        g_free(problem->members);
        g_free(problem->allow);
        *problem = (ApiProblem){};
}

int api_problem_set(ApiProblem *ret, unsigned status, const char *code, const char *detail) {
        assert(ret);
        assert(code);
        assert(detail);

        *ret = (ApiProblem){ .status = status, .code = code, .detail = g_strchomp(g_strdup(detail)) };
        return -EINVAL;
}

int api_problem_set_outcome(ApiProblem *ret, TokenOutcome outcome, const char *field, const char *detail) {
        const int r = api_problem_set(ret, api_status_of(outcome), token_outcome_to_string(outcome), detail);

        ret->field = text_is_set(field) ? g_strdup(field) : NULL;
        return r;
}

/* libsoup lacks the phrases of RFC 6585. */
static const char *title_of(unsigned status) {
        if (status == 429)
                return "Too Many Requests";
        return status == 431 ? "Request Header Fields Too Large" : soup_status_get_phrase(status);
}

char *api_problem_json(const ApiProblem *problem) {
        GString *json = g_string_new(nullptr);

        assert(problem);

        json_writer_begin_object(json);
        json_writer_add_text(json, "type", "about:blank");
        json_writer_add_text(json, "title", title_of(problem->status));
        json_writer_add_number(json, "status", problem->status);
        json_writer_add_text(json, "code", problem->code);
        json_writer_add_text(json, "detail", problem->detail);
        if (problem->field)
                json_writer_add_text(json, "field", problem->field);
        if (problem->members)
                json_writer_add_members(json, problem->members);
        json_writer_end_object(json);
        g_string_append_c(json, '\n');
        return g_string_free(json, /* free_segment= */ FALSE);
}
