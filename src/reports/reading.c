/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "reports/reading.h"

#include <assert.h>

#include "alerts/reports.h"
#include "api/answer.h"
#include "archive/queries.h"
#include "base/list.h"
#include "base/text.h"
#include "base/zone.h"
#include "reports/digest.h"
#include "wire/codec.h"

#define CHAT_LINES 5 /* of each list */

struct ReportReading {
        Archive *archive;
        Alert *alert;
        HistoryFilter *filter;
        report_read_t done;
        void *userdata;

        bool has_all_rows;    /* the incidents follow */
        GHashTable *selected; /* the IDs of the checks that have a row, without the nodes */
        Digest *digest;
        ReportText *text;
};

/* A removed check has left no settings, so only a default alert is known to have applied to it. */
static bool applies_to(const ReportReading *reading, const GPtrArray *alerts, const char *check_id) {
        const Check *check = value_object(archive_local(reading->archive)->value, RECORD_CHECK, check_id);
        g_autoptr(GPtrArray) effective = check ? effective_alerts(check, alerts) : NULL;

        return check ? g_ptr_array_find(effective, reading->alert, /* index_= */ NULL)
                     : reading->alert->is_default;
}

/* For effective_alerts(). A disabled alert can be tested, so it can also be sent a report. */
static GPtrArray *only_the_alert(const ReportReading *reading) {
        GPtrArray *alerts = g_ptr_array_new();

        reading->alert->disabled = false;
        g_ptr_array_add(alerts, reading->alert);
        return alerts;
}

static void add_rows(ReportReading *reading, const GPtrArray *rows) {
        g_autoptr(GPtrArray) alerts = only_the_alert(reading);

        FOREACH (const ReportRow, row, rows) {
                if (!applies_to(reading, alerts, row->id))
                        continue;
                digest_add_row(reading->digest, row);
                if (!row->node)
                        (void) g_hash_table_add(reading->selected, g_strdup(row->id));
        }
}

static void add_incidents(ReportReading *reading, const GPtrArray *rows) {
        FOREACH (const IncidentRow, row, rows)
                if (g_hash_table_contains(reading->selected, row->check_id ?: ""))
                        digest_add_incident(reading->digest, row);
}

/* A check that is newer than the period has no row, but may need attention. */
static void add_present(ReportReading *reading) {
        const LocalNode *local = archive_local(reading->archive);
        const bool selects_all = !reading->filter->checks && !reading->filter->tags;
        g_autoptr(GPtrArray) alerts = only_the_alert(reading);
        g_autoptr(GPtrArray) all = value_in_order(local->value, RECORD_CHECK), checks = g_ptr_array_new();
        _cleanup_(overview_freep) Overview *overview = NULL;

        FOREACH (Check, check, all)
                if (selects_all ? applies_to(reading, alerts, check->id)
                                : g_hash_table_contains(reading->selected, check->id))
                        g_ptr_array_add(checks, check);
        if (local->observer) {
                overview = local->observer->overview(local->observer_userdata, checks);
                digest_add_problems(reading->digest, overview,
                                /* with_cluster= */ selects_all && reading->alert->is_default);
        }
        FOREACH (const Check, check, checks)
                if (check->disabled)
                        digest_add_disabled(reading->digest, check);
}

static void finish(ReportReading *reading) {
        const Alert *alert = reading->alert;
        g_autoptr(GTimeZone) asked = text_is_set(reading->filter->time_zone)
                                                     ? zone_from_name(reading->filter->time_zone)
                                                     : NULL;
        g_autoptr(GTimeZone) own = report_zone(alert);
        const DigestStyle style = {
                .zone = asked ?: own,
                .n_lines = alert_kind(alert) == ALERT_PRESET ? CHAT_LINES : DIGEST_LINES_MAX,
                .hides_reasons = text_is_set(alert->body_template), /* as that template may do */
        };

        add_present(reading);
        reading->text = digest_to_text(reading->digest, &style);
        reading->done(reading->userdata, &(ReportResult){ .text = reading->text,
                                                         .is_empty = reading->digest->n_checks == 0 });
}

static void ask(ReportReading *reading, const char *cursor);

static void on_part(void *userdata, const ManagerAnswer *answer) {
        ReportReading *reading = userdata;
        const Answer *part = answer->results;

        if (!part) {
                reading->done(reading->userdata,
                                &(ReportResult){ .outcome = answer->outcome, .error = answer->text });
                return;
        }
        if (reading->has_all_rows)
                add_incidents(reading, part->incidents);
        else {
                const bool complete = reading->digest->range.complete && part->range->complete;

                reading->digest->range = *part->range;
                reading->digest->range.complete = complete;
                add_rows(reading, part->report);
        }

        if (text_is_set(part->next_cursor))
                ask(reading, part->next_cursor);
        else if (reading->has_all_rows)
                finish(reading);
        else {
                reading->has_all_rows = true;
                ask(reading, /* cursor= */ "");
        }
}

static void ask(ReportReading *reading, const char *cursor) {
        g_autofree char *filter = codec_encode_text(&history_filter_type, reading->filter);
        const HistoryRequest request = { .filter = filter, .cursor = cursor };
        Call *call = call_new(archive_local(reading->archive)->calls, on_part, reading);

        if (reading->has_all_rows)
                archive_list_incidents(reading->archive, &request, call);
        else
                archive_get_report(reading->archive, &request, call);
}

ReportReading *report_reading_new(Archive *archive, const Alert *alert, const HistoryFilter *filter,
                report_read_t done, void *userdata) {
        ReportReading *reading = g_new(ReportReading, 1);

        assert(alert);
        assert(filter);
        assert(done);

        *reading = (ReportReading){
                .archive = archive,
                .alert = alert_copy(alert),
                .filter = history_filter_copy(&(HistoryFilter){
                                .checks = filter->checks && *filter->checks ? filter->checks : NULL,
                                .tags = filter->tags && *filter->tags ? filter->tags : NULL,
                                .from = filter->from,
                                .to = filter->to,
                                .time_zone = filter->time_zone }),
                .done = done,
                .userdata = userdata,
                .selected = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL),
                .digest = digest_new(),
        };
        ask(reading, /* cursor= */ "");
        return reading;
}

ReportReading *report_reading_free(ReportReading *reading) {
        if (!reading)
                return NULL;

        calls_forget(archive_local(reading->archive)->calls, reading);
        (void) alert_free(reading->alert);
        (void) history_filter_free(reading->filter);
        g_hash_table_unref(reading->selected);
        (void) digest_free(reading->digest);
        (void) report_text_free(reading->text);
        g_free(reading);
        return NULL;
}
