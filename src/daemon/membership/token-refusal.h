/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Why a member cannot add a node by its token, and what to do. A form shows only the fact, beside its
 * field. */

#include "model/error-parts.h"
#include "node/interface.h"

typedef struct TokenRefusal {
        ErrorParts parts;
        char *text; /* the fact, and then the command */
} TokenRefusal;
void token_refusal_done(TokenRefusal *refusal);

/* Decodes the token of valid options. For invalid ones, it returns false and fills in the refusal. */
bool token_options_read(
                const InitOptions *options, const char *address, NodeToken *ret, TokenRefusal *reterr);
/* error: of join_session_start_with_token(). Returns false if the transport's own text fits. */
bool token_refusal_of_session(int error, const char *address, TokenRefusal *ret);
