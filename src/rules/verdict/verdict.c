/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "verdict/verdict.h"

#include <assert.h>
#include <errno.h>

#include "cluster/changed-checks.h"
#include "cluster/dependencies.h"
#include "cluster/paths.h"
#include "cluster/voters.h"
#include "verdict/check-votes.h"

const VerdictTiming verdict_timing_default = {
        .confirm_delay = 2 * USEC_PER_SEC,
        .round_slack = 1 * USEC_PER_SEC,
        .stale_intervals = 3,
        .stale_min = 30 * USEC_PER_SEC,
        .view_refresh = 60 * USEC_PER_SEC,
        .rounds_at_once = 50,
        .rounds_span = 100 * USEC_PER_MSEC,
};

VerdictEffect *verdict_effect_free(VerdictEffect *effect) {
        if (!effect)
                return NULL;

        g_free(effect->check_id);
        (void) transition_free(effect->transition);
        g_free(effect);
        return NULL;
}

static void check_votes_destroy(gpointer data) {
        (void) check_votes_free(data);
}

Verdict *verdict_new(const char *node_id, const VerdictTiming *timing) {
        Verdict *verdict = g_new0(Verdict, 1);

        assert(node_id);
        assert(timing);

        verdict->node_id = g_strdup(node_id);
        verdict->timing = *timing;
        verdict->new_unprobed_since = USEC_INFINITY;
        verdict->reach_at = USEC_INFINITY;
        verdict->voters = g_ptr_array_new_with_free_func(g_free);
        verdict->checks = g_ptr_array_new_with_free_func(check_votes_destroy);
        for (Queue queue = 0; queue < _QUEUE_MAX; queue++)
                verdict->queues[queue] = g_sequence_new(NULL);
        verdict->effects = g_ptr_array_new_with_free_func(verdict_effect_free_item);
        return verdict;
}

Verdict *verdict_free(Verdict *verdict) {
        if (!verdict)
                return NULL;

        g_ptr_array_unref(verdict->checks);
        for (Queue queue = 0; queue < _QUEUE_MAX; queue++)
                g_sequence_free(verdict->queues[queue]);
        g_ptr_array_unref(verdict->effects);
        g_ptr_array_unref(verdict->voters);
        (void) value_unref(verdict->value);
        g_free(verdict->node_id);
        g_free(verdict);
        return NULL;
}

/* a committed value */

static bool same_voters(const Verdict *verdict, const Value *value) {
        if (verdict->voters->len != value_n_voters(value))
                return false;
        for (guint i = 0; i < verdict->voters->len; i++)
                if (strcmp(g_ptr_array_index(verdict->voters, i), value_voter(value, i)) != 0)
                        return false;
        return true;
}

static void forget_own_probes(CheckVotes *votes) {
        votes->recent = recent_free(votes->recent);
        evidence_clear(&votes->evidence);
}

/* A round never counts across two sets of voters: it is dropped, and so is a proposed transition. The votes
 * of the nodes that leave were true, so the state is trusted as if they were still fresh. */
static void set_voters(Verdict *verdict, CheckVotes *votes, Voters voters, usec_t now_usec) {
        usec_t majority_at = voters.n > 0 ? ballot_majority_at(&votes->ballot) : 0;

        for (size_t i = 0; i < votes->n_past; i++)
                votes->past[i].awaited = 0; /* the slots move */
        votes->majority_at = MAX(votes->majority_at, majority_at);
        ballot_set_voters(&votes->ballot, voters);
        check_votes_changed(verdict, votes, now_usec);
        check_votes_repeat_rounds(verdict, votes, now_usec);
        if (check_votes_slot(verdict, votes, verdict->node_id) < 0)
                forget_own_probes(votes);
}

/* The ranks of the nodes move. */
static void change_voters(Verdict *verdict, const Value *value, usec_t now_usec) {
        const size_t n_before = verdict->voters->len;
        g_autofree int *to = g_new(int, n_before + 1);

        for (size_t i = 0; i < n_before; i++)
                to[i] = value_voter_rank(value, g_ptr_array_index(verdict->voters, i));
        g_ptr_array_set_size(verdict->voters, 0);
        for (size_t i = 0; i < value_n_voters(value); i++)
                g_ptr_array_add(verdict->voters, g_strdup(value_voter(value, i)));

        FOREACH (CheckVotes, votes, verdict->checks) {
                earned_move_ranks(votes, to, n_before);
                for (size_t i = 0; i < votes->ballot.n; i++)
                        votes->ballot.slots[i].voter = to[votes->ballot.slots[i].voter];
                set_voters(verdict, votes, check_voters(value, votes->check), now_usec);
        }
}

