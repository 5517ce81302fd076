/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "verdict/check-votes.h"

#include <assert.h>

#include "model/reason.h"

CheckVotes *check_votes_new(Record *record, usec_t now_usec) {
        CheckVotes *votes = g_new0(CheckVotes, 1);

        votes->record = record_ref(record);
        votes->check = record->object;
        votes->probes_since = votes->check->revision;
        votes->known_since = now_usec;
        votes->due = USEC_INFINITY;
        return votes;
}

CheckVotes *check_votes_free(CheckVotes *votes) {
        if (!votes)
                return NULL;

        if (votes->place)
                g_sequence_remove(votes->place);
        ballot_done(&votes->ballot);
        g_free(votes->past);
        (void) recent_free(votes->recent);
        evidence_clear(&votes->evidence);
        (void) packed_view_free(votes->pushed);
        record_unref(votes->status);
        record_unref(votes->certificate);
        record_unref(votes->record);
        g_free(votes);
        return NULL;
}

CheckState check_votes_state(const CheckVotes *votes) {
        return votes->status ? ((const CheckStatus *) votes->status->object)->state : CHECK_UNKNOWN;
}

uint64_t check_votes_transitions(const CheckVotes *votes) {
        return votes->status ? ((const CheckStatus *) votes->status->object)->transitions : 0;
}

usec_t vote_instant(usec_t now_usec, usec_t age) {
        return usec_sub(usec_add(now_usec, VOTE_EPOCH_USEC), age);
}

usec_t check_votes_fresh_after(const Verdict *verdict, const CheckVotes *votes, usec_t now_usec) {
        usec_t span = verdict->timing.stale_intervals * check_interval(votes->check);

        return vote_instant(now_usec, MAX(span, verdict->timing.stale_min));
}

usec_t check_votes_time_for_rounds(const Verdict *verdict, const CheckVotes *votes, bool is_erratic) {
        const usec_t delay = verdict->timing.confirm_delay;
        const usec_t round = delay + verdict->probe_wait + check_timeout(votes->check) +
                             verdict->timing.round_slack;

        return (ROUNDS_NEEDED + 1) * round + (is_erratic ? ERRATIC_DELAYS_MAX * delay : 0);
}

CheckVotes *verdict_locate(const Verdict *verdict, const char *check_id, guint *ret_position) {
        guint low = 0, high = verdict->checks->len;

        while (low < high) {
                guint middle = low + (high - low) / 2;
                CheckVotes *votes = g_ptr_array_index(verdict->checks, middle);
                int order = g_strcmp0(votes->record->id, check_id);

                if (order == 0) {
                        *ret_position = middle;
                        return votes;
                }
                if (order < 0)
                        low = middle + 1;
                else
                        high = middle;
        }
        *ret_position = low;
        return NULL;
}

CheckVotes *verdict_find(const Verdict *verdict, const char *check_id) {
        guint position;

        return verdict_locate(verdict, check_id, &position);
}

const char *check_votes_node(const Verdict *verdict, const CheckVotes *votes, size_t slot) {
        return g_ptr_array_index(verdict->voters, votes->ballot.slots[slot].voter);
}

int check_votes_slot(const Verdict *verdict, const CheckVotes *votes, const char *node_id) {
        for (size_t i = 0; i < votes->ballot.n; i++)
                if (g_strcmp0(check_votes_node(verdict, votes, i), node_id) == 0)
                        return (int) i;
        return -ENOENT;
}

static int compare_due(gconstpointer a, gconstpointer b, gpointer userdata) {
        const CheckVotes *x = a, *y = b;

        if (x->due != y->due)
                return x->due < y->due ? -1 : 1;
        return g_strcmp0(x->record->id, y->record->id);
}

static bool is_new_and_sound(const CheckVotes *votes) {
        return !votes->forced && check_votes_state(votes) == CHECK_UNKNOWN &&
               ballot_tally(&votes->ballot, /* fresh_after= */ 0).not_ok == 0;
}

static Queue queue_of(const CheckVotes *votes, CheckPhase phase) {
        if (phase == CHECK_PHASE_ROUND)
                return QUEUE_OPEN;
        if (phase != CHECK_PHASE_SUSPECT)
                return is_new_and_sound(votes) ? QUEUE_NEW_BEGUN : QUEUE_BEGUN;
        if (is_new_and_sound(votes))
                return QUEUE_NEW;
        return votes->suspected_by_many || votes->forced ? QUEUE_SUSPECTS : QUEUE_DOUBTS;
}

void check_votes_set_phase(Verdict *verdict, CheckVotes *votes, CheckPhase phase, usec_t due) {
        GSequence *queue = verdict->queues[queue_of(votes, phase)];

        votes->phase = phase;
        votes->due = due;

        if (votes->place && (due == USEC_INFINITY || g_sequence_iter_get_sequence(votes->place) != queue))
                g_clear_pointer(&votes->place, g_sequence_remove);
        if (due == USEC_INFINITY)
                return;
        if (votes->place)
                g_sequence_sort_changed(votes->place, compare_due, NULL);
        else
                votes->place = g_sequence_insert_sorted(queue, votes, compare_due, NULL);
}

void check_votes_changed(Verdict *verdict, CheckVotes *votes, usec_t now_usec) {
        Tally tally = ballot_tally(&votes->ballot, check_votes_fresh_after(verdict, votes, now_usec));

        unprobed_update(verdict, votes, &tally, now_usec);
        (void) steadiness_update(verdict, votes, now_usec);
        votes->changed = ++verdict->n_changes;
        votes->changed_at = now_usec;
        votes->n_fresh = tally.ok + tally.not_ok + tally.abstained;
}

GPtrArray *check_votes_reasons(const Verdict *verdict, const CheckVotes *votes, usec_t fresh_after) {
        const Reason of_nodes = { .fault = FAULT_SETTINGS,
                .field = (char *) "nodes",
                .text = (char *) "not probed: none of its nodes is in the cluster" };
        const Reason of_reach = {
                .text = (char *) "not probed: no node that has reached this private target is in the cluster"
        };
        GPtrArray *reasons = NULL;

        if (votes->ballot.n > 0 && votes->ballot.each_host)
                return each_host_reasons(verdict, votes, fresh_after);
        if (votes->ballot.n > 0)
                return ballot_reasons(&votes->ballot, fresh_after);
        (void) reasons_add(&reasons, votes->place_of_target == PLACE_EXEMPT ? &of_nodes : &of_reach);
        return reasons;
}
