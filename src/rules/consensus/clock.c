/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "consensus/clock.h"

#include "problems/hints.h"

#include <string.h>

#define COMPARE_EVERY_USEC (100 * USEC_PER_MSEC) /* voters also come and go without a heartbeat */
#define LATE_USEC (3 * USEC_PER_SEC)             /* until further heartbeats have replaced a late one */

typedef struct Readings {
        usec_t clocks[PEERS_MAX]; /* in ascending order */
        size_t n;
        size_t n_voters;
} Readings;

static usec_t corrected(usec_t time, int64_t correction) {
        return correction < 0 ? usec_sub(time, (usec_t) -correction) : usec_add(time, (usec_t) correction);
}

/* ---- the voters' clocks ---- */

static void add_reading(Readings *readings, usec_t time) {
        size_t i = readings->n++;

        time = MIN(time, RFC3339_LAST_USEC);
        for (; i > 0 && readings->clocks[i - 1] > time; i--)
                readings->clocks[i] = readings->clocks[i - 1];
        readings->clocks[i] = time;
}

static void read_voters(const ClusterClock *clock, const Liveness *liveness, const Value *value,
                const char *node_id, Readings *ret) {
        *ret = (Readings){ .n_voters = MIN(value_n_voters(value), PEERS_MAX) };
        for (size_t i = 0; i < ret->n_voters; i++) {
                const char *voter = value_voter(value, i);
                const Heartbeat *said = liveness_last_said(liveness, clock->boottime, voter);
                usec_t age = said ? clock->boottime - liveness_find(liveness, voter)->said_at : 0;

                if (strcmp(voter, node_id) == 0)
                        add_reading(ret, clock->realtime);
                else if (said && said->history)
                        add_reading(ret, usec_add(said->history->realtime, age));
        }
}

/* The clocks agree if a majority of the voters lies within CLOCK_AGREE_USEC of each other. So 12:00:00,
 * 12:00:05 and 13:00:00 agree, and the cluster's time is their median, 12:00:05. But 11:00, 12:00 and 13:00
 * are disputed. */
static ClockState state_of(const Readings *readings) {
        size_t most = 0;

        if (readings->n * 2 <= readings->n_voters)
                return CLOCK_UNHEARD;
        for (size_t first = 0, last = 0; last < readings->n; last++) {
                while (readings->clocks[last] - readings->clocks[first] > CLOCK_AGREE_USEC)
                        first++;
                most = MAX(most, last - first + 1);
        }
        return most * 2 > readings->n_voters ? CLOCK_AGREED : CLOCK_DISPUTED;
}

/* In a dispute, each node takes the clock that is nearest to the time of the last commit, or to its own
 * course before the first commit. So the time keeps its course while one live clock is still right.
 * course: 0 if the node has never compared its clock. */
static usec_t choose(const Readings *readings, ClockState state, const History *history, usec_t course) {
        usec_t chosen = readings->clocks[(readings->n - 1) / 2];
        usec_t last = history ? history->until * USEC_PER_SEC : course;

        if (state == CLOCK_AGREED || last == 0)
                return chosen;
        for (size_t i = 0; i < readings->n; i++)
                if (usec_distance(readings->clocks[i], last) < usec_distance(chosen, last))
                        chosen = readings->clocks[i];
        return chosen;
}

/* ---- the correction ---- */

/* Returns the cluster's time. A late heartbeat looks like a clock that was set back. So the time falls
 * behind both its course and the host's clock only if further heartbeats confirm that. */
static usec_t follow(ClusterClock *clock, usec_t course, usec_t chosen) {
        usec_t least = MIN(course, clock->realtime);
        bool may_be_late = clock->was_heard && usec_add(chosen, CLOCK_TOLERANCE_USEC) < least;

        clock->late_since = may_be_late ? clock->late_since ?: clock->boottime : 0;
        if (may_be_late && clock->boottime < clock->late_since + LATE_USEC)
                return course;
        /* Readings vary with the delay of heartbeats. So the host's clock counts if it is within 1 s of the
         * chosen one, and otherwise the time keeps its course while that is within 2 s. */
        if (usec_distance(chosen, clock->realtime) <= CLOCK_TOLERANCE_USEC / 2)
                return clock->realtime;
        return usec_distance(chosen, course) <= CLOCK_TOLERANCE_USEC ? course : chosen;
}

static void set(ClusterClock *clock, ClockState state, usec_t time, const Readings *readings) {
        int64_t correction = (int64_t) time - (int64_t) clock->realtime;
        usec_t behind = state == CLOCK_DISPUTED ? usec_sub(time, readings->clocks[0]) : 0;
        usec_t ahead = state == CLOCK_DISPUTED ? usec_sub(readings->clocks[readings->n - 1], time) : 0;

        if (state == clock->state && correction == clock->correction &&
                        usec_distance(behind, clock->behind) <= CLOCK_TOLERANCE_USEC &&
                        usec_distance(ahead, clock->ahead) <= CLOCK_TOLERANCE_USEC)
                return;
        clock->state = state;
        clock->correction = correction;
        clock->behind = behind;
        clock->ahead = ahead;
        clock->n_changes++;
}

void clock_update(ClusterClock *clock, const Liveness *liveness, const Value *value, const char *node_id,
                usec_t boottime, usec_t realtime) {
        usec_t expected = clock_of_host(clock, boottime), course;
        bool is_set = usec_distance(realtime, expected) > CLOCK_TOLERANCE_USEC;
        Readings readings;
        ClockState state;

        clock->boottime = boottime;
        clock->realtime = MIN(realtime, RFC3339_LAST_USEC);
        if (!is_set && boottime < clock->compare_at)
                return;

        clock->compare_at = boottime + COMPARE_EVERY_USEC;
        read_voters(clock, liveness, value, node_id, &readings);
        state = state_of(&readings);
        course = corrected(is_set && clock->was_heard ? expected : clock->realtime, clock->correction);
        if (state == CLOCK_UNHEARD)
                clock->late_since = 0;
        else {
                usec_t chosen = choose(
                                &readings, state, value_history(value), clock->was_heard ? course : 0);

                course = follow(clock, course, chosen);
                clock->was_heard = true;
        }
        set(clock, state, course, &readings);
}

const char *clock_problem(const ClusterClock *clock) {
        if (clock->state == CLOCK_DISPUTED)
                return hint_text(HINT_CLOCKS_DISAGREE);
        if (ABS(clock->correction) > (int64_t) CLOCK_AGREE_USEC)
                return hint_text(HINT_CLOCK_WRONG);
        return NULL;
}

usec_t clock_of_host(const ClusterClock *clock, usec_t boottime) {
        return usec_add(clock->realtime, usec_sub(boottime, clock->boottime));
}

usec_t clock_of_cluster(const ClusterClock *clock, usec_t boottime) {
        return corrected(clock_of_host(clock, boottime), clock->correction);
}