static void change_check(Verdict *verdict, CheckVotes *votes, Record *record, usec_t now_usec) {
        _cleanup_(record_unrefp) Record *old = votes->record;
        bool differently = check_probes_differently(votes->check, record->object);
        bool has_new_interval = check_interval(votes->check) != check_interval(record->object);
        usec_t fresh_after = check_votes_fresh_after(verdict, votes, now_usec);

        votes->record = record_ref(record);
        votes->check = record->object;
        votes->place_of_target = check_target_place(verdict->value, votes->check);
        /* A new interval does not apply to the past: it revives no vote, and no vote was overdue by it. */
        if (has_new_interval) {
                ballot_clear_stale(&votes->ballot, fresh_after);
                votes->changed_at = now_usec;
                check_votes_changed(verdict, votes, now_usec);
        }
        if (!differently)
                return;

        if (!check_keeps_reach(old->object, votes->check)) {
                earned_forget(votes);
                votes->has_new_server = true;
        }
        votes->probes_since = votes->check->revision;
        votes->known_since = now_usec;
        votes->majority_at = 0;
        votes->n_closed = 0;
        ballot_clear(&votes->ballot);
        forget_own_probes(votes);
        check_votes_changed(verdict, votes, now_usec);
        votes->forced = verdict->leading && !votes->check->disabled;
        if (votes->phase != CHECK_PHASE_PROPOSED)
                check_votes_repeat_rounds(verdict, votes, now_usec);
}

/* Even an unchanged list of names can mean other nodes than before. */
static void choose_voters(Verdict *verdict, CheckVotes *votes, const Value *value, usec_t now_usec) {
        Voters voters = check_voters(value, votes->check);

        if (!ballot_has_voters(&votes->ballot, voters))
                set_voters(verdict, votes, voters, now_usec);
}

static void change_status(Verdict *verdict, CheckVotes *votes, Record *status, usec_t now_usec) {
        uint64_t before = check_votes_transitions(votes);
        CheckState state = check_votes_state(votes);

        if (votes->status == status)
                return;

        record_unref(votes->status);
        votes->status = status ? record_ref(status) : NULL;
        check_votes_changed(verdict, votes, now_usec);
        if (before == check_votes_transitions(votes) && state == check_votes_state(votes))
                return;

        /* Refutations apply to the previous state only. */
        for (size_t i = 0; i < votes->ballot.n; i++)
                votes->ballot.slots[i].refuted = false;
        votes->limited = false;
        votes->n_closed = 0;
        check_votes_restart(verdict, votes, now_usec);
}

static void follow_check(Verdict *verdict, const Value *value, const char *check_id, usec_t now_usec) {
        Record *record = (Record *) value_find(value, RECORD_CHECK, check_id);
        guint position;
        CheckVotes *votes = verdict_locate(verdict, check_id, &position);

        if (!record) {
                if (votes)
                        g_ptr_array_remove_index(verdict->checks, position);
                return;
        }
        if (!votes) {
                votes = check_votes_new(record, now_usec);
                votes->place_of_target = check_target_place(value, votes->check);
                check_votes_changed(verdict, votes, now_usec);
                g_ptr_array_insert(verdict->checks, (gint) position, votes);
        }

        if (votes->record != record)
                change_check(verdict, votes, record, now_usec);
        choose_voters(verdict, votes, value, now_usec);
        certificates_configure(votes, (Record *) value_find(value, RECORD_CERTIFICATE, check_id));
        change_status(verdict, votes, (Record *) value_find(value, RECORD_STATUS, check_id), now_usec);
        each_host_configure(verdict, votes, now_usec);
        earned_configure(verdict, votes, now_usec);
}

/* A path gets another place with the first check behind it, and when the last one leaves. source: the value
 * before or after the change. */
static void follow_path_of(Verdict *verdict, const Value *source, const char *check_id, usec_t now_usec) {
        const Check *check = value_object(source, RECORD_CHECK, check_id);
        const Check *path = check && check_has_path(check) ? dependencies_find(source, check->via) : NULL;
        CheckVotes *votes = path ? verdict_find(verdict, path->id) : NULL;
        TargetPlace place;

        if (!votes)
                return;
        place = check_target_place(verdict->value, votes->check);
        if (place == votes->place_of_target)
                return;
        earned_move_place(votes, place);
        earned_configure(verdict, votes, now_usec);
}

