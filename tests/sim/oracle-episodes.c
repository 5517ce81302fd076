/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* An episode lasts as long as one mark "unstable", or until the last STABLE if the mark returns before that.
 * Each alert with the shortest delay of its own gets one UNSTABLE, once the failures have lasted for the
 * delay. Only these alerts get its end: STABLE, or CLOSED if the check is no longer watched for it. Both
 * events wait for an outage, and for the calm time after the alert's last one. oracle-marks.c judges the
 * mark itself. */

#include "config/report-fit.h"
#include "model/item-note.h"
#include "model/path.h"
#include "oracle.h"

#define POLL_USEC (5 * USEC_PER_SEC) /* until the master looks for a late failure again */

/* What one alert was sent about one episode. */
typedef struct Reader {
        char *incident, *check_id, *alert_id;
        const Made *told;              /* NULL: it does not wait for an end */
        const Made *unstable, *stable; /* the last ones; NULL: none */
        bool is_unwatched;             /* the mark has ended without STABLE */
        usec_t overdue;
} Reader;

void reader_free(void *data) {
        Reader *reader = data;

        g_free(reader->incident);
        g_free(reader->check_id);
        g_free(reader->alert_id);
        g_free(reader);
}

static Reader *reader_of(Sim *sim, const char *incident, const char *check_id, const Alert *alert) {
        Reader *new;

        FOREACH (Reader, reader, sim->oracle->readers)
                if (g_str_equal(reader->incident, incident) && g_str_equal(reader->alert_id, alert->id))
                        return reader;
        new = g_new(Reader, 1);
        *new = (Reader){ g_strdup(incident), g_strdup(check_id), g_strdup(alert->id) };
        g_ptr_array_add(sim->oracle->readers, new);
        return new;
}

static bool moment_knows_mark(const Moment *at, const Check *check, const Alert *alert) {
        const char *mark = check ? mark_of(at->value, check->id) : NULL;
        const Incident *incident = mark ? value_object(at->value, RECORD_INCIDENT, mark) : NULL;
        const IncidentAlert *sent = incident ? incident_find_alert(incident, alert->id) : NULL;
        const Notice *notice = sent ? value_object(at->value, RECORD_NOTICE, sent->notice_id ?: "") : NULL;

        return sent && sent->knows && !(notice && oracle_is_refused(notice, /* for_certain= */ true));
}

bool episodes_yield_to_outage(const Value *value, const char *check_id, const Alert *alert) {
        const CheckStatus *status = value_object(value, RECORD_STATUS, check_id);
        const Incident *outage =
                        status ? value_object(value, RECORD_INCIDENT, status->incident ?: "") : NULL;
        const IncidentAlert *sent = outage ? incident_find_alert(outage, alert->id) : NULL;

        return (status && status->state == CHECK_DOWN) || (sent && sent->knows);
}

bool episodes_is_about(const NoticeItem *item) {
        return strstr(item->incident, "-unstable-");
}

/* ---- what may be sent ---- */

/* also_settling: whether a dependency counts that no longer has enough drops. */
static bool has_known_dependency(
                const Moment *at, const Check *check, const Alert *alert, bool also_settling) {
        for (unsigned i = 0; check_dependency_at(check, i); i++) {
                const Check *other = value_check(at->value, check_dependency_at(check, i));
                const CheckStatus *status = other ? value_object(at->value, RECORD_STATUS, other->id) : NULL;

                if (status && moment_knows_mark(at, other, alert) &&
                                (also_settling || status->instability != INSTABILITY_SETTLING))
                        return true;
                if (other && has_known_dependency(at, other, alert, also_settling))
                        return true;
        }
        return false;
}

static bool is_behind_dependency(const Moment *at, const Check *check, const Alert *alert) {
        const CheckStatus *status = value_object(at->value, RECORD_STATUS, check->id);
        const Incident *episode = value_object(at->value, RECORD_INCIDENT, status->unstable_incident);
        const IncidentAlert *sent = episode ? incident_find_alert(episode, alert->id) : NULL;

        return moment_is_within(at, status->unstable_since, at->rules->behind) &&
               has_known_dependency(at, check, alert, /* also_settling= */ sent && sent->behind);
}

/* The delay of the check plays no part here. Nor does a minute, unless the alert wakes people. An alert with
 * tags does not count for a default alert. */
