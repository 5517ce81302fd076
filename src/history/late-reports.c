/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "history/late-reports.h"

#include "cluster/changed-checks.h"
#include "model/beat.h"

#define PUNCTUAL_USEC (2 * USEC_PER_MINUTE) /* a server looks once a minute, and may need a second attempt */

static usec_t tolerance(const Check *check) {
        if (check->every == 0)
                return PUNCTUAL_USEC;
        return CLAMP(check->every / 5, HISTORY_BLIND_MIN_USEC, PUNCTUAL_USEC);
}

/* When the wait for the beat after `last` has ended, by the cluster's clock. 0: it has not ended. */
static usec_t end_of_wait(const Value *after, const Beat *last) {
        const Beat *beat = value_object(after, RECORD_BEAT, last->check_id);
        const CheckStatus *status = value_object(after, RECORD_STATUS, last->check_id);

        if (beat && beat->number != last->number)
                return beat->at;
        return status && status->state == CHECK_DOWN ? status->since : 0;
}

/* Since when the check was up without evidence, if this commit ends a long such time. Otherwise 0. An excuse
 * of the missed beat plays no part: it prevents DOWN, but is no sign of life. */
static usec_t overdue_since(const Value *before, const Value *after, const char *check_id) {
        const Check *check = value_object(after, RECORD_CHECK, check_id);
        const CheckStatus *status = value_object(before, RECORD_STATUS, check_id);
        const Beat *last = value_object(before, RECORD_BEAT, check_id);
        _cleanup_(calendar_freep) Calendar *calendar = NULL;
        usec_t due;

        if (!check || !value_is_server(before, check_id) || !status || status->state != CHECK_UP)
                return 0;
        calendar = beat_calendar_new(check);
        due = beat_expected_after(check, calendar, last, last->at);
        if (usec_sub(end_of_wait(after, last), due) <= tolerance(check))
                return 0;
        return MAX(due, status->since);
}

/* Readers take only the result of each entry. So the blind time begins in one entry, and ends in the next.
 * If that entry also begins an outage, the blind time ends at the outage's date. */
void late_reports_add(Entries *entries, const Value *before, const Value *after) {
        g_autoptr(GPtrArray) ids =
                        changed_checks(before, after, RECORD_BIT(RECORD_BEAT) | RECORD_BIT(RECORD_STATUS));
        g_autoptr(GPtrArray) late = g_ptr_array_new();
        const History *history = value_history(before);
        const uint64_t earliest = usec_sub(entries->at, HISTORY_MARK_BACKDATE_SEC);

        FOREACH (char, id, ids) {
                const usec_t due = overdue_since(before, after, id);
                const uint64_t since = usec_add(due, history ? history->ahead : 0) / USEC_PER_SEC;

                if (due == 0 || since >= entries->at)
                        continue;
                entries_add(entries, &(HistoryEvent){ .kind = HISTORY_BLIND,
                                                     .check = id,
                                                     .since = MAX(since, earliest) });
                g_ptr_array_add(late, id);
        }
        if (late->len > 0)
                entries_end_entry(entries);
        FOREACH (char, id, late)
                if (!value_find(before, RECORD_BLIND, id)) /* otherwise it ends with that record */
                        entries_add(entries, &(HistoryEvent){ .kind = HISTORY_BLIND,
                                                             .check = id,
                                                             .removed = true });
}
