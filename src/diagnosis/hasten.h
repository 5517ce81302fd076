/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The daemon's side of ProbeCheck(). Each voter runs its next scheduled probe now, and the usual rounds
 * decide. */

#include "node/local.h"

typedef struct Hastener Hastener;

Hastener *hastener_new(LocalNode *local);
Hastener *hastener_free(Hastener *hastener); /* fails the waiting calls */

void hastener_ask(Hastener *hastener, const char *id_or_name, Call *call);
void hasten_call(LocalNode *local, const char *params, TransportCall *call); /* METHOD_HASTEN */
