/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The OAuth tokens of this node's mails, or of its probes. They stay in memory, for half of their lifetime.
 * Callers with an equal TokenClient share one token, and one request for it. */

#include "senders/token-protocol.h"

typedef struct Tokens Tokens;
typedef struct TokenWait TokenWait;

/* answer: borrowed for the call. The wait has ended. */
typedef void (*token_done_t)(void *userdata, const TokenAnswer *answer);

Tokens *tokens_new(Network *network, usec_t limit_usec); /* network: borrowed; the limit is of one request */
Tokens *tokens_free(Tokens *tokens);                     /* after all waits have ended */

const char *tokens_find(const Tokens *tokens, const TokenClient *client); /* borrowed; NULL: none is kept */
/* A server has rejected the token. A newer one stays. */
void tokens_drop(Tokens *tokens, const TokenClient *client, const char *token);
/* Asks the token server, even if a token is kept. That one stays if the request fails. done is never called
 * from within. */
int tokens_fetch(Tokens *tokens, const TokenClient *client, token_done_t done, void *userdata,
                TokenWait **ret);
/* No call-back follows. The request continues, and its token is kept. Returns NULL. */
TokenWait *token_wait_cancel(TokenWait *wait);
