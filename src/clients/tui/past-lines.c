/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "tui/past-lines.h"

#include <inttypes.h>

#include "display/chart.h"
#include "display/history-text.h"
#include "display/table.h"

#define LABELS_WIDTH (2 * sizeof "2026-11-03") /* on both sides of a chart, with a blank each */

static Line *add_section(GPtrArray *lines, const char *title) {
        Line *line;

        (void) lines_add(lines);
        line = lines_add(lines);
        line_add(line, COLOR_HEADER, title);
        return line;
}

/* The smallest number of equal parts of a chart that fit between the labels. */
static unsigned parts_to_fit(unsigned length, unsigned width) {
        unsigned n = 1;

        while (n < length && (length % n != 0 || length / n + LABELS_WIDTH > width))
                n++;
        return n;
}

/* ---- days ---- */

static void add_date(Line *line, const char *day) {
        ReportSlot slot;

        if (report_slot_parse(day, &slot) >= 0)
                line_add(line, COLOR_DIM, slot.label);
}

static void add_days(const Past *past, unsigned width, bool ascii, GPtrArray *lines) {
        char *const *days = past->report->days;
        const size_t n = days ? g_strv_length(past->report->days) : 0;
        const size_t per_line = PAST_DAYS / parts_to_fit(PAST_DAYS, MAX(width, LABELS_WIDTH + 15));
        g_autofree char *figures = text_figures(past->report);

        line_printf(add_section(lines, G_STRINGIFY(PAST_DAYS) " DAYS"), COLOR_NONE, "  %s", figures);
        for (size_t i = 0; i < n; i += per_line) {
                const size_t length = MIN(per_line, n - i);
                Line *line = lines_add(lines);

                add_date(line, days[i]);
                line_add(line, COLOR_NONE, " ");
                chart_add_bar(line, days + i, length, ascii);
                line_add(line, COLOR_NONE, " ");
                add_date(line, days[i + length - 1]);
        }
        chart_add_legend(lines_add(lines), days, n, ascii);
        if (!past->range.complete)
                line_add(lines_add(lines), COLOR_NOTICE, HISTORY_INCOMPLETE_TEXT);
}

/* ---- response times ---- */

static void add_response_times(const Past *past, unsigned width, bool ascii, GPtrArray *lines) {
        const unsigned hours = parts_to_fit(PAST_RESPONSE_HOURS, width);
        const ChartAxis axis = { past->response_from, hours * USEC_PER_HOUR, PAST_RESPONSE_HOURS / hours };
        g_autofree char *summary = text_response_times(past->response_times), *top = NULL;
        Line *head = add_section(lines, "RESPONSE TIMES"), *line;

        if (!summary) {
                line_add(head, COLOR_DIM, "  This node has measured none in the last 7 days.");
                return;
        }
        line = lines_add(lines);
        line_add(line, COLOR_DIM, "7 days ago ");
        top = text_response_time(chart_add_response_times(line, past->response_times, &axis, ascii));
        line_add(line, COLOR_DIM, " now");
        line_printf(head, COLOR_NONE, "  %s; tallest block %s", summary, top);
}

/* ---- incidents ---- */

static void add_incidents(const Past *past, GPtrArray *lines) {
        Line *head = add_section(lines, "INCIDENTS");

        if (past->incidents->len == 0) {
                line_add(head, COLOR_DIM, "  None in these days.");
                return;
        }
        if (past->n_incidents > past->incidents->len)
                line_printf(head, COLOR_DIM, "  The newest %u of %" PRIu64 ". \"quctl history\" lists all.",
                                past->incidents->len, past->n_incidents);
        past_add_incidents(past, &(TableStyle){}, lines);
}

void past_add_lines(const Past *past, unsigned width, bool ascii, GPtrArray *lines) {
        if (past->report)
                add_days(past, width, ascii, lines);
        if (past->response_times)
                add_response_times(past, width, ascii, lines);
        if (past->incidents)
                add_incidents(past, lines);
        if (past->problem)
                line_printf(add_section(lines, "HISTORY"), COLOR_NOTICE, "  %s", past->problem);
        else if (!past->incidents)
                line_add(add_section(lines, "HISTORY"), COLOR_DIM, "  Reading …");
}
