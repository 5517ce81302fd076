/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "ctl/why-json.h"

#include "client/history.h"
#include "client/hold-text.h"
#include "ctl/call.h"
#include "ctl/json.h"
#include "display/history-text.h"
#include "display/past.h"
#include "display/why.h"

static void append_line(GString *json, const Line *line) {
        static const char *const roles[] = {
                [LINE_TEXT] = "text",
                [LINE_TITLE] = "title",
                [LINE_LABELLED] = "labelled",
                [LINE_HEADINGS] = "headings",
                [LINE_CELLS] = "cells",
        };
        static const char *const tones[] = {
                [COLOR_NONE] = "",
                [COLOR_GOOD] = "good",
                [COLOR_BAD] = "bad",
                [COLOR_DIM] = "dim",
                [COLOR_HEADER] = "",
                [COLOR_NOTICE] = "notice",
        };

        g_string_append_printf(json, "{\"role\":\"%s\",\"spans\":[", roles[line->role]);
        for (unsigned i = 0; i < line->spans->len; i++) {
                const Span *span = &g_array_index(line->spans, Span, i);

                g_string_append(json, i > 0 ? ",{" : "{");
                append_field(json, "text", span->text);
                append_field(json, "tone", tones[span->color]);
                g_string_append_c(json, '}');
        }
        g_string_append(json, "]}");
}

static void append_lines(GString *json, const char *name, const GPtrArray *lines) {
        append_name(json, name);
        g_string_append_c(json, '[');
        for (unsigned i = 0; i < lines->len; i++) {
                g_string_append(json, i > 0 ? "," : "");
                append_line(json, lines->pdata[i]);
        }
        g_string_append_c(json, ']');
}

/* all: of IncidentRow, oldest first */
static void add_newest_incidents(const GPtrArray *all, const ReportRange *range, GPtrArray *lines) {
        g_autoptr(GTimeZone) zone = g_time_zone_new_local();
        g_autoptr(GPtrArray) newest = g_ptr_array_new();
        const Past past = { .zone = zone, .range = *range, .incidents = newest };

        for (unsigned i = all->len; i > 0 && newest->len < PAST_INCIDENTS_MAX; i--)
                g_ptr_array_add(newest, all->pdata[i - 1]);
        if (!range->complete)
                line_add(lines_add(lines), COLOR_NOTICE, HISTORY_INCOMPLETE_TEXT);
        if (all->len == 0)
                line_add(lines_add(lines), COLOR_DIM, "No incident is recorded.");
        else
                past_add_incidents(&past, &(TableStyle){ .as_cells = true }, lines);
        if (all->len > newest->len)
                line_printf(lines_add(lines), COLOR_DIM,
                                "These are the newest %u of %u. \"quctl history\" lists all.", newest->len,
                                all->len);
}

static void append_incidents(GString *json, Client *client, char *id, usec_t now) {
        _cleanup_(history_filter_freep) HistoryFilter *filter = history_filter_new();
        _cleanup_(client_error_done) ClientError error = {};
        g_autoptr(GPtrArray) incidents = NULL, lines = lines_new();
        ReportRange range;

        past_filter_days(filter, now);
        filter->checks = g_strdupv((char *[]){ id, NULL });
        if (client_read_incidents(client, filter, &incidents, &range, &error) < 0)
                line_add(lines_add(lines), COLOR_NOTICE, error.text);
        else
                add_newest_incidents(incidents, &range, lines);
        append_lines(json, "incidents", lines);
}

static void append_response_times(GString *json, Client *client, const char *id, usec_t now) {
        const ResponseRange range = { .from = usec_sub(now, (usec_t) PAST_RESPONSE_HOURS * USEC_PER_HOUR) };
        _cleanup_(client_error_done) ClientError error = {};
        g_autoptr(GPtrArray) times = NULL;
        g_autofree char *text = NULL;

        if (client_read_response_times(client, id, &range, &times, &error) < 0) {
                times = g_ptr_array_new();
                text = history_error_text(&error);
        } else
                text = text_response_times(times);
        append_field(json, "response", text ?: "");
        append_name(json, "response_times");
        json_append_list(json, &response_time_type, times, /* names= */ NULL);
}

static char **escalation_of(const Explanation *explanation, usec_t now, bool for_people) {
        g_autoptr(GStrvBuilder) builder = g_strv_builder_new();

        FOREACH (const LadderStep, step, explanation->ladder) {
                g_autofree char *text = ladder_step_text(step, now);

                g_strv_builder_add(builder, text);
        }
        FOREACH (const Withheld, withheld, explanation->withheld) {
                g_autofree char *text = withheld_text(withheld, for_people);

                g_strv_builder_add(builder, text);
        }
        return g_strv_builder_end(builder);
}

/* The sentences for which a front end would otherwise repeat the rules. */
static void append_sentences(GString *json, const Explanation *explanation, usec_t now) {
        g_autofree char *cause = why_cause(explanation, now, /* for_people= */ false);
        g_autofree char *screen_cause = why_cause(explanation, now, /* for_people= */ true);
        g_auto(GStrv) escalation = escalation_of(explanation, now, /* for_people= */ false);
        g_auto(GStrv) screen_escalation = escalation_of(explanation, now, /* for_people= */ true);

        append_field(json, "cause", cause);
        append_field(json, "screen_cause", screen_cause);
        append_list(json, "escalation", escalation);
        append_list(json, "screen_escalation", screen_escalation);
}

static void append_report(GString *json, const Explanation *explanation, const WhyStyle *style) {
        g_autoptr(GPtrArray) lines = lines_new();

        why_add_report(lines, explanation, style);
        append_field(json, "report_title", why_report_title(explanation) ?: "");
        append_lines(json, "report", lines);
}

static void append_finding(GString *json, const ListedFinding *finding) {
        _cleanup_(finding_skip_done) FindingSkip skip = finding_skip(finding->text);

        json_append_object(json, &shown_finding_type, finding, /* names= */ NULL);
        g_string_truncate(json, json->len - 1); /* more members follow */
        append_field(json, "ignore_line", skip.line ?: "");
        append_field(json, "ignore_remark", skip.remark ?: "");
        g_string_append_c(json, '}');
}

static void append_findings(GString *json, const Explanation *explanation) {
        g_auto(GStrv) advice = why_findings_advice(explanation);
        const char *separator = "";

        append_name(json, "findings");
        g_string_append_c(json, '[');
        FOREACH (const ListedFinding, finding, explanation->findings) {
                g_string_append(json, separator);
                append_finding(json, finding);
                separator = ",";
        }
        g_string_append_c(json, ']');
        append_list(json, "findings_advice", advice);
}

char *why_summary_json(Context *context, const Explanation *explanation) {
        const usec_t now = daemon_time(context);
        const WhyStyle style = {
                .now_realtime = now, .as_cells = true, .for_people = true, .is_brief = true, .is_json = true
        };
        g_autoptr(GPtrArray) lines = why_lines(explanation, &style);
        GString *json = g_string_new("{");

        append_lines(json, "lines", lines);
        append_sentences(json, explanation, now);
        append_report(json, explanation, &style);
        append_findings(json, explanation);
        append_name(json, "explanation");
        json_append_object(json, &explanation_type, explanation, /* names= */ NULL);
        append_incidents(json, context->client, explanation->id, now);
        append_response_times(json, context->client, explanation->id, now);
        return g_string_free(g_string_append_c(json, '}'), /* free_segment= */ FALSE);
}
