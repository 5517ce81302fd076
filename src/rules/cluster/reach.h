/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which nodes have earned a vote on a private target.
 *
 * For example, alpha at home reaches 192.168.1.50, and the rented bravo and charlie do not. They must not
 * outvote alpha. So a node earns its vote with its first probe that passes, or that goes to a public
 * address. A refusal or a 404 earns nothing, because it may come from another machine.
 *
 * Once a probe has passed at a private target, the master commits these nodes as the check's Reachers, and
 * check_voters() chooses only among them. The other nodes keep trying. No node loses its vote, until the
 * check gets another server, resolver or proxy, or is disabled. verdict/earned.c is the master's part. */

#include "cluster/value.h"
#include "model/observation.h"

/* What the settings of a check say about its target. */
typedef enum TargetPlace {
        /* no vote has to be earned: a plug-in, a job, an inverted check, or one with `nodes` */
        PLACE_EXEMPT,
        PLACE_PUBLIC,
        PLACE_PRIVATE,
        PLACE_BY_ADDRESS, /* a name, which may resolve to either */
} TargetPlace;

/* What probes have earned. All zero: nothing. */
typedef struct Earned {
        uint64_t nodes;  /* as Voters.mask */
        bool is_private; /* one of them has passed at a private target */
} Earned;

TargetPlace check_target_place(const Value *value, const Check *check);
/* place: of its check. Only the result, the address and the scope of the name are read. */
bool probe_earns_vote(TargetPlace place, const Observation *probe);
/* Clears the scope of the name if the address says the same, so that nearly no vote has to carry it. */
void probe_omit_plain_scope(Observation *probe);
/* rank: of the node, as for value_voter() */
void earned_add(Earned *earned, int rank, TargetPlace place, const Observation *probe);

/* Whether the earned votes stay after an edit: the check has the same server, and the same way to it. */
bool check_keeps_reach(const Check *before, const Check *after);

/* Below LEVEL_2_0, the master counts the votes of all nodes at every target. */
bool votes_are_earned(const Value *value);
/* NULL: the target is public, no node has reached it, or the check is exempt. */
const Reachers *check_reach(const Value *value, const Check *check);
/* Its members, as Voters.mask. */
uint64_t reach_mask(const Value *value, const Reachers *reach);
/* Whether the node probes the check only in order to earn a vote. */
bool tries_for_vote(const Value *value, const Check *check, const char *node_id);
