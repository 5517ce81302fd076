/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* One check in the private view: its cause and its past, then what `quctl why` tells. */

#include "base/text.h"
#include "base/url-mask.h"
#include "display/cells.h"
#include "display/history-text.h"
#include "display/table.h"
#include "display/why.h"
#include "display/words.h"
#include "http/private-guard.h"
#include "http/private-html.h"
#include "page/formats.h"
#include "problems/outage-words.h"

static const char *predicate_of(const CheckInfo *check) {
        switch (private_state_of(check)) {
        case SERVICE_DOWN:
                return outage_predicate(outage_kind(check));
        case SERVICE_UP:
                return "is up";
        case SERVICE_DEGRADED:
                return check_is_late(check) ? "is late" : "is up, but unstable";
        case SERVICE_PAUSED:
                return "is disabled";
        default:
                return "has no current state";
        }
}

/* A URL with a hidden login or key would lead elsewhere, so it stays text. */
static void put_url(Writer *out, const char *url) {
        g_autofree char *page = g_strndup(url, strcspn(url, "#"));

        if (strstr(page, "***"))
                emit(out, "%s", url);
        else
                emit(out, "<a href=\"%s\" rel=\"noreferrer\">%s</a>", page, page);
}

static void put_description(Writer *out, const char *description) {
        g_autofree char *masked = text_mask_urls(description);
        g_auto(GStrv) parts =
                        g_regex_split_simple("(https?://[^\\s<>\"]*[^\\s<>\"'.,;:!?)\\]])", masked, 0, 0);

        emit(out, "<p class=\"about\">");
        for (size_t i = 0; parts && parts[i]; i++)
                if (i % 2 == 1)
                        put_url(out, parts[i]);
                else
                        emit(out, "%s", parts[i]);
        emit(out, "</p>");
}

static void put_reason(Writer *out, const PrivateCheck *data) {
        const CheckInfo *check = data->check;
        g_autofree char *detail = check_reason(check, data->at),
                        *holds = check_holds_phrase(check, data->at);

        emit(out, "<div class=\"card rows%s\"><div>", check_is(check, CHECK_DOWN) ? " alarm" : "");
        private_state(out, check, data->at);
        if (*detail) {
                emit(out, "<p><b><bdi>");
                private_text(out, detail);
                emit(out, "</bdi></b></p>");
        }
        private_paragraph(out, "warning", holds);
        emit(out, "</div>");
        if (text_is_set(check->check.description))
                put_description(out, check->check.description);
        emit(out, "</div>\n");
}

static void put_preformatted(Writer *out, const char *text) {
        emit(out, "<div class=\"card rows\"><pre>");
        private_text(out, text);
        emit(out, "</pre></div>\n");
}

static void put_report(Writer *out, const PrivateCheck *data) {
        const Explanation *explanation = data->explanation;
        const char *title = why_report_title(explanation);
        g_autoptr(GPtrArray) lines = lines_new();

        if (!title)
                return;
        private_heading(out, title, /* count= */ 0);
        if (text_is_set(explanation->beat_output)) {
                put_preformatted(out, explanation->beat_output);
                return;
        }
        why_add_report(lines, explanation, &(WhyStyle){ .now_realtime = data->at, .as_cells = true });
        private_lines(out, lines);
}

static void put_why(Writer *out, const PrivateCheck *data) {
        const WhyStyle style = {
                .now_realtime = data->at,
                .as_cells = true,
                .for_people = true,
                .is_brief = true,
                .omits_report = true,
        };
        Explanation rest = *data->explanation;
        g_autoptr(GPtrArray) lines = NULL;

        rest.description = NULL; /* it is at the top */
        lines = why_lines(&rest, &style);
        private_heading(out, "Check", /* count= */ 0);
        private_lines(out, lines);
}

/* ---- the past ---- */

static void put_days(Writer *out, const ReportRow *report) {
        g_autofree char *figures = text_figures(report);

        emit(out, "<div><p>%s</p>", figures);
        private_bars(out, report);
        html_key(out);
        emit(out, "</div>\n");
}

static void put_figures(Writer *out, const Past *past) {
        g_autofree char *times = text_response_times(past->response_times);

        private_heading(out, "The last " G_STRINGIFY(PAST_DAYS) " days", /* count= */ 0);
        emit(out, "<div class=\"card rows\">");
        if (past->report)
                put_days(out, past->report);
        if (past->report && !past->range.complete)
                emit(out, "<p class=\"warning\">%s</p>\n", HISTORY_INCOMPLETE_TEXT);
        if (times)
                emit(out, "<p>Response times from this node in %u days: %s</p>\n", PAST_RESPONSE_HOURS / 24U,
                                times);
        if (past->problem) {
                emit(out, "<p class=\"warning\">");
                private_text(out, past->problem);
                emit(out, "</p>\n");
        } else if (past->n_incidents == 0)
                emit(out, "<p>No incident is recorded.</p>\n");
        emit(out, "</div>\n");
}

static void put_incidents(Writer *out, const Past *past) {
        g_autoptr(GPtrArray) lines = lines_new();

        if (list_length(past->incidents) == 0)
                return;
        past_add_incidents(past, &(TableStyle){ .as_cells = true }, lines);
        if (past->n_incidents > past->incidents->len)
                line_printf(lines_add(lines), COLOR_DIM,
                                "These are the newest %u. \"quctl history\" lists all.",
                                past->incidents->len);
        private_heading(out, "Incidents", (unsigned) past->n_incidents);
        private_lines(out, lines);
}

static void put_settings(Writer *out, const Check *check) {
        g_autofree char *yaml = private_settings(check);

        private_heading(out, "Settings", /* count= */ 0);
        put_preformatted(out, yaml);
}

GBytes *private_check_html(const Visit *visit, const PrivateCheck *data) {
        const CheckInfo *check = data->check;
        g_autofree char *headline = g_strdup_printf("%s %s", check->check.name, predicate_of(check));
        Writer out = private_begin(visit, private_state_of(check), headline);

        if (data->node && !data->node->quorum)
                emit(&out, "<p><b class=\"down\">This node has no quorum, so no state can change.</b></p>");
        private_end_hero(&out, data->node, data->at);
        put_reason(&out, data);
        put_report(&out, data);
        put_figures(&out, data->past);
        put_incidents(&out, data->past);
        put_why(&out, data);
        put_settings(&out, &check->check);
        return private_end(&out);
}
