/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* When a failed delivery is retried, and by which node. The pauses are 5 s, 15 s, 30 s, 1 min, 2 min, 5 min,
 * 10 min, then 15 min. Up to 10 % of jitter spreads the load on a server that recovers. */

#include <stdbool.h>
#include <stdint.h>

#include "base/usec.h"

/* Chooses the node for the next attempt. Each node tries once, the master first, so that one blocked port or
 * wrong credential cannot stop a message. The result is borrowed. NULL: all have tried, or no node can send.
 *
 *   able          the nodes that can send, in order; need not include the master
 *   tried         the nodes that have already failed
 *   master_last   the master recently failed to reach the server */
const char *retry_node(char *const *able, const char *master, char *const *tried, bool master_last);

/* Appends the node to the list, or moves it to the end. Ignores NULL. */
void retry_note_node(char ***list, const char *node_id);

#define RETRY_SOONEST_USEC (5 * USEC_PER_SEC) /* the shortest pause of the plan */
#define RETRY_RARELY UINT64_MAX               /* the longest pause of the plan */

/* pauses: the number of this pause, from 1. retry_after_usec: the delay that the server requested (RFC 9110,
 * section 10.2.3), or 0. It is obeyed up to RETRY_AFTER_MAX_USEC. From the fourth pause on, it can only
 * lengthen the planned pause. */
usec_t retry_delay(uint64_t pauses, usec_t retry_after_usec, uint64_t seed);

/* The seed of one recipient's attempt: the same on every node. */
uint64_t retry_seed(const char *notice_id, const char *recipient, uint64_t attempts);

/* Whether each pause of the plan has passed once, which takes about 35 minutes. */
bool retry_is_late(uint64_t pauses);

/* Whether the notification expires, GIVE_UP_USEC after its creation. Wall clocks may be wrong. So it never
 * expires before retry_is_late(), and always after as many pauses as fit into GIVE_UP_USEC. */
bool retry_gives_up(usec_t created_usec, usec_t now_usec, uint64_t pauses);
