/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Time zones and their days. Instants are Unix seconds. A local time is the number of seconds that the same
 * date and time would have in UTC, and a day is the number of its date since 1970-01-01. */

#include <glib.h>
#include <stdint.h>
#include <time.h>

#define SECONDS_PER_HOUR INT64_C(3600)
#define SECONDS_PER_DAY INT64_C(86400)

/* "UTC" or a name of tzdata. NULL: unknown. The caller unrefs the zone. */
GTimeZone *zone_from_name(const char *name);
/* The name for zone_from_name(), borrowed from the zone. NULL: the zone has none, as with TZ=CET-1. */
const char *zone_to_name(GTimeZone *zone);
/* For the words "unknown time zone": a remark with a leading space if this host lacks all zones, or their
 * old names, which browsers still report. Otherwise it is empty. */
const char *zone_unknown_remark(void);
/* In tzdata, EST and MST have no summer time, but people often mean a zone that has it. If the text has
 * such a name as a word, as "Sun 04:00 EST" does, returns a refusal with both meanings. Otherwise, also if
 * the text is NULL, returns NULL. */
const char *zone_ambiguity(const char *text);

int64_t zone_local_time(GTimeZone *zone, int64_t instant);
/* A local time that occurs twice gives the first instant. A skipped one keeps the offset before the skip. */
int64_t zone_instant(GTimeZone *zone, int64_t local_time);

/* gmtime(3) for the years 1 to 9999, also if time_t has 32 bits. Other times give the nearest of these. */
struct tm zone_split_time(int64_t local_time);

int64_t zone_day(GTimeZone *zone, int64_t instant);
/* The first instant with this date, also if the zone skips midnight or the whole date. */
int64_t zone_day_start(GTimeZone *zone, int64_t day);
