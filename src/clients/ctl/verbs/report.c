/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/names.h"
#include "base/zone.h"
#include "client/history.h"
#include "ctl/call.h"
#include "ctl/confirm.h"
#include "ctl/history-filter.h"
#include "ctl/id-prefix.h"
#include "ctl/json.h"
#include "ctl/output.h"
#include "ctl/pager.h"
#include "ctl/report-json.h"
#include "display/cells.h"
#include "display/history-text.h"
#include "wire/codec.h"

#define DEFAULT_DAYS 30

static const char *const bar_lengths[] = { "days", "hours", NULL };

/* ---- the table ---- */

static void add_seconds(Table *table, uint64_t seconds) {
        g_autofree char *text = text_seconds(seconds);

        table_add(table, text);
}

static void add_time_down(Table *table, uint64_t seconds, bool at_least) {
        g_autofree char *text = text_time_down(seconds, at_least);

        table_add(table, text);
}

/* Right-aligned below the header, so that the decimal points line up. */
static void add_percent(Table *table, const char *figure, int width) {
        g_autofree char *text = text_percent(figure), *padded = g_strdup_printf("%*s", width, text);

        table_add(table, padded);
}

static void add_mean(Table *table, usec_t mean) {
        g_autofree char *text = mean > 0 ? text_response_time(mean) : g_strdup("-");

        table_add(table, text);
}

static void add_row(Table *table, const char *label, const ReportRow *row) {
        g_autofree char *incidents = g_strdup_printf("%*" PRIu64, (int) strlen("INCIDENTS"), row->incidents);

        table_add(table, label);
        add_percent(table, row->availability, strlen("AVAILABILITY"));
        add_percent(table, row->coverage, strlen("OBSERVED"));
        table_add(table, incidents);
        add_time_down(table, row->seconds.of[TIME_DOWN], row->at_least);
        add_time_down(table, row->longest, row->at_least);
        add_seconds(table, row->seconds.of[TIME_BLIND]);
        add_seconds(table, row->seconds.of[TIME_MAINTENANCE]);
        add_seconds(table, row->withdrawn);
        add_seconds(table, row->unstable);
        add_mean(table, row->mean_response);
}

static bool has_withdrawn_time(const GPtrArray *rows) {
        FOREACH (const ReportRow, row, rows)
                if (row->withdrawn > 0)
                        return true;
        return false;
}

static bool has_unstable_time(const GPtrArray *rows) {
        FOREACH (const ReportRow, row, rows)
                if (row->unstable > 0)
                        return true;
        return false;
}

static bool has_maintenance(const GPtrArray *rows) {
        FOREACH (const ReportRow, row, rows)
                if (row->seconds.of[TIME_MAINTENANCE] > 0)
                        return true;
        return false;
}

static bool has_mean(const GPtrArray *rows) {
        FOREACH (const ReportRow, row, rows)
                if (row->mean_response > 0)
                        return true;
        return false;
}

static bool has_name(const GPtrArray *rows, unsigned i, const char *name) {
        return i < rows->len && g_strcmp0(((const ReportRow *) rows->pdata[i])->name, name) == 0;
}

/* A check that was removed and added again has two rows. rows: sorted by name */
static char *label_of(const GPtrArray *rows, unsigned i) {
        const ReportRow *row = rows->pdata[i];
        const char *mark = row->removed ? " (removed)" : "";

        if (row->node)
                mark = row->removed ? " (removed node)" : " (node)";
        if ((i > 0 && has_name(rows, i - 1, row->name)) || has_name(rows, i + 1, row->name))
                return g_strdup_printf("%s (%s)%s", row->name, row->id, mark);
        return g_strconcat(row->name ?: "", mark, NULL);
}

/* People get an ID only if nothing else tells two rows apart. A restore in a new cluster, for example,
 * leaves a former node beside the new one of the same name. */
