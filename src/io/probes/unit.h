/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The systemd units that this node watches between probes. */

#include "probes/context.h"

UnitWatches *unit_watches_new(ProbeContext *context);
UnitWatches *unit_watches_free(UnitWatches *watches);
void unit_watches_forget(UnitWatches *watches, const char *check_id);
