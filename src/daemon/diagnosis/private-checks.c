/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "diagnosis/private-checks.h"

#include <assert.h>

#include "api/answer.h"
#include "base/list.h"
#include "cluster/voter-words.h"
#include "model/level.h"
#include "model/vantage.h"

static int compare_rows(const void *a, const void *b) {
        return g_strcmp0((*(PrivateCheck *const *) a)->name, (*(PrivateCheck *const *) b)->name);
}

static GPtrArray *list_rows(const Value *value) {
        GPtrArray *rows = object_list_new(&private_check_type);
        size_t n;
        Record *const *records = value_slice(value, RECORD_REACH, &n);

        for (size_t i = 0; i < n; i++) {
                const Check *check = value_object(value, RECORD_CHECK, records[i]->id);
                g_auto(GStrv) nodes = check ? reached_only_from(value, check, (Earned){}) : NULL;

                if (nodes)
                        g_ptr_array_add(rows, private_check_copy(&(PrivateCheck){ .id = check->id,
                                                              .name = check->name,
                                                              .revision = check->revision,
                                                              .kind = VANTAGE_PRIVATE,
                                                              .nodes = nodes }));
        }
        g_ptr_array_sort(rows, compare_rows);
        return rows;
}

void private_checks_ask(const LocalNode *local, Call *call) {
        Answer *results = answer_new();

        assert(local);

        results->private_checks = list_rows(local->value);
        if (!votes_are_earned(local->value))
                results->text = g_strdup("the cluster waits for the upgrade of a node");
        call_answer_results(call, results);
}

static bool is_unreached(const Value *planned, const Check *check, TargetPlace place, Earned earned) {
        return votes_are_earned(planned) && (place_is_private(place) || place == PLACE_BY_ADDRESS) &&
               earned.nodes == 0 && !check_reach(planned, check);
}

void private_checks_judge_trial(const Value *planned, const Check *check, Trial *trial) {
        const TargetPlace place = check_target_place(planned, check);
        g_auto(GStrv) nodes = NULL;
        Earned earned = {};

        assert(trial);

        FOREACH (const ExplainedVote, vote, trial->votes) {
                const int result = observation_result_from_string(vote->result);
                const Observation probe = { .result = result >= 0 ? (ObservationResult) result
                                                                  : OBSERVATION_ABSTAINED,
                        .address = vote->address,
                        .name_scope = vote->name_scope };

                if (result >= 0) /* otherwise the node is silent */
                        earned_add(&earned, value_voter_rank(planned, vote->node_id), place, &probe);
        }
        FOREACH (ExplainedVote, vote, trial->votes)
                vote->is_outsider = node_is_outsider(planned, check, earned, vote->node_id);
        nodes = reached_only_from(planned, check, earned);
        trial->only_from = nodes ? g_strjoinv(",", nodes) : NULL;
        trial->down_needs_all = is_unreached(planned, check, place, earned);
        trial->each_host = place_is_each_host(place);
        trial->voters_note = voters_note(planned, check, earned);
}
