/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* quctl check show: one check with its past. No call reads the other checks. */

#include <string.h>

#include "base/text.h"
#include "base/zone.h"
#include "client/history.h"
#include "config/yaml.h"
#include "ctl/call.h"
#include "ctl/check-list.h"
#include "ctl/history-filter.h"
#include "ctl/json.h"
#include "ctl/output.h"
#include "ctl/pager.h"
#include "ctl/report-json.h"
#include "ctl/show.h"
#include "display/cells.h"
#include "display/chart.h"
#include "display/history-text.h"
#include "display/why.h"
#include "display/words.h"

#define N_DAYS 30
#define N_HOURS 48

typedef struct Past {
        ChartAxis hour_axis;
        ChartAxis day_axis;
        /* NULL: it could not be read */
        ReportRow *report;
        GPtrArray *hours; /* of ResponseTime */
        GPtrArray *days;
} Past;

static void past_done(Past *past) {
        (void) report_row_free(past->report);
        g_clear_pointer(&past->hours, g_ptr_array_unref);
        g_clear_pointer(&past->days, g_ptr_array_unref);
}

/* ---- reading ---- */

/* The daemon knows a zone only by its name. Without one, the days are those of UTC. */
static int read_report(
                Context *context, char *id, usec_t now, GTimeZone *zone, Past *past, ClientError *reterr) {
        g_autoptr(GTimeZone) named = zone_to_name(zone) ? g_time_zone_ref(zone) : g_time_zone_new_utc();
        const int64_t today = zone_day(named, (int64_t) (now / USEC_PER_SEC));
        const HistoryFilter filter = {
                .checks = (char *[]){ id, NULL },
                .from = history_filter_time(zone_day_start(named, today - N_DAYS + 1)),
                .to = history_filter_time(zone_day_start(named, today + 1)),
                .time_zone = (char *) zone_to_name(named),
                .days = true,
                .unstable = true,
        };
        g_autoptr(GPtrArray) rows = NULL;
        ReportRange range;
        int r;

        r = client_read_report(context->client, &filter, &rows, &range, reterr);
        if (r < 0)
                return r;
        history_warn(context, &filter, &range, zone);
        past->report = rows->len > 0 ? g_ptr_array_steal_index(rows, 0) : NULL;
        return 0;
}

/* Its last column contains now. */
static ChartAxis axis_until(usec_t now, usec_t step, unsigned n_columns) {
        return (ChartAxis){ usec_sub(now - now % step, (n_columns - 1) * step), step, n_columns };
}

/* Without its past, the check is still worth showing. */
static void read_past(Context *context, char *id, usec_t now, GTimeZone *zone, Past *past) {
        _cleanup_(client_error_done) ClientError error = {};
        int r;

        past->hour_axis = axis_until(now, USEC_PER_HOUR, N_HOURS);
        past->day_axis = axis_until(now, USEC_PER_DAY, N_DAYS);
        r = client_read_response_times(context->client, id, &(ResponseRange){ .from = past->hour_axis.from },
                        &past->hours, &error);
        if (r >= 0)
                r = client_read_response_times(context->client, id,
                                &(ResponseRange){ .from = past->day_axis.from, .days = true }, &past->days,
                                &error);
        if (r >= 0)
                r = read_report(context, id, now, zone, past, &error);
        if (r < 0)
                warn("%s", error.text);
}

/* ---- text ---- */

static void add_section(GPtrArray *lines, const char *title) {
        (void) lines_add(lines);
        line_add(lines_add(lines), COLOR_HEADER, title);
}

static void add_state(GPtrArray *lines, const CheckInfo *check, usec_t now, bool for_people) {
        g_autofree char *state = for_people ? check_phrase(check, now) : check_state_text(check, now);
        g_autofree char *detail = for_people ? check_reason(check, now)
                                             : check_detail_text(check, now, /* for_people= */ false);
        g_autofree char *holds = check_holds_phrase(check, now);
        g_autofree char *votes = check_votes_text(check, now), *alerts = check_alerts_text(check->alerts),
                        *since = text_time(check->since), *age = text_age(usec_sub(now, check->since));

        line_add(lines_add_labelled(lines, "check"), COLOR_NONE, check->check.name);
        line_add(lines_add_labelled(lines, "state"), check_state_color(check), state);
        if (!check->check.disabled && check->since > 0)
                line_printf(lines_add_labelled(lines, "since"), COLOR_NONE, "%s (%s ago)", since, age);
        if (!check->check.disabled && !(for_people && check->check.type == CHECK_BEAT))
                line_printf(lines_add_labelled(lines, "votes"), COLOR_NONE, "%s ok", votes);
        if (*detail)
                line_add(lines_add_labelled(lines, "detail"), COLOR_NONE, detail);
        if (for_people && *holds)
                line_add(lines_add_labelled(lines, "held"), COLOR_NOTICE, holds);
        line_add(lines_add_labelled(lines, "alerts"), COLOR_NONE, alerts);
}

