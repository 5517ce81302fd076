/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The exceptions to CANNOT PROBE: what a dead node or a dead line causes follows the ladder of that
 * outage. */

#include "alerts/holds.h"

/* Whether so many of the check's voters are down that the others are no majority, and this alert has their
 * DOWN or is on their ladder, or they are in maintenance. */
bool alert_knows_cause(Holds *holds, const Alert *alert, const Check *check);
/* The same for the check's path, also just after its recovery. */
bool alert_knows_dead_path(Holds *holds, const Alert *alert, const Check *check);
