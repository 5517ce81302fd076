/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/inherited.h"

#include "alerts/incidents.h"
#include "alerts/kept-tags.h"
#include "base/limits.h"
#include "wording/opening.h"

/* A service may end an incident only if it gets the labels or the tags of the DOWN again. */
static void restore_openings(const Holds *holds, Incident *incident) {
        FOREACH (IncidentAlert, sent, incident->alerts) {
                const Alert *alert = value_object(holds->value, RECORD_ALERT, sent->alert_id);
                NoticeItem down = { .event = NOTICE_DOWN, .transition = incident->transition };
                _cleanup_(opening_freep) Opening *known = TAKE_PTR(sent->opening);

                if (!alert)
                        continue;
                opening_apply(alert, sent, &down, /* is_first= */ true, /* tags= */ NULL);
                (void) opening_free(down.opening);
                if (known && !sent->tags && alert_keeps_tags(holds->value, alert))
                        sent->tags = TAKE_PTR(known->tags);
                if (!known || !sent->opening) /* `known` is from cluster/plan-history.c */
                        continue;
                if (known->target)
                        opening_set_target(sent->opening, known->target);
                sent->opening->tags = TAKE_PTR(known->tags);
        }
}

/* check: NULL if it is gone. up: its status, or NULL if it is no longer watched. */
static Incident *end(const Holds *holds, const Incident *old, const Check *check, const CheckStatus *up,
                const Transition *by) {
        Incident *incident = incident_copy(old);
        Transition *transition = up ? transition_from_status(holds->value, check, up)
                                    : transition_copy(old->transition);

        if (!up && check) {
                (void) check_free(transition->check);
                transition->check = check_for_message(check);
        }
        transition->from = CHECK_DOWN;
        transition->term = by->term;
        transition->node_id = transition->node_id ?: g_strdup(by->node_id);
        transition->when = by->when;
        (void) transition_free(incident->transition);
        incident->transition = transition;
        incident->phase = up ? INCIDENT_RECOVERED : INCIDENT_CLOSED;
        incident->is_inherited = false;
        if (incident->account)
                incident->account->number = transition->number;
        if (incident->unwatched) {
                incident->unwatched->to = MAX(by->when, incident->unwatched->from);
                incident->unwatched->total = MAX(incident->unwatched->to - incident->unwatched->from, 1);
        }
        restore_openings(holds, incident);
        return incident;
}

void inherited_update(Holds *holds, const GPtrArray *awake, const Transition *by, Delta *delta) {
        FOREACH (const Record, record, awake) {
                const Incident *old = record->object;
                const CheckStatus *status;
                const Check *check;

                if (!old->is_inherited || delta->ops->len >= TRANSITION_OPS_MAX)
                        continue;
                check = value_object(holds->value, RECORD_CHECK, old->transition->check->id);
                status = value_object(holds->value, RECORD_STATUS, old->transition->check->id);
                if (!check || check->disabled)
                        delta_put_object(delta, RECORD_INCIDENT, end(holds, old, check, /* up= */ NULL, by));
                else if (status && status->state == CHECK_UP)
                        delta_put_object(delta, RECORD_INCIDENT, end(holds, old, check, status, by));
        }
}
