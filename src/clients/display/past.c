/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "display/past.h"

#include "base/text.h"
#include "base/zone.h"
#include "client/history.h"
#include "display/history-text.h"

struct PastReader {
        Client *client;
        void (*redraw)(void *userdata);
        void *userdata;
        HistoryFilter *filter;
        Past past;
        bool is_reading;
        /* of the reading in progress */
        usec_t response_from;
        char *cursor;
        GPtrArray *incidents;
        uint64_t n_incidents;
};

/* ---- lifecycle ---- */

PastReader *past_reader_new(
                Client *client, const char *check_id, void (*redraw)(void *userdata), void *userdata) {
        PastReader *reader = g_new0(PastReader, 1);

        reader->client = client;
        reader->redraw = redraw;
        reader->userdata = userdata;
        reader->past.zone = g_time_zone_new_local();
        reader->filter = history_filter_new();
        reader->filter->checks = g_strdupv((char *[]){ (char *) check_id, NULL });
        return reader;
}

PastReader *past_reader_free(PastReader *reader) {
        if (!reader)
                return NULL;

        client_forget(reader->client, reader);
        (void) history_filter_free(reader->filter);
        g_time_zone_unref(reader->past.zone);
        (void) report_row_free(reader->past.report);
        g_clear_pointer(&reader->past.response_times, g_ptr_array_unref);
        g_clear_pointer(&reader->past.incidents, g_ptr_array_unref);
        g_free(reader->past.problem);
        g_free(reader->cursor);
        g_clear_pointer(&reader->incidents, g_ptr_array_unref);
        g_free(reader);
        return NULL;
}

/* ---- the calls, last one first ---- */

/* Every answer passes through here. Returns false if it ends the reading. */
static bool take_answer(PastReader *reader, const ClientError *error) {
        reader->redraw(reader->userdata);
        if (!error)
                return true;
        reader->past.problem = history_error_text(error);
        reader->is_reading = false;
        return false;
}

static int compare_newest_first(const void *a, const void *b) {
        const IncidentRow *x = *(IncidentRow *const *) a, *y = *(IncidentRow *const *) b;

        return (x->start < y->start) - (x->start > y->start);
}

static void ask_incidents(PastReader *reader);

static void on_incidents(void *userdata, const ClientError *error, const Answer *answer) {
        PastReader *reader = userdata;

        if (!take_answer(reader, error))
                return;
        FOREACH (const IncidentRow, row, answer->incidents) {
                g_ptr_array_add(reader->incidents, incident_row_copy(row));
                reader->n_incidents++;
        }
        g_ptr_array_sort(reader->incidents, compare_newest_first);
        g_ptr_array_set_size(reader->incidents, (int) MIN(reader->incidents->len, PAST_INCIDENTS_MAX));

        if (text_is_set(answer->next_cursor) && g_strcmp0(answer->next_cursor, reader->cursor) != 0) {
                g_free(reader->cursor);
                reader->cursor = g_strdup(answer->next_cursor);
                ask_incidents(reader);
                return;
        }
        g_clear_pointer(&reader->past.incidents, g_ptr_array_unref);
        reader->past.incidents = g_steal_pointer(&reader->incidents);
        reader->past.n_incidents = reader->n_incidents;
        reader->is_reading = false;
}

static void ask_incidents(PastReader *reader) {
        g_autofree char *json = client_history_arguments(reader->filter, reader->cursor);

        client_ask(reader->client, "ListIncidents", json, on_incidents, reader);
}

static void on_response_times(void *userdata, const ClientError *error, const Answer *answer) {
        PastReader *reader = userdata;

        if (!take_answer(reader, error))
                return;
        g_clear_pointer(&reader->past.response_times, g_ptr_array_unref);
        reader->past.response_times = g_ptr_array_new_with_free_func(response_time_free_item);
        reader->past.response_from = reader->response_from;
        FOREACH (const ResponseTime, time, answer->response_times)
                g_ptr_array_add(reader->past.response_times, response_time_copy(time));

        g_clear_pointer(&reader->cursor, g_free);
        g_clear_pointer(&reader->incidents, g_ptr_array_unref);
        reader->incidents = g_ptr_array_new_with_free_func(incident_row_free_item);
        reader->n_incidents = 0;
        ask_incidents(reader);
}

