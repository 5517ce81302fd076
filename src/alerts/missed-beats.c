/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/missed-beats.h"

#include "alerts/account.h"
#include "base/limits.h"
#include "model/beat.h"

/* Whether the period explains the missing beat: it overlaps the time from when the beat was expected to the
 * end of its grace. A job that was already overdue before the window has a real outage. */
static bool was_missed_in(const Holds *holds, const Period *period, const Check *check, const Beat *beat) {
        _cleanup_(calendar_freep) Calendar *calendar = beat_calendar_new(check);
        const usec_t expected = beat_expected_after(check, calendar, beat, beat->at);
        const Incident *outage = value_incident(holds->value, check->id);

        if (expected >= period->end || period->end <= period->start)
                return false;
        if (usec_add(expected, beat_grace(check)) >= period->start)
                return true;
        /* The beat was overdue before this period. If its outage has no time down, all of it was planned or
         * not observed, as when the beat was due in an earlier window that this one continues. */
        return outage && outage->phase == INCIDENT_OPEN && account_balance(holds, outage).down == 0;
}

void missed_beats_excuse(Holds *holds, Delta *delta) {
        size_t n;
        Record *const *records = value_slice(holds->value, RECORD_BEAT, &n);

        /* While the clocks disagree, it is not known whether a window has ended. */
        if (holds->periods->len == 0 || holds->is_disputed)
                return;
        for (size_t i = 0; i < n && delta->ops->len < TRANSITION_OPS_MAX; i++) {
                Beat beat = *(const Beat *) records[i]->object;
                const Check *check = value_object(holds->value, RECORD_CHECK, beat.check_id);
                const Period *period = check ? holds_period(holds, check, holds->timing->grace) : NULL;
                const bool has_succeeded = beat.number > 0 && !beat.failed;

                /* A window excuses neither a reported failure, nor a job that has never reported. */
                if (!period || !has_succeeded || beat.rescheduled_at > 0)
                        continue;
                if (holds_before(holds, period->end) || !was_missed_in(holds, period, check, &beat))
                        continue;
                beat.rescheduled_at = period->end;
                delta_put_object(delta, RECORD_BEAT, beat_copy(&beat));
        }
}
