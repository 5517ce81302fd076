/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <errno.h>

#include "base/calendar.h"
#include "base/limits.h"
#include "base/list.h"
#include "base/zone.h"
#include "config/near-miss.h"
#include "config/validate.h"
#include "model/beat.h"
#include "model/document-list.h"

/* Validation reads no clock, so it examines a fixed sample. That covers more than a day of the most frequent
 * schedule, and for a daily one the short day of the northern spring. */
#define SAMPLE_FROM_USEC (1735689600 * USEC_PER_SEC) /* 2025-01-01 */
#define SAMPLE_SIZE 100

#define NEVER_TEXT "matches no time in the future; correct the date"

static usec_t shortest_distance(const Calendar *calendar, usec_t start) {
        usec_t shortest = USEC_INFINITY;

        for (unsigned i = 0; i < SAMPLE_SIZE && start != USEC_INFINITY; i++) {
                usec_t next = calendar_next(calendar, start);

                shortest = MIN(shortest, usec_sub(next, start));
                start = next;
        }
        return shortest;
}

int window_schedule_validate(const char *schedule, usec_t duration, char **reterr_text) {
        _cleanup_(calendar_freep) Calendar *calendar = NULL;
        g_autofree char *distance = NULL;
        usec_t first, shortest;
        int r;

        r = calendar_new(schedule, &calendar, reterr_text);
        if (r < 0)
                return r;

        calendar_drop_cron_rules(calendar); /* a stored window must stay valid */
        first = calendar_next(calendar, SAMPLE_FROM_USEC);
        shortest = shortest_distance(calendar, first);
        distance = usec_to_duration(shortest);
        if (!calendar_names_zone(calendar) && near_miss_of_schedule(schedule))
                *reterr_text = g_strdup("a range is not possible; enter the start with its zone, such as "
                                        "\"02:00 UTC\"");
        else if (!calendar_names_zone(calendar))
                *reterr_text = g_strdup_printf(
                                "the time zone is missing; use \"%s UTC\", or a zone such as Europe/Berlin",
                                schedule);
        else if (first == USEC_INFINITY)
                *reterr_text = g_strdup(NEVER_TEXT);
        else if (shortest < usec_add(duration, WINDOW_GAP_USEC))
                *reterr_text = g_strdup_printf(
                                "repeats after %s; the duration must be at least 15m shorter than that",
                                distance);
        else
                return 0;
        return -EINVAL;
}

Diagnostic *schedule_refusal(const char *field, int r, char *text_consumed) {
        g_autofree char *text = text_consumed, *fact = NULL;

        if (r == -ENOENT)
                fact = g_strdup_printf("unknown time zone%s; use UTC, or a name such as Europe/Berlin",
                                zone_unknown_remark());
        return diagnostic_new_worded(field, text, fact ?: text);
}

Diagnostic *time_zone_refusal(void) {
        char *text = g_strdup_printf(
                        "unknown time zone%s; use a name such as Europe/Berlin", zone_unknown_remark());

        return diagnostic_add_shell_hint(diagnostic_new(0, 0, "time_zone", text),
                        ", as listed by \"timedatectl list-timezones\"");
}

int beat_schedule_validate(const Check *check, const Check *base, usec_t now, Diagnostic **reterr) {
        _cleanup_(calendar_freep) Calendar *calendar = NULL;

        if (base && g_strcmp0(base->schedule, check->schedule) == 0)
                return 0;
        calendar = beat_calendar_new(check);
        if (!calendar || calendar_next(calendar, now) != USEC_INFINITY)
                return 0;
        *reterr = diagnostic_new(0, 0, "schedule", g_strdup(NEVER_TEXT));
        return -EINVAL;
}

int beat_schedules_validate(
                const Document *document, const Document *base, usec_t now, Diagnostic **reterr) {
        g_autoptr(GHashTable) before =
                        document_list_index(&document_lists[DOCUMENT_CHECKS], base ?: &(Document){});

        for (unsigned i = 0; i < list_length(document->checks); i++) {
                const Check *check = document->checks->pdata[i];

                if (beat_schedule_validate(
                                    check, g_hash_table_lookup(before, check->id ?: ""), now, reterr) < 0) {
                        diagnostic_prefix(*reterr, "checks", i);
                        return -EINVAL;
                }
        }
        return 0;
}
