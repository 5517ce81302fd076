/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A missed beat is no outage if a window or the monitor's own absence explains it. Each of the two excuses
 * once between two beats. Otherwise a recurring window, or a nightly reboot, could hide a dead job for ever.
 *
 * After a window, the job's next beat counts from its end. For example, an hourly job with 5 minutes of
 * grace last reported at 01:10, and a window lasts from 02:00 to 03:00. The beat of 02:10 is missed within
 * it. At 03:00 the master sets Beat.rescheduled_at, so the next beat is expected at 04:00. Without that
 * beat, the check fails at 04:05.
 *
 * After an absence, the same holds, but the job may have run or not. For example, a job runs daily at 02:00
 * with an hour of grace, and the only node is off from 02:10 to 02:12:
 *
 *   02:12      The master stores the absence in the Beat. The check is up, because the beat may still come.
 *   03:00      The nodes abstain, so the time is not observed.
 *   03:10      The first level gets CANNOT PROBE. It would not if the next run were due within an hour.
 *   next day   The next beat ends that. Without it, the check fails at 03:00.
 *
 * A job that reports over HTTP also needs a live node that takes such beats. That absence has no end in
 * sight, so the master stores its start too, in Beat.unheard_from. The nodes then abstain, and CANNOT PROBE
 * follows as for any check. Its end makes it an absence like the one above. The same holds for a job behind
 * a line, while its path is down.
 *
 * A server has no next run to wait for: it tries every minute until a node takes its report. So an absence
 * that leaves it time for that excuses nothing, and neither does a window at whose end it is still
 * silent. */

#include "alerts/holds.h"
#include "base/limits.h"

/* Whether a live node takes beats over HTTP. */
typedef struct JobReceivers {
        Receivers by_node[PEERS_MAX]; /* in the order of value_slice() */
        Receivers anywhere;
} JobReceivers;

/* Why the check is down, if that is for a missing beat, and no beat has come since. Otherwise NULL. Then
 * other times must not bring it up: nothing shows that the job works again. The caller frees. */
struct Reason *missed_beat_outage(const Value *value, const Beat *beat);

/* These add the excused beats to the delta, for what has ended within RuleTiming.grace. */
void missed_beats_excuse(Holds *holds, Delta *delta); /* by windows */
void missed_beats_excuse_absence(Holds *holds, Absence absence, Delta *delta);
/* By the last time without a master. resumed: as in notifier_set_resumed(). */
void missed_beats_excuse_gap(Holds *holds, usec_t resumed, Delta *delta);
/* Whether the sender of the beat can reach only the node that took it. */
bool missed_beat_needs_last_node(const Value *value, const Beat *last);
/* Begins and ends the absences of the jobs that report over HTTP, or are behind a line. */
void missed_beats_follow_receivers(Holds *holds, const JobReceivers *of_jobs, Delta *delta);

/* Whether the absence can excuse the next beat, which is expected at that instant. */
bool absence_excuses(Absence absence, const Check *check, const Beat *beat, usec_t expected);
/* When a beat is expected, if an absence has excused the next one. Otherwise 0. */
usec_t missed_beat_next_chance(const Check *check, const Calendar *calendar, const Beat *beat, usec_t now);
/* When the next beat is overdue, with its grace time and all excuses so far. */
usec_t missed_beat_deadline(const Check *check, const Beat *beat, usec_t now);

/* For any check without a verdict: whether an excused beat is the cause. */
bool missed_beat_is_unknown(Holds *holds, const Check *check);
/* Whether no alert needs to know, because the next run follows soon, or the job's node is in maintenance. */
bool missed_beat_is_harmless(Holds *holds, const Check *check);
