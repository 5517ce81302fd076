/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The steps of one public incident. Each event makes one step, from what was known at its moment. So later
 * events add steps, and change none.
 *
 *   event                                  step                     status
 *   the shop fails                         Shop is down.            investigating
 *   a note says "resolved"                 (headed "Update")        investigating
 *   the shop recovers                      Shop is no longer down.  resolved
 *   it fails again                         Shop is down again.      investigating
 *   a note says "identified"               (headed "Identified")    identified
 *   it recovers, but the thread is open    Shop is no longer down.  monitoring */

#include "model/page-data.h"
#include "page/spells.h"

/* It borrows all that is added. */
typedef struct Course Course;

Course *course_new(void);
Course *course_free(Course *course);
DEFINE_CLEANUP(Course, course_free);

/* The spells that began before `detailed_from` have no steps, except for the first and the last one of
 * each service. Add the outages in the order of their starts. */
void course_add_outage(Course *course, const Outage *outage, int64_t detailed_from);
/* calm: when all services to which the note gives an impact have recovered. */
void course_add_note(Course *course, const PageUpdate *update, Moment moment, Moment calm);

/* Of PageStep, newest first. Call this once. */
[[nodiscard]] GPtrArray *course_steps(Course *course);
