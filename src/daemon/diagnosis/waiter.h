/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The calls that wait for the core: for a current copy of the cluster state, or until checks are up. */

#include "node/local.h"

typedef struct Waiter Waiter;

Waiter *waiter_new(LocalNode *local);
Waiter *waiter_free(Waiter *waiter); /* fails the calls; the core must still exist */

/* The arguments are those of core_refresh() and core_wait(). */
void waiter_refresh(Waiter *waiter, usec_t patience, Call *call);
void waiter_wait(Waiter *waiter, const WaitRequest *request, const char *token_id, Call *call);

void waiter_answer(Waiter *waiter, CoreEffect *effect); /* CORE_REFRESHED or CORE_WAITED */
void waiter_drop_forgotten(Waiter *waiter);             /* after calls_forget(); accepts NULL */
