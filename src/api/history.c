/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "api/history.h"

#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"

#define SLOT_USUAL_BYTES 63 /* a large report has 300,000 slots, whose texts should not have to grow */

static const Field filter_fields[] = {
        FIELD(HistoryFilter, checks, FIELD_STRV, .max = CHECKS_MAX),
        FIELD(HistoryFilter, tags, FIELD_STRV, .max = REFERENCES_MAX),
        FIELD(HistoryFilter, from, FIELD_TIME),
        FIELD(HistoryFilter, to, FIELD_TIME),
        FIELD(HistoryFilter, time_zone, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(HistoryFilter, days, FIELD_BOOL),
        FIELD(HistoryFilter, hours, FIELD_BOOL),
        FIELD(HistoryFilter, structured, FIELD_BOOL),
        FIELD(HistoryFilter, unstable, FIELD_BOOL),
        FIELD(HistoryFilter, separate, FIELD_BOOL),
        FIELD(HistoryFilter, means, FIELD_BOOL),
};
const ObjectType history_filter_type = OBJECT_TYPE(HistoryFilter, "filter", filter_fields);

static const Field range_fields[] = {
        FIELD(ReportRange, from, FIELD_TIME),
        FIELD(ReportRange, to, FIELD_TIME),
        FIELD(ReportRange, since, FIELD_TIME),
        FIELD(ReportRange, until, FIELD_TIME),
        FIELD(ReportRange, complete, FIELD_BOOL),
};
const ObjectType report_range_type = OBJECT_TYPE(ReportRange, "range", range_fields);

static const Field slot_fields[] = {
        FIELD(SlotFigures, start, FIELD_STRING),
        FIELD_AS("up_sec", SlotFigures, seconds.of[TIME_UP], FIELD_UINT),
        FIELD_AS("down_sec", SlotFigures, seconds.of[TIME_DOWN], FIELD_UINT),
        FIELD_AS("maintenance_sec", SlotFigures, seconds.of[TIME_MAINTENANCE], FIELD_UINT),
        FIELD_AS("blind_sec", SlotFigures, seconds.of[TIME_BLIND], FIELD_UINT),
        FIELD_AS("disabled_sec", SlotFigures, seconds.of[TIME_DISABLED], FIELD_UINT),
        FIELD_AS("absent_sec", SlotFigures, seconds.of[TIME_ABSENT], FIELD_UINT),
        FIELD_AS("unstable_sec", SlotFigures, seconds.unstable, FIELD_UINT),
};
const ObjectType slot_figures_type = OBJECT_TYPE(SlotFigures, "figures", slot_fields);

static const Field report_fields[] = {
        FIELD(ReportRow, name, FIELD_STRING),
        FIELD(ReportRow, id, FIELD_STRING),
        FIELD_AS("up", ReportRow, seconds.of[TIME_UP], FIELD_UINT),
        FIELD_AS("down", ReportRow, seconds.of[TIME_DOWN], FIELD_UINT),
        FIELD_AS("maintenance", ReportRow, seconds.of[TIME_MAINTENANCE], FIELD_UINT),
        FIELD_AS("blind", ReportRow, seconds.of[TIME_BLIND], FIELD_UINT),
        FIELD_AS("disabled", ReportRow, seconds.of[TIME_DISABLED], FIELD_UINT),
        FIELD_AS("absent", ReportRow, seconds.of[TIME_ABSENT], FIELD_UINT),
        FIELD(ReportRow, availability, FIELD_STRING),
        FIELD(ReportRow, coverage, FIELD_STRING),
        FIELD(ReportRow, incidents, FIELD_UINT),
        FIELD(ReportRow, longest, FIELD_UINT),
        FIELD(ReportRow, withdrawn, FIELD_UINT),
        FIELD(ReportRow, unstable, FIELD_UINT),
        FIELD(ReportRow, at_least, FIELD_BOOL),
        FIELD(ReportRow, node, FIELD_BOOL),
        FIELD(ReportRow, removed, FIELD_BOOL),
        FIELD(ReportRow, days, FIELD_STRV, .max = HISTORY_PART_SLOTS_MAX),
        FIELD(ReportRow, hours, FIELD_STRV, .max = HISTORY_PART_SLOTS_MAX),
        FIELD(ReportRow, day_figures, FIELD_LIST, .object = &slot_figures_type,
                        .max = HISTORY_PART_SLOTS_MAX),
        FIELD(ReportRow, hour_figures, FIELD_LIST, .object = &slot_figures_type,
                        .max = HISTORY_PART_SLOTS_MAX),
        FIELD(ReportRow, mean_response, FIELD_USEC),
};
const ObjectType report_row_type = OBJECT_TYPE(ReportRow, "row", report_fields);

char *report_slot_format(const char *label, const Seconds *seconds) {
        GString *text = g_string_append(g_string_sized_new(SLOT_USUAL_BYTES), label);

        for (TimeClass i = 0; i < _TIME_CLASS_MAX; i++)
                text_append_number(g_string_append_c(text, ' '), seconds->of[i]);
        if (seconds->unstable > 0)
                text_append_number(g_string_append_c(text, ' '), seconds->unstable);
        return g_string_free(text, /* free_segment= */ FALSE);
}

static bool has_number(const char *p) {
        return *p == ' ' && g_ascii_isdigit(p[1]);
}

/* Reads " 60", and moves *p behind it. */
static bool take_number(const char **p, uint64_t *ret) {
        uint64_t n = 0;

        if (!has_number(*p))
                return false;
        for ((*p)++; g_ascii_isdigit(**p) && n <= UINT32_MAX; (*p)++)
                n = n * 10 + (uint64_t) (**p - '0');
        if (n > UINT32_MAX)
                return false;
        *ret = n;
        return true;
}

/* Ignores what a later version appends. */
int report_slot_parse(const char *text, ReportSlot *ret) {
        const size_t length = strspn(text, G_CSET_DIGITS "-:TZ");
        const char *p = text + length;
        ReportSlot slot = {};

        if (length == 0 || length >= sizeof slot.label)
                return -EBADMSG;
        memcpy(slot.label, text, length);
        for (size_t i = 0; i < _TIME_CLASS_MAX; i++)
                if (!take_number(&p, &slot.seconds.of[i]))
                        return -EBADMSG;
        if (has_number(p) && !take_number(&p, &slot.seconds.unstable))
                return -EBADMSG;
        *ret = slot;
        return 0;
}

static GPtrArray *figures_from(char **texts_consumed) {
        g_auto(GStrv) texts = texts_consumed;
        GPtrArray *list = object_list_new(&slot_figures_type);
        ReportSlot slot;

        for (char **text = texts; text && *text; text++)
                if (report_slot_parse(*text, &slot) >= 0)
                        g_ptr_array_add(list, slot_figures_copy(&(SlotFigures){ slot.label, slot.seconds }));
        return list;
}

void report_row_structure(ReportRow *row) {
        row->day_figures = figures_from(TAKE_PTR(row->days));
        row->hour_figures = figures_from(TAKE_PTR(row->hours));
}

DEFINE_STRTAB(incident_row_kind, IncidentRowKind, "outage", "blind", "gap", "unstable");

DEFINE_STRTAB(incident_event_kind, IncidentEventKind, "queued", "acknowledged");

static const Field event_fields[] = {
        FIELD(IncidentEvent, kind, FIELD_ENUM, .names = &incident_event_kind_table,
                        .newer = offsetof(IncidentEvent, newer_kind)),
        FIELD(IncidentEvent, at, FIELD_TIME),
        FIELD(IncidentEvent, at_latest, FIELD_BOOL),
        FIELD(IncidentEvent, name, FIELD_STRING),
        FIELD(IncidentEvent, reason, FIELD_STRING),
        FIELD(IncidentEvent, repeats, FIELD_UINT),
};
const ObjectType incident_event_type = OBJECT_TYPE(IncidentEvent, "event", event_fields);

static const Field incident_fields[] = {
        FIELD(IncidentRow, kind, FIELD_ENUM, .names = &incident_row_kind_table,
                        .newer = offsetof(IncidentRow, newer_kind)),
        FIELD(IncidentRow, check, FIELD_STRING),
        FIELD(IncidentRow, check_id, FIELD_STRING),
        FIELD(IncidentRow, id, FIELD_STRING),
        FIELD(IncidentRow, start, FIELD_TIME),
        FIELD(IncidentRow, end, FIELD_TIME),
        FIELD(IncidentRow, down, FIELD_UINT),
        FIELD(IncidentRow, at_least, FIELD_BOOL),
        FIELD(IncidentRow, unobserved, FIELD_BOOL),
        FIELD(IncidentRow, planned, FIELD_BOOL),
        FIELD(IncidentRow, outages, FIELD_UINT),
        FIELD(IncidentRow, cause, FIELD_STRING),
        FIELD(IncidentRow, notified, FIELD_STRV),
        FIELD(IncidentRow, acknowledged_by, FIELD_STRING),
        FIELD(IncidentRow, acknowledged_reason, FIELD_STRING),
        FIELD(IncidentRow, later_causes, FIELD_STRV),
        FIELD(IncidentRow, withdrawn, FIELD_UINT),
        FIELD(IncidentRow, withdrawn_by, FIELD_STRING),
        FIELD(IncidentRow, withdrawn_reason, FIELD_STRING),
        FIELD(IncidentRow, unstable, FIELD_UINT),
        FIELD(IncidentRow, changed, FIELD_STRING),
        FIELD(IncidentRow, causes, FIELD_STRV),
        FIELD(IncidentRow, events, FIELD_LIST, .object = &incident_event_type),
        FIELD(IncidentRow, events_omitted, FIELD_UINT),
        FIELD(IncidentRow, removed, FIELD_BOOL),
};
const ObjectType incident_row_type = OBJECT_TYPE(IncidentRow, "incident", incident_fields);

static const Field outage_request_fields[] = {
        FIELD(OutageRequest, at, FIELD_TIME),
        FIELD(OutageRequest, reason, FIELD_STRING),
        FIELD(OutageRequest, whole_row, FIELD_BOOL),
};
const ObjectType outage_request_type = OBJECT_TYPE(OutageRequest, "outage", outage_request_fields);

static const Field export_fields[] = {
        FIELD(HistoryExport, quptime_history, FIELD_UINT, .flags = FIELD_REQUIRED),
        FIELD(HistoryExport, next, FIELD_UINT),
        FIELD(HistoryExport, until, FIELD_UINT),
        FIELD(HistoryExport, cluster_id, FIELD_STRING),
};
const ObjectType history_export_type = OBJECT_TYPE(HistoryExport, "export", export_fields);

static const Field response_range_fields[] = {
        FIELD(ResponseRange, from, FIELD_TIME),
        FIELD(ResponseRange, to, FIELD_TIME),
        FIELD(ResponseRange, days, FIELD_BOOL),
        FIELD(ResponseRange, node, FIELD_STRING, .max = NAME_MAX_BYTES),
};
const ObjectType response_range_type = OBJECT_TYPE(ResponseRange, "range", response_range_fields);

static const Field response_time_fields[] = {
        FIELD(ResponseTime, start, FIELD_TIME),
        FIELD(ResponseTime, count, FIELD_UINT),
        FIELD(ResponseTime, sum, FIELD_USEC),
        FIELD(ResponseTime, minimum, FIELD_USEC),
        FIELD(ResponseTime, maximum, FIELD_USEC),
};
const ObjectType response_time_type = OBJECT_TYPE(ResponseTime, "response time", response_time_fields);

void response_time_merge(ResponseTime *total, const ResponseTime *more) {
        total->minimum = total->count > 0 ? MIN(total->minimum, more->minimum) : more->minimum;
        total->maximum = MAX(total->maximum, more->maximum);
        total->sum = usec_add(total->sum, more->sum);
        total->count += more->count;
}
