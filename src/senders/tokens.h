/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The OAuth tokens of this node's mails, or of its probes. They stay only in memory. Callers with an equal
 * TokenClient share one token, and one request for it.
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

/* Borrowed. NULL: none is kept that is in the first half of its lifetime. */
const char *tokens_find(const Tokens *tokens, const TokenClient *client);
/* Also finds an older token, and then requests its successor without waiting. A token for 300 s is renewed
 * from 150 s on, and serves until 270 s if the token server fails. */
const char *tokens_find_and_renew(Tokens *tokens, const TokenClient *client);
/* The problem of a check's last request, while the token server is left alone after it; else NULL. Otherwise
 * each of a hundred checks would send the same wrong secret. Borrowed. */
const Reason *tokens_refusal(const Tokens *tokens, const TokenClient *client);
/* The problem of a check's last request, if the token server was unreachable or out of order; else NULL.
 * Then it also asks that server again, without waiting. Borrowed. */
const Reason *tokens_outage_and_retry(Tokens *tokens, const TokenClient *client);
/* A server has rejected the token. A newer one stays. */
void tokens_drop(Tokens *tokens, const TokenClient *client, const char *token);
/* Asks the token server, even if a token is kept. That one stays if the request fails. done is never called
 * from within. */
int tokens_fetch(Tokens *tokens, const TokenClient *client, token_done_t done, void *userdata,
                TokenWait **ret);
/* No call-back follows. The request continues, and its token is kept. Returns NULL. */
TokenWait *token_wait_cancel(TokenWait *wait);
