/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "consensus/refusal.h"

#include "base/majority.h"

/* " Node alpha does not count: its disk is full or failing, …", or "". */
static char *describe_uncounted(const Census *census) {
        g_autofree char *problem = NULL, *remedy = NULL;

        if (!census->uncounted)
                return g_strdup("");
        peer_problem_explain(census->life.problem, census->uncounted, census->life.hosts,
                        /* has_quorum= */ false, &problem, &remedy);
        return g_strdup_printf(" Node %s does not count: %s.", peer_name(census->uncounted), problem);
}

char *refusal_without_quorum(Census census, const char *consequence) {
        const size_t needed = majority_of(census.n_voters);
        g_autofree char *uncounted = describe_uncounted(&census);

        if (census.n_live >= needed && census.n_counted < needed)
                return g_strdup_printf("No quorum.%s %s For the remedy, run \"quctl doctor\".", uncounted,
                                consequence);
        return g_strdup_printf("No quorum: not enough nodes can reach each other.%s %s If nodes are lost, "
                               "see \"man quptime-recovery\".",
                        uncounted, consequence);
}

char *refusal_without_confirmation(Census census) {
        g_autofree char *uncounted = describe_uncounted(&census);

        return g_strdup_printf(
                        "The master did not confirm the change in time.%s The change may or may not have "
                        "been applied. It is safe to try again.",
                        uncounted);
}
