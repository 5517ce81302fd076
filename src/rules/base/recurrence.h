/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Periods that begin at each match of a calendar: a recurring window, or the hours of an alert.
 *
 * Users who write "20:00 for 11h" may mean 11 hours, or "until 07:00". So a period lasts until the later of
 * the two. They differ only if the clocks change meanwhile. In Berlin:
 *
 *   the night in which   starts      11 hours later   the clocks show 07:00   ends
 *   the clocks advance   20:00 CET   08:00 CEST       after 10 hours          08:00 CEST
 *   the clocks go back   20:00 CEST  06:00 CET        after 12 hours          07:00 CET
 *
 * If the clocks show the end twice, the first time counts: "02:30 for 15m" lasts 15 minutes in every night.
 * All instants are CLOCK_REALTIME. */

#include "base/calendar.h"

typedef struct Occurrence {
        usec_t start; /* USEC_INFINITY: there is none */
        usec_t end;   /* the first instant that is not part of it */
} Occurrence;

/* "2/3" selects the occurrences that start in the second of each three weeks. A week begins on Monday at
 * 00:00 in the calendar's zone. An occurrence keeps its length, so it may reach into another turn.
 *
 * Each cycle is counted from Monday, 1 January 2024. The numbers of ISO weeks would not do: 2026 ended with
 * week 53 and 2027 began with week 1, so the odd weeks had two turns in a row. */
typedef struct WeekTurn {
        unsigned number;  /* from 1 to n_weeks */
        unsigned n_weeks; /* 0: there is no turn, so each week counts */
} WeekTurn;

constexpr unsigned TURN_WEEKS_MAX = 12;

/* -EINVAL: the text is not two numbers with a slash. -ERANGE: there is no such turn. */
[[nodiscard]] int turn_from_string(const char *text, WeekTurn *ret);
/* No turn if the text is NULL, empty or invalid. */
[[nodiscard]] WeekTurn turn_of(const char *text);

typedef struct Recurrence {
        const Calendar *calendar; /* borrowed */
        usec_t length;
        bool is_seamless; /* see recurrence_of_hours() */
        WeekTurn turn;
} Recurrence;

/* A window silences alerts, so it is cautious when the clocks change. If they skip its start, it does not
 * occur, unless the calendar is a cron line. If it is shorter than the time that they repeat, it keeps its
 * length. The user of "02:55 for 10m" expects a short job, and not 70 minutes of silence until the clocks
 * show 03:05. */
Recurrence recurrence_of_window(const Calendar *calendar, usec_t length);
/* The hours of alerts often form shifts, between which a change of the clocks must leave no gap. So a start
 * that is skipped happens when the clocks change, and short hours are prolonged too. */
Recurrence recurrence_of_hours(const Calendar *calendar, usec_t length);
/* Only the occurrences of that turn. */
[[nodiscard]] Recurrence recurrence_in_turn(Recurrence recurrence, WeekTurn turn);

/* The first occurrence that has not ended at the instant. It may not have begun. */
Occurrence recurrence_at(const Recurrence *recurrence, usec_t instant);
/* The first occurrence that begins later than the instant. */
Occurrence recurrence_after(const Recurrence *recurrence, usec_t instant);
/* The last occurrence, if the calendar has its last match later than the instant. "2027-01-04/14" does: it
 * means 4 and 18 January, and not each 14 days. Otherwise the result does not exist. */
[[nodiscard]] Occurrence recurrence_last(const Recurrence *recurrence, usec_t instant);

static inline bool occurrence_exists(Occurrence occurrence) {
        return occurrence.start != USEC_INFINITY;
}
