/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Timestamps as journalctl reads them (systemd.time(7)): "yesterday", "-2h", "3 days ago", "2026-11-03",
 * "Tue 2026-11-03 04:00 Europe/Berlin", "04:00", "2026-11-03T04:00:00Z" or "@1793678400". */

#include "base/usec.h"
#include "base/zone.h"

/* Instants are Unix seconds, and fractions are cut. `zone` applies if the text names none. -EINVAL: not a
 * timestamp. -ERANGE: before 1970 or after 9999.
 * A name with two meanings (zone_ambiguity()) is valid only if `zone` uses it as its abbreviation. */
int timestamp_parse(const char *text, GTimeZone *zone, int64_t now, int64_t *ret);
/* If people may mean another time than timestamp_parse() reads: the rest of a sentence about the text, with
 * the remedy. Otherwise NULL. `instant` is what was read. */
const char *timestamp_doubt(const char *text, GTimeZone *zone, int64_t instant);
/* Only a date and a time with a time zone, such as "2026-05-12 15:01 UTC". Otherwise -EINVAL. */
int timestamp_parse_instant(const char *text, usec_t *ret);
