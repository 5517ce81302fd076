/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The recent probes of each voter, one line each. The lines end in the same column, so a reader sees at once
 * whether one node fails or all do:
 *
 *   NODE   FAILED  MEDIAN
 *   alpha  0/12    14ms    ............
 *   bravo  4/9     31ms       x..x.x..x
 *
 * The marks are ASCII and differ in shape, so they need neither a locale nor color. */

#include "display/history-text.h"
#include "display/table.h"
#include "display/why.h"

#define GAP 2          /* between the figures and the marks */
#define MARKS_LEAST 20 /* if fewer fit beside the figures, they get a line of their own */

static const struct {
        const char *text;
        Color color;
} marks[] = {
        [OBSERVATION_OK] = { ".", COLOR_GOOD },
        [OBSERVATION_FAILED] = { "x", COLOR_BAD },
        [OBSERVATION_ABSTAINED] = { "?", COLOR_NOTICE },
};

/* ---- figures ---- */

static int compare_durations(const void *a, const void *b) {
        const usec_t x = *(const usec_t *) a, y = *(const usec_t *) b;

        return (x > y) - (x < y);
}

/* Only good probes count for the median, because a timeout or a refusal is no response time. */
static void add_figures(Table *table, const ExplainedVote *vote) {
        g_autoptr(GArray) good =
                        g_array_new(/* zero_terminated= */ FALSE, /* clear= */ FALSE, sizeof(usec_t));
        g_autofree char *share = NULL, *median = NULL;
        unsigned n_failed = 0;

        FOREACH (const RecentProbe, probe, vote->recent) {
                n_failed += probe->result == OBSERVATION_FAILED;
                if (probe->result == OBSERVATION_OK)
                        g_array_append_val(good, probe->total);
        }
        g_array_sort(good, compare_durations);
        if (good->len > 0)
                median = text_response_time(g_array_index(good, usec_t, good->len / 2));
        if (good->len + n_failed > 0)
                share = g_strdup_printf("%u/%u", n_failed, good->len + n_failed);

        table_add(table, vote->name);
        table_add_color(table, share ?: "-", n_failed > 0 ? COLOR_BAD : COLOR_NONE);
        table_add(table, median ?: "-");
}

/* ---- marks ---- */

/* The newest probes, so that the last one is left of column `end`. */
static void add_marks(Line *line, const GPtrArray *probes, unsigned n_most, unsigned end) {
        const unsigned n = MIN(probes->len, n_most);

        line_printf(line, COLOR_NONE, "%*s", (int) (end - n - line_width(line)), "");
        for (unsigned i = probes->len - n; i < probes->len; i++) {
                const RecentProbe *probe = probes->pdata[i];

                line_add(line, marks[probe->result].color, marks[probe->result].text);
        }
}

static void add_legend(Line *line, unsigned n_drawn) {
        for (size_t result = 0; result < G_N_ELEMENTS(marks); result++) {
                line_add(line, marks[result].color, marks[result].text);
                line_printf(line, COLOR_DIM, " %s  ",
                                observation_result_to_string((ObservationResult) result));
        }
        line_printf(line, COLOR_DIM, "(the last %u, newest on the right)", n_drawn);
}

static unsigned widest(const GPtrArray *lines) {
        unsigned width = 0;

        FOREACH (const Line, line, lines)
                width = MAX(width, line_width(line));
        return width;
}

/* rows: the lines of the table, which are moved. n_known: the most probes that a voter has. */
static void add_drawing(GPtrArray *lines, GPtrArray *rows, const GPtrArray *votes, unsigned n_known,
                const WhyStyle *style) {
        const unsigned width = style->width > 0 ? style->width : G_MAXUINT, beside = widest(rows) + GAP;
        const bool is_below = beside + MIN(n_known, MARKS_LEAST) > width;
        const unsigned begin = is_below ? 0 : beside, n_drawn = MIN(n_known, width - begin);

        if (!style->no_headers)
                g_ptr_array_add(lines, g_ptr_array_steal_index(rows, 0));
        FOREACH (const ExplainedVote, vote, votes) {
                Line *row = g_ptr_array_steal_index(rows, 0);

                g_ptr_array_add(lines, row);
                if (list_length(vote->recent) > 0)
                        add_marks(is_below ? lines_add(lines) : row, vote->recent, n_drawn, begin + n_drawn);
        }
        if (!style->no_headers)
                add_legend(lines_add(lines), n_drawn);
}

/* ---- all ---- */

unsigned why_count_probes(const Explanation *explanation) {
        unsigned n = 0;

        FOREACH (const ExplainedVote, vote, explanation->votes)
                n = MAX(n, list_length(vote->recent));
        return n;
}

void why_add_probes(GPtrArray *lines, const Explanation *explanation, const WhyStyle *style) {
        static const char *const headers[] = { "NODE", "FAILED", "MEDIAN" };
        const TableStyle table_style = { .no_header = style->no_headers, .as_cells = style->as_cells };
        _cleanup_(table_freep) Table *table = table_new(headers, G_N_ELEMENTS(headers));
        g_autoptr(GPtrArray) rows = lines_new();
        bool lacks_one = false;

        FOREACH (const ExplainedVote, vote, explanation->votes) {
                add_figures(table, vote);
                lacks_one |= list_length(vote->recent) == 0;
        }
        /* A browser gets only the figures, because its letters differ in width. */
        table_add_to(table, &table_style, style->as_cells ? lines : rows);
        if (!style->as_cells)
                add_drawing(lines, rows, explanation->votes, why_count_probes(explanation), style);
        if (lacks_one)
                line_add(lines_add(lines), COLOR_DIM,
                                "A node without probes has not answered, or has just started.");
}
