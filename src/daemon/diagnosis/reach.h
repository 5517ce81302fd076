/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Tests which mail servers and webhooks this node can reach, for "quctl doctor". It connects up to the TLS
 * handshake, and sends neither a secret nor a notification. */

#include "node/local.h"
#include "node/messages.h"
#include "senders/sender.h"

typedef struct Reach Reach;
typedef struct TransportCall TransportCall;

/* lifecycle; senders: borrowed */
Reach *reach_new(LocalNode *local, SenderContext *senders);
void reach_abort(Reach *reach); /* fails the pending calls of peers; accepts NULL */
Reach *reach_free(Reach *reach);
DEFINE_CLEANUP(Reach, reach_free);

/* result is borrowed, with one Reached for each enabled alert that this node can send. It is cached for
 * REACH_KEPT_USEC. The callback runs from the loop, unless reach_forget() cancels it. */
typedef void (*reach_done_t)(void *userdata, const ReachResult *result);
void reach_query(Reach *reach, reach_done_t done, void *userdata);
void reach_forget(Reach *reach, void *userdata);

/* METHOD_REACH */
void reach_call(Reach *reach, TransportCall *call);
