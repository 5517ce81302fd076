/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <stdio.h>
#include <string.h>

#include "base/boolean.h"
#include "base/text.h"
#include "ctl/careful-change.h"
#include "ctl/alert-view.h"
#include "ctl/call.h"
#include "ctl/change.h"
#include "ctl/confirm.h"
#include "ctl/fields.h"
#include "ctl/id-prefix.h"
#include "ctl/json.h"
#include "ctl/output.h"
#include "ctl/pager.h"
#include "ctl/show.h"
#include "ctl/verbs.h"
#include "display/cells.h"
#include "display/table.h"
#include "display/text.h"
#include "model/answer-reason.h"
#include "model/remedy.h"
#include "problems/advice.h"
#include "problems/of-alerts.h"
#include "wire/codec.h"

static const char variables[] =
                "Template variables, see quptime-templates(7):\n"
                "  {{.Check.Name}}         Name of the check\n"
                "  {{.Check.Type}}         Type of the check, such as http\n"
                "  {{.Check.Target}}       Probed URL, host or host:port\n"
                "  {{.Check.ID}}           ID of the check\n"
                "  {{.From}}               Previous state: up, down or unknown\n"
                "  {{.To}}                 New state\n"
                "  {{.Verb}}               DOWN, RECOVERED, UP, STILL DOWN and others\n"
                "  {{.VerbLower}}          The same in lower case\n"
                "  {{.Event}}              down, reminder, acknowledged, recovered and others\n"
                "  {{.For}}                Duration of the outage\n"
                "  {{.Snapshot.Reports}}   Number of votes\n"
                "  {{.Snapshot.OKCount}}   Number of votes for up\n"
                "  {{.Snapshot.NotOK}}     Number of votes for down\n"
                "  {{.Snapshot.Detail}}    Reason for the first failure\n"
                "  {{.NodeID}}             Node ID of the master\n"
                "  {{.When}}               Time of the state change (RFC 3339)\n";

const Verb verb_alert_add = {
        .name = "alert add",
        .args = "NAME",
        .more = variables,
        .type = &alert_type,
        .method = "AddAlert",
        .run = change_add,
};

/* Where, when and how it sends: "tags db,web; after 10m0s; own CA" */
static char *alert_settings_text(const Alert *alert) {
        g_autofree char *tags = alert->tags ? g_strjoinv(",", alert->tags) : NULL,
                        *after = usec_to_duration(alert->after_usec),
                        *length = usec_to_duration(alert->hours_for_usec);
        GString *text = g_string_new(NULL);

        if (tags)
                g_string_append_printf(text, "tags %s; ", tags);
        if (alert->after_usec > 0)
                g_string_append_printf(text, "after %s; ", after);
        if (text_is_set(alert->hours))
                g_string_append_printf(text, "hours %s for %s; ", alert->hours, length);
        if (text_is_set(alert->turn))
                g_string_append_printf(text, "turn %s; ", alert->turn);
        if (alert->customer)
                g_string_append(text, "customer; ");
        if (alert->report != REPORT_OFF)
                g_string_append_printf(text, "%s report; ", report_period_to_string(alert->report));
        if (text_is_set(alert->time_zone))
                g_string_append_printf(text, "times in %s; ", alert->time_zone);
        if (alert->smtp_implicit_tls)
                g_string_append(text, "implicit TLS; ");
        if (text_is_set(alert->oauth_url))
                g_string_append(text, "OAuth; ");
        if (text_is_set(alert->ca))
                g_string_append(text, "own CA; ");
        if (text->len > 0)
                g_string_truncate(text, text->len - strlen("; "));
        return g_string_free(text, /* free_segment= */ FALSE);
}

static bool any_has_settings(const GPtrArray *alerts) {
        FOREACH (const Alert, alert, alerts) {
                g_autofree char *settings = alert_settings_text(alert);

                if (*settings)
                        return true;
        }
        return false;
}

static void print_text(const Context *context, const GPtrArray *alerts) {
        static const char *const headers[] = { "ID", "TYPE", "DEFAULT", "NAME", "SETTINGS" };
        const bool with_settings = any_has_settings(alerts);
        _cleanup_(table_freep) Table *table = table_new(headers, G_N_ELEMENTS(headers) - !with_settings);
        const TableStyle style = table_style(context, /* may_cut= */ false);

        for (unsigned i = 0; i < alerts->len; i++) {
                const Alert *alert = g_ptr_array_index(alerts, i);
                g_autofree char *settings = alert_settings_text(alert);

                table_add(table, alert->id);
                table_add(table, alert->type_name);
                table_add(table, alert->disabled ? alert->is_default ? "true (disabled)" : "false (disabled)"
                                 : alert->is_default ? "true"
                                                     : "false");
                table_add(table, alert->name);
                if (with_settings)
                        table_add(table, *settings ? settings : "-");
        }
        table_print(table, &style, stdout);
}

