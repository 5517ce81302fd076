/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The variables that a template sees.
 *
 * All come from committed data, so they are the same on every node. .NodeID is the master that decided the
 * transition, and .When is its time. .OKCount and .NotOK are the deciding round's votes, and .Reports is
 * their sum. User information in the target's URL is replaced by "***". */

#include "model/notice.h"
#include "template/context.h"

typedef struct MessageContext MessageContext;

/* breaks_mentions: disable Discord mentions in all variables. The notification is borrowed. */
MessageContext *message_context_new(const Notice *notice, bool breaks_mentions);
MessageContext *message_context_free(MessageContext *context);
DEFINE_CLEANUP(MessageContext, message_context_free);

const TemplateContext *message_context_get(const MessageContext *context); /* borrowed */
