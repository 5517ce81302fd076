/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The one exception to CANNOT PROBE: what a dead node causes follows that node's ladder. */

#include "alerts/holds.h"

/* Whether so many of the check's voters are down that the others are no majority, and this alert has their
 * DOWN or is on their ladder, or they are in maintenance. */
bool alert_knows_cause(Holds *holds, const Alert *alert, const Check *check);