static char *label_for_people(const GPtrArray *rows, unsigned i, int shown) {
        const ReportRow *row = rows->pdata[i];
        const char *mark = row->removed ? " (removed)" : "";
        unsigned first = i, n_alike = 0;

        if (row->node)
                mark = row->removed ? " (former node)" : " (node)";
        while (first > 0 && has_name(rows, first - 1, row->name))
                first--;
        for (unsigned j = first; has_name(rows, j, row->name); j++) {
                const ReportRow *other = rows->pdata[j];

                n_alike += other->node == row->node && other->removed == row->removed;
        }
        if (n_alike > 1)
                return g_strdup_printf("%s %.*s%s", row->name ?: "", shown, row->id, mark);
        return g_strconcat(row->name ?: "", mark, NULL);
}

static void add_total(Table *table, const GPtrArray *rows) {
        _cleanup_(report_row_freep) ReportRow *total = report_row_new();

        FOREACH (const ReportRow, row, rows) {
                if (row->node)
                        continue;
                seconds_add(&total->seconds, &row->seconds);
                total->unstable += row->unstable;
                total->incidents += row->incidents;
                total->at_least |= row->at_least;
                total->withdrawn += row->withdrawn;
                total->longest = MAX(total->longest, row->longest);
        }
        total->availability = seconds_availability(&total->seconds);
        total->coverage = seconds_coverage(&total->seconds);
        add_row(table, "TOTAL", total);
}

static void add_rows_for_scripts(const Context *context, Table *table, const GPtrArray *rows) {
        for (unsigned i = 0; i < rows->len; i++) {
                g_autofree char *label = label_of(rows, i);

                add_row(table, label, rows->pdata[i]);
        }
        if (!context->no_legend)
                add_total(table, rows);
}

static void add_group(const Context *context, Table *table, const GPtrArray *rows, bool of_nodes) {
        const int shown = ids_shown(context, rows, &report_row_type);

        for (unsigned i = 0; i < rows->len; i++) {
                const ReportRow *row = rows->pdata[i];
                g_autofree char *label = row->node == of_nodes ? label_for_people(rows, i, shown) : NULL;

                if (label)
                        add_row(table, label, row);
        }
}

/* The total leaves out the nodes, so they follow it. */
static void add_rows_for_people(const Context *context, Table *table, const GPtrArray *rows) {
        add_group(context, table, rows, /* of_nodes= */ false);
        if (!context->no_legend)
                add_total(table, rows);
        add_group(context, table, rows, /* of_nodes= */ true);
}

