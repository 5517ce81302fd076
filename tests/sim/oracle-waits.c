/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Delays and hours. It shares no code with alerts/waits.c, and reads no time from an Incident record.
 *
 * A window or a dependency pauses a delay from the commit that notes it to the commit that notes its end. So
 * the oracle keeps two bounds: the time that has surely counted, and the time that surely has not. */

#include "oracle.h"

#define NOTED_USEC                                                                                          \
        (4 * USEC_PER_SEC) /* until a master with a slow clock has noted that a window has begun */

/* ---- hours ---- */

/* The start of the period that covers the instant, or 0. */
static usec_t period_at(const Alert *alert, usec_t instant) {
        const usec_t offset = waits_hours_offset(alert);
        const usec_t start = instant - ((instant - offset) % HOURS_EVERY_USEC);

        return instant < start + alert->hours_for_usec ? start : 0;
}

usec_t moment_duty_since(const Moment *at, const Alert *alert) {
        return alert->hours_for_usec > 0 ? period_at(alert, at->now) : 0;
}

bool moment_is_off_duty(const Moment *at, const Alert *alert) {
        if (alert->hours_for_usec == 0)
                return false;
        for (usec_t instant = at->now - at->behind; instant < at->now + at->ahead; instant += USEC_PER_SEC)
                if (period_at(alert, instant) > 0)
                        return false;
        return period_at(alert, at->now + at->ahead) == 0;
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

                if (delay_of(check, other) < delay_of(check, alert) &&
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
