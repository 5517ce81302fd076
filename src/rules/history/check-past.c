/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The events are read in steps. A step is one entry, or all entries of a snapshot. Its events change the
 * Status, and only the difference at its end counts. So a snapshot that repeats a state changes nothing. */

#include "history/check-past.h"

#include "base/text.h"
#include "model/incident.h"

#define NO_INCIDENT G_MAXUINT

typedef struct Status {
        const HistoryEvent *check; /* NULL: it does not exist */
        bool disabled;
        CheckState state;
        unsigned incident;   /* if it is down */
        const char *cause;   /* likewise */
        Interval excused;    /* alerts/excuse.h */
        int64_t blind_since; /* TIME_OPEN: it is not blind */
} Status;

static const Status no_status = { .incident = NO_INCIDENT, .blind_since = TIME_OPEN };
/* Stands for the event that added a check, if that entry is missing. */
static const HistoryEvent added_in_hole = { .kind = HISTORY_CHECK };

typedef struct Reader {
        const ClusterPast *cluster;
        const char *check_id;
        CheckPast *past;
        Status before; /* the current step */
        Status now;
        int64_t at;         /* of the current step */
        uint64_t last;      /* its last entry */
        int64_t lost_since; /* a hole hides the time from then on; TIME_OPEN: none does */
        bool ends_loss;     /* the step is a complete snapshot */
        GPtrArray *of_mark; /* the step's responses to a mark, which it may also begin; may be NULL */
        int64_t absent_since, disabled_since, tagged_since, unknown_since, down_since, state_since;
        usec_t last_failure; /* as in MarkStep */
} Reader;

/* ---- incidents ---- */

static void past_outage_free(void *p) {
        PastOutage *outage = p;

        g_free(outage->cause);
        g_free(outage->withdrawn_by);
        g_free(outage->withdrawn_reason);
        g_free(outage);
}

static void past_incident_free(void *p) {
        PastIncident *incident = p;

        (void) history_incident_free(incident->key);
        g_free(incident->cause);
        g_free(incident->target_changes);
        g_strfreev(incident->later_causes);
        g_ptr_array_unref(incident->outages);
        g_strfreev(incident->notified);
        g_clear_pointer(&incident->known_as, g_ptr_array_unref);
        g_strfreev(incident->masked);
        g_free(incident->acknowledged_by);
        g_free(incident->acknowledged_reason);
        g_clear_pointer(&incident->responses, g_ptr_array_unref);
        g_free(incident);
}

static PastIncident *incident_at(const Reader *reader, unsigned index) {
        return index == NO_INCIDENT ? NULL : g_ptr_array_index(reader->past->incidents, index);
}

/* Only the latest incident can reopen, or be notified. */
static unsigned find_incident(const Reader *reader, const HistoryIncident *key) {
        const unsigned n = reader->past->incidents->len;

        if (n == 0 || !history_incident_equal(incident_at(reader, n - 1)->key, key))
                return NO_INCIDENT;
        return key || reader->before.incident == n - 1 ? n - 1 : NO_INCIDENT;
}

/* Of the state that the current step sets. */
static int64_t state_start(const Reader *reader) {
        /* The entry that ended the previous outage may be lost. */
        const bool is_new = reader->before.state != CHECK_DOWN || reader->down_since > reader->state_since;

        return reader->now.state == CHECK_DOWN && is_new ? reader->down_since : reader->at;
}

static unsigned add_incident(Reader *reader, const HistoryEvent *event) {
        PastIncident *incident = g_new(PastIncident, 1);
        const int64_t from = reader->cluster->from;

        *incident = (PastIncident){
                .key = history_incident_copy(event->incident),
                .time = { state_start(reader), reader->at },
                .found = reader->at,
                .began_earlier = reader->at <= from ||
                                 (event->incident &&
                                                 (int64_t) (event->incident->since / USEC_PER_SEC) < from),
                .keeps_ids = event->keeps_ids || event->keeps_steps,
                .keeps_steps = event->keeps_steps,
                .outages = g_ptr_array_new_with_free_func(past_outage_free),
                .cause = g_strdup(event->detail),
                .target_changes = g_strdup(event->target_changes),
        };
        g_ptr_array_add(reader->past->incidents, incident);
        return reader->past->incidents->len - 1;
}

