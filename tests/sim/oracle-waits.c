/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Delays, hours and turns. It shares no code with the product, and reads no time from an Incident record.
 *
 * A window or a dependency pauses a delay from the commit that notes it to the commit that notes its end. So
 * the oracle keeps two bounds: the time that has surely counted, and the time that surely has not. */

#include "findings.h"
#include "oracle.h"

#define NOTED_USEC                                                                                          \
        (4 * USEC_PER_SEC) /* until a master with a slow clock has noted that a window has begun */

/* ---- hours ---- */

#define WEEK_USEC (7 * USEC_PER_DAY)
#define FIRST_MONDAY_USEC (UINT64_C(1704067200) * USEC_PER_SEC) /* 2024-01-01, as the manual says */

/* All hours are in UTC, and all turns have one digit on each side of the slash. */
static bool is_own_turn(const Alert *alert, usec_t start) {
        if (!alert->turn || !*alert->turn)
                return true;
        return (start - FIRST_MONDAY_USEC) / WEEK_USEC % (unsigned) (alert->turn[2] - '0') ==
               (unsigned) (alert->turn[0] - '1');
}

/* The start of the period that covers the instant, or 0. The end of an incident ignores the turn. */
static usec_t period_at(const Alert *alert, usec_t instant, bool for_end) {
        const usec_t offset = waits_hours_offset(alert);
        const usec_t start = instant - ((instant - offset) % HOURS_EVERY_USEC);

        return instant < start + alert->hours_for_usec && (for_end || is_own_turn(alert, start)) ? start : 0;
}

usec_t moment_duty_since(const Moment *at, const Alert *alert) {
        return alert->hours_for_usec > 0 ? period_at(alert, at->now, /* for_end= */ true) : 0;
}

static bool is_off_duty(const Moment *at, const Alert *alert, bool for_end) {
        if (alert->hours_for_usec == 0)
                return false;
        for (usec_t instant = at->now - at->behind; instant < at->now + at->ahead; instant += USEC_PER_SEC)
                if (period_at(alert, instant, for_end) > 0)
                        return false;
        return period_at(alert, at->now + at->ahead, for_end) == 0;
}

bool moment_is_off_duty(const Moment *at, const Alert *alert) {
        return is_off_duty(at, alert, /* for_end= */ false);
}

bool moment_is_off_duty_for(const Moment *at, const Alert *alert, bool is_end) {
        const bool is_off = is_off_duty(at, alert, is_end);

        if (is_off != is_off_duty(at, alert, !is_end))
                (void) finding(is_end ? FOUND_END_OUT_OF_TURN : FOUND_OTHER_TURN, true);
        return is_off;
}

bool waits_awaits_turn(const Sim *sim, const Alert *alert) {
        return !is_own_turn(alert, WALL_USEC + sim->now);
}

bool waits_is_end(NoticeEvent event) {
        return event == NOTICE_RECOVERED || event == NOTICE_CLOSED || event == NOTICE_RENEWED ||
               event == NOTICE_PROBED_AGAIN || event == NOTICE_STABLE;
}

/* ---- delays ---- */

usec_t delay_of(const Check *check, const Alert *alert) {
        return check ? MAX(check->after_usec, alert->after_usec) : 0;
}

bool moment_has_earlier_level(
                const Moment *at, const Check *check, const Alert *alert, const Check *also_of) {
        size_t n;
        Record *const *records = value_slice(at->value, RECORD_ALERT, &n);

        for (size_t i = 0; i < n; i++) {
                const Alert *other = records[i]->object;

                if (!alert->customer && !other->customer &&
                                delay_of(check, other) < delay_of(check, alert) &&
                                oracle_applies(at->value, other, check) &&
                                oracle_applies(at->value, other, also_of) && !moment_is_off_duty(at, other))
                        return true;
        }
        return false;
}

bool delay_surely_runs(const Delay *delay, const Moment *at, usec_t time_down, usec_t length) {
        /* The clock may have been set back meanwhile. */
        return time_down + at->slack < length + usec_sub(delay->paused, at->slack);
}

bool delay_may_run(const Delay *delay, const Sim *sim, usec_t time_down, usec_t length) {
        return time_down < length || (delay->may_have_paused && delay->counted < length + 2 * sim->skew);
}

void delay_watch(Delay *delay, DelayState state, usec_t passed) {
        delay->steady_for = state == delay->state && passed > 0 ? delay->steady_for + passed : 0;
        delay->state = state;
        if (state == DELAY_COUNTS && delay->steady_for > 0)
                delay->counted += passed;
        if (state == DELAY_PAUSES && delay->steady_for > NOTED_USEC)
                delay->paused += passed;
}
