/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The recent probes that this node has made of one check, and whether they show it unstable.
 *
 * A drop is a failed probe that follows a good one. Abstentions are left out. So an outage is one drop,
 * however long it lasts, and a target that fails every third request has many:
 *
 *   an outage             . . x x x x x x x x . . . . .    8 failed, 1 drop
 *   one dead server       . . x . . x . . x . . x . . x    5 failed, 5 drops: unstable
 *
 * The two thresholds lie far apart, so that a target near one of them is not reported again and again.
 * docs/development/truth.md has what they give. Instants are CLOCK_BOOTTIME. */

#include "model/observation.h"

#define UNSTABLE_WINDOW 40 /* probes, those of rounds included */
#define UNSTABLE_DROPS 5   /* within that window */
#define STEADY_PROBES 120  /* good ones in a row */
/* With a long interval, the window would reach back for weeks. So older drops do not count, and this long a
 * time without a failed probe is steady too. */
#define UNSTABLE_MEMORY_USEC USEC_PER_DAY
/* The window of the default interval lasts 20 minutes. A check with a longer interval need not wait for its
 * whole window: this long a time without a failure, and this many good probes, also end its drops. */
#define QUIET_USEC (20 * USEC_PER_MINUTE)
#define QUIET_PROBES 10

typedef struct Recent Recent;

Recent *recent_new(usec_t now_usec);
Recent *recent_free(Recent *recent);
DEFINE_CLEANUP(Recent, recent_free);

/* What the caller knows about a failed probe. */
typedef enum FailureFlags {
        FAILURE_EXCUSED = 1 << 0, /* by a window or a dependency, so it is no drop */
        FAILURE_TIMEOUT = 1 << 1,
} FailureFlags;
/* Returns whether the probe is a drop. */
bool recent_add(Recent *recent, const Observation *observation, FailureFlags flags, usec_t now_usec);

bool recent_is_unstable(const Recent *recent, usec_t now_usec);
/* Whether it is not unstable, and the last QUIET_PROBES were good. Few drops alone prove nothing: the node
 * may have just started, or the target may be down or in a window. */
bool recent_is_calm(const Recent *recent, usec_t now_usec);
/* calm: the least time since the last failed probe. A node that has just started is not steady. */
bool recent_is_steady(const Recent *recent, usec_t calm, usec_t now_usec);
bool recent_would_drop(const Recent *recent); /* if the next probe failed */

/* Of the last UNSTABLE_WINDOW probes. */
typedef struct RecentCounts {
        unsigned probes, failed, drops;
        unsigned timeouts; /* among the drops */
} RecentCounts;
RecentCounts recent_count(const Recent *recent);
const char *recent_reason(const Recent *recent); /* the most frequent one in the window; NULL: none failed */

/* Of RecentProbe, oldest first and with the abstentions: an object_list_new(). recent may be NULL. */
GPtrArray *recent_list(const Recent *recent);
