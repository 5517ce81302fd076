/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/zone.h"
#include "client/history.h"
#include "ctl/call.h"
#include "ctl/history-filter.h"
#include "ctl/json.h"
#include "ctl/output.h"
#include "ctl/pager.h"
#include "ctl/report-json.h"
#include "ctl/selection.h"
#include "display/history-text.h"

#define DEFAULT_DAYS 30
#define DAYS_MAX 10000

/* ---- the range ---- */

static ExitStatus read_month(const char *text, GTimeZone *zone, HistoryFilter *filter) {
        g_auto(GStrv) parts = g_strsplit(text, "-", -1);
        g_autoptr(GDateTime) first = NULL;
        uint64_t year, month;
        int64_t day;

        if (g_strv_length(parts) != 2 ||
                        !g_ascii_string_to_unsigned(parts[0], 10, 1970, 9998, &year, NULL) ||
                        !g_ascii_string_to_unsigned(parts[1], 10, 1, 12, &month, NULL))
                return fail(STATUS_USAGE, "--month needs a year and a month, such as 2026-11.");
        first = g_date_time_new_utc((int) year, (int) month, 1, 0, 0, 0);
        day = g_date_time_to_unix(first) / SECONDS_PER_DAY;
        filter->from = history_filter_time(zone_day_start(zone, day));
        filter->to = history_filter_time(zone_day_start(
                        zone, day + g_date_get_days_in_month((GDateMonth) month, (GDateYear) year)));
        return STATUS_DONE;
}

static ExitStatus read_range(const Arguments *arguments, GTimeZone *zone, HistoryFilter *filter) {
        const bool has_month = arguments_given(arguments, "month"),
                   has_days = arguments_given(arguments, "days");
        const uint64_t days = has_days ? arguments_number(arguments, "days") : DEFAULT_DAYS;
        const int64_t last = filter->to > 0 ? (int64_t) (filter->to / USEC_PER_SEC) - 1
                                            : g_get_real_time() / G_USEC_PER_SEC;

        if (has_month + has_days + (filter->from > 0) > 1 || (has_month && filter->to > 0))
                return fail(STATUS_USAGE, "Use only one of --month, --days, and --since with --until.");
        if (days < 1 || days > DAYS_MAX)
                return fail(STATUS_USAGE, "--days must be between 1 and %d.", DAYS_MAX);

        if (has_month)
                return read_month(arguments_text(arguments, "month"), zone, filter);
        if (filter->from == 0)
                filter->from = history_filter_time(
                                zone_day_start(zone, zone_day(zone, last) - (int64_t) days + 1));
        return STATUS_DONE;
}

/* ---- the table ---- */

static void add_seconds(Table *table, uint64_t seconds) {
        g_autofree char *text = text_seconds(seconds);

        table_add(table, text);
}

/* Right-aligned below the header, so that the decimal points line up. */
static void add_percent(Table *table, const char *figure, int width) {
        g_autofree char *text = text_percent(figure), *padded = g_strdup_printf("%*s", width, text);

        table_add(table, padded);
}

static void add_row(Table *table, const ReportRow *row) {
        g_autofree char *incidents = g_strdup_printf("%*" PRIu64, (int) strlen("INCIDENTS"), row->incidents);

        table_add(table, row->name);
        add_percent(table, row->availability, strlen("AVAILABILITY"));
        add_percent(table, row->coverage, strlen("COVERAGE"));
        table_add(table, incidents);
        add_seconds(table, row->seconds.of[TIME_DOWN]);
        add_seconds(table, row->longest);
        add_seconds(table, row->seconds.of[TIME_BLIND]);
        add_seconds(table, row->seconds.of[TIME_MAINTENANCE]);
}

static void print_table(
                const Context *context, const GPtrArray *rows, const ReportRange *range, GTimeZone *zone) {
        static const char *const headers[] = { "CHECK", "AVAILABILITY", "COVERAGE", "INCIDENTS", "DOWN",
                "LONGEST", "BLIND", "MAINTENANCE" };
        _cleanup_(table_freep) Table *table = table_new(headers, G_N_ELEMENTS(headers));
        _cleanup_(report_row_freep) ReportRow *total = report_row_new();
        const TableStyle style = table_style(context, /* may_cut= */ false);
        g_autofree char *summary =
                        rows->len == 0 ? g_strdup("No checks")
                                       : g_strdup_printf("%u check%s", rows->len, rows->len == 1 ? "" : "s");

        FOREACH (const ReportRow, row, rows) {
                add_row(table, row);
                seconds_add(&total->seconds, &row->seconds);
                total->incidents += row->incidents;
                total->longest = MAX(total->longest, row->longest);
        }
        total->name = g_strdup("TOTAL");
        total->availability = seconds_availability(&total->seconds);
        total->coverage = seconds_coverage(&total->seconds);
        if (!context->no_legend)
                add_row(table, total);
        if (rows->len > 0)
                table_print(table, &style, stdout);
        history_print_legend(context, summary, range, zone);
}

/* ---- CSV ---- */

/* Spreadsheets run a cell that begins with one of these, also in quotes or after blanks. */
static bool begins_like_formula(const char *text) {
        const gunichar first = g_utf8_get_char(text + strspn(text, " "));

        return first != 0 && g_utf8_strchr("=+-@\t\r＝＋－＠", -1, first);
}

