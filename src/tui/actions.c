/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "tui/actions.h"

#include <assert.h>
#include <string.h>

#include "ctl/show.h"
#include "tui/edits.h"
#include "tui/popup.h"
#include "tui/why-view.h"
#include "wire/codec.h"

#define ON_PEERS (1u << TAB_PEERS)
#define ON_CHECKS (1u << TAB_CHECKS)
#define ON_ALERTS (1u << TAB_ALERTS)

/* ---- an answer ---- */

/* What is said when the daemon has done it. */
typedef struct Request {
        ActionContext *context;
        char *done_text;
} Request;

G_GNUC_PRINTF(2, 3)
static Request *request_new(ActionContext *context, const char *format, ...) {
        Request *request = g_new0(Request, 1);
        va_list ap;

        request->context = context;
        va_start(ap, format);
        request->done_text = g_strdup_vprintf(format, ap);
        va_end(ap);
        return request;
}

static Request *request_free(Request *request) {
        g_free(request->done_text);
        g_free(request);
        return NULL;
}

static void on_done(void *userdata, const ClientError *error, const Answer *answer) {
        Request *request = userdata;

        request->context->report(
                        request->context->userdata, !error, error ? error->text : request->done_text);
        (void) request_free(request);
}

/* ---- enable, disable ---- */

static void switch_row(ActionContext *context, Tab tab, const void *row) {
        const bool is_check = tab == TAB_CHECKS;
        const bool disabled = is_check ? ((const Check *) row)->disabled : ((const Alert *) row)->disabled;
        const char *id = is_check ? ((const Check *) row)->id : ((const Alert *) row)->id;
        const char *name = is_check ? ((const Check *) row)->name : ((const Alert *) row)->name;
        g_autofree char *json = client_arguments("id_or_name", id, NULL);

        client_ask(context->client,
                        is_check ? (disabled ? "EnableCheck" : "DisableCheck")
                                 : (disabled ? "EnableAlert" : "DisableAlert"),
                        json, on_done,
                        request_new(context, "%s %s is %s", is_check ? "check" : "alert", name,
                                        disabled ? "enabled" : "disabled"));
}

/* ---- the default flag ---- */

static void toggle_default(ActionContext *context, Tab tab, const void *row) {
        g_autoptr(GString) json = g_string_new("{\"id_or_name\":");
        const Alert *alert = row;

        codec_append_text(json, alert->id);
        g_string_append_printf(json, ",\"fields\":{\"default\":%s,\"revision\":%" G_GUINT64_FORMAT "}}",
                        alert->is_default ? "false" : "true", alert->revision);
        client_ask(context->client, "EditAlert", json->str, on_done,
                        request_new(context,
                                        alert->is_default ? "alert %s is no default any more"
                                                          : "alert %s is a default now",
                                        alert->name));
}

/* ---- a test message ---- */

static void tested(Request *request, const ClientError *error, const Answer *answer, bool is_check) {
        g_autofree char *status = NULL, *text = NULL;
        bool delivered = false;

        if (answer)
                status = test_results_text(answer->results, is_check, &delivered);
        if (delivered && *status)
                text = g_strdup_printf(
                                "%s:%s%s", request->done_text, strchr(status, '\n') ? "\n" : " ", status);
        request->context->report(request->context->userdata, delivered, error ? error->text : text ?: status);
        (void) request_free(request);
}

static void on_alert_tested(void *userdata, const ClientError *error, const Answer *answer) {
        tested(userdata, error, answer, /* is_check= */ false);
}

static void on_check_tested(void *userdata, const ClientError *error, const Answer *answer) {
        tested(userdata, error, answer, /* is_check= */ true);
}

static void test_alert(ActionContext *context, Tab tab, const void *row) {
        const Alert *alert = row;
        g_autofree char *json = client_arguments("id_or_name", alert->id, NULL);
        g_autofree char *begun = g_strdup_printf("sending a test message by %s …", alert->name);

        context->report(context->userdata, /* is_good= */ true, begun);
        client_ask(context->client, "TestAlert", json, on_alert_tested,
                        request_new(context, "test message sent by %s", alert->name));
}

/* ---- an invented transition ---- */

static const char *const test_states[] = { "down", "recovered", "up", NULL };

typedef struct CheckTest {
        ActionContext *context;
        char *id;
        char *name;
} CheckTest;

static void check_test_free(void *userdata) {
        CheckTest *test = userdata;

        g_free(test->id);
        g_free(test->name);
        g_free(test);
}

static void on_state(unsigned i, void *userdata) {
        CheckTest *test = userdata;
        ActionContext *context = test->context;
        g_autofree char *json = client_arguments("id_or_name", test->id, "state", test_states[i], NULL);
        g_autofree char *begun = g_strdup_printf(
                        "telling the alerts of %s that it is %s …", test->name, test_states[i]);

        context->report(context->userdata, /* is_good= */ true, begun);
        client_ask(context->client, "TestCheck", json, on_check_tested,
                        request_new(context, "test of %s sent", test->name));
}

static void test_check(ActionContext *context, Tab tab, const void *row) {
        const Check *check = row;
        CheckTest *test = g_new0(CheckTest, 1);

        test->context = context;
        test->id = g_strdup(check->id);
        test->name = g_strdup(check->name);
        dialogs_push(context->dialogs, picker_new("Tell its alerts, as a test, that it is", test_states,
                                                       on_state, test, check_test_free));
}

/* ---- the table ---- */

const Action actions[] = {
        { '\r', ON_CHECKS, true, "why", NULL, "checks: why it is as it is", why_open },
        { 'a', ON_PEERS | ON_CHECKS | ON_ALERTS, false, "add", NULL, "add a node, check or alert",
                        edit_add },
        { 'e', ON_PEERS | ON_CHECKS | ON_ALERTS, true, "edit", NULL, "edit what is selected", edit_change },
        { 'd', ON_PEERS | ON_CHECKS | ON_ALERTS, true, "remove", "del",
                        "remove what is selected, after a question", edit_remove },
        { 't', ON_CHECKS, true, "test", NULL, "checks: tell its alerts, as a test, that it is down or up",
                        test_check },
        { 't', ON_ALERTS, true, "test", NULL, "alerts: send a test message", test_alert },
        { 'D', ON_ALERTS, true, "default", NULL, "alerts: make it a default one, or no more",
                        toggle_default },
        { 'x', ON_CHECKS | ON_ALERTS, true, "on/off", NULL, "checks, alerts: disable, or enable",
                        switch_row },
        {},
};

const Action *action_find(Tab tab, gunichar key) {
        for (const Action *action = actions; action->key; action++)
                if (action->key == key && action->tabs & 1u << tab)
                        return action;
        return NULL;
}
