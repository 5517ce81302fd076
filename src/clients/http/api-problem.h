/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The errors of the HTTP API, as RFC 9457 has them. Their type is "about:blank", and the member "code" tells
 * apart those that share a status. */

#include "base/cleanup.h"
#include "model/api-token.h"

/* The codes that are no TokenOutcome, because the daemon never sees such a request. */
#define API_CODE_BAD_REQUEST "bad-request"
#define API_CODE_NO_ROUTE "no-route"
#define API_CODE_UNENCRYPTED "unencrypted"

typedef struct ApiProblem {
        unsigned status;
        const char *code; /* static */
        char *field;      /* NULL: none */
        char *detail;
        char *members; /* a JSON object whose members are added; NULL: none */
        char *allow;   /* for status 405: the header Allow */
} ApiProblem;
void api_problem_done(ApiProblem *problem);

/* These copy their texts, and return -EINVAL. field may be NULL. */
int api_problem_set(ApiProblem *ret, unsigned status, const char *code, const char *detail);
int api_problem_set_outcome(ApiProblem *ret, TokenOutcome outcome, const char *field, const char *detail);

char *api_problem_json(const ApiProblem *problem); /* the caller frees it */

unsigned api_status_of(TokenOutcome outcome); /* also of a success */
