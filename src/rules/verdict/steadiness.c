/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The master's half of the mark "unstable": what a majority of the track records says, and its words. */

#include <assert.h>
#include <stdlib.h>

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

/* Never NULL: it is empty if the voter says nothing. */
static const TrackRecord *track_of(
                const Verdict *verdict, const CheckVotes *votes, size_t slot, usec_t now_usec) {
        static const TrackRecord nothing = {};
        const Observation *vote = vote_of(verdict, votes, slot, now_usec);

        return vote && vote->track ? vote->track : &nothing;
}

static bool is_calm(const TrackRecord *track) {
        return track->is_calm || track->is_steady;
}

static bool is_failing(const TrackRecord *track) {
        return track->is_unstable || (track->has_failed && !is_calm(track));
}

static Steadiness find_steadiness(const Verdict *verdict, const CheckVotes *votes, usec_t now_usec) {
        const size_t to_fail = ballot_needs(&votes->ballot, CHECK_DOWN);
        const size_t to_pass = ballot_needs(&votes->ballot, CHECK_UP);
        size_t n_unstable = 0, n_failing = 0, n_calm = 0, n_steady = 0;

        for (size_t i = 0; i < votes->ballot.n; i++) {
                const TrackRecord *track = track_of(verdict, votes, i, now_usec);

                n_unstable += track->is_unstable;
                n_failing += is_failing(track);
                n_calm += is_calm(track);
                n_steady += track->is_steady;
        }
        if (n_unstable >= to_fail)
                return STEADINESS_UNSTABLE;
        if (n_failing >= to_fail)
                return STEADINESS_FAILING;
        if (n_steady >= to_pass)
                return STEADINESS_STEADY;
        return n_calm >= to_pass ? STEADINESS_CALM : STEADINESS_UNKNOWN;
}

bool check_votes_is_marked(const CheckVotes *votes) {
        return votes->status &&
               ((const CheckStatus *) votes->status->object)->instability != INSTABILITY_NONE;
}

bool check_votes_is_erratic(const Verdict *verdict, const CheckVotes *votes, usec_t now_usec) {
        size_t n = 0;

        if (votes->phase > CHECK_PHASE_SUSPECT)
                return votes->is_erratic;
        if (check_votes_state(votes) == CHECK_UNKNOWN || !check_can_be_unstable(votes->check))
                return false;
        for (size_t i = 0; i < votes->ballot.n; i++)
                n += track_of(verdict, votes, i, now_usec)->is_erratic;
        return check_votes_is_marked(votes) || n >= ballot_needs(&votes->ballot, CHECK_DOWN);
}

bool steadiness_update(Verdict *verdict, CheckVotes *votes, usec_t now_usec) {
        const Steadiness before = votes->steadiness;
        bool matters;

        votes->steadiness = find_steadiness(verdict, votes, now_usec);
        matters = check_votes_is_marked(votes) || votes->steadiness == STEADINESS_UNSTABLE;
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
                if (check_votes_is_marked(votes) || votes->steadiness == STEADINESS_UNSTABLE)
                        g_ptr_array_add(checks, (Check *) votes->check);
        return checks;
}

/* ---- times ---- */

static int compare_ages(const void *p, const void *q) {
        const usec_t a = *(const usec_t *) p, b = *(const usec_t *) q;

        return (a > b) - (a < b);
}

/* One voter with a poor path may have had failures for days, and may go on having them. So it must date
 * neither the start nor the last failure. The end comes only from calm voters, so each of them may date
 * it. */
FailureAges verdict_failure_ages(const Verdict *verdict, const char *check_id, usec_t now_usec) {
        const CheckVotes *votes = verdict_find(verdict, check_id);
        FailureAges ages = { .first = USEC_INFINITY, .last = USEC_INFINITY, .end = USEC_INFINITY };
        usec_t first[PEERS_MAX], last[PEERS_MAX];
        size_t n_first = 0, n_last = 0, majority;

        assert(votes && votes->ballot.n <= PEERS_MAX);

        for (size_t i = 0; i < votes->ballot.n; i++) {
                const TrackRecord *track = track_of(verdict, votes, i, now_usec);
                const usec_t age = usec_sub(vote_instant(now_usec, 0), votes->ballot.slots[i].at);
                const usec_t calm_for = usec_add(age, track->calm_for);

                if (track->is_unstable)
                        first[n_first++] = usec_add(age, track->drops_for);
                if (is_failing(track))
                        last[n_last++] = calm_for;
                else if (is_calm(track)) {
                        ages.end = track->has_failed ? MIN(ages.end, calm_for) : ages.end;
                        ages.clean = MAX(ages.clean, calm_for);
                }
        }

        majority = ballot_needs(&votes->ballot, CHECK_DOWN);
        qsort(first, n_first, sizeof *first, compare_ages);
        qsort(last, n_last, sizeof *last, compare_ages);
        if (n_first >= majority)
                ages.first = first[n_first - majority];
        if (n_last >= majority)
                ages.last = last[majority - 1];
        return ages;
}

