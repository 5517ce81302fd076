/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "archive/rows.h"

#include <string.h>

#include "base/zone.h"
#include "history/figures.h"

/* An instant that cannot be written, as a gap from a clock in 1970 has it, is moved to the nearest one. */
static usec_t usec_of(int64_t instant) {
        return (usec_t) CLAMP(instant, 1, (int64_t) (RFC3339_LAST_USEC / USEC_PER_SEC)) * USEC_PER_SEC;
}

/* ---- reports ---- */

void slot_labels_init_days(SlotLabels *labels, GTimeZone *zone, const Interval *range) {
        *labels = (SlotLabels){ slots_of_days(zone, range->start, range->end),
                g_ptr_array_new_with_free_func(g_free) };
        for (unsigned i = 0; i < labels->slots->len; i++) {
                const int64_t day = g_array_index(labels->slots, Slot, i).day;
                g_autoptr(GDateTime) date = g_date_time_new_from_unix_utc(day * SECONDS_PER_DAY);

                g_ptr_array_add(labels->labels,
                                date ? g_date_time_format(date, "%F") : g_strdup("10000-01-01"));
        }
}

void slot_labels_init_hours(SlotLabels *labels, GTimeZone *zone, const Interval *range) {
        *labels = (SlotLabels){ slots_of_hours(zone, range->start, range->end),
                g_ptr_array_new_with_free_func(g_free) };
        for (unsigned i = 0; i < labels->slots->len; i++)
                g_ptr_array_add(labels->labels,
                                usec_to_rfc3339(usec_of(g_array_index(labels->slots, Slot, i).start),
                                                /* without_fraction= */ true));
}

void slot_labels_done(SlotLabels *labels) {
        g_clear_pointer(&labels->slots, g_array_unref);
        g_clear_pointer(&labels->labels, g_ptr_array_unref);
}

static char **format_slots(SlotLabels *labels, const CheckPast *past, const GArray *segments) {
        char **texts;

        if (!labels->slots)
                return NULL;
        slots_fill(labels->slots, segments);
        if (labels->with_marks)
                slots_add_marks(labels->slots, segments, past->marks);
        texts = g_new0(char *, labels->slots->len + 1);
        for (unsigned i = 0; i < labels->slots->len; i++)
                texts[i] = report_slot_format(
                                labels->labels->pdata[i], &g_array_index(labels->slots, Slot, i).seconds);
        return texts;
}

ReportRow *report_row_of(const Subject *subject, const CheckPast *past, const Interval *range,
                SlotLabels *days, SlotLabels *hours) {
        g_autoptr(GArray) segments = timeline_segments(past->timeline, range->start, range->end);
        const Figures figures = figures_of(segments);
        ReportRow *row = report_row_new();

        *row = (ReportRow){
                .name = g_strdup(subject->name),
                .id = g_strdup(subject->check_id),
                .seconds = figures.seconds,
                .availability = seconds_availability(&figures.seconds),
                .coverage = seconds_coverage(&figures.seconds),
                .incidents = figures.incidents,
                .longest = figures.longest,
                .at_least = figures_have_lower_bound(past, segments),
                .withdrawn = figures.withdrawn,
                .unstable = past_marks_seconds(past->marks, segments),
                .node = past->is_node,
                .is_beat = past->is_beat,
                .days = format_slots(days, past, segments),
                .hours = format_slots(hours, past, segments),
        };
        return row;
}

/* ---- incidents ---- */

static IncidentRow *add_row(
                GPtrArray *rows, IncidentRowKind kind, const Subject *subject, const Interval *time) {
        IncidentRow *row = incident_row_new();

        *row = (IncidentRow){
                .kind = kind,
                .check = subject ? g_strdup(subject->name) : NULL,
                .check_id = subject ? g_strdup(subject->check_id) : NULL,
                .start = usec_of(time->start),
                .end = time->end == TIME_OPEN ? 0 : usec_of(time->end),
        };
        g_ptr_array_add(rows, row);
        return row;
}

