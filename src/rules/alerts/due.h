/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* When an outage is worth a notification outside the alerts, for example on a desktop.
 *
 * This file decides nothing. It asks the rules that the notifier obeys, but ignores the hours of the alerts.
 * For a check without alerts, it asks as if one without a delay applied to all checks.
 *
 * For example, ops has a delay of 1 minute and works from 08:00, and sms has 10 minutes. An outage from
 * 03:00 is due at 03:01. */

#include "alerts/holds.h"
#include "model/info.h"

/* NULL: the check has no open outage. The caller frees the result. */
OutageInfo *due_describe(Holds *holds, const Check *check);
