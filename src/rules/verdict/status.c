/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "verdict/check-votes.h"

#include <assert.h>

#include "base/limits.h"
#include "former/reasons.h"
#include "model/to-phrase.h"
#include <errno.h>

/* Reports on the verdict: views for `quctl status`, rounds for `quctl why`, and this node's observations for
 * a new master. */

static Observation *observation_aged(const CheckVotes *votes, const BallotSlot *slot, usec_t now_usec) {
        Observation *observation = observation_copy(slot->observation);

        observation->check_id = g_strdup(votes->record->id);
        observation->age = usec_sub(vote_instant(now_usec, 0), slot->at);
        return observation;
}

GPtrArray *verdict_some_own_observations(
                const Verdict *verdict, char **next_id, size_t max, usec_t now_usec) {
        GPtrArray *observations = g_ptr_array_new_with_free_func(observation_free_item);
        guint i;

        assert(verdict);

        (void) verdict_locate(verdict, *next_id, &i);
        for (; i < verdict->checks->len && observations->len < max; i++) {
                const CheckVotes *votes = g_ptr_array_index(verdict->checks, i);
                usec_t fresh_after = check_votes_fresh_after(verdict, votes, now_usec);
                int own = check_votes_slot(verdict, votes, verdict->node_id);

                if (own >= 0 && ballot_is_fresh(&votes->ballot, (size_t) own, fresh_after))
                        g_ptr_array_add(observations,
                                        observation_aged(votes, &votes->ballot.slots[own], now_usec));
        }
        g_clear_pointer(next_id, g_free);
        if (i < verdict->checks->len)
                *next_id = g_strdup(
                                ((const CheckVotes *) g_ptr_array_index(verdict->checks, i))->record->id);
        return observations;
}

GPtrArray *verdict_own_observations(const Verdict *verdict, usec_t now_usec) {
        g_autofree char *next_id = g_strdup("");

        return verdict_some_own_observations(verdict, &next_id, SIZE_MAX, now_usec);
}

/* ---- why ---- */

static void add_round(GPtrArray *rounds, const RoundPast *round, bool open, usec_t now_usec) {
        const Tally *tally = &round->tally;
        RoundView *view = round_view_new();

        view->number = round->number;
        view->open = open;
        view->age = usec_sub(now_usec, round->opened_at);
        view->ok = tally->ok;
        view->not_ok = tally->not_ok;
        view->abstained = tally->abstained;
        view->silent = tally->n - tally->ok - tally->not_ok - tally->abstained;
        view->said = g_strdup(round->said == CHECK_UNKNOWN ? "" : check_state_to_string(round->said));
        g_ptr_array_add(rounds, view);
}

static GPtrArray *rounds_of(const CheckVotes *votes, usec_t now_usec) {
        GPtrArray *rounds = object_list_new(&round_view_type);

        if (votes->phase == CHECK_PHASE_ROUND)
                add_round(rounds,
                                &(RoundPast){ .number = votes->round,
                                                .opened_at = votes->round_opened_at,
                                                .tally = ballot_tally_answers(&votes->ballot) },
                                /* open= */ true, now_usec);
        for (size_t i = 0; i < votes->n_past; i++)
                add_round(rounds, &votes->past[i], /* open= */ false, now_usec);
        return rounds;
}

void judgement_done(Judgement *judgement) {
        for (guint i = 0; judgement->rounds && i < judgement->rounds->len; i++)
                (void) round_view_free(g_ptr_array_index(judgement->rounds, i));
        g_clear_pointer(&judgement->rounds, g_ptr_array_unref);
        judgement->own = observation_free(judgement->own);
}