static GPtrArray *rows_of_intervals(const HistoryReader *reader, IncidentRowKind kind,
                const Subject *subject, const GArray *intervals) {
        GPtrArray *rows = g_ptr_array_new_with_free_func(incident_row_free_item);

        for (unsigned i = 0; i < intervals->len; i++)
                if (history_reader_touches(reader, &g_array_index(intervals, Interval, i)))
                        (void) add_row(rows, kind, subject, &g_array_index(intervals, Interval, i));
        return rows;
}

GPtrArray *incident_rows_of_gaps(const HistoryReader *reader) {
        return rows_of_intervals(
                        reader, INCIDENT_ROW_GAP, /* subject= */ NULL, history_reader_cluster(reader)->gaps);
}

/* If the time ends in a gap, the monitoring stopped at its start. first: the first segment that may touch
 * it */
static int64_t last_observed(const GArray *segments, unsigned first, const Interval *time) {
        for (unsigned i = first; i < segments->len; i++) {
                const Segment *segment = &g_array_index(segments, Segment, i);

                if (segment->end >= time->end)
                        return segment_is_unobserved(segment) ? MAX(segment->start, time->start) : time->end;
        }
        return time->end;
}

static bool touches_maintenance(const GArray *segments, unsigned first, const Interval *time) {
        for (unsigned i = first; i < segments->len; i++) {
                const Segment *segment = &g_array_index(segments, Segment, i);

                if (segment->start >= time->end)
                        break;
                if (segment->kind == TIME_MAINTENANCE && segment->end > time->start)
                        return true;
        }
        return false;
}

/* IncidentRow.first_outage. first: the first segment that may touch the incident */
static Interval find_first_outage(const GArray *segments, unsigned first, const PastIncident *incident) {
        Interval time = { TIME_OPEN, incident->time.end };

        for (unsigned i = first; i < segments->len; i++) {
                const Segment *segment = &g_array_index(segments, Segment, i);

                if (segment->start >= time.end)
                        break;
                if (segment->kind == TIME_DOWN)
                        time.start = MIN(time.start, MAX(segment->start, incident->found));
                else if (segment->kind == TIME_UP && time.start != TIME_OPEN)
                        time.end = segment->start;
        }
        return time;
}

/* The first reopening after which the incident is only planned work, or NULL. index: of the incident */
static const PastReopening *find_planned_rest(
                const GArray *segments, unsigned first, const PastIncident *incident, unsigned index) {
        int64_t down_until = TIME_OPEN;

        for (unsigned i = first; incident->reopenings && i < segments->len; i++) {
                const Segment *segment = &g_array_index(segments, Segment, i);

                if (segment->start >= incident->time.end)
                        break;
                if ((segment->kind == TIME_DOWN || segment->is_withdrawn) && segment->incident == index)
                        down_until = segment->end;
        }
        FOREACH (const PastReopening, reopening, incident->reopenings) {
                const Interval rest = { reopening->up.end, incident->time.end };

                if (rest.start >= down_until && reopening->outages < incident->outages)
                        return touches_maintenance(segments, first, &rest) ? reopening : NULL;
        }
        return NULL;
}

/* An outage ended at 08:42, and at 08:46 its cause is repaired in a window. The rules for notifications
 * reopen the incident. But planned work is no incident, so it gets a row of its own, and the first row ends
 * at 08:42 as on a status page. If the check is still down after the window, the two are one row again.
 * rows: ends with that of the whole incident, which lasts for `time`. */
static void split_off_planned(const HistoryReader *reader, GPtrArray *rows, const Interval *time,
                const PastReopening *reopening) {
        const unsigned last = rows->len - 1;
        IncidentRow *row = rows->pdata[last];
        IncidentRow *planned = incident_row_copy(&(IncidentRow){
                        .kind = row->kind,
                        .check = row->check,
                        .check_id = row->check_id,
                        .id = row->id,
                        .start = usec_of(reopening->up.end),
                        .end = row->end,
                        .unobserved = row->unobserved,
                        .outages = row->outages - reopening->outages,
                        .cause = reopening->cause,
                        .planned = true,
        });

        row->end = usec_of(reopening->up.start);
        row->unobserved = false;
        row->outages = reopening->outages;
        for (char **cause = row->later_causes ? row->later_causes + reopening->n_causes : NULL;
                        cause && *cause; cause++)
                g_clear_pointer(cause, g_free);
        g_ptr_array_add(rows, planned);

        /* The range may have only one of the two, as when a month ends between them. */
        if (!history_reader_touches(reader, &(Interval){ reopening->up.end, time->end }))
                g_ptr_array_remove_index(rows, last + 1);
        if (!history_reader_touches(reader, &(Interval){ time->start, reopening->up.start }))
                g_ptr_array_remove_index(rows, last);
}

