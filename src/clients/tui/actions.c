/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "tui/actions.h"

#include <assert.h>
#include <string.h>

#include "display/cells.h"
#include "model/form-words.h"
#include "model/kinds.h"
#include "tui/alert-dialog.h"
#include "tui/change-report.h"
#include "tui/headline-report.h"
#include "tui/hold-dialog.h"
#include "tui/node-dialog.h"
#include "tui/object-dialog.h"
#include "tui/grave-warning.h"
#include "tui/popup.h"
#include "tui/why-view.h"
#include "wire/codec.h"

#define ON_PEERS (1u << TAB_PEERS)
#define ON_CHECKS (1u << TAB_CHECKS)
#define ON_ALERTS (1u << TAB_ALERTS)

static const char *const nouns[_TAB_MAX] = { "node", "check", "alert" };

/* ---- requests ---- */

/* What a dialog or a call remembers of the selected row, which may be gone when the answer arrives. */
typedef struct Request {
        ActionContext *context;
        Tab tab;
        char *id;
        char *name;
        char *done_text; /* reported if the call succeeds */
        const char *warning; /* of a removal */
} Request;

static void request_clear(void *data) {
        Request *request = data;

        g_free(request->id);
        g_free(request->name);
        g_free(request->done_text);
}

static void request_unref(void *request) {
        g_rc_box_release_full(request, request_clear);
}

static Request *request_for(ActionContext *context, Tab tab, const void *row) {
        Request *request = g_rc_box_new0(Request);
        const Check *check = row;
        const Alert *alert = row;

        request->context = context;
        request->tab = tab;
        request->id = g_strdup(tab_models[tab]->id(row));
        request->name = g_strdup(tab == TAB_PEERS    ? peer_name(row)
                                 : tab == TAB_CHECKS ? check->name
                                                     : alert->name);
        return request;
}

static void report(const Request *request, bool is_good, const char *text) {
        request->context->report(request->context->userdata, is_good, text);
}

static void on_done(void *userdata, const ClientError *error, const Answer *answer) {
        char **checks = answer ? answer->detached_from : NULL; /* only RemoveAlert returns them */
        g_autofree char *names = checks ? g_strjoinv(", ", checks) : NULL, *text = NULL;
        Request *request = userdata;

        text = names ? g_strdup_printf("%s Detached from: %s.", request->done_text, names) : NULL;
        if (error)
                report(request, /* is_good= */ false, error->text);
        else
                change_report(request->context, answer, text ?: request->done_text,
                                /* is_from_form= */ false);
        request_unref(request);
}

/* ---- adding ---- */

static void on_check_kind(unsigned i, void *userdata) {
        ActionContext *context = userdata;

        dialogs_push(context->dialogs,
                        object_dialog_new(context, &check_type, check_kinds[i].name, /* row= */ NULL));
}

/* Each choice begins with the kind: that is its key. */
static Dialog *pick_kind(
                ActionContext *context, const ObjectType *type, const char *title, PickerPicked picked) {
        const StrTab *kinds = object_field(type, "type")->names;
        g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
        g_auto(GStrv) choices = NULL;

        for (int i = 0; (size_t) i < kinds->n && kind_help(type, i); i++) {
                g_autofree char *choice =
                                g_strdup_printf("%-8s  %s", strtab_to_string(kinds, i), kind_help(type, i));

                g_strv_builder_add(builder, choice);
        }
        choices = g_strv_builder_end(builder);
        return picker_new(title, (const char *const *) choices, picked, context, /* free_userdata= */ NULL);
}

static void add_row(ActionContext *context, Tab tab, const void *row) {
        if (tab == TAB_ALERTS)
                alert_dialog_add(context);
        else
                dialogs_push(context->dialogs,
                                tab == TAB_PEERS ? node_dialog_add(context)
                                                 : pick_kind(context, &check_type, "Add a check",
                                                                   on_check_kind));
}

/* ---- editing ---- */

static void edit_row(ActionContext *context, Tab tab, const void *row) {
        const char *kind;

        if (tab == TAB_PEERS) {
                dialogs_push(context->dialogs, node_dialog_edit(context, row));
                return;
        }
        if (tab == TAB_ALERTS) {
                alert_dialog_edit(context, row);
                return;
        }
        kind = ((const Check *) row)->newer_type ? NULL : object_kind(&check_type, row);
        if (kind)
                dialogs_push(context->dialogs, object_dialog_new(context, &check_type, kind, row));
        else
                context->report(context->userdata,
                                /* is_good= */ false,
                                "Cannot edit: this version of quctl does not know the type. Upgrade quctl.");
}

