/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The response times of another node. Each node stores only its own, so it is asked whenever a client wants
 * them. A request is about one node, so a node that does not answer delays no other. */

#include "api/history.h"
#include "archive/archive.h"
#include "transport/transport.h"

/* Asks range->node, and answers the call as GetResponseTimes() does. */
void response_poll_ask(Archive *archive, const char *id_or_name, const ResponseRange *range, Call *call);
/* Answers METHOD_TIMES. */
void response_poll_call(Archive *archive, const char *params, TransportCall *call);
