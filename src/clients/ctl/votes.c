/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "ctl/votes.h"

#include "base/text.h"
#include "ctl/output.h"
#include "display/trial-lines.h"

#define POLL_USEC (300 * USEC_PER_MSEC)
#define SLACK_USEC (3 * USEC_PER_SEC) /* beyond the timeout of the check */

void trial_show(const Context *context, const Trial *trial) {
        const TableStyle style = table_style(context, /* may_cut= */ false);
        g_autoptr(GPtrArray) lines = lines_new();

        if (!wants_text(context))
                return;
        trial_add_lines(trial, &style, client_time(context->client), lines);
        print_wrapped(lines, wanted_width(context));
}

void trial_warn(const Trial *trial) {
        g_autofree char *fact = trial_redirect_warning(trial);

        if (fact)
                warn("%s; " TRIAL_REDIRECT_REMEDY, fact);
        if (trial_distrusts_database(trial))
                warn(TRIAL_DISTRUST_FACT "; " TRIAL_DISTRUST_REMEDY);
}

static bool are_complete(const Explanation *explanation, char *const *nodes, usec_t max_age) {
        unsigned n_new = 0;

        FOREACH (const ExplainedVote, vote, explanation->votes)
                if (explained_vote_began_within(vote, max_age))
                        n_new++;
                else if (strv_has(nodes, vote->name))
                        return false;
        return nodes || n_new >= MIN(list_length(explanation->votes), explanation->answered + 1);
}

static CheckState show_votes(
                const Context *context, const Explanation *explanation, char *const *nodes, usec_t max_age) {
        _cleanup_(trial_freep) Trial *trial = trial_new();
        const char *state;

        trial->votes = object_list_new(&explained_vote_type);
        FOREACH (const ExplainedVote, vote, explanation->votes) {
                ExplainedVote silent = {
                        .name = vote->name, .result = (char *) VOTE_SILENT, .is_outsider = vote->is_outsider
                };

                if (nodes && !vote->is_outsider && !strv_has(nodes, vote->name))
                        silent.detail = (char *) "the node is offline";
                g_ptr_array_add(trial->votes,
                                explained_vote_copy(explained_vote_began_within(vote, max_age) ? vote
                                                                                               : &silent));
        }
        trial->down_needs_all = explanation->down_needs_all;
        trial->each_host = explanation->each_host;
        trial->voters_note = g_strdup(explanation->voters_note);
        trial_conclude(trial);
        trial_show(context, trial);
        if (!nodes) /* the check is new */
                trial_warn(trial);

        state = check_state_to_string(trial->state);
        if (trial->state != CHECK_UNKNOWN && g_strcmp0(state, explanation->state) != 0)
                inform(context, "The check is %s as soon as further probes confirm this.", state);
        return trial->state;
}

CheckState votes_await(Context *context, const char *id_or_name, char *const *nodes, usec_t began_usec) {
        g_autofree char *json = client_arguments("id_or_name", id_or_name, NULL);
        const usec_t start = (usec_t) g_get_monotonic_time();

        for (;;) {
                _cleanup_(client_error_done) ClientError error = {};
                _cleanup_(answer_freep) Answer *answer = NULL;
                const Explanation *explanation;
                usec_t now;

                g_usleep(POLL_USEC);
                now = (usec_t) g_get_monotonic_time();
                if (client_call(context->client, "ExplainCheck", json, &answer, &error) < 0) {
                        warn("Cannot show the result of the probe. %s", error.text);
                        return CHECK_UNKNOWN;
                }

                explanation = answer->explanation;
                if (are_complete(explanation, nodes, now - began_usec) ||
                                now - start >= MIN(explanation->timeout, TRIAL_TIMEOUT_MAX_USEC) +
                                                                SLACK_USEC)
                        return show_votes(context, explanation, nodes, now - began_usec);
        }
}
