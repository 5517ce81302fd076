/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The state of a check keeps the first cause of its outage, but a notification gives the present one:
 *
 *   10:00   the check goes down   connection refused
 *   10:01   DOWN                  status 502
 *   11:01   STILL DOWN            timeout
 *
 * The history gets each of them. */

#include "history/entries.h"

/* For a notification that is new in `value`. */
void entries_add_told_causes(Entries *entries, const Value *value, const Notice *notice);
