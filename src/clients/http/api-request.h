/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* From an HTTP request to the arguments of CallWithToken(). It parses no body, and judges no token. It
 * refuses only what has no route, or what D-Bus cannot carry. No error quotes the request, which may have a
 * token in the wrong place. */

#include <stddef.h>
#include <stdint.h>

#include "base/usec.h"
#include "http/api-problem.h"
#include "http/api-routes.h"

typedef struct ApiRequest {
        const ApiRoute *route;
        char *name;  /* of the path, decoded; "": none */
        char *token; /* "": none */
        char *text;  /* the body, or the query as JSON; "": none */
} ApiRequest;
void api_request_done(ApiRequest *request);

typedef struct ApiHead {
        const char *verb;
        const char *path;          /* percent-encoded */
        const char *query;         /* likewise; may be empty */
        const char *authorization; /* NULL: absent */
} ApiHead;

/* Returns -EINVAL with *reterr. A route without a request schema ignores the body, because Ansible sends
 * "null" with each request in its format "json". */
int api_request_parse(
                const ApiHead *head, const char *body, size_t size, ApiRequest *ret, ApiProblem *reterr);

/* As client_ask() takes them. Free them with secret_free(). */
char *api_request_arguments(const ApiRequest *request, usec_t deadline_usec, uint64_t call);
/* Those of CancelCall(). The caller frees them. */
[[nodiscard]] char *api_cancel_arguments(uint64_t call);
