/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "effects/test-messages.h"

#include <assert.h>
#include <string.h>

#include "alerts/stand-ins.h"
#include "base/limits.h"
#include "base/text.h"
#include "consensus/refusal.h"
#include "delivery/failed-tests.h"
#include "effects/quota.h"
#include "model/reason.h"
#include "node/messages.h"
#include "transport/transport.h"
#include "wire/codec.h"

#define MASTER_DEADLINE_USEC (80 * USEC_PER_SEC) /* less than quctl waits */

/* One request: it tests one alert, or all that apply to a check. */
typedef struct Test {
        TestMessages *tests;
        char *asker;         /* node ID */
        Call *caller;        /* a local caller, or NULL */
        TransportCall *call; /* a remote caller, or NULL */
        char *check_id;      /* NULL: the message is about an invented check */
        NoticeEvent event;
        ReportText *report; /* or NULL */
        GPtrArray *results; /* of TestResult, one for each alert */
        uint64_t *numbers;  /* of core_test(), by result */
        unsigned n_begun;
        unsigned n_running;
        size_t size, fact_size; /* of all answers, and of their facts */
} Test;

struct TestMessages {
        LocalNode *local;
        Quota *quota;
        GPtrArray *list; /* of Test */
};

static void test_free(void *p) {
        Test *test = p;

        calls_forget(test->tests->local->calls, test);
        g_ptr_array_unref(test->results);
        g_free(test->numbers);
        g_free(test->check_id);
        (void) report_text_free(test->report);
        g_free(test->asker);
        g_free(test);
}

/* ---- the answer ---- */

static void answer_caller(Call *call, GPtrArray *results) {
        call_answer(call, &(ManagerAnswer){ .outcome = CHANGE_DONE, .tests = results });
}

static void end(Test *test) {
        g_autofree char *text = NULL;

        if (test->caller)
                answer_caller(test->caller, test->results);
        else {
                text = codec_encode_text(&test_results_type, &(TestResults){ test->results });
                transport_call_reply(test->call, text);
        }
        quota_return(test->tests->quota, test->asker);
        g_ptr_array_remove_fast(test->tests->list, test);
}

/* ---- one alert after another ---- */

/* What does not fit into one answer is left out. */
static void settle(Test *test, unsigned i, const TestEffect *outcome) {
        TestResult *result = g_ptr_array_index(test->results, i);
        const char *fact = g_strcmp0(outcome->fact, outcome->text) != 0 ? outcome->fact : NULL;

        test->size += strlen(outcome->text);
        test->fact_size += strlen(fact ?: "");
        result->delivered = outcome->delivered;
        result->answer = g_strdup(test->size <= TEST_TEXT_MAX_BYTES ? outcome->text : "(omitted)");
        result->fact = test->size + test->fact_size <= TEST_TEXT_MAX_BYTES ? g_strdup(fact) : NULL;
        result->reason = reason_copy(outcome->reason);
}

static void begin_alert(Test *test, unsigned i) {
        const TestResult *result = g_ptr_array_index(test->results, i);

        test->numbers[i] = core_test(test->tests->local->core, instant_now(),
                        &(CoreTest){ .alert = result->alert,
                                        .check_id = test->check_id,
                                        .event = test->event,
                                        .report = test->report });
        if (test->numbers[i] > 0)
                test->n_running++;
        else
                settle(test, i,
                                &(TestEffect){ .text = "not sent: the check, the alert or its recipients "
                                                       "were removed" });
}

static void advance(Test *test) {
        LocalNode *local = test->tests->local;

        while (test->n_running < TEST_ALERTS_AT_ONCE && test->n_begun < test->results->len)
                begin_alert(test, test->n_begun++);
        if (test->n_running == 0)
                end(test);
        local_run(local);
}

static void on_recorded(void *userdata, const ManagerAnswer *answer) {
        Test *test = userdata;

        test->n_running--;
        advance(test);
}

/* The caller gets the result after the commit, so that its next command shows the same. */
static void record(Test *test, const Change *change) {
        if (change)
                local_change(test->tests->local, change_copy(change), /* deadline_usec= */ 0, on_recorded,
                                test);
        else
                on_recorded(test, /* answer= */ NULL);
}

void test_messages_attempted(TestMessages *tests, const CoreEffect *effect) {
        const Notice *notice = effect->attempt.notice->object;
        const bool has_arrived = effect->attempt.delivered && !effect->attempt.skipped;
        Change *change = has_arrived ? failed_test_forget(tests->local->value, notice->alert_id) : NULL;

        if (change)
                local_change(tests->local, change, /* deadline_usec= */ 0, /* done= */ NULL, tests);
}

