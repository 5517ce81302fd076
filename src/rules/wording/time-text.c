/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/time-text.h"

#include <time.h>

#include "base/text.h"
#include "base/zone.h"
#include "wording/message-zone.h"

static int64_t local_seconds(usec_t when, const GPtrArray *zones) {
        return (int64_t) (when / USEC_PER_SEC) + zone_offset_at(zones, when)->seconds;
}

static char *format_time(usec_t when, const GPtrArray *zones, bool with_date) {
        const struct tm t = zone_split_time(local_seconds(when, zones));

        if (!with_date)
                return g_strdup_printf("%02d:%02d", t.tm_hour, t.tm_min);
        return g_strdup_printf("%04d-%02d-%02d %02d:%02d", t.tm_year + 1900, t.tm_mon + 1, t.tm_mday,
                        t.tm_hour, t.tm_min);
}

char *moment_text(usec_t when, const GPtrArray *zones) {
        g_autofree char *minute = format_time(when, zones, /* with_date= */ true);

        return g_strdup_printf("%s:%02u %s", minute, (unsigned) (when % USEC_PER_MINUTE / USEC_PER_SEC),
                        zone_offset_at(zones, when)->name);
}

static bool is_on_other_day(const NoticeItem *item, usec_t when, const GPtrArray *zones) {
        return local_seconds(when, zones) / SECONDS_PER_DAY !=
               local_seconds(item->transition->when, zones) / SECONDS_PER_DAY;
}

/* "18:23 UTC" */
static char *clock_text(usec_t when, const GPtrArray *zones, bool with_date) {
        g_autofree char *time = format_time(when, zones, with_date);

        return g_strconcat(time, " ", zone_offset_at(zones, when)->name, NULL);
}

static usec_t time_until_event(const NoticeItem *item, usec_t from) {
        return from > 0 ? usec_sub(item->transition->when, from) : 0;
}

bool outage_was_found_late(const NoticeItem *item) {
        if (onset_is_late(item->onset, item->transition->check->type == CHECK_NODE))
                return true;
        if (!item->unwatched)
                return false;
        return item->down > 0 ? item->unwatched->from < item->since : item->unwatched->to <= item->since;
}

/* How much of the incident was not observed, at most. */
static usec_t time_unobserved(const NoticeItem *item) {
        const Unwatched *unwatched = item->unwatched;

        return unwatched ? MIN(unwatched->total, usec_sub(unwatched->to, item->since)) : 0;
}

static bool is_lower_bound(const NoticeItem *item) {
        const bool was_left_down =
                        item->event == NOTICE_CLOSED && item->transition->not_ok > item->transition->ok;

        if (item->down > 0 && (item->unwatched || was_left_down))
                return true;
        return time_unobserved(item) > 0 || outage_was_found_late(item);
}

/* For an item without an account. Like the history, it counts only observed time. A gap that is longer than
 * the time down was counted as up. */
static usec_t observed_part(const NoticeItem *item, usec_t downtime) {
        if (item->is_uncounted || time_unobserved(item) > downtime)
                return downtime;
        return downtime - time_unobserved(item);
}

char *downtime_text(const NoticeItem *item) {
        usec_t downtime = usec_sub(time_until_event(item, item->since), item->time_up);
        const char *more = is_lower_bound(item) ? " or more" : "";
        g_autofree char *span = item->down > 0 ? full_span_text(item->down)
                                               : span_text(observed_part(item, downtime));

        if (item->is_uncounted)
                return g_strdup_printf("at most %s in several outages", span);
        if (item->outages > 1)
                return g_strdup_printf("%s%s in %" G_GUINT64_FORMAT " outages", span, more, item->outages);
        return g_strconcat(span, more, NULL);
}

/* Consumes the text. */
static char *with_note(char *text, const char *note, bool in_parentheses) {
        g_autofree char *start = text;

        if (!text_is_set(note))
                return TAKE_PTR(start);
        return g_strconcat(start, in_parentheses ? " (" : ", ", note, in_parentheses ? ")" : "", NULL);
}

static char *outages_text(const NoticeItem *item) {
        if (item->is_uncounted)
                return g_strdup("several outages");
        if (item->outages <= 3)
                return g_strdup(item->outages == 2 ? "second outage" : "third outage");
        return g_strdup_printf("%" G_GUINT64_FORMAT " outages", item->outages);
}

static char *describe_lateness(
                const NoticeItem *item, const char *note, const GPtrArray *zones, bool in_parentheses) {
        const bool has_total = item->changed == 0 && item->down > 0;
        const usec_t down = has_total ? item->down : time_until_event(item, item->changed ?: item->since);
        const char *more = item->onset == ONSET_UNKNOWN ? " or more" : "";
        g_autofree char *span = plain_span_text(down - down % USEC_PER_SEC), *outages = NULL, *since = NULL;

        if (item->outages <= 1 && !item->is_uncounted)
                return text_is_set(item->note) ? with_note(g_strconcat("down for ", span, more, NULL), note,
                                                                 in_parentheses)
                                               : NULL;

        outages = outages_text(item);
        since = clock_text(item->since, zones, is_on_other_day(item, item->since, zones));
        if (!*note)
                return g_strdup_printf("%s since %s", outages, since);
        return with_note(g_strdup_printf("down for %s; %s since %s", span, outages, since), note,
                        in_parentheses);
}

char *lateness_text(const NoticeItem *item, const char *note, const GPtrArray *zones) {
        return describe_lateness(item, note, zones, /* in_parentheses= */ true);
}

char *lateness_remark(const NoticeItem *item, const char *note, const GPtrArray *zones) {
        return describe_lateness(item, note, zones, /* in_parentheses= */ false);
}

char *unwatched_text(const NoticeItem *item, const GPtrArray *zones) {
        const Unwatched *unwatched = item->unwatched;
        g_autofree char *from = NULL, *to = NULL, *total = NULL;
        bool with_date;

        if (!unwatched)
                return NULL;
        if (item->down > 0 && unwatched->total < USEC_PER_MINUTE) { /* the times have no seconds */
                total = span_text(MAX(unwatched->total, USEC_PER_SEC));
                return g_strconcat("not observed for ", total, NULL);
        }
        with_date = is_on_other_day(item, unwatched->from, zones);
        if (zone_offset_at(zones, unwatched->from) == zone_offset_at(zones, unwatched->to))
                from = format_time(unwatched->from, zones, with_date);
        else
                from = clock_text(unwatched->from, zones, with_date);
        to = clock_text(unwatched->to, zones, with_date);
        if (unwatched->total >= usec_sub(unwatched->to, unwatched->from))
                return g_strdup_printf("not observed from %s to %s", from, to);
        total = span_text(unwatched->total);
        return g_strdup_printf("not observed for %s between %s and %s", total, from, to);
}