static void toggle_enabled(ActionContext *context, Tab tab, const void *row) {
        const bool is_check = tab == TAB_CHECKS;
        const bool enable = is_check ? ((const Check *) row)->disabled : ((const Alert *) row)->disabled;
        Request *request = request_for(context, tab, row);
        g_autofree char *json = client_arguments("id_or_name", request->id, NULL);

        request->done_text = g_strdup_printf(
                        "%s %s %s.", enable ? "Enabled" : "Disabled", nouns[tab], request->name);
        headline_report_ask(context,
                        is_check ? (enable ? "EnableCheck" : "DisableCheck")
                                 : (enable ? "EnableAlert" : "DisableAlert"),
                        json, on_done, request);
}

static void toggle_default(ActionContext *context, Tab tab, const void *row) {
        g_autoptr(GString) json = g_string_new("{\"id_or_name\":");
        Request *request = request_for(context, tab, row);
        const Alert *alert = row;

        codec_append_text(json, alert->id);
        g_string_append_printf(json, ",\"fields\":{\"default\":%s,\"revision\":%" G_GUINT64_FORMAT "}}",
                        alert->is_default ? "false" : "true", alert->revision);
        request->done_text = g_strdup_printf("Alert %s is %s a default alert.", alert->name,
                        alert->is_default ? "no longer" : "now");
        client_ask(context->client, "EditAlert", json->str, on_done, request);
}

/* ---- removing ---- */

static void on_confirmed(bool yes, void *userdata) {
        static const char *const removers[_TAB_MAX] = { "RemoveNode", "RemoveCheck", "RemoveAlert" };
        Request *request = userdata;
        g_autofree char *json = client_arguments(
                        request->tab == TAB_PEERS ? "node_id" : "id_or_name", request->id, NULL);

        if (yes)
                headline_report_ask(request->context, removers[request->tab], json, on_done,
                                g_rc_box_acquire(request));
}

#define NODE_WARNING                                                                                        \
        "The node's key is banned permanently. The node must be reset before you can add it again."
#define ALERT_WARNING "The alert is detached from all checks."

static const char *removal_warning(Tab tab, const void *row) {
        const PeerInfo *peer = row;
        const AlertInfo *alert = row;

        if (tab == TAB_PEERS)
                return peer->self ? "You are connected to this node.\n" NODE_WARNING : NODE_WARNING;
        if (tab == TAB_ALERTS)
                return alert->pending > 0 ? ALERT_WARNING "\nIts pending notifications are discarded."
                                          : ALERT_WARNING;
        return "The state of the check is deleted too.";
}

/* The removal itself reports what has made the preview fail. */
static void ask_to_remove(void *request_consumed, const ClientError *error, const Answer *preview) {
        Request *request = request_consumed;
        g_autofree char *title = g_strdup_printf("Remove the %s", nouns[request->tab]);
        g_autofree char *question = g_strdup_printf("%s %s?", title, request->name);
        g_autofree char *incidents = grave_warning_sentence(preview);
        g_autofree char *text = g_strjoin("\n", request->warning, incidents, NULL);
        ActionContext *context = request->context;

        dialogs_push(context->dialogs,
                        question_new(title, text, question, on_confirmed, request, request_unref));
        context->redraw(context->userdata);
}

static void remove_row(ActionContext *context, Tab tab, const void *row) {
        Request *request = request_for(context, tab, row);
        g_autoptr(GString) json = g_string_new(NULL);

        request->done_text = g_strdup_printf("Removed %s %s.", nouns[tab], request->name);
        request->warning = removal_warning(tab, row);
        if (tab != TAB_ALERTS)
                return ask_to_remove(request, /* error= */ NULL, /* preview= */ NULL);
        grave_warning_begin_request(json, "RemoveAlert", request->id);
        g_string_append(json, "}}");
        client_ask(context->client, "PreviewWarnings", json->str, ask_to_remove, request);
}

/* ---- test notifications ---- */

static const char *const test_states[] = { "down", "recovered", "up", "unstable", "stable", NULL };

static void on_tested(void *userdata, const ClientError *error, const Answer *answer) {
        g_autofree char *results = NULL, *text = NULL;
        Request *request = userdata;
        bool delivered = false;

        if (answer)
                results = test_results_text(answer->results, request->tab == TAB_CHECKS, &delivered);
        if (delivered && *results)
                text = g_strdup_printf("Sent a test for %s %s:%s%s", nouns[request->tab], request->name,
                                strchr(results, '\n') ? "\n" : " ", results);
        report(request, delivered, error ? error->text : text ?: results);
        request_unref(request);
}

/* state: NULL for an alert */
static void send_test(Request *request_consumed, const char *method, const char *state) {
        Request *request = request_consumed;
        g_autofree char *json = client_arguments("id_or_name", request->id, "state", state, NULL);
        g_autofree char *text =
                        g_strdup_printf("Sending a test for %s %s …", nouns[request->tab], request->name);

        report(request, /* is_good= */ true, text);
        client_ask(request->context->client, method, json, on_tested, request);
}

