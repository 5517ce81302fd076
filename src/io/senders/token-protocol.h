/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The request and the answer of OAuth's client credentials grant (RFC 6749 sections 4.4 and 5). No I/O. */

#include <json-glib/json-glib.h>

#include "model/reason.h"
#include "net/http-head.h"
#include "senders/sender.h"
#include "wording/request.h"

/* The text of each reason without a token. Its addition has the details. */
#define TOKEN_PROBLEM "no OAuth token"
#define SESSION_PROBLEM "cannot log in" /* likewise, for a login and for each outage */
#define REASON_OF_TOKEN(whose_fault, details)                                                               \
        (&(Reason){ REASON_NO_TOKEN, (whose_fault), .text = TOKEN_PROBLEM, .addition = ": " details })

#define TOKEN_LIFETIME_MAX_USEC (30 * USEC_PER_DAY)
#define TOKEN_LIFETIME_DEFAULT_USEC (10 * USEC_PER_MINUTE) /* if the server names none */

/* The settings of an alert or a check that lead to a token. All are borrowed. */
typedef struct TokenClient {
        const char *url, *id, *scope;
        char *const *params;                  /* "name=value"; may be NULL */
        const char *secret;                   /* not the name of a credential */
        const char *ca, *proxy, *dns_servers; /* as in HttpPostOptions */
        const Alert *alert; /* of a mail: it shares no token, and an edit needs a new one */

        /* senders/session-protocol.h instead of OAuth */
        bool is_login;
        const char *token_path; /* empty: the cookies of the answer are the token */
        const char *headers;    /* further ones, each with a line break; they may be secret; may be NULL */
        const char *server;     /* as in HttpPostOptions */
        bool insecure;
} TokenClient;
/* Equal for equal clients, and no secret. The caller frees. */
char *token_client_key(const TokenClient *client);

/* CLOCK_BOOTTIME */
typedef struct TokenTimes {
        usec_t issued;
        usec_t renewal; /* from then on, a mail gets a new one */
        usec_t end;     /* of its use */
} TokenTimes;
/* Near the end of the lifetime, there is some time for a token server that fails, and a margin for clocks:
 *
 *   lifetime   renewal       end
 *   1 min      42 s          54 s
 *   1 h        54 min 30 s   59 min 30 s */
TokenTimes token_times(usec_t now_usec, usec_t lifetime);

typedef struct TokenAnswer {
        /* Printable ASCII of at most OAUTH_TOKEN_MAX_BYTES, or cookies. NULL: the request has failed.
         * Empty: a login has answered without a session, and `problem` says how. */
        char *token;
        usec_t lifetime;
        TokenTimes times; /* set by senders/tokens.h, like the next */
        usec_t request;   /* when it began */
        bool has_cookies;
        bool is_refused; /* a login has answered as it does for a wrong password, and `problem` says how */
        bool shows_form; /* the answer of a login has a password field */
        unsigned status; /* of that answer */
        uint32_t page;   /* its digest, as in senders/page-scan.h */

        /* without a token */
        AttemptResult result;
        usec_t retry_after_usec;
        Reason *problem;     /* without secrets */
        Reason *outage;      /* set by senders/tokens.h: the vote, if no user could have got a token */
        bool is_missing;     /* see token_server_is_missing() */
        bool rejects_client; /* perhaps only because of where the secret was */
} TokenAnswer;
void token_answer_clear(TokenAnswer *answer);
/* An early repeat could lock the client out, or prolong a rate limit. */
bool token_answer_is_refusal(const TokenAnswer *answer);
/* How long checks leave the token server alone after this failure. previous: that pause after the failure
 * before it, or 0. */
usec_t token_pause_after(const TokenAnswer *answer, usec_t previous, bool is_login);
/* During a deployment, a proxy answers 404, or 405 for its static maintenance page. Nothing has judged the
 * secret then. Only an API may refuse one with these, and it does so in JSON. */
bool token_server_is_missing(unsigned status, const char *body, size_t size);
bool token_body_is_json(const char *body, size_t size);
/* NULL if the text is no JSON object. The parser owns the result. */
JsonObject *token_parse_object(JsonParser *parser, const char *text, size_t size);
/* Why the token cannot be sent in a header, or NULL. */
const char *token_text_fault(const char *token);

/* The secret is in basic authentication, or else in the form (RFC 6749 section 2.3.1). */
HttpRequest *token_http_request_new(const TokenClient *client, bool uses_basic);
/* head->value is Retry-After. */
TokenAnswer token_judge(const HttpRequest *request, const HttpHead *head, const char *body, size_t size,
                usec_t now_realtime_usec);
