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

/* An older daemon has only the message. */
static const char *output_of(const Explanation *e) {
        return text_is_set(e->beat_source) ? e->beat_output : e->beat_message;
}

const char *why_report_title(const Explanation *e) {
        if (list_length(e->findings) > 0)
                return why_has_current_findings(e) ? "Findings" : "Findings of the last report";
        return text_is_set(output_of(e)) ? "Output of the last run" : NULL;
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

static void add_findings(GPtrArray *lines, const Explanation *e, const WhyStyle *style) {
        g_auto(GStrv) remedies = findings_remedies(why_has_current_findings(e) ? e->findings : NULL);

        FOREACH (const ListedFinding, finding, e->findings) {
                g_autofree char *since = past_time_text(finding->since, style->now_realtime);
                Line *line = add_quoted(lines, finding->text, style);

                if (finding->since > 0)
                        line_printf(line, COLOR_DIM, " (since %s)", since);
        }
        if (*remedies)
                (void) lines_add(lines);
        if (findings_are_cut(e->findings))
                line_add(lines_add(lines), COLOR_DIM,
                                "To see all findings, run on the server: quptime-beat host --test");
        for (char **remedy = remedies; *remedy; remedy++)
                line_printf(lines_add(lines), COLOR_DIM, "%c%s", g_ascii_toupper(**remedy), *remedy + 1);
}

static void add_output(GPtrArray *lines, const Explanation *e, const WhyStyle *style) {
        g_auto(GStrv) texts = g_strsplit(output_of(e) ?: "", "\n", -1);

        for (char **text = texts; *text; text++)
                (void) add_quoted(lines, g_strchomp(*text), style);
}

void why_add_report(GPtrArray *lines, const Explanation *e, const WhyStyle *style) {
        if (list_length(e->findings) > 0)
                add_findings(lines, e, style);
        else
                add_output(lines, e, style);
}
