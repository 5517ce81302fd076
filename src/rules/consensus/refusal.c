/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "consensus/refusal.h"

#include "base/majority.h"

/* What this node sees of the voters. */
typedef struct Census {
        size_t n_voters, n_live, n_counted;
        /* A live one that does not count, preferably for its disk. NULL: there is none. */
        const Peer *uncounted;
        PeerLife life; /* of that one */
} Census;

static Census take_census(const Consensus *c, usec_t now) {
        const Value *value = consensus_committed(c);
        Census census = { .n_voters = value_n_voters(value) };

        for (size_t i = 0; i < census.n_voters; i++) {
                PeerLife life;

                consensus_peer_life(c, now, value_voter(value, i), &life);
                if (!life.live)
                        continue;
                census.n_live++;
                if (life.problem == PEER_PROBLEM_NONE)
                        census.n_counted++;
                else if (census.life.problem != PEER_PROBLEM_DISK) {
                        census.uncounted = value_peer(value, value_voter(value, i));
                        census.life = life;
                }
        }
        return census;
}

/* " Node alpha does not count: its disk is full or failing, …", or "". */
static char *describe_uncounted(const Census *census) {
        g_autofree char *problem = NULL, *remedy = NULL;

        if (!census->uncounted)
                return g_strdup("");
        peer_problem_explain(census->life.problem, census->uncounted, census->life.hosts,
                        /* has_quorum= */ false, &problem, &remedy);
        return g_strdup_printf(" Node %s does not count: %s.", peer_name(census->uncounted), problem);
}

char *refusal_without_quorum(const Consensus *c, usec_t now, const char *consequence) {
        const Census census = take_census(c, now);
        const size_t needed = majority_of(census.n_voters);
        g_autofree char *uncounted = describe_uncounted(&census);

        if (census.n_live >= needed && census.n_counted < needed)
                return g_strdup_printf("No quorum.%s %s For the remedy, run \"quctl doctor\".", uncounted,
                                consequence);
        return g_strdup_printf("No quorum: not enough nodes can reach each other.%s %s If nodes are lost, "
                               "see \"man quptime-recovery\".",
                        uncounted, consequence);
}

char *refusal_without_confirmation(const Consensus *c, usec_t now) {
        const Census census = take_census(c, now);
        g_autofree char *uncounted = describe_uncounted(&census);

        return g_strdup_printf(
                        "The master did not confirm the change in time.%s The change may or may not have "
                        "been applied. It is safe to try again.",
                        uncounted);
}
