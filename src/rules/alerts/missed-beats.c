/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/missed-beats.h"

#include "alerts/account.h"
#include "base/limits.h"
#include "base/text.h"
#include "cluster/paths.h"
#include "consensus/clock.h"
#include "model/beat.h"
#include "model/stored-reasons.h"

#define NEXT_RUN_SOON_USEC USEC_PER_HOUR
#define VOTES_FOLLOW_USEC USEC_PER_MINUTE         /* after a beat or a deadline, with their rounds */
#define SERVER_RETRIES_USEC (3 * USEC_PER_MINUTE) /* for two attempts, also if each waits for dead nodes */

static bool is_excused(const Beat *beat) {
        return beat->excused_number == beat->number + 1;
}

/* ---- outages ---- */

/* The dates of beats come from any node's clock, so they are compared only if the reason names no beat. */
static bool has_reported_since(const CheckStatus *status, const Reason *reason, const Beat *beat) {
        if (reason->last_beat > 0)
                return reason->last_beat != beat->at;
        return reason->lacks_first_beat || beat->at >= status->since;
}

Reason *missed_beat_outage(const Value *value, const Beat *beat) {
        const CheckStatus *status = value_object(value, RECORD_STATUS, beat->check_id ?: "");
        g_autoptr(GPtrArray) reasons = NULL;

        if (!status || status->state != CHECK_DOWN || beat->number == 0)
                return NULL;
        if (beat->rescheduled_at >= status->since) /* a window has excused the outage */
                return NULL;
        reasons = stored_reasons_get(&check_status_type, status);
        FOREACH (const Reason, reason, reasons)
                if (reason_is_missing_beat(reason) && !has_reported_since(status, reason, beat))
                        return reason_copy(reason);
        return NULL;
}

/* ---- windows ---- */

/* Its grace time may have grown since. */
static bool was_down_before(const Value *value, const Beat *beat, usec_t instant) {
        const CheckStatus *status = value_object(value, RECORD_STATUS, beat->check_id);
        _cleanup_(reason_freep) Reason *outage = missed_beat_outage(value, beat);

        return outage && status->since < instant;
}

/* Whether the period explains the missing beat: it overlaps the time from when the beat was expected to the
 * end of its grace. A job that was already overdue before the window has a real outage. */
static bool was_missed_in(const Holds *holds, const Period *period, const Check *check, const Beat *beat) {
        _cleanup_(calendar_freep) Calendar *calendar = beat_calendar_new(check);
        const usec_t expected = beat_expected_after(check, calendar, beat, beat->at);
        const Incident *outage = value_incident(holds->value, check->id);

        if (expected >= period->end || period->end <= period->start)
                return false;
        if (usec_add(expected, beat_allowance(check, beat)) >= period->start &&
                        !was_down_before(holds->value, beat, period->start))
                return true;
        /* The beat was overdue before this period. If its outage has no time down, all of it was planned or
         * not observed, as when the beat was due in an earlier window that this one continues. */
        return outage && outage->phase == INCIDENT_OPEN && account_balance(holds, outage).down == 0;
}

/* A new deadline would bring a dead server up. */
static bool is_silent_at_end(
                const Holds *holds, const Period *period, const Check *check, const Beat *beat) {
        return beat_is_from_server(beat) && missed_beat_deadline(check, beat, holds->now) <= period->end;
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
                const bool has_succeeded = beat.number > 0 && !beat_is_failed_run(&beat);
                const bool is_rescheduled = beat.rescheduled_at > 0 &&
                                            !(is_excused(&beat) && beat.rescheduled_at == beat.absent_until);

                /* A window excuses neither a reported failure, nor a job that has never reported. */
                if (!period || !has_succeeded || is_rescheduled)
                        continue;
                if (holds_wait_until(holds, period->end) || !was_missed_in(holds, period, check, &beat))
                        continue;
                if (is_silent_at_end(holds, period, check, &beat))
                        continue;
                beat.rescheduled_at = period->end;
                delta_put_object(delta, RECORD_BEAT, beat_copy(&beat));
        }
}

/* ---- absences ---- */

/* A punctual beat may come this much before its time, because runs and clocks differ. */
static usec_t early_margin(const Check *check) {
        return beat_grace_for_early(check) / 5;
}

/* When the beat is missing, either after its grace time or after the longest run. */
static usec_t deadline_of(const Check *check, const Beat *beat, usec_t expected) {
        const usec_t overdue = usec_add(expected, beat_allowance(check, beat));

        if (beat->started_at == 0 || check->max_runtime == 0)
                return overdue;
        return MIN(overdue, usec_add(beat->started_at, check->max_runtime));
}

/* A job that has reported its start may end at any moment. */
static usec_t earliest_of(const Check *check, const Beat *beat, usec_t expected) {
        return MIN(usec_sub(expected, early_margin(check)), beat->started_at ?: USEC_INFINITY);
}

static bool has_time_to_retry(const Beat *beat, usec_t from, usec_t deadline) {
        return beat_is_from_server(beat) && usec_add(from, SERVER_RETRIES_USEC) <= deadline;
}

