/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/silence.h"

#include "alerts/account.h"
#include "alerts/missed-beats.h"
#include "alerts/waits.h"
#include "alerts/worse.h"
#include "base/limits.h"
#include "cluster/silent.h"
#include "model/beat.h"
#include "model/reason.h"

#define VOTES_ARRIVE_USEC (2 * USEC_PER_SEC) /* after a deadline */
#define VOTES_POLL_USEC (10 * USEC_PER_SEC)  /* a vote with another reason causes no pass by itself */

/* ---- finding it ---- */

/* What a majority says if the server's report is overdue, or else NULL. The caller frees. */
static Reason *reason_of_majority(const Holds *holds, const Check *check) {
        _cleanup_(check_view_freep) CheckView *view = verdict_view(
                        holds->master->verdict, check->id, /* with_votes= */ false, holds->master->boottime);
        const Reason *late = view ? reasons_find(view->reasons, REASON_SERVER_LATE) : NULL;

        return late && late->votes > view->total / 2 ? reason_copy(late) : NULL;
}

Reason *silence_plain_reason(const Check *check) {
        return reason_copy(&(Reason){
                        .kind = REASON_SERVER_LATE, .limit = usec_add(check->every, beat_grace(check)) });
}

/* A new master may have no votes yet. */
Reason *silence_reason(const Holds *holds, const Check *check) {
        return reason_of_majority(holds, check) ?: silence_plain_reason(check);
}

/* The deadline that a server with findings has missed, by a majority. 0: it has missed none. */
static usec_t missed_deadline(Holds *holds, const Check *check, const Beat *beat) {
        const usec_t deadline = missed_beat_deadline(check, beat, holds->now);
        _cleanup_(reason_freep) Reason *late = NULL;

        if (!holds->master || holds_wait_until(holds, usec_add(deadline, VOTES_ARRIVE_USEC)))
                return 0;
        late = reason_of_majority(holds, check);
        if (late)
                return deadline;
        holds_wake_at(holds, holds->now + VOTES_POLL_USEC);
        return 0;
}

bool silence_find(Holds *holds, const Incident *incident, const Check *check, Silence *ret) {
        const Silence *stored = server_silence(holds->value, check->id);
        const Beat *beat = value_object(holds->value, RECORD_BEAT, check->id);
        usec_t since = 0;

        if (stored) {
                *ret = *stored;
                return true;
        }
        if (server_is_silent(holds->value, check->id))
                since = incident->transition->when;
        else if (beat && beat_has_findings(beat))
                since = missed_deadline(holds, check, beat);
        if (!beat || since == 0)
                return false;

        *ret = (Silence){
                .number = incident->transition->number,
                .beat = beat->number,
                .since = since,
                .down = usec_sub(account_balance(holds, incident).down, usec_sub(holds->now, since)),
        };
        return true;
}

/* If the outage began with the silence, each message since then was about it. */
bool silence_is_untold(const Value *value, const Incident *incident, const Silence *silence,
                const IncidentAlert *sent) {
        const Beat *beat = value_object(value, RECORD_BEAT, incident->transition->check->id);
        const bool began_outage =
                        !beat_has_findings(beat) && transition_is_silence(value, incident->transition);

        if (sent->told_silence == silence->beat)
                return false;
        return !began_outage || (incident->reopened && sent->last_at < incident->transition->when);
}

/* The voters fail at the deadline, which each measures itself. The beat's date is only a limit, because the
 * cluster's clock may have been set. */
usec_t silence_lead(const Value *value, const Check *check, const Transition *down) {
        const Beat *beat = value_object(value, RECORD_BEAT, check->id);
        usec_t due;

        if (down->from != CHECK_UP || !transition_is_silence(value, down))
                return 0;
        due = usec_sub(missed_beat_deadline(check, beat, down->when), beat_grace(check));
        return MIN(beat_grace(check), usec_sub(transition_began(down), due));
}

/* ---- committing it ---- */

/* The delays count from now, also if the deadline has passed without a master. */
static void begin(Holds *holds, const Incident *old, const Check *check, const Beat *beat,
                const Silence *found, Delta *delta) {
        const bool follows_other_failure = beat_has_findings(beat) || old->reopened;
        Incident *incident = incident_copy(old);

        (void) silence_free(incident->silence);
        incident->silence = silence_copy(found);
        incident->silence->down = account_balance(holds, old).down;
        if (follows_other_failure) {
                wait_restart_for_silence(
                                holds->value, incident, /* all= */ incident_acknowledged_until(old) > 0);
                incident->silence->ack_until = old->ack_until;
                incident->ack_until = 0;
        }
        if (incident->worse)
                worse_update(holds, incident, check);
        delta_put_object(delta, RECORD_INCIDENT, incident);
}

void silence_close(Incident *incident, usec_t when) {
        if (incident->silence && incident->silence->end == 0)
                incident->silence->end = when;
}

/* The check stays down. */
static void end(const Holds *holds, const Incident *old, Delta *delta) {
        const bool is_same_outage = old->silence->number == old->transition->number;
        Incident *incident = incident_copy(old);

        silence_close(incident, holds->now);
        if (is_same_outage && old->ack_until == 0 && old->silence->ack_until > holds->now)
                incident->ack_until = old->silence->ack_until;
        delta_put_object(delta, RECORD_INCIDENT, incident);
}

/* An edit of its times gives the server a new deadline. Without findings, the check comes up. */
static bool is_excused(const Holds *holds, const Check *check, const Beat *beat) {
        return beat_has_findings(beat) && beat->rescheduled_at > 0 &&
               holds->now < missed_beat_deadline(check, beat, holds->now);
}

static void update(Holds *holds, const Beat *beat, Delta *delta) {
        const Check *check = value_object(holds->value, RECORD_CHECK, beat->check_id);
        const Incident *incident = value_incident(holds->value, beat->check_id);
        Silence found;

        if (!check || !incident || incident->phase != INCIDENT_OPEN)
                return;
        if (incident_lasting_silence(incident)) {
                if (!server_silence(holds->value, check->id) || is_excused(holds, check, beat))
                        end(holds, incident, delta);
        } else if (silence_find(holds, incident, check, &found))
                begin(holds, incident, check, beat, &found, delta);
}

void silences_update(Holds *holds, Delta *delta) {
        size_t n;
        Record *const *beats = value_slice(holds->value, RECORD_BEAT, &n);

        for (size_t i = 0; i < n && delta->ops->len < TRANSITION_OPS_MAX; i++)
                if (beat_is_from_server(beats[i]->object))
                        update(holds, beats[i]->object, delta);
}
