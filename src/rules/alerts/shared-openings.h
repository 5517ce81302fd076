/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Decides how the first messages that are due open their incidents: alerts/shared.h.
 *
 * Up to three checks in 30 seconds get an incident each, at once. Further ones wait until 30 seconds after
 * the third, and share incidents by their tags (alerts/tag-groups.h). If more than three are due at the same
 * moment, they share at once. Each alert and each kind of incident counts apart. */

#include "alerts/gather.h"

typedef struct SharedOpenings SharedOpenings;

SharedOpenings *shared_openings_new(void);
SharedOpenings *shared_openings_free(SharedOpenings *openings);

/* Forgets the events that the last pass has not found due. */
void shared_openings_begin_pass(SharedOpenings *openings);
/* Sets Due.opens in `due`, and moves the events that wait to `paused`. Both are arrays of Due.
 *
 *   is_incomplete     a further event of the alert waits for its confirming round */
void shared_openings_decide(SharedOpenings *openings, Holds *holds, const Alert *alert, bool is_incomplete,
                GArray *due, GArray *paused);
