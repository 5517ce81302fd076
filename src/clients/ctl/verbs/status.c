/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* quctl status: the cluster on one page, and its health as the exit status. */

#include <stdio.h>

#include "client/history.h"
#include "ctl/call.h"
#include "ctl/check-list.h"
#include "ctl/json.h"
#include "ctl/output.h"
#include "ctl/pager.h"
#include "ctl/show.h"
#include "ctl/status-query.h"
#include "ctl/summary.h"
#include "ctl/verbs.h"
#include "display/past.h"

typedef struct Report {
        NodeInfo *node;
        GPtrArray *peers;
        GPtrArray *alerts;
        CheckList checks;
        char *const *conditions; /* of --check; NULL: all */
        bool is_summary;
        CheckQuery query; /* of the summary; borrows from the arguments */
} Report;

static void report_done(Report *report) {
        (void) node_info_free(report->node);
        g_clear_pointer(&report->peers, g_ptr_array_unref);
        g_clear_pointer(&report->alerts, g_ptr_array_unref);
        check_list_done(&report->checks);
}

static ExitStatus report_init(Report *report, Context *context, const Arguments *arguments) {
        ExitStatus status;

        report->conditions = arguments_list(arguments, "check");
        report->is_summary = is_for_people(context) || arguments_bool(arguments, "summary");
        if (arguments_bool(arguments, "bars") && (!report->is_summary || context->json == JSON_OFF))
                return fail(STATUS_USAGE, "--bars needs --summary and --json.");

        if (arguments_given(arguments, "fold") && (!report->is_summary || context->json == JSON_OFF))
                return fail(STATUS_USAGE, "--fold needs --summary and --json.");

        if (status_query_is_given(arguments) && !report->is_summary)
                return fail(STATUS_USAGE, "--search, --group, --sort, --offset and --limit need a terminal "
                                          "or --summary.");
        report->query = status_query_of(context, arguments);

        status = daemon_node(context, &report->node);
        if (status == STATUS_DONE)
                status = daemon_list(context, "ListPeers", &report->peers);
        if (status == STATUS_DONE)
                status = daemon_list(context, "ListAlerts", &report->alerts);
        if (status == STATUS_DONE)
                status = check_list_init(&report->checks, context, arguments);
        return status;
}

/* ---- health ---- */

static bool counts(const Report *report, const char *condition) {
        return !report->conditions || g_strv_contains((const char *const *) report->conditions, condition);
}

/* Only on request, because some clusters have no alerts and only feed metrics. */
static bool needs_an_alert(const Report *report) {
        return report->conditions && counts(report, "alerts");
}

static void add_problem(GString *problems, uint64_t n, const char *noun, const char *state) {
        if (n > 0)
                g_string_append_printf(problems, "%s%u %s%s %s", problems->len > 0 ? ", " : "", (unsigned) n,
                                noun, n == 1 ? " is" : "s are", state);
}

/* The checks must have been read. Scripts rely on the exit status, so only these kinds of problems count. */
static ExitStatus report_health(Report *report, Context *context) {
        _cleanup_(overview_freep) Overview *overview = overview_of(&(ClusterReading){
                        .node = report->node, .peers = report->peers, .alerts = report->alerts });
        const bool no_quorum = counts(report, "quorum") && !report->node->quorum;
        const bool lacks_alerts = needs_an_alert(report) && report->checks.n_enabled > 0 &&
                                  report->checks.n_with_alert == 0;
        const bool is_said = report->is_summary && !lacks_alerts;
        g_autoptr(GString) problems = g_string_new(no_quorum ? "no quorum" : "");

        if (counts(report, "nodes")) {
                add_problem(problems, overview_count(overview, PROBLEM_NODE_OFFLINE, SEVERITY_INFO), "node",
                                "not live");
                add_problem(problems, overview_count(overview, PROBLEM_NODE_UNCOUNTED, SEVERITY_INFO),
                                "node", "not counted");
        }
        if (counts(report, "checks")) {
                const ExitStatus status = status_query_count_unprobed(context, &report->checks);

                if (status != STATUS_DONE)
                        return status;
                add_problem(problems, report->checks.n_down, "check", "down");
                add_problem(problems, report->checks.n_unprobed, "check", "not being probed");
        }
        if (counts(report, "alerts"))
                add_problem(problems, overview_count(overview, PROBLEM_ALERT_FAILING, SEVERITY_INFO),
                                "alert", "failing");
        if (lacks_alerts)
                g_string_append_printf(
                                problems, "%sno alert applies to any check", problems->len > 0 ? ", " : "");
        if (problems->len == 0)
                return STATUS_DONE;

        if (wants_text(context) && !context->no_legend && !is_said)
                (void) printf("\nNot healthy: %s.\n", problems->str);
        return no_quorum ? STATUS_NO_QUORUM : STATUS_UNHEALTHY;
}

