/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "reports/reading.h"

#include <assert.h>

#include "alerts/reports.h"
#include "api/answer.h"
#include "archive/queries.h"
#include "base/list.h"
#include "base/text.h"
#include "base/zone.h"
#include "config/preset.h"
#include "reports/digest.h"
#include "wire/codec.h"

#define CHAT_ENTRIES 5 /* of each list */
#define CHAT_NAMES 3   /* of each entry */
#define TITLE_AND_LINK_BYTES 250

/* The queries, in their order. */
typedef enum ReadingStep {
        READ_TAGGED, /* the checks that have one of the alert's tags in the history */
        READ_ROWS,
        READ_INCIDENTS,
        READ_MEANS, /* only for a customer, and only of the selected checks */
        READ_ALL
} ReadingStep;

struct ReportReading {
        Archive *archive;
        Alert *alert;
        HistoryFilter *filter;
        report_read_t done;
        void *userdata;

        ReadingStep step;
        GHashTable *tagged; /* IDs */
        Digest *digest;
        ReportText *text;
};

static DigestClass class_of(const Value *value, const ReportRow *row) {
        if (row->node)
                return DIGEST_NODE;
        if (!row->is_beat)
                return DIGEST_PROBED;
        if (row->removed)
                return DIGEST_REMOVED_BEAT;
        return value_is_server(value, row->id) ? DIGEST_SERVER : DIGEST_JOB;
}

/* Of a removed check, the history knows only the tags, whether it took the default alerts, and which
 * alerts its outages have notified. */
static void add_row(ReportReading *reading, const ReportRow *row) {
        const Value *value = archive_local(reading->archive)->value;
        const Check *check = value_object(value, RECORD_CHECK, row->id);
        const Check removed = { .no_default_alerts = row->no_default_alerts };

        if (!check)
                digest_add_row(reading->digest, row, class_of(value, row),
                                alert_applies_by_default(reading->alert, &removed) ||
                                                g_hash_table_contains(reading->tagged, row->id));
        else if (alert_applies(reading->alert, check))
                digest_add_row(reading->digest, row, class_of(value, row), /* is_selected= */ true);
}

static void add_mean(Digest *digest, const ReportRow *row) {
        DigestCheck *check = g_hash_table_lookup(digest->checks, row->id);

        if (check)
                check->row->mean_response = row->mean_response;
}

static void add_part(ReportReading *reading, const Answer *part) {
        Digest *digest = reading->digest;

        if (reading->step == READ_TAGGED) {
                FOREACH (const ReportRow, row, part->report)
                        (void) g_hash_table_add(reading->tagged, g_strdup(row->id));
        } else if (reading->step == READ_ROWS) {
                const bool complete = digest->range.complete && part->range->complete;

                digest->range = *part->range;
                digest->range.complete = complete;
                FOREACH (const ReportRow, row, part->report)
                        add_row(reading, row);
        } else if (reading->step == READ_MEANS) {
                FOREACH (const ReportRow, row, part->report)
                        add_mean(digest, row);
        } else
                FOREACH (const IncidentRow, row, part->incidents)
                        digest_add_incident(digest, row, reading->alert->name);
}