static void print_table(
                const Context *context, const GPtrArray *rows, const ReportRange *range, GTimeZone *zone) {
        static const char *const headers[] = { "CHECK", "AVAILABILITY", "OBSERVED", "INCIDENTS", "DOWN",
                "LONGEST", "NOT_OBSERVED", "MAINTENANCE", "WITHDRAWN", "UNSTABLE", "RESPONSE" };
        const bool with_withdrawn = has_withdrawn_time(rows);
        const bool with_unstable =
                        output_is_terminal() && has_unstable_time(rows); /* a pipe keeps its columns */
        _cleanup_(table_freep) Table *table = table_new(headers, G_N_ELEMENTS(headers));
        const TableStyle style = { .no_header = context->no_legend, .fit = wanted_width(context) };
        g_autoptr(GPtrArray) lines = lines_new();
        g_autofree char *summary =
                        rows->len == 0 ? g_strdup("No checks")
                                       : g_strdup_printf("%u check%s", rows->len, rows->len == 1 ? "" : "s");
        unsigned n_table_lines;

        if (is_for_people(context))
                add_rows_for_people(context, table, rows);
        else
                add_rows_for_scripts(context, table, rows);
        if (!with_withdrawn)
                table_remove_column(table, "WITHDRAWN");
        if (!with_unstable)
                table_remove_column(table, "UNSTABLE");
        if (is_for_people(context)) {
                table_remove_column(table, "NOT_OBSERVED"); /* OBSERVED says the same */
                if (!has_mean(rows))
                        table_remove_column(table, "RESPONSE");
                if (!has_maintenance(rows))
                        table_remove_column(table, "MAINTENANCE");
                else if (with_withdrawn || with_unstable)
                        table_remove_column(table, "LONGEST");
        }
        if (rows->len > 0)
                table_add_fitted(table, &style, lines);
        n_table_lines = lines->len;
        history_add_legend(context, summary, range, zone, lines);
        if (rows->len > 1 && lines->len > n_table_lines) /* on the same line, which scripts may cut off */
                line_printf(lines->pdata[n_table_lines], COLOR_NONE,
                                " The total includes servers and jobs, but no nodes.");
        print_wrapped(lines, wanted_width(context));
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
                            "incidents,longest,withdrawn,removed,response_ms");
        FOREACH (const ReportRow, row, rows) {
                g_string_truncate(line, 0);
                append_cell(line, row->name ?: "");
                append_cell(line, row->id ?: "");
                for (size_t i = 0; i < _TIME_CLASS_MAX; i++)
                        g_string_append_printf(line, "%" PRIu64 ",", row->seconds.of[i]);
                append_cell(line, row->availability ?: "");
                append_cell(line, row->coverage ?: "");
                g_string_append_printf(line, "%" PRIu64 ",%" PRIu64 ",%" PRIu64 ",%s,", row->incidents,
                                row->longest, row->withdrawn, row->removed ? "true" : "false");
                if (row->mean_response > 0)
                        report_append_milliseconds(line, row->mean_response);
                text_print_lines(line->str);
        }
}

/* ---- JSON ---- */

static void print_json(const Context *context, const GPtrArray *rows, bool with_bars) {
        g_autoptr(GString) json = g_string_new(NULL);
        JsonOutput output = { .mode = context->json };

        json_write(&output, "[");
        for (unsigned i = 0; i < rows->len; i++) {
                g_string_assign(json, i > 0 ? "," : "");
                report_row_append_json(
                                json, rows->pdata[i], with_bars ? REPORT_WITH_BARS : REPORT_WITH_MEAN);
                json_write(&output, json->str);
        }
        json_write(&output, "]");
        json_end(&output);
}

/* ---- the verb ---- */

static ExitStatus read_filter(
                Context *context, const Arguments *arguments, GTimeZone *zone, HistoryFilter **ret) {
        const char *zone_name = arguments_text(arguments, "time-zone") ?: zone_to_name(zone);
        const bool is_sent = arguments_given(arguments, "send");
        _cleanup_(history_filter_freep) HistoryFilter *filter = NULL;
        ExitStatus status;

        status = history_filter_read(context, arguments, zone, DEFAULT_DAYS, &filter);
        if (status != STATUS_DONE)
                return status;

        filter->days = context->json != JSON_OFF && !is_sent;
        filter->hours = g_strcmp0(arguments_text(arguments, "bars"), "hours") == 0;
        /* A report that is sent has the times of its alert's zone, unless the user names another. */
        if (filter->days || (is_sent && arguments_given(arguments, "time-zone")))
                filter->time_zone = g_strdup(zone_name);
        if (filter->days && !zone_name)
                warn("The local time zone has no name, so the days are those of UTC. Use --time-zone.");
        *ret = TAKE_PTR(filter);
        return STATUS_DONE;
}

static ExitStatus send_report(Context *context, const char *alert, const HistoryFilter *filter) {
        g_autoptr(GString) json = g_string_new("{\"id_or_name\":");
        _cleanup_(answer_freep) Answer *answer = NULL;
        g_autofree char *text = NULL;
        ExitStatus status;
        bool delivered;

        codec_append_text(json, alert);
        g_string_append(json, ",\"filter\":");
        codec_encode(&history_filter_type, filter, json);
        status = daemon_call(context, "SendReport", g_string_append_c(json, '}')->str, &answer);
        if (status != STATUS_DONE)
                return status;
        text = test_results_text(answer->results, /* is_check= */ false, &delivered);
        if (!delivered)
                return fail(STATUS_FAILED, "The report was not delivered: %s", text);
        confirm_phrase(context, "sent the report through alert %s", alert);
        return STATUS_DONE;
}