bool absence_excuses(Absence absence, const Check *check, const Beat *beat, usec_t expected) {
        const usec_t deadline = deadline_of(check, beat, expected);

        if (beat_is_failed_run(beat) || is_excused(beat) || has_time_to_retry(beat, absence.to, deadline))
                return false;
        return earliest_of(check, beat, expected) < absence.to && absence.from <= deadline;
}

static usec_t expected_by_record(const Check *check, const Calendar *calendar, const Beat *beat) {
        const usec_t expected = beat_expected_after(check, calendar, beat, beat->at);

        return expected < beat->rescheduled_at ? beat_expected(check, calendar, beat->rescheduled_at)
                                               : expected;
}

/* Findings keep a check down, and say nothing about the host's next beat. */
static bool is_down_as_late(const Value *value, const Beat *beat) {
        return value_is_down(value, beat->check_id) && !beat_has_findings(beat);
}

static bool has_put(const Delta *delta, const Beat *beat) {
        FOREACH (const DeltaOp, op, delta->ops)
                if (op->kind == RECORD_BEAT && g_str_equal(op->id, beat->check_id))
                        return true;
        return false;
}

static void excuse(Beat *beat, Absence absence) {
        if (beat->rescheduled_at == 0 || beat->rescheduled_at == beat->absent_until)
                beat->rescheduled_at = absence.to; /* for expected_by_record() */
        beat->absent_from = absence.from;
        beat->absent_until = absence.to;
        beat->excused_number = beat->number + 1;
}

void missed_beats_excuse_absence(Holds *holds, Absence absence, Delta *delta) {
        size_t n;
        Record *const *records = value_slice(holds->value, RECORD_BEAT, &n);

        if (n == 0 || absence.to == 0 || holds->is_disputed ||
                        !holds_wait_out(holds, absence.to, holds->timing->grace))
                return;
        for (size_t i = 0; i < n && delta->ops->len < TRANSITION_OPS_MAX; i++) {
                Beat beat = *(const Beat *) records[i]->object;
                const Check *check = value_object(holds->value, RECORD_CHECK, beat.check_id);
                _cleanup_(calendar_freep) Calendar *calendar = NULL;

                if (!check || is_excused(&beat) || beat.at >= absence.to ||
                                is_down_as_late(holds->value, &beat))
                        continue;
                calendar = beat_calendar_new(check);
                if (!absence_excuses(absence, check, &beat, expected_by_record(check, calendar, &beat)) ||
                                has_put(delta, &beat))
                        continue;
                excuse(&beat, absence);
                delta_put_object(delta, RECORD_BEAT, beat_copy(&beat));
        }
}

/* During a failover, the other nodes take beats, and keep them for the next master. */
void missed_beats_excuse_gap(Holds *holds, usec_t resumed, Delta *delta) {
        const Absence gap = { holds->skipped.from, holds->skipped.to };
        const bool is_short = usec_sub(gap.to, gap.from) < holds->timing->no_quorum / 10;
        const bool all_have_restarted = resumed > gap.from;

        if (value_n_voters(holds->value) == 1 || !is_short || all_have_restarted)
                missed_beats_excuse_absence(holds, gap, delta);
}

static usec_t first_run_after_absence(const Check *check, const Calendar *calendar, const Beat *beat) {
        return beat_expected(
                        check, calendar, usec_add(beat->absent_until, calendar ? early_margin(check) : 0));
}

usec_t missed_beat_next_chance(const Check *check, const Calendar *calendar, const Beat *beat, usec_t now) {
        /* An absence in the future comes from a wrong clock, and must not silence the check until then. */
        if (!is_excused(beat) || beat->absent_until > usec_add(now, CLOCK_AGREE_USEC))
                return 0;
        return first_run_after_absence(check, calendar, beat);
}

/* With all excuses so far. */
static usec_t expected_at_last(const Check *check, const Beat *beat, usec_t now) {
        _cleanup_(calendar_freep) Calendar *calendar = beat_calendar_new(check);

        return MAX(expected_by_record(check, calendar, beat),
                        missed_beat_next_chance(check, calendar, beat, now));
}

usec_t missed_beat_deadline(const Check *check, const Beat *beat, usec_t now) {
        return usec_add(expected_at_last(check, beat, now), beat_allowance(check, beat));
}

/* ---- no node takes beats over HTTP, or the line is dead ---- */

/* Whether the job may be trying to report now. One that was overdue before has a real outage. But a beat may
 * become overdue between the death of its line and the DOWN of its path, and the nodes then abstain. */
static bool may_be_reporting(Holds *holds, const Check *check, const Beat *beat) {
        usec_t expected;

        if (beat_is_failed_run(beat) || is_down_as_late(holds->value, beat))
                return false;
        expected = expected_at_last(check, beat, holds->now);
        if (holds->now > deadline_of(check, beat, expected) && check_dead_path(holds->value, check))
                return true;
        /* An earlier absence may have cost the end of a run. */
        if (is_excused(beat) && beat->started_at < beat->absent_until)
                return holds->now <= usec_add(expected, beat_allowance(check, beat));
        return !holds_wait_until(holds, earliest_of(check, beat, expected)) &&
               holds->now <= deadline_of(check, beat, expected);
}

