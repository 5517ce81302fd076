/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The daemon's side of "quctl why". It merges the knowledge of all nodes that answer within
 * EXPLAIN_ASK_USEC. The master has the votes and rounds, and each node has its own vote. Delivery results
 * are broadcast, because the cluster state does not keep them. */

#include "core/core.h"
#include "manager/manager.h"

typedef struct TransportCall TransportCall;

void explain_sent(Manager *manager, const CoreEffect *effect); /* CORE_ATTEMPTED */
/* Records a delivery result, if the sender is the master. */
int explain_received(Manager *manager, const char *from, const char *params, char **reterr_text);
void explain_inquiry_free(void *inquiry); /* answers with the partial result */
/* METHOD_EXPLAIN */
void explain_call(Manager *manager, const char *params, TransportCall *call);
