/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "client/history.h"

#include "base/text.h"
#include "client/internal.h"
#include "wire/codec.h"

/* Sends only what is set, so that a daemon that lacks a later member still answers. */
char *client_history_arguments(const HistoryFilter *filter, const char *cursor) {
        GString *json = g_string_new("{\"filter\":");

        codec_encode(&history_filter_type, filter, json);
        g_string_append(json, ",\"cursor\":");
        codec_append_text(json, cursor ?: "");
        g_string_append_c(json, '}');
        return g_string_free(json, /* free_segment= */ FALSE);
}

/* list: the offset of the rows in an Answer */
static int read_parts(Client *client, const char *method, size_t list, const HistoryFilter *filter,
                GPtrArray *rows, ReportRange *ret_range, ClientError *reterr) {
        g_autofree char *cursor = NULL;
        bool complete = true;

        do {
                g_autofree char *json = client_history_arguments(filter, cursor);
                _cleanup_(answer_freep) Answer *answer = NULL;
                const int r = client_call(client, method, json, &answer, reterr);

                if (r < 0)
                        return r;
                if (!answer->range || (text_is_set(cursor) && g_strcmp0(cursor, answer->next_cursor) == 0))
                        return client_error_not_understood(
                                        reterr, "a part has no range, or does not advance");
                g_ptr_array_extend_and_steal(
                                rows, answer_take((GPtrArray **) (void *) ((char *) answer + list),
                                                      /* free_element= */ NULL));
                complete = complete && answer->range->complete;
                *ret_range = *answer->range;
                ret_range->complete = complete;
                g_free(cursor);
                cursor = TAKE_PTR(answer->next_cursor);
        } while (text_is_set(cursor));
        return 0;
}

static int compare_report_rows(const void *a, const void *b) {
        const ReportRow *x = *(ReportRow *const *) a, *y = *(ReportRow *const *) b;

        return g_strcmp0(x->name, y->name) ?: g_strcmp0(x->id, y->id);
}

int client_read_report(Client *client, const HistoryFilter *filter, GPtrArray **ret, ReportRange *ret_range,
                ClientError *reterr) {
        g_autoptr(GPtrArray) rows = g_ptr_array_new_with_free_func(report_row_free_item);
        int r;

        r = read_parts(client, "GetReport", offsetof(Answer, report), filter, rows, ret_range, reterr);
        if (r < 0)
                return r;
        g_ptr_array_sort(rows, compare_report_rows);
        *ret = g_steal_pointer(&rows);
        return 0;
}

static int compare_incident_rows(const void *a, const void *b) {
        const IncidentRow *x = *(IncidentRow *const *) a, *y = *(IncidentRow *const *) b;

        return (x->start > y->start) - (x->start < y->start) ?: g_strcmp0(x->check, y->check);
}

int client_read_incidents(Client *client, const HistoryFilter *filter, GPtrArray **ret,
                ReportRange *ret_range, ClientError *reterr) {
        g_autoptr(GPtrArray) rows = g_ptr_array_new_with_free_func(incident_row_free_item);
        int r;

        r = read_parts(client, "ListIncidents", offsetof(Answer, incidents), filter, rows, ret_range,
                        reterr);
        if (r < 0)
                return r;
        g_ptr_array_sort(rows, compare_incident_rows);
        *ret = g_steal_pointer(&rows);
        return 0;
}

char *client_response_times_arguments(const char *id_or_name, const ResponseRange *range) {
        GString *json = g_string_new("{\"id_or_name\":");

        codec_append_text(json, id_or_name);
        g_string_append(json, ",\"range\":");
        codec_encode(&response_range_type, range, json);
        g_string_append_c(json, '}');
        return g_string_free(json, /* free_segment= */ FALSE);
}

int client_read_response_times(Client *client, const char *id_or_name, const ResponseRange *range,
                GPtrArray **ret, ClientError *reterr) {
        g_autofree char *json = client_response_times_arguments(id_or_name, range);
        _cleanup_(answer_freep) Answer *answer = NULL;
        int r;

        r = client_call(client, "GetResponseTimes", json, &answer, reterr);
        if (r < 0)
                return r;
        *ret = answer_take(&answer->response_times, response_time_free_item);
        return 0;
}
