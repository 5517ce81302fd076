/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A beat that was missed within a window is no outage. So the job's next beat counts from the end of that
 * window. This happens once between two beats, or a recurring window could hide a dead job for ever.
 *
 * For example, an hourly job with 5 minutes of grace last reported at 01:10, and a window lasts from 02:00
 * to 03:00. The beat of 02:10 is missed within it. At 03:00 the master sets Beat.rescheduled_at, so the next
 * beat is expected at 04:00. Without that beat, the check fails at 04:05. */

#include "alerts/holds.h"

/* Adds the rescheduled beats to the delta, for the windows that have ended within RuleTiming.grace. */
void missed_beats_excuse(Holds *holds, Delta *delta);
