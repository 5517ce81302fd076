/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "display/chart.h"

#include <assert.h>

#include "base/zone.h"
#include "display/history-text.h"
#include "page/formats.h"

/* ---- bars ---- */

static const struct {
        const char *utf8, *ascii;
        Color color;
        const char *meaning;
} marks[_MARK_MAX] = {
        [MARK_UP] = { "▄", "_", COLOR_GOOD, "up" },
        [MARK_UNSTABLE] = { "▒", "~", COLOR_NOTICE, "unstable" },
        [MARK_DOWN] = { "█", "#", COLOR_BAD, "down" },
        [MARK_MAINTENANCE] = { "m", "m", COLOR_NONE, "maintenance" },
        [MARK_PARTLY_BLIND] = { "▖", ":", COLOR_GOOD, "partly observed" },
        [MARK_BLIND] = { "?", "?", COLOR_NOTICE, "not observed" },
        [MARK_DISABLED] = { "-", "-", COLOR_DIM, "disabled" },
        [MARK_ABSENT] = { "·", ".", COLOR_DIM, "no data" },
};

const char *mark_meaning(Mark mark) {
        return marks[mark].meaning;
}

Mark mark_of_seconds(const Seconds *seconds) {
        const uint64_t *of = seconds->of;

        if (of[TIME_DOWN] > 0)
                return MARK_DOWN;
        if (seconds->unstable > 0)
                return MARK_UNSTABLE;
        if (of[TIME_BLIND] > 0)
                return of[TIME_BLIND] >= of[TIME_UP] ? MARK_BLIND : MARK_PARTLY_BLIND;
        if (of[TIME_MAINTENANCE] > 0)
                return MARK_MAINTENANCE;
        if (of[TIME_UP] > 0)
                return MARK_UP;
        return of[TIME_DISABLED] > 0 ? MARK_DISABLED : MARK_ABSENT;
}

char *chart_slot_classes(const Seconds *seconds, bool is_hour) {
        PageDays day = page_days_of(seconds);

        if (is_hour)
                day.down *= SECONDS_PER_DAY / SECONDS_PER_HOUR;
        return html_bar_class(&day);
}

static void append_part(GString *text, Mark mark, uint64_t seconds) {
        g_autofree char *length = text_seconds(seconds);

        if (seconds > 0)
                g_string_append_printf(
                                text, "%s%s %s", text->len > 0 ? ", " : "", mark_meaning(mark), length);
}

char *chart_slot_text(const Seconds *seconds) {
        GString *text = g_string_new(NULL);

        append_part(text, MARK_DOWN, seconds->of[TIME_DOWN]);
        append_part(text, MARK_UNSTABLE, seconds->unstable);
        append_part(text, MARK_MAINTENANCE, seconds->of[TIME_MAINTENANCE]);
        append_part(text, MARK_BLIND, seconds->of[TIME_BLIND]);
        if (text->len == 0)
                g_string_append(text, mark_meaning(mark_of_seconds(seconds)));
        return g_string_free(text, /* free_segment= */ FALSE);
}

static Mark mark_of(const char *text) {
        ReportSlot slot;

        return report_slot_parse(text, &slot) < 0 ? MARK_BLIND : mark_of_seconds(&slot.seconds);
}

static void add_mark(Line *line, Mark mark, bool ascii) {
        line_add(line, marks[mark].color, ascii ? marks[mark].ascii : marks[mark].utf8);
}

void chart_add_bar(Line *line, char *const *slots, size_t n_slots, bool ascii) {
        for (size_t i = 0; i < n_slots; i++)
                add_mark(line, mark_of(slots[i]), ascii);
}

void chart_add_legend(Line *line, char *const *slots, size_t n_slots, bool ascii) {
        bool is_used[_MARK_MAX] = {};
        const char *separator = "";

        for (size_t i = 0; i < n_slots; i++)
                is_used[mark_of(slots[i])] = true;
        for (Mark mark = 0; mark < _MARK_MAX; mark++) {
                if (!is_used[mark])
                        continue;
                line_add(line, COLOR_NONE, separator);
                add_mark(line, mark, ascii);
                line_printf(line, COLOR_DIM, " %s", marks[mark].meaning);
                separator = "  ";
        }
}

/* ---- response times ---- */

#define N_LEVELS 8

static const char *const levels_utf8[N_LEVELS] = { "▁", "▂", "▃", "▄", "▅", "▆", "▇", "█" };
static const char *const levels_ascii[N_LEVELS] = { "_", ".", ":", "-", "=", "+", "*", "#" };

typedef struct Column {
        uint64_t count;
        usec_t sum;
} Column;

static usec_t mean_of(const Column *column) {
        return column->count > 0 ? column->sum / column->count : 0;
}

static unsigned level_of(usec_t mean, usec_t highest) {
        return highest > 0 ? (unsigned) ((double) mean / (double) highest * (N_LEVELS - 1) + 0.5) : 0;
}

usec_t chart_add_response_times(Line *line, const GPtrArray *times, const ChartAxis *axis, bool ascii) {
        const char *const *levels = ascii ? levels_ascii : levels_utf8;
        g_autofree Column *columns = g_new0(Column, axis->n_columns);
        usec_t highest = 0;

        assert(axis->step > 0);

        FOREACH (const ResponseTime, time, times) {
                const uint64_t i = usec_sub(time->start, axis->from) / axis->step;

                if (time->start < axis->from || i >= axis->n_columns)
                        continue;
                columns[i].count += time->count;
                columns[i].sum += time->sum;
        }
        for (unsigned i = 0; i < axis->n_columns; i++)
                highest = MAX(highest, mean_of(columns + i));
        for (unsigned i = 0; i < axis->n_columns; i++)
                line_add(line, COLOR_NONE,
                                columns[i].count > 0 ? levels[level_of(mean_of(columns + i), highest)]
                                                     : " ");
        return highest;
}
