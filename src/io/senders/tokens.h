/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Requests the OAuth tokens of this node's mails, or the tokens and sessions of its probes. Callers with an
 * equal TokenClient share one request. Those of mails stay here, and only in memory. Mails know no pause,
 * because deliveries have their own.
 *
 * The secret is sent in the form, as in Microsoft's documents, because servers disagree on its encoding in
 * basic authentication. But some accept only the latter. So if the client of a check is rejected, the other
 * method is tried once, and the one that works comes first from then on. */

#include "senders/token-protocol.h"
#include "verdict/failed-login.h"

typedef struct Tokens Tokens;
typedef struct TokenWait TokenWait;

/* answer: borrowed for the call. The wait has ended. */
typedef void (*token_done_t)(void *userdata, const TokenAnswer *answer);

Tokens *tokens_new(Network *network, usec_t limit_usec); /* network: borrowed; the limit is of one request */
Tokens *tokens_free(Tokens *tokens);                     /* after all waits have ended */

/* For checks. key: of token_client_key(). The keeper gets each token or session before its waits end, also
 * if there is no wait left. It must not call into this file. */
typedef void (*token_keeper_t)(void *userdata, const char *key, const TokenAnswer *answer);
void tokens_set_keeper(Tokens *tokens, token_keeper_t keeper, void *userdata);
const TokenFailure *tokens_failure(const Tokens *tokens, const char *key); /* borrowed; NULL: none */
/* When the request began that is connected and waits for its answer; 0: there is none. */
usec_t tokens_unanswered(const Tokens *tokens, const char *key);
void tokens_end_pause(Tokens *tokens, const char *key); /* forgets the failure */
/* Repeats a failed request if its pause has ended, without waiting for it. */
void tokens_retry(Tokens *tokens, const TokenClient *client);

/* For mails. Borrowed. NULL: none is kept that is not yet due for renewal. */
const char *tokens_find(const Tokens *tokens, const TokenClient *client);
/* A server has rejected the token. A newer one stays. */
void tokens_drop(Tokens *tokens, const TokenClient *client, const char *token);

/* Asks the token server, even if a token is kept. That one stays if the request fails. done is never called
 * from within. */
int tokens_fetch(Tokens *tokens, const TokenClient *client, token_done_t done, void *userdata,
                TokenWait **ret);
/* No call-back follows. The request continues, and its token is kept. Returns NULL. */
TokenWait *token_wait_cancel(TokenWait *wait);
