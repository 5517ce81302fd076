/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "http/private-reports.h"

#include <errno.h>

#include "client/history.h"
#include "display/past.h"

#define KEPT_USEC USEC_PER_MINUTE
#define BATCH_MAX (HISTORY_PART_SLOTS_MAX / PAST_DAYS / 2) /* well within one part of an answer */

typedef struct Entry {
        ReportRow *row; /* NULL: the daemon has none */
        int64_t expiry_usec;
} Entry;

struct PrivateReports {
        void (*answered)(void *userdata);
        void *userdata;
        GHashTable *entries; /* check ID -> Entry */
        unsigned batch;

        /* of the running call */
        Client *client;
        HistoryFilter *filter; /* NULL: there is none */
};

static void entry_free(void *p) {
        Entry *entry = p;

        (void) report_row_free(entry->row);
        g_free(entry);
}

static gboolean is_expired(void *id, void *entry, void *userdata) {
        return g_get_monotonic_time() >= ((const Entry *) entry)->expiry_usec;
}

static void keep(PrivateReports *reports, const char *id, const ReportRow *row) {
        const Entry entry = { report_row_copy(row), g_get_monotonic_time() + (int64_t) KEPT_USEC };

        (void) g_hash_table_replace(reports->entries, g_strdup(id), g_memdup2(&entry, sizeof entry));
}

static void on_report(void *userdata, const ClientError *error, const Answer *answer) {
        PrivateReports *reports = userdata;
        _cleanup_(history_filter_freep) HistoryFilter *filter = TAKE_PTR(reports->filter);
        const GPtrArray *rows = answer ? answer->report : NULL;
        const unsigned n = g_strv_length(filter->checks);

        /* One check that the history lacks fails the whole call. Smaller calls find it. */
        if (error && error->code == -ENOENT && n > 1)
                reports->batch = n / 2;
        else {
                reports->batch = MIN(2 * reports->batch, BATCH_MAX);
                for (char **id = filter->checks; *id; id++)
                        keep(reports, *id, /* row= */ NULL);
                FOREACH (const ReportRow, row, rows)
                        keep(reports, row->id ?: "", row);
        }
        reports->answered(reports->userdata);
}

static void ask(PrivateReports *reports, Client *client, char **ids_consumed) {
        g_autofree char *json = NULL;

        reports->client = client;
        reports->filter = history_filter_new();
        reports->filter->checks = ids_consumed;
        past_filter_days(reports->filter, client_time(client));
        reports->filter->unstable = true;
        json = client_history_arguments(reports->filter, /* cursor= */ NULL);
        client_ask(client, "GetReport", json, on_report, reports);
}

bool private_reports_want(PrivateReports *reports, Client *client, const GPtrArray *checks) {
        g_auto(GStrv) missing = g_new0(char *, reports->batch + 1);
        unsigned n = 0;

        (void) g_hash_table_foreach_remove(reports->entries, is_expired, /* user_data= */ NULL);
        FOREACH (const Check, check, checks)
                if (n < reports->batch && check->id && !g_hash_table_contains(reports->entries, check->id))
                        missing[n++] = g_strdup(check->id);
        if (n > 0 && !reports->filter)
                ask(reports, client, TAKE_PTR(missing));
        return n == 0;
}

const ReportRow *private_reports_find(const PrivateReports *reports, const char *check_id) {
        const Entry *entry = reports && check_id ? g_hash_table_lookup(reports->entries, check_id) : NULL;

        return entry ? entry->row : NULL;
}

PrivateReports *private_reports_new(void (*answered)(void *userdata), void *userdata) {
        PrivateReports *reports = g_new0(PrivateReports, 1);

        reports->answered = answered;
        reports->userdata = userdata;
        reports->entries = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, entry_free);
        reports->batch = BATCH_MAX;
        return reports;
}

PrivateReports *private_reports_free(PrivateReports *reports) {
        if (!reports)
                return NULL;

        if (reports->filter)
                client_forget(reports->client, reports);
        (void) history_filter_free(reports->filter);
        g_hash_table_unref(reports->entries);
        g_free(reports);
        return NULL;
}
