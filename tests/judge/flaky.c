/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "flaky.h"

#define ONE_SPELL MINUTES(5) /* failures that are so close to the warning have led to it */

/* PLAY_MAX: the page does not have that colour from then on. */
static int next_shown(const Trial *trial, Colour colour, int from) {
        for (int t = from; t < trial->end; t++)
                if (trial->outputs->colour[t] == colour)
                        return t;
        return PLAY_MAX;
}

/* When so many nodes have had a failure. PLAY_MAX: never. */
static int first_failure_of(const Trial *trial, int n_nodes) {
        unsigned nodes = 0;

        for (int t = 0; t < trial->end; t++) {
                nodes |= trial->outputs->failed_on[t];
                if (__builtin_popcount(nodes) >= n_nodes)
                        return t;
        }
        return PLAY_MAX;
}

/* ---- 2. One story ---- */

static bool is_near_failure(const Trial *trial, int t) {
        return nodes_failed(trial, t - PRECISION, t + PRECISION) != 0;
}

/* The time that the monitor waits is not the target's. */
char *period_too_long(const Trial *trial) {
        EACH (const UnstableTime, period, trial->outputs->periods)
                if (!is_near_failure(trial, period->from) || !is_near_failure(trial, period->to))
                        return g_strdup_printf("unstable from %d to %d, and no probe failed at both ends",
                                        period->from, period->to);
        return NULL;
}

/* History and page follow one mark, also if no UNSTABLE was sent because the check was down. */
char *period_not_shown(const Trial *trial) {
        EACH (const UnstableTime, period, trial->outputs->periods)
                if (trial->day->is_night && next_shown(trial, YELLOW, MAX(period->from, 0)) == PLAY_MAX &&
                                next_shown(trial, GREEN, period->to) != PLAY_MAX)
                        return g_strdup_printf("unstable from %d to %d, but never shown as degraded",
                                        period->from, period->to);
        return NULL;
}

static bool is_in_period(const Trial *trial, int t) {
        EACH (const UnstableTime, period, trial->outputs->periods)
                if (t >= period->from - PRECISION && t <= period->to + PRECISION)
                        return true;
        return false;
}

/* A second in which the page is degraded, and a majority has yet to fail before it is green. Failures that
 * lead to an outage may count as that alone. -1: the periods cover all such seconds. */
static int find_uncounted(const Trial *trial) {
        int red_at = 2 * PLAY_MAX;
        unsigned will_fail = 0;

        for (int t = trial->end - 1; t >= 0; t--) {
                const Colour colour = trial->outputs->colour[t];

                red_at = colour == RED ? t : red_at;
                if (colour == GREEN || is(trial, IS_BLIND | NODE_TROUBLE, t))
                        will_fail = 0;
                else if (is(trial, IS_FLAKY, t) && red_at - t > TO_SHOW + FOR_TIMEOUTS)
                        will_fail |= trial->outputs->failed_on[t];
                if (colour == YELLOW && is_majority(trial, will_fail) && !is_in_period(trial, t))
                        return t;
        }
        return -1;
}

/* Nor does a period begin only when the monitor is sure. */
char *period_too_short(const Trial *trial) {
        const int degraded_at = next_shown(trial, YELLOW, 0), uncounted = find_uncounted(trial);
        const int all_failed_at = first_failure_of(trial, trial->day->n_nodes);
        const bool is_one_spell = degraded_at <= first_failure_of(trial, 1) + ONE_SPELL &&
                                  degraded_at < next_shown(trial, RED, 0) && all_failed_at < degraded_at &&
                                  count(trial, NODE_TROUBLE, 0, degraded_at) == 0;

        if (is_one_spell && !is_in_period(trial, all_failed_at))
                return g_strdup_printf("degraded at %d, and the failures at %d do not count as unstable",
                                degraded_at, all_failed_at);
        return uncounted < 0 ? NULL
                             : g_strdup_printf("degraded at %d, which does not count as unstable",
                                               uncounted);
}

