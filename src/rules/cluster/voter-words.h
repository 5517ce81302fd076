/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Tells users who votes on a private target, and why the other nodes do not. The caller frees each result.
 * earned: what probes have earned besides the committed Reachers. */

#include "cluster/reach.h"

/* The sorted names of the nodes that have reached it. NULL: all have, none has, or it is not private. */
char **reached_only_from(const Value *value, const Check *check, Earned earned);
/* Whether the target is private, and only other nodes have reached it. */
bool node_is_outsider(const Value *value, const Check *check, Earned earned, const char *node_id);
/* Whether some nodes have no vote, and may not try for one: see cluster/secret-tries.h. */
bool check_fences_nodes(const Value *value, const Check *check, Earned earned);
/* "The target is private, so only alpha votes. bravo and charlie have not reached it." NULL: no node lacks
 * a vote for such a reason. */
char *voters_note(const Value *value, const Check *check, Earned earned);
