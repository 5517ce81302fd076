/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "history/past-marks.h"

#include "base/list.h"
#include "history/timeline.h"

static void past_mark_free(void *p) {
        PastMark *mark = p;

        g_array_unref(mark->counted);
        g_free(mark);
}

GPtrArray *past_marks_new(void) {
        return g_ptr_array_new_with_free_func(past_mark_free);
}

/* ---- reading ---- */

static usec_t key_of(const HistoryEvent *check) {
        return check && !check->disabled ? check->unstable_since : 0;
}

static bool counts(const HistoryEvent *check) {
        return key_of(check) > 0 && !check->uplink;
}

static PastMark *last_of(const GPtrArray *marks) {
        return marks->len > 0 ? marks->pdata[marks->len - 1] : NULL;
}

/* An older master omits the mark from its events, and the next newer one repeats it. The period then
 * continues, but the time in between does not count.
 *
 * If the entry with the start has expired or is missing, the key is the best date. Otherwise the entry's
 * date is better, because the two clocks differ after a step back. */
static void begin_mark(GPtrArray *marks, const MarkStep *step) {
        const usec_t key = key_of(step->now);
        PastMark *last = last_of(marks), *mark;
        int64_t start = step->at;

        if (last && last->key == key) {
                last->time.end = TIME_OPEN;
                last->unobserved = false;
                return;
        }
        if (step->is_snapshot || step->follows_hole)
                start = CLAMP((int64_t) (key / USEC_PER_SEC), last ? last->time.end : INT64_MIN, step->at);

        mark = g_new(PastMark, 1);
        *mark = (PastMark){
                .key = key,
                .time = { start, TIME_OPEN },
                .counted = g_array_new(/* zero_terminated= */ FALSE, /* clear_= */ FALSE, sizeof(Interval)),
        };
        g_ptr_array_add(marks, mark);
}

static void end_mark(PastMark *mark, const MarkStep *step) {
        mark->time.end = step->at;
        mark->unobserved = step->is_snapshot || !step->now || step->now->disabled;
}

void past_marks_follow(GPtrArray *marks, const MarkStep *step) {
        const bool is_same = key_of(step->before) == key_of(step->now);

        if (is_same && counts(step->before) == counts(step->now))
                return;

        if (counts(step->before)) {
                GArray *counted = last_of(marks)->counted;

                g_array_index(counted, Interval, counted->len - 1).end = step->at;
        }
        if (!is_same && key_of(step->before) > 0)
                end_mark(last_of(marks), step);
        if (!is_same && key_of(step->now) > 0)
                begin_mark(marks, step);
        if (counts(step->now))
                g_array_append_vals(last_of(marks)->counted, &(Interval){ step->at, TIME_OPEN }, 1);
}

/* ---- figures ---- */

static uint64_t seconds_up(const Interval *time, const GArray *segments, unsigned *next) {
        uint64_t seconds = 0;

        while (*next < segments->len && g_array_index(segments, Segment, *next).end <= time->start)
                (*next)++;
        for (unsigned i = *next; i < segments->len; i++) {
                const Segment *segment = &g_array_index(segments, Segment, i);

                if (segment->start >= time->end)
                        break;
                if (segment->kind == TIME_UP)
                        seconds += (uint64_t) (MIN(segment->end, time->end) -
                                               MAX(segment->start, time->start));
        }
        return seconds;
}

uint64_t past_mark_seconds(const PastMark *mark, const GArray *segments, unsigned *next) {
        uint64_t seconds = 0;

        for (unsigned i = 0; i < mark->counted->len; i++)
                seconds += seconds_up(&g_array_index(mark->counted, Interval, i), segments, next);
        return seconds;
}

uint64_t past_marks_seconds(const GPtrArray *marks, const GArray *segments) {
        uint64_t seconds = 0;
        unsigned next = 0;

        FOREACH (const PastMark, mark, marks)
                seconds += past_mark_seconds(mark, segments, &next);
        return seconds;
}
