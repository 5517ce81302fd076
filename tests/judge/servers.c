/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "servers.h"

#include <string.h>

static bool holds(const Trial *trial, unsigned facts, int t) {
        return trial->what == SERVER && t >= 0 && t < trial->end && (trial->day->server[t] & facts);
}

static bool begins(const Trial *trial, unsigned facts, int t) {
        return holds(trial, facts, t) && !holds(trial, facts, t - 1);
}

static int end_of(const Trial *trial, unsigned facts, int t) {
        while (holds(trial, facts, t))
                t++;
        return t;
}

static int count_as(const Trial *trial, Colour colour, int from, int to) {
        int n = 0;

        for (int t = from; t < to; t++)
                n += trial->outputs->counts_as[t] == colour;
        return n;
}

/* The first news of an outage from then on. NULL: that level gets none. */
static const Line *next_down(const Trial *trial, int level, int from) {
        EACH (const Line, line, trial->lines)
                if (says_down(line) && line->level == level && line->at >= from)
                        return line;
        return NULL;
}

/* ---- 2. One story ---- */

/* Waiting for a report is no sign of health, whether or not the deadline passes. */
char *gap_counts_as_up(const Trial *trial) {
        for (int due = 0; due < trial->end; due++) {
                const int end = begins(trial, REPORT_IS_MISSING, due) ? end_of(trial, REPORT_IS_MISSING, due)
                                                                      : due;
                const int up = count_as(trial, GREEN, due, end);

                if (up > LATE_REPORT + ROUNDING)
                        return g_strdup_printf(
                                        "a report was missing from %d to %d, and %d s of that count as up",
                                        due, end, up);
        }
        return NULL;
}

/* That holds already during the wait. */
char *late_counts_as_up(const Trial *trial) {
        int missing_for = 0;

        for (int t = 0; t < trial->end; t++) {
                missing_for = holds(trial, REPORT_IS_MISSING, t) ? missing_for + 1 : 0;
                if (t % MOMENT_EVERY == 0 && missing_for > LATE_REPORT + ROUNDING &&
                                trial->outputs->moments[t / MOMENT_EVERY].up_for > 0)
                        return g_strdup_printf("at %d, its report is %d s late, and it gains time up", t,
                                        missing_for);
        }
        return NULL;
}

/* The outage begins when the report was due. The server may have died before, so its length is a bound,
 * unless findings had begun it. */
char *silence_too_short(const Trial *trial) {
        for (int deadline = 0; deadline < trial->end; deadline++) {
                const int due = deadline - SERVER_GRACE;

                if (!begins(trial, SERVER_IS_SILENT, deadline) ||
                                !is(trial, IS_VISIBLE, deadline + PRECISION))
                        continue;
                if (count_as(trial, RED, due, deadline) < SERVER_GRACE - PRECISION)
                        return g_strdup_printf(
                                        "a report was due at %d, and the outage does not count from then",
                                        due);
                if (!holds(trial, HAS_REPORTED_FINDINGS, due) && !trial->outputs->last.history.is_bound)
                        return g_strdup("the time of its death is not known, and the duration is not called "
                                        "a bound");
        }
        return NULL;
}

char *cause_forgotten(const Trial *trial) {
        static const char *const findings[] = { DISK_FINDING, UNIT_FINDING };
        const char *causes = trial->outputs->causes;

        EACH (const Line, line, trial->lines) {
                if (trial->what != SERVER || !says_down(line))
                        continue;
                for (size_t i = 0; i < G_N_ELEMENTS(findings); i++)
                        if (strstr(line->text, findings[i]) && !strstr(causes, findings[i]))
                                return accuse(line, "and the history lacks that finding");
                if (holds(trial, SERVER_IS_SILENT, line->at) &&
                                holds(trial, SERVER_IS_SILENT, line->at - PRECISION) &&
                                !strstr(causes, WORD_FOR_SILENCE))
                        return accuse(line, "and the history lacks the silence");
        }
        return NULL;
}

/* ---- 3. No silence ---- */

static bool is_acknowledged_between(const Trial *trial, int from, int to) {
        return memchr(&trial->outputs->acknowledged[from], true, to - from);
}

/* A DOWN about a finding does not say that the server has died since, and nobody has acknowledged that. */
char *silence_unnamed(const Trial *trial) {
        for (int deadline = 0; deadline < trial->end; deadline++)
                for (int level = 0; begins(trial, SERVER_IS_SILENT, deadline) && level < N_LEVELS; level++) {
                        const int by = deadline + level_delays[level] + TO_NOTIFY;
                        const Line *news = next_down(trial, level, deadline);

                        if (count(trial, IS_VISIBLE, deadline, by) <= by - deadline ||
                                        !holds(trial, SERVER_IS_SILENT, by))
                                continue;
                        if (level > 0 && is_acknowledged_between(trial, deadline, by))
                                continue;
                        if (!news || news->at > by || !strstr(news->text, WORD_FOR_SILENCE))
                                return g_strdup_printf("silent since %d, and level %d does not know at %d",
                                                deadline, level + 1, by);
                }
        return NULL;
}

/* ---- 4. No needless waking ---- */

/* In the stories, each finding has had its own DOWN long before the deadline, or an acknowledgement. */
char *silence_before_delay(const Trial *trial) {
        for (int deadline = 0; deadline < trial->end; deadline++)
                for (int level = 0; begins(trial, SERVER_IS_SILENT, deadline) && level < N_LEVELS; level++) {
                        const Line *news = next_down(trial, level, deadline);

                        if (news && holds(trial, SERVER_IS_SILENT, news->at) &&
                                        news->at < deadline + level_delays[level] - ROUNDING)
                                return accuse(news, "before its delay has passed since the deadline");
                }
        return NULL;
}

/* One bad look stays the last word for a minute, however soon its cause has passed. */
char *passing_finding_told(const Trial *trial) {
        EACH (const Line, line, trial->lines) {
                int lasted = 0;

                if (trial->what != SERVER || line->verb != DOWN)
                        continue;
                for (int t = line->at - CALM; t <= line->at; t++)
                        lasted += holds(trial, FINDINGS | REPORT_IS_MISSING, t);
                if (lasted < level_delays[0])
                        return accuse(line, "and the finding has not lasted for its delay");
        }
        return NULL;
}