static bool has_earlier_alert(const Moment *at, const Check *check, const Alert *alert) {
        size_t n;
        Record *const *records = value_slice(at->value, RECORD_ALERT, &n);

        if (alert->after_usec <= USEC_PER_MINUTE && alert_takes_reports(alert))
                return false;
        for (size_t i = 0; i < n; i++) {
                const Alert *other = records[i]->object;

                if (other->after_usec < alert->after_usec && oracle_applies(at->value, other, check) &&
                                !other->customer && !moment_is_off_duty(at, other) &&
                                !(alert->is_default && alert_has_tags(other)))
                        return true;
        }
        return false;
}

/* Why an alert that does not know the mark gets no UNSTABLE now, or NULL. */
static const char *find_hold(const Moment *at, const Check *check, const Alert *alert) {
        const CheckStatus *status = value_object(at->value, RECORD_STATUS, check->id);

        if (has_earlier_alert(at, check, alert))
                return "an alert with a shorter delay is on duty";
        if (episodes_yield_to_outage(at->value, check->id, alert))
                return "an outage goes first";
        if (is_behind_dependency(at, check, alert))
                return "the alert knows that a dependency is unstable";
        return moment_hold(at, check, alert, status->unstable_since);
}

static bool has_failed_for_delay(
                const Sim *sim, const Moment *at, const Check *check, const Alert *alert, bool surely) {
        const CheckStatus *status = value_object(at->value, RECORD_STATUS, check->id);
        const usec_t from = MAX(status->unstable_since + delay_of(check, alert), status->down_end);

        return (surely || !moment_is_within(at, from, 0)) &&
               marks_majority_failed(sim, at->value, check, from, surely);
}

/* Whether the alert has had that event in another message within the calm time. The master forgets one that
 * has failed, and those about a check that is no longer watched. made: the new message, or NULL. */
static bool is_spaced(const Sim *sim, const Moment *at, const Alert *alert, NoticeEvent event,
                const Made *made, bool surely) {
        FOREACH (const Reader, reader, sim->oracle->readers) {
                const Made *last = event == NOTICE_UNSTABLE ? reader->unstable : reader->stable;

                if (!last || last == made || alert->per_incident ||
                                !g_str_equal(reader->alert_id, alert->id))
                        continue;
                if (surely && (reader->is_unwatched || last->is_refused ||
                                              last->revision != alert->revision))
                        continue;
                if (moment_is_within(at, last->created, at->rules->calm))
                        return true;
        }
        return false;
}

/* An edit of the alert can drop a pending notification. */
static bool may_be_lost(const Reader *reader, const Alert *alert) {
        return !reader->told->is_pending && alert->revision != reader->told->revision;
}

static const char *against_end(
                const Moment *at, const Reader *reader, const Alert *alert, NoticeEvent event) {
        const Incident *incident = value_object(at->value, RECORD_INCIDENT, reader->incident);

        if (!reader->told)
                return "the alert does not wait for an end";
        if (!incident || incident->phase != (event == NOTICE_STABLE ? INCIDENT_RECOVERED : INCIDENT_CLOSED))
                return "the mark has not ended in that way";
        return episodes_yield_to_outage(at->value, reader->check_id, alert) ? "an outage goes first" : NULL;
}

const char *episodes_objection(Sim *sim, const Moment *at, const Alert *alert, const NoticeItem *item) {
        const char *check_id = notice_item_check_id(item);
        const Check *check = value_object(at->value, RECORD_CHECK, check_id);
        const Reader *reader = reader_of(sim, item->incident, check_id, alert);

        if (item->event == NOTICE_STABLE || item->event == NOTICE_CLOSED)
                return against_end(at, reader, alert, item->event);
        if (item->event != NOTICE_UNSTABLE)
                return "a mark has no such message";
        if (g_strcmp0(mark_of(at->value, check_id), item->incident) != 0)
                return "the check does not have that mark";
        if (reader->told && !may_be_lost(reader, alert) &&
                        !sharing_may_move(sim, at, item->incident, alert->id))
                return "the alert knows already";
        if (!marks_majority_found(sim, at->value, check, READING_FAILING))
                return "the failures have stopped";
        if (!has_failed_for_delay(sim, at, check, alert, /* surely= */ false))
                return "no majority has failed since the delay or an outage ended";
        return find_hold(at, check, alert);
}

/* RECOVERED promises STABLE to the alerts that wait for it, and to no other. */
static void check_promise(Sim *sim, const Moment *at, const Alert *alert, const NoticeItem *item) {
        const Check *check = value_object(at->value, RECORD_CHECK, notice_item_check_id(item));

        if (item_note_has(item, NOTED_STILL_UNSTABLE) != moment_knows_mark(at, check, alert))
                sim_fail(sim, "RECOVERED of %s is wrong about the mark", item->incident);
}

