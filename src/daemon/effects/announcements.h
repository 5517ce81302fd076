/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reports each commit to the journal and the observer. A large commit is logged in portions, so that the
 * loop keeps running. Entries stay in commit order. */

#include "cluster/events.h"
#include "node/local.h"

typedef struct Announcements Announcements;

Announcements *announcements_new(LocalNode *local);
/* Logs the remaining entries. It must come before announcements_free(). Accepts NULL. */
void announcements_flush(Announcements *announcements);
Announcements *announcements_free(Announcements *announcements);

/* Reports removals. Call it before the manager's state changes, while the objects can still be looked up. */
void announcements_before(LocalNode *local, const GArray *events);
/* Reports everything else. If missed is set, this node was offline during some of the events. The journal
 * then gets a summary instead of one entry for each event. */
void announcements_after(Announcements *announcements, GArray *events, const Value *before,
                const Value *after, bool missed);

/* Replaces the node's cluster state without a commit, as at init and join. It reports only the objects. */
void announcements_replace_value(LocalNode *local, Value *value);

/* For announcements.c. Either notification may be NULL. */
void announce_deliveries(LocalNode *local, const Notice *old, const Notice *new, const Value *before,
                const Value *after);
