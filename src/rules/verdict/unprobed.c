/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "verdict/check-votes.h"

#include <errno.h>

#include "model/reason.h"
#include "model/vantage.h"

/* Which checks have no verdict, since when, and why.
 *
 * A check has a verdict while a majority of its voters has fresh votes for its committed state. Everything
 * else counts as none: abstentions, missing votes, a tie, no voters, and rounds that never decide.
 *
 * Only the master can know this. It pushes the duration with the views, so that the next master continues
 * to count. */

static bool has_verdict(const CheckVotes *votes, const Tally *tally) {
        CheckState state = check_votes_state(votes);

        return state != CHECK_UNKNOWN && tally_majority(tally) == state;
}

static bool needs_verdict(const CheckVotes *votes) {
        return !votes->check->disabled && !votes->awaits_beat;
}

/* A vote stays fresh for several intervals. If the majority has just become stale, the verdict has been
 * missing since the next vote was due. */
static usec_t find_start(const Verdict *verdict, const CheckVotes *votes, usec_t now_usec) {
        usec_t agreed_at = ballot_agreed_at(&votes->ballot, check_votes_state(votes));
        usec_t now = vote_instant(now_usec, 0);

        if (agreed_at < check_votes_fresh_after(verdict, votes, votes->changed_at))
                return now;
        return CLAMP(agreed_at + check_interval(votes->check), vote_instant(verdict->led_since, 0), now);
}

void unprobed_set(CheckVotes *votes, usec_t since) {
        votes->unprobed_since = since;
        votes->first_unprobed = MIN(votes->first_unprobed ?: since, since);
}

void unprobed_update(Verdict *verdict, CheckVotes *votes, const Tally *tally, usec_t now_usec) {
        if (!verdict->leading)
                return;

        if (has_verdict(votes, tally) || !needs_verdict(votes)) {
                verdict->n_probed_again += votes->unprobed_since > 0;
                unprobed_set(votes, 0);
        } else if (votes->unprobed_since == 0) {
                unprobed_set(votes, find_start(verdict, votes, now_usec));
                verdict->new_unprobed_since = MIN(verdict->new_unprobed_since, votes->unprobed_since);
        }
}

void unprobed_resume(Verdict *verdict, usec_t now_usec) {
        usec_t gap = usec_sub(now_usec, verdict->no_master_since);

        FOREACH (CheckVotes, votes, verdict->checks)
                if (votes->unprobed_since > 0)
                        votes->unprobed_since = MIN(votes->unprobed_since + gap, vote_instant(now_usec, 0));
}

usec_t unprobed_duration(const CheckVotes *votes, usec_t now_usec) {
        return votes->unprobed_since > 0 ? usec_sub(vote_instant(now_usec, 0), votes->unprobed_since) + 1
                                         : 0;
}

usec_t unprobed_time_to_decide(const Verdict *verdict, const CheckVotes *votes, usec_t now_usec) {
        Tally tally = ballot_tally(&votes->ballot, check_votes_fresh_after(verdict, votes, now_usec));

        if (tally_majority(&tally) == CHECK_UNKNOWN)
                return 0;
        return check_votes_time_for_rounds(verdict, votes, check_votes_is_erratic(verdict, votes, now_usec));
}

GArray *verdict_unprobed(const Verdict *verdict, usec_t now_usec) {
        GArray *list = g_array_new(FALSE, FALSE, sizeof(Unprobed));

        FOREACH (const CheckVotes, votes, verdict->checks)
                if (votes->unprobed_since > 0) {
                        const Unprobed unprobed = {
                                .check = votes->check,
                                .duration = unprobed_duration(votes, now_usec),
                                .to_decide = unprobed_time_to_decide(verdict, votes, now_usec),
                                .is_down = check_votes_state(votes) == CHECK_DOWN,
                        };

                        g_array_append_val(list, unprobed);
                }
        return list;
}

usec_t verdict_longest_unprobed(const Verdict *verdict, usec_t now_usec) {
        usec_t longest = 0;

        FOREACH (const CheckVotes, votes, verdict->checks)
                longest = MAX(longest, unprobed_duration(votes, now_usec));
        return longest;
}