static void append_cell(GString *line, const char *text) {
        const bool is_formula = begins_like_formula(text),
                   needs_quotes = is_formula || strpbrk(text, ",;\" \t\r\n");

        g_string_append(line, is_formula ? "\"'" : needs_quotes ? "\"" : "");
        for (const char *p = text; *p; p++) {
                if (*p == '"')
                        g_string_append_c(line, '"');
                g_string_append_c(line, *p);
        }
        g_string_append(line, needs_quotes ? "\"," : ",");
}

static void print_csv(const Context *context, const GPtrArray *rows) {
        g_autoptr(GString) line = g_string_new(NULL);

        if (!context->no_legend)
                (void) puts("name,id,up,down,maintenance,blind,disabled,absent,availability,coverage,"
                            "incidents,longest");
        FOREACH (const ReportRow, row, rows) {
                g_string_truncate(line, 0);
                append_cell(line, row->name ?: "");
                append_cell(line, row->id ?: "");
                for (size_t i = 0; i < _TIME_CLASS_MAX; i++)
                        g_string_append_printf(line, "%" PRIu64 ",", row->seconds.of[i]);
                append_cell(line, row->availability ?: "");
                append_cell(line, row->coverage ?: "");
                g_string_append_printf(line, "%" PRIu64 ",%" PRIu64, row->incidents, row->longest);
                text_print_lines(line->str);
        }
}

/* ---- JSON ---- */

static void print_json(const Context *context, const GPtrArray *rows) {
        g_autoptr(GString) json = g_string_new(NULL);
        JsonOutput output = { .mode = context->json };

        json_write(&output, "[");
        for (unsigned i = 0; i < rows->len; i++) {
                g_string_assign(json, i > 0 ? "," : "");
                report_row_append_json(json, rows->pdata[i]);
                json_write(&output, json->str);
        }
        json_write(&output, "]");
        json_end(&output);
}

/* ---- the verb ---- */

static ExitStatus read_filter(
                Context *context, const Arguments *arguments, GTimeZone *zone, HistoryFilter **ret) {
        const char *zone_name = arguments_text(arguments, "time-zone") ?: zone_to_name(zone);
        _cleanup_(history_filter_freep) HistoryFilter *filter = NULL;
        ExitStatus status;

        status = history_filter_read(context, arguments, zone, &filter);
        if (status == STATUS_DONE)
                status = read_range(arguments, zone, filter);
        if (status != STATUS_DONE)
                return status;

        filter->days = context->json != JSON_OFF;
        filter->time_zone = filter->days ? g_strdup(zone_name) : NULL;
        if (filter->days && !zone_name)
                warn("The local time zone has no name, so the days are those of UTC. Use --time-zone.");
        *ret = TAKE_PTR(filter);
        return STATUS_DONE;
}

static ExitStatus run_report(Context *context, const Arguments *arguments) {
        const char *zone_name = arguments_text(arguments, "time-zone");
        g_autoptr(GTimeZone) zone = zone_name ? zone_from_name(zone_name) : g_time_zone_new_local();
        _cleanup_(history_filter_freep) HistoryFilter *filter = NULL;
        const bool csv = arguments_bool(arguments, "csv");
        g_autoptr(GPtrArray) rows = NULL;
        ReportRange range;
        ClientError error;
        ExitStatus status;

        if (!zone)
                return fail(STATUS_USAGE,
                                "--time-zone needs UTC or a name from \"timedatectl list-timezones\".");
        if (csv && context->json != JSON_OFF)
                return fail(STATUS_USAGE, "Use only one of --csv and --json.");
        status = read_filter(context, arguments, zone, &filter);
        if (status == STATUS_DONE)
                status = daemon_connect(context);
        if (status != STATUS_DONE)
                return status;
        if (client_read_report(context->client, filter, &rows, &range, &error) < 0)
                return error_print(&error);

        history_warn(filter, &range, zone);
        if (filter->tags && rows->len == 0)
                (void) selection_warn_of_tags(context, filter->tags);
        pager_open(context);
        if (context->json != JSON_OFF)
                print_json(context, rows);
        else if (csv)
                print_csv(context, rows);
        else
                print_table(context, rows, &range, zone);
        return STATUS_DONE;
}

static const Flag report_flags[] = {
        HISTORY_FILTER_FLAGS,
        { .name = "month", .type = FLAG_TEXT, .value = "YYYY-MM", .help = "Report on a calendar month" },
        { .name = "days",
                        .type = FLAG_NUMBER,
                        .value = "N",
                        .standard = G_STRINGIFY(DEFAULT_DAYS),
                        .help = "Report on the last N days, including today" },
        { .name = "time-zone",
                        .alias = "timezone",
                        .type = FLAG_TEXT,
                        .value = "ZONE",
                        .help = "Use this zone instead of the local one" },
        { .name = "csv", .type = FLAG_BOOL, .help = "Print CSV, with durations in seconds" },
        {},
};

const Verb verb_report = {
        .name = "report",
        .args = "[CHECK]",
        .help = "Show availability and coverage",
        .more = "Availability is the share of the observed time in which a check was up.\n"
                "Coverage is the share of the time that was observed. Both are rounded down.",
        .flags = report_flags,
        .run = run_report,
};
