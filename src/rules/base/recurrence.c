/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/recurrence.h"

#include <assert.h>
#include <glib.h>

Recurrence recurrence_of_window(const Calendar *calendar, usec_t length) {
        assert(calendar);

        return (Recurrence){ .calendar = calendar, .length = length };
}

Recurrence recurrence_of_hours(const Calendar *calendar, usec_t length) {
        assert(calendar);

        return (Recurrence){ .calendar = calendar, .length = length, .is_seamless = true };
}

static usec_t end_of(const Recurrence *recurrence, usec_t start) {
        const usec_t by_length = usec_add(start, recurrence->length);
        const usec_t by_clocks = calendar_clocks_later(recurrence->calendar, start, recurrence->length);
        const usec_t repeated = usec_sub(by_clocks, by_length);
        const bool keeps_length = !recurrence->is_seamless && recurrence->length < repeated;

        return keeps_length ? by_length : MAX(by_length, by_clocks);
}

Occurrence recurrence_after(const Recurrence *recurrence, usec_t instant) {
        const usec_t start = recurrence->is_seamless
                                             ? calendar_next_or_made_up(recurrence->calendar, instant)
                                             : calendar_next(recurrence->calendar, instant);

        return (Occurrence){ start, start == USEC_INFINITY ? USEC_INFINITY : end_of(recurrence, start) };
}

/* An occurrence has not ended if it began less than its length ago. After the clocks have gone back, one
 * that began earlier may last too. At 06:30 CET in the example of the header, 11 hours ago was 20:30 CEST,
 * but the clocks showed 11 hours less at 19:30 CEST. */
Occurrence recurrence_at(const Recurrence *recurrence, usec_t instant) {
        const usec_t by_length = usec_sub(instant, recurrence->length);
        const usec_t by_clocks = calendar_clocks_earlier(recurrence->calendar, instant, recurrence->length);

        if (by_clocks < by_length) {
                const Occurrence prolonged = recurrence_after(recurrence, by_clocks);

                if (prolonged.end > instant)
                        return prolonged;
        }
        return recurrence_after(recurrence, by_length);
}
