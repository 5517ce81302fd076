/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The argument and the result of WaitForChecks(). verdict/check-wait.h has the rule. */

#include "model/check.h"
#include "model/info.h"

#define WAIT_DEFAULT_USEC (50 * USEC_PER_SEC) /* a proxy usually waits for a minute */
#define WAIT_MAX_USEC USEC_PER_HOUR

typedef struct WaitRequest {
        char **checks; /* IDs or names */
        char **tags;
        usec_t timeout; /* 0: WAIT_DEFAULT_USEC */
} WaitRequest;
DECLARE_OBJECT(WaitRequest, wait_request);

/* A check for which the wait has failed. */
typedef struct NotUp {
        char *id;
        char *name;
        CheckState state; /* "up" if only the probes before the call were good */
        char *detail;
} NotUp;
DECLARE_OBJECT(NotUp, not_up);
extern const char *const not_up_token_fields[]; /* those that the HTTP API shows; ends with NULL */
