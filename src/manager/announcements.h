/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a newly committed value means for people: entries for the journal and calls of the observer. Entries
 * of a large commit are written in portions, between which the loop turns, and before those of the next
 * one. */

#include "manager/manager.h"

typedef struct Announcements Announcements;

Announcements *announcements_new(Manager *manager);
/* what is left to tell is told */
Announcements *announcements_free(Announcements *announcements);

/* Before the manager shows `after`: removals, while what goes can still be looked up. */
void announcements_before(Manager *manager, const Delta *delta);
/* After: additions, changes, transitions, deliveries. missed: some of it happened while this node was away,
 * so its journal gets the present state of the checks and no entry for each event. */
void announcements_after(Announcements *announcements, Delta *delta_consumed, const Value *before,
                const Value *after, bool missed);

/* For announcements.c. Either notification may be NULL. */
void announce_deliveries(Manager *manager, const Notice *old, const Notice *new, const Value *before,
                const Value *after);
