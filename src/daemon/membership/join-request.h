/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The side of the new node: it answers the member that adds it (joining.h). */

#include "membership/lifecycle.h"
#include "node/local.h"
#include "transport/joining.h"

/* The accepted requests, which wait for the end of the turn. */
typedef struct Adoptions Adoptions;

/* lifecycle: borrowed */
Adoptions *adoptions_new(LocalNode *local, const Lifecycle *lifecycle);
void adoptions_abort(Adoptions *adoptions); /* fails the pending requests */
Adoptions *adoptions_free(Adoptions *adoptions);

bool local_is_free(const LocalNode *local);
/* Only this is available without the cluster secret. */
void join_request_state(const LocalNode *local, JoinState *state);
void join_request_call(Adoptions *adoptions, const Joiner *joiner, const char *method, const char *params,
                TransportCall *call);
