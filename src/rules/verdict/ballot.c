/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "verdict/ballot.h"

#include <assert.h>
#include <errno.h>

#include "base/limits.h"
#include "base/text.h"
#include "model/reason.h"

bool observation_contradicts(const Observation *observation, CheckState state) {
        return (observation->result == OBSERVATION_OK && state != CHECK_UP) ||
               (observation->result == OBSERVATION_FAILED && state != CHECK_DOWN);
}

static size_t failures_needed(const Tally *tally) {
        return tally->down_needs_all ? MAX(tally->n, 1) : majority_of(tally->n);
}

CheckState tally_majority(const Tally *tally) {
        if (tally->each_host && tally->not_ok > 0)
                return CHECK_DOWN;
        if (tally->each_host)
                return tally->ok > 0 && !tally->lacks_pass ? CHECK_UP : CHECK_UNKNOWN;
        if (tally->ok >= majority_of(tally->n))
                return CHECK_UP;
        if (tally->not_ok >= failures_needed(tally))
                return CHECK_DOWN;
        return CHECK_UNKNOWN;
}

bool tally_is_open(const Tally *tally, CheckState state) {
        size_t silent = tally->n - tally->ok - tally->not_ok - tally->abstained;
        size_t majority = majority_of(tally->n);

        if (tally->each_host) /* DOWN names all hosts that fail, and UP needs to know of none */
                return silent > 0;
        if (tally_majority(tally) != CHECK_UNKNOWN)
                return false;
        return (state != CHECK_UP && tally->ok + silent >= majority) ||
               (state != CHECK_DOWN && tally->not_ok + silent >= failures_needed(tally));
}

void tally_count(Tally *tally, const Observation *observation) {
        switch (observation->result) {
        case OBSERVATION_OK:
                tally->ok++;
                break;
        case OBSERVATION_FAILED:
                tally->not_ok++;
                break;
        case OBSERVATION_ABSTAINED:
                tally->abstained++;
                break;
        }
}

static void slot_clear(BallotSlot *slot) {
        (void) observation_free(slot->observation);
        (void) observation_free(slot->answer);
        *slot = (BallotSlot){ .voter = slot->voter };
}

void ballot_clear(Ballot *ballot) {
        assert(ballot);

        for (size_t i = 0; i < ballot->n; i++)
                slot_clear(&ballot->slots[i]);
}

void ballot_clear_stale(Ballot *ballot, usec_t fresh_after) {
        for (size_t i = 0; i < ballot->n; i++)
                if (!ballot_is_fresh(ballot, i, fresh_after))
                        slot_clear(&ballot->slots[i]);
}

void ballot_done(Ballot *ballot) {
        ballot_clear(ballot);
        g_free(ballot->slots);
        *ballot = (Ballot){};
}

static int find_slot(const Ballot *ballot, int voter) {
        for (size_t i = 0; i < ballot->n; i++)
                if (ballot->slots[i].voter == voter)
                        return (int) i;
        return -ENOENT;
}

bool ballot_has_voters(const Ballot *ballot, Voters voters) {
        for (size_t i = 0; i < ballot->n; i++)
                if (!voters_include(voters, ballot->slots[i].voter))
                        return false;
        return ballot->n == voters.n;
}

void ballot_set_voters(Ballot *ballot, Voters voters) {
        Ballot old = *ballot;

        ballot->slots = g_new0(BallotSlot, voters.n);
        ballot->n = 0;
        for (int voter = 0; ballot->n < voters.n; voter++) {
                int kept;

                if (!voters_include(voters, voter))
                        continue;
                kept = find_slot(&old, voter);
                ballot->slots[ballot->n++] = kept >= 0 ? old.slots[kept] : (BallotSlot){ .voter = voter };
                if (kept >= 0)
                        old.slots[kept] = (BallotSlot){ .voter = -ENOENT };
        }
        ballot_done(&old);
}

size_t ballot_needs(const Ballot *ballot, CheckState state) {
        if (!ballot->each_host)
                return majority_of(ballot->n);
        return state == CHECK_DOWN ? 1 : MAX(ballot->n, 1);
}

