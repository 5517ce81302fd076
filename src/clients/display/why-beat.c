/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a server or a job has reported. All nodes read the same beat, so their votes add nothing to it. */

#include "base/text.h"
#include "client/hold-text.h"
#include "display/text.h"
#include "display/why.h"
#include "model/beat.h"
#include "model/findings.h"
#include "model/reason.h"

bool why_is_about_beats(const Explanation *e) {
        return g_strcmp0(e->type, check_kind_to_string(CHECK_BEAT)) == 0;
}

bool why_is_about_server(const Explanation *e) {
        return g_strcmp0(e->beat_source, BEAT_SOURCE_SERVER) == 0;
}

const Reason *why_find_reason(const Explanation *e, ReasonKind kind) {
        FOREACH (const ExplainedVote, vote, e->votes)
                if (vote->counts && vote->reason && vote->reason->kind == kind)
                        return vote->reason;
        return NULL;
}

bool why_has_current_findings(const Explanation *e) {
        return list_length(e->findings) > 0 && why_find_reason(e, REASON_SERVER_FINDINGS) &&
               !why_find_reason(e, REASON_SERVER_LATE);
}

char *why_late(const Explanation *e, usec_t now_realtime) {
        g_autofree char *overdue = text_age(usec_sub(now_realtime, e->late_since));
        g_autofree char *last = past_time_text(e->last_beat, now_realtime);
        const ListedFinding *newest = list_length(e->findings) > 0 ? e->findings->pdata[0] : NULL;

        return g_strdup_printf("%s is late: its report was due %s ago. Its last report (%s) %s%s", e->name,
                        overdue, last, newest ? "said: " : "had no findings.", newest ? newest->text : "");
}

const char *why_report_title(const Explanation *e) {
        if (list_length(e->findings) > 0)
                return why_has_current_findings(e) ? "Findings" : "Findings of the last report";
        return text_is_set(e->beat_output) ? "Output of the last run" : NULL;
}

/* With the indentation, no text from outside can pass for a key or a heading. */
static Line *add_quoted(GPtrArray *lines, const char *text, const WhyStyle *style) {
        Line *line = lines_add(lines);

        if (!style->as_cells) {
                line_add(line, COLOR_NONE, "  ");
                line_hang(line);
        }
        line_add(line, COLOR_NONE, text);
        return line;
}

/* A script would take the indented line that ignores a finding for another finding. */
static bool is_for_screen(const WhyStyle *style) {
        return (style->for_people || style->as_cells) && !style->is_json;
}

static void add_finding(GPtrArray *lines, const Explanation *e, const ListedFinding *finding,
                const WhyStyle *style) {
        g_autofree char *since = past_time_text(finding->since, style->now_realtime);
        Line *line = add_quoted(lines, finding->text, style);

        if (finding->since > 0)
                line_printf(line, COLOR_DIM, " (since %s)", since);
        if (!is_for_screen(style) || finding_stands_for_rest(finding) || !why_has_current_findings(e))
                return;
        if (finding->is_acknowledged)
                line_add(line, COLOR_DIM, ", acknowledged");
        else
                line_add(line, COLOR_BAD, ", not acknowledged");
}

static char **list_advice(const Explanation *e, bool has_ignore_lines) {
        const GPtrArray *current = why_has_current_findings(e) ? e->findings : NULL;
        g_auto(GStrv) remedies =
                        has_ignore_lines ? findings_investigations(current) : findings_remedies(current);
        g_autoptr(GStrvBuilder) advice = g_strv_builder_new();

        if (findings_are_cut(e->findings))
                g_strv_builder_add(
                                advice, "to see all findings, run on the server: quptime-beat host --test");
        g_strv_builder_addv(advice, (const char **) remedies);
        return g_strv_builder_end(advice);
}

char **why_findings_advice(const Explanation *e) {
        return list_advice(e, /* has_ignore_lines= */ true);
}

static void add_advice(GPtrArray *lines, const char *advice) {
        line_printf(lines_add(lines), COLOR_DIM, "%c%s", g_ascii_toupper(*advice), advice + 1);
}

/* The file takes comments, so a line also works if it is copied together with its remark. */
static void add_ignore_lines(GPtrArray *lines, const GPtrArray *findings, const WhyStyle *style) {
        g_autoptr(GHashTable) shown = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        g_autoptr(GPtrArray) other_ways = g_ptr_array_new();

        FOREACH (const ListedFinding, finding, findings) {
                _cleanup_(finding_skip_done) FindingSkip skip = finding_skip(finding->text);

                if (!skip.line && skip.remark &&
                                !g_ptr_array_find(other_ways, skip.remark, /* index_= */ NULL))
                        g_ptr_array_add(other_ways, (char *) skip.remark);
                if (!skip.line || !g_hash_table_add(shown, g_strdup(skip.line)))
                        continue;
                if (g_hash_table_size(shown) == 1)
                        add_advice(lines, "to ignore a finding, add its line to the "
                                          "server's " FINDINGS_IGNORE_FILE ":");
                line_printf(add_quoted(lines, skip.line, style), COLOR_DIM, "  # %s", skip.remark);
        }
        FOREACH (const char, way, other_ways)
                add_advice(lines, way);
}

static void add_findings(GPtrArray *lines, const Explanation *e, const WhyStyle *style) {
        g_auto(GStrv) advice = list_advice(e, is_for_screen(style));

        FOREACH (const ListedFinding, finding, e->findings)
                add_finding(lines, e, finding, style);
        if (why_has_current_findings(e))
                (void) lines_add(lines);
        for (char **text = advice; *text; text++)
                add_advice(lines, *text);
        if (why_has_current_findings(e) && is_for_screen(style))
                add_ignore_lines(lines, e->findings, style);
}

static void add_output(GPtrArray *lines, const Explanation *e, const WhyStyle *style) {
        g_auto(GStrv) texts = g_strsplit(e->beat_output ?: "", "\n", -1);

        for (char **text = texts; *text; text++)
                (void) add_quoted(lines, g_strchomp(*text), style);
}

void why_add_report(GPtrArray *lines, const Explanation *e, const WhyStyle *style) {
        if (list_length(e->findings) > 0)
                add_findings(lines, e, style);
        else
                add_output(lines, e, style);
}
