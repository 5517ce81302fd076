/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* An episode lasts as long as one mark "unstable". Each alert of the first level learns of it once, by
 * UNSTABLE or by a RECOVERED that says so. Only these alerts get its end: STABLE, or CLOSED if the check is
 * no longer watched for it. oracle-marks.c judges the mark itself. */

#include "oracle.h"

/* What one alert was sent about one episode. */
typedef struct Reader {
        char *incident, *check_id, *alert_id;
        const Made *told; /* NULL: not yet */
        bool has_end;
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

bool moment_knows_mark(const Moment *at, const Check *check, const Alert *alert) {
        const char *mark = check ? mark_of(at->value, check->id) : NULL;
        const Incident *incident = mark ? value_object(at->value, RECORD_INCIDENT, mark) : NULL;
        const IncidentAlert *sent = incident ? incident_find_alert(incident, alert->id) : NULL;

        return sent && sent->knows;
}

bool episodes_is_about(const NoticeItem *item) {
        return strstr(item->incident, "-unstable-");
}

/* ---- what may be sent ---- */

/* also_settling: whether a dependency counts that no longer has enough drops. */
static bool has_known_dependency(
                const Moment *at, const Check *check, const Alert *alert, bool also_settling) {
        for (char **p = check->depends_on; p && *p; p++) {
                const Check *other = value_check(at->value, *p);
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

/* Why an alert that does not know the mark gets no UNSTABLE now, or NULL. */
static const char *find_hold(const Moment *at, const Check *check, const Alert *alert) {
        const CheckStatus *status = value_object(at->value, RECORD_STATUS, check->id);
        const Incident *outage = value_object(at->value, RECORD_INCIDENT, status->incident ?: "");
        const IncidentAlert *sent = outage ? incident_find_alert(outage, alert->id) : NULL;

        if (moment_has_earlier_level(at, check, alert, check))
                return "an earlier level is on duty";
        if (status->state == CHECK_DOWN)
                return "the check is down";
        if (sent && (sent->knows || sent->again) && outage->phase == INCIDENT_UP)
                return "the alert's outage can reopen";
        if (is_behind_dependency(at, check, alert))
                return "the alert knows that a dependency is unstable";
        return moment_hold(at, check, alert, status->unstable_since);
}

/* An edit of the alert can drop a pending notification. */
static bool may_be_lost(const Reader *reader, const Alert *alert) {
        return !reader->told->is_pending && alert->revision != reader->told->revision;
}

static const char *against_end(const Moment *at, const Reader *reader, NoticeEvent event) {
        const Incident *incident = value_object(at->value, RECORD_INCIDENT, reader->incident);

        if (!reader->told)
                return "the alert does not know the mark";
        if (reader->has_end)
                return "the alert has had the end";
        if (!incident || incident->phase != (event == NOTICE_STABLE ? INCIDENT_RECOVERED : INCIDENT_CLOSED))
                return "the mark has not ended in that way";
        return NULL;
}

const char *episodes_objection(Sim *sim, const Moment *at, const Alert *alert, const NoticeItem *item) {
        const char *check_id = notice_item_check_id(item);
        const Check *check = value_object(at->value, RECORD_CHECK, check_id);
        const Reader *reader = reader_of(sim, item->incident, check_id, alert);

        if (item->event == NOTICE_STABLE || item->event == NOTICE_CLOSED)
                return against_end(at, reader, item->event);
        if (item->event != NOTICE_UNSTABLE)
                return "a mark has no such message";
        if (g_strcmp0(mark_of(at->value, check_id), item->incident) != 0)
                return "the check does not have that mark";
        if (reader->told && !may_be_lost(reader, alert))
                return "the alert knows already";
        if (!marks_majority_found(sim, at->value, check, READING_UNSTABLE))
                return "no majority has had enough drops of late";
        return find_hold(at, check, alert);
}

/* RECOVERED takes the place of UNSTABLE, unless the service keeps incidents. */
static void note_recovered(
                Sim *sim, const Moment *at, const Made *made, const Alert *alert, const NoticeItem *item) {
        const char *check_id = notice_item_check_id(item), *mark = mark_of(at->value, check_id);
        const Check *check = value_object(at->value, RECORD_CHECK, check_id);
        const bool says_unstable = item->note && strstr(item->note, "unstable");
        Reader *reader;

        if (says_unstable != (mark != NULL))
                sim_fail(sim, "RECOVERED of %s is wrong about the mark", item->incident);
        if (!mark || alert->per_incident || !oracle_applies(alert, check) ||
                        moment_has_earlier_level(at, check, alert, check))
                return;
        reader = reader_of(sim, mark, check_id, alert);
        reader->told = reader->told ?: made;
}

void episodes_note(
                Sim *sim, const Moment *at, const Made *made, const Alert *alert, const NoticeItem *item) {
        Reader *reader;

        if (item->event == NOTICE_RECOVERED)
                note_recovered(sim, at, made, alert, item);
        if (!finding(FOUND_EPISODE, episodes_is_about(item)))
                return;
        reader = reader_of(sim, item->incident, notice_item_check_id(item), alert);
        reader->overdue = 0;
        reader->has_end = item->event != NOTICE_UNSTABLE;
        if (item->event == NOTICE_UNSTABLE)
                reader->told = made;
        sim->count.unstable += item->event == NOTICE_UNSTABLE;
        sim->count.stable += item->event == NOTICE_STABLE;
}

/* ---- what must be sent ---- */

static const char *find_due(const Sim *sim, const Moment *at, const Reader *reader, const Alert *alert) {
        const Check *check = value_object(at->value, RECORD_CHECK, reader->check_id);
        const bool is_open = g_strcmp0(mark_of(at->value, reader->check_id), reader->incident) == 0;

        if (alert->disabled || moment_is_off_duty(at, alert) ||
                        oracle_is_queue_long(sim, at->value, alert, /* for_warning= */ true))
                return NULL;
        if (is_open && !reader->told && marks_sure_reading(sim, check) == READING_UNSTABLE)
                return find_hold(at, check, alert) ? NULL : "UNSTABLE";
        if (is_open || !reader->told || reader->has_end)
                return NULL;
        return reader->told->is_refused || alert->revision != reader->told->revision ? NULL : "the end";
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
                if (due && reader->overdue > oracle_patience(sim, alert))
                        sim_fail(sim, "%s of %s is overdue for %s", due, reader->incident, alert->id);
        }
}
