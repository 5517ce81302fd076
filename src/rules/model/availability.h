/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* How the seconds of a check were spent, and the two percentages that follow (docs/history.md). Percentages
 * are rounded down in integers, so "100.000" means that not one second is missing. */

#include <stdint.h>

#include "base/strtab.h"

typedef enum TimeClass {
        TIME_UP,
        TIME_DOWN,
        TIME_MAINTENANCE,
        TIME_BLIND, /* the cluster could not have recorded an outage */
        TIME_DISABLED,
        TIME_ABSENT, /* the check did not exist, or the time is not recorded yet */
        _TIME_CLASS_MAX
} TimeClass;
DECLARE_STRTAB(time_class, TimeClass);

#define TIME_OPEN INT64_MAX /* the end of an interval that has not ended */

typedef struct Interval {
        int64_t start;
        int64_t end; /* or TIME_OPEN */
} Interval;

typedef struct Seconds {
        uint64_t of[_TIME_CLASS_MAX];
        uint64_t unstable; /* a part of the seconds up: history/past-marks.h */
} Seconds;

void seconds_add(Seconds *total, const Seconds *more);

/* "99.999", or NULL if the divisor is 0. The caller frees the text. */
char *seconds_availability(const Seconds *seconds); /* up / (up + down) */
char *seconds_coverage(const Seconds *seconds);     /* (up + down) / (up + down + blind) */
