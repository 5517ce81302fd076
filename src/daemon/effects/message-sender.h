/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Sends notifications for the core, and reports the results to it. */

#include "core/core.h"
#include "effects/measurements.h"
#include "node/local.h"
#include "senders/sender.h"

typedef struct MessageSender MessageSender;

MessageSender *message_sender_new(LocalNode *local, SenderContext *senders, Measurements *measurements);
MessageSender *message_sender_free(MessageSender *sender);
DEFINE_CLEANUP(MessageSender, message_sender_free);

void message_sender_start(MessageSender *sender, const CoreEffect *effect); /* CORE_DELIVER */
void message_sender_cancel(MessageSender *sender, uint64_t number);         /* ignores unknown numbers */
