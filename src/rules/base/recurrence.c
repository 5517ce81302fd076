/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/recurrence.h"

#include <assert.h>
#include <errno.h>
#include <glib.h>
#include <string.h>

constexpr int64_t DAYS_PER_WEEK = 7;
constexpr int64_t FIRST_MONDAY = 19723; /* 2024-01-01, in days since 1970 */
/* The year 2150. Calendars end in 2199, and an endless one matches in between: even "Mon 02-29" does. */
constexpr usec_t FAR_FUTURE_USEC = 5'680'281'600 * USEC_PER_SEC;

int turn_from_string(const char *text, WeekTurn *ret) {
        static const char digits[] = "0123456789";
        const char *slash = text + strspn(text, digits);
        uint64_t number, n_weeks;

        if (slash == text || *slash != '/' || !slash[1] || slash[1 + strspn(slash + 1, digits)])
                return -EINVAL;

        number = g_ascii_strtoull(text, nullptr, 10);
        n_weeks = g_ascii_strtoull(slash + 1, nullptr, 10);
        if (n_weeks < 2 || n_weeks > TURN_WEEKS_MAX || number < 1 || number > n_weeks)
                return -ERANGE;

        *ret = (WeekTurn){ .number = (unsigned) number, .n_weeks = (unsigned) n_weeks };
        return 0;
}

WeekTurn turn_of(const char *text) {
        WeekTurn turn;

        return text && turn_from_string(text, &turn) >= 0 ? turn : (WeekTurn){};
}

Recurrence recurrence_of_window(const Calendar *calendar, usec_t length) {
        assert(calendar);

        return (Recurrence){ .calendar = calendar, .length = length };
}

Recurrence recurrence_of_hours(const Calendar *calendar, usec_t length) {
        assert(calendar);

        return (Recurrence){ .calendar = calendar, .length = length, .is_seamless = true };
}

Recurrence recurrence_in_turn(Recurrence recurrence, WeekTurn turn) {
        recurrence.turn = turn;
        return recurrence;
}

static usec_t end_of(const Recurrence *recurrence, usec_t start) {
        const usec_t by_length = usec_add(start, recurrence->length);
        const usec_t by_clocks = calendar_clocks_later(recurrence->calendar, start, recurrence->length);
        const usec_t repeated = usec_sub(by_clocks, by_length);
        const bool keeps_length = !recurrence->is_seamless && recurrence->length < repeated;

        return keeps_length ? by_length : MAX(by_length, by_clocks);
}

static usec_t next_start(const Recurrence *recurrence, usec_t instant) {
        return recurrence->is_seamless ? calendar_next_or_made_up(recurrence->calendar, instant)
                                       : calendar_next(recurrence->calendar, instant);
}

/* From that day to the next Monday of the turn. 0: the day is within the turn. */
static int64_t days_until_turn(WeekTurn turn, int64_t day) {
        const int64_t cycle = turn.n_weeks * DAYS_PER_WEEK;
        const int64_t monday = FIRST_MONDAY + (turn.number - 1) * DAYS_PER_WEEK;
        const int64_t since_monday = ((day - monday) % cycle + cycle) % cycle; /* also before 2024 */

        return since_monday < DAYS_PER_WEEK ? 0 : cycle - since_monday;
}

/* This jumps over the other weeks, because a calendar can match in each second of them. */
static usec_t next_start_in_turn(const Recurrence *recurrence, usec_t instant) {
        usec_t start = next_start(recurrence, instant);

        while (recurrence->turn.n_weeks > 0 && start != USEC_INFINITY) {
                const int64_t day = calendar_day(recurrence->calendar, start);
                const int64_t n_days = days_until_turn(recurrence->turn, day);
                usec_t turn_start;

                if (n_days == 0)
                        break;
                turn_start = calendar_day_start(recurrence->calendar, day + n_days);
                start = next_start(recurrence, MAX(usec_sub(turn_start, 1), start));
        }
        return start;
}

Occurrence recurrence_after(const Recurrence *recurrence, usec_t instant) {
        const usec_t start = next_start_in_turn(recurrence, instant);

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

/* By bisection, because billions of occurrences may come first. */
Occurrence recurrence_last(const Recurrence *recurrence, usec_t instant) {
        Occurrence last = recurrence_at(recurrence, instant);
        usec_t bound = FAR_FUTURE_USEC; /* none starts later */

        if (next_start(recurrence, bound) != USEC_INFINITY)
                return (Occurrence){ USEC_INFINITY, USEC_INFINITY };

        while (last.start < bound) {
                const usec_t middle = last.start + (bound - last.start) / 2;
                const Occurrence later = recurrence_after(recurrence, middle);

                if (occurrence_exists(later))
                        last = later;
                else
                        bound = middle;
        }
        return last;
}
