/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* "quptimed --reset" on a node that may still be a member. The other nodes may need its vote to remove it,
 * so the node runs once more, without a bus, until it has left. */

#include "api/paths.h"
#include "consensus/departure.h"

/* The caller must not hold the lock, and must have no threads. Returns 0 if the node may be reset, and sets
 * *ret_node_id if its files name one; the caller frees it. Otherwise the reason is on standard error. */
int stopped_member_leave(Departure *ret, char **ret_node_id);
