/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagnosis/alert-trial.h"

#include "api/trial.h"
#include "base/limits.h"
#include "base/text.h"
#include "config/diagnostic.h"
#include "core/core.h"
#include "diagnosis/trial.h"
#include "model/answer-reason.h"
#include "model/destination.h"
#include "model/failed-test.h"
#include "model/form-words.h"
#include "node/credentials.h"
#include "node/messages.h"
#include "wording/message.h"

#define RESULTS_KEPT 16
#define RESULT_USEC USEC_PER_HOUR /* an older result says too little about the server */

struct AlertTrials {
        LocalNode *local;
        SenderContext *senders;
        GPtrArray *list;    /* of AlertTrial */
        GPtrArray *results; /* of Result, newest first */
};

/* It serves one save. Later edits find another revision, so a failure that a test of the saved alert has
 * ended does not return. */
typedef struct Result {
        uint64_t revision; /* of the saved alert when the trial ended; 0: the alert was new */
        Alert *alert;      /* as it would be saved */
        FailedTest *test;  /* as in Change.trial */
} Result;

typedef struct AlertTrial {
        AlertTrials *trials;
        Call *call;
        Value *planned;
        Alert *alert;        /* with the secrets of its credentials */
        usec_t when;         /* names the incident of the test */
        GPtrArray *attempts; /* of Attempt: those in flight */
        GString *answer;
        GString *fact;  /* the same for a form */
        char *failure;  /* the answer to the last attempt that has failed, or NULL */
        Reason *reason; /* of that attempt, or NULL */
        bool all_delivered;
} AlertTrial;

typedef struct Attempt {
        AlertTrial *trial;
        char *recipient;
        NoticeEvent event;
        Sending *sending;
} Attempt;

static void attempt_free(void *p) {
        Attempt *attempt = p;

        (void) send_cancel(attempt->sending);
        g_free(attempt->recipient);
        g_free(attempt);
}

static void alert_trial_free(void *p) {
        AlertTrial *trial = p;

        g_ptr_array_unref(trial->attempts);
        (void) g_string_free(trial->answer, /* free_segment= */ TRUE);
        (void) g_string_free(trial->fact, /* free_segment= */ TRUE);
        g_free(trial->failure);
        (void) reason_free(trial->reason);
        (void) alert_free(trial->alert);
        (void) value_unref(trial->planned);
        g_free(trial);
}

/* ---- results ---- */

static void result_free(void *p) {
        Result *result = p;

        (void) alert_free(result->alert);
        (void) failed_test_free(result->test);
        g_free(result);
}

static uint64_t saved_revision(const AlertTrials *trials, const Alert *alert) {
        const Alert *saved = value_object(trials->local->value, RECORD_ALERT, alert->id);

        return saved ? saved->revision : 0;
}

/* A faulty template fails the trial, but its message arrives with the default text. */
static void remember(const AlertTrial *trial) {
        const FailedTest test = {
                .at = local_time(trial->trials->local), .answer = trial->failure, .reason = trial->reason
        };
        GPtrArray *results = trial->trials->results;
        Result *result = g_new(Result, 1);

        result->revision = saved_revision(trial->trials, trial->alert);
        result->alert = alert_copy(value_object(trial->planned, RECORD_ALERT, trial->alert->id));
        result->test = failed_test_copy(&test);
        g_ptr_array_insert(results, 0, result);
        if (results->len > RESULTS_KEPT)
                g_ptr_array_set_size(results, RESULTS_KEPT);
}

static void forget_old_results(AlertTrials *trials) {
        const usec_t now = local_time(trials->local);

        for (unsigned i = trials->results->len; i-- > 0;)
                if (usec_distance(now, ((const Result *) trials->results->pdata[i])->test->at) > RESULT_USEC)
                        g_ptr_array_remove_index(trials->results, i);
}

