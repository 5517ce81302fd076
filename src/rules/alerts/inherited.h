/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Ends the incidents of a cluster state that is lost, after a restore in a new cluster or a recovery.
 *
 * The history knows which alerts had a DOWN, and its ID (archive/unended.h). From that, a CHANGE_HISTORY
 * makes an incident that belongs to no state of the check, because the history may be days old. Its alerts
 * get RECOVERED once the check is up, or UNWATCHED if the check is gone or disabled.
 *
 * A check that is still down gets a new incident, and both end together. The old one cannot continue: its
 * DOWN may never have arrived, or its cluster may have ended it after the backup.
 *
 * The incident waits in the phase "closed". */

#include "alerts/holds.h"

/* awake: from rests_awake(). */
void inherited_update(Holds *holds, const GPtrArray *awake, const Transition *by, Delta *delta);