bool ballot_can_decide(const Ballot *ballot, size_t ok, size_t not_ok) {
        return ok + not_ok >= ballot_needs(ballot, CHECK_UP) || not_ok >= ballot_needs(ballot, CHECK_DOWN);
}

bool ballot_is_fresh(const Ballot *ballot, size_t i, usec_t fresh_after) {
        return ballot->slots[i].observation && ballot->slots[i].at >= fresh_after;
}

bool ballot_vote(Ballot *ballot, size_t i, Observation *observation, usec_t at, usec_t fresh_after) {
        BallotSlot *slot = &ballot->slots[i];
        bool differs;

        assert(i < ballot->n);
        assert(!slot->observation || at >= slot->at);

        if (!ballot_is_fresh(ballot, i, fresh_after) || slot->observation->result != OBSERVATION_FAILED)
                slot->failing_since = usec_sub(at, observation->total);
        differs = !ballot_is_fresh(ballot, i, fresh_after) ||
                  slot->observation->result != observation->result ||
                  !g_str_equal(slot->observation->detail ?: "", observation->detail ?: "");
        (void) observation_free(slot->observation);
        g_clear_pointer(&observation->check_id, g_free);
        g_clear_pointer(&observation->excerpt, g_free);
        if (observation->result == OBSERVATION_OK && !text_is_set(observation->detail))
                g_clear_pointer(&observation->detail, g_free);
        slot->observation = observation;
        slot->at = at;
        return differs;
}

void ballot_answer(Ballot *ballot, size_t i, const Observation *observation) {
        assert(i < ballot->n);

        if (!ballot->slots[i].answer)
                ballot->slots[i].answer = observation_copy(observation);
}

void ballot_clear_answers(Ballot *ballot) {
        for (size_t i = 0; i < ballot->n; i++)
                ballot->slots[i].answer = observation_free(ballot->slots[i].answer);
}

void ballot_refute(Ballot *ballot, CheckState state, usec_t fresh_after) {
        for (size_t i = 0; i < ballot->n; i++)
                ballot->slots[i].refuted = ballot_is_fresh(ballot, i, fresh_after) &&
                                           observation_contradicts(ballot->slots[i].observation, state);
}

static Tally tally_of(const Ballot *ballot) {
        return (Tally){
                .n = ballot->n, .down_needs_all = ballot->down_needs_all, .each_host = ballot->each_host
        };
}

/* observation: NULL if the voter is silent */
static void count_slot(Tally *tally, const Ballot *ballot, size_t i, const Observation *observation) {
        const bool passes = observation && observation->result == OBSERVATION_OK;

        if (observation)
                tally_count(tally, observation);
        if (ballot->each_host && !passes &&
                        voters_include((Voters){ .mask = ballot->must_pass }, ballot->slots[i].voter))
                tally->lacks_pass = true;
}

Tally ballot_tally(const Ballot *ballot, usec_t fresh_after) {
        Tally tally = tally_of(ballot);

        for (size_t i = 0; i < ballot->n; i++) {
                const bool is_fresh = ballot_is_fresh(ballot, i, fresh_after);

                count_slot(&tally, ballot, i, is_fresh ? ballot->slots[i].observation : NULL);
        }
        return tally;
}

Tally ballot_tally_answers(const Ballot *ballot) {
        Tally tally = tally_of(ballot);

        for (size_t i = 0; i < ballot->n; i++)
                count_slot(&tally, ballot, i, ballot->slots[i].answer);
        return tally;
}

size_t ballot_contradicting(
                const Ballot *ballot, CheckState state, usec_t fresh_after, size_t *ret_unrefuted) {
        size_t n = 0, n_unrefuted = 0;

        *ret_unrefuted = 0;
        if (ballot->each_host && state == CHECK_DOWN) { /* the other hosts pass all through the outage */
                const Tally tally = ballot_tally(ballot, fresh_after);

                if (tally_majority(&tally) != CHECK_UP)
                        return 0;
        }
        for (size_t i = 0; i < ballot->n; i++)
                if (ballot_is_fresh(ballot, i, fresh_after) &&
                                observation_contradicts(ballot->slots[i].observation, state)) {
                        n++;
                        n_unrefuted += !ballot->slots[i].refuted;
                }
        *ret_unrefuted = n_unrefuted;
        return n;
}

