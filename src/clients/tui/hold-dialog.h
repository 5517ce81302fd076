/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The forms that acknowledge an outage and start maintenance. Both ask for a reason and a duration. The
 * first also lists the checks that have failed together. */

#include "tui/actions.h"

/* kind: HOLD_ACKNOWLEDGED or HOLD_MAINTENANCE */
Dialog *hold_dialog_new(ActionContext *context, HoldKind kind, const Check *check);
