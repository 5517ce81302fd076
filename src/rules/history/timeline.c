/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "history/timeline.h"

#include <assert.h>

/* as Edge.kind */
#define AWAITED _TIME_CLASS_MAX
#define WITHDRAWN (AWAITED + 1)

/* An instant at which the class can change. */
typedef struct Edge {
        int64_t at;
        TimeClass kind;
        int step; /* an interval of the class begins (1) or ends (-1) */
} Edge;

typedef struct StateChange {
        int64_t at;
        CheckState state;
        unsigned incident;
} StateChange;

struct Timeline {
        GArray *edges;   /* of Edge, in any order */
        GArray *changes; /* of StateChange, in order */
};

Timeline *timeline_new(int64_t created, int64_t until) {
        Timeline *timeline = g_new0(Timeline, 1);

        timeline->edges = g_array_new(FALSE, FALSE, sizeof(Edge));
        timeline->changes = g_array_new(FALSE, FALSE, sizeof(StateChange));
        timeline_cover(timeline, TIME_ABSENT, INT64_MIN, created);
        timeline_cover(timeline, TIME_ABSENT, until, TIME_OPEN);
        return timeline;
}

Timeline *timeline_free(Timeline *timeline) {
        if (!timeline)
                return NULL;

        g_array_unref(timeline->edges);
        g_array_unref(timeline->changes);
        g_free(timeline);
        return NULL;
}

void timeline_set_state(Timeline *timeline, int64_t at, CheckState state, unsigned incident) {
        const StateChange change = { .at = at, .state = state, .incident = incident };

        g_array_append_val(timeline->changes, change);
}

void timeline_cover(Timeline *timeline, TimeClass kind, int64_t start, int64_t end) {
        const Edge edges[] = { { start, kind, 1 }, { end, kind, -1 } };

        assert(kind != TIME_UP && kind != TIME_DOWN);

        if (start < end)
                g_array_append_vals(timeline->edges, edges, G_N_ELEMENTS(edges));
}

void timeline_await(Timeline *timeline, int64_t start, int64_t end) {
        timeline_cover(timeline, AWAITED, start, end);
}

void timeline_withdraw(Timeline *timeline, int64_t start, int64_t end) {
        timeline_cover(timeline, WITHDRAWN, start, end);
}

static int compare_edges(const void *a, const void *b) {
        const Edge *x = a, *y = b;

        return (x->at > y->at) - (x->at < y->at);
}

/* covering: for each class, how many of its intervals contain the second */
static TimeClass classify(const int *covering, CheckState state) {
        static const TimeClass precedence[] = { TIME_ABSENT, TIME_DISABLED, TIME_MAINTENANCE, TIME_BLIND };

        for (size_t i = 0; i < G_N_ELEMENTS(precedence); i++)
                if (covering[precedence[i]] > 0)
                        return precedence[i];
        if (state == CHECK_UNKNOWN && covering[AWAITED] > 0)
                return TIME_ABSENT;
        return state == CHECK_UP ? TIME_UP : state == CHECK_DOWN ? TIME_DOWN : TIME_BLIND;
}

static void append_segment(GArray *segments, const Segment *segment) {
        Segment *last = segments->len > 0 ? &g_array_index(segments, Segment, segments->len - 1) : NULL;

        if (last && last->kind == segment->kind && last->is_withdrawn == segment->is_withdrawn &&
                        last->incident == segment->incident)
                last->end = segment->end;
        else
                g_array_append_vals(segments, segment, 1);
}

GArray *timeline_segments(const Timeline *timeline, int64_t from, int64_t to) {
        GArray *segments = g_array_new(FALSE, FALSE, sizeof(Segment));
        g_autoptr(GArray) edges = g_array_copy(timeline->edges);
        const GArray *changes = timeline->changes;
        StateChange current = { .state = CHECK_UNKNOWN };
        int covering[WITHDRAWN + 1] = {};
        unsigned e = 0, c = 0;

        g_array_sort(edges, compare_edges);
        while (from < to) {
                Segment segment = { .start = from, .end = to };

                for (; e < edges->len && g_array_index(edges, Edge, e).at <= from; e++)
                        covering[g_array_index(edges, Edge, e).kind] += g_array_index(edges, Edge, e).step;
                for (; c < changes->len && g_array_index(changes, StateChange, c).at <= from; c++)
                        current = g_array_index(changes, StateChange, c);

                if (e < edges->len)
                        segment.end = MIN(segment.end, g_array_index(edges, Edge, e).at);
                if (c < changes->len)
                        segment.end = MIN(segment.end, g_array_index(changes, StateChange, c).at);
                segment.kind = classify(covering, current.state);
                segment.incident = segment.kind == TIME_DOWN ? current.incident : 0;
                segment.is_withdrawn = segment.kind == TIME_DOWN && covering[WITHDRAWN] > 0;
                if (segment.is_withdrawn)
                        segment.kind = TIME_BLIND;
                append_segment(segments, &segment);
                from = segment.end;
        }
        return segments;
}