void test_messages_sent(TestMessages *tests, const CoreEffect *effect) {
        for (unsigned i = 0; i < tests->list->len; i++) {
                Test *test = g_ptr_array_index(tests->list, i);

                for (unsigned k = 0; k < test->n_begun; k++) {
                        if (test->numbers[k] != effect->number)
                                continue;
                        settle(test, k, &effect->test);
                        record(test, effect->test.change);
                        return;
                }
        }
}

/* ---- a request ---- */

/* The test of a check must not alarm its customer. */
static GPtrArray *provider_alerts(const Value *value) {
        GPtrArray *alerts = value_in_order(value, RECORD_ALERT);

        for (unsigned i = alerts->len; i-- > 0;)
                if (((const Alert *) alerts->pdata[i])->customer)
                        (void) g_ptr_array_remove_index(alerts, i);
        return alerts;
}

/* All of these that are notified of the check; or, without one, the alert. */
static GPtrArray *find_alerts(const Value *value, const Check *check, const Alert *alert) {
        g_autoptr(GPtrArray) alerts = NULL;

        if (check) {
                alerts = provider_alerts(value);
                return alerts_or_stand_ins(value, check, alerts);
        }
        alerts = g_ptr_array_new();
        if (alert)
                g_ptr_array_add(alerts, (void *) alert);
        return g_steal_pointer(&alerts);
}

/* Has either a local caller or a remote call. */
typedef struct Request {
        const char *asker;
        Call *caller;
        TransportCall *call;
        const Check *check; /* or */
        const Alert *alert;
        NoticeEvent event;
        const ReportText *report; /* for the alert, or NULL */
} Request;

static bool begin(TestMessages *tests, const Request *request, char **reterr_text) {
        const LocalNode *local = tests->local;
        g_autoptr(GPtrArray) alerts = find_alerts(local->value, request->check, request->alert);
        Test *test;

        if (!local_is_master(local)) {
                *reterr_text = g_strdup("The master has changed. Try again.");
                return false;
        }
        if (alerts->len == 0) {
                *reterr_text = g_strdup(
                                "The check or alert does not exist, or no alert applies to the check.");
                return false;
        }
        if (!quota_take(tests->quota, request->asker, reterr_text))
                return false;

        test = g_new0(Test, 1);
        *test = (Test){
                .tests = tests, .caller = request->caller, .call = request->call, .event = request->event
        };
        test->asker = g_strdup(request->asker);
        test->report = report_text_copy(request->report);
        test->check_id = g_strdup(request->check ? request->check->id : NULL);
        test->numbers = g_new0(uint64_t, alerts->len);
        test->results = g_ptr_array_new_with_free_func(test_result_free_item);
        for (unsigned i = 0; i < alerts->len; i++) {
                TestResult *result = test_result_new();

                result->alert = g_strdup(((const Alert *) g_ptr_array_index(alerts, i))->name);
                g_ptr_array_add(test->results, result);
        }
        g_ptr_array_add(tests->list, test);
        advance(test);
        return true;
}

void test_messages_call(TestMessages *tests, const char *from, const char *method, const char *params,
                TransportCall *call) {
        const Value *value = tests->local->value;
        _cleanup_(test_alert_params_freep) TestAlertParams *alert = NULL;
        _cleanup_(test_check_params_freep) TestCheckParams *check = NULL;
        Request request = { .asker = from, .call = call };
        g_autofree char *error = NULL;
        int r;

        if (strcmp(method, METHOD_TEST_ALERT) == 0)
                r = codec_decode(&test_alert_params_type, params, strlen(params), (void **) &alert, &error);
        else
                r = codec_decode(&test_check_params_type, params, strlen(params), (void **) &check, &error);
        if (r >= 0) {
                request.alert = alert ? value_alert(value, alert->alert) : NULL;
                request.check = check ? value_object(value, RECORD_CHECK, check->check) : NULL;
                request.event = check ? (NoticeEvent) check->event : NOTICE_DOWN;
                request.report = alert ? alert->report : NULL;
                request.event = request.report ? NOTICE_REPORT : request.event;
        }
        if (r < 0 || !begin(tests, &request, &error))
                transport_call_fail(call, error);
}

/* ---- lifecycle ---- */

TestMessages *test_messages_new(LocalNode *local) {
        TestMessages *tests = g_new0(TestMessages, 1);

        assert(local);

        tests->local = local;
        tests->quota = quota_new();
        tests->list = g_ptr_array_new_with_free_func(test_free);
        return tests;
}

void test_messages_abort(TestMessages *tests) {
        static const char stopped[] =
                        "The master stopped during the test. The notification may have been sent.";

        if (!tests)
                return;

        for (unsigned i = 0; i < tests->list->len; i++) {
                const Test *test = g_ptr_array_index(tests->list, i);

                if (test->caller)
                        call_fail(test->caller, CHANGE_UNKNOWN_OUTCOME, "%s", stopped);
                else
                        transport_call_fail(test->call, stopped);
        }
        g_ptr_array_set_size(tests->list, 0);
}