/* ---- words ---- */

static const char *name_of(const Verdict *verdict, const CheckVotes *votes, size_t slot) {
        return value_node_name(verdict->value, check_votes_node(verdict, votes, slot));
}

static void append_track(GString *text, const TrackRecord *track, bool names_server) {
        g_string_append_printf(text, "%" G_GUINT64_FORMAT " of the last %" G_GUINT64_FORMAT " probes failed",
                        track->failed, track->probes);
        if (names_server && text_is_set(track->bad_server))
                g_string_append_printf(
                                text, ", all of them at %s while other addresses worked", track->bad_server);
        if (text_is_set(track->reason))
                g_string_append_printf(text, ": %s", track->reason);
}

/* The texts come from other nodes. NULL: it is empty. */
static char *cleaned(const GString *text) {
        return text->len > 0 ? text_clean(text->str, DETAIL_MAX_BYTES) : NULL;
}

/* The voter with the lowest figure, so that no single one can make it look worse. NULL: no majority
 * fails. */
static const TrackRecord *find_mildest(const Verdict *verdict, const CheckVotes *votes, usec_t now_usec) {
        const TrackRecord *mildest = NULL;

        if (find_steadiness(verdict, votes, now_usec) < STEADINESS_FAILING)
                return NULL;
        for (size_t i = 0; i < votes->ballot.n; i++) {
                const TrackRecord *track = track_of(verdict, votes, i, now_usec);

                if (is_failing(track) && track->failed > 0 && (!mildest || track->failed < mildest->failed))
                        mildest = track;
        }
        return mildest;
}

static bool majority_blames(
                const Verdict *verdict, const CheckVotes *votes, const char *server, usec_t now_usec) {
        size_t n = 0;

        for (size_t i = 0; i < votes->ballot.n; i++)
                n += g_strcmp0(track_of(verdict, votes, i, now_usec)->bad_server, server) == 0;
        return n >= ballot_needs(&votes->ballot, CHECK_DOWN);
}

char *steadiness_detail(const Verdict *verdict, const CheckVotes *votes, usec_t now_usec) {
        const TrackRecord *mildest = find_mildest(verdict, votes, now_usec);
        g_autoptr(GString) text = NULL;

        if (!mildest)
                return NULL;
        text = g_string_new(NULL);
        append_track(text, mildest, majority_blames(verdict, votes, mildest->bad_server, now_usec));
        if (votes->ballot.each_host) {
                g_autofree char *hosts = verdict_unstable_nodes(verdict, votes->record->id, now_usec);

                g_string_append_printf(text, EACH_HOST_ADDITION, hosts);
        }
        return cleaned(text);
}

char *verdict_unstable_reason(const Verdict *verdict, const char *check_id, usec_t now_usec) {
        const TrackRecord *mildest = find_mildest(verdict, verdict_find(verdict, check_id), now_usec);

        return mildest && text_is_set(mildest->reason) ? text_clean(mildest->reason, DETAIL_MAX_BYTES)
                                                       : NULL;
}

char *verdict_unstable_nodes(const Verdict *verdict, const char *check_id, usec_t now_usec) {
        const CheckVotes *votes = verdict_find(verdict, check_id);
        g_autoptr(GString) names = g_string_new(NULL);

        for (size_t i = 0; votes && i < votes->ballot.n; i++)
                if (is_failing(track_of(verdict, votes, i, now_usec)))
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
                        find_steadiness(verdict, votes, now_usec) == STEADINESS_UNSTABLE)
                return NULL;
        for (size_t i = 0; i < votes->ballot.n; i++) {
                const Observation *vote = vote_of(verdict, votes, i, now_usec);
                const bool always_fails = vote && has_failed_for_long(&votes->ballot.slots[i]);

                if (!always_fails && !track_of(verdict, votes, i, now_usec)->is_unstable)
                        continue;
                text = text ? g_string_append(text, "; ") : g_string_new(NULL);
                g_string_append_printf(text, "%s: ", name_of(verdict, votes, i));
                if (always_fails)
                        g_string_append(text, text_is_set(vote->detail) ? vote->detail : "failed");
                else
                        append_track(text, vote->track, /* names_server= */ true);
        }
        return text ? cleaned(text) : NULL;
}
