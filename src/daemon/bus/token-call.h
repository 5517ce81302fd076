/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* CallWithToken(): waits until this node has all confirmed changes, finds the token, counts the call against
 * its rate, and runs the method within. This node judges the right, in bus/access.c. The master judges the
 * scope of a change, in cluster/plan-token.c. Each refusal and error is a reply. The functions return a
 * negative errno only if no reply can be sent. */

#include "bus/call.h"

/* refreshed: must call token_call_continue(). */
int token_call(const Request *request, bus_refreshed_t *refreshed);
/* run: gets the request for the method within, while Connection.token_caller is set. */
int token_call_continue(const Request *request, usec_t began, bool is_current, request_handler_t *run);