/* results: bits 1 << ObservationResult */
static usec_t majority_at(const Ballot *ballot, unsigned results, size_t majority) {
        usec_t latest[PEERS_MAX]; /* descending */
        size_t n = 0;

        for (size_t i = 0; i < ballot->n; i++) {
                const BallotSlot *slot = &ballot->slots[i];
                size_t j;

                if (!slot->observation || !(results & 1u << slot->observation->result))
                        continue;
                for (j = n++; j > 0 && latest[j - 1] < slot->at; j--)
                        latest[j] = latest[j - 1];
                latest[j] = slot->at;
        }
        return n >= majority ? latest[majority - 1] : 0;
}

usec_t ballot_majority_at(const Ballot *ballot) {
        const usec_t voted_at = majority_at(ballot, 1u << OBSERVATION_OK | 1u << OBSERVATION_FAILED,
                        ballot_needs(ballot, CHECK_UP));

        return ballot->each_host ? MAX(voted_at, ballot_agreed_at(ballot, CHECK_DOWN)) : voted_at;
}

usec_t ballot_agreed_at(const Ballot *ballot, CheckState state) {
        if (state == CHECK_UNKNOWN)
                return 0;
        return majority_at(ballot, 1u << (state == CHECK_UP ? OBSERVATION_OK : OBSERVATION_FAILED),
                        ballot_needs(ballot, state));
}

usec_t ballot_failing_since(const Ballot *ballot, usec_t fresh_after) {
        usec_t since = USEC_INFINITY;

        for (size_t i = 0; i < ballot->n; i++) {
                const BallotSlot *slot = &ballot->slots[i];

                if (ballot_is_fresh(ballot, i, fresh_after) &&
                                slot->observation->result == OBSERVATION_FAILED && !slot->refuted)
                        since = MIN(since, slot->failing_since);
        }
        return since;
}

static const char *find_excerpt(const Ballot *ballot, const char *detail) {
        for (size_t i = 0; i < ballot->n; i++) {
                const Observation *answer = ballot->slots[i].answer;

                if (answer && answer->result == OBSERVATION_FAILED && text_is_set(answer->excerpt) &&
                                g_strcmp0(answer->detail, detail) == 0)
                        return answer->excerpt;
        }
        return NULL;
}

GPtrArray *ballot_failing_answer(const Ballot *ballot, bool may_quote) {
        const Observation *best = NULL;
        GPtrArray *reasons;

        for (size_t i = 0; i < ballot->n; i++) {
                const Observation *answer = ballot->slots[i].answer;

                if (answer && answer->result == OBSERVATION_FAILED &&
                                (!best || reason_says_more(answer->reason, best->reason)))
                        best = answer;
        }
        if (!best)
                return NULL;
        reasons = reasons_new();
        g_ptr_array_add(reasons, observation_reason_with_excerpt(best,
                                                 may_quote ? find_excerpt(ballot, best->detail) : NULL));
        return reasons;
}

/* The first vote with a cause words it for all. */
static void add_reasons(
                const Ballot *ballot, ObservationResult result, usec_t fresh_after, GPtrArray **reasons) {
        const char *details[PEERS_MAX];
        Reason *groups[PEERS_MAX];
        size_t n_groups = 0;

        for (size_t i = 0; i < ballot->n; i++) {
                const Observation *vote = ballot->slots[i].observation;
                size_t j = 0;

                if (!ballot_is_fresh(ballot, i, fresh_after) || vote->result != result)
                        continue;
                while (j < n_groups && !votes_share_cause(details[j], groups[j], vote->detail, vote->reason))
                        j++;
                if (j == n_groups) {
                        details[n_groups] = vote->detail ?: "";
                        groups[n_groups++] = reasons_add(
                                        reasons, vote->reason ?: &(Reason){ .text = vote->detail });
                }
                groups[j]->abstains = result == OBSERVATION_ABSTAINED;
                groups[j]->votes++;
        }
}

GPtrArray *ballot_reasons(const Ballot *ballot, usec_t fresh_after) {
        GPtrArray *reasons = NULL;

        add_reasons(ballot, OBSERVATION_FAILED, fresh_after, &reasons);
        add_reasons(ballot, OBSERVATION_ABSTAINED, fresh_after, &reasons);
        return reasons;
}