void alert_trials_attach(AlertTrials *trials, Change *change) {
        const bool saves_alert = (change->kind == CHANGE_ADD || change->kind == CHANGE_EDIT) &&
                                 g_strcmp0(change->object_kind, alert_type.name) == 0;
        _cleanup_(change_answer_freep) ChangeAnswer *outcome = NULL;
        _cleanup_(value_unrefp) Value *planned = NULL;
        const Alert *alert;

        forget_old_results(trials);
        if (!saves_alert || trials->results->len == 0)
                return;
        planned = trial_plan(trials->local, &alert_type, change->target ?: "", change->body, &outcome);
        if (!planned)
                return;

        alert = value_object(planned, RECORD_ALERT, outcome->object_id);
        FOREACH (const Result, result, trials->results)
                if (result->revision == saved_revision(trials, alert) &&
                                alert_same_destination(result->alert, alert)) {
                        change->trial = failed_test_copy(result->test);
                        return;
                }
}

/* ---- the answer ---- */

static void add_line(GString *lines, bool is_good, const char *subject, const char *text) {
        g_string_append_printf(lines, "%s%s: %s: %s", lines->len > 0 ? "\n" : "", subject,
                        is_good ? "delivered" : "failed", text ?: "no answer");
}

static void say(AlertTrial *trial, const char *recipient, const AttemptOutcome *outcome) {
        const bool is_good = outcome->result == ATTEMPT_DELIVERED;
        g_autofree char *fact = answer_for_form(outcome->answer, outcome->reason);

        add_line(trial->answer, is_good, recipient, outcome->answer);
        add_line(trial->fact, is_good, recipient, fact);
        if (is_good)
                return;
        trial->all_delivered = false;
        g_free(trial->failure);
        trial->failure = text_clean(
                        text_is_set(outcome->answer) ? outcome->answer : "no answer", DETAIL_MAX_BYTES);
        (void) reason_free(trial->reason);
        trial->reason = reason_copy(outcome->reason);
}

static void say_fault(AlertTrial *trial, const Diagnostic *fault) {
        g_autofree char *label = form_label(&alert_type, fault->field ?: "template");

        add_line(trial->answer, /* is_good= */ false, fault->field, fault->text);
        add_line(trial->fact, /* is_good= */ false, label, diagnostic_fact(fault));
        trial->all_delivered = false;
}

static void reply_if_complete(AlertTrial *trial) {
        const TestResult result = {
                .alert = trial->alert->name,
                .delivered = trial->all_delivered,
                .answer = trial->answer->str,
                .fact = g_string_equal(trial->fact, trial->answer) ? NULL : trial->fact->str,
                .reason = trial->reason,
        };
        g_autoptr(GPtrArray) results = g_ptr_array_new_with_free_func(test_result_free_item);

        if (trial->attempts->len > 0)
                return;
        remember(trial);
        g_ptr_array_add(results, test_result_copy(&result));
        call_answer(trial->call, &(ManagerAnswer){ .outcome = CHANGE_DONE, .tests = results });
        (void) g_ptr_array_remove_fast(trial->trials->list, trial);
}

/* ---- sending ---- */

static Notice *make_notice(const AlertTrial *trial, NoticeEvent event) {
        g_autofree char *id = g_uuid_string_random();

        return core_test_notice(trial->planned, trial->alert->id, id, event, trial->when,
                        local_node_id(trial->trials->local));
}

static bool is_always_allowed(void *userdata) {
        return true;
}

static void start(AlertTrial *trial, const char *recipient, NoticeEvent event);

static void on_sent(void *userdata, const AttemptOutcome *outcome) {
        Attempt *attempt = userdata;
        AlertTrial *trial = attempt->trial;
        const bool may_have_arrived =
                        outcome->result == ATTEMPT_DELIVERED || outcome->result == ATTEMPT_UNKNOWN;

        attempt->sending = NULL; /* frees itself after this call */
        say(trial, attempt->recipient, outcome);
        /* A service that keeps incidents would leave that of the test open. */
        if (may_have_arrived && attempt->event == NOTICE_DOWN && alert_is_per_incident(trial->alert))
                start(trial, attempt->recipient, NOTICE_RECOVERED);
        (void) g_ptr_array_remove_fast(trial->attempts, attempt);
        reply_if_complete(trial);
}

