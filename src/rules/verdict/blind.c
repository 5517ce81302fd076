/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* From when on the history must not trust the state of a check that has no verdict. */

#include "verdict/check-votes.h"

/* An outage must not grow, and reach further levels, while too few nodes can see it. */
static bool is_unseen_outage(const Verdict *verdict, const CheckVotes *votes, usec_t now_usec) {
        const Tally tally = ballot_tally(&votes->ballot, check_votes_fresh_after(verdict, votes, now_usec));

        if (check_votes_state(votes) != CHECK_DOWN)
                return false;
        if (tally.each_host)
                return tally.not_ok == 0 && tally.lacks_pass;
        return tally.n - tally.abstained < majority_of(tally.n);
}

/* A vote_instant(). The state is trusted while the last majority of votes is fresh. If that majority is a
 * tie or contradicts the state, it is trusted as long as a missing one, or for the time that the rounds may
 * take. A master that has never had a majority for the state grants no such time. */
static usec_t blind_from(const Verdict *verdict, const CheckVotes *votes, usec_t now_usec) {
        usec_t fresh_for = MAX(verdict->timing.stale_intervals * check_interval(votes->check),
                        verdict->timing.stale_min);
        usec_t majority_at = ballot_majority_at(&votes->ballot);
        usec_t last = MAX(majority_at, votes->majority_at);
        usec_t rounds = unprobed_time_to_decide(verdict, votes, now_usec);
        usec_t patience = MAX(usec_sub(fresh_for, check_interval(votes->check)), rounds);

        if (votes->unprobed_since <= vote_instant(verdict->led_since, 0) &&
                        ballot_agreed_at(&votes->ballot, check_votes_state(votes)) == 0)
                return votes->unprobed_since;
        if (is_unseen_outage(verdict, votes, now_usec))
                return votes->unprobed_since;
        return CLAMP(last + fresh_for, votes->unprobed_since, votes->unprobed_since + patience);
}

/* After a start or an edit, its first probes may wait for those of other checks. That is no fault. */
static bool awaits_first_votes(const CheckVotes *votes) {
        const Tally tally = ballot_tally(&votes->ballot, /* fresh_after= */ 0);

        return votes->majority_at == 0 && tally.abstained == 0 &&
               !ballot_can_decide(&votes->ballot, tally.ok, tally.not_ok);
}

GArray *verdict_blind(const Verdict *verdict, usec_t now_usec, usec_t least, usec_t *ret_deadline) {
        GArray *list = g_array_new(FALSE, FALSE, sizeof(Unprobed));
        usec_t now = vote_instant(now_usec, 0);

        *ret_deadline = USEC_INFINITY;
        FOREACH (const CheckVotes, votes, verdict->checks) {
                usec_t from, due;

                if (votes->unprobed_since == 0 || check_votes_state(votes) == CHECK_UNKNOWN)
                        continue;
                from = blind_from(verdict, votes, now_usec);
                due = from + least + (awaits_first_votes(votes) ? verdict->probe_wait : 0);
                if (due <= now)
                        g_array_append_val(
                                        list, ((Unprobed){ .check = votes->check, .duration = now - from }));
                else
                        *ret_deadline = MIN(*ret_deadline, now_usec + (due - now));
        }
        return list;
}
