/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* How messages give times and durations. zones: Notice.zones, so that every node sends the same bytes. The
 * caller frees the texts. */

#include "base/span.h"
#include "model/notice.h"

char *moment_text(usec_t when, const GPtrArray *zones); /* "2026-05-12 18:23:05 UTC" */

/* Whether the incident may have begun long before NoticeItem.since: it was found after a time without a
 * master or a verdict, or it is about a node, which is given a minute. */
bool outage_was_found_late(const NoticeItem *item);
/* How long the check was down in the incident: "12 min", "16 s or more", "92 s in 2 outages". */
char *downtime_text(const NoticeItem *item);
/* The last line of a DOWN: "second outage since 18:23 UTC". note: note_in_plain_words(), escaped. NULL: the
 * outage is new, and the message is not late. */
char *lateness_text(const NoticeItem *item, const char *note, const GPtrArray *zones);
/* The same for one line among several, which is in parentheses already. */
char *lateness_remark(const NoticeItem *item, const char *note, const GPtrArray *zones);
/* "not observed from 18:36 to 18:41 UTC". NULL: there was no such time. */
char *unwatched_text(const NoticeItem *item, const GPtrArray *zones);
