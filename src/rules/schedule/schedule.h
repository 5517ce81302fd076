/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* When this node probes each check.
 *
 * The node of rank k among N voters probes a check at (p + k/N) of its interval. The phase p depends only on
 * the check's ID. This spreads the checks over the interval, and one node probes every interval/N.
 *
 * The phase is anchored to the wall clock, the only clock that nodes share. After that the schedule runs on
 * CLOCK_BOOTTIME, so setting the wall clock neither bunches nor skips probes. Clock skew only shifts the
 * nodes against each other. Each node still probes once per interval.
 *
 * Due times are rounded to ticks of 100 ms, because waking up costs more than probing. A late probe is
 * dropped, to avoid a burst. Two in a row are never dropped, or an overloaded host would not probe at
 * all. After a pause of the host, the dropped probes follow one another as after a start. */

#include "cluster/value.h"

#define SCHEDULE_TICK_USEC (100 * USEC_PER_MSEC)
/* between the first probes of checks that are added together */
#define SCHEDULE_START_SPREAD_USEC (10 * USEC_PER_MSEC)
#define SCHEDULE_STEP_USEC (1 * USEC_PER_SEC) /* a larger step of the wall clock moves the schedule */
#define SCHEDULE_RETRY_USEC (3 * USEC_PER_SEC)
#define SCHEDULE_RETRY_INTERVAL_USEC                                                                        \
        (5 * USEC_PER_MINUTE)                    /* with a shorter one, retries add to an overload */
#define SCHEDULE_REPEAT_USEC (50 * USEC_PER_SEC) /* plus the default timeout: a minute */

typedef struct Schedule Schedule;

typedef struct DueProbe {
        const Check *check; /* borrowed until the next schedule_configure() */
        usec_t due_usec;    /* CLOCK_BOOTTIME; for probe_start() */
} DueProbe;

/* lifecycle; seed: of the jitter, different on every node */
Schedule *schedule_new(uint64_t seed);
Schedule *schedule_free(Schedule *schedule);
DEFINE_CLEANUP(Schedule, schedule_free);

/* Reads the checks and this node's rank from a committed value. Cheap enough to call for every commit. A
 * check is due at once if it is new, or if its probe or interval changed. Other checks keep their phase.
 * Disabled checks are not probed, and only the voters of a check probe it.
 *
 * node_id: the same in each call. now_usec: CLOCK_BOOTTIME. realtime_usec: CLOCK_REALTIME at that
 * instant. */
void schedule_configure(Schedule *schedule, const Value *value, const char *node_id, usec_t now_usec,
                usec_t realtime_usec);
/* Call this periodically. If the wall clock moved by more than SCHEDULE_STEP_USEC, moves the probes to their
 * new slots and returns true. Probes of a check stay at least a quarter of the interval apart. */
bool schedule_set_clock(Schedule *schedule, usec_t now_usec, usec_t realtime_usec);

/* Makes the check due now, or INTERVAL_MIN_USEC after its last probe. Ignores unknown checks. */
void schedule_hasten(Schedule *schedule, const char *check_id, usec_t now_usec);
/* A probe gave no vote because this node was busy. A check with a long interval does not wait for its next
 * slot. The delay doubles each time. Dropped probes are retried too. Ignores unknown checks. */
void schedule_retry(Schedule *schedule, const char *check_id, usec_t now_usec);
/* Makes the check due within the period, at an instant that depends on its ID, so that many checks do not
 * bunch. Ignores unknown checks, and those that are not worth it: see below. */
void schedule_repeat(Schedule *schedule, const char *check_id, usec_t now_usec, usec_t period);
/* Makes the check due after the delay, unless it is due earlier. Ignores unknown checks. */
void schedule_probe_in(Schedule *schedule, const char *check_id, usec_t now_usec, usec_t delay);

/* Appends the due probes (DueProbe), oldest first, and plans the next ones. Returns how many were dropped
 * for being more than min(1 s, interval/4) late. */
size_t schedule_take_due(Schedule *schedule, usec_t now_usec, GArray *probes);

/* questions */
/* Whether the interval is more than a fifth longer than the pause. */
bool schedule_is_worth_early_probe(const Check *check, usec_t pause);
usec_t schedule_next_deadline(const Schedule *schedule); /* on a tick; USEC_INFINITY: nothing to probe */