static void on_report(void *userdata, const ClientError *error, const Answer *answer) {
        PastReader *reader = userdata;
        g_autofree char *json = NULL;

        if (!take_answer(reader, error))
                return;
        if (answer->range && answer->report && answer->report->len > 0) {
                (void) report_row_free(reader->past.report);
                reader->past.report = report_row_copy(g_ptr_array_index(answer->report, 0));
                reader->past.range = *answer->range;
        }
        json = client_response_times_arguments(
                        reader->filter->checks[0], &(ResponseRange){ .from = reader->response_from });
        client_ask(reader->client, "GetResponseTimes", json, on_response_times, reader);
}

void past_filter_days(HistoryFilter *filter, usec_t now_realtime) {
        g_autoptr(GTimeZone) local = g_time_zone_new_local();
        const char *name = zone_to_name(local) ?: "UTC";
        g_autoptr(GTimeZone) zone = zone_from_name(name);
        const int64_t tomorrow = zone_day(zone, (int64_t) (now_realtime / USEC_PER_SEC)) + 1;

        g_free(filter->time_zone);
        filter->time_zone = g_strdup(name);
        filter->days = filter->unstable = true;
        filter->from = (usec_t) MAX(zone_day_start(zone, tomorrow - PAST_DAYS), 0) * USEC_PER_SEC;
        filter->to = (usec_t) zone_day_start(zone, tomorrow) * USEC_PER_SEC;
}

void past_reader_read(PastReader *reader, usec_t now_realtime) {
        g_autofree char *json = NULL;

        const usec_t next_hour = (now_realtime / USEC_PER_HOUR + 1) * USEC_PER_HOUR;

        if (reader->is_reading)
                return;
        reader->is_reading = true;
        g_clear_pointer(&reader->past.problem, g_free);
        reader->response_from = usec_sub(next_hour, PAST_RESPONSE_HOURS * USEC_PER_HOUR);
        past_filter_days(reader->filter, now_realtime);
        json = client_history_arguments(reader->filter, /* cursor= */ NULL);
        client_ask(reader->client, "GetReport", json, on_report, reader);
}

const Past *past_reader_past(const PastReader *reader) {
        return &reader->past;
}

/* ---- the table of incidents ---- */

static void add_incident(const Past *past, const IncidentRow *row, Table *table) {
        const bool is_outage = row->kind == INCIDENT_ROW_OUTAGE;
        const bool is_unstable = row->kind == INCIDENT_ROW_UNSTABLE;
        const Color ongoing = is_unstable ? COLOR_NOTICE : COLOR_BAD;
        g_autofree char *start = text_in_zone(row->start, past->zone, "%F %T");
        g_autofree char *end = incident_end_text(row, past->zone), *down = incident_down_text(row);
        g_autofree char *cause = incident_cause_text(row, past->range.until);

        table_add(table, start);
        table_add_color(table, end, row->end == 0 ? ongoing : COLOR_NONE);
        table_add(table, is_outage ? down : "-");
        table_add_color(table, cause, is_outage || is_unstable ? COLOR_NONE : COLOR_DIM);
}

void past_add_incidents(const Past *past, const TableStyle *style, GPtrArray *lines) {
        static const char *const headers[] = { "START", "END", "DOWN", "CAUSE" };
        _cleanup_(table_freep) Table *table = table_new(headers, G_N_ELEMENTS(headers));

        FOREACH (const IncidentRow, row, past->incidents)
                add_incident(past, row, table);
        table_add_to(table, style, lines);
}