static const char *cluster_proxy(const Value *value) {
        const ClusterMeta *meta = value_meta(value);

        return meta ? meta->proxy : NULL;
}

/* The nodes, their standing, the level and the cluster's settings concern every check. */
static void follow_cluster(Verdict *verdict, const Value *before, usec_t now_usec) {
        const Value *value = verdict->value;
        const bool has_new_proxy = g_strcmp0(cluster_proxy(before), cluster_proxy(value)) != 0;
        const RecordKinds of_places = RECORD_BIT(RECORD_PEER) | RECORD_BIT(RECORD_LEVEL);
        const bool may_move_places = has_new_proxy || value_differs(before, value, of_places);

        if (!has_new_proxy && !voters_may_differ(before, value))
                return;
        FOREACH (CheckVotes, votes, verdict->checks) {
                if (may_move_places)
                        earned_move_place(votes, check_target_place(value, votes->check));
                choose_voters(verdict, votes, value, now_usec);
                each_host_configure(verdict, votes, now_usec);
                earned_configure(verdict, votes, now_usec);
        }
}

void verdict_configure(Verdict *verdict, const Value *value, usec_t now_usec) {
        _cleanup_(value_unrefp) Value *before = NULL;
        g_autoptr(GPtrArray) ids = NULL;

        assert(verdict);
        assert(value);

        before = verdict->value;
        verdict->value = value_ref((Value *) value);
        if (verdict->no_master_since == 0)
                verdict->no_master_since = now_usec;
        if (!same_voters(verdict, value))
                change_voters(verdict, value, now_usec);
        ids = checks_with_changed_records(before, value,
                        RECORD_BIT(RECORD_CHECK) | RECORD_BIT(RECORD_STATUS) |
                                        RECORD_BIT(RECORD_CERTIFICATE) | RECORD_BIT(RECORD_REACH));
        FOREACH (const char, id, ids)
                follow_check(verdict, value, id, now_usec);
        if (before && value_differs(before, value, RECORD_BIT(RECORD_CHECK)))
                FOREACH (const char, id, ids) {
                        follow_path_of(verdict, before, id, now_usec);
                        follow_path_of(verdict, value, id, now_usec);
                }
        if (before)
                follow_cluster(verdict, before, now_usec);
}

/* master or follower */

void verdict_lead(Verdict *verdict, uint64_t term, usec_t now_usec) {
        assert(verdict);

        if (verdict->leading && verdict->term == term)
                return;

        /* A lease may be lost and regained within a term. Round numbers must not repeat then. */
        if (verdict->term != term)
                verdict->n_rounds = 0;
        verdict_forget_views(verdict, now_usec);
        if (!verdict->leading)
                unprobed_resume(verdict, now_usec);
        verdict->leading = true;
        verdict->term = term;
        verdict->led_since = now_usec;
        for (guint i = 0; i < verdict->checks->len; i++) {
                CheckVotes *votes = g_ptr_array_index(verdict->checks, i);

                votes->limited = false;
                check_votes_changed(verdict, votes, now_usec);
                check_votes_restart(verdict, votes, now_usec);
        }
}

void verdict_follow(Verdict *verdict, usec_t now_usec) {
        assert(verdict);

        if (!verdict->leading)
                return;

        verdict->leading = false;
        verdict->no_master_since = now_usec;
        for (guint i = 0; i < verdict->checks->len; i++) {
                CheckVotes *votes = g_ptr_array_index(verdict->checks, i);

                votes->forced = false;
                check_votes_restart(verdict, votes, now_usec);
        }
        g_ptr_array_set_size(verdict->effects, 0);
}

/* votes */

/* Whether the observation used the current probe settings. Those of a newer revision are unknown. */
static bool counts(const CheckVotes *votes, const Observation *observation) {
        return observation->revision >= votes->probes_since &&
               observation->revision <= votes->check->revision;
}

