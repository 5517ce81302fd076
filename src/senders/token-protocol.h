/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The request and the answer of OAuth's client credentials grant (RFC 6749 sections 4.4 and 5). No I/O. */

#include "net/http-head.h"
#include "senders/sender.h"
#include "wording/request.h"

#define TOKEN_PROBLEM "no OAuth token: "

typedef struct TokenAnswer {
        char *token;      /* printable ASCII of at most OAUTH_TOKEN_MAX_BYTES; NULL: the request failed */
        usec_t kept_usec; /* how long further mails may use it */

        /* without a token */
        AttemptResult result;
        usec_t retry_after_usec;
        char *problem; /* without secrets */
} TokenAnswer;
void token_answer_clear(TokenAnswer *answer);

/* The alert's credentials must be resolved. */
HttpRequest *token_request_new(const Alert *alert);
/* head->value is Retry-After. */
TokenAnswer token_judge(const HttpRequest *request, const HttpHead *head, const char *body, size_t size,
                usec_t now_realtime_usec);
