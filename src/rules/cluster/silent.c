/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/silent.h"

#include "model/beat.h"
#include "model/reason.h"

bool transition_is_silence(const Value *value, const Transition *down) {
        g_autoptr(GPtrArray) reasons = NULL;

        if (down->to != CHECK_DOWN || !value_is_server(value, down->check->id))
                return false;
        reasons = transition_reasons(down);
        /* A stored transition may call a server a job. */
        return reasons_find(reasons, REASON_SERVER_LATE) || reasons_find(reasons, REASON_JOB_LATE);
}

static const Incident *open_outage_of_server(const Value *value, const char *check_id) {
        const Incident *incident = value_is_server(value, check_id) ? value_incident(value, check_id) : NULL;

        return incident && incident->phase == INCIDENT_OPEN ? incident : NULL;
}

/* An incident that reopens keeps the record of its earlier outage. */
static bool has_record(const Incident *incident) {
        return incident->silence && incident->silence->number == incident->transition->number;
}

/* A healthy beat ends the silence only together with the outage. Otherwise the server would seem to have
 * findings during the rounds. */
const Silence *server_silence(const Value *value, const char *check_id) {
        const Incident *incident = open_outage_of_server(value, check_id);
        const Beat *beat = value_object(value, RECORD_BEAT, check_id);

        if (!incident || !has_record(incident) || incident->silence->end > 0)
                return NULL;
        if (beat_has_findings(beat) && beat->number != incident->silence->beat)
                return NULL;
        return incident->silence;
}

bool server_is_silent(const Value *value, const char *check_id) {
        const Incident *incident = open_outage_of_server(value, check_id);

        if (!incident)
                return false;
        if (has_record(incident))
                return server_silence(value, check_id);
        return !beat_has_findings(value_object(value, RECORD_BEAT, check_id)) &&
               transition_is_silence(value, incident->transition);
}

bool dependency_is_down(const Value *value, const char *check_id) {
        if (value_is_server(value, check_id))
                return server_is_silent(value, check_id);
        return value_is_down(value, check_id);
}
