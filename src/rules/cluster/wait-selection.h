/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which checks a wait is for. It gets all that its caller has asked for, or is refused: a wait for a part
 * would pass while the rest is broken. */

#include "cluster/change.h"
#include "model/wait.h"

typedef struct WaitRefusal {
        ChangeOutcome outcome;
        const char *field; /* of the request; static */
        char *text;        /* the caller frees it */
} WaitRefusal;

/* Of Check, borrowed from the value; at least one. token: of the caller, or NULL. Returns NULL if the wait
 * is refused. */
[[nodiscard]] GPtrArray *wait_select(
                const Value *value, const ApiToken *token, const WaitRequest *request, WaitRefusal *reterr);
