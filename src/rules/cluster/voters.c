/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/voters.h"

#include <errno.h>

#include "base/hash.h"
#include "base/limits.h"
#include "base/list.h"
#include "base/text.h"
#include "cluster/each-host.h"

G_STATIC_ASSERT(PEERS_MAX <= 64);

typedef struct Candidate {
        size_t rank;
        Standing standing;
        uint64_t score;
} Candidate;

static uint64_t bit(size_t i) {
        return UINT64_C(1) << i;
}

const Probers *value_probers(const Value *value) {
        static const Probers all_active = {};

        return value_object(value, RECORD_PROBERS, "") ?: &all_active;
}

static Standing standing_in(const Probers *probers, const char *node_id) {
        if (strv_has(probers->absent, node_id))
                return STANDING_ABSENT;
        return strv_has(probers->standby, node_id) ? STANDING_STANDBY : STANDING_ACTIVE;
}

Standing node_standing(const Value *value, const char *node_id) {
        return standing_in(value_probers(value), node_id);
}

/* 0: all */
static size_t cluster_probes(const Value *value) {
        const ClusterMeta *meta = value_meta(value);

        return meta ? probes_count(meta->probes) : 0;
}

/* 0: all. Each node has its own evidence about a node or a beat, and no probe leaves the host. */
static size_t wanted_probes(const Value *value, const Check *check) {
        if (check->type == CHECK_NODE || check->type == CHECK_BEAT || check_is_of_each_host(value, check))
                return 0;
        return text_is_set(check->probes) ? probes_count(check->probes) : cluster_probes(value);
}

Voters voters_of_mask(uint64_t mask) {
        return (Voters){ .mask = mask, .n = (size_t) __builtin_popcountll(mask) };
}

Voters voters_that_reach(const Value *value, const Check *check, Earned earned) {
        const Reachers *reach = check_reach(value, check);

        return voters_of_mask(earned.nodes | (reach ? nodes_to_mask(value, reach->nodes) : 0));
}

Voters voters_without_absent(const Value *value, Voters voters) {
        uint64_t present = voters.mask;

        for (char *const *absent = value_probers(value)->absent; absent && *absent; absent++) {
                const int rank = value_voter_rank(value, *absent);

                if (voters_include(voters, rank))
                        present &= ~bit((size_t) rank);
        }
        return present != 0 ? voters_of_mask(present) : voters;
}

/* All nodes, unless the check names some. */
static Voters named_voters(const Value *value, const Check *check) {
        size_t n = MIN(value_n_voters(value), PEERS_MAX);
        Voters voters = {};

        for (size_t i = 0; i < n; i++) {
                if (check->nodes && !peer_is_among(value_peer(value, value_voter(value, i)), check->nodes))
                        continue;
                voters.mask |= bit(i);
                voters.n++;
        }
        return voters;
}

/* Absent nodes leave, or one dead node of two would hide each outage that the other one sees. But if bravo's
 * VPN is dead while alpha passes, a restart of alpha must not let bravo decide alone. */
static Voters private_voters(const Value *value, const Reachers *reach) {
        const Voters reached = voters_of_mask(nodes_to_mask(value, reach->nodes));
        const Voters present = voters_without_absent(value, reached);

        return (present.mask & nodes_to_mask(value, reach->contradicted)) != 0 ? reached : present;
}

static Voters eligible_voters(const Value *value, const Check *check) {
        const Reachers *reach = check_reach(value, check);

        if (!reach)
                return named_voters(value, check);
        return reach->each_host ? each_host_voters(value, reach) : private_voters(value, reach);
}

static bool is_better(const Candidate *a, const Candidate *b) {
        return a->standing != b->standing ? a->standing < b->standing : a->score > b->score;
}

/* Each node computes the voters by itself, and they must agree during an upgrade too. So neither the hash
 * nor this order may ever change. */
static Voters choose(const Value *value, const Check *check, Voters eligible, size_t wanted) {
        const Probers *probers = value_probers(value);
        const uint64_t check_hash = hash_text(check->id);
        Candidate best[PEERS_MAX + 1]; /* descending; the one after the wanted ones drops out */
        Voters chosen = {};

        for (size_t i = 0; i < MIN(value_n_voters(value), PEERS_MAX); i++) {
                const char *node_id = value_voter(value, i);
                Candidate candidate = { .rank = i };
                size_t place = chosen.n;

                if (!voters_include(eligible, (int) i))
                        continue;
                candidate.standing = standing_in(probers, node_id);
                candidate.score = hash_mix(check_hash ^ hash_text(node_id));
                for (; place > 0 && is_better(&candidate, &best[place - 1]); place--)
                        best[place] = best[place - 1];
                best[place] = candidate;
                chosen.n = MIN(chosen.n + 1, wanted);
        }
        for (size_t i = 0; i < chosen.n; i++)
                chosen.mask |= bit(best[i].rank);
        return chosen;
}

/* Any node may be the only one that reaches the target, so `probes` has to wait. */
static bool awaits_reach(const Value *value, const Check *check) {
        return votes_are_earned(value) && !check_reach(value, check) &&
               place_is_private(check_target_place(value, check));
}

Voters check_voters(const Value *value, const Check *check) {
        Voters eligible = eligible_voters(value, check);
        size_t wanted = wanted_probes(value, check);

        if (wanted == 0 || wanted >= eligible.n || awaits_reach(value, check))
                return eligible;
        return choose(value, check, eligible, wanted);
}

Voters check_probers(const Value *value, const Check *check) {
        const Voters voters = check_voters(value, check);

        return voters.n == 0 && check_reach(value, check) ? named_voters(value, check) : voters;
}

bool voters_may_differ(const Value *before, const Value *after) {
        const RecordKinds kinds =
                        RECORD_BIT(RECORD_PEER) | RECORD_BIT(RECORD_PROBERS) | RECORD_BIT(RECORD_LEVEL);

        return value_differs(before, after, kinds) || cluster_probes(before) != cluster_probes(after);
}

static bool has_shared_reach(const Value *value) {
        size_t n;
        Record *const *records = value_slice(value, RECORD_REACH, &n);

        for (size_t i = 0; i < n; i++)
                if (voters_of_mask(nodes_to_mask(value, ((const Reachers *) records[i]->object)->nodes)).n >
                                1)
                        return true;
        return false;
}

bool voters_follow_standing(const Value *value) {
        size_t n;
        Record *const *checks = value_slice(value, RECORD_CHECK, &n);

        if (cluster_probes(value) > 0 || has_shared_reach(value))
                return true;
        for (size_t i = 0; i < n; i++)
                if (probes_count(((const Check *) checks[i]->object)->probes) > 0)
                        return true;
        return false;
}

bool voters_include(Voters voters, int i) {
        return i >= 0 && i < PEERS_MAX && (voters.mask & bit((size_t) i)) != 0;
}

int voters_rank(Voters voters, int i) {
        int rank = 0;

        if (!voters_include(voters, i))
                return -ENOENT;
        for (int before = 0; before < i; before++)
                rank += voters_include(voters, before);
        return rank;
}

bool votes_on_check(const Value *value, const Check *check, const char *node_id) {
        return voters_include(check_voters(value, check), value_voter_rank(value, node_id));
}
