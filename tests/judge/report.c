/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The first sentence of a report is about all probed checks. It is judged with the website. */

#include "report.h"

#include <string.h>

#define BULLET "•"
#define LAST_DIGIT 0.001 /* of a percentage */

/* Nodes are left out, because "a" is also a word. */
static bool has_been_down(const Trial *trial) {
        return trial->what < NODE_A && trial->outputs->last.history.down > 0;
}

/* The entries of the lists whose first line names the check, before any colon. */
static GPtrArray *entries_about(const Trial *trial) {
        g_auto(GStrv) entries = g_strsplit(trial->evidence->report, BULLET, -1);
        GPtrArray *found = g_ptr_array_new_with_free_func(g_free);

        for (unsigned i = 1; i < g_strv_length(entries); i++)
                if (g_strstr_len(entries[i], (gssize) strcspn(entries[i], ":\n"),
                                    watched_names[trial->what]))
                        g_ptr_array_add(found, g_strdelimit(g_strdup(entries[i]), "\n", '|'));
        return found;
}

/* ---- 2. One story ---- */

char *report_miscounts(const Trial *trial) {
        const int truth = trial->day->n_incidents;
        int said;

        if (trial->what != WEBSITE || truth == 0)
                return NULL;
        said = text_incidents(trial->evidence->report);
        return said == truth ? NULL
                             : g_strdup_printf("the report counts %d incidents instead of %d", said, truth);
}

char *report_availability(const Trial *trial) {
        double up = 0, down = 0, expected, said;

        if (trial->what != WEBSITE)
                return NULL;
        for (Watched what = 0; what < JOB; what++) {
                up += trial->evidence->of[what].report_up;
                down += trial->evidence->of[what].last.report;
        }
        expected = 100 * up / (up + down);
        said = text_percentage(trial->evidence->report);
        if (ABS(said - expected) <= LAST_DIGIT)
                return NULL;
        return g_strdup_printf(
                        "the report says %.3f %%, and the probed checks have %.3f %%", said, expected);
}

static bool is_total_of(const Outputs *outputs, const Span *span) {
        const int excess = outputs->last.history.down - span->duration.down;

        return excess >= 0 && excess < span->unit &&
               outputs->last.history.is_bound == span->duration.is_bound;
}

/* An entry about several checks may give the figure of the worst. */
static bool has_true_duration(const Trial *trial, const char *entry) {
        g_autoptr(GArray) spans = text_spans(entry);

        for (Watched what = 0; spans->len > 0 && what < NODE_A; what++) {
                const Outputs *other = &trial->evidence->of[what];

                if (strstr(entry, watched_names[what]) &&
                                other->last.history.down >= trial->outputs->last.history.down &&
                                is_total_of(other, &g_array_index(spans, Span, 0)))
                        return true;
        }
        return false;
}

char *report_differs(const Trial *trial) {
        g_autoptr(GPtrArray) entries = has_been_down(trial) ? entries_about(trial) : NULL;

        if (entries && entries->len == 1 && !has_true_duration(trial, entries->pdata[0]))
                return g_strdup_printf("the history has %d s, and the report says:%s",
                                trial->outputs->last.history.down, (const char *) entries->pdata[0]);
        return NULL;
}

/* ---- 3. No silence ---- */

/* The list may shorten the rack, but the rack must not push out another check. */
char *report_omits(const Trial *trial) {
        g_autoptr(GPtrArray) entries = has_been_down(trial) ? entries_about(trial) : NULL;

        if (entries && entries->len == 0 && !watched_is_in_rack(trial->what))
                return g_strdup("it was down, and the report does not name it");
        return NULL;
}

/* ---- 4. No needless waking ---- */

char *report_repeats(const Trial *trial) {
        g_autoptr(GPtrArray) entries = has_been_down(trial) ? entries_about(trial) : NULL;

        return entries && entries->len > 1 ? g_strdup_printf("the report names it %u times", entries->len)
                                           : NULL;
}
