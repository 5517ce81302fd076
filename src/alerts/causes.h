/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The one exception to CANNOT PROBE: an alert that has been notified of the cause. */

#include "alerts/holds.h"

/* Whether so many of the check's voters were reported as DOWN to this alert that the others are no
 * majority. */
bool alert_knows_cause(Holds *holds, const Alert *alert, const Check *check);
