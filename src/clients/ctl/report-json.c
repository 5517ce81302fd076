/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/report-json.h"

#include <inttypes.h>

#include "base/text.h"
#include "ctl/call.h"
#include "display/chart.h"
#include "wire/codec.h"

static void append_figure(GString *json, const char *figure) {
        if (text_is_set(figure))
                codec_append_text(json, figure);
        else
                g_string_append(json, "null");
}

static void append_days(GString *json, char *const *days) {
        g_string_append(json, ",\"days\":[");
        for (; days && *days; days++) {
                g_autofree char *availability = NULL;
                ReportSlot slot;

                if (report_slot_parse(*days, &slot) < 0)
                        continue;
                availability = seconds_availability(&slot.seconds);
                g_string_append(json, json->str[json->len - 1] == '[' ? "[" : ",[");
                codec_append_text(json, slot.label);
                for (TimeClass i = 0; i < _TIME_CLASS_MAX; i++)
                        text_append_number(g_string_append_c(json, ','), slot.seconds.of[i]);
                g_string_append_c(json, ',');
                append_figure(json, availability);
                g_string_append_c(json, ']');
        }
        g_string_append_c(json, ']');
}

static void append_bars(GString *json, const ReportRow *row) {
        const bool has_hours = row->hours && *row->hours;

        g_string_append(json, ",\"bars\":[");
        for (char **line = has_hours ? row->hours : row->days; line && *line; line++) {
                g_autofree char *classes = NULL, *text = NULL;
                ReportSlot slot;

                if (report_slot_parse(*line, &slot) < 0)
                        continue;
                classes = chart_slot_classes(&slot.seconds, has_hours);
                text = chart_slot_text(&slot.seconds);
                g_string_append(json, json->str[json->len - 1] == '[' ? "{" : ",{");
                append_field(json, "start", slot.label);
                append_field(json, "classes", classes);
                append_field(json, "text", text);
                g_string_append_c(json, '}');
        }
        g_string_append_c(json, ']');
}

void report_append_milliseconds(GString *text, usec_t usec) {
        g_string_append_printf(text, "%" PRIu64 ".%03" PRIu64, usec / USEC_PER_MSEC, usec % USEC_PER_MSEC);
}

static void append_mean(GString *json, usec_t mean) {
        append_name(json, "response_ms");
        if (mean > 0)
                report_append_milliseconds(json, mean);
        else
                g_string_append(json, "null");
}

void report_row_append_json(GString *json, const ReportRow *row, ReportExtra extra) {
        g_string_append_c(json, '{');
        append_field(json, "name", row->name ?: "");
        append_field(json, "id", row->id ?: "");
        for (TimeClass i = 0; i < _TIME_CLASS_MAX; i++)
                g_string_append_printf(
                                json, ",\"%s\":%" PRIu64, time_class_to_string(i), row->seconds.of[i]);
        append_name(json, "availability");
        append_figure(json, row->availability);
        append_name(json, "coverage");
        append_figure(json, row->coverage);
        g_string_append_printf(json, ",\"incidents\":%" PRIu64 ",\"longest\":%" PRIu64, row->incidents,
                        row->longest);
        g_string_append_printf(json, ",\"withdrawn\":%" PRIu64, row->withdrawn);
        g_string_append_printf(json, ",\"node\":%s,\"removed\":%s", row->node ? "true" : "false",
                        row->removed ? "true" : "false");
        g_string_append_printf(json, ",\"at_least\":%s", row->at_least ? "true" : "false");
        g_string_append_printf(json, ",\"unstable\":%" PRIu64, row->unstable);
        append_days(json, row->days);
        if (extra == REPORT_WITH_BARS)
                append_bars(json, row);
        else if (extra == REPORT_WITH_MEAN)
                append_mean(json, row->mean_response);
        g_string_append_c(json, '}');
}