int verdict_judgement(const Verdict *verdict, const char *check_id, usec_t now_usec, Judgement *ret) {
        static const char *const phases[] = {
                [CHECK_PHASE_CALM] = "calm",
                [CHECK_PHASE_SUSPECT] = "suspect",
                [CHECK_PHASE_ROUND] = "round",
                [CHECK_PHASE_BETWEEN] = "between",
                [CHECK_PHASE_PROPOSED] = "proposed",
        };
        const CheckVotes *votes;
        int own;

        assert(verdict);
        assert(ret);

        votes = verdict_find(verdict, check_id);
        if (!votes)
                return -ENOENT;

        own = check_votes_slot(verdict, votes, verdict->node_id);
        *ret = (Judgement){
                .leading = verdict->leading,
                .phase = phases[votes->phase],
                .candidate = votes->n_agreed > 0 ? votes->candidate : CHECK_UNKNOWN,
                .agreed = votes->n_agreed,
                .needed = check_votes_rounds_needed(votes, check_votes_is_erratic(verdict, votes, now_usec)),
                .due_in = votes->due == USEC_INFINITY ? USEC_INFINITY : usec_sub(votes->due, now_usec),
                .fresh_for = vote_instant(now_usec, 0) - check_votes_fresh_after(verdict, votes, now_usec),
                .confirm_delay = verdict->timing.confirm_delay,
                .rounds = rounds_of(votes, now_usec),
                .earned = votes->earned,
                .down_needs_all = votes->ballot.down_needs_all,
        };
        if (own >= 0 && votes->ballot.slots[own].observation)
                ret->own = observation_aged(votes, &votes->ballot.slots[own], now_usec);
        return 0;
}

/* ---- views ---- */

static CheckView *view_new(const CheckVotes *votes) {
        CheckView *view = check_view_new();

        view->check_id = g_strdup(votes->record->id);
        view->state = check_votes_state(votes);
        view->total = votes->ballot.n;
        return view;
}

/* A check is stale once fewer than a majority of votes are fresh. A new master or a new check first gets one
 * freshness period to collect votes. */
static void fill_stale(const Verdict *verdict, const CheckVotes *votes, CheckView *view, usec_t now_usec) {
        usec_t fresh_after = check_votes_fresh_after(verdict, votes, now_usec);
        usec_t began = vote_instant(MAX(votes->known_since, verdict->led_since), 0);
        usec_t majority_at = ballot_majority_at(&votes->ballot);
        usec_t last = MAX(majority_at, MAX(votes->majority_at, began));

        view->stale = !ballot_can_decide(&votes->ballot, view->ok, view->not_ok) && last < fresh_after &&
                      !votes->awaits_beat;
        view->stale_for = view->stale ? fresh_after - last : 0;
}

static void fill_votes(const Verdict *verdict, const CheckVotes *votes, CheckView *view, usec_t now_usec) {
        view->votes = object_list_new(&vote_type);
        for (size_t i = 0; i < votes->ballot.n; i++) {
                const BallotSlot *slot = &votes->ballot.slots[i];
                Vote *vote;

                if (!slot->observation)
                        continue;
                vote = vote_new();
                vote->node_id = g_strdup(check_votes_node(verdict, votes, i));
                vote->observation = observation_aged(votes, slot, now_usec);
                g_ptr_array_add(view->votes, vote);
        }
}

static CheckView *view_from_votes(
                const Verdict *verdict, const CheckVotes *votes, bool with_votes, usec_t now_usec) {
        usec_t fresh_after = check_votes_fresh_after(verdict, votes, now_usec);
        Tally tally = ballot_tally(&votes->ballot, fresh_after);
        g_autoptr(GPtrArray) reasons = check_votes_reasons(verdict, votes, fresh_after);
        CheckView *view = view_new(votes);

        view->live = true;
        view->suspect = votes->phase != CHECK_PHASE_CALM;
        view->ok = tally.ok;
        view->not_ok = tally.not_ok;
        view->abstained = tally.abstained;
        view->erratic = check_votes_is_erratic(verdict, votes, now_usec);
        view->detail = reasons_to_phrase(reasons);
        view->reasons = reasons_fit(reasons, REASONS_MAX_BYTES);
        view->unstable_detail = steadiness_detail(verdict, votes, now_usec);
        view->dissent = steadiness_dissent(verdict, votes, now_usec);
        view->unprobed_for = unprobed_duration(votes, now_usec);
        fill_stale(verdict, votes, view, now_usec);
        if (with_votes)
                fill_votes(verdict, votes, view, now_usec);
        return view;
}

/* The state comes from the local commit, because the pushed view may be older or newer. */
static CheckView *view_from_push(const CheckVotes *votes, bool with_votes, usec_t now_usec) {
        CheckView *view = packed_view_unpack(votes->pushed, votes->record->id, with_votes);

        view->live = true;
        view->state = check_votes_state(votes);
        check_view_age(view, usec_sub(now_usec, votes->pushed_at));
        return view;
}

/* A failover is shorter than this, and should not make every state stale. */
#define VIEW_PATIENCE_USEC (5 * USEC_PER_SEC)

