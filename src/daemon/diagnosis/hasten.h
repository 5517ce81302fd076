/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The daemon's side of ProbeCheck(). Each voter runs its next scheduled probe now, and the usual rounds
 * decide. */

#include "effects/prober.h"
#include "node/poll.h"

typedef struct Hastener Hastener;

Hastener *hastener_new(LocalNode *local, Prober *prober);
Hastener *hastener_free(Hastener *hastener); /* fails the waiting calls */

void hastener_ask(Hastener *hastener, const char *id_or_name, Call *call);
void hastener_call(Hastener *hastener, const char *params, TransportCall *call); /* METHOD_HASTEN */
