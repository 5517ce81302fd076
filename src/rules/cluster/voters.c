/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/voters.h"

#include <errno.h>

#include "base/hash.h"
#include "base/limits.h"
#include "base/list.h"
#include "base/text.h"

G_STATIC_ASSERT(PEERS_MAX <= 64);

typedef struct Candidate {
        size_t rank;
        Standing standing;
        uint64_t score;
} Candidate;

static uint64_t bit(size_t i) {
        return UINT64_C(1) << i;
}

static const Probers *value_probers(const Value *value) {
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
        if (check->type == CHECK_NODE || check->type == CHECK_BEAT)
                return 0;
        return text_is_set(check->probes) ? probes_count(check->probes) : cluster_probes(value);
}

static Voters eligible_voters(const Value *value, const Check *check) {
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

Voters check_voters(const Value *value, const Check *check) {
        Voters eligible = eligible_voters(value, check);
        size_t wanted = wanted_probes(value, check);

        return wanted > 0 && wanted < eligible.n ? choose(value, check, eligible, wanted) : eligible;
}

bool voters_may_differ(const Value *before, const Value *after) {
        return value_differs(before, after, RECORD_BIT(RECORD_PEER) | RECORD_BIT(RECORD_PROBERS)) ||
               cluster_probes(before) != cluster_probes(after);
}

bool voters_are_limited(const Value *value) {
        size_t n;
        Record *const *checks = value_slice(value, RECORD_CHECK, &n);

        if (cluster_probes(value) > 0)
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
