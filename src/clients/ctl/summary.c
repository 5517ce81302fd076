/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "ctl/summary.h"

#include "base/text.h"
#include "ctl/show.h"
#include "display/cells.h"
#include "display/history-text.h"
#include "display/words.h"
#include "model/remedy.h"
#include "problems/headline.h"
#include "problems/of-nodes.h"
#include "problems/reasons.h"

#define SHOWN_PER_KIND 5

static const char *const headers[] = { "CHECK", "STATE", "FOR", "TAGS", "DETAIL" };

/* ---- checks ---- */

static void add_remark(Table *table, const char *remark) {
        for (size_t i = 1; i < G_N_ELEMENTS(headers); i++)
                table_add(table, "");
        table_add_color(table, remark, COLOR_NOTICE);
}

/* A row stands for the problem of its check, so it names the option of the remedy. */
static char *advised_reason(const CheckInfo *check, const SummaryStyle *style, usec_t now) {
        _cleanup_(remedy_freep) Remedy *edit = check_setting_remedy(check);
        g_autofree char *reason = check_bare_reason(check, now, !style->for_scripts);
        g_autofree char *option = edit ? remedy_to_option(edit) : NULL;

        return option && *reason ? g_strconcat(reason, "; check ", option, NULL) : TAKE_PTR(reason);
}

static char *detail_of(const CheckInfo *check, const SummaryStyle *style, usec_t now) {
        g_autofree char *reason = advised_reason(check, style, now),
                        *time = text_response_time(check->response_time);
        const char *separator = *reason ? "; " : "";

        if (check_is_unstable(check) || check_dissent(check))
                return TAKE_PTR(reason);
        if (check_is(check, CHECK_UP) && text_is_set(check->detail))
                return check_outvoted_reason(check, reason);
        if (check_is(check, CHECK_UP) && check->response_time > 0)
                return g_strconcat(time, separator, reason, NULL);
        if (check->stale_since > 0 || (check_is(check, CHECK_UNKNOWN) && !*reason)) {
                g_autofree char *phrase = check_phrase(check, now);

                return g_strconcat(phrase, separator, reason, NULL);
        }
        return TAKE_PTR(reason);
}

/* A script looks for "up" or "down", also in the row of a server. */
static void add_check(Table *table, const CheckInfo *check, const SummaryStyle *style, usec_t now) {
        const bool is_plain = style->for_scripts && (check_is(check, CHECK_DOWN) || check_is_late(check));
        const char *word = is_plain ? check_word(check) : check_marked_word(check);
        const usec_t since = is_plain ? check->since : check_word_since(check);
        g_autofree char *age = check_is_unstable(check) ? unstable_length(since, check->unstable_until, now)
                                                        : text_age(usec_sub(now, since));
        g_autofree char *detail = detail_of(check, style, now);
        g_autofree char *holds = style->for_scripts ? check_holds_phrase_for_scripts(check, now)
                                                    : check_holds_phrase(check, now);
        g_autofree char *tags = check->check.tags ? g_strjoinv(", ", check->check.tags) : NULL;

        table_add(table, check->check.name);
        table_add_color(table, word, check_state_color(check));
        table_add(table, since > 0 ? age : "-");
        table_add(table, tags ?: "-");
        table_add(table, detail);
        if (*holds)
                add_remark(table, holds);
}

static void add_checks(GPtrArray *lines, const StatusSummary *summary, const SummaryStyle *style) {
        const GPtrArray *checks = summary->reading.checks;
        _cleanup_(table_freep) Table *table = table_new(headers, G_N_ELEMENTS(headers));

        FOREACH (const CheckInfo, check, checks)
                add_check(table, check, style, summary->reading.at);
        if (!style->shows_tags)
                table_remove_column(table, "TAGS");
        table_add_fitted(table, &style->table, lines);
        if (list_length(checks) == 0 && summary->counts->total > 0)
                line_printf(lines_add(lines), COLOR_NOTICE,
                                "The list ends before that. Use an --offset below %u.",
                                (unsigned) summary->counts->total);
        else if (list_length(checks) < summary->counts->total)
                line_printf(lines_add(lines), COLOR_NOTICE,
                                "Showing %u of %u checks. Use --search TEXT, or --limit 0 for all.",
                                list_length(checks), (unsigned) summary->counts->total);
}

/* ---- the cluster ---- */

static Line *add_topic(GPtrArray *lines, Color color, const char *topic) {
        Line *line = lines_add(lines);

        line_printf(line, color, "%s: ", topic);
        line_hang(line);
        return line;
}

/* They come before the checks, which may fill many screens. */
static void add_problems(GPtrArray *lines, const Overview *overview) {
        static const char *const topics[_SEVERITY_MAX] = {
                [SEVERITY_INFO] = "Hint", [SEVERITY_WARNING] = "Warning", [SEVERITY_CRITICAL] = "Problem"
        };
        unsigned n_more;
        g_autoptr(GPtrArray) problems = overview_beside_rows(overview, SHOWN_PER_KIND, &n_more);

        FOREACH (const Problem, problem, problems) {
                g_autofree char *advice = problem_advice_text(problem);

                line_add(add_topic(lines, severity_color(problem->severity), topics[problem->severity]),
                                COLOR_NONE, problem->fact);
                if (advice) {
                        Line *line = lines_add(lines);

                        line_add(line, COLOR_NONE, "  -> ");
                        line_hang(line);
                        line_add(line, COLOR_NONE, advice);
                }
        }
        if (n_more > 0)
                line_printf(lines_add(lines), COLOR_NONE, "And %u more like these.", n_more);
}

static void add_node(Line *line, const PeerInfo *peer, const ClusterReading *reading) {
        g_autofree char *phrase = peer_phrase(peer, reading->node, reading->at);
        const Color color = peer_is_lost(peer) ? COLOR_BAD : COLOR_NONE;

        line_add(line, color, peer_name(&peer->peer));
        if (peer->self)
                line_printf(line, color, " (this one%s%s)", *phrase ? ", " : "", phrase);
        else if (*phrase)
                line_printf(line, color, " (%s)", phrase);
}

static void add_nodes(GPtrArray *lines, const ClusterReading *reading) {
        const NodeInfo *node = reading->node;
        Line *line = add_topic(lines, COLOR_NONE, "Nodes");
        const char *separator = "";

        FOREACH (const PeerInfo, peer, reading->peers) {
                line_add(line, COLOR_NONE, separator);
                add_node(line, peer, reading);
                separator = ", ";
        }
        line_printf(add_topic(lines, COLOR_NONE, "Quorum"), node->quorum ? COLOR_NONE : COLOR_BAD,
                        "%s (%u counted, %u needed%s)", node->quorum ? "yes" : "no",
                        (unsigned) node->quorum_live, (unsigned) node->quorum_need,
                        text_is_set(node->master) ? "" : ", no master");
}

GPtrArray *summary_lines(const StatusSummary *summary, const SummaryStyle *style) {
        const Overview *overview = summary->overview;
        g_autofree char *rest = overview_after_headline(overview);
        GPtrArray *lines = lines_new();
        Line *line = lines_add(lines);

        line_printf(line, overview_color(overview), "%s.",
                        style->for_scripts ? overview->headline : overview->title);
        line_add(line, COLOR_NONE, rest);
        add_problems(lines, overview);
        (void) lines_add(lines);

        if (overview->n_checks > 0)
                add_checks(lines, summary, style);
        else if (summary->reading.node->quorum)
                line_add(lines_add(lines), COLOR_NONE, "To add a check, run \"quctl check add URL\".");
        (void) lines_add(lines);
        add_nodes(lines, &summary->reading);
        return lines;
}