static void add_once(char ***list, const char *text, unsigned max) {
        const unsigned n = *list ? g_strv_length(*list) : 0;

        if (!text_is_set(text) || n >= max || strv_has(*list, text))
                return;
        *list = g_renew(char *, *list, n + 2);
        (*list)[n] = g_strdup(text);
        (*list)[n + 1] = NULL;
}

static void continue_incident(PastIncident *incident, const char *cause) {
        if (g_strcmp0(cause, incident->cause) != 0)
                add_once(&incident->later_causes, cause, PAST_LATER_CAUSES_MAX);
}

static void read_state(Reader *reader, const HistoryEvent *event) {
        reader->now.state = event->state;
        reader->now.incident = NO_INCIDENT;
        reader->now.excused = (Interval){};
        if (event->state != CHECK_DOWN)
                return;
        if (reader->before.state != CHECK_DOWN || event->lead > 0)
                reader->down_since = MAX(reader->at - (int64_t) MIN(event->lead, (uint64_t) G_MAXINT),
                                reader->state_since);
        reader->now.excused = (Interval){ MAX((int64_t) event->since, reader->down_since),
                (int64_t) event->until };
        reader->now.cause = event->detail;
        reader->now.incident = find_incident(reader, event->incident);
        if (reader->now.incident == NO_INCIDENT)
                reader->now.incident = add_incident(reader, event);
        else
                continue_incident(incident_at(reader, reader->now.incident), event->detail);
        incident_at(reader, reader->now.incident)->found_late =
                        onset_is_late(event->onset, reader->past->is_node);
}

static void add_told_cause(PastIncident *incident, const char *cause) {
        if (!text_is_set(cause) || g_strcmp0(cause, incident->cause) == 0)
                return;
        add_once(&incident->later_causes, cause, PAST_TOLD_CAUSES_MAX);
        if (!strv_has(incident->later_causes, cause))
                add_once(&incident->later_causes, "more causes", PAST_TOLD_CAUSES_MAX + 1);
}

/* was_open: the incident or mark of the response was there before the current step */
static ResponseSource response_source(const Reader *reader, bool was_open) {
        if (!reader->ends_loss)
                return RESPONSE_OWN_ENTRY;
        return was_open && reader->lost_since == TIME_OPEN ? RESPONSE_REPEATED : RESPONSE_RECOVERED;
}

static void read_response(Reader *reader, const HistoryEvent *event) {
        const unsigned index = find_incident(reader, event->incident);
        PastIncident *incident = incident_at(reader, index);

        if (event->unstable_since > 0) {
                reader->of_mark = reader->of_mark ?: g_ptr_array_new();
                g_ptr_array_add(reader->of_mark, (HistoryEvent *) event);
                return;
        }
        if (!incident)
                return;
        responses_add(&incident->responses, event, reader->at,
                        response_source(reader, /* was_open= */ reader->before.incident == index));
        if (event->kind == HISTORY_NOTIFIED) {
                add_once(&incident->notified, event->name, G_MAXUINT);
                if (event->masks_keys)
                        add_once(&incident->masked, event->name, G_MAXUINT);
                known_as_update(&incident->known_as, event);
                add_told_cause(incident, event->detail);
                return;
        }
        g_free(incident->acknowledged_by);
        g_free(incident->acknowledged_reason);
        incident->acknowledged_by = g_strdup(event->name);
        incident->acknowledged_reason = g_strdup(event->detail);
}

/* ---- the end of a step ---- */

static unsigned open_incident(const Status *status) {
        return status->check && !status->disabled ? status->incident : NO_INCIDENT;
}

static void begin_outage(const Reader *reader, PastIncident *incident) {
        const bool is_first = incident->outages->len == 0;
        PastOutage *outage = g_new(PastOutage, 1);

        *outage = (PastOutage){
                .time = { is_first ? incident->time.start : state_start(reader), TIME_OPEN },
                .found = is_first ? incident->found : reader->at,
                .found_in = reader->last,
                .cause = g_strdup(is_first ? incident->cause : reader->now.cause),
        };
        g_ptr_array_add(incident->outages, outage);
        incident->time.end = TIME_OPEN;
}

