/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The bars in the rows of checks. Only visible checks are queried, with one call at a time, so the cost does
 * not depend on the number of checks or the speed of scrolling. */

#include "tui/actions.h"

#define RECENT_HOURS_REFRESH_USEC (30 * USEC_PER_SEC)

typedef struct RecentHours RecentHours;

RecentHours *recent_hours_new(ActionContext *context); /* borrowed */
RecentHours *recent_hours_free(RecentHours *recent);
DEFINE_CLEANUP(RecentHours, recent_hours_free);

/* Call this after each drawing. It asks for the bars that are missing or old, and an answer causes a redraw.
 * checks: the visible ones, of CheckInfo. */
void recent_hours_want(RecentHours *recent, const GPtrArray *checks, usec_t now_realtime);
/* Makes all bars old. They stay visible until they are replaced. */
void recent_hours_expire(RecentHours *recent);

/* A ListChart for a RecentHours and a CheckInfo. Appends nothing while the bar is unknown. */
void recent_hours_chart(void *userdata, const void *row, unsigned width, Line *line);
/* Why the last call failed, or NULL. Borrowed until the next answer. */
const char *recent_hours_problem(const RecentHours *recent);
