/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* When a service was degraded: its check was up, and was unstable or had a second check that was down. */

#include "history/check-past.h"

/* Of Interval, in order and without overlaps. The caller frees the array.
 * segments, marks: of the service's check. degrader: the segments of the second check, or NULL. */
GArray *degraded_stretches(const GArray *segments, const GPtrArray *marks, const GArray *degrader);
