/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Turns the steps of a story into what is true in each second. */

#include "judge.h"

#define BOOT 20 /* until a server's first look */

static char *finding_text(const char *pattern, int repetition) {
        g_autofree char *number = g_strdup_printf("%d", 123 + repetition);
        g_autofree char *id = g_compute_checksum_for_string(G_CHECKSUM_MD5, number, -1);
        const char name[] = { (char) ('g' + repetition / 20 % 20), (char) ('g' + repetition % 20), '\0' };
        GString *text = g_string_new(pattern);

        (void) g_string_replace(text, "#", number, /* limit= */ 0);
        (void) g_string_replace(text, "$", id, /* limit= */ 0);
        (void) g_string_replace(text, "*", name, /* limit= */ 0);
        return g_string_free(text, /* free_segment= */ FALSE);
}

static void add_finding(Day *day, const char *finding, int from, int to) {
        day->server[from] |= FINDING_BEGINS;
        for (int t = from; t < to;) {
                const char *older = day->findings[t];
                g_autofree char *joined = g_strjoin("; ", finding, older, NULL);

                for (const char *list = g_intern_string(joined); t < to && day->findings[t] == older; t++) {
                        day->findings[t] = list;
                        day->server[t] |= FINDINGS;
                }
        }
}

int step_end(const StoryStep *step, int repetition) {
        return step->to + (step->piles_up ? 0 : repetition * step->every);
}

static void add_repetition(Day *day, const StoryStep *step, int repetition, int start) {
        const int from = start + step->from + repetition * step->every;
        const int to = start + step_end(step, repetition);
        g_autofree char *finding = step->finding ? finding_text(step->finding, repetition) : NULL;

        g_assert(to + AFTERMATH < PLAY_MAX);

        for (int t = from; t < to; t++) {
                day->facts[t] |= step->facts;
                day->server[t] |= step->server;
        }
        if (finding)
                add_finding(day, finding, from, to);
        day->end = MAX(day->end, to);
}

void day_add_steps(Day *day, const StoryStep *steps, size_t n, int start) {
        for (const StoryStep *step = steps; step < steps + n; step++)
                for (int repetition = 0; repetition < MAX(step->times, 1); repetition++)
                        add_repetition(day, step, repetition, start);
}

void day_add_serious(Day *day, SeriousEvent event, int start) {
        day_add_steps(day, &event.step, 1, start);
        event.step.from += start;
        event.step.to += start;
        day->serious = event;
}

/* As quptime-beat(1) describes it: the server looks every minute. It reports after a boot, if its findings
 * have changed, and every ten minutes. If no node takes the report, the next look repeats it. The day lasts
 * until the nodes know that all is well. */
void day_follow_server(Day *day) {
        int looks_at = SERVER_LOOK, reported_at = 0;
        const char *reported = NULL;
        bool owes_report = false, has_died = false;

        for (int t = 1; t < PLAY_MAX; t++) {
                const char *findings = day->findings[t];

                if (day->server[t] & SERVER_IS_DEAD) {
                        looks_at = t + BOOT;
                        owes_report = has_died = true;
                }
                if (t == looks_at) {
                        looks_at += SERVER_LOOK;
                        owes_report |= findings != reported || t >= reported_at + SERVER_EVERY;
                        if (owes_report && day_node_is_online(day, day_cron_node(day), t))
                                day->server[t] |= SERVER_REPORTS;
                }
                if (day->server[t] & SERVER_REPORTS) {
                        reported = findings;
                        reported_at = t;
                        owes_report = has_died = false;
                }
                day->server[t] |= reported ? HAS_REPORTED_FINDINGS : 0;
                day->server[t] |= t > reported_at + SERVER_EVERY ? REPORT_IS_MISSING : 0;
                if (t > reported_at + SERVER_EVERY + SERVER_GRACE && has_died)
                        day->server[t] |= SERVER_IS_SILENT;
                if (reported || owes_report)
                        day->end = MAX(day->end, t + 1);
        }
}
