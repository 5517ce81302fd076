/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "api/trial.h"

#include <string.h>

#include "base/limits.h"
#include "base/majority.h"
#include "base/text.h"
#include "model/observation.h"
#include "model/reason.h"
#include "model/vantage.h"

static const Field trial_fields[] = {
        FIELD(Trial, state, FIELD_ENUM, .names = &check_state_table),
        FIELD(Trial, text, FIELD_STRING, .max = (size_t) 2 * DETAIL_MAX_BYTES),
        FIELD(Trial, votes, FIELD_LIST, .object = &explained_vote_type, .max = PEERS_MAX),
        FIELD(Trial, only_from, FIELD_STRING, .max = ONLY_FROM_MAX_BYTES),
        FIELD(Trial, voters_note, FIELD_STRING, .max = VOTERS_NOTE_MAX_BYTES),
};
const ObjectType trial_type = OBJECT_TYPE(Trial, "trial", trial_fields);

bool explained_vote_began_within(const ExplainedVote *vote, usec_t span) {
        return g_strcmp0(vote->result, VOTE_SILENT) != 0 && usec_add(vote->age, vote->total) <= span;
}

static bool votes_for(const ExplainedVote *vote, ObservationResult result) {
        return !vote->is_outsider && g_strcmp0(vote->result, observation_result_to_string(result)) == 0;
}

static unsigned count_voters(const Trial *trial) {
        unsigned n = 0;

        FOREACH (const ExplainedVote, vote, trial->votes)
                n += !vote->is_outsider;
        return n;
}

static unsigned count_votes(const Trial *trial, ObservationResult result) {
        unsigned n = 0;

        FOREACH (const ExplainedVote, vote, trial->votes)
                n += votes_for(vote, result);
        return n;
}

static const char *best_failure(const Trial *trial) {
        const ExplainedVote *best = NULL;

        FOREACH (const ExplainedVote, vote, trial->votes)
                if (votes_for(vote, OBSERVATION_FAILED) &&
                                (!best || reason_says_more(vote->reason, best->reason)))
                        best = vote;
        return best && best->detail ? best->detail : "";
}

static char *nodes_text(unsigned n, unsigned total) {
        return total == 1 ? g_strdup("") : g_strdup_printf(" on %u of %u nodes", n, total);
}

void trial_conclude(Trial *trial) {
        const unsigned total = count_voters(trial), majority = majority_of(total);
        const unsigned n_ok = count_votes(trial, OBSERVATION_OK);
        const unsigned n_failed = count_votes(trial, OBSERVATION_FAILED);
        const bool one_host_fails = trial->each_host && n_failed > 0 && !trial->down_needs_all;
        g_autofree char *nodes = nodes_text(one_host_fails ? n_failed : MAX(n_ok, n_failed), total);

        g_free(trial->text);
        if (n_ok >= (trial->each_host ? MAX(total, 1) : majority)) {
                trial->state = CHECK_UP;
                trial->text = g_strdup_printf("The probe succeeded%s.", nodes);
        } else if (n_failed >= majority && n_failed < total && trial->down_needs_all) {
                trial->state = CHECK_UNKNOWN;
                trial->text = g_strdup_printf("There is no verdict. The probe failed%s: %s. %s", nodes,
                                best_failure(trial), explained_votes_unreached_note(trial->votes));
        } else if (n_failed >= majority || one_host_fails) {
                trial->state = CHECK_DOWN;
                trial->text = g_strdup_printf("The probe failed%s: %s.", nodes, best_failure(trial));
        } else {
                trial->state = CHECK_UNKNOWN;
                trial->text = g_strdup_printf("There is no verdict: %u ok, %u failed, %u without a result.",
                                n_ok, n_failed, total - n_ok - n_failed);
        }
}

char *trial_redirect_warning(const Trial *trial) {
        FOREACH (const ExplainedVote, vote, trial->votes) {
                const Reason *reason = vote->reason;

                if (reason && reason->kind == REASON_REDIRECTED && reason->subject)
                        return g_strdup_printf(
                                        "the target redirects to %s, so a login page there keeps the check "
                                        "up while the target is down",
                                        reason->subject);
        }
        return NULL;
}

bool trial_distrusts_database(const Trial *trial) {
        FOREACH (const ExplainedVote, vote, trial->votes)
                if (vote->reason && vote->reason->kind == REASON_BAD_CERTIFICATE &&
                                g_strcmp0(vote->reason->field, "insecure") == 0)
                        return true;
        return false;
}
