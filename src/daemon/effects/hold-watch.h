/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Shows clients what holds the notifications of a check back, and notifies the observer if that changes.
 * Holds depend on other checks and on the time. The checks that may be concerned are compared a portion
 * in each turn. */

#include "model/info.h"
#include "node/local.h"

typedef struct HoldWatch HoldWatch;

HoldWatch *hold_watch_new(LocalNode *local);
HoldWatch *hold_watch_free(HoldWatch *watch);
void hold_watch_committed(HoldWatch *watch);
/* Of HoldInfo, or NULL. For a field of an object, which then owns the list. */
GPtrArray *hold_watch_list(HoldWatch *watch, const Check *check);
OutageInfo *hold_watch_outage(HoldWatch *watch, const Check *check); /* as due_describe(), for now */
/* As ladder_new(), for now. */
GPtrArray *hold_watch_ladder(HoldWatch *watch, const Check *check);
