/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The response times that are not in history.db yet. The loop adds to them, and the history's thread reads
 * and takes them. The lock between the two is held for one look-up, and never during I/O. */

#include "api/history.h"

#define UNSAVED_HOURS_MAX 3 /* while they cannot be saved, further hours are lost */

typedef struct UnsavedTimes UnsavedTimes;

typedef struct UnsavedTime {
        ResponseTime time; /* of an hour */
        char check_id[];
} UnsavedTime;

UnsavedTimes *unsaved_times_new(void);
UnsavedTimes *unsaved_times_free(UnsavedTimes *unsaved);

/* at: CLOCK_REALTIME */
void unsaved_times_add(UnsavedTimes *unsaved, const char *check_id, usec_t at, usec_t duration);
/* Copies the hours of one check, in any order, and returns their number. */
size_t unsaved_times_get(UnsavedTimes *unsaved, const char *check_id, ResponseTime ret[UNSAVED_HOURS_MAX]);
/* Whether there is an hour besides the one of `spared`, a CLOCK_REALTIME. USEC_INFINITY spares none. */
bool unsaved_times_has_hour(UnsavedTimes *unsaved, usec_t spared);
/* Removes the first such hour, or returns NULL. The values are of UnsavedTime. The caller unrefs the
 * table. */
GHashTable *unsaved_times_take_hour(UnsavedTimes *unsaved, usec_t spared, usec_t *ret_start);
/* Adds the times of such a table again, because they could not be saved. They are copied. */
void unsaved_times_return_hour(UnsavedTimes *unsaved, usec_t start, GHashTable *times);