usec_t verdict_led_since(const Verdict *verdict) {
        return verdict->led_since;
}

usec_t verdict_take_new_unprobed(Verdict *verdict) {
        usec_t since = verdict->new_unprobed_since;

        verdict->new_unprobed_since = USEC_INFINITY;
        return since == USEC_INFINITY ? since : usec_sub(since, VOTE_EPOCH_USEC);
}

uint64_t verdict_n_probed_again(const Verdict *verdict) {
        return verdict->n_probed_again;
}

bool verdict_is_unprobed(const Verdict *verdict, const char *check_id) {
        const CheckVotes *votes = verdict_find(verdict, check_id);

        return votes && votes->unprobed_since > 0;
}

bool verdict_is_confirmed(const Verdict *verdict, const char *check_id, usec_t since) {
        const CheckVotes *votes = verdict_find(verdict, check_id);

        if (!votes || votes->unprobed_since > 0)
                return false;
        return !needs_verdict(votes) || ballot_agreed_at(&votes->ballot, check_votes_state(votes)) >=
                                                        vote_instant(MAX(since, verdict->led_since), 0);
}

bool verdict_lacks_vote(const Verdict *verdict, const char *check_id, const char *node_id, usec_t now_usec) {
        const CheckVotes *votes = verdict_find(verdict, check_id);
        int slot = votes ? check_votes_slot(verdict, votes, node_id) : -ENOENT;

        return slot >= 0 && !ballot_is_fresh(&votes->ballot, (size_t) slot,
                                            check_votes_fresh_after(verdict, votes, now_usec));
}

static void add_missing_votes(
                const Verdict *verdict, const CheckVotes *votes, usec_t fresh_after, GPtrArray **reasons) {
        g_autoptr(GString) text = g_string_new(NULL);

        for (size_t i = 0; i < votes->ballot.n; i++)
                if (!ballot_is_fresh(&votes->ballot, i, fresh_after))
                        g_string_append_printf(text, "%s%s", text->len == 0 ? "no result from " : ", ",
                                        value_node_name(verdict->value,
                                                        check_votes_node(verdict, votes, i)));
        if (text->len == 0)
                return;
        g_string_append_printf(text, " arrives at the monitoring node %s",
                        value_node_name(verdict->value, verdict->node_id));
        (void) reasons_add(reasons, &(Reason){ .fault = FAULT_NODE, .text = text->str });
}

static const char *unreached_fact(const GPtrArray *reasons) {
        FOREACH (const Reason, reason, reasons)
                if (reason_is_refused_login(reason))
                        return "no " UNPASSED_RULE;
        return "no " UNREACHED_RULE;
}

GPtrArray *verdict_unprobed_reasons(const Verdict *verdict, const char *check_id, usec_t now_usec) {
        const CheckVotes *votes = verdict_find(verdict, check_id);
        usec_t fresh_after = check_votes_fresh_after(verdict, votes, now_usec);
        Tally tally = ballot_tally(&votes->ballot, fresh_after);
        const CheckState seen = tally_majority(&tally);
        g_autoptr(GPtrArray) of_votes = check_votes_reasons(verdict, votes, fresh_after);
        GPtrArray *reasons = NULL;

        add_missing_votes(verdict, votes, fresh_after, &reasons);
        if (seen != CHECK_UNKNOWN)
                reasons_add(&reasons, &(Reason){})->text =
                                g_strdup_printf("seen %s, but a second probe has not confirmed that",
                                                check_state_to_string(seen));
        else if (tally.down_needs_all && tally.not_ok > 0 && tally.ok == 0)
                (void) reasons_add(&reasons, &(Reason){ .text = (char *) unreached_fact(of_votes) });
        else if (tally.not_ok > 0)
                (void) reasons_add(&reasons, &(Reason){ .kind = REASON_NODES_DISAGREE,
                                                             .up = tally.ok,
                                                             .down = tally.not_ok });
        FOREACH (const Reason, reason, of_votes)
                (void) reasons_add(&reasons, reason);
        return reasons;
}
