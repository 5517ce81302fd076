/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Beyond its own windows, the time of a check that is down counts as planned:
 * - during the window of a dependency, unless that dependency is steadily up
 * - after any of these windows, until a later probe fails
 * The account, the history and pages all ask here. Instants are Unix seconds. */

#include "cluster/value.h"
#include "model/availability.h"

#define EXCUSE_AFTER_USEC (2 * USEC_PER_MINUTE) /* after a window, if no node can probe */

typedef struct Excuse {
        const Period *period; /* NULL: there is none */
        Interval time;
} Excuse;

/* For a check that is down: the excuse that applies at that instant, or else begins before the next
 * commit. */
Excuse excuse_find(const Value *value, const Check *check, int64_t at);
/* False if excuse_find() finds nothing for any check. */
bool excuse_is_possible(const Value *value, int64_t at);