/* ---- output ---- */

/* Scripts rely on these keys: see quctl-json(7). */
static ExitStatus print_json(Report *report, Context *context) {
        static const char *const peer_keys[] = { "node_id", "name", "advertise", "live", "last_seen",
                "problem", NULL };
        static const char *const alert_keys[] = { "id", "name", "pending", "failing_since", "answer", NULL };
        const char *const check_keys[] = { "id", "name", "type", "target", "state", "ok", "total", "holds",
                "alerts", "detail", "reasons", "instability", "unstable_detail", "dissent", "late_since",
                report->checks.shows_tags ? "tags" : NULL, NULL };
        static const Field fields[] = {
                FIELD(NodeInfo, node_id, FIELD_STRING),
                FIELD(NodeInfo, term, FIELD_UINT),
                FIELD(NodeInfo, master, FIELD_STRING),
                FIELD(NodeInfo, quorum, FIELD_BOOL),
                FIELD(NodeInfo, quorum_live, FIELD_UINT),
                FIELD(NodeInfo, quorum_need, FIELD_UINT),
                FIELD_AS("version", NodeInfo, config_version, FIELD_UINT),
        };
        static const ObjectType type = OBJECT_TYPE(NodeInfo, "node", fields);
        g_autoptr(GString) head = g_string_new(NULL);
        JsonOutput output = { .mode = context->json };
        ExitStatus status;

        json_append_object(head, &type, report->node, /* names= */ NULL);
        g_string_truncate(head, head->len - 1); /* more members follow */
        append_name(head, "peers");
        json_append_list(head, &peer_info_type, report->peers, peer_keys);
        append_name(head, "alerts");
        json_append_list(head, &alert_info_type, report->alerts, alert_keys);
        append_name(head, "checks");
        json_write(&output, head->str);
        (void) fflush(stdout); /* reading thousands of checks takes time */

        status = check_list_write_json(&report->checks, context, &output, check_keys);
        if (status == STATUS_DONE) {
                json_write(&output, "}");
                json_end(&output);
        }
        return status;
}

static ExitStatus print_text(Report *report, Context *context) {
        g_autoptr(GPtrArray) checks = NULL;
        ExitStatus status;

        show_node_info(report->node);
        (void) printf("\nNODES\n");
        show_peers(context, report->peers);
        show_failing_alerts(report->alerts, "\nALERTS\n");
        (void) fflush(stdout); /* reading thousands of checks takes time */

        status = check_list_read(&report->checks, context, &checks);
        if (status != STATUS_DONE)
                return status;

        (void) printf("\nCHECKS\n");
        show_checks(context, checks, report->checks.shows_tags, client_time(context->client));
        return STATUS_DONE;
}

/* Check ID -> ReportRow. Without the history, the summary is still worth showing. */
static GHashTable *read_reports(Context *context, const GPtrArray *checks) {
        GHashTable *reports = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, report_row_free_item);
        _cleanup_(history_filter_freep) HistoryFilter *filter = history_filter_new();
        _cleanup_(client_error_done) ClientError error = {};
        g_autoptr(GPtrArray) rows = NULL;
        ReportRange range;

        past_filter_days(filter, client_time(context->client));
        filter->checks = g_new0(char *, checks->len + 1);
        for (unsigned i = 0; i < checks->len; i++)
                filter->checks[i] = g_strdup(((const Check *) checks->pdata[i])->id);
        if (client_read_report(context->client, filter, &rows, &range, &error) < 0)
                warn("%s", error.text);
        while (list_length(rows) > 0) {
                ReportRow *row = g_ptr_array_steal_index_fast(rows, 0);

                (void) g_hash_table_replace(reports, row->id, row);
        }
        return reports;
}