/* One STABLE can end several periods, if the trouble came back before it was sent. */
static bool is_length_of_periods(const Trial *trial, const Span *span) {
        EACH (const UnstableTime, first, trial->outputs->periods)
                EACH (const UnstableTime, last, trial->outputs->periods) {
                        const int excess = last->to - first->from - span->duration.down;

                        if (excess >= -ROUNDING && excess < span->unit + ROUNDING)
                                return true;
                }
        return false;
}

/* The report counts a second as down or as unstable, and not at all if it was not observed. */
char *period_differs(const Trial *trial) {
        const Outputs *outputs = trial->outputs;
        int total = 0, unsure = outputs->last.report;
        Span span;

        EACH (const Line, line, trial->lines)
                if (line->verb == STABLE && first_span(line, &span) && !is_length_of_periods(trial, &span))
                        return accuse(line, "and the history has no such period");
        EACH (const UnstableTime, period, outputs->periods) {
                const int shown_at = MIN(
                                next_shown(trial, YELLOW, period->to), next_shown(trial, RED, period->to));

                if (shown_at > period->to + CALM)
                        return g_strdup_printf(
                                        "unstable until %d, and the page does not show it", period->to);
                total += MIN(period->to, trial->end) - period->from;
                unsure += count(trial, IS_BLIND, period->from, period->to) +
                          count_stretches(trial, NODE_TROUBLE, period->from, period->to) * PRECISION;
        }
        if (outputs->report_unstable > total + ROUNDING ||
                        outputs->report_unstable < total - unsure - ROUNDING)
                return g_strdup_printf("unstable for %d s in the history, and %d s in the report", total,
                                outputs->report_unstable);
        return NULL;
}

/* ---- 3. No silence ---- */

/* The failed rounds that lead to the next outage are no time up, although the status still says so. A
 * RECOVERED that becomes due during that minute would be false. */
static int longest_time_up(const Trial *trial, int from, int to) {
        int longest = 0, down_at = from;

        for (int t = from; t <= to; t++) {
                if (trial->outputs->status_down[t] || is(trial, SEEMS_DOWN, t))
                        down_at = t;
                longest = MAX(longest, t - down_at);
        }
        return longest;
}

/* When the first level must know of an outage that begins in that second. 0: none begins that lasts so
 * long. */
static int news_is_due(const Trial *trial, int t) {
        const int due = t + TO_DOWN_IF_FLAKY + time_for_timeouts(trial, t);

        if (is(trial, IS_VISIBLE, t - 1) || !is(trial, IS_VISIBLE, t))
                return 0;
        return count(trial, IS_VISIBLE, t, due) > due - t ? due : 0;
}

/* NULL: the first level's last word is no DOWN. */
static const Line *last_down(const Trial *trial, int until) {
        const Line *last = NULL;

        EACH (const Line, line, trial->lines)
                if (line->level == 0 && line->at <= until)
                        last = line;
        return last && last->verb == DOWN ? last : NULL;
}

char *outage_hidden(const Trial *trial) {
        for (int t = 1; day_is_ever_flaky(trial->day, trial->what) && t < trial->end; t++) {
                const int due = news_is_due(trial, t);

                if (due > 0 && !last_down(trial, due))
                        return g_strdup_printf(
                                        "no answer since %d, and DOWN is not the last word at %d", t, due);
        }
        return NULL;
}

int time_up_since_down(const Trial *trial) {
        int longest = 0;

        for (int t = 1; day_is_ever_flaky(trial->day, trial->what) && t < trial->end; t++) {
                const int due = news_is_due(trial, t);
                const Line *down = due > 0 ? last_down(trial, due) : NULL;

                if (down)
                        longest = MAX(longest, longest_time_up(trial, down->at, t));
        }
        return longest;
}

/* outage_unnamed() accepts any DOWN that has had no end. But a person cannot take a DOWN for news of an
 * outage that begins after the check has long been up. RECOVERED is due after CALM, and an outage may still
 * cancel it while it is gathered. */
