/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "history/late-reports.h"

#include "cluster/changed-checks.h"
#include "cluster/silent.h"
#include "model/beat.h"

#define PUNCTUAL_USEC (2 * USEC_PER_MINUTE) /* a server looks once a minute, and may need a second attempt */

static usec_t tolerance(const Check *check) {
        if (check->every == 0)
                return PUNCTUAL_USEC;
        return CLAMP(check->every / 5, HISTORY_BLIND_MIN_USEC, PUNCTUAL_USEC);
}

usec_t late_report_since(const Value *value, const char *check_id, usec_t now) {
        _cleanup_(calendar_freep) Calendar *calendar = NULL;
        const Check *check = value_is_server(value, check_id) ? value_object(value, RECORD_CHECK, check_id)
                                                              : NULL;
        const Beat *last;
        usec_t due;

        if (!check || check->disabled || server_is_silent(value, check_id))
                return 0;
        last = value_object(value, RECORD_BEAT, check_id);
        calendar = beat_calendar_new(check);
        due = beat_expected_after(check, calendar, last, last->at);
        return usec_sub(now, due) > tolerance(check) ? due : 0;
}

static usec_t history_ahead(const Value *value) {
        const History *history = value_history(value);

        return history ? history->ahead : 0;
}

/* An excuse of the missed beat plays no part: it prevents DOWN, but is no sign of life. */
uint64_t late_report_doubt(const Value *value, const char *check_id, uint64_t second) {
        const usec_t ahead = history_ahead(value);
        const usec_t due = late_report_since(value, check_id, usec_sub(second * USEC_PER_SEC, ahead));
        const CheckStatus *status = due > 0 ? value_object(value, RECORD_STATUS, check_id) : NULL;

        if (!status || status->state != CHECK_UP)
                return 0;
        return usec_add(MAX(due, status->since), ahead) / USEC_PER_SEC;
}

/* A report may have waited for its commit. */
static uint64_t end_of_wait(
                const Entries *entries, const Value *before, const Value *after, const char *id) {
        const Beat *last = value_object(before, RECORD_BEAT, id),
                   *beat = value_object(after, RECORD_BEAT, id);

        if (last && beat && beat->number > last->number)
                return usec_add(beat->at, history_ahead(before)) / USEC_PER_SEC;
        return entries->at;
}

/* Readers take only the result of each entry. So the blind time begins in one entry, and ends in the next.
 * If that entry also begins an outage, the blind time ends at the outage's date. */
void late_reports_add(Entries *entries, const Value *before, const Value *after) {
        g_autoptr(GPtrArray) ids = changed_checks(before, after,
                        RECORD_BIT(RECORD_CHECK) | RECORD_BIT(RECORD_BEAT) | RECORD_BIT(RECORD_STATUS));
        g_autoptr(GPtrArray) late = g_ptr_array_new();
        const uint64_t earliest = usec_sub(entries->at, HISTORY_MARK_BACKDATE_SEC);

        FOREACH (char, id, ids) {
                const uint64_t since =
                                late_report_doubt(before, id, end_of_wait(entries, before, after, id));

                if (since == 0 || since >= entries->at || late_report_doubt(after, id, entries->at) == since)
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
