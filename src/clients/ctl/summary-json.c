/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Front ends rely on these keys: see quctl-json(7). */

#include "api/form-fields.h"
#include "base/text.h"
#include "ctl/call.h"
#include "ctl/json.h"
#include "ctl/summary.h"
#include "display/chart.h"
#include "display/history-text.h"
#include "display/words.h"
#include "model/beat.h"
#include "problems/of-alerts.h"
#include "problems/of-checks.h"
#include "problems/of-nodes.h"
#include "problems/outage-words.h"

static void append_taken(GString *json, const char *name, char *text_consumed) {
        g_autofree char *text = text_consumed;

        append_field(json, name, text ?: "");
}

static void begin_list(GString *json, const char *name) {
        append_name(json, name);
        g_string_append_c(json, '[');
}

static void separate(GString *json) {
        if (json->str[json->len - 1] != '[')
                g_string_append_c(json, ',');
}

/* An element of a list, which stays open for more members. */
static void begin_row(GString *json, const ObjectType *type, const void *object, const char *const *keys) {
        separate(json);
        json_append_object(json, type, object, keys);
        g_string_truncate(json, json->len - 1);
}

static void append_bars(GString *json, const ReportRow *report) {
        append_taken(json, "figures", text_figures(report));
        begin_list(json, "bars");
        for (char **day = report->days; day && *day; day++) {
                ReportSlot slot = {};
                const Mark mark = report_slot_parse(*day, &slot) < 0 ? MARK_BLIND
                                                                     : mark_of_seconds(&slot.seconds);

                separate(json);
                g_string_append_printf(json, "\"%s\"", mark_meaning(mark));
        }
        g_string_append_c(json, ']');
}

/* The tone of a row, and its worst problem as a sentence. */
static void append_worst_problem(GString *json, const CheckInfo *check, const ClusterReading *reading) {
        g_autoptr(GPtrArray) problems = problem_list_new();
        const Problem *worst = &(Problem){ .fact = (char *) "" };

        problems_of_check(check, reading, /* causes= */ NULL, problems);
        FOREACH (const Problem, problem, problems)
                if (problem->severity > worst->severity)
                        worst = problem;
        append_field(json, "severity", severity_to_string(worst->severity));
        append_field(json, "fact", worst->fact);
}

static bool equals_duration(usec_t usec, const char *duration) {
        usec_t parsed;

        return usec_from_duration(duration, &parsed) >= 0 && usec == parsed;
}

/* Only the first beat tells a server from a job. Until then, a server is known by the times that
 * --for-server has set. */
static const char *noun_of(const CheckInfo *info) {
        const Check *check = &info->check;

        if (check->type != CHECK_BEAT || text_is_set(info->beat_source))
                return check_info_noun(info);
        if (equals_duration(check->every, SERVER_EVERY) && equals_duration(check->grace, SERVER_GRACE))
                return BEAT_SOURCE_SERVER;
        return BEAT_SOURCE_JOB;
}

static void append_check(GString *json, const CheckInfo *check, const SummaryStyle *style,
                const ClusterReading *reading) {
        const usec_t now = reading->at;
        const bool is_slow = check_is(check, CHECK_DOWN) && outage_kind(check) == OUTAGE_SLOW;
        static const char *const keys[] = { "id", "name", "type", "beat_source", "late_since", "target",
                "tags", "owner", "holds", "detail", NULL };
        const ReportRow *report =
                        style->reports ? g_hash_table_lookup(style->reports, check->check.id) : NULL;

        begin_row(json, &check_info_type, check, keys);
        append_field(json, "noun", noun_of(check));
        append_field(json, "group", check_group_name(check_group(check)));
        append_field(json, "state", check_word(check));
        append_field(json, "word", check_marked_word(check));
        append_field(json, "predicate",
                        check_is(check, CHECK_DOWN) ? outage_released_predicate(outage_kind(check)) : "");
        append_name(json, "slow");
        g_string_append(json, is_slow ? "true" : "false");
        append_taken(json, "text", check_phrase(check, now));
        append_taken(json, "reason", check_bare_reason(check, now, /* for_people= */ false));
        append_taken(json, "screen_reason", check_reason(check, now));
        append_taken(json, "held", check_holds_phrase_for_scripts(check, now));
        append_taken(json, "screen_held", check_holds_phrase(check, now));
        append_taken(json, "response",
                        check->response_time > 0 ? text_response_time(check->response_time) : NULL);
        append_worst_problem(json, check, reading);
        if (report)
                append_bars(json, report);
        g_string_append_c(json, '}');
}

static void append_groups(GString *json, const Overview *overview) {
        begin_list(json, "groups");
        for (CheckGroup group = 0; group < GROUP_COUNT; group++) {
                separate(json);
                g_string_append_printf(json, "{\"name\":\"%s\",\"title\":\"%s\",\"count\":%u}",
                                check_group_name(group), check_group_title(group),
                                (unsigned) overview->groups[group]);
        }
        g_string_append_c(json, ']');
}

static void append_nodes(GString *json, const ClusterReading *reading) {
        static const char *const keys[] = { "node_id", "name", "self", "problem", NULL };

        begin_list(json, "nodes");
        FOREACH (const PeerInfo, peer, reading->peers) {
                begin_row(json, &peer_info_type, peer, keys);
                append_field(json, "state", peer_is_lost(peer) ? "down" : "up");
                append_taken(json, "text", peer_phrase(peer, reading->node, reading->at));
                g_string_append_c(json, '}');
        }
        g_string_append_c(json, ']');
}

static void append_failing_alerts(GString *json, const ClusterReading *reading) {
        static const char *const keys[] = { "id", "name", NULL };

        begin_list(json, "failing_alerts");
        FOREACH (const AlertInfo, alert, reading->alerts)
                if (alert_is_failing(alert, reading->peers)) {
                        begin_row(json, &alert_info_type, alert, keys);
                        append_field(json, "reason", alert_failure_reason(alert));
                        g_string_append_c(json, '}');
                }
        g_string_append_c(json, ']');
}

char *summary_json(const StatusSummary *summary, const SummaryStyle *style) {
        static const char *const keys[] = { "state", "unstable", "headline", "text", "severity", "attention",
                "problem_counts", "problems", "title", NULL };
        const ClusterReading *reading = &summary->reading;
        const Overview *overview = summary->overview;
        GString *json = g_string_new(NULL);

        json_append_object(json, &overview_type, overview, keys);
        g_string_truncate(json, json->len - 1); /* more members follow */
        append_field(json, "hint", reading->node->plain_hint ?: "");
        append_taken(json, "time", usec_to_rfc3339(reading->at, /* without_fraction= */ true));
        append_groups(json, overview);
        append_nodes(json, reading);
        append_failing_alerts(json, reading);
        if (style->shows_counts) {
                append_name(json, "counts");
                json_append_object(json, &query_counts_type, summary->counts, /* names= */ NULL);
        }
        begin_list(json, "checks");
        FOREACH (const CheckInfo, check, reading->checks)
                append_check(json, check, style, reading);
        return g_string_free(g_string_append(json, "]}"), /* free_segment= */ FALSE);
}
