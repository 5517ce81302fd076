/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A further failure of a host whose check is down already. Without this rule, one forgotten unit would hide
 * all later failures. For a new finding (model/findings.h), each alert that has the DOWN gets STILL DOWN
 * after its delay, and again when that finding returns. From then on, the limit is once an hour. Without a
 * delay:
 *
 *   10:00   a.service fails        DOWN
 *   10:05   b.service fails        STILL DOWN
 *   10:20   /var is full           STILL DOWN
 *   10:30   b.service is mended    nothing, and never for a finding that goes away
 *   10:40   b.service fails again  STILL DOWN
 *   10:50   and a third time
 *   11:40                          STILL DOWN, unless it was mended again
 *
 * Each alert has its own hour, so a later level could be woken for a failure that the first level takes for
 * mended. Holding that level back would hide an outage. Instead, the first level waits only until then: if
 * an alert with a delay of 15 minutes is due at 11:05, both get their message at 11:05. An acknowledged
 * finding wakes no later level, and so waits for its hour.
 *
 * The changing output of an ordinary job is no further failure. The host's silence is one, but has no such
 * limit: alerts/silence.h. If the host returns with findings, no RECOVERED says that it runs again. So each
 * alert that was told of the silence gets one STILL DOWN, whatever the limit or an acknowledgement.
 *
 * An on-call service calls no one for an update. So it gets DOWN instead of STILL DOWN, at the same time and
 * with a new key. MOVED then ends the old incident: alerts/shared.h. The return of the host, or of an
 * acknowledged finding, is only an update. */

#include "alerts/rules.h"

/* For an open outage that the alert knows. It fills in the hold and the wait of `details`. */
RuleOutcome further_decide(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent, RuleResult *details);

/* Whether the alert is for an on-call service, and lacks a failure that deserves a new incident. */
bool further_failure_calls(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                const IncidentAlert *sent);

/* Gives the item the latest findings. They still count as untold. */
void further_failure_mention(const Holds *holds, const Check *check, NoticeItem *item);
/* For a DOWN or STILL DOWN about an open outage: gives the item the silence or the latest findings, which
 * the votes may still lack, and notes in `sent` what the alert now knows. */
void further_failure_tell(Holds *holds, const Check *check, IncidentAlert *sent, NoticeItem *item);