/* A daemon at LEVEL_MIN refuses the filter if it asks for the means. */
static int read_rows(Context *context, HistoryFilter *filter, GPtrArray **ret, ReportRange *ret_range,
                ClientError *reterr) {
        const int r = client_read_report(context->client, filter, ret, ret_range, reterr);

        if (r >= 0 || !filter->means || g_strcmp0(reterr->name, BUS_ERROR_INVALID) != 0)
                return r;

        client_error_done(reterr);
        filter->means = false;
        return client_read_report(context->client, filter, ret, ret_range, reterr);
}

static ExitStatus run_report(Context *context, const Arguments *arguments) {
        _cleanup_(history_filter_freep) HistoryFilter *filter = NULL;
        g_autoptr(GTimeZone) zone = NULL;
        const bool csv = arguments_bool(arguments, "csv");
        const char *bars = arguments_text(arguments, "bars"), *alert = arguments_text(arguments, "send");
        g_autoptr(GPtrArray) rows = NULL;
        ReportRange range;
        ClientError error;
        ExitStatus status;

        if (csv && context->json != JSON_OFF)
                return fail(STATUS_USAGE, "Use only one of --csv and --json.");
        if (alert && (csv || bars))
                return fail(STATUS_USAGE, "--send has its own text, so it takes neither --csv nor --bars.");
        if (bars && (context->json == JSON_OFF || !g_strv_contains(bar_lengths, bars)))
                return fail(STATUS_USAGE, "--bars must be days or hours, and needs --json.");
        status = history_zone_read(arguments, &zone);
        if (status == STATUS_DONE)
                status = read_filter(context, arguments, zone, &filter);
        if (status == STATUS_DONE)
                status = daemon_connect(context);
        if (status != STATUS_DONE)
                return status;
        if (alert)
                return send_report(context, alert, filter);
        filter->unstable = bars != NULL;
        filter->means = !bars; /* the web interface draws many bars, which must not wait for other nodes */
        if (read_rows(context, filter, &rows, &range, &error) < 0)
                return error_print(&error);

        history_warn(context, filter, &range, zone);
        history_warn_of_tags(context, filter, rows->len > 0);
        pager_open(context);
        if (context->json != JSON_OFF)
                print_json(context, rows, arguments_given(arguments, "bars"));
        else if (csv)
                print_csv(context, rows);
        else
                print_table(context, rows, &range, zone);
        return STATUS_DONE;
}

static const Flag report_flags[] = {
        HISTORY_FILTER_FLAGS(G_STRINGIFY(DEFAULT_DAYS)),
        { .name = "csv", .type = FLAG_BOOL, .help = "Print CSV, with durations in seconds" },
        { .name = "bars",
                        .type = FLAG_TEXT,
                        .value = "days|hours",
                        .help = "Add the figures of each day or hour to the JSON" },
        { .name = "send",
                        .type = FLAG_TEXT,
                        .value = "ALERT",
                        .help = "Send the report through this alert" },
        {},
};

const Verb verb_report = {
        .name = "report",
        .args = "[CHECK]",
        .help = "Show the availability of the checks",
        .more = "AVAILABILITY is the share of the observed time in which a check was up.\n"
                "OBSERVED is the share of the time in which its state was known.\n"
                "Both are rounded down.\n"
                "Withdrawn outages count as not observed.\n"
                "UNSTABLE is the time in which the check was up, but failed some of its requests.\n"
                "RESPONSE is the mean time of the successful probes of all nodes.",
        .flags = report_flags,
        .run = run_report,
};
