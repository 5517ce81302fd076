/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Who probes a check and votes on it. Everything that needs to know asks check_voters().
 *
 * Check.nodes says which nodes are eligible. At a private target they are those that have reached it
 * (cluster/reach.h), and are not absent. If `probes` asks for fewer, rendezvous hashing chooses among
 * them: each node gets a score from its ID and that of the check, and the highest scores win. So a node that
 * comes or goes changes only the checks that it wins. The choice follows from the committed value alone. */

#include "cluster/reach.h"
#include "cluster/value.h"

typedef struct Voters {
        uint64_t mask; /* bit i: value_voter(value, i) */
        size_t n;
} Voters;

/* A node is chosen only if the better standings have too few eligible nodes. Even absent nodes fill up the
 * voters, so the majority never shrinks. */
typedef enum Standing { STANDING_ACTIVE, STANDING_STANDBY, STANDING_ABSENT, _STANDING_MAX } Standing;

Voters voters_of_mask(uint64_t mask);
Voters check_voters(const Value *value, const Check *check);
/* The voters, or all nodes if each that has reached the private target is removed. They then try it. */
Voters check_probers(const Value *value, const Check *check);
/* The members that are in the check's Reachers, or in `earned`. */
Voters voters_that_reach(const Value *value, const Check *check, Earned earned);
/* If all of them are absent, all stay, so that no verdict is possible and their DOWN names the check. */
Voters voters_without_absent(const Value *value, Voters voters);
/* Whether a check that has the same records in both values may have other voters. Takes constant time. */
bool voters_may_differ(const Value *before, const Value *after);
/* Whether the voters of any check depend on the Standing of a node. May visit all checks. */
bool voters_follow_standing(const Value *value);
const Probers *value_probers(const Value *value); /* never NULL */
Standing node_standing(const Value *value, const char *node_id);

/* i: as for value_voter(), or negative for a node that is no voter of the cluster */
bool voters_include(Voters voters, int i);
/* The place of that node among these voters, or -ENOENT. */
int voters_rank(Voters voters, int i);
bool votes_on_check(const Value *value, const Check *check, const char *node_id);
