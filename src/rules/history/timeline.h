/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The past of one check, and the class of each of its seconds. Instants are Unix seconds, and an interval
 * excludes its end.
 *
 * A second has the first class that fits: absent, disabled, maintenance, blind, down, up. The state
 * "unknown" is blind, and so is the time before the first state, unless the first result is awaited. The
 * state "down" is blind if the outage was withdrawn. */

#include <glib.h>

#include "base/cleanup.h"
#include "model/availability.h"
#include "model/check.h"

typedef struct Timeline Timeline;

/* Seconds of one class. */
typedef struct Segment {
        int64_t start;
        int64_t end;
        TimeClass kind;
        bool is_withdrawn; /* it is TIME_BLIND, and would otherwise be TIME_DOWN */
        unsigned incident; /* of TIME_DOWN, and of withdrawn time */
} Segment;

/* The check exists from `created`, and its history is recorded until `until`. */
Timeline *timeline_new(int64_t created, int64_t until);
Timeline *timeline_free(Timeline *timeline);
DEFINE_CLEANUP(Timeline, timeline_free);

/* Instants must not decrease. Of the states of one second, the last one counts. The caller numbers the
 * incidents from 0. */
void timeline_set_state(Timeline *timeline, int64_t at, CheckState state, unsigned incident);
/* Any class but up and down. Intervals may overlap, be empty and come in any order. */
void timeline_cover(Timeline *timeline, TimeClass kind, int64_t start, int64_t end);
/* In this time, the state "unknown" is absent instead of blind. */
void timeline_await(Timeline *timeline, int64_t start, int64_t end);
/* In this time, the class "down" is blind instead. */
void timeline_withdraw(Timeline *timeline, int64_t start, int64_t end);

/* Of Segment: the range without holes, in order. Neighbours differ. The caller frees the array. */
GArray *timeline_segments(const Timeline *timeline, int64_t from, int64_t to);
