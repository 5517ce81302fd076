/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "diagnosis/private-checks.h"

#include "api/answer.h"
#include "base/list.h"
#include "core/core.h"
#include "diagnosis/finding.h"
#include "model/remedy.h"
#include "verdict/vantage.h"

void private_checks_ask(const LocalNode *local, Call *call) {
        Answer *results = answer_new();

        results->private_checks =
                        verdict_private_checks(core_verdict(local->core), now_boottime(), &results->pending);
        call_answer_results(call, results);
}

/* Hundreds of checks may have this cause, so they share one finding. */
void private_checks_diagnose(const LocalNode *local, GPtrArray *findings) {
        uint64_t n_pending;
        g_autoptr(GPtrArray) rows =
                        verdict_private_checks(core_verdict(local->core), now_boottime(), &n_pending);
        _cleanup_(remedy_freep) Remedy *remedy = NULL;
        g_autofree char *nodes = NULL, *advice = NULL;
        const PrivateCheck *first = NULL;
        unsigned n = 0;

        g_ptr_array_set_free_func(rows, private_check_free_item);
        FOREACH (const PrivateCheck, row, rows)
                if (row->kind == VANTAGE_PRIVATE && row->nodes && n++ == 0)
                        first = row;
        if (!first)
                return;

        nodes = g_strjoinv(",", first->nodes);
        advice = only_from_advice(first->name, nodes);
        if (n == 1)
                finding_add(findings, "private checks", GRADE_WARN, advice,
                                "%s works only from %s, at a private address", first->name, nodes);
        else
                finding_add(findings, "private checks", GRADE_WARN,
                                ONLY_FROM_CONDITION ", run: quctl check private",
                                "%u checks work only from some nodes, at a private address, such as %s from "
                                "%s",
                                n, first->name, nodes);
        remedy = only_from_remedy(first->name, nodes);
        finding_offer(findings, remedy);
}

void private_checks_judge_trial(const Value *value, const Check *check, Trial *trial) {
        g_autofree Viewpoint *viewpoints = g_new0(Viewpoint, list_length(trial->votes));
        size_t n = 0;

        FOREACH (const ExplainedVote, vote, trial->votes) {
                const int result = observation_result_from_string(vote->result);
                Viewpoint *viewpoint = &viewpoints[n++];

                viewpoint->node_name = vote->name;
                if (result < 0) /* the node is silent */
                        continue;
                viewpoint->has_vote = true;
                viewpoint->result = (ObservationResult) result;
                viewpoint->reason = vote->reason;
                past_votes_add(&viewpoint->past, viewpoint->result, vote->reason, vote->address);
        }
        (void) vantage_judge(value, check, viewpoints, n, &trial->only_from);
}