static void end_outage(const Reader *reader, PastIncident *incident) {
        PastOutage *outage = incident->outages->pdata[incident->outages->len - 1];

        incident->time.end = outage->time.end = reader->at;
        outage->ended_in = reader->last;
        incident->has_recovered = outage->has_recovered = reader->now.state == CHECK_UP;
        outage->n_causes = incident->later_causes ? g_strv_length(incident->later_causes) : 0;
}

static void settle_incident(Reader *reader) {
        PastIncident *before = incident_at(reader, open_incident(&reader->before)),
                     *now = incident_at(reader, open_incident(&reader->now));

        if (before == now)
                return;
        if (before)
                end_outage(reader, before);
        if (now)
                begin_outage(reader, now);
}

static bool is_covered(const Reader *reader, const HistoryEvent *event) {
        const Period period = { .checks = event->checks, .tags = event->tags, .all = event->all };

        return period_covers(&period, reader->check_id, reader->before.check->tags);
}

static bool lacks_result(const Status *status) {
        return status->check && !status->disabled && status->state == CHECK_UNKNOWN;
}

/* A job has time until its first beat is due, and then its check is down. Other checks get a minute. If the
 * entries that are read begin with the wait, it may be much older. */
static void end_wait(Reader *reader, int64_t end) {
        if (!reader->before.check->waits)
                return;
        if (reader->before.check->is_beat ||
                        (reader->unknown_since > reader->cluster->from &&
                                        end - reader->unknown_since <= HISTORY_FIRST_RESULT_SEC))
                timeline_await(reader->past->timeline, reader->unknown_since, end);
}

/* The check had the tags of Reader.before from tagged_since to `end`. */
static void cover_maintenance(Reader *reader, int64_t end) {
        const GArray *upkeeps = reader->cluster->upkeeps;

        for (unsigned i = 0; reader->before.check && i < upkeeps->len; i++) {
                const Upkeep *upkeep = &g_array_index(upkeeps, Upkeep, i);
                const Interval time = { MAX(upkeep->time.start, reader->tagged_since),
                        MIN(upkeep->time.end, end) };

                if (time.start < time.end && is_covered(reader, upkeep->period))
                        timeline_cover(reader->past->timeline, TIME_MAINTENANCE, time.start, time.end);
        }
        reader->tagged_since = end;
}

static void end_blind(Reader *reader, int64_t end) {
        const Interval time = { reader->before.blind_since, end };

        if (time.start >= time.end)
                return;
        timeline_cover(reader->past->timeline, TIME_BLIND, time.start, time.end);
        g_array_append_val(reader->past->blind, time);
}

static void end_excuse(Reader *reader, int64_t end) {
        const Interval *time = &reader->before.excused;

        timeline_cover(reader->past->timeline, TIME_MAINTENANCE, time->start, MIN(time->end, end));
}

static void settle_mark(Reader *reader) {
        const MarkStep step = {
                .before = reader->before.check,
                .now = reader->now.check,
                .last_failure = reader->last_failure,
                .at = reader->at,
                .is_snapshot = reader->ends_loss,
                .follows_hole = reader->lost_since != TIME_OPEN,
        };
        g_autoptr(GPtrArray) responses = TAKE_PTR(reader->of_mark);
        PastMark *mark = past_marks_follow(reader->past->marks, &step);

        if (!mark)
                return;
        FOREACH (const HistoryEvent, event, responses) {
                const bool was_open = step.before && step.before->unstable_since == mark->key;

                if (event->kind == HISTORY_NOTIFIED)
                        add_once(&mark->notified, event->name, G_MAXUINT);
                responses_add(&mark->responses, event, reader->at, response_source(reader, was_open));
        }
}

