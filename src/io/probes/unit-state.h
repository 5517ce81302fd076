/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The properties of a systemd unit, and what they mean for a check. */

#include <systemd/sd-bus.h>

#include "model/reason.h"

/* Instants are CLOCK_MONOTONIC unless named otherwise. 0: never. */
typedef struct UnitState {
        char *id; /* differs from the requested name for an alias */
        char *load, *active, *sub, *result;
        usec_t changed, conditions_checked;
        int64_t exit_code, exit_status; /* of the main process: si_code and si_status, see waitid(2) */
        /* The same three of the last run, if it failed, until a later run has succeeded. */
        char *failure;
        int64_t failure_code, failure_status;

        /* of a timer */
        char *triggers;
        usec_t last, last_realtime, next, next_realtime;
        usec_t accuracy, random_delay;
        usec_t every;    /* the shortest OnUnitActiveSec= */
        char *calendars; /* one OnCalendar= in each line */
} UnitState;
DECLARE_OBJECT(UnitState, unit_state);

/* Reads an a{sv} with all properties, or with the changed ones. */
int unit_state_update(UnitState *state, sd_bus_message *properties);

bool unit_state_is_changing(const UnitState *state); /* starting or stopping */

/* Why the check fails, or NULL. The caller frees. triggered: the unit that a timer starts; otherwise NULL. A
 * timer has missed its time if it was due before `monotonic` or `realtime`. */
Reason *unit_state_problem(
                const UnitState *state, const UnitState *triggered, usec_t monotonic, usec_t realtime);