/* A second absence since the last beat counts only if it has lasted beyond the deadline. */
static void end_unheard(const Holds *holds, const Check *check, Beat *beat) {
        const usec_t deadline = missed_beat_deadline(check, beat, holds->now);
        const bool counts = !is_excused(beat) || holds->now > deadline;

        if (counts && !has_time_to_retry(beat, holds->now, deadline))
                excuse(beat, (Absence){ MIN(beat->unheard_from, holds->now), holds->now });
        beat->unheard_from = 0;
}

/* A sender with one URL is not to blame while its node is dead. But if a sender knows three nodes and
 * reaches none, its silence is real. With beat_url, a sender usually has only that address. */
bool missed_beat_needs_last_node(const Value *value, const Beat *last) {
        const ClusterMeta *meta = value_meta(value);

        if (last->known_nodes > 0)
                return last->known_nodes == 1;
        return meta && text_is_set(meta->beat_url);
}

static Receivers receivers_after(const Value *value, const JobReceivers *of_jobs, const Beat *last) {
        size_t n;
        Record *const *peers = value_slice(value, RECORD_PEER, &n);

        if (!missed_beat_needs_last_node(value, last))
                return of_jobs->anywhere;
        for (size_t i = 0; i < MIN(n, G_N_ELEMENTS(of_jobs->by_node)); i++)
                if (g_strcmp0(peers[i]->id, last->node_id) == 0)
                        return of_jobs->by_node[i];
        return of_jobs->anywhere;
}

static Receivers receivers_within_reach(
                const Value *value, const JobReceivers *of_jobs, const Check *check, const Beat *last) {
        if (check_dead_path(value, check))
                return RECEIVERS_NONE;
        return last->over_http ? receivers_after(value, of_jobs, last) : RECEIVERS_SOME;
}

void missed_beats_follow_receivers(Holds *holds, const JobReceivers *of_jobs, Delta *delta) {
        size_t n;
        Record *const *records = value_slice(holds->value, RECORD_BEAT, &n);

        for (size_t i = 0; i < n && delta->ops->len < TRANSITION_OPS_MAX; i++) {
                const Beat *last = records[i]->object;
                const Check *check = value_object(holds->value, RECORD_CHECK, last->check_id);
                const Receivers receivers =
                                check ? receivers_within_reach(holds->value, of_jobs, check, last)
                                      : RECEIVERS_UNKNOWN;
                Beat beat;

                if (receivers == RECEIVERS_UNKNOWN)
                        continue;
                if (beat_is_unheard(last) == (receivers == RECEIVERS_NONE) || has_put(delta, last))
                        continue;
                if (receivers == RECEIVERS_NONE && !may_be_reporting(holds, check, last))
                        continue;
                beat = *last;
                if (receivers == RECEIVERS_NONE)
                        beat.unheard_from = holds->now;
                else
                        end_unheard(holds, check, &beat);
                delta_put_object(delta, RECORD_BEAT, beat_copy(&beat));
        }
}

/* ---- messages ---- */

bool missed_beat_is_unknown(Holds *holds, const Check *check) {
        const Beat *beat = value_object(holds->value, RECORD_BEAT, check->id);
        _cleanup_(calendar_freep) Calendar *calendar = NULL;
        usec_t next;

        if (!beat || beat->excused_number == 0 || beat_is_unheard(beat))
                return false;
        if (beat->excused_number == beat->number) /* the next run has reported */
                return holds_wait_out(holds, beat->at, VOTES_FOLLOW_USEC);

        calendar = beat_calendar_new(check);
        next = missed_beat_next_chance(check, calendar, beat, holds->now);
        if (next == 0)
                return false;
        next = usec_add(next, beat_allowance(check, beat));
        return holds_wait_until(holds, usec_add(next, check_interval(check) + VOTES_FOLLOW_USEC));
}

static bool node_is_in_maintenance(Holds *holds, const char *node_id) {
        const Check *node = value_object(holds->value, RECORD_CHECK, node_id ?: "");

        return node && holds_period(holds, node, holds->timing->grace);
}

bool missed_beat_is_harmless(Holds *holds, const Check *check) {
        const Beat *beat = value_object(holds->value, RECORD_BEAT, check->id);
        _cleanup_(calendar_freep) Calendar *calendar = NULL;

        if (!beat)
                return false;
        if (beat_is_unheard(beat))
                return node_is_in_maintenance(holds, beat->node_id);
        if (!missed_beat_is_unknown(holds, check))
                return false;
        if (!is_excused(beat))
                return true;
        calendar = beat_calendar_new(check);
        return first_run_after_absence(check, calendar, beat) <=
               usec_add(beat->absent_until, early_margin(check) + NEXT_RUN_SOON_USEC);
}
