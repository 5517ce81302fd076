/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which nodes have earned a vote on a private target.
 *
 * For example, alpha at home reaches 192.168.1.50, and the rented bravo and charlie do not. They must not
 * outvote alpha. So a node earns its vote with its first probe that passes, or that goes to a public
 * address. A refusal or a 404 earns nothing, because it may come from another machine.
 *
 * Once a probe has passed at a private target, the master commits these nodes as the check's Reachers, and
 * check_voters() chooses only among them. The other nodes keep trying. A node that has passed there keeps
 * its vote, until the check gets another server, resolver or proxy, or is disabled. A check of each host
 * keeps its votes then too. A vote that was earned at a public address ends when the name leads that node to
 * a private one. verdict/earned.c is the master's part. */

#include "cluster/value.h"
#include "model/observation.h"

/* What the settings of a check say about its target. */
typedef enum TargetPlace {
        /* no vote has to be earned: most plug-ins, a job, an inverted check, or one with `nodes` */
        PLACE_EXEMPT,
        PLACE_PUBLIC,
        PLACE_PRIVATE,
        PLACE_BY_ADDRESS, /* a name, which may resolve to either */
        /* These two stand for each host: cluster/each-host.h. */
        PLACE_LOOPBACK,   /* private as well */
        PLACE_EVERY_HOST, /* such as a disk: a failure earns a vote, too */
} TargetPlace;

/* What probes have earned, as Voters.mask. All zero: nothing. */
typedef struct Earned {
        uint64_t nodes;
        uint64_t privately; /* of these: not only at a public address */
} Earned;

TargetPlace check_target_place(const Value *value, const Check *check);
bool place_is_private(TargetPlace place); /* whatever a lookup gives */
bool place_is_each_host(TargetPlace place);
/* place: of its check. Only the result, the address and the scope of the name are read. */
TargetPlace place_of_probe(TargetPlace place, const Observation *probe);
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
/* The members among these node IDs, as Voters.mask. ids may be NULL. */
uint64_t nodes_to_mask(const Value *value, char *const *ids);
char **nodes_from_mask(const Value *value, uint64_t mask); /* NULL if there are none; the caller frees */
/* Whether the node probes the check only in order to earn a vote. */
bool tries_for_vote(const Value *value, const Check *check, const char *node_id);
