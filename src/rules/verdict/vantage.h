/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Whether only some nodes reach the target of a check, measured by their votes. This changes no verdict. It
 * only leads to the advice to limit the nodes of the check.
 *
 * For example, alpha at home reaches 192.168.1.50, and the rented bravo has just joined. That is a tie,
 * which changes no state, but a second rented node would cause a false DOWN. */

#include "cluster/value.h"
#include "model/observation.h"
#include "model/reason.h"
#include "model/vantage.h"

/* What the earlier votes of one node have shown, with the present settings of the check. */
typedef struct PastVotes {
        bool has_reached; /* it has passed, or has only found the target too slow */
        bool has_private_address;
        bool has_public_address;
} PastVotes;
/* reason, address: as in Observation; may be NULL */
void past_votes_add(PastVotes *past, ObservationResult result, const Reason *reason, const char *address);

typedef struct Viewpoint {
        const char *node_name;
        PastVotes past; /* they include the vote */
        bool has_vote;  /* a fresh one; without it, the next two are unset */
        ObservationResult result;
        const Reason *reason; /* may be NULL */
} Viewpoint;

/* *ret_only_from: with VANTAGE_PRIVATE, the names of the nodes that reach the target, sorted and separated
 * by commas. Otherwise NULL. The caller frees it. */
Vantage vantage_judge(const Value *value, const Check *check, const Viewpoint *viewpoints, size_t n,
                char **ret_only_from);
