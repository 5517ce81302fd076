/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The reply to QueryChecks(). One walk over the checks makes the summary, the counts and the page. */

#include "bus/long-reply.h"
#include "bus/request.h"

extern const ReplyKind query_reply_kind;
/* Reads the argument, and returns the state for long_reply_start(). */
int query_begin(const Request *request, void **ret_state, sd_bus_error *reterr);
