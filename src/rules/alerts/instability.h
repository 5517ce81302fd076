/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The mark "unstable", and who is notified of it. verdict/recent.h says when the voters ask for it.
 *
 * The mark is a part of CheckStatus. It begins and ends in the same commit as its INCIDENT_UNSTABLE, so a
 * failover neither repeats nor loses UNSTABLE and STABLE. */

#include "alerts/holds.h"

/* The fields of CheckStatus. */
typedef struct Mark {
        Instability instability;
        usec_t since, until;
} Mark;
/* The mark that the check should have now. status: its committed one. Only for the notifier. */
Mark instability_next(Holds *holds, const Check *check, const CheckStatus *status);
bool instability_differs(const Mark *mark, const CheckStatus *status); /* enough for a commit */
void instability_clear(CheckStatus *status); /* its last failure stays, and ends the period */

/* Whether the alert waits for the STABLE of the check. */
bool instability_is_known(const Value *value, const char *check_id, const Alert *alert);
/* Whether DOWN and RECOVERED speak about the check to this alert. Then UNSTABLE and STABLE wait. */
bool instability_yields_to_outage(const Value *value, const Check *check, const Alert *alert);

/* What decides whether an alert that does not know the mark needs UNSTABLE. Only for the notifier. */
bool instability_is_for(
                Holds *holds, const Check *check, const Alert *alert); /* and not for another level */
/* Whether a majority has failed since the alert's delay or an outage ended. */
bool instability_has_lasted(Holds *holds, const Check *check, const Alert *alert, const CheckStatus *status);
/* The dependency for which the alert has had UNSTABLE, or NULL. sent may be NULL. own: the check's
 * status. */
const Check *instability_known_cause(Holds *holds, const Check *check, const Alert *alert,
                const IncidentAlert *sent, const CheckStatus *own);

/* When an alert was last sent UNSTABLE and STABLE, about any check. It gets each at most once in
 * RuleTiming.calm. The incidents are the memory, so a new master continues the wait. */
typedef struct Spacing {
        usec_t unstable_at, stable_at; /* 0: not lately */
} Spacing;
/* sent: the alert's entry in an INCIDENT_UNSTABLE. */
void spacing_note(Spacing *spacing, Holds *holds, const IncidentAlert *sent);
/* Whether the ended incident is still needed as such a memory. */
bool spacing_needs(Holds *holds, const Incident *incident);