static void settle(Reader *reader) {
        const Status *before = &reader->before;
        Timeline *timeline = reader->past->timeline;
        Status *now = &reader->now;

        /* A check that appears after a hole may have existed since the hole began. */
        if (!before->check && now->check)
                timeline_cover(timeline, TIME_ABSENT, reader->absent_since,
                                MIN(reader->at, reader->lost_since));
        if (before->check && !now->check)
                reader->absent_since = reader->at;
        if (before->check != now->check)
                cover_maintenance(reader, reader->at);
        if (before->excused.start != now->excused.start || before->excused.end != now->excused.end)
                end_excuse(reader, reader->at);

        if (before->disabled && !now->disabled)
                timeline_cover(timeline, TIME_DISABLED, reader->disabled_since, reader->at);
        if (!before->disabled && now->disabled)
                reader->disabled_since = reader->at;

        if (lacks_result(before) && !lacks_result(now))
                end_wait(reader, reader->at);
        if (!lacks_result(before) && lacks_result(now))
                reader->unknown_since = reader->at;

        if (now->blind_since == TIME_OPEN)
                end_blind(reader, state_start(reader));
        else
                now->blind_since = MIN(now->blind_since, before->blind_since);

        if (before->state != now->state || before->incident != now->incident) {
                timeline_set_state(timeline, state_start(reader), now->state, now->incident);
                reader->state_since = reader->at;
        }
        settle_incident(reader);
        settle_mark(reader);

        if (reader->ends_loss)
                reader->lost_since = TIME_OPEN;
        reader->ends_loss = false;
        reader->last_failure = 0;
        reader->before = *now;
}

/* ---- withdrawals ---- */

static Interval withdrawn_time(const Reader *reader, const DatedEvent *dated) {
        return (Interval){ cluster_past_date(reader->cluster, dated->number, (int64_t) dated->event->since),
                cluster_past_date(reader->cluster, dated->number, (int64_t) dated->event->until) };
}

/* An outage, and so its withdrawal, can be shorter than a second. */
static bool covers(Interval withdrawn, Interval outage) {
        return withdrawn.start == outage.start || withdrawn.end == outage.end ||
               (withdrawn.start < outage.end && outage.start < withdrawn.end);
}

/* The newest event about the outage counts. */
static void apply_withdrawal(
                Reader *reader, const GArray *events, const HistoryIncident *key, PastOutage *outage) {
        for (unsigned i = events->len; i-- > 0;) {
                const DatedEvent *dated = &g_array_index(events, DatedEvent, i);
                const Interval time = withdrawn_time(reader, dated);

                if (!covers(time, outage->time) || !history_incident_equal(dated->event->incident, key))
                        continue;
                if (dated->event->removed)
                        return;
                outage->withdrawal = i + 1;
                outage->withdrawn_by = g_strdup(dated->event->name ?: "");
                outage->withdrawn_reason = g_strdup(dated->event->detail);
                timeline_withdraw(
                                reader->past->timeline, outage->time.start, MIN(outage->time.end, time.end));
                return;
        }
}

static void apply_withdrawals(Reader *reader) {
        const GArray *events = g_hash_table_lookup(reader->cluster->withdrawals, reader->check_id);

        if (!events)
                return;
        FOREACH (const PastIncident, incident, reader->past->incidents)
                FOREACH (PastOutage, outage, incident->outages)
                        apply_withdrawal(reader, events, incident->key, outage);
}

/* ---- steps ---- */

static void begin_step(Reader *reader, uint64_t last, int64_t at) {
        settle(reader);
        reader->last = last;
        reader->at = MAX(reader->at, at);
}

static void read_restart(Reader *reader, const Restart *restart) {
        begin_step(reader, restart->numbers.last, restart->at);
        if (restart->is_hole) {
                reader->lost_since = MIN(reader->lost_since, reader->at);
                reader->now.disabled = false;
                reader->now.excused = (Interval){};
        } else {
                reader->ends_loss = true;
                reader->now = no_status;
        }
}

/* The end of an outage can name the time after its last evidence: alerts/last-evidence.h. */
static void read_doubt(Reader *reader, const HistoryEvent *event) {
        const bool is_removal = event->kind == HISTORY_CHECK && event->removed;
        const bool is_other_state = event->kind == HISTORY_STATE && event->state != CHECK_DOWN;

        if ((is_removal || is_other_state) && reader->before.state == CHECK_DOWN && event->since > 0)
                timeline_cover(reader->past->timeline, TIME_BLIND,
                                MAX((int64_t) event->since, reader->down_since + 1), reader->at);
}

