/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which outages are one incident for a reader: those that begin together and overlap. A status page, a
 * report and the cards each group the outages of their own checks. Nothing is stored.
 *
 *   shop    14:00:00 to 14:05:00    begins an incident
 *   cart    14:00:20 to 14:30:00    joins it
 *   mail    14:10:00 to 14:11:00    begins the next: it overlaps, but is over two minutes later than shop
 *   blog    14:11:30 to 14:12:00    begins the next: mail was up again
 *
 * The published IDs of incidents follow from this rule, so it never changes. */

#include <stdbool.h>

#include "model/availability.h"

#define LATE_NOTE_SEC 1800 /* a thread of notes may begin this long after its outage has ended */

/* All zero at first. */
typedef struct Grouping {
        unsigned n_incidents;
        Interval time; /* of the latest one */
} Grouping;

/* Returns true if the outage begins an incident, and false if it joins the latest one. Add the outages in
 * the order of their starts.
 *
 * outage: in Unix seconds, from its verdict or the end of its maintenance to its first recovery, or to
 * TIME_OPEN. A relapse does not count, because it must not join incidents that readers have seen apart. */
bool grouping_add(Grouping *grouping, Interval outage);