void episodes_note(
                Sim *sim, const Moment *at, const Made *made, const Alert *alert, const NoticeItem *item) {
        Reader *reader;

        if (item->event == NOTICE_RECOVERED)
                check_promise(sim, at, alert, item);
        if (!finding(FOUND_EPISODE, episodes_is_about(item)))
                return;
        if (item->event != NOTICE_CLOSED && is_spaced(sim, at, alert, item->event, made, /* surely= */ true))
                sim_fail(sim, "%s gets %s again within the calm time", alert->id,
                                notice_event_to_string(item->event));
        reader = reader_of(sim, item->incident, notice_item_check_id(item), alert);
        reader->overdue = 0;
        reader->told = item->event == NOTICE_UNSTABLE ? made : NULL;
        reader->unstable = reader->told ?: reader->unstable;
        reader->stable = item->event == NOTICE_STABLE ? made : NULL;
        sim->count.unstable += item->event == NOTICE_UNSTABLE;
        sim->count.stable += item->event == NOTICE_STABLE;
}

void episodes_forget(Sim *sim, const char *incident_id, const char *alert_id) {
        FOREACH (Reader, reader, sim->oracle->readers)
                if (g_str_equal(reader->incident, incident_id) && g_str_equal(reader->alert_id, alert_id))
                        reader->told = NULL;
}

void episodes_follow(Sim *sim, const Value *after) {
        FOREACH (Reader, reader, sim->oracle->readers) {
                const Incident *incident = value_object(after, RECORD_INCIDENT, reader->incident);
                const bool is_marked = g_strcmp0(mark_of(after, reader->check_id), reader->incident) == 0;

                reader->is_unwatched |= incident && !is_marked && incident->phase != INCIDENT_RECOVERED;
        }
}

/* ---- what must be sent ---- */

static bool needs_unstable(const Sim *sim, const Moment *at, const Check *check, const Alert *alert) {
        const Reading reading = marks_sure_reading(sim, check);

        return (reading == READING_UNSTABLE || reading == READING_FAILING) && !find_hold(at, check, alert) &&
               has_failed_for_delay(sim, at, check, alert, /* surely= */ true) &&
               !is_spaced(sim, at, alert, NOTICE_UNSTABLE, /* made= */ NULL, /* surely= */ false);
}

static bool needs_end(const Sim *sim, const Moment *at, const Reader *reader, const Alert *alert) {
        if (reader->told->is_refused || alert->revision != reader->told->revision ||
                        episodes_yield_to_outage(at->value, reader->check_id, alert))
                return false;
        return reader->is_unwatched ||
               !is_spaced(sim, at, alert, NOTICE_STABLE, /* made= */ NULL, /* surely= */ false);
}

static const char *find_due(const Sim *sim, const Moment *at, const Reader *reader, const Alert *alert) {
        const Check *check = value_object(at->value, RECORD_CHECK, reader->check_id);
        const bool is_marked = g_strcmp0(mark_of(at->value, reader->check_id), reader->incident) == 0;

        if (alert->disabled || alert->customer ||
                        moment_is_off_duty_for(at, alert, /* is_end= */ !is_marked) ||
                        oracle_is_queue_long(sim, at->value, alert, /* for_warning= */ true))
                return NULL;
        if (is_marked)
                return !reader->told && needs_unstable(sim, at, check, alert) ? "UNSTABLE" : NULL;
        return reader->told && needs_end(sim, at, reader, alert) ? "the end" : NULL;
}

static void add_readers(Sim *sim, const Value *value) {
        size_t n_states, n_alerts;
        Record *const *states = value_slice(value, RECORD_STATUS, &n_states);
        Record *const *alerts = value_slice(value, RECORD_ALERT, &n_alerts);

        for (size_t i = 0; i < n_states; i++) {
                const char *mark = mark_of(value, states[i]->id);

                for (size_t k = 0; mark && k < n_alerts; k++)
                        (void) reader_of(sim, mark, states[i]->id, alerts[k]->object);
        }
}

void episodes_watch(Sim *sim, const SimNode *master, usec_t passed) {
        const Moment at = moment_now(sim, master);

        add_readers(sim, at.value);
        FOREACH (Reader, reader, sim->oracle->readers) {
                const Alert *alert = value_object(at.value, RECORD_ALERT, reader->alert_id);
                const char *due = alert ? find_due(sim, &at, reader, alert) : NULL;

                reader->overdue = due && passed > 0 ? reader->overdue + passed : 0;
                if (due && reader->overdue > oracle_patience(sim, alert) + (reader->told ? 0 : POLL_USEC))
                        sim_fail(sim, "%s of %s is overdue for %s", due, reader->incident, alert->id);
        }
}
