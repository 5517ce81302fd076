/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Calendar expressions of systemd.time(7), such as "Mon..Fri 02:00 Europe/Berlin", and cron lines
 * (base/cron.h).
 *
 * An expression means the same instants on every node, so one without a time zone is in UTC. A local time
 * that a change of the clocks skips does not match. A local time that occurs twice matches the first time.
 * A cron line follows cron(8) instead. A fixed time that is skipped matches when the clocks change. A line
 * with "*" for the minute or hour matches a repeated time twice.
 *
 * GLib reads a named zone from the host's tzdata, which may differ between nodes. So decisions use committed
 * instants, never a Calendar. Calendars that exist at the same time share their zone. */

#include "base/cleanup.h"
#include "base/usec.h"

#define CALENDAR_MAX_BYTES 256

typedef struct Calendar Calendar;

/* -EINVAL: not an expression; -ENOENT: an unknown zone. reterr_message may be NULL; it gets full
 * sentences. */
int calendar_new(const char *text, Calendar **ret, char **reterr_message);
Calendar *calendar_free(Calendar *calendar);
DEFINE_CLEANUP(Calendar, calendar_free);

/* Makes a cron line treat a change of the clocks as an expression does. */
void calendar_drop_cron_rules(Calendar *calendar);
bool calendar_names_zone(const Calendar *calendar);
/* Whether the text names hours or days, but no zone: true for "02:00" and "Mon", false for "hourly". Also
 * false if the text is NULL or invalid. */
bool calendar_lacks_zone(const char *text);
/* The text, with " UTC" appended if it lacks its zone. It means the same instants. The caller frees it. */
char *calendar_with_zone(const char *text);

/* The first match later than after_usec, both CLOCK_REALTIME. USEC_INFINITY: none before the year 2200. */
usec_t calendar_next(const Calendar *calendar, usec_t after_usec);
/* Likewise, but every time that a change of the clocks skips matches when they change. */
usec_t calendar_next_or_made_up(const Calendar *calendar, usec_t after_usec);

/* The shortest time between two matches, as the zone's clocks show it. So a daily calendar has 24 hours,
 * although one day in spring is shorter. USEC_INFINITY: it matches at most once. */
usec_t calendar_shortest_gap(const Calendar *calendar);

/* Arithmetic by the clocks of the calendar's zone, for base/recurrence.h. */

/* The first instant at which the clocks show `span` more than at this one, or jump over that time. */
usec_t calendar_clocks_later(const Calendar *calendar, usec_t realtime_usec, usec_t span);
/* The reverse: the first instant at which they showed `span` less than the latest time that they have shown
 * by this one. If they jumped over that time, it is the last instant before the jump. */
usec_t calendar_clocks_earlier(const Calendar *calendar, usec_t realtime_usec, usec_t span);
/* The date that they show, and the first instant with a date. Days are counted as in base/zone.h. */
int64_t calendar_day(const Calendar *calendar, usec_t realtime_usec);
usec_t calendar_day_start(const Calendar *calendar, int64_t day);

/* "Sun 2027-01-03 02:00:00 CET", in the calendar's zone; the caller frees it */
char *calendar_format(const Calendar *calendar, usec_t realtime_usec);
