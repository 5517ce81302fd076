/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The outages that a pass of the notifier can leave out.
 *
 * An outage rests after a visit that has found nothing to send or to store, and has not asked the verdict.
 * The next visit would find the same, until something changes that the rules can read about it:
 *
 *   what changes                                                          which outages wake
 *   the time reaches Holds.wakeup of that visit                            this one
 *   a state, incident, notification, beat, certificate or blind time      that of its check
 *   one of these, of a dependency of a resting outage                     all
 *   any other record but history and templates                            all
 *   a period begins, a gap ends, or the clocks jump or disagree           all
 *
 * For example, 10,000 checks are down and their alerts know it. One comes up. The next pass visits one
 * incident. An edit of any alert makes it visit all of them once.
 *
 * A rest that lasts too long would be a silence. So all outages also wake for the first pass after
 * REST_MAX_USEC, and tests/sim/oracle-rests.c visits those that rest. */

#include "alerts/holds.h"

#define REST_MAX_USEC USEC_PER_MINUTE

typedef struct Rests Rests;

Rests *rests_new(void);
Rests *rests_free(Rests *rests);

/* Begins a pass. Returns the records of the incidents that it must visit, in the order of their IDs. The
 * others limit Holds.wakeup. The caller frees the array; its elements are borrowed from the value. */
GPtrArray *rests_awake(Rests *rests, Holds *holds);
/* The result of visiting an incident that is awake. until: the cluster's time up to which it needs no other
 * visit; 0 if it needs the next one. check may be NULL. */
void rests_note(Rests *rests, const Record *record, const Check *check, usec_t until);
usec_t rests_until(const Rests *rests, const Record *record); /* 0: the incident is awake */
/* Wakes all outages, and releases the value of the last pass. */
void rests_clear(Rests *rests);
