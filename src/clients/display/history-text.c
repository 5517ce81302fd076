/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "display/history-text.h"

#include <errno.h>
#include <inttypes.h>

#include "base/text.h"
#include "base/zone.h"
#include "former/screen-text.h"

char *text_seconds(uint64_t seconds) {
        static const struct {
                uint64_t seconds;
                char suffix;
        } units[] = { { 86400, 'd' }, { 3600, 'h' }, { 60, 'm' }, { 1, 's' } };
        GString *text = g_string_new(seconds == 0 ? "0s" : "");

        for (size_t i = 0; i < G_N_ELEMENTS(units); i++) {
                if (seconds >= units[i].seconds)
                        g_string_append_printf(
                                        text, "%" PRIu64 "%c", seconds / units[i].seconds, units[i].suffix);
                seconds %= units[i].seconds;
        }
        return g_string_free(text, /* free_segment= */ FALSE);
}

char *text_time_down(uint64_t seconds, bool at_least) {
        g_autofree char *text = text_seconds(seconds);

        return g_strconcat(at_least ? ">=" : "", text, NULL);
}

char *text_percent(const char *figure) {
        return text_is_set(figure) ? g_strconcat(figure, "%", NULL) : g_strdup("-");
}

char *text_response_time(usec_t usec) {
        if (usec < 10 * USEC_PER_MSEC)
                return g_strdup_printf("%" PRIu64 ".%" PRIu64 "ms", usec / USEC_PER_MSEC, usec / 100 % 10);
        if (usec < USEC_PER_SEC)
                return g_strdup_printf("%" PRIu64 "ms", usec / USEC_PER_MSEC);
        return g_strdup_printf("%" PRIu64 ".%02" PRIu64 "s", usec / USEC_PER_SEC,
                        usec / (10 * USEC_PER_MSEC) % 100);
}

char *text_figures(const ReportRow *row) {
        g_autofree char *availability = text_percent(row->availability);
        g_autofree char *coverage = text_percent(row->coverage);
        g_autofree char *unstable = row->unstable > 0 ? text_seconds(row->unstable) : NULL;

        return g_strdup_printf("availability %s, observed %s%s%s", availability, coverage,
                        unstable ? ", unstable for " : "", unstable ?: "");
}

char *text_response_times(const GPtrArray *times) {
        g_autofree char *mean = NULL, *minimum = NULL, *maximum = NULL;
        ResponseTime all = { .minimum = UINT64_MAX };

        FOREACH (const ResponseTime, time, times) {
                if (time->count == 0)
                        continue;
                all.count += time->count;
                all.sum += time->sum;
                all.minimum = MIN(all.minimum, time->minimum);
                all.maximum = MAX(all.maximum, time->maximum);
        }
        if (all.count == 0)
                return NULL;
        mean = text_response_time(all.sum / all.count);
        minimum = text_response_time(all.minimum);
        maximum = text_response_time(all.maximum);
        return g_strdup_printf("mean %s, min %s, max %s", mean, minimum, maximum);
}

char *text_in_zone(usec_t realtime_usec, GTimeZone *zone, const char *format) {
        g_autoptr(GDateTime) utc = g_date_time_new_from_unix_utc((int64_t) (realtime_usec / USEC_PER_SEC));
        g_autoptr(GDateTime) local = utc ? g_date_time_to_timezone(utc, zone) : NULL;

        return local ? g_date_time_format(local, format) : g_strdup("-");
}

char *history_error_text(const ClientError *error) {
        if (error->code == -ENOENT)
                return g_strdup("Nothing is recorded about this check yet.");
        return g_strdup(error->text);
}

bool incident_is_withdrawn(const IncidentRow *row) {
        return text_is_set(row->withdrawn_by) && row->down == 0 && row->end > 0;
}

char *incident_end_text(const IncidentRow *row, GTimeZone *zone) {
        const bool is_same_day = zone_day(zone, (int64_t) (row->start / USEC_PER_SEC)) ==
                                 zone_day(zone, (int64_t) (row->end / USEC_PER_SEC));

        return row->end == 0 ? g_strdup("ongoing")
                             : text_in_zone(row->end, zone, is_same_day ? "%T" : "%F %T");
}

char *incident_down_text(const IncidentRow *row) {
        return row->planned ? g_strdup("-") : text_time_down(row->down, row->at_least);
}

static char *unstable_text(const IncidentRow *row, uint64_t seconds) {
        g_autofree char *length = text_seconds(seconds), *counted = text_seconds(row->unstable);
        GString *text = g_string_new(NULL);

        g_string_printf(text, "unstable for %s: %s", length,
                        text_is_set(row->cause) ? row->cause : "probes failed repeatedly");
        if (row->unstable < seconds && row->end == 0)
                g_string_append_printf(text, " (%s counted so far)", counted);
        else if (row->unstable < seconds)
                g_string_append_printf(text, " (%s of that time counts as up)", counted);
        if (row->unobserved)
                g_string_append(text, " (still unstable when the monitoring stopped)");
        return g_string_free(text, /* free_segment= */ FALSE);
}

char *incident_released_cause_text(const IncidentRow *row, usec_t until) {
        const uint64_t seconds = usec_sub(row->end ?: until, row->start) / USEC_PER_SEC;
        g_autofree char *length = text_seconds(seconds);
        g_autofree char *withdrawn = text_seconds(row->withdrawn);
        GString *text;

        if (row->newer_kind)
                return g_strdup(row->newer_kind);
        if (row->kind == INCIDENT_ROW_UNSTABLE)
                return unstable_text(row, seconds);
        if (row->kind != INCIDENT_ROW_OUTAGE)
                return g_strdup_printf("not observed for %s: %s", length,
                                row->kind == INCIDENT_ROW_GAP ? "gap in the record" : "no current result");

        text = g_string_new(row->planned ? "(planned) " : "");
        if (text_is_set(row->withdrawn_by))
                g_string_printf(text, "(%s withdrawn by %s: %s) ", withdrawn, row->withdrawn_by,
                                row->withdrawn_reason ?: "");
        g_string_append(text, text_is_set(row->cause) ? row->cause : "-");
        if (text_is_set(row->changed))
                g_string_append_printf(text, " (changed: %s)", row->changed);
        for (char **cause = row->later_causes; cause && *cause; cause++)
                g_string_append_printf(text, "; then %s", *cause);
        if (row->outages > 1)
                g_string_append_printf(text, " (down %" PRIu64 " times)", row->outages);
        if (row->unobserved)
                g_string_append(text, " (still down when the monitoring stopped)");
        if (text_is_set(row->acknowledged_reason))
                g_string_append_printf(text, " (acknowledged: %s)", row->acknowledged_reason);
        return g_string_free(text, /* free_segment= */ FALSE);
}

char *incident_cause_text(const IncidentRow *row, usec_t until) {
        g_auto(GStrv) causes = causes_from_phrases(row->cause, row->later_causes);
        IncidentRow shown = *row;

        if (*causes) {
                shown.cause = *causes;
                shown.later_causes = causes + 1;
        }
        return incident_released_cause_text(&shown, until);
}
