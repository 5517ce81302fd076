/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Validates a join offer and builds the first cluster state of the new node: the cluster ID and the members,
 * with this node not voting yet. The sender knows the cluster secret but may still be hostile. An offer that
 * would break the consensus or the next start is rejected before anything is written. */

#include "cluster/value.h"
#include "node/messages.h"

/* node_id and fingerprint are this node's. Returns -EBADMSG for an invalid offer. */
int adoption_value(const JoinOffer *offer, const char *node_id, const char *fingerprint, Value **ret,
                char **reterr_text);