static ExitStatus run_list(Context *context, const Arguments *arguments) {
        g_autoptr(GPtrArray) alerts = NULL;
        ExitStatus status;

        status = daemon_list(context, "ListAlerts", &alerts);
        if (status != STATUS_DONE)
                return status;

        pager_open(context);
        if (is_for_people(context)) {
                alerts_list_for_people(context, alerts);
                return STATUS_DONE;
        }
        if (context->json == JSON_OFF) {
                print_text(context, alerts);
                show_failing_alerts(alerts, "\n"); /* no row of the table */
                return STATUS_DONE;
        }
        json_print_list(&alert_info_type, alerts, context->json);
        return STATUS_DONE;
}

const Verb verb_alert_list = {
        .name = "alert list",
        .help = "List the alerts",
        .run = run_list,
};

const Verb verb_alert_edit = {
        .name = "alert edit",
        .args = "ID|NAME",
        .help = "Change an alert",
        .more = variables,
        .listed_by = "ListAlerts",
        .type = &alert_type,
        .method = "EditAlert",
        .done = "updated",
        .run = careful_edit,
};

static const Flag remove_flags[] = { ALERT_CHANGE_FLAGS, {} };

const Verb verb_alert_remove = {
        .name = "alert remove",
        .args = "ID|NAME",
        .help = "Remove an alert",
        .listed_by = "ListAlerts",
        .method = "RemoveAlert",
        .done = "removed",
        .flags = remove_flags,
        .run = careful_remove,
};

/* The alert may have been removed meanwhile. Then there is no advice. */
static ExitStatus fail_test(
                Context *context, const char *id_or_name, const GPtrArray *results, const char *text) {
        const TestResult *result = list_length(results) > 0 ? results->pdata[0] : NULL;
        _cleanup_(client_error_done) ClientError error = {};
        _cleanup_(reason_freep) Reason *reason = NULL;
        _cleanup_(remedy_freep) Remedy *remedy = NULL;
        g_autoptr(GPtrArray) alerts = NULL;
        g_autofree char *advice = NULL;
        const Alert *alert = NULL;

        if (client_read(context->client, "ListAlerts", &alerts, &error) >= 0)
                alert = row_find(alerts, &alert_info_type, id_or_name);
        reason = alert && result ? answer_reason(alert, text, result->reason) : NULL;
        remedy = reason ? alert_remedy(alert, reason, /* failed_test= */ true) : NULL;
        advice = problem_advice(&(Problem){ .remedy = remedy });
        if (!advice || remedy->action == REMEDY_SHOW_LOG) /* the answer of a program names its log */
                return fail(STATUS_FAILED, "The test failed: %s", text);
        return fail(STATUS_FAILED, "The test failed: %s\n    %s, %s.", text,
                        remedy->action == REMEDY_EDIT_ALERT   ? "To correct the alert"
                        : remedy->action == REMEDY_TEST_ALERT ? "When the service is back"
                                                              : "To examine the nodes",
                        advice);
}

static ExitStatus run_test(Context *context, const Arguments *arguments) {
        const char *id_or_name = arguments_word(arguments, 0);
        g_autofree char *json = client_arguments("id_or_name", id_or_name, NULL);
        g_autofree char *name = text_escape(id_or_name), *text = NULL, *escaped = NULL;
        _cleanup_(answer_freep) Answer *answer = NULL;
        ExitStatus status;
        bool delivered;

        status = daemon_call(context, "TestAlert", json, &answer);
        if (status != STATUS_DONE)
                return status;
        text = test_results_text(answer->results, /* is_check= */ false, &delivered);
        escaped = text_escape_lines(text);
        if (!delivered)
                return fail_test(context, id_or_name, answer->results, text);
        if (is_for_people(context))
                confirm_test(context, "through alert", id_or_name, answer->results);
        else if (wants_text(context))
                (void) printf("test message for %s sent%s%s\n", name, *escaped ? ": " : "", escaped);
        return STATUS_DONE;
}

const Verb verb_alert_test = {
        .name = "alert test",
        .args = "ID|NAME",
        .help = "Send a test notification through an alert",
        .listed_by = "ListAlerts",
        .method = "TestAlert",
        .run = run_test,
};

static ExitStatus run_default(Context *context, const Arguments *arguments) {
        const char *id_or_name = arguments_word(arguments, 0), *word = arguments_word(arguments, 1);
        g_autoptr(GString) json = NULL;
        _cleanup_(answer_freep) Answer *answer = NULL;
        ExitStatus status;
        bool on;

        if (bool_from_text(word, &on) < 0)
                return fail(STATUS_USAGE, "The last argument must be \"on\" or \"off\", not \"%s\".", word);

        json = g_string_new("{\"id_or_name\":");
        codec_append_text(json, id_or_name);
        g_string_append_printf(json, ",\"fields\":{\"default\":%s}}", on ? "true" : "false");
        status = daemon_call(context, "EditAlert", json->str, &answer);
        if (status != STATUS_DONE)
                return status;

        if (is_for_people(context))
                confirm_phrase(context, "alert %s %s to all checks by default",
                                confirm_subject(context, id_or_name),
                                on ? "now applies" : "no longer applies");
        else
                confirm_change(context, answer->version, "alert %s default=%s", id_or_name,
                                on ? "on" : "off");
        return status;
}

const Verb verb_alert_default = {
        .name = "alert default",
        .args = "ID|NAME on|off",
        .help = "Set whether an alert applies to all checks",
        .listed_by = "ListAlerts",
        .method = "EditAlert",
        .run = run_default,
};
