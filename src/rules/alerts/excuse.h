/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* An excuse is time outside a check's own windows in which its outage still counts as planned:
 *
 * - During the window of a dependency, because the work on that dependency explains the outage. If the
 *   dependency has been up for 2 minutes, it no longer does.
 * - After either kind of window, until a later probe fails. The state "down" is from within the window, and
 *   the target may have been working since. If no node can probe, the excuse ends after 2 minutes.
 *
 * For example, web depends on db, db has a window from 02:00 to 02:30, and both go down at 02:05:
 *
 *   what happens next                                   the excuse of web ends
 *   db is up from 02:10, and web stays down             at 02:12
 *   both stay down, and a probe fails after 02:30       with that probe
 *   both stay down, and no node can probe web           at 02:32
 *
 * The account, the history and pages all ask here, so that they agree. Instants are Unix seconds. */

#include "cluster/value.h"
#include "model/availability.h"

#define EXCUSE_AFTER_USEC (2 * USEC_PER_MINUTE) /* after a window, if no node can probe */

typedef struct Excuse {
        const Period *period; /* NULL: there is none */
        Interval time;
        int64_t next_start; /* when the next excuse begins, which may replace this one; 0: none is near */
} Excuse;

/* For a check that is down: the excuse that applies at that instant, or else begins before the next
 * commit. */
Excuse excuse_find(const Value *value, const Check *check, int64_t at);
/* If this is false, excuse_find() finds nothing for any check, and the caller need not visit them. */
bool excuse_is_possible(const Value *value, int64_t at);
