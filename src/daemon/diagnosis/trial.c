/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagnosis/trial.h"

#include <string.h>

#include "alerts/change-warnings.h"
#include "api/answer.h"
#include "base/limits.h"
#include "base/secret.h"
#include "base/text.h"
#include "cluster/secret-tries.h"
#include "diagnosis/private-checks.h"
#include "model/level.h"
#include "node/poll.h"
#include "wire/codec.h"

struct Trials {
        LocalNode *local;
        TrialProbes *probes;
        GPtrArray *inquiries; /* of Inquiry */
};

/* A client's request, with the votes collected so far. */
typedef struct Inquiry {
        Trials *trials;
        Call *call;
        Value *planned;
        const Check *check; /* in that value */
        Answer *answer;
        Poll *poll;      /* NULL: the other nodes are done */
        bool is_probing; /* this node */
} Inquiry;

static void inquiry_free(void *p) {
        Inquiry *inquiry = p;

        (void) value_unref(inquiry->planned);
        (void) answer_free(inquiry->answer);
        (void) poll_free(inquiry->poll);
        g_free(inquiry);
}

/* ---- the votes ---- */

static void add_vote(Inquiry *inquiry, const char *node_id, const ExplainedVote *vote) {
        ExplainedVote named = *vote;

        named.node_id = (char *) node_id;
        named.name = (char *) value_node_name(inquiry->trials->local->value, node_id);
        g_ptr_array_add(inquiry->answer->trial->votes, explained_vote_copy(&named));
}

static const char *silence_reason(const PollAnswer *answer) {
        if (!answer->answered)
                return "the node does not respond";
        return answer->error ?: "the answer of the node is invalid";
}

static void add_answer(Inquiry *inquiry, const PollAnswer *answer) {
        _cleanup_(explained_vote_freep) ExplainedVote *vote = NULL;
        g_autofree char *reason = text_clean(silence_reason(answer), DETAIL_MAX_BYTES);
        const ExplainedVote silent = { .result = (char *) VOTE_SILENT, .detail = reason };

        if (answer->result)
                (void) codec_decode(&explained_vote_type, answer->result, strlen(answer->result),
                                (void **) &vote, /* reterr_text= */ NULL);
        add_vote(inquiry, answer->node_id, vote && text_is_set(vote->result) ? vote : &silent);
}

static int compare_names(const void *a, const void *b) {
        return g_strcmp0((*(ExplainedVote *const *) a)->name, (*(ExplainedVote *const *) b)->name);
}

static void add_warning(Answer *answer, const char *field, const char *fact, const char *advice) {
        _cleanup_(diagnostic_freep) Diagnostic *warning =
                        diagnostic_new_advised(field, fact, advice, /* remedy_consumed= */ NULL);

        g_ptr_array_add(answer->warnings, document_warning_of(warning));
}

static void warn_of_votes(Answer *answer) {
        g_autofree char *redirect = trial_redirect_warning(answer->trial);

        if (redirect)
                add_warning(answer, "body_match", redirect, TRIAL_REDIRECT_REMEDY);
        if (trial_distrusts_database(answer->trial))
                add_warning(answer, "ca", TRIAL_DISTRUST_FACT, TRIAL_DISTRUST_REMEDY);
}

static void reply_if_complete(Inquiry *inquiry) {
        if (inquiry->poll || inquiry->is_probing)
                return;

        g_ptr_array_sort(inquiry->answer->trial->votes, compare_names);
        private_checks_judge_trial(inquiry->planned, inquiry->check, inquiry->answer->trial);
        trial_conclude(inquiry->answer->trial);
        warn_of_votes(inquiry->answer);
        call_answer_results(inquiry->call, TAKE_PTR(inquiry->answer));
        g_ptr_array_remove_fast(inquiry->trials->inquiries, inquiry);
}

static void on_answers(void *userdata) {
        Inquiry *inquiry = userdata;
        const GPtrArray *answers = poll_answers(inquiry->poll);

        FOREACH (const PollAnswer, answer, answers)
                add_answer(inquiry, answer);
        inquiry->poll = poll_free(inquiry->poll);
        reply_if_complete(inquiry);
}

static void on_probed(void *userdata, const ExplainedVote *vote) {
        Inquiry *inquiry = userdata;

        add_vote(inquiry, local_node_id(inquiry->trials->local), vote);
        inquiry->is_probing = false;
        reply_if_complete(inquiry);
}

/* `probes` chooses by the ID, which a new check gets only when it is saved. So all candidates try it. */
static Voters choose_voters(const Value *value, const Value *planned, const Check *check) {
        Check chosen = *check;

        if (!value_object(value, RECORD_CHECK, check->id))
                chosen.probes = (char *) PROBES_ALL;
        return check_voters(planned, &chosen);
}

