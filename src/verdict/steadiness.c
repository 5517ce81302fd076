/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The master's half of the mark "unstable": what a majority of the track records says, and its words. */

#include <assert.h>

#include "base/limits.h"
#include "base/text.h"
#include "verdict/check-votes.h"

#define DISSENT_USEC (5 * USEC_PER_MINUTE) /* then a node that fails alone is named */

/* NULL: the voter is silent or abstains. */
static const Observation *vote_of(
                const Verdict *verdict, const CheckVotes *votes, size_t slot, usec_t now_usec) {
        const Observation *vote = votes->ballot.slots[slot].observation;

        if (!ballot_is_fresh(&votes->ballot, slot, check_votes_fresh_after(verdict, votes, now_usec)))
                return NULL;
        return vote->result == OBSERVATION_ABSTAINED ? NULL : vote;
}

/* vote may be NULL. */
static bool says_unstable(const Observation *vote) {
        return vote && vote->track && vote->track->is_unstable;
}

static Steadiness find_steadiness(const Verdict *verdict, const CheckVotes *votes, usec_t now_usec) {
        const size_t majority = majority_of(votes->ballot.n);
        size_t n_unstable = 0, n_calm = 0, n_steady = 0;
        bool doubts_uplink = false;

        for (size_t i = 0; i < votes->ballot.n; i++) {
                const Observation *vote = vote_of(verdict, votes, i, now_usec);

                if (says_unstable(vote)) {
                        n_unstable++;
                        doubts_uplink = vote->track->doubts_uplink && votes->ballot.n == 1;
                } else if (vote && vote->track) {
                        n_calm += vote->track->is_calm || vote->track->is_steady;
                        n_steady += vote->track->is_steady;
                }
        }
        if (n_unstable >= majority)
                return doubts_uplink ? STEADINESS_UPLINK : STEADINESS_UNSTABLE;
        if (n_steady >= majority)
                return STEADINESS_STEADY;
        return n_calm >= majority ? STEADINESS_CALM : STEADINESS_UNKNOWN;
}

bool check_votes_is_marked(const CheckVotes *votes) {
        return votes->status &&
               ((const CheckStatus *) votes->status->object)->instability != INSTABILITY_NONE;
}

bool steadiness_update(Verdict *verdict, CheckVotes *votes, usec_t now_usec) {
        const Steadiness before = votes->steadiness;
        bool matters;

        votes->steadiness = find_steadiness(verdict, votes, now_usec);
        matters = check_votes_is_marked(votes) || steadiness_is_bad(votes->steadiness);
        if (votes->steadiness == before || !matters)
                return false;
        verdict->n_steadiness_changes++;
        return true;
}

uint64_t verdict_n_steadiness_changes(const Verdict *verdict) {
        return verdict->n_steadiness_changes;
}

Steadiness verdict_steadiness(const Verdict *verdict, const char *check_id, usec_t now_usec) {
        const CheckVotes *votes = verdict_find(verdict, check_id);

        assert(verdict->leading);
        return votes ? find_steadiness(verdict, votes, now_usec) : STEADINESS_UNKNOWN;
}

GPtrArray *verdict_unsteady_checks(const Verdict *verdict) {
        GPtrArray *checks = g_ptr_array_new();

        FOREACH (const CheckVotes, votes, verdict->checks)
                if (check_votes_is_marked(votes) || steadiness_is_bad(votes->steadiness))
                        g_ptr_array_add(checks, (Check *) votes->check);
        return checks;
}

/* ---- words ---- */

static const char *name_of(const Verdict *verdict, const CheckVotes *votes, size_t slot) {
        return value_node_name(verdict->value, check_votes_node(verdict, votes, slot));
}

static void append_track(GString *text, const TrackRecord *track) {
        g_string_append_printf(text, "%" G_GUINT64_FORMAT " of the last %" G_GUINT64_FORMAT " probes failed",
                        track->failed, track->probes);
        if (text_is_set(track->reason))
                g_string_append_printf(text, ": %s", track->reason);
}

/* The texts come from other nodes. NULL: it is empty. */
static char *cleaned(const GString *text) {
        return text->len > 0 ? text_clean(text->str, DETAIL_MAX_BYTES) : NULL;
}

/* It gives the lowest figure, so that no single voter can make it look worse. */
char *steadiness_detail(const Verdict *verdict, const CheckVotes *votes, usec_t now_usec) {
        const Steadiness steadiness = find_steadiness(verdict, votes, now_usec);
        const TrackRecord *mildest = NULL;
        g_autoptr(GString) text = NULL;

        if (!steadiness_is_bad(steadiness))
                return NULL;
        for (size_t i = 0; i < votes->ballot.n; i++) {
                const Observation *vote = vote_of(verdict, votes, i, now_usec);

                if (says_unstable(vote) && (!mildest || vote->track->failed < mildest->failed))
                        mildest = vote->track;
        }
        assert(mildest);
        text = g_string_new(NULL);
        append_track(text, mildest);
        if (steadiness == STEADINESS_UPLINK)
                g_string_append_printf(text,
                                "; most hosts time out, so the connection of %s may be the cause",
                                name_of(verdict, votes, 0));
        return cleaned(text);
}

char *verdict_unstable_nodes(const Verdict *verdict, const char *check_id, usec_t now_usec) {
        const CheckVotes *votes = verdict_find(verdict, check_id);
        g_autoptr(GString) names = g_string_new(NULL);

        for (size_t i = 0; votes && i < votes->ballot.n; i++)
                if (says_unstable(vote_of(verdict, votes, i, now_usec)))
                        g_string_append_printf(names, "%s%s", names->len > 0 ? ", " : "",
                                        name_of(verdict, votes, i));
        return cleaned(names);
}

static bool has_failed_for_long(const BallotSlot *slot) {
        return slot->observation->result == OBSERVATION_FAILED &&
               usec_sub(slot->at, slot->failing_since) >= DISSENT_USEC;
}

char *steadiness_dissent(const Verdict *verdict, const CheckVotes *votes, usec_t now_usec) {
        g_autoptr(GString) text = NULL;

        if (check_votes_state(votes) != CHECK_UP || check_votes_is_marked(votes) ||
                        steadiness_is_bad(find_steadiness(verdict, votes, now_usec)))
                return NULL;
        for (size_t i = 0; i < votes->ballot.n; i++) {
                const Observation *vote = vote_of(verdict, votes, i, now_usec);
                const bool always_fails = vote && has_failed_for_long(&votes->ballot.slots[i]);

                if (!always_fails && !says_unstable(vote))
                        continue;
                text = text ? g_string_append(text, "; ") : g_string_new(NULL);
                g_string_append_printf(text, "%s: ", name_of(verdict, votes, i));
                if (always_fails)
                        g_string_append(text, text_is_set(vote->detail) ? vote->detail : "failed");
                else
                        append_track(text, vote->track);
        }
        return text ? cleaned(text) : NULL;
}
