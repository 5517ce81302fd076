/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The OAuth tokens of this node's mails, or of its probes. They stay only in memory. Callers with an equal
 * TokenClient share one token, and one request for it. Mails know no pause, because deliveries have their
 * own.
 *
 * The secret is sent in the form, as in Microsoft's documents, because servers disagree on its encoding in
 * basic authentication. But some accept only the latter. So if the client of a check is rejected, the other
 * method is tried once, and the one that works comes first from then on. */

#include "senders/token-protocol.h"

typedef struct Tokens Tokens;
typedef struct TokenWait TokenWait;

/* answer: borrowed for the call. The wait has ended. */
typedef void (*token_done_t)(void *userdata, const TokenAnswer *answer);

Tokens *tokens_new(Network *network, usec_t limit_usec); /* network: borrowed; the limit is of one request */
Tokens *tokens_free(Tokens *tokens);                     /* after all waits have ended */

typedef struct Token {
        char *text;
        TokenTimes times;
        bool was_awaited; /* it was no renewal in the background */
        usec_t replaced;  /* when this token or an earlier one replaced a token in doubt; 0: never */
} Token;

/* The last request for the token of checks. A pause follows it, because otherwise each of a hundred checks
 * would send the same wrong secret. */
typedef struct TokenFailure {
        Reason *problem;
        bool is_outage;  /* the token server was unreachable or out of order */
        bool is_refusal; /* see token_answer_is_refusal() */
        usec_t pause, pause_end;
} TokenFailure;

char *token_client_key(
                const TokenClient *client); /* equal for equal clients, and no secret; the caller frees */

/* Borrowed, like all results below. NULL: none is kept that is not yet due for renewal. */
const char *tokens_find(const Tokens *tokens, const TokenClient *client);
/* Also finds a token that is due. Without waiting, it then requests the successor. Likewise, it repeats a
 * failed request after its pause, if the caller has a token or an outage to go on with. */
const Token *tokens_find_and_renew(Tokens *tokens, const TokenClient *client);
const TokenFailure *tokens_failure(const Tokens *tokens, const TokenClient *client); /* NULL: none */
usec_t tokens_replaced(const Tokens *tokens, const TokenClient *client);             /* Token.replaced */
void tokens_end_pause(Tokens *tokens, const char *client_key); /* of checks; forgets the failure */
/* A server has rejected the token. A newer one stays. */
void tokens_drop(Tokens *tokens, const TokenClient *client, const char *token);
/* Asks the token server, even if a token is kept. That one stays if the request fails. done is never called
 * from within. */
int tokens_fetch(Tokens *tokens, const TokenClient *client, token_done_t done, void *userdata,
                TokenWait **ret);
/* No call-back follows. The request continues, and its token is kept. Returns NULL. */
TokenWait *token_wait_cancel(TokenWait *wait);
