/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A finding that returns within 10 minutes continues its time, as the outages of an incident add up.
 * Otherwise a database that keeps dying would never outlast a delay, while a trifle keeps its server down:
 *
 *   10:00 to 10:04   it fails
 *   10:05            it fails again, and has lasted 4 minutes before
 *
 * A beat remembers that for the last 20 findings that went away. */

#include "model/beat.h"
#include "model/findings.h"

/* finding: one of that beat. 0: it has not returned. */
usec_t finding_lasted_before(const Beat *beat, const ListedFinding *finding);

/* Adds the findings that only the previous beat has, with their time since counts_from. */
void findings_remember_gone(Beat *beat, const Beat *last, usec_t counts_from);
void findings_forget_gone(Beat *beat);
