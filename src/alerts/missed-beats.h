/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A beat that was missed within a window is no outage. So the job's next beat counts from the end of that
 * window. This happens once between two beats, or a recurring window could hide a dead job for ever. */

#include "alerts/holds.h"

/* Puts the beats whose window has just ended. */
void missed_beats_excuse(Holds *holds, Delta *delta);
