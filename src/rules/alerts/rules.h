/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The notification rules for one incident and one alert (docs/notification-rules.md).
 *
 * Nothing is queued. What an alert is sent follows from what is true at that instant. So a hold is only a
 * reason to ask again later, and what has stopped being true is never sent. The exception is a DOWN that
 * had no room in the alert's queue: it is sent even if its outage has ended. */

#include "alerts/outcome.h"
#include "alerts/waits.h"
#include "model/hold.h"

/* A rule returns the outcome, and fills in the hold and the wait of its message. The reason, the time and
 * the wake-up follow from these, so that users see a new rule without further code. */
typedef struct RuleResult {
        RuleOutcome outcome;
        RuleAction action;
        RuleMessage message; /* that is due or waits; with RULE_NO_MESSAGE, the rest means nothing */
        NoticeEvent event;
        HoldKind reason; /* HOLD_NONE: it is due, or waits for hours alone */
        usec_t at; /* when it leaves if nothing changes, with the alert's hours; 0: that is not known */
        Hold hold;
        Wait wait;
        usec_t waited_until; /* of a DOWN: the end of its wait for a delay or hours; 0: there was none */
        usec_t held_until;   /* of a RECOVERED that had to wait, and needs new votes; otherwise 0 */
} RuleResult;

/* What is due, apart from IncidentAlert.ack_begun. check: as configured now. sent: the alert's entry in the
 * incident. Both may be NULL. */
RuleResult rules_apply(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent);

/* The same result, for showing it. Wait.due does not limit Holds.wakeup, because a message is shown until it
 * is sent. So a delay needs no timer for each check on each node. */
RuleResult rules_forecast(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent);
/* The part of that for an open incident that the alert does not know. The alert need not exist. */
RuleResult rules_plan_first(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent);

/* Whether ACKNOWLEDGED is due. */
bool rules_acknowledges(
                Holds *holds, const Incident *incident, const Alert *alert, const IncidentAlert *sent);

NoticeEvent rules_first_event(IncidentKind kind); /* DOWN for an outage */

/* Until when the RECOVERED to an alert waits or has waited, apart from its hours. 0: it leaves at once. */
usec_t rules_recovery_time(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent);

/* Whether the RECOVERED of the incident has had to wait, so that only new votes can release it. */
bool rules_recovery_needs_votes(Holds *holds, const Incident *incident, const Check *check);

/* Whether nothing more can become due, so that the record can be deleted. */
bool rules_is_over(Holds *holds, const Incident *incident);