/* Only the daemon knows the times of the alerts. */
static void add_escalation(GPtrArray *lines, const Context *context, const CheckInfo *check, usec_t now) {
        const WhyStyle style = { .now_realtime = now, .for_people = is_for_people(context) };
        g_autofree char *json = client_arguments("id_or_name", check->check.id, NULL);
        _cleanup_(client_error_done) ClientError error = {};
        _cleanup_(answer_freep) Answer *answer = NULL;

        if (list_length(check->alerts) == 0)
                return;
        if (client_call(context->client, "ExplainCheck", json, &answer, &error) < 0) {
                warn("%s", error.text);
                return;
        }
        why_add_escalation(lines, answer->explanation, &style);
}

static void add_settings(GPtrArray *lines, const Check *check) {
        g_autofree char *yaml = yaml_emit(&check_type, check, /* comment= */ NULL, YAML_MASK_SECRETS);
        g_auto(GStrv) texts = g_strsplit(g_strchomp(yaml), "\n", -1);

        add_section(lines, "SETTINGS");
        for (char **text = texts; *text; text++)
                line_add(lines_add(lines), COLOR_NONE, *text);
}

static void add_report(GPtrArray *lines, const ReportRow *row, bool with_legend) {
        const size_t n_days = row->days ? g_strv_length(row->days) : 0;
        g_autofree char *figures = text_figures(row), *down = text_seconds(row->seconds.of[TIME_DOWN]);
        Line *line;

        add_section(lines, "AVAILABILITY");
        chart_add_bar(lines_add_labelled(lines, G_STRINGIFY(N_DAYS) " days"), row->days, n_days,
                        !output_is_utf8());
        if (with_legend)
                chart_add_legend(lines_add_labelled(lines, ""), row->days, n_days, !output_is_utf8());
        line_add(lines_add_labelled(lines, ""), COLOR_NONE, figures);
        line = lines_add_labelled(lines, "");
        if (row->incidents == 0)
                line_add(line, COLOR_NONE, "no incidents");
        else
                line_printf(line, COLOR_NONE, "%" G_GUINT64_FORMAT " incident%s, down for %s%s",
                                row->incidents, row->incidents == 1 ? "" : "s", down,
                                row->at_least ? " or more" : "");
}

static void add_times(GPtrArray *lines, const char *label, const GPtrArray *times, const ChartAxis *axis) {
        g_autofree char *figures = text_response_times(times), *top = NULL;
        Line *line = lines_add_labelled(lines, label);

        if (!figures) {
                line_add(line, COLOR_DIM, "no successful probe");
                return;
        }
        line_add(line, COLOR_DIM, "[");
        top = text_response_time(chart_add_response_times(line, times, axis, !output_is_utf8()));
        line_printf(line, COLOR_DIM, "] up to %s", top);
        line_add(lines_add_labelled(lines, ""), COLOR_NONE, figures);
}

static void print_text(const Context *context, const CheckInfo *check, const Past *past, usec_t now) {
        g_autoptr(GPtrArray) head = lines_new(), lines = lines_new();

        add_state(head, check, now, is_for_people(context));
        add_escalation(head, context, check, now);
        print_wrapped(head, wanted_width(context));

        /* Wrapping would spoil the YAML and the charts. */
        add_settings(lines, &check->check);
        if (past->report)
                add_report(lines, past->report, !context->no_legend);
        if (past->days && check->check.type != CHECK_BEAT && check->check.type != CHECK_NODE) {
                add_section(lines, "RESPONSE TIMES FROM THIS NODE");
                add_times(lines, G_STRINGIFY(N_HOURS) " hours", past->hours, &past->hour_axis);
                add_times(lines, G_STRINGIFY(N_DAYS) " days", past->days, &past->day_axis);
        }
        lines_print(lines, color_wanted(), stdout);
}

/* ---- JSON ---- */

static void append_times(GString *json, const char *name, const GPtrArray *times) {
        append_name(json, name);
        if (times)
                json_append_list(json, &response_time_type, times, /* names= */ NULL);
        else
                g_string_append(json, "null");
}

static void print_json(const Context *context, const CheckInfo *check, const Past *past) {
        g_autoptr(GString) json = g_string_new(NULL);

        json_append_object(json, &check_info_type, check, /* names= */ NULL);
        g_string_truncate(json, json->len - strlen("}"));
        append_name(json, "report");
        if (past->report)
                report_row_append_json(json, past->report, REPORT_PLAIN);
        else
                g_string_append(json, "null");
        append_times(json, "response_hours", past->hours);
        append_times(json, "response_days", past->days);
        g_string_append_c(json, '}');
        json_print(json->str, context->json);
}

static ExitStatus run_show(Context *context, const Arguments *arguments) {
        g_autoptr(GTimeZone) zone = g_time_zone_new_local();
        _cleanup_(check_list_done) CheckList list = {};
        _cleanup_(past_done) Past past = {};
        const CheckInfo *check;
        ExitStatus status;
        usec_t now;

        status = check_list_init(&list, context, arguments);
        if (status != STATUS_DONE)
                return status;
        check = list.named->pdata[0];
        now = daemon_time(context);
        read_past(context, check->check.id, now, zone, &past);

        pager_open(context);
        if (context->json != JSON_OFF)
                print_json(context, check, &past);
        else
                print_text(context, check, &past, now);
        return STATUS_DONE;
}

const Verb verb_check_show = {
        .name = "check show",
        .args = "ID|NAME",
        .help = "Show the settings, state and past of a check",
        .more = "The charts run from the oldest time on the left to now on the right.",
        .listed_by = "ListChecks",
        .run = run_show,
};