/* A check that is newer than the period has no row, but may need attention. */
static void add_present(ReportReading *reading) {
        const LocalNode *local = archive_local(reading->archive);
        const bool selects_all = !reading->filter->checks && !reading->filter->tags;
        g_autoptr(GPtrArray) all = value_in_order(local->value, RECORD_CHECK), checks = g_ptr_array_new();
        _cleanup_(overview_freep) Overview *overview = NULL;

        FOREACH (Check, check, all)
                if (selects_all ? alert_applies(reading->alert, check)
                                : g_hash_table_contains(reading->digest->checks, check->id))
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

/* The greatest limit of a preset is that of its text. One that leaves no room is that of a title. */
static size_t room_in_chat(const Alert *alert) {
        _cleanup_(preset_freep) Preset *preset = NULL;
        _cleanup_(tree_freep) Tree *tree = NULL;
        const Tree *limits = NULL;
        uint64_t most = 0;

        if (preset_of_alert(alert, &preset, &tree, /* reterr= */ NULL) >= 0)
                limits = tree_get(tree, "limits");
        for (unsigned i = 1; limits && i < list_length(limits->items); i += 2) {
                const Tree *limit = limits->items->pdata[i];

                most = MAX(most, g_ascii_strtoull(limit->text, NULL, 10));
        }
        if (most < 2 * TITLE_AND_LINK_BYTES)
                return REPORT_TEXT_MAX_BYTES;
        return (size_t) MIN(most - TITLE_AND_LINK_BYTES, REPORT_TEXT_MAX_BYTES);
}

static void finish(ReportReading *reading) {
        const Alert *alert = reading->alert;
        const bool is_chat = alert_kind(alert) == ALERT_PRESET;
        g_autoptr(GTimeZone) asked = text_is_set(reading->filter->time_zone)
                                                     ? zone_from_name(reading->filter->time_zone)
                                                     : NULL;
        g_autoptr(GTimeZone) own = report_zone(alert);
        const DigestStyle style = {
                .zone = asked ?: own,
                .n_entries = is_chat ? CHAT_ENTRIES : DIGEST_ENTRIES_MAX,
                .n_names = is_chat ? CHAT_NAMES : DIGEST_NAMES_MAX,
                .max_bytes = is_chat ? room_in_chat(alert) : REPORT_TEXT_MAX_BYTES,
                .hides_reasons = text_is_set(alert->body_template), /* as that template may do */
        };

        if (!style.hides_reasons && !alert->customer)
                add_present(reading);
        digest_finish(reading->digest);
        reading->text = alert->customer ? digest_to_customer_text(
                                                          reading->digest, style.zone, style.max_bytes)
                                        : digest_to_text(reading->digest, &style);
        reading->done(reading->userdata, &(ReportResult){ .text = reading->text,
                                                         .is_empty = digest_is_empty(reading->digest) });
}

static void ask(ReportReading *reading, const char *cursor);

/* The IDs of the selected checks. The caller frees only the array. */
static char **selected_ids(const Digest *digest) {
        g_autoptr(GList) checks = g_hash_table_get_values(digest->checks);
        char **ids = g_new0(char *, g_hash_table_size(digest->checks) + 1);
        size_t n = 0;

        for (const GList *link = checks; link; link = link->next) {
                const DigestCheck *check = link->data;

                if (check->is_selected)
                        ids[n++] = check->row->id;
        }
        return ids;
}

/* A filter without checks would select all. */
static bool needs_means(const ReportReading *reading) {
        g_autofree char **ids = reading->alert->customer ? selected_ids(reading->digest) : NULL;

        return ids && *ids;
}

static void on_part(void *userdata, const ManagerAnswer *answer) {
        ReportReading *reading = userdata;
        const Answer *part = answer->results;

        if (!part && reading->step == READ_MEANS) { /* missing times never hold a report back */
                finish(reading);
                return;
        }
        if (!part) {
                reading->done(reading->userdata,
                                &(ReportResult){ .outcome = answer->outcome, .error = answer->text });
                return;
        }
        add_part(reading, part);
        if (!text_is_set(part->next_cursor))
                reading->step++;
        if (reading->step == READ_ALL || (reading->step == READ_MEANS && !needs_means(reading)))
                finish(reading);
        else
                ask(reading, part->next_cursor ?: "");
}

/* As JSON. The caller frees it. */
static char *filter_of_step(const ReportReading *reading) {
        HistoryFilter filter = { .from = reading->filter->from, .to = reading->filter->to };
        g_autofree char **ids = NULL;

        if (reading->step == READ_TAGGED)
                filter.tags = reading->alert->tags;
        else if (reading->step == READ_MEANS) {
                ids = selected_ids(reading->digest);
                filter.checks = ids;
                filter.means = true;
        } else
                filter = *reading->filter;
        return codec_encode_text(&history_filter_type, &filter);
}

static void ask(ReportReading *reading, const char *cursor) {
        g_autofree char *filter = filter_of_step(reading);
        const HistoryRequest request = { .filter = filter, .cursor = cursor };
        Call *call = call_new(archive_local(reading->archive)->calls, on_part, reading);

        if (reading->step == READ_INCIDENTS)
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
                .step = alert->tags && *alert->tags ? READ_TAGGED : READ_ROWS,
                .tagged = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL),
                .digest = digest_new(),
        };
        reading->alert->disabled = false; /* it can be tested, so it can also be sent a report */
        ask(reading, /* cursor= */ "");
        return reading;
}

ReportReading *report_reading_free(ReportReading *reading) {
        if (!reading)
                return NULL;

        calls_forget(archive_local(reading->archive)->calls, reading);
        (void) alert_free(reading->alert);
        (void) history_filter_free(reading->filter);
        g_hash_table_unref(reading->tagged);
        (void) digest_free(reading->digest);
        (void) report_text_free(reading->text);
        g_free(reading);
        return NULL;
}
