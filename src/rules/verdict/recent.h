/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The recent probes that this node has made of one check, and whether they show it unstable.
 *
 * A drop is a run of failed probes between two good ones. Abstentions are left out. A run that has taken the
 * check down is an outage instead, and counts for nothing here:
 *
 *   an outage             . . x x x x x x x x . . . . .    8 failed, no drop
 *   one dead server       . x . . x . . x . . x . . x .    5 failed, 5 drops: unstable
 *
 * The gap is the mean number of good probes between two drops: 2 in this example, and 10 if a tenth of the
 * requests fails at random. Ten gaps without a failure are no luck, so then the probes are steady again.
 * docs/development/truth.md has what these numbers give. Instants are CLOCK_BOOTTIME. */

#include "model/observation.h"

#define UNSTABLE_WINDOW 40 /* probes, those of rounds included */
#define UNSTABLE_DROPS 5   /* within that window */
#define STEADY_GAPS 10
#define STEADY_PROBES_MIN 20
#define STEADY_PROBES 120 /* at most, and while the gap is not known */
/* With a long interval, the window would reach back for weeks. So older drops do not count, and this long a
 * time without a failed probe is steady too. */
#define UNSTABLE_MEMORY_USEC USEC_PER_DAY
/* Five drops take minutes, in which two rounds can fail by chance. So the first sign already counts: this
 * many drops that were too short for an outage, within so many probes. */
#define ERRATIC_BLIPS 2
#define ERRATIC_WINDOW 24

typedef struct Recent Recent;

/* calm: the probes are not steady before so much time has passed without a failure. */
Recent *recent_new(usec_t calm, usec_t now_usec);
Recent *recent_free(Recent *recent);
DEFINE_CLEANUP(Recent, recent_free);

/* What the caller knows about the check when a probe ends. */
typedef enum RecentFlags {
        RECENT_DOWN = 1 << 0,
        RECENT_EXCUSED = 1 << 1, /* a run that begins now is no drop, because of a window or a dependency */
} RecentFlags;
void recent_add(Recent *recent, const Observation *observation, RecentFlags flags, usec_t now_usec);
bool recent_would_drop(const Recent *recent); /* if the next probe failed */
bool recent_is_failing(const Recent *recent); /* its last probe with a result has failed; accepts NULL */

/* All that a vote can say. The reason is borrowed. A node that has just started is neither calm nor steady:
 * it has not seen enough. */
TrackRecord recent_track(const Recent *recent, usec_t now_usec);

/* Of the last UNSTABLE_WINDOW probes. */
typedef struct RecentCounts {
        unsigned probes, failed, drops;
} RecentCounts;
RecentCounts recent_count(const Recent *recent);
const char *recent_reason(const Recent *recent); /* the most frequent one in the window; NULL: none failed */

/* Of RecentProbe, oldest first and with the abstentions: an object_list_new(). recent may be NULL.
 * booted_at: the CLOCK_REALTIME at which CLOCK_BOOTTIME was 0. The time of a probe is in whole seconds since
 * then, and can be too early by a sixteenth of the pause before that probe. */
GPtrArray *recent_list(const Recent *recent, usec_t booted_at);
