/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "history/watch.h"

#include "base/limits.h"

static usec_t start_of(const Watch *watch) {
        return MIN(watch->until, RFC3339_LAST_USEC / USEC_PER_SEC) * USEC_PER_SEC;
}

void watch_follow(Watch *watch, uint64_t until) {
        if (watch->until == until)
                return;

        *watch = (Watch){ .until = until };
        watch->seen = start_of(watch);
}

void watch_learn(Watch *watch, const HistoryStanding *standing) {
        usec_t latest = start_of(watch) + WATCH_COMMIT_USEC + HISTORY_BLIND_MIN_USEC;

        if (standing->until == watch->until && watch->gap_to == 0)
                watch->seen = MAX(watch->seen, MIN(standing->watched, latest));
}

bool watch_work(Watch *watch, usec_t clock, usec_t idle) {
        bool is_gap = clock >= usec_add(watch->seen, idle + HISTORY_BLIND_MIN_USEC);

        if (is_gap && watch->gap_to == 0)
                watch->gap_from = watch->seen + idle;
        if (is_gap)
                watch->gap_to = clock;
        watch->seen = MAX(watch->seen, clock);
        return is_gap;
}

void watch_add_gap(Watch *watch, usec_t length) {
        if (watch->gap_to == 0)
                watch->gap_from = watch->seen;
        watch->gap_to = watch->seen = usec_add(watch->seen, length);
}

usec_t watch_watched(const Watch *watch) {
        return MIN(watch->gap_to > 0 ? watch->gap_from : watch->seen, watch->unsure_from ?: USEC_INFINITY);
}
