/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Internal to the notifier: turns the events that are due for one alert into notifications. */

#include "alerts/holds.h"
#include "cluster/draft.h"

/* The incident that an event opens in the service: alerts/shared-openings.h. */
typedef enum Opens { OPENS_NOTHING, OPENS_OWN, OPENS_SHARED } Opens;

typedef struct Due {
        NoticeEvent event;
        const Record *record;      /* the incident; for NOTICE_UP, the status */
        const Check *check;        /* NULL: there is none */
        const IncidentAlert *sent; /* the alert's committed entry in the incident; NULL: none */
        bool is_further;           /* this DOWN calls again, for a further failure: alerts/further.h */
        Opens opens;
        unsigned group;   /* with OPENS_SHARED: the events with the same number share an incident */
        const char *lead; /* the first tag of the incident that it opens; NULL: as in its checks */
} Due;

/* The alert's entry in the incident, to be changed. It is added if it is missing. */
IncidentAlert *gather_entry(Draft *draft, const Record *incident, const Alert *alert);

/* Whether an array of Due has no other events. True if it is empty. */
bool gather_has_only_warnings(const GArray *due);

/* Makes one notification, or one for each event if the alert wants that. The events about a shared
 * incident have notifications of their own: alerts/shared-requests.h. Warnings come after all other
 * events, in notifications of their own. What does not fit stays due.
 * Removes the rest from `due`, an array of Due. Returns the number of events that it has handled. One with a
 * notification of its own counts twice. */
size_t gather(Holds *holds, const Alert *alert, GArray *due, uint64_t term, Draft *draft, Delta *delta);
