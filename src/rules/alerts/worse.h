/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Keeps Incident.worse: the fact that a server that is down has got worse, by a finding or by its silence.
 * It needs no alert. The journal learns of it at once, and the desktops after the shortest delay:
 *
 *   10:00   a.service fails          down; acknowledged at 10:02
 *   10:05   b.service fails          journal; it is not covered, so the delays begin again
 *   10:06                            desktops
 *   10:10   b.service is mended      the acknowledgement applies again
 *   10:20   b.service fails again    a repeat, which waits for an hour after the last news
 *
 * The two have separate marks, so that a failure that was too short for the desktops does not make a repeat
 * of a lasting one. What each alert is sent is in alerts/further.h. */

#include "alerts/holds.h"
#include "model/finding-memory.h"
#include "model/findings.h"

#define WORSE_REPEAT_USEC USEC_PER_HOUR

/* All functions are for an open outage. */

/* Only for the notifier. The update changes a copy that the caller commits. */
bool worse_is_current(Holds *holds, const Incident *incident, const Check *check);
void worse_update(Holds *holds, Incident *incident, const Check *check);

/* Of ListedFinding: the server's findings that began after the one with that date. The caller frees. */
GPtrArray *worse_findings_after(Holds *holds, const Check *check, usec_t date);
/* As in model/finding-returns.h, but acknowledged trouble counts for no delay. */
usec_t worse_lasted_before(const Holds *holds, const Incident *incident, const Check *check,
                const ListedFinding *finding);
bool worse_is_covered(const Incident *incident, FindingKey key); /* by an acknowledgement */

/* If a finding or a silence has set an acknowledgement aside, the outage returns to the desktops only at
 * this time. 0: it need not wait. USEC_INFINITY: it is held back. */
usec_t worse_returns_to_desktops(Holds *holds, const Incident *incident, const Check *check);
