/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The daemon's side of "quctl why". It merges the knowledge of all nodes that answer within
 * EXPLAIN_ASK_USEC. The master has the votes and rounds, and each node has its own vote. Delivery results
 * are broadcast, because the cluster state does not keep them. */

#include "core/core.h"
#include "effects/hold-watch.h"
#include "node/local.h"

typedef struct TransportCall TransportCall;

void explain_sent(LocalNode *local, const CoreEffect *effect); /* CORE_ATTEMPTED */
/* Records a delivery result, if the sender is the master. */
int explain_received(LocalNode *local, const char *from, const char *params, char **reterr_text);
/* METHOD_EXPLAIN */
void explain_call(LocalNode *local, const char *params, TransportCall *call);

/* The requests of clients that wait for the other nodes. */
typedef struct Explainer Explainer;

Explainer *explainer_new(LocalNode *local, HoldWatch *hold_watch);
void explainer_ask(Explainer *explainer, const char *id_or_name, Call *call);
/* Answers all requests with what is known so far. Accepts NULL. */
void explainer_flush(Explainer *explainer);
Explainer *explainer_free(Explainer *explainer);
