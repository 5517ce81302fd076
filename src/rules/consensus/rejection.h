/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Why a member answers, but has no connection with this node. A refusal is no sign of life, and no silence
 * either. Only this node's own dial or the member's key gives a rejection, so an unauthenticated client
 * cannot cause one. */

#include "model/peer.h"

typedef enum Rejection {
        REJECTION_NONE,
        REJECTION_REMOVED,     /* it has barred this node's key */
        REJECTION_UNKNOWN_KEY, /* it does not know this node's key */
        REJECTION_DUPLICATE,   /* it is connected to another host with this node's key */
        REJECTION_CLUSTER,     /* it is in another cluster */
        REJECTION_WRONG_KEY,   /* another key answers at its address */
        REJECTION_TOO_OLD,     /* this node rejects it: value_level_of_nodes() */
        _REJECTION_MAX
} Rejection;

/* Refused connections that follow each other. Nodes redial every 2 s. Single refusals are normal: after a
 * restart, or while a node that has just returned learns the new members. Times are CLOCK_BOOTTIME. */
typedef struct RefusedDials {
        usec_t first, last;
} RefusedDials;

void refused_dials_add(RefusedDials *refused, usec_t now);
/* Whether they have been repeated for `span`, and have not stopped. */
bool refused_dials_persist(const RefusedDials *refused, usec_t now, usec_t span);

/* "node does not count: it has joined another cluster; replace it". The caller frees it. */
struct Reason *rejection_reason(Rejection rejection, bool has_quorum);
/* Like peer_problem_explain(). has_quorum: of this node. */
void rejection_explain(
                Rejection rejection, const Peer *peer, bool has_quorum, char **ret_text, char **ret_remedy);