TestMessages *test_messages_free(TestMessages *tests) {
        if (!tests)
                return NULL;

        g_ptr_array_unref(tests->list);
        (void) quota_free(tests->quota);
        g_free(tests);
        return NULL;
}

/* ---- the verbs ---- */

static void on_tested(void *userdata, int error, const char *result, const char *text) {
        g_autoptr(GPtrArray) results = NULL;
        TestResults *decoded = NULL;
        Call *call = userdata;

        if (error >= 0 && codec_decode(&test_results_type, result, strlen(result), (void **) &decoded,
                                          NULL) >= 0)
                results = g_steal_pointer(&decoded->tests);
        (void) test_results_free(decoded);
        if (!results) {
                call_fail(call, CHANGE_REFUSED, "The master failed to send the test notification: %s",
                                text ?: "no answer");
                return;
        }
        g_ptr_array_set_free_func(results, test_result_free_item);
        answer_caller(call, results);
}

static int ask_master(const LocalNode *local, const Request *request) {
        g_autofree char *params = NULL;

        if (request->check)
                params = codec_encode_text(&test_check_params_type,
                                &(TestCheckParams){ request->check->id, (int) request->event });
        else
                params = codec_encode_text(&test_alert_params_type,
                                &(TestAlertParams){ request->alert->id, (ReportText *) request->report });
        return transport_call(local->transport, local_master(local),
                        request->check ? METHOD_TEST_CHECK : METHOD_TEST_ALERT, params,
                        /* urgent= */ false, now_boottime() + MASTER_DEADLINE_USEC, on_tested,
                        request->caller);
}

static void route_test(TestMessages *tests, Request *request) {
        const LocalNode *local = tests->local;
        const char *master = local_master(local);
        g_autofree char *error = NULL;

        request->asker = local_node_id(local);
        if (!*master) {
                g_autofree char *refusal = refusal_without_quorum(
                                consensus_census(core_consensus(local->core), now_boottime()),
                                "No test notification was sent.");

                call_fail(request->caller, CHANGE_NO_QUORUM, "%s", refusal);
        } else if (local_is_master(local)) {
                if (!begin(tests, request, &error))
                        call_fail(request->caller, CHANGE_REFUSED, "%s", error);
        } else if (ask_master(local, request) < 0)
                call_fail(request->caller, CHANGE_REFUSED,
                                "Cannot reach the master from this node. Run the command on node %s.",
                                value_node_name(local->value, master));
}

void test_messages_report(
                TestMessages *tests, const char *id_or_name, const ReportText *report, Call *call) {
        const LocalNode *local = tests->local;
        Request request = {
                .caller = call,
                .alert = value_alert(local->value, id_or_name),
                .event = report ? NOTICE_REPORT : NOTICE_DOWN,
                .report = report,
        };

        if (!request.alert)
                call_fail_missing(request.caller, "alert", id_or_name);
        else
                route_test(tests, &request);
}

void test_messages_alert(TestMessages *tests, const char *id_or_name, Call *call) {
        test_messages_report(tests, id_or_name, /* report= */ NULL, call);
}

static int event_from_state(const char *state) {
        static const struct {
                const char *state;
                NoticeEvent event;
        } table[] = { { "", NOTICE_DOWN }, { "down", NOTICE_DOWN }, { "recovered", NOTICE_RECOVERED },
                { "up", NOTICE_UP }, { "unstable", NOTICE_UNSTABLE }, { "stable", NOTICE_STABLE } };

        for (size_t i = 0; i < G_N_ELEMENTS(table); i++)
                if (g_ascii_strcasecmp(table[i].state, state) == 0)
                        return (int) table[i].event;
        return -EINVAL;
}

void test_messages_check(TestMessages *tests, const char *id_or_name, const char *state, Call *call) {
        const LocalNode *local = tests->local;
        const Check *check = value_check(local->value, id_or_name);
        g_autoptr(GPtrArray) alerts = check ? find_alerts(local->value, check, NULL) : NULL;
        int event = event_from_state(state);
        Request request = { .caller = call, .check = check, .event = (NoticeEvent) event };

        if (!check)
                call_fail_missing(request.caller, "check", id_or_name);
        else if (event < 0)
                call_fail(request.caller, CHANGE_INVALID,
                                "Invalid state \"%.64s\". Use one of down, recovered, up, unstable, stable.",
                                state);
        else if (alerts->len == 0) {
                g_autofree char *word = text_shell_word(check->name);
                g_autofree char *fact = g_strdup_printf("No alert applies to check %s.", check->name);
                g_autofree char *hint = g_strdup_printf(
                                " Attach one with \"quctl check edit %s --alerts=ALERT\", or run "
                                "\"quctl alert default ALERT on\".",
                                word);

                call_fail_with_hint(request.caller, CHANGE_REFUSED, /* field= */ NULL, fact, hint);
        } else
                route_test(tests, &request);
}
