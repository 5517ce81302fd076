/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "ctl/alert-view.h"

#include "base/text.h"
#include "client/hold-text.h"
#include "config/yaml.h"
#include "ctl/id-prefix.h"
#include "ctl/json.h"
#include "ctl/output.h"
#include "ctl/pager.h"
#include "ctl/verbs.h"
#include "problems/of-alerts.h"

/* If the recipient is part of a secret, as in a webhook, its server stands for it. */
static char *recipient_text(const AlertInfo *info) {
        g_auto(GStrv) recipients = alert_recipients(&info->alert);

        if (recipients && !strv_has(recipients, RECIPIENT_WEBHOOK) &&
                        !strv_has(recipients, RECIPIENT_COMMAND))
                return g_strjoinv(", ", recipients);
        return g_strdup(text_is_set(info->endpoint) ? info->endpoint : "(secret)");
}

/* "all checks, after 1m" */
static char *scope_text(const Alert *alert) {
        g_autofree char *tags = alert->tags ? g_strjoinv(", ", alert->tags) : NULL;
        g_autofree char *after = duration_text(alert->after_usec),
                        *length = duration_text(alert->hours_for_usec);
        GString *text = g_string_new(NULL);

        if (alert->is_default)
                g_string_append(text, "all checks");
        else if (text_is_set(tags))
                g_string_append_printf(text, "checks tagged %s", tags);
        else
                g_string_append(text, "checks that name it");
        if (alert->after_usec > 0)
                g_string_append_printf(text, ", after %s", after);
        if (text_is_set(alert->hours))
                g_string_append_printf(text, ", from %s for %s", alert->hours, length);
        if (text_is_set(alert->turn))
                g_string_append_printf(text, " in turn %s", alert->turn);
        if (alert->customer)
                g_string_append(text, ", for a customer");
        return g_string_free(text, /* free_segment= */ FALSE);
}

static void add_failure(Line *line, const AlertInfo *info) {
        g_autofree char *since = text_time(info->failing_since);

        if (info->failing_since > 0)
                line_printf(line, COLOR_BAD, "failing since %s: ", since);
        line_add(line, COLOR_BAD, alert_failure_reason(info));
}

static void add_failed_test(Line *line, const AlertInfo *info) {
        line_printf(line, COLOR_NOTICE, "its last test failed: %s", info->failed_test->answer ?: "");
}

/* "Mon 2027-01-04 08:00 CET", in the zone of the user */
static char *period_time_text(usec_t realtime_usec) {
        g_autoptr(GDateTime) time =
                        g_date_time_new_from_unix_local((int64_t) (realtime_usec / USEC_PER_SEC));

        return time ? g_date_time_format(time, "%a %F %R %Z") : g_strdup("-");
}

/* label: of the first line */
static void add_periods(GPtrArray *lines, const char *label, const AlertInfo *info) {
        FOREACH (const AlertPeriod, period, info->periods) {
                g_autofree char *from = period_time_text(period->from);
                g_autofree char *until = period_time_text(period->until);

                line_printf(lines_add_labelled(lines, label), period->active ? COLOR_GOOD : COLOR_NONE,
                                "%s to %s%s", from, until, period->active ? " (now)" : "");
                label = "";
        }
}

void alert_print_periods(const Context *context, const AlertInfo *info) {
        g_autoptr(GPtrArray) lines = lines_new();

        add_periods(lines, "periods", info);
        print_wrapped(lines, wanted_width(context));
}

static int compare_next_periods(const void *p, const void *q) {
        const AlertPeriod *a = (*(const AlertInfo *const *) p)->periods->pdata[0];
        const AlertPeriod *b = (*(const AlertInfo *const *) q)->periods->pdata[0];

        return (a->from > b->from) - (a->from < b->from);
}

/* The alerts that take turns, in the order in which they do. */
static void print_turns(const Context *context, const GPtrArray *alerts) {
        g_autoptr(GPtrArray) in_turns = g_ptr_array_new(), lines = lines_new();

        FOREACH (AlertInfo, info, alerts)
                if (text_is_set(info->alert.turn) && list_length(info->periods) > 0)
                        g_ptr_array_add(in_turns, info);
        if (in_turns->len == 0)
                return;

        g_ptr_array_sort(in_turns, compare_next_periods);
        (void) lines_add(lines);
        line_add(lines_add(lines), COLOR_HEADER, "TURNS");
        FOREACH (const AlertInfo, info, in_turns)
                add_periods(lines, info->alert.name, info);
        print_wrapped(lines, wanted_width(context));
}

