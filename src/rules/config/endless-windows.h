/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Finds recurring windows that together never end. Validation requires a break of WINDOW_GAP_USEC in each
 * single window, but other windows can fill these breaks. */

#include "model/check.h"
#include "model/maintenance.h"

typedef struct EndlessWindows EndlessWindows;

/* Returns NULL if even all windows together leave a break. windows: of Maintenance, borrowed; may be NULL.
 * now is CLOCK_REALTIME. */
EndlessWindows *endless_windows_new(const GPtrArray *windows, usec_t now);
EndlessWindows *endless_windows_free(EndlessWindows *endless);
DEFINE_CLEANUP(EndlessWindows, endless_windows_free);

/* The names of the check's recurring windows if they never end, otherwise NULL. Borrowed. */
const char *endless_windows_of(EndlessWindows *endless, const Check *check);