static ExitStatus print_summary(Report *report, Context *context, const Arguments *arguments) {
        SummaryStyle style = {
                .table = table_style(context, /* may_cut= */ false),
                .for_scripts = !is_for_people(context),
                .shows_tags = report->checks.shows_tags,
                .shows_counts = status_query_is_given(arguments),
        };
        StatusSummary summary = { .reading = { .node = report->node,
                                                  .peers = report->peers,
                                                  .alerts = report->alerts,
                                                  .shows_node_checks = report->checks.named } };
        _cleanup_(answer_freep) Answer *answer = NULL;
        ExitStatus status;

        status = status_query_answer(context, &report->query, &report->checks, needs_an_alert(report),
                        &summary.reading, &answer);
        if (status == STATUS_DONE)
                status = check_list_require_tags(&report->checks);
        if (status != STATUS_DONE)
                return status;

        summary.reading.at = client_time(context->client);
        summary.reading.checks = answer->checks;
        summary.overview = answer->summary;
        summary.counts = answer->counts;
        pager_open(context);
        if (context->json != JSON_OFF) {
                g_autoptr(GHashTable) reports = arguments_bool(arguments, "bars")
                                                                ? read_reports(context, answer->checks)
                                                                : NULL;
                g_autofree char *json = NULL;

                style.reports = reports;
                json = summary_json(&summary, &style);
                json_print(json, context->json);
        } else if (!context->quiet) {
                g_autoptr(GPtrArray) lines = summary_lines(&summary, &style);

                print_wrapped(lines, wanted_width(context));
        }
        return report_health(report, context);
}

static ExitStatus run_status(Context *context, const Arguments *arguments) {
        _cleanup_(report_done) Report report = {};
        g_autoptr(GPtrArray) checks = NULL;
        ExitStatus status;

        status = report_init(&report, context, arguments);
        if (status != STATUS_DONE)
                return status;

        if (report.is_summary)
                return print_summary(&report, context, arguments);

        pager_open(context);
        if (context->json != JSON_OFF)
                status = print_json(&report, context);
        else if (!context->quiet)
                status = print_text(&report, context);
        else if (counts(&report, "checks") || needs_an_alert(&report) || report.checks.tags)
                status = check_list_read(&report.checks, context, &checks);

        if (status == STATUS_DONE)
                status = check_list_require_tags(&report.checks);
        return status == STATUS_DONE ? report_health(&report, context) : status;
}

static const Flag status_flags[] = {
        { .name = "check",
                        .type = FLAG_LIST,
                        .value = "CONDITION,…",
                        .choices = "quorum nodes checks alerts",
                        .standard = "quorum,nodes,checks,alerts",
                        .help = "Choose what affects the exit status" },
        CHECK_STATE_FLAG,
        CHECK_TAG_FLAGS,
        { .name = "summary",
                        .type = FLAG_BOOL,
                        .help = "Show the short summary, even in a pipe or as JSON" },
        { .name = "bars", .type = FLAG_BOOL, .help = "Add 90 days of history to the JSON of --summary" },
        STATUS_QUERY_FLAGS,
        {},
};

const Verb verb_status = {
        .name = "status",
        .args = "[ID|NAME]",
        .help = "Show the health of the cluster and its checks",
        .more = "If you name checks or tags, all other checks are ignored. With -q, nothing is printed.\n"
                "\nExit status:\n"
                "  0  Healthy\n"
                "  1  The command failed\n"
                "  3  The daemon is not reachable\n"
                "  4  No quorum\n"
                "  6  A node is not live or not counted, a check is down or cannot be probed,\n"
                "     or an alert is failing\n"
                "\nIf --check lists \"alerts\", the status is also 6 if no alert applies to any check.\n",
        .flags = status_flags,
        .run = run_status,
};