static void read_event(Reader *reader, const DatedEvent *dated) {
        const HistoryEvent *event = dated->event;

        if (dated->number > reader->last)
                begin_step(reader, dated->number,
                                cluster_past_date(reader->cluster, dated->number, dated->at));

        read_doubt(reader, event);
        if (event->kind == HISTORY_CHECK && event->removed) {
                reader->now = no_status;
                reader->last_failure = event->unstable_until;
        } else if (event->kind == HISTORY_CHECK) {
                reader->now.check = event;
                reader->last_failure = event->unstable_until;
                reader->past->is_node = event->is_node;
                reader->past->is_beat = event->is_beat;
                reader->past->no_default_alerts = event->no_default_alerts;
                reader->now.disabled = event->disabled;
                if (event->state == CHECK_UP)
                        read_state(reader, event);
        } else if (event->kind == HISTORY_STATE) {
                if (!reader->now.check && reader->lost_since != TIME_OPEN)
                        reader->now.check = &added_in_hole;
                read_state(reader, event);
        } else if (event->kind == HISTORY_BLIND)
                reader->now.blind_since =
                                event->removed ? TIME_OPEN : MIN((int64_t) event->since, reader->at);
        else
                read_response(reader, event);
}

static void finish(Reader *reader) {
        const GArray *gaps = reader->cluster->gaps;
        Timeline *timeline = reader->past->timeline;

        settle(reader);
        reader->past->exists = reader->now.check;
        if (!reader->now.check)
                timeline_cover(timeline, TIME_ABSENT, reader->absent_since, TIME_OPEN);
        if (reader->now.disabled)
                timeline_cover(timeline, TIME_DISABLED, reader->disabled_since, TIME_OPEN);
        if (lacks_result(&reader->now))
                end_wait(reader, reader->cluster->until);
        cover_maintenance(reader, TIME_OPEN);
        end_excuse(reader, TIME_OPEN);
        end_blind(reader, TIME_OPEN);
        apply_withdrawals(reader);
        for (unsigned i = 0; i < gaps->len; i++)
                timeline_cover(timeline, TIME_BLIND, g_array_index(gaps, Interval, i).start,
                                g_array_index(gaps, Interval, i).end);
}

CheckPast *check_past_new(const ClusterPast *cluster, const char *check_id, const GArray *events) {
        const GArray *restarts = cluster->restarts;
        CheckPast *past = g_new(CheckPast, 1);
        Reader reader = {
                .cluster = cluster,
                .check_id = check_id,
                .past = past,
                .before = no_status,
                .now = no_status,
                .at = INT64_MIN,
                .lost_since = TIME_OPEN,
                .absent_since = INT64_MIN,
        };
        unsigned r = 0;

        *past = (CheckPast){
                .timeline = timeline_new(INT64_MIN, cluster->until),
                .incidents = g_ptr_array_new_with_free_func(past_incident_free),
                .blind = g_array_new(FALSE, FALSE, sizeof(Interval)),
                .marks = past_marks_new(),
        };
        for (unsigned i = 0; i < events->len; i++) {
                const DatedEvent *dated = &g_array_index(events, DatedEvent, i);

                for (; r < restarts->len &&
                                g_array_index(restarts, Restart, r).numbers.first <= dated->number;
                                r++)
                        read_restart(&reader, &g_array_index(restarts, Restart, r));
                read_event(&reader, dated);
        }
        for (; r < restarts->len; r++)
                read_restart(&reader, &g_array_index(restarts, Restart, r));
        finish(&reader);
        return past;
}

CheckPast *check_past_free(CheckPast *past) {
        if (!past)
                return NULL;

        (void) timeline_free(past->timeline);
        g_ptr_array_unref(past->incidents);
        g_array_unref(past->blind);
        g_ptr_array_unref(past->marks);
        g_free(past);
        return NULL;
}