static void start(AlertTrial *trial, const char *recipient, NoticeEvent event) {
        _cleanup_(notice_freep) Notice *notice = make_notice(trial, event);
        _cleanup_(message_freep) Message *message = NULL;
        g_autoptr(GPtrArray) faults = diagnostic_list_new();
        Attempt *attempt = g_new(Attempt, 1);
        unsigned flags;
        int r;

        *attempt = (Attempt){ .trial = trial, .recipient = g_strdup(recipient), .event = event };
        r = message_render(trial->planned, notice, &message, &flags, faults);
        FOREACH (const Diagnostic, fault, faults) /* the default text is sent instead */
                say_fault(trial, fault);
        if (r >= 0)
                r = send_start(trial->trials->senders, trial->alert, recipient, message, is_always_allowed,
                                on_sent, attempt, &attempt->sending);
        if (r < 0) {
                say(trial, recipient,
                                &(AttemptOutcome){ .result = ATTEMPT_UNREACHED, .answer = g_strerror(-r) });
                attempt_free(attempt);
                return;
        }
        g_ptr_array_add(trial->attempts, attempt);
}

/* ---- the request ---- */

static void begin(AlertTrials *trials, Value *planned_consumed, Alert *alert_consumed, Call *call) {
        AlertTrial *trial = g_new(AlertTrial, 1);
        _cleanup_(notice_freep) Notice *notice = NULL;

        *trial = (AlertTrial){
                .trials = trials,
                .call = call,
                .planned = planned_consumed,
                .alert = alert_consumed,
                .when = local_time(trials->local),
                .attempts = g_ptr_array_new_with_free_func(attempt_free),
                .answer = g_string_new(NULL),
                .fact = g_string_new(NULL),
                .all_delivered = true,
        };
        g_ptr_array_add(trials->list, trial);
        notice = make_notice(trial, NOTICE_DOWN);
        FOREACH (const Recipient, recipient, notice->recipients)
                start(trial, recipient->address, NOTICE_DOWN);
        reply_if_complete(trial);
}

void alert_trials_try(AlertTrials *trials, const char *id_or_name, const char *fields, Call *call) {
        _cleanup_(change_answer_freep) ChangeAnswer *outcome = NULL;
        _cleanup_(value_unrefp) Value *planned = NULL;
        g_autofree char *error = NULL;
        const Alert *alert;
        Alert *resolved;

        if (trials->list->len >= TRIALS_AT_ONCE)
                return call_fail(call, CHANGE_REFUSED,
                                "%d alerts are already being tested. Try again in a moment.",
                                TRIALS_AT_ONCE);

        planned = trial_plan(trials->local, &alert_type, id_or_name, fields, &outcome);
        if (!planned)
                return call_answer(call, &(ManagerAnswer){ .outcome = outcome->outcome,
                                                         .text = outcome->text,
                                                         .error = outcome->error });

        alert = value_object(planned, RECORD_ALERT, outcome->object_id);
        if (!peer_is_among(value_peer(planned, local_node_id(trials->local)), alert->senders))
                return call_fail(call, CHANGE_REFUSED,
                                "This node does not send for the alert. Save the alert, and test it then.");
        if (credentials_resolve(alert, &resolved, &error) < 0)
                return call_fail(call, CHANGE_REFUSED, "This node cannot send the test: %s.", error);
        begin(trials, TAKE_PTR(planned), resolved, call);
}

/* ---- lifecycle ---- */

AlertTrials *alert_trials_new(LocalNode *local, SenderContext *senders) {
        AlertTrials *trials = g_new(AlertTrials, 1);

        *trials = (AlertTrials){
                .local = local,
                .senders = senders,
                .list = g_ptr_array_new_with_free_func(alert_trial_free),
                .results = g_ptr_array_new_with_free_func(result_free),
        };
        return trials;
}

AlertTrials *alert_trials_free(AlertTrials *trials) {
        if (!trials)
                return NULL;

        FOREACH (const AlertTrial, trial, trials->list)
                call_fail(trial->call, CHANGE_UNKNOWN_OUTCOME,
                                "The node stopped during the test. The message may have been sent.");
        g_ptr_array_unref(trials->list);
        g_ptr_array_unref(trials->results);
        g_free(trials);
        return NULL;
}
