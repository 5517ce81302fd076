/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/refresh.h"

/* A test may set the calm time to 0. */
static usec_t refresh_pause(const RuleTiming *timing) {
        return (timing->calm ?: INCIDENT_CALM_USEC) / 2;
}

bool refresh_is_due(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent) {
        const bool is_down = incident->kind == INCIDENT_OUTAGE && incident->phase == INCIDENT_OPEN;

        if (!is_down || !check || check->disabled || alert->disabled)
                return false;
        if (!sent || !sent->knows || sent->repeat)
                return false;
        return !holds_wait_out(holds, sent->last_at, refresh_pause(holds->timing)) &&
               !holds_is_off_duty(holds, alert);
}
