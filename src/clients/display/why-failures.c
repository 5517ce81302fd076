/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The last failed probe of each voter:
 *
 *   node      alpha, 2026-05-12 03:12:04 CEST: status 502 Bad Gateway
 *   address   192.0.2.7
 *   phases    resolve 1.2ms, connect 14ms, first byte 31ms, total 47ms
 *   header    x-request-id: 7f3c */

#include "api/container.h"
#include "base/names.h"
#include "base/text.h"
#include "display/history-text.h"
#include "display/why.h"

bool why_has_failures(const Explanation *explanation) {
        FOREACH (const ExplainedVote, vote, explanation->votes)
                if (vote->failure && vote->failure->at > 0)
                        return true;
        return false;
}

static void add_phases(GPtrArray *lines, const FailedProbe *failure) {
        const struct {
                const char *name;
                usec_t usec;
        } phases[] = { { "resolve", failure->resolve }, { "connect", failure->connect },
                { "TLS", failure->tls }, { "first byte", failure->first_byte } };
        g_autofree char *total = text_response_time(failure->total);
        Line *line = lines_add_labelled(lines, "phases");

        for (size_t i = 0; i < G_N_ELEMENTS(phases); i++) {
                g_autofree char *text = text_response_time(phases[i].usec);

                if (phases[i].usec > 0)
                        line_printf(line, COLOR_NONE, "%s %s, ", phases[i].name, text);
        }
        line_printf(line, COLOR_NONE, "total %s", total);
}

static void add_failure(GPtrArray *lines, const char *node, const FailedProbe *failure) {
        g_autofree char *time = text_time(failure->at);
        Line *line = lines_add_labelled(lines, "node");

        line_add(line, COLOR_HEADER, node ?: "");
        line_printf(line, COLOR_NONE, ", %s: %s", time, failure->detail ?: "");
        if (text_is_set(failure->origin))
                line_add(lines_add_labelled(lines, "redirect"), COLOR_NONE, failure->origin);
        if (text_is_set(failure->address))
                line_add(lines_add_labelled(lines, "address"), COLOR_NONE, failure->address);
        if (failure->status > 0)
                line_printf(lines_add_labelled(lines, "status"), COLOR_NONE, "%" G_GUINT64_FORMAT,
                                failure->status);
        add_phases(lines, failure);
        FOREACH (const SeenHeader, header, failure->headers)
                line_printf(lines_add_labelled(lines, "header"), COLOR_NONE, "%s: %s", header->name ?: "",
                                header->value ?: "");
}

void why_add_failures(GPtrArray *lines, const Explanation *explanation, const WhyStyle *style) {
        const bool has_shell = !style->as_cells;
        g_autofree char *id = text_shell_word(explanation->id);

        FOREACH (const ExplainedVote, vote, explanation->votes)
                if (vote->failure && vote->failure->at > 0)
                        add_failure(lines, vote->name, vote->failure);
        if (!has_shell)
                return;
        if (is_in_container()) {
                line_add(lines_add(lines), COLOR_DIM, "Each node has the earlier ones in its log:");
                line_add(lines_add(lines), COLOR_NONE, LOG_COMMAND);
                return;
        }
        line_add(lines_add(lines), COLOR_DIM, "Each node has the earlier ones in its journal:");
        line_printf(lines_add(lines), COLOR_NONE,
                        "journalctl MESSAGE_ID=2f1c6f0c3b5d4c1ea3a4a7b0cf1e7a80 " JOURNAL_CHECK "=%s", id);
}
