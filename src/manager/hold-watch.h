/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Shows clients what holds the notifications of a check back, and notifies the observer if that changes.
 * Holds depend on other checks and on the time. So a pass compares all checks, a portion in each turn. */

#include "manager/internal.h"

HoldWatch *hold_watch_new(Manager *manager);
HoldWatch *hold_watch_free(HoldWatch *watch);
void hold_watch_committed(HoldWatch *watch);
