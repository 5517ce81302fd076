/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "verdict/knowledge.h"

#include "base/limits.h"
#include "verdict/check-votes.h"

static usec_t ago(const KnowledgeNow *now, usec_t age) {
        return MAX(usec_sub(now->realtime, age), 1);
}

/* After a start, the node's knowledge ends with its history. */
Knowledge knowledge_of_cluster(const KnowledgeNow *now) {
        const Currency currency = consensus_currency(now->consensus, now->boottime);
        Knowledge known = { .doubt = currency.has_master ? DOUBT_LAGGING : DOUBT_NO_MASTER };
        const History *history;

        if (currency.since > 0)
                return (Knowledge){ .doubt = DOUBT_NONE };

        history = value_history(consensus_committed(now->consensus));
        known.stale_since = ago(now, currency.at > 0 ? now->boottime - currency.at : 0);
        if (currency.at == 0 && history && history->until > 0)
                known.stale_since = MIN(known.stale_since, history->until * USEC_PER_SEC);
        return known;
}

/* The view may come from a master that has other voters for a moment. */
static Ballot ballot_of(const CheckVotes *votes, const CheckView *view) {
        return (Ballot){ .n = view->total, .each_host = votes->ballot.each_host };
}

static bool is_confirmed(const CheckVotes *votes, const CheckView *view) {
        const uint64_t agreeing = view->state == CHECK_UP ? view->ok : view->not_ok;
        const Ballot ballot = ballot_of(votes, view);

        return view->live && view->state != CHECK_UNKNOWN && agreeing >= ballot_needs(&ballot, view->state);
}

static bool has_enough_votes(const CheckVotes *votes, const CheckView *view) {
        const Ballot ballot = ballot_of(votes, view);

        return ballot_can_decide(&ballot, view->ok, view->not_ok);
}

static usec_t time_current(const KnowledgeNow *now) {
        return usec_sub(now->boottime, consensus_currency(now->consensus, now->boottime).since);
}

/* The state is from before a start or an interruption, and no majority has confirmed it since. */
static bool is_from_before(const KnowledgeNow *now, const CheckVotes *votes, const Knowledge *known) {
        const usec_t current_for = time_current(now);
        const usec_t unconfirmed_for = votes->first_unprobed > 0 ? usec_sub(vote_instant(now->boottime, 0),
                                                                                   votes->first_unprobed)
                                                                 : 0;

        return known->since < ago(now, current_for) &&
               current_for <= usec_add(unconfirmed_for, HISTORY_BLIND_MIN_USEC);
}

/* Votes that do not confirm the state get the time that the rounds may take to change it. */
static bool is_overdue(const Verdict *verdict, const CheckVotes *votes, const CheckView *view) {
        const usec_t rounds = check_votes_time_for_rounds(verdict, votes, view->erratic);

        if (view->state == CHECK_UNKNOWN)
                return view->unprobed_for > MAX(rounds, verdict->timing.stale_min);
        return has_enough_votes(votes, view) && view->unprobed_for > rounds;
}

/* A stored blind record may be outdated, so fresh votes overrule it. */
static Doubt doubt_of_votes(const KnowledgeNow *now, const CheckVotes *votes, const Knowledge *known,
                const CheckView *view) {
        const bool has_votes = has_enough_votes(votes, view);

        if (is_confirmed(votes, view))
                return DOUBT_NONE;
        if (view->stale || is_overdue(now->verdict, votes, view))
                return has_votes ? DOUBT_NO_MAJORITY : DOUBT_FEW_VOTES;
        if (known->state == CHECK_UNKNOWN)
                return DOUBT_WAITING;
        if (value_find(now->verdict->value, RECORD_BLIND, votes->record->id) ||
                        is_from_before(now, votes, known))
                return has_votes ? DOUBT_NO_MAJORITY : DOUBT_FEW_VOTES;
        return DOUBT_NONE;
}

/* The time counts as it does for CANNOT PROBE, which begins before the last votes are too old. The votes
 * know nothing of the time before a start or an interruption, but the history does. */
static usec_t find_stale_since(const KnowledgeNow *now, const CheckVotes *votes, const CheckView *view) {
        const Blind *blind = value_object(now->verdict->value, RECORD_BLIND, votes->record->id);
        const usec_t since = ago(now, MAX(view->stale_for, view->unprobed_for));

        if (blind && blind->since > 0 && blind->since * USEC_PER_SEC < ago(now, time_current(now)))
                return MIN(since, blind->since * USEC_PER_SEC);
        return since;
}

static Knowledge knowledge_of(const KnowledgeNow *now, const CheckVotes *votes, const CheckView *view) {
        Knowledge known = votes->check->disabled ? (Knowledge){ .doubt = DOUBT_DISABLED }
                                                 : knowledge_of_cluster(now);

        known.state = view->state;
        known.since = votes->status ? ((const CheckStatus *) votes->status->object)->since : 0;
        if (known.doubt != DOUBT_NONE)
                return known;

        known.doubt = doubt_of_votes(now, votes, &known, view);
        if (doubt_is_stale(known.doubt))
                known.stale_since = find_stale_since(now, votes, view);
        if (known.doubt == DOUBT_NONE && view->live && !votes->ballot.each_host) {
                known.failing = view->not_ok;
                known.voters = view->total;
        }
        return known;
}

Knowledge knowledge_of_check(const KnowledgeNow *now, const char *check_id, CheckView **ret_view) {
        _cleanup_(check_view_freep) CheckView *view =
                        verdict_view(now->verdict, check_id, /* with_votes= */ false, now->boottime);
        Knowledge known = { .doubt = DOUBT_FEW_VOTES, .stale_since = ago(now, 0) };

        if (view) {
                known = knowledge_of(now, verdict_find(now->verdict, check_id), view);
                view->doubt = known.doubt;
                view->stale = doubt_is_stale(known.doubt);
                view->stale_for = view->stale ? usec_sub(now->realtime, known.stale_since) : 0;
        }
        if (ret_view)
                *ret_view = TAKE_PTR(view);
        return known;
}
