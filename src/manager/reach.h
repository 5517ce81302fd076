/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which mail servers and webhooks this node reaches. A node finds out by connecting as for a message, as far
 * as TLS, and sends nothing: no secret and no mail. Each node is asked by `quctl doctor` on any of them. */

#include "manager/manager.h"
#include "manager/messages.h"
#include "senders/sender.h"

typedef struct Reach Reach;
typedef struct TransportCall TransportCall;

/* lifecycle; senders: borrowed */
Reach *reach_new(Manager *manager, SenderContext *senders);
Reach *reach_free(Reach *reach);
DEFINE_CLEANUP(Reach, reach_free);

/* result: one Reached for each enabled alert that this node can send; borrowed for the call. Never called
 * from within, and not after reach_forget(). What was found less than DIAGNOSIS_KEPT_USEC ago is given
 * again. */
typedef void (*reach_done_t)(void *userdata, const ReachResult *result);
void reach_query(Reach *reach, reach_done_t done, void *userdata);
void reach_forget(Reach *reach, void *userdata);

/* another node asks */
void reach_call(Reach *reach, TransportCall *call);
