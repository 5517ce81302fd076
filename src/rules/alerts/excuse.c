/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/excuse.h"

#include "alerts/holds.h"
#include "cluster/hosts.h"

/* An excuse begins without a commit, but the history can record it only in one. The master commits at least
 * once a minute, so a search that looks this far ahead finds each excuse before it begins. */
#define AHEAD_SEC 120

/* The longest time that the period can excuse. excuse_by() narrows it for one check. */
static Interval time_of(const Period *period) {
        return (Interval){ (int64_t) (period->start / USEC_PER_SEC),
                (int64_t) (usec_add(period->end, EXCUSE_AFTER_USEC) / USEC_PER_SEC) };
}

/* Whether the time is not empty, has not ended, and begins within AHEAD_SEC. */
static bool is_near(Interval time, int64_t at) {
        return time.start <= at + AHEAD_SEC && time.end > MAX(at, time.start);
}

bool excuse_is_possible(const Value *value, int64_t at) {
        size_t n;
        Record *const *periods = value_slice(value, RECORD_PERIOD, &n);

        for (size_t i = 0; i < n; i++)
                if (is_near(time_of(periods[i]->object), at))
                        return true;
        return false;
}

/* What the period excuses of the check's outage. The time may be empty. covered: the check that the period
 * covers, which is the check itself or one of its dependencies. */
static Excuse excuse_by(const Value *value, const Check *check, const Check *covered, const Period *period) {
        const CheckStatus *status = value_object(value, RECORD_STATUS, covered->id);
        const Incident *incident = value_incident(value, check->id);
        const Account *account = incident ? incident_account(incident) : NULL;
        const int64_t end = (int64_t) (period->end / USEC_PER_SEC);
        Excuse excuse = { .period = period, .time = time_of(period) };

        /* The check's own window is maintenance already, so only the time after it needs an excuse. */
        if (covered == check)
                excuse.time.start = end;
        /* The time after the window only waits for a probe. There is nothing to wait for if one has failed,
         * or if the period is empty. A stored incident without an account waits for none either. */
        if (!account || account->failed_at >= period->end || period->end <= period->start)
                excuse.time.end = end;
        /* A dependency that has come up explains the outage only while its dependents may still recover. */
        if (status && status->state == CHECK_UP) {
                const usec_t steady_from = usec_add(status->since, rule_timing_default.grace);

                excuse.time.end = MIN(excuse.time.end, (int64_t) (steady_from / USEC_PER_SEC));
        }
        return excuse;
}

/* Of two excuses, the one that applies sooner is better. If both apply at once, the longer one is. */
static bool is_better(const Excuse *excuse, const Excuse *than, int64_t at) {
        const int64_t start = MAX(excuse->time.start, at), other = MAX(than->time.start, at);

        return !than->period || start < other || (start == other && excuse->time.end > than->time.end);
}

Excuse excuse_find(const Value *value, const Check *check, int64_t at) {
        g_autoptr(GPtrArray) covered = NULL;
        Excuse best = {};
        int64_t next_start = 0;
        size_t n;
        Record *const *periods = value_slice(value, RECORD_PERIOD, &n);

        if (n == 0)
                return best;
        covered = dependencies_of(value, check);
        g_ptr_array_add(covered, (Check *) check);
        FOREACH (const Check, one, covered)
                for (size_t i = 0; i < n; i++) {
                        const Period *period = periods[i]->object;
                        const bool ends_soon = (int64_t) (period->end / USEC_PER_SEC) <= at + AHEAD_SEC;
                        Excuse excuse;

                        if (!is_near(time_of(period), at) || (one == check && !ends_soon) ||
                                        !period_reaches(value, period, one))
                                continue;
                        if (one != check && !scope_includes(period->scope, check))
                                continue;
                        excuse = excuse_by(value, check, one, period);
                        if (!is_near(excuse.time, at))
                                continue;
                        if (is_better(&excuse, &best, at))
                                best = excuse;
                        if (excuse.time.start > at && (next_start == 0 || excuse.time.start < next_start))
                                next_start = excuse.time.start;
                }
        best.next_start = next_start;
        return best;
}
