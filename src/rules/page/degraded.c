/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "page/degraded.h"

#include <assert.h>

#include "model/page-data.h"

static bool is_down(const GArray *segments, unsigned i) {
        return i < segments->len && g_array_index(segments, Segment, i).kind == TIME_DOWN;
}

/* An outage fails both checks, but they are probed in turn. If the second one sees it 12 seconds earlier or
 * longer, the service was not slow. time: a part of segment i. */
static bool is_edge_of_outage(const GArray *segments, unsigned i, Interval time) {
        const Segment *own = &g_array_index(segments, Segment, i);
        const bool follows = time.start == own->start && i > 0 && is_down(segments, i - 1);
        const bool precedes = time.end == own->end && is_down(segments, i + 1);

        return (follows || precedes) && time.end - time.start <= PAGE_TOGETHER_SEC;
}

static void add_up_while_down(GArray *stretches, const GArray *segments, const GArray *degrader) {
        for (unsigned i = 0, j = 0; i < segments->len && j < degrader->len;) {
                const Segment *own = &g_array_index(segments, Segment, i);
                const Segment *other = &g_array_index(degrader, Segment, j);
                const Interval both = { MAX(own->start, other->start), MIN(own->end, other->end) };
                const bool is_slow =
                                own->kind == TIME_UP && other->kind == TIME_DOWN && both.start < both.end;

                if (is_slow && !is_edge_of_outage(segments, i, both))
                        g_array_append_val(stretches, both);
                if (own->end < other->end)
                        i++;
                else
                        j++;
        }
}

static int compare_starts(const void *p, const void *q) {
        const Interval *a = p, *b = q;

        return (a->start > b->start) - (a->start < b->start);
}

/* A second that is both unstable and slow counts once. */
static void merge_overlaps(GArray *stretches) {
        Interval *last = NULL;
        unsigned n = 0;

        g_array_sort(stretches, compare_starts);
        for (unsigned i = 0; i < stretches->len; i++) {
                const Interval time = g_array_index(stretches, Interval, i);

                if (last && time.start <= last->end) {
                        last->end = MAX(last->end, time.end);
                        continue;
                }
                last = &g_array_index(stretches, Interval, n);
                *last = time;
                n++;
        }
        g_array_set_size(stretches, n);
}

GArray *degraded_stretches(const GArray *segments, const GPtrArray *marks, const GArray *degrader) {
        GArray *stretches;

        assert(segments);

        stretches = past_marks_stretches(marks, segments);
        if (degrader) {
                add_up_while_down(stretches, segments, degrader);
                merge_overlaps(stretches);
        }
        return stretches;
}