CheckView *verdict_view(const Verdict *verdict, const char *check_id, bool with_votes, usec_t now_usec) {
        const CheckVotes *votes;
        CheckView *view;

        assert(verdict);

        votes = verdict_find(verdict, check_id);
        if (!votes)
                return NULL;
        if (verdict->leading)
                return view_from_votes(verdict, votes, with_votes, now_usec);
        if (votes->pushed)
                return view_from_push(votes, with_votes, now_usec);

        view = view_new(votes);
        view->stale_for = usec_sub(now_usec, verdict->no_master_since);
        view->stale = view->state != CHECK_UNKNOWN && view->stale_for > VIEW_PATIENCE_USEC;
        if (!view->stale)
                view->stale_for = 0;
        if (with_votes)
                fill_votes(verdict, votes, view, now_usec);
        if (view->state == CHECK_DOWN) {
                const CheckStatus *status = votes->status->object;

                view->detail = g_strdup(status->detail);
                view->reasons = stored_reasons_get(&check_status_type, status);
        }
        return view;
}

static int compare_changed(gconstpointer a, gconstpointer b) {
        const CheckVotes *x = *(const CheckVotes *const *) a, *y = *(const CheckVotes *const *) b;

        return x->changed < y->changed ? -1 : x->changed > y->changed;
}

/* The single votes are most of a view. A follower shows them only if `why` has no answer of the master. */
static bool pushes_votes(const Verdict *verdict, const CheckVotes *votes, usec_t now_usec) {
        const Tally tally = ballot_tally(&votes->ballot, check_votes_fresh_after(verdict, votes, now_usec));

        return tally.ok < tally.n &&
               (size_t) verdict->checks->len * verdict->voters->len <= VIEWS_WITH_VOTES_MAX;
}

void verdict_find_stale_votes(Verdict *verdict, usec_t now_usec) {
        if (!verdict->leading)
                return;
        FOREACH (CheckVotes, votes, verdict->checks) {
                const Tally tally = ballot_tally(
                                &votes->ballot, check_votes_fresh_after(verdict, votes, now_usec));

                if (tally.ok + tally.not_ok + tally.abstained != votes->n_fresh)
                        check_votes_changed(verdict, votes, now_usec);
        }
}

uint64_t verdict_changed_views(
                Verdict *verdict, uint64_t since, size_t max, usec_t now_usec, GPtrArray *views) {
        g_autoptr(GPtrArray) changed = g_ptr_array_new();

        assert(verdict);
        assert(views);

        if (!verdict->leading)
                return since;

        FOREACH (CheckVotes, votes, verdict->checks)
                if (votes->changed > since)
                        g_ptr_array_add(changed, votes);

        /* Oldest change first, so that the next call can continue a truncated list. */
        g_ptr_array_sort(changed, compare_changed);
        for (guint i = 0; i < changed->len && i < max; i++) {
                const CheckVotes *votes = g_ptr_array_index(changed, i);

                g_ptr_array_add(views, view_from_votes(verdict, votes,
                                                       pushes_votes(verdict, votes, now_usec), now_usec));
                since = votes->changed;
        }
        return since;
}

static bool has_unknown_kind(const GPtrArray *reasons) {
        FOREACH (const Reason, reason, reasons)
                if (reason->newer_kind && !reason->text)
                        return true;
        return false;
}

void verdict_merge_view(Verdict *verdict, CheckView *view_consumed, usec_t now_usec) {
        _cleanup_(check_view_freep) CheckView *view = view_consumed;
        CheckVotes *votes;

        assert(verdict);
        assert(view);

        votes = verdict_find(verdict, view->check_id);
        if (!votes || verdict->leading)
                return;

        if (has_unknown_kind(view->reasons)) /* the master's sentence says more than this node could */
                reasons_clear(&view->reasons);
        former_reasons_read_summary(view->detail, votes->check->type, &view->reasons);
        (void) packed_view_free(votes->pushed);
        votes->pushed = packed_view_new(view);
        votes->pushed_at = now_usec;
        unprobed_set(votes, view->unprobed_for > 0 ? MAX(vote_instant(now_usec, view->unprobed_for), 1) : 0);
}

void verdict_forget_views(Verdict *verdict, usec_t now_usec) {
        assert(verdict);

        for (guint i = 0; i < verdict->checks->len; i++) {
                CheckVotes *votes = g_ptr_array_index(verdict->checks, i);

                if (votes->pushed)
                        verdict->no_master_since = now_usec;
                votes->pushed = packed_view_free(votes->pushed);
        }
}
