/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A maintenance window of the cluster configuration. The notification rules never read it: they read the
 * periods that cluster/periods.h derives from it. All instants are CLOCK_REALTIME. */

#include "base/recurrence.h"
#include "model/field.h"

typedef struct Maintenance {
        char *id;
        char *name;
        char **checks; /* IDs or names */
        char **tags;
        bool all;
        usec_t start;    /* of a one-off window */
        char *schedule;  /* of a recurring window: base/calendar.h */
        usec_t duration; /* 0: one hour */
        char *reason;
        char *announce; /* the public text for status pages; empty: they do not announce the window */
        char *owner;    /* like Check.owner */
        char **scope;   /* of the token that has put it: see scope_includes() */
        usec_t ended;   /* the start of the latest occurrence that was ended early */
        uint64_t order;
        uint64_t revision;
} Maintenance;
DECLARE_OBJECT(Maintenance, maintenance);

usec_t maintenance_duration(const Maintenance *window); /* effective */
/* The window's first occurrence that has not ended at the instant. calendar: of its schedule, or NULL for a
 * one-off window. */
Occurrence maintenance_at(const Maintenance *window, const Calendar *calendar, usec_t instant);
/* The last occurrence that has ended by `start`. Its end is 0 if there is none. */
Occurrence maintenance_before(const Maintenance *window, const Calendar *calendar, usec_t start);
/* Whether all its occurrences have ended. False if it has neither a calendar nor a start. */
bool maintenance_is_over(const Maintenance *window, const Calendar *calendar, usec_t now);

/* A window as clients see it, with its current or next period. */
typedef struct MaintenanceInfo {
        Maintenance window; /* must be first */
        bool active;
        usec_t from; /* 0: there is none */
        usec_t until;
} MaintenanceInfo;
DECLARE_OBJECT(MaintenanceInfo, maintenance_info);