GPtrArray *incident_rows_of_check(
                const HistoryReader *reader, const Subject *subject, const CheckPast *past) {
        g_autoptr(GArray) segments = timeline_segments(past->timeline, 0, TIME_OPEN);
        g_autoptr(GArray) blind =
                        figures_unplanned_blind(past, segments, history_reader_cluster(reader)->until);
        GPtrArray *rows = rows_of_intervals(reader, INCIDENT_ROW_BLIND, subject, blind);
        g_autoptr(GArray) down = figures_down_seconds(segments),
                          withdrawn = figures_withdrawn_seconds(segments);
        unsigned next = 0;

        for (unsigned i = 0; i < past->incidents->len; i++) {
                const PastIncident *incident = past->incidents->pdata[i];
                const PastReopening *rest;
                IncidentRow *row;

                /* Without an outage, the check was only disabled in the state down. */
                if (incident->outages == 0 || !history_reader_touches(reader, &incident->time))
                        continue;
                row = add_row(rows, INCIDENT_ROW_OUTAGE, subject, &incident->time);
                row->id = incident->key ? g_strdup(incident->key->id) : NULL;
                row->down = i < down->len ? g_array_index(down, uint64_t, i) : 0;
                row->unobserved = incident->time.end != TIME_OPEN && !incident->has_recovered;
                row->at_least = figures_is_lower_bound(past, incident, segments, &next);
                if (row->unobserved)
                        row->end = usec_of(last_observed(segments, next, &incident->time));
                row->first_outage = find_first_outage(segments, next, incident);
                row->outages = incident->outages;
                row->cause = g_strdup(incident->cause);
                row->changed = g_strdup(incident->target_changes);
                row->later_causes = g_strdupv(incident->later_causes);
                row->notified = g_strdupv(incident->notified);
                row->acknowledged_by = g_strdup(incident->acknowledged_by);
                row->acknowledged_reason = g_strdup(incident->acknowledged_reason);
                row->withdrawn = i < withdrawn->len ? g_array_index(withdrawn, uint64_t, i) : 0;
                row->planned = row->down == 0 && !incident->withdrawn_by &&
                               touches_maintenance(segments, next, &incident->time);
                row->withdrawn_by = g_strdup(incident->withdrawn_by);
                row->withdrawn_reason = g_strdup(incident->withdrawn_reason);

                rest = find_planned_rest(segments, next, incident, i);
                if (rest)
                        split_off_planned(reader, rows, &incident->time, rest);
        }
        return rows;
}

GPtrArray *incident_rows_of_marks(
                const HistoryReader *reader, const Subject *subject, const CheckPast *past) {
        GPtrArray *rows = g_ptr_array_new_with_free_func(incident_row_free_item);
        g_autoptr(GArray) segments = NULL;
        unsigned next = 0;

        FOREACH (const PastMark, mark, past->marks) {
                IncidentRow *row;

                if (mark->counted->len == 0 || !history_reader_touches(reader, &mark->time))
                        continue;
                segments = segments ?: timeline_segments(past->timeline, 0, TIME_OPEN);
                row = add_row(rows, INCIDENT_ROW_UNSTABLE, subject, &mark->time);
                row->unstable = past_mark_seconds(mark, segments, &next);
                row->unobserved = mark->unobserved;
                row->cause = g_strdup(mark->cause);
                row->notified = g_strdupv(mark->notified);
                if (row->unobserved)
                        row->end = usec_of(last_observed(segments, next, &mark->time));
        }
        return rows;
}
