/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The history as rows of characters, oldest first. Each meaning has its own character, so a chart needs no
 * color. ascii: use no other characters; see output_is_utf8(). */

#include "api/history.h"
#include "display/styled-text.h"

typedef enum Mark {
        MARK_UP,
        MARK_UNSTABLE,
        MARK_DOWN,
        MARK_MAINTENANCE,
        MARK_PARTLY_BLIND,
        MARK_BLIND,
        MARK_DISABLED,
        MARK_ABSENT,
        _MARK_MAX
} Mark;

Mark mark_of_seconds(const Seconds *seconds);
const char *mark_meaning(Mark mark); /* "partly observed" */

/* The classes with which a status page draws such a day. An hour is graded by the same shares. The caller
 * frees the text. */
char *chart_slot_classes(const Seconds *seconds, bool is_hour);
/* "down 2m5s, maintenance 1h", or "up". The caller frees the text. */
char *chart_slot_text(const Seconds *seconds);

/* Appends one character for each slot. slots: n_slots of ReportRow.days or ReportRow.hours.
 * A single second that was down, unstable or blind keeps a slot from looking up. */
void chart_add_bar(Line *line, char *const *slots, size_t n_slots, bool ascii);
/* Appends the meaning of the characters that these slots have with per_mark 1. */
void chart_add_legend(Line *line, char *const *slots, size_t n_slots, bool ascii);

typedef struct ChartAxis {
        usec_t from; /* CLOCK_REALTIME of the first column */
        usec_t step; /* the length of a column */
        unsigned n_columns;
} ChartAxis;

/* Appends the mean of each column as a block. The scale runs from 0 to the highest mean, which is returned.
 * A column without probes is blank. times: of ResponseTime. */
usec_t chart_add_response_times(Line *line, const GPtrArray *times, const ChartAxis *axis, bool ascii);
