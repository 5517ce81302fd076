/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The variables that a template sees.
 *
 * All come from committed data, so they are the same on every node. .NodeID is the master that decided the
 * transition, and .When is its time. .OKCount and .NotOK are the deciding round's votes, and .Reports is
 * their sum. User information in the target's URL is replaced by "***". */

#include "model/notice.h"
#include "template/context.h"
#include "wording/markdown.h"

typedef struct MessageContext MessageContext;

/* The variables of one item of message->notice. Names, targets, details and notes become one line. Then
 * `escapes`, which may be NULL, is applied to them. The description is not defused. */
MessageContext *message_context_new(const Message *message, const NoticeItem *item, const Escapes *escapes);
MessageContext *message_context_free(MessageContext *context);
DEFINE_CLEANUP(MessageContext, message_context_free);

TemplateContext *message_context_get(const MessageContext *context); /* borrowed */
NoticeEvent message_context_event(const MessageContext *context);    /* of its item */
/* For a message about several checks: .Link becomes the list of the private view. */
void message_context_link_to_list(MessageContext *context, const Message *message);
/* Replaces .Check.Tags by a copy of these. */
void message_context_set_tags(MessageContext *context, char *const *tags);
/* Makes a value for a variable. The text lives as long as the context. */
TemplateString message_context_keep(MessageContext *context, char *text_consumed);
/* Likewise for a name that is no variable. The `escapes` of the context must still exist. */
TemplateString message_context_keep_name(MessageContext *context, const char *name);
TemplateString message_context_keep_detail(MessageContext *context, const char *detail); /* likewise */
TemplateString message_context_keep_lines(MessageContext *context, const char *text);    /* likewise */