void alerts_list_for_people(const Context *context, const GPtrArray *alerts) {
        static const char *const headers[] = { "NAME", "TYPE", "RECIPIENT", "APPLIES TO" };
        _cleanup_(table_freep) Table *table = table_new(headers, G_N_ELEMENTS(headers));
        const TableStyle style = table_style(context, /* may_cut= */ false);
        g_autoptr(GPtrArray) failures = lines_new();

        FOREACH (const AlertInfo, info, alerts) {
                g_autofree char *recipient = recipient_text(info), *scope = scope_text(&info->alert);

                table_add(table, info->alert.name);
                table_add(table, info->alert.type_name);
                table_add(table, recipient);
                table_add(table, info->alert.disabled ? "nothing (disabled)" : scope);
                if (info->failing_since > 0) {
                        (void) lines_add(failures);
                        add_failure(lines_add_labelled(failures, info->alert.name), info);
                } else if (alert_has_failed_test(info)) {
                        (void) lines_add(failures);
                        add_failed_test(lines_add_labelled(failures, info->alert.name), info);
                }
        }
        table_print(table, &style, stdout);
        print_turns(context, alerts);
        print_wrapped(failures, wanted_width(context));
}

/* ---- quctl alert show ---- */

static void print_alert(const Context *context, const AlertInfo *info, const GPtrArray *peers) {
        const Alert *alert = &info->alert;
        g_autofree char *recipient = recipient_text(info), *scope = scope_text(alert);
        g_autofree char *yaml = yaml_emit(&alert_type, alert, /* comment= */ NULL, /* flags= */ 0);
        g_autoptr(GPtrArray) lines = lines_new();

        line_printf(lines_add_labelled(lines, "alert"), COLOR_NONE, "%s (%s)", alert->name,
                        alert->type_name);
        if (alert_is_failing(info, peers))
                add_failure(lines_add_labelled(lines, "state"), info);
        else if (alert_has_failed_test(info))
                add_failed_test(lines_add_labelled(lines, "state"), info);
        else
                line_add(lines_add_labelled(lines, "state"), COLOR_NONE,
                                alert->disabled ? "disabled" : "enabled");
        line_add(lines_add_labelled(lines, "to"), COLOR_NONE, recipient);
        line_add(lines_add_labelled(lines, "for"), COLOR_NONE, scope);
        add_periods(lines, "periods", info);
        line_printf(lines_add_labelled(lines, "pending"), COLOR_NONE, "%u", (unsigned) info->pending);
        (void) lines_add(lines);
        line_add(lines_add(lines), COLOR_HEADER, "SETTINGS");
        print_wrapped(lines, wanted_width(context));
        text_print_lines(yaml);
}

static ExitStatus run_show(Context *context, const Arguments *arguments) {
        g_autoptr(GPtrArray) alerts = NULL, peers = NULL;
        const AlertInfo *info;
        ExitStatus status;

        status = daemon_list(context, "ListAlerts", &alerts);
        if (status == STATUS_DONE)
                status = daemon_list(context, "ListPeers", &peers);
        if (status != STATUS_DONE)
                return status;

        info = row_find(alerts, &alert_info_type, arguments_word(arguments, 0));
        if (!info)
                return fail(STATUS_FAILED,
                                "No alert named \"%s\". Run \"quctl alert list\" to list the alerts.",
                                arguments_word(arguments, 0));

        pager_open(context);
        if (context->json != JSON_OFF)
                json_print_object(&alert_info_type, info, /* names= */ NULL, context->json);
        else
                print_alert(context, info, peers);
        return STATUS_DONE;
}

const Verb verb_alert_show = {
        .name = "alert show",
        .args = "ID|NAME",
        .help = "Show the settings and state of an alert",
        .listed_by = "ListAlerts",
        .run = run_show,
};