static void ask_voters(Inquiry *inquiry, const Check *check) {
        LocalNode *local = inquiry->trials->local;
        const Voters voters = choose_voters(local->value, inquiry->planned, check);
        const bool may_fence = value_level(inquiry->planned) >= LEVEL_2_1;
        g_auto(GStrv) trusted =
                        may_fence ? secret_fence_of(inquiry->planned, check, /* node_id= */ "") : NULL;
        const TryParams params = { .check = (Check *) check,
                .is_lone_voter = voters.n == 1,
                .has_fence = trusted != NULL,
                .trusted = trusted };
        _cleanup_(secret_freep) char *text = codec_encode_text(&try_params_type, &params);
        const PollQuestion question = {
                .method = METHOD_TRY,
                .params = text,
                .only_live = true,
                .voters = &voters,
                .within = MIN(check_timeout(check), TRIAL_TIMEOUT_MAX_USEC) + EXPLAIN_ASK_USEC,
        };

        inquiry->poll = poll_new(local, &question, on_answers, inquiry);
        inquiry->is_probing = voters_include(voters, value_voter_rank(local->value, local_node_id(local)));
        if (inquiry->is_probing)
                trial_probes_start(inquiry->trials->probes, &params, on_probed, inquiry);
}

/* ---- the request ---- */

static char *next_id(void *userdata) {
        return g_uuid_string_random();
}

static ChangeKind kind_of(const ObjectType *type, bool is_new) {
        if (type == &status_note_type)
                return CHANGE_NOTE;
        if (type == &page_type)
                return is_new ? CHANGE_ADD_PAGE : CHANGE_EDIT_PAGE;
        return is_new ? CHANGE_ADD : CHANGE_EDIT;
}

Value *trial_plan(const LocalNode *local, const ObjectType *type, const char *id_or_name, const char *fields,
                ChangeAnswer **ret_answer) {
        _cleanup_(delta_freep) Delta *delta = NULL;
        g_autofree char *id = g_uuid_string_random();
        g_autoptr(GPtrArray) presets = type == &alert_type ? local_presets(local) : NULL;
        const Change change = {
                .id = id,
                .kind = kind_of(type, /* is_new= */ !*id_or_name),
                .object_kind = (char *) type->name,
                .target = (char *) id_or_name,
                .body = (char *) fields,
                .presets = presets,
                .origin = (char *) local_node_id(local),
                .asked_at = local_time(local),
        };

        change_plan(local->value, &change, change.asked_at, change.origin, next_id, /* userdata= */ NULL,
                        &delta, ret_answer);
        return delta ? value_apply(local->value, delta) : NULL;
}

static Answer *begin_answer(const LocalNode *local, Value *planned, const Check *check) {
        g_autoptr(GPtrArray) warnings = diagnostic_list_new();
        Answer *answer = answer_new();

        answer->trial = trial_new();
        answer->trial->votes = object_list_new(&explained_vote_type);
        answer->warnings = object_list_new(&document_warning_type);
        change_warn_committed(local->value, planned, local_time(local), warnings);
        FOREACH (const Diagnostic, warning, warnings)
                g_ptr_array_add(answer->warnings, document_warning_of(warning));
        return answer;
}

void trials_try(Trials *trials, const char *id_or_name, const char *fields, Call *call) {
        _cleanup_(change_answer_freep) ChangeAnswer *outcome = NULL;
        _cleanup_(value_unrefp) Value *planned = NULL;
        const Check *check;
        Inquiry *inquiry;

        if (trials->inquiries->len >= TRIALS_AT_ONCE)
                return call_fail(call, CHANGE_REFUSED,
                                "%d checks are already being tried. Try again in a moment.", TRIALS_AT_ONCE);

        planned = trial_plan(trials->local, &check_type, id_or_name, fields, &outcome);
        if (!planned)
                return call_answer(call, &(ManagerAnswer){ .outcome = outcome->outcome,
                                                         .text = outcome->text,
                                                         .error = outcome->error });

        check = value_object(planned, RECORD_CHECK, outcome->object_id);
        if (!check_has_probe(check))
                return call_fail(call, CHANGE_REFUSED, "A %s check has no probe, so it cannot be tried.",
                                check_type_name(check));

        inquiry = g_new(Inquiry, 1);
        *inquiry = (Inquiry){
                .trials = trials,
                .call = call,
                .planned = value_ref(planned),
                .check = check,
                .answer = begin_answer(trials->local, planned, check),
        };
        g_ptr_array_add(trials->inquiries, inquiry);
        ask_voters(inquiry, check);
}

/* ---- lifecycle ---- */

Trials *trials_new(LocalNode *local, TrialProbes *probes) {
        Trials *trials = g_new0(Trials, 1);

        trials->local = local;
        trials->probes = probes;
        trials->inquiries = g_ptr_array_new_with_free_func(inquiry_free);
        return trials;
}

Trials *trials_free(Trials *trials) {
        if (!trials)
                return NULL;

        FOREACH (const Inquiry, inquiry, trials->inquiries)
                call_fail(inquiry->call, CHANGE_REFUSED, "The node stopped during the dry run.");
        g_ptr_array_unref(trials->inquiries);
        g_free(trials);
        return NULL;
}