static void take_vote(Verdict *verdict, CheckVotes *votes, size_t voter, Observation *observation,
                usec_t now_usec) {
        usec_t fresh_after = check_votes_fresh_after(verdict, votes, now_usec);
        BallotSlot *slot = &votes->ballot.slots[voter];
        bool contradicts = observation_contradicts(observation, check_votes_state(votes));
        bool to_refuted = observation->round != 0 && observation->round == votes->refuted_round;
        usec_t at = vote_instant(now_usec, observation->age);

        if (slot->observation && at < slot->at) {
                (void) observation_free(observation);
                return;
        }

        if (observation->result == OBSERVATION_ABSTAINED) {
                usec_t majority_at = ballot_majority_at(&votes->ballot);

                votes->majority_at = MAX(votes->majority_at, majority_at);
        }
        if (check_votes_state(votes) == CHECK_DOWN && observation->result != OBSERVATION_FAILED)
                votes->failed_at = ballot_agreed_at(&votes->ballot, CHECK_DOWN) ?: votes->failed_at;
        slot->refuted = contradicts && (slot->refuted || to_refuted);
        if (contradicts && !slot->refuted)
                votes->first_unrefuted_at = MIN(votes->first_unrefuted_at, now_usec);
        if (ballot_vote(&votes->ballot, voter, observation, at, fresh_after) ||
                        steadiness_update(verdict, votes, now_usec) ||
                        now_usec >= usec_add(votes->changed_at, verdict->timing.view_refresh))
                check_votes_changed(verdict, votes, now_usec);
        certificates_count(verdict, votes, slot, now_usec);
        earned_note_vote(verdict, votes, slot, now_usec);
}

void verdict_observe(Verdict *verdict, const char *node_id, Observation *observation, usec_t now_usec) {
        _cleanup_(observation_freep) Observation *given = observation;
        _cleanup_(observation_freep) Observation *answer = NULL;
        CheckVotes *votes;
        int voter;

        assert(verdict);
        assert(node_id);
        assert(observation);

        votes = verdict_find(verdict, observation->check_id);
        if (votes && counts(votes, observation))
                earned_note(verdict, votes, node_id, observation, now_usec);
        voter = votes ? check_votes_slot(verdict, votes, node_id) : -ENOENT;
        if (voter < 0)
                return;

        /* A voter with another revision abstains. That answers the round, but is not a vote. */
        if (!counts(votes, observation) && observation->result != OBSERVATION_ABSTAINED)
                return;
        observation_settle_reason(observation);
        if (votes->phase == CHECK_PHASE_ROUND && observation->round == votes->round)
                answer = observation_copy(observation);
        else
                check_votes_answer_late(votes, (size_t) voter, observation);

        if (counts(votes, observation))
                take_vote(verdict, votes, (size_t) voter, TAKE_PTR(given), now_usec);
        if (answer)
                check_votes_answer(verdict, votes, (size_t) voter, answer, now_usec);
        check_votes_judge(verdict, votes, now_usec);
}

void verdict_await_beat(Verdict *verdict, const char *check_id, bool awaits, usec_t now_usec) {
        CheckVotes *votes = verdict_find(verdict, check_id);

        if (!votes || votes->awaits_beat == awaits)
                return;
        votes->awaits_beat = awaits;
        check_votes_changed(verdict, votes, now_usec);
}

/* steps */

void verdict_transition_failed(Verdict *verdict, const char *check_id, usec_t now_usec) {
        CheckVotes *votes;

        assert(verdict);

        votes = verdict_find(verdict, check_id);
        if (votes && votes->phase == CHECK_PHASE_PROPOSED)
                check_votes_restart(verdict, votes, now_usec);
}

static CheckVotes *first_of(GSequence *queue) {
        GSequenceIter *first = g_sequence_get_begin_iter(queue);

        return g_sequence_iter_is_end(first) ? NULL : g_sequence_get(first);
}

/* While the rounds of two spans are open, new checks get only a fifth of a span's rounds. */
static bool has_room_for_new(const Verdict *verdict) {
        const unsigned at_once = verdict->timing.rounds_at_once;

        return (unsigned) g_sequence_get_length(verdict->queues[QUEUE_OPEN]) / 2 < at_once ||
               verdict->n_opened <= (at_once - 1) / 5;
}

static usec_t queue_deadline(const Verdict *verdict, Queue queue) {
        const CheckVotes *first = first_of(verdict->queues[queue]);

        if (!first)
                return USEC_INFINITY;
        if ((queue == QUEUE_NEW_BEGUN || queue == QUEUE_NEW) && !has_room_for_new(verdict))
                return MAX(first->due, verdict->span_ends);
        return first->due;
}

void verdict_set_lateness(Verdict *verdict, usec_t lateness) {
        verdict->lateness = lateness;
}

void verdict_set_probe_wait(Verdict *verdict, usec_t wait) {
        verdict->probe_wait = wait;
}

