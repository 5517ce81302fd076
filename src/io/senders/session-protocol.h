/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The request and the answer of a login to an application, which gives a bearer token or cookies. Both count
 * as a token in senders/tokens.h. No I/O.
 *
 * No reason quotes the answer, because it may repeat the password. */

#include "net/http-url.h"
#include "senders/token-protocol.h"

/* The secret of the client is the body. */
HttpRequest *session_request_new(const TokenClient *client);

typedef struct SessionReply {
        const char *url;        /* that was asked */
        const char *token_path; /* NULL: the cookies are the session */
        const HttpHead *head;   /* its value is Retry-After */
        const char *body;
        size_t size;
        const char *cookies; /* as in HttpPostOutcome */
} SessionReply;
TokenAnswer session_judge(const SessionReply *reply, usec_t now_realtime_usec);

/* Some applications set their cookie only on the page to which the login redirects. Returns the request for
 * that page, or NULL if the answer is no redirect within the origin of the login. */
HttpRequest *session_redirect_new(const HttpRequest *login, const HttpHead *head);
/* If that page has set no cookie either: adds to the answer of the login what the page has shown. */
void session_judge_redirect(TokenAnswer *login, const TokenAnswer *next);

bool session_paths_equal(const HttpUrl *a, const HttpUrl *b);
