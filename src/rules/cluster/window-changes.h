/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The changes that the master makes as time passes: it adds the next periods of recurring windows, and
 * removes windows that are over. */

#include "base/calendar.h"
#include "cluster/change.h"

/* The result is borrowed until the next call. NULL: this node cannot read the schedule. */
typedef const Calendar *(*window_calendar_t)(void *userdata, const Maintenance *window);

/* Of Change, without ID and cause. The caller frees the array and owns the changes. now: CLOCK_REALTIME. */
GPtrArray *window_changes(const Value *value, usec_t now, window_calendar_t calendar_of, void *userdata);