usec_t verdict_probe_wait(const Verdict *verdict) {
        return verdict->probe_wait;
}

void verdict_tick(Verdict *verdict, usec_t now_usec) {
        assert(verdict);

        if (now_usec >= verdict->span_ends) {
                verdict->span_ends = usec_add(now_usec, verdict->timing.rounds_span);
                verdict->n_opened = 0;
        }
        while (verdict_next_deadline(verdict) <= now_usec) {
                Queue queue = 0;

                while (queue_deadline(verdict, queue) > now_usec)
                        queue++;
                check_votes_act(verdict, first_of(verdict->queues[queue]), now_usec);
        }
}

usec_t verdict_next_deadline(const Verdict *verdict) {
        usec_t due = USEC_INFINITY;

        assert(verdict);

        for (Queue queue = 0; queue < _QUEUE_MAX; queue++) {
                const usec_t deadline = queue_deadline(verdict, queue);

                due = MIN(due, deadline);
        }
        return verdict->n_opened < verdict->timing.rounds_at_once ? due : MAX(due, verdict->span_ends);
}

GPtrArray *verdict_take_effects(Verdict *verdict) {
        GPtrArray *effects;

        assert(verdict);

        effects = verdict->effects;
        verdict->effects = g_ptr_array_new_with_free_func(verdict_effect_free_item);
        return effects;
}

const Value *verdict_value(const Verdict *verdict) {
        return verdict->value;
}

bool verdict_is_leading(const Verdict *verdict) {
        assert(verdict);
        return verdict->leading;
}

bool verdict_is_proposed(const Verdict *verdict, const char *check_id) {
        const CheckVotes *votes;

        assert(verdict);

        votes = verdict_find(verdict, check_id);
        return votes && votes->phase == CHECK_PHASE_PROPOSED;
}

bool verdict_is_deciding(const Verdict *verdict, const char *check_id) {
        const CheckVotes *votes = verdict_find(verdict, check_id);

        return votes && (votes->phase > CHECK_PHASE_SUSPECT || (votes->forced && votes->urgent));
}

bool verdict_is_in_first_rounds(const Verdict *verdict, const char *check_id) {
        const CheckVotes *votes = verdict_find(verdict, check_id);

        if (!verdict_is_deciding(verdict, check_id) || check_votes_state(votes) != CHECK_UNKNOWN)
                return false;
        return votes->n_closed < FIRST_ROUNDS || votes->phase == CHECK_PHASE_PROPOSED;
}

bool verdict_is_contradicted(const Verdict *verdict, const char *check_id) {
        const CheckVotes *votes = verdict_find(verdict, check_id);
        size_t n_unrefuted;

        return votes && ballot_contradicting(&votes->ballot, check_votes_state(votes),
                                        check_votes_fresh_after(verdict, votes, votes->round_opened_at),
                                        &n_unrefuted) > 0;
}

/* A round in an outage ends once the check cannot come up. With two voters, one failure ends it. */
static bool keeps_down(const Tally *tally) {
        return tally->not_ok > 0 && (tally->each_host || 2 * tally->not_ok >= tally->n);
}

bool verdict_has_failed_since(const Verdict *verdict, const char *check_id, usec_t since) {
        const CheckVotes *votes = verdict_find(verdict, check_id);

        return votes && votes->n_past > 0 && votes->past[0].opened_at >= since &&
               keeps_down(&votes->past[0].tally);
}

usec_t verdict_failure_age(const Verdict *verdict, const char *check_id, usec_t now_usec) {
        const CheckVotes *votes = verdict_find(verdict, check_id);
        const usec_t failed_at =
                        votes ? MAX(ballot_agreed_at(&votes->ballot, CHECK_DOWN), votes->failed_at) : 0;

        return failed_at > 0 ? usec_sub(vote_instant(now_usec, 0), failed_at) : USEC_INFINITY;
}

void verdict_drop_undone(const Verdict *verdict, const char *check_id, usec_t now_usec, GPtrArray *changes) {
        const CheckVotes *votes = verdict_find(verdict, check_id);

        for (unsigned i = list_length(changes); votes && i-- > 0;)
                if (ballot_count_change(&votes->ballot, check_votes_fresh_after(verdict, votes, now_usec),
                                    changes->pdata[i]) == 0)
                        (void) target_change_free(g_ptr_array_steal_index(changes, i));
}

uint64_t verdict_progress(const Verdict *verdict) {
        return verdict->n_changes + verdict->n_rounds + verdict->n_restarts;
}