static void test_alert(ActionContext *context, Tab tab, const void *row) {
        send_test(request_for(context, tab, row), "TestAlert", /* state= */ NULL);
}

static void on_test_state(unsigned i, void *request) {
        send_test(g_rc_box_acquire(request), "TestCheck", test_states[i]);
}

static void test_check(ActionContext *context, Tab tab, const void *row) {
        dialogs_push(context->dialogs, picker_new("Send a test notification", test_states, on_test_state,
                                                       request_for(context, tab, row), request_unref));
}

/* ---- probing ---- */

static void probe_check(ActionContext *context, Tab tab, const void *row) {
        Request *request = request_for(context, tab, row);
        g_autofree char *json = client_arguments("id_or_name", request->id, NULL);

        request->done_text = g_strdup_printf("The nodes are probing %s.", request->name);
        client_ask(context->client, "ProbeCheck", json, on_done, request);
}

/* ---- acknowledgements and maintenance ---- */

static void on_unacknowledge(bool yes, void *userdata) {
        g_autoptr(GString) json = g_string_new("{\"request\":{\"checks\":[");
        Request *request = userdata;

        codec_append_text(json, request->id);
        g_string_append(json, "]}}");
        if (yes)
                client_ask(request->context->client, "Unacknowledge", json->str, on_done,
                                g_rc_box_acquire(request));
}

static void on_end_window(bool yes, void *userdata) {
        Request *request = userdata;
        g_autofree char *json = client_arguments("id_or_name", request->name, NULL);

        if (yes)
                headline_report_ask(request->context, "EndWindow", json, on_done, g_rc_box_acquire(request));
}

static Dialog *ask_to_end(ActionContext *context, const CheckInfo *check, const HoldInfo *hold) {
        const bool is_window = hold->kind == HOLD_MAINTENANCE;
        const char *what = is_window ? "the maintenance window" : "the acknowledgement of";
        Request *request = request_for(context, TAB_CHECKS, check);
        g_autofree char *question = NULL;

        if (is_window) {
                g_free(request->name);
                request->name = g_strdup(hold->name ?: "");
        }
        question = g_strdup_printf("End %s %s?", what, request->name);
        request->done_text = g_strdup_printf("Ended %s %s.", what, request->name);
        return question_new("Resume notifications",
                        is_window ? "This applies to all checks of the window." : "", question,
                        is_window ? on_end_window : on_unacknowledge, request, request_unref);
}

static Dialog *start_or_end(ActionContext *context, const CheckInfo *check, HoldKind kind) {
        FOREACH (const HoldInfo, hold, check->holds)
                if (hold->kind == kind)
                        return ask_to_end(context, check, hold);
        return hold_dialog_new(context, kind, &check->check);
}

static void toggle_acknowledged(ActionContext *context, Tab tab, const void *row) {
        dialogs_push(context->dialogs, start_or_end(context, row, HOLD_ACKNOWLEDGED));
}

static void toggle_maintenance(ActionContext *context, Tab tab, const void *row) {
        dialogs_push(context->dialogs, start_or_end(context, row, HOLD_MAINTENANCE));
}

/* ---- the table ---- */

const Action actions[] = {
        { '\r', ON_CHECKS, true, "details", "why", "Show the details of a check", why_open },
        { 'a', ON_PEERS | ON_CHECKS | ON_ALERTS, false, "add", NULL, "Add a node, check or alert", add_row },
        { 'e', ON_PEERS | ON_CHECKS | ON_ALERTS, true, "edit", NULL, "Edit the selected row", edit_row },
        { 'd', ON_PEERS | ON_CHECKS | ON_ALERTS, true, "remove", "del",
                        "Remove the selected row, after confirmation", remove_row },
        { 't', ON_CHECKS, true, "test", NULL, "Test all alerts of a check", test_check, .is_rare = true },
        { 't', ON_ALERTS, true, "test", NULL, "Test an alert", test_alert },
        { 'D', ON_ALERTS, true, "default", NULL, "Toggle whether an alert applies to all checks",
                        toggle_default },
        { 'x', ON_CHECKS | ON_ALERTS, true, "on/off", NULL, "Enable or disable a check or alert",
                        toggle_enabled },
        { 'A', ON_CHECKS, true, "ack", NULL, "Acknowledge an outage, or end the acknowledgement",
                        toggle_acknowledged },
        { 'm', ON_CHECKS, true, "maint", NULL, "Start or end maintenance of a check", toggle_maintenance },
        { 'p', ON_CHECKS, true, "probe", NULL, "Probe a check now", probe_check },
        {},
};

const Action *action_find(Tab tab, gunichar key) {
        for (const Action *action = actions; action->key; action++)
                if (action->key == key && action->tabs & 1u << tab)
                        return action;
        return NULL;
}