char *down_is_old(const Trial *trial) {
        const int up = time_up_since_down(trial);

        if (up > CALM + TO_NOTIFY)
                return g_strdup_printf(
                                "it has stopped answering, and the last DOWN came before %d s up", up);
        return NULL;
}

/* Earlier failures may delay the news of two minutes without an answer, but must not swallow it. */
char *hang_vanishes(const Trial *trial) {
        int lasted = 0;

        for (int t = 0; day_is_ever_flaky(trial->day, trial->what) && t < trial->end; t++) {
                lasted = is(trial, IS_VISIBLE, t) ? lasted + 1 : 0;
                if (lasted != TO_SHOW)
                        continue;
                if (!is_named(trial, trial->what, DOWN, ANY_LEVEL, t, t + TO_DOWN_IF_FLAKY - TO_SHOW))
                        return g_strdup_printf("no answer for %d s at %d, and no DOWN follows", lasted, t);
                if (trial->outputs->counts_as[t] != RED)
                        return g_strdup_printf(
                                        "no answer for %d s at %d, which does not count as down", lasted, t);
        }
        return NULL;
}

/* ---- 4. No needless waking ---- */

/* An outage that is as long as these failures would not have woken that level. */
char *loud_warning(const Trial *trial) {
        EACH (const Line, line, trial->lines) {
                const int delay = day_delay(trial->day, trial->what, line->level);
                /* A probe that times out ends that much later. */
                const int from = first_failure_of(trial, 1) + delay -
                                 (trial->day->times_out ? PRECISION : ROUNDING);

                if (line->verb != UNSTABLE)
                        continue;
                if (line->level > 0)
                        return accuse(line, "which is for the first level");
                if (nodes_failed(trial, from, line->at) == 0)
                        return accuse(line, "and the failures have not lasted for its delay");
        }
        return NULL;
}

char *frequent_warnings(const Trial *trial) {
        EACH (const Line, line, trial->lines)
                EACH (const Line, earlier, trial->all_lines)
                        if ((line->verb == UNSTABLE || line->verb == STABLE) &&
                                        earlier->verb == line->verb && earlier->level == line->level &&
                                        earlier->mail < line->mail &&
                                        line->at < earlier->at + CALM - ROUNDING)
                                return accuse(line, "within ten minutes of the last one");
        return NULL;
}

int count_page_changes(const Trial *trial) {
        return count_turns_to(trial, GREEN) + count_turns_to(trial, YELLOW) + count_turns_to(trial, RED);
}

char *page_flickers(const Trial *trial) {
        const int n = count_page_changes(trial);

        if (day_is_ever_flaky(trial->day, trial->what) && n > FEW_CHANGES * count_causes(trial))
                return g_strdup_printf("the page changes %d times for %d causes", n, count_causes(trial));
        return NULL;
}

/* ---- 5. Back to normal ---- */

/* A node that restarts begins to count again, so it is the end of the day that matters. */
static int steady_by(const Trial *trial) {
        const bool is_sure = trial->day->percent >= MANY_PERCENT &&
                             count(trial, NODE_TROUBLE, 0, trial->end) == 0;

        return trial->day->end + (is_sure ? TO_STEADY_IF_MANY : TO_STEADY);
}

char *still_degraded(const Trial *trial) {
        const int t = next_shown(trial, YELLOW, steady_by(trial));

        return t == PLAY_MAX ? NULL : g_strdup_printf("degraded at %d, long after the last failure", t);
}

/* It may have to wait for ten minutes after that of another check. */
char *stable_missing(const Trial *trial) {
        EACH (const Line, line, trial->lines) {
                const int at = line->promises_stable ? line_stable_at(trial->lines, line) : 0;

                if (at > steady_by(trial) + CALM)
                        return accuse(line, at < PLAY_MAX ? "and STABLE late" : "and no STABLE");
        }
        return NULL;
}
